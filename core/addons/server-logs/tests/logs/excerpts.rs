//! Logs that are missing or end early must not make the report claim more than the lines show.

use crate::incidents::{LED, outages, paragraph, run};
use crate::{descriptions, etcd, read, read_with};

#[test]
fn a_server_whose_log_has_ended_may_have_led_a_skipped_term() {
    let script = format!("{LED}; 10 n1 yields; 90 n2 stands 7; 91 n2 wins 7");
    assert_eq!(outages(&run(&script)), ["n1, an unknown time, unknown, open", "n2, at least 1 s, unknown"]);
    let whole = format!("{script}; 92 n1 follows n2 in 7; 92 n3 follows n2 in 7");
    assert_eq!(outages(&run(&whole)), outages(&run(&script)), "the lines of term 6 may have been cut out");
    assert_eq!(outages(&run(&whole.replace("yields", "yields; 11 n2 stands 6"))), ["cluster, 81 s, unknown"]);
}

#[test]
fn a_follower_shows_that_a_leader_came_back_after_its_log_ended() {
    let east = "[1] 2025/03/01 10:00:00.100000 [INF] Self is new JetStream cluster metadata leader
[1] 2025/03/01 10:00:10.100000 [INF] JetStream cluster no metadata leader";
    let west = "[1] 2025/03/01 10:00:15.100000 [INF] JetStream cluster new metadata leader: east/shop
[1] 2025/03/01 10:00:35.100000 [INF] Self is new JetStream cluster metadata leader";
    let incident = read_with("", &[("east.log", east), ("west.log", west)]).report().incident;
    let leaders: Vec<&str> = incident.leaders.iter().map(|change| change.server.as_str()).collect();
    assert_eq!(leaders, ["east", "east", "west"]);
}

#[test]
fn a_server_that_has_just_started_gives_no_estimate_of_the_length() {
    let incident =
        run(&format!("0 n2 yields; {LED}; 50 n2 starts 5; 50 n2 yields; 52 n2 stands 6; 53 n2 wins 6"));
    assert_eq!(incident.outages[0].length.as_ref().unwrap().text, "at least 1 s");
    let led = run(&format!("0 n2 yields; {LED}; 50 n2 starts 5; 52 n2 misses n1; 53 n2 wins 6"));
    assert_eq!(outages(&led), ["cluster, 1 s plus about one election timeout, missed-heartbeats"]);
}

#[test]
fn an_election_without_the_usual_pre_vote_shows_no_missed_heartbeats() {
    let incident = run(&format!("0 n1 probes; {LED}; 52 n2 stands 6; 53 n2 wins 6"));
    assert_eq!(outages(&incident).last().unwrap(), "cluster, at least 1 s, unknown");
}

#[test]
fn the_id_and_the_name_of_an_absent_nats_leader_are_one_leader() {
    let report = read(
        r#"[1] 2025/03/01 10:00:00.100000 [DBG] RAFT [aB3dEfGh - _meta_] AppendEntry updating leader to "zY7xWvUt"
[1] 2025/03/01 10:00:00.101000 [INF] JetStream cluster new metadata leader: east/shop
[1] 2025/03/01 10:00:00.102000 [INF] JetStream cluster new metadata leader: east/shop"#,
    ).report();
    assert_eq!((report.servers.len(), report.incident.leaders.len()), (2, 1));
}

#[test]
fn the_id_and_the_address_of_an_unreachable_peer_are_one_peer() {
    for failure in ["appendEntries to: peer", "make requestVote RPC: target"] {
        let logs = read(&format!(
            r#"2025-03-01T10:00:00.100Z [ERROR] storage.raft: failed to {failure}="{{Voter east 10.0.0.2:8201}}" error=EOF
2025-03-01T10:00:01.100Z [WARN]  storage.raft: failed to contact: server-id=east time=2.5s
2025-03-01T10:00:01.100Z [WARN]  storage.raft: failed to contact quorum of nodes, stepping down"#
        ));
        let text = paragraph(&logs.report().incident);
        assert!(text.contains("It could not reach 10.0.0.2:8201."), "{text}");
    }
}

#[test]
fn a_server_that_wins_after_a_signal_had_only_begun_to_shut_down() {
    let logs = read(&etcd(&["1 received signal; shutting down", "2 aaa1 became leader at term 4"]));
    assert_eq!(logs.report().story[0].sentence, "aaa1 began to shut down.");
}

#[test]
fn a_higher_term_is_reported_although_no_line_names_a_leader() {
    let logs = read(&etcd(&[
        "1 aaa1 [term: 4] received a MsgAppResp message with higher term from bbb2 [term: 6]",
        "1 aaa1 became follower at term 6",
    ]));
    let text = paragraph(&logs.report().incident);
    assert!(text.contains("aaa1 left term 4 when bbb2 sent it the higher term 6."), "{text}");
}

#[test]
fn a_request_that_tikv_ignores_during_a_lease_is_understood() {
    let logs = read(
        r#"[INFO] ["[logterm: 3, index: 9, vote: 5] ignored vote from 6 [logterm: 3, index: 9]: lease is not expired"] ["msg type"=MsgRequestPreVote] [raft_id=7]"#,
    );
    assert_eq!(descriptions(&logs), ["S7 received a pre-vote request from S6."]);
}
