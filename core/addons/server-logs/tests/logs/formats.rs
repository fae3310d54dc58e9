//! Each built-in format, and each wrapping.

use crate::{descriptions, outcomes, read, read_with};

#[track_caller]
fn check(format: &str, text: &str, facts: &[&str]) {
    let logs = read(text);
    assert_eq!(descriptions(&logs), facts);
    assert_eq!(logs.report().files[0].format.as_deref(), Some(format));
    assert!(!outcomes(&logs).contains(['B', '?']), "{:?}", logs.report().verdicts);
}

#[test]
fn every_wrapping_is_taken_off_and_gives_the_same_time() {
    for line in [
        r#"{"level":"info","ts":"2024-03-05T10:20:30.500Z","caller":"raft/raft.go:765","msg":"MESSAGE"}"#,
        r#"{"level":"info","ts":1709634030.5,"msg":"MESSAGE"}"#,
        r#"{"time": 1709634030500, "message": "MESSAGE", "tags": ["a]", {"b": [1]}]}"#,
        "2024-03-05T10:20:30.500Z\tINFO\traft/raft.go:765\tMESSAGE",
        "2024-03-05 10:20:30.500000 I | raft: MESSAGE",
        "raft2024/03/05 10:20:30.5 INFO: MESSAGE",
        r#"time=2024-03-05T12:20:30.500+02:00 level=INFO msg="MESSAGE""#,
        "[2024/03/05 03:20:30,500 -0700] [INFO] MESSAGE",
        "\x1b[36metcd-1  | \x1b[0m2024-03-05 10:20:30.500000 I | raft: MESSAGE",
        "[pod/etcd-0/etcd] 2024-03-05T10:20:30.500000000Z raft2024/03/05 10:20:30 INFO: MESSAGE",
        r#"Mar  5 11:20:31 box-1 etcd[812]: {"ts":"2024-03-05T10:20:30.500Z","msg":"MESSAGE"}"#,
        r#"2024-03-05T10:20:30.9Z stderr F {"ts":"2024-03-05T10:20:30.500Z","msg":"MESSAGE"}"#,
        r#"{"log":"{\"ts\":\"2024-03-05T10:20:30.500Z\",\"msg\":\"MESSAGE\"}\n","stream":"stderr","time":"2024-03-05T10:20:30.6Z"}"#,
    ] {
        let logs = read(&line.replace("MESSAGE", "8e9e05c5 became leader at term 2"));
        assert_eq!(descriptions(&logs), ["8e9e05c5 became leader in term 2."], "{line}");
        let hours = if line.contains("+02:00") {
            2
        } else if line.contains("-0700") {
            -7
        } else {
            0
        };
        assert_eq!(logs.part().origin, Some(1_709_634_030_500_000 + hours * 3_600_000_000), "{line}");
    }
}

#[test]
fn etcd_is_read_with_its_name_and_its_restart() {
    let text = "\
2019-01-01 10:00:00.0 I | etcdserver: published {Name:infra1 ClientURLs:[http://a:2379]} to cluster cafe1
2019-01-01 10:00:01.0 I | raft: aaa1 became pre-candidate at term 1
2019-01-01 10:00:01.1 I | raft: aaa1 received MsgPreVoteResp from bbb2 at term 1
2019-01-01 10:00:01.2 I | raft: aaa1 became candidate at term 2
2019-01-01 10:00:01.3 I | raft: aaa1 [logterm: 1, index: 3] sent MsgVote request to bbb2 at term 2
2019-01-01 10:00:01.4 I | raft: aaa1 received MsgVoteResp rejection from ccc3 at term 2
2019-01-01 10:00:01.5 I | raft: aaa1 received MsgVoteResp from bbb2 at term 2
2019-01-01 10:00:01.6 I | raft: aaa1 became leader at term 2
2019-01-01 10:00:02.0 N | pkg/osutil: received terminated signal, shutting down...
2019-01-01 10:00:09.0 I | raft: aaa1 became follower at term 2
2019-01-01 10:00:09.0 I | raft: newRaft aaa1 [peers: [aaa1,bbb2,ccc3], term: 2, commit: 9, applied: 0, lastindex: 9, lastterm: 2]
2019-01-01 10:00:09.1 I | raft: aaa1 [logterm: 2, index: 9, vote: 0] cast MsgPreVote for ccc3 [logterm: 2, index: 9] at term 2
2019-01-01 10:00:09.2 I | raft: aaa1 [logterm: 2, index: 9, vote: 0] cast MsgVote for bbb2 [logterm: 2, index: 9] at term 3";
    let facts = [
        "infra1 asked for pre-votes.",
        "infra1 stood for election in term 2.",
        "infra1 sent a vote request to bbb2 in term 2.",
        "infra1 received an answer to a vote request from ccc3 in term 2.",
        "infra1 counted the vote of bbb2 in term 2.",
        "infra1 became leader in term 2.",
        "infra1 stopped.",
        "infra1 started in term 2.",
        "infra1 was a follower in term 2.",
        "infra1 voted for bbb2 in term 3.",
    ];
    check("etcd", text, &facts);
    let story: Vec<String> = read(text).report().story.into_iter().map(|event| event.sentence).collect();
    assert_eq!(
        story,
        [
            "infra1 became leader in term 2. bbb2 voted for it.",
            "infra1 was shut down while it led.",
            "infra1 restarted in term 2."
        ]
    );
}

