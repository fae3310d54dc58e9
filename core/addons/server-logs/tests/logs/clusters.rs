//! What operators do to a cluster: recover it, restore it, or start it as several by mistake.

use crate::identities::{case_texts, read_servers, vault};
use crate::{etcd, finding, lines, outcomes, read, read_with};
use splitbrain_logs::play::play;
use splitbrain_logs::{Location, Logs};

fn text(logs: &Logs, place: Location) -> &str {
    logs.lines(place.file as usize, place.line, 1)[0]
}

fn alerts(logs: &Logs) -> Vec<String> {
    logs.report().alerts.into_iter().map(|alert| alert.id).collect()
}

/// Returns the lines of a member that starts alone at this second, and wins term 2.
fn alone(second: u32, id: &str, cluster: &str) -> String {
    etcd(&[
        &format!("{second} starting member {id} in cluster {cluster}"),
        &format!("{second}.1 newRaft {id} [peers: [], term: 0, commit: 0"),
        &format!("{second}.5 {id} received MsgVoteResp from {id} at term 2"),
        &format!("{second}.6 {id} became leader at term 2"),
    ])
}

#[test]
fn a_forced_new_cluster_may_use_a_term_again() {
    let texts = case_texts("recovery-a");
    let logs = read_servers(&texts);
    let found = finding(&logs, "election-safety");
    assert_eq!(outcomes(&logs), "?HH-");
    assert!(found.sentence.starts_with("Term 3 has two leaders, s3 and s1, after a forced recovery of s1"));
    assert!(text(&logs, found.places[1]).contains("forcing restart member"));
    assert!(!found.advice.contains("vote"));
    assert_eq!(outcomes(&read_servers(&texts.map(|text| text.replace("forc", "")))), "BHH-");
}

#[test]
fn a_recovery_or_a_restore_explains_only_what_comes_after_it() {
    let with = |lines: &[&str]| read_servers(&[vault(lines), vault(&["1 start 2", "10 win 2 4"])]);
    for (line, words) in [
        ("raft recovery initiated: recovery_file=peers.json", "forced recovery of s1"),
        ("restored user snapshot: index=9", "s1 was restored"),
    ] {
        let logs = with(&["2 start 1", &format!("30 {line}"), "31 start 1", "35 win 1 4"]);
        let found = finding(&logs, "election-safety");
        assert_eq!((outcomes(&logs).as_str(), lines(&found)), ("?-H-", vec![4, 3, 7]));
        assert!(found.sentence.contains(words), "{}", found.sentence);
        assert_eq!(outcomes(&with(&["2 start 1", "12 win 1 4", &format!("30 {line}")])), "B-H-");
    }
}

#[test]
fn a_term_may_fall_only_across_a_recovery() {
    let (high, low) = ("5 aaa1 became leader at term 9", "9 newRaft aaa1 [peers: [], term: 5, commit: 3");
    assert_eq!(outcomes(&read(&etcd(&[high, "8 forcing restart of member aaa1", low]))), "H-?-");
    assert_eq!(outcomes(&read(&etcd(&["1 forcing restart of member aaa1", high, low]))), "H-B-");
}

#[test]
fn the_story_invents_no_votes_for_a_recovered_server() {
    let recovered = vault(&["2 start 1", "30 raft recovery initiated", "31 start 1", "35 win 1 5"]);
    let logs = read_servers(&[recovered, vault(&["1 start 2", "10 win 2 4"])]);
    let play = play(logs.part(), &logs.report()).unwrap();
    assert_eq!((play.elections, play.stop), (1, None));
    assert!(play.remarks.concat().contains("ends before the forced recovery of s1 at s1.log:3"));
}

#[test]
fn a_warning_does_not_change_the_story() {
    let story = |warning: &str| {
        let logs = read_servers(&[vault(&[warning, "3 start 1", "9 win 1 2"]), vault(&["2 start 2"])]);
        (logs.part().facts.len(), play(logs.part(), &logs.report()).unwrap().story)
    };
    let (with, without) = (story("1 failed to heartbeat to: peer=10.0.0.7:8201"), story("1 hello"));
    assert_eq!(with, (without.0 + 1, without.1));
}