#[test]
fn raft_rs_is_read_in_both_styles_and_its_pre_votes_are_no_votes() {
    let text = r#"
[2022/01/01 10:00:00 +08:00] ["[logterm: 5, index: 5, vote: 0] cast vote for 3 [logterm: 5, index: 5] at term 5"] ["msg type"=MsgRequestPreVote] [raft_id=4]
[2022/01/01 10:00:00.1 +08:00] ["[logterm: 5, index: 5, vote: 0] cast vote for 5 [logterm: 5, index: 5] at term 6"] ["msg type"=MsgRequestVote] [raft_id=4]
[2022-01-01T02:00:00.200Z INFO  raft::raft] received votes response, raft_id: 5, term: 6, type: MsgRequestVoteResponse, approvals: 1, from: 3, vote: false
[2022-01-01T02:00:00.300Z INFO  raft::raft] received votes response, raft_id: 5, term: 6, type: MsgRequestVoteResponse, approvals: 2, from: 4, vote: true
[2022/01/01 10:00:00.400 +08:00] [INFO] [raft.rs:1229] ["became leader at term 6"] [term=6] [raft_id=5]"#;
    check(
        "raft-rs",
        text,
        &[
            "S4 voted for S5 in term 6.",
            "S5 counted the vote of S4 in term 6.",
            "S5 became leader in term 6.",
        ],
    );
}

#[test]
fn hashicorp_is_read_as_text_as_json_and_in_old_words() {
    let facts = [
        "a1:8300 stood for election in term 4.",
        "a1:8300 counted the vote of b2:8300 in term 4.",
        "a1:8300 became leader in term 4.",
    ];
    let text = r#"
2024-01-01T10:00:00.0Z [INFO]  raft: entering candidate state: node="Node at a1:8300 [Candidate]" term=4
2024-01-01T10:00:00.1Z [DEBUG] raft: vote granted: from=b2:8300 term=4 tally=2
2024-01-01T10:00:00.1Z [INFO]  raft: election won: term=4 tally=2"#;
    check("hashicorp/raft", text, &facts);
    let json = r#"
{"@level":"info","@message":"entering candidate state","@timestamp":"2024-01-01T10:00:00.0Z","node":"Node at a1:8300 [Candidate]","term":4}
{"@level":"debug","@message":"vote granted","@timestamp":"2024-01-01T10:00:00.1Z","from":"b2:8300","tally":2,"term":4}
{"@level":"info","@message":"election won","@timestamp":"2024-01-01T10:00:00.1Z","tally":2,"term":4}"#;
    check("hashicorp/raft", json, &facts);
    let old = "
2016/01/01 10:00:00 [INFO] raft: Node at 10.0.0.1:8300 [Candidate] entering Candidate state
2016/01/01 10:00:00 [DEBUG] raft: Vote granted from 10.0.0.2:8300. Tally: 2
2016/01/01 10:00:00 [INFO] raft: Election won. Tally: 2
2016/01/01 10:00:09 [INFO] raft: Node at 10.0.0.1:8300 [Follower] entering Follower state (Leader: \"\")";
    let old_facts =
        ["stood for election", "counted the vote of 10.0.0.2:8300", "became leader", "became a follower"]
            .map(|action| format!("10.0.0.1:8300 {action}."));
    check("hashicorp/raft", old, &old_facts.each_ref().map(String::as_str));
    assert_eq!(outcomes(&read(old)), "----");
}

#[test]
fn hashicorp_follows_a_leader_only_if_the_line_names_one() {
    let line = |rest: &str| {
        descriptions(&read(&format!(
            r#"raft: entering follower state: follower="Node at a1:8300 [Follower]" {rest}"#
        )))
    };
    assert_eq!(line("leader-address=b2:8300 leader-id=b"), ["a1:8300 followed b2:8300."]);
    assert_eq!(line("leader-address= leader-id="), ["a1:8300 became a follower."]);
    assert_eq!(line(r#"leader-address="" leader-id="""#), ["a1:8300 became a follower."]);
}

#[test]
fn zeebe_is_read_with_and_without_the_server_in_its_lines() {
    let text = "\
07:00:00.100 [] DEBUG RaftServer{1-partition-1} - Transitioning to CANDIDATE
07:00:00.101 [] DEBUG RaftServer{1-partition-1} - Set term 7
07:00:00.102 [] DEBUG RaftServer{0-partition-1}{role=FOLLOWER} - Accepted PollRequest{term=6, candidate=2, lastLogIndex=5}
07:00:00.103 [] INFO  RaftServer{0-partition-1}{role=FOLLOWER} - Accepted VoteRequest{term=7, candidate=1, lastLogIndex=5}
07:00:00.104 [] INFO  RaftServer{1-partition-1} - Transitioning to LEADER";
    let facts = [
        "S1 stood for election.",
        "S1 was up in term 7.",
        "S0 voted for S1 in term 7.",
        "S1 became leader, probably in term 7 (the line does not say).",
    ];
    check("Zeebe", text, &facts);
    let logs = read_with(
        "",
        &[("zeebe-2.log", "10:00:00 RaftServer{raft-partition-partition-3} - Transitioning to LEADER")],
    );
    assert_eq!(
        (descriptions(&logs), logs.part().name.as_str()),
        (vec!["zeebe-2 became leader.".into()], "raft-partition-partition-3")
    );
}

#[test]
fn the_trace_of_etcd_tells_both_ends_of_a_message() {
    let line = |name: &str, server: u32, role: &str, message: &str| {
        format!(
            r#"{{"event":{{"name":"{name}","nid":"{server}","state":{{"term":2,"vote":"1","commit":5}},"role":"State{role}"{message}}}}}"#
        )
    };
    let vote = r#","msg":{"type":"MsgVoteResp","term":2,"from":"2","to":"1","index":0,"reject":false}"#;
    let text = [
        line("SendRequestVoteResponse", 2, "Follower", vote),
        line("ReceiveRequestVoteResponse", 1, "Candidate", vote),
        line("BecomeLeader", 1, "Leader", ""),
    ]
    .join("\n");
    check(
        "trace of etcd/raft",
        &text,
        &[
            "S2 voted for S1 in term 2.",
            "S1 counted the vote of S2 in term 2.",
            "S1 became leader in term 2.",
        ],
    );
    assert_eq!(read(&text).part().facts[1].cause, Some(0));
}

#[test]
fn the_trace_of_ccf_is_read_by_its_later_keys() {
    let text = r#"
{"msg":{"function":"recv_request_vote_response","packet":{"msg":"raft_request_pre_vote_response","vote_granted":true},"state":{"current_view":1,"node_id":"0"}}}
{"msg":{"function":"recv_request_vote_response","from_node_id":"1","packet":{"term":2,"vote_granted":true},"state":{"current_view":2,"node_id":"0"}}}
{"msg":{"function":"become_leader","state":{"commit_idx":0,"current_view":2,"leadership_state":"Leader","node_id":"0"}}}"#;
    check(
        "trace of CCF",
        text,
        &["S0 was up in term 1.", "S0 counted the vote of S1 in term 2.", "S0 became leader in term 2."],
    );
}

#[test]
fn dslogs_are_read_in_their_common_words() {
    let text = "\
008250 TERM S1 Converting to Candidate, calling election T:1
008256 VOTE S3 Granting Vote to S1 at T1
008257 VOTE S4 Granting Vote to S1 at T1: false
008257 TERM S4 <- S3 Term is higher, updating (1 > 0)
008258 VOTE S1 <- S3 Got vote
008260 LEAD S1 Achieved Majority for T1 (3), converting to Leader";
    let counted = "S1 counted the vote of S3, probably in term 1 (the line does not say).";
    check(
        "dslogs",
        text,
        &[
            "S1 stood for election in term 1.",
            "S3 voted for S1 in term 1.",
            counted,
            "S1 became leader in term 1.",
        ],
    );
    let facts = read(text).part().facts.iter().map(|fact| (fact.at, fact.cause)).collect::<Vec<_>>();
    assert_eq!(facts, [(0, None), (600, Some(0)), (800, Some(1)), (1000, None)]);
}

#[test]
fn what_is_no_log_of_servers_has_no_facts() {
    for text in [
        "",
        "{:process 0, :type :invoke, :f :write, :value 3, :time 1200}\n{:process 0, :type :ok, :f :write, :value 3}",
        "INFO  jepsen.util - 3\t:invoke\t:cas\t[1 2]",
        r#"{"seed":7,"config":{"servers":3},"acts":[{"at":1000,"crash":"S1"}],"note":"S1 became leader"}"#,
        "2024-01-01 10:00:00 web: received signal; shutting down",
    ] {
        let logs = read(text);
        assert_eq!(
            (logs.parts().len(), logs.report().files[0].format.clone(), outcomes(&logs)),
            (0, None, "----".into()),
            "{text}"
        );
    }
}