#[test]
fn leaders_under_different_cluster_ids_are_the_headline() {
    let texts = case_texts("split-cluster-a");
    let mut logs = read_servers(&texts);
    let report = logs.report();
    assert_eq!(alerts(&logs), ["separate-clusters"]);
    let alert = &report.alerts[0];
    assert!(alert.sentence.contains("s1 and s2 lead at the same time under different cluster ids"));
    assert!(alert.sentence.contains("cluster ID mismatch"));
    assert!(alert.places[..2].iter().all(|&place| text(&logs, place).contains("became leader")));
    assert_eq!(report.parts.iter().map(|part| part.servers.join(" ")).collect::<Vec<_>>(), ["s1", "s2 s3"]);
    assert_eq!((outcomes(&logs).as_str(), report.part), ("-HH-", 1));
    assert!(!report.incident.missing.concat().contains("log of s1"));
    logs.choose(0).unwrap();
    assert_eq!((logs.report().alerts, logs.report().identities.len()), (report.alerts, 3));
    assert_eq!(alerts(&read(&texts.concat())), ["separate-clusters"]);
    assert_eq!(alerts(&read(&texts[1])), ["wrong-cluster"]);
}

#[test]
fn clusters_that_follow_each_other_are_no_split_brain() {
    let (old, new) = (alone(1, "aaa1", "ccc1"), alone(500, "bbb2", "ccc2"));
    let stopped = old.clone() + &etcd(&["9 received signal; shutting down"]);
    for logs in [
        read_servers(&[stopped, new.clone()]),
        read(&(old.clone() + &new)),
        read(&(old.clone() + &alone(500, "aaa1", "ccc2"))),
    ] {
        assert_eq!((alerts(&logs).len(), logs.parts().len(), outcomes(&logs).as_str()), (0, 2, "H-H-"));
    }
    assert!(read_servers(&[old, new]).report().alerts[0].sentence.contains("They may lead at the same time"));
}

#[test]
fn a_server_that_names_no_cluster_is_in_that_of_its_voters() {
    let other_cluster =
        etcd(&["3 ddd4 received MsgVoteResp from aaa1 at term 2", "3 ddd4 became leader at term 2"]);
    assert!(
        outcomes(&read_servers(&[alone(1, "aaa1", "ccc1"), alone(1, "bbb2", "ccc2"), other_cluster]))
            .starts_with('B')
    );
}

#[test]
fn members_that_start_alone_under_one_id_are_separate_clusters() {
    let texts = [1, 2, 3].map(|second| alone(second, "8e9e05c5", "cdf81819"));
    let prefixed = texts
        .iter()
        .zip(1..)
        .map(|(text, pod)| text.replace("{\"level", &format!("[pod/s{pod}/etcd] {{\"level")));
    for logs in [read_servers(&texts), read(&prefixed.collect::<String>())] {
        let report = logs.report();
        assert_eq!(alerts(&logs), ["shared-id"]);
        assert!(report.alerts[0].sentence.starts_with("s1, s2 and s3 form separate clusters"));
        assert_eq!((report.parts.len(), report.servers.len(), report.alerts[0].places.len()), (3, 1, 3));
        assert_eq!(outcomes(&logs), "--H-");
    }
    // Without labels the three cannot be told from one that lost its disk twice.
    assert_eq!(outcomes(&read(&texts.concat())), "--?-");
}

#[test]
fn members_with_one_id_may_win_in_the_same_second() {
    let member = |time: &str| {
        etcd(&[&format!("{time} starting member aaa1 in cluster ccc1"), "2 aaa1 became leader at term 2"])
    };
    assert_eq!(alerts(&read_servers(&[member("1.25"), member("1.5")])), ["shared-id"]);
}

#[test]
fn two_exports_of_one_log_are_one_server() {
    let won = |time: &str| format!("2026-01-05 {time} I | raft: aaa1 became leader at term 2\n");
    for time in ["10:00:01.123", "10:00:01", "12:00:01.123456"] {
        let logs = read_with("", &[("file", &won("10:00:01.123456")), ("journal", &won(time))]);
        assert_eq!((alerts(&logs).len(), logs.report().identities.len()), (0, 1), "{time}");
    }
}
