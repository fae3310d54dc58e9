//! The sentences of "What happened" say nothing that a line contradicts.

use crate::{etcd, read, read_with};

fn story(text: &str) -> Vec<String> {
    read(text)
        .report()
        .story
        .into_iter()
        .map(|event| format!("{} {}", event.time.unwrap(), event.sentence))
        .collect()
}

#[test]
fn two_lines_about_one_candidacy_are_no_lost_election() {
    assert_eq!(
        story(include_str!("../../../../../tests/logs/cases/wrong-sentence-a.log")),
        ["06:06:45.522 10.0.0.2:8201 started.", "06:07:15.230 10.0.0.2:8201 became leader in term 4."]
    );
}

#[test]
fn a_win_that_only_a_follower_logs_is_not_denied() {
    let actual = story(&etcd(&[
        "1 aaa1 became candidate at term 4",
        "2 raft.node: bbb2 elected leader aaa1 at term 4",
    ]));
    assert_eq!(actual, ["22:13:22 aaa1 led term 4, according to bbb2."]);
}

#[test]
fn an_orderly_shutdown_is_no_crash_and_has_the_time_of_its_next_line() {
    let text = r#"2024-05-01T09:00:00.100Z [INFO]  storage.raft: entering leader state: leader="Node at v1:8201 [Leader]"
==> Vault shutdown triggered
2024-05-01T10:00:00.100Z [INFO]  core: marked as sealed
2024-05-01T10:00:00.200Z [INFO]  storage.raft: entering follower state: follower="Node at v1:8201 [Follower]" leader-address= leader-id=
2024-05-01T10:00:00.300Z [INFO]  core: vault is sealed
2024-05-01T10:00:09.000Z [INFO]  storage.raft: initial configuration: index=1 servers="[]"
"#;
    assert_eq!(
        story(text)[1..],
        [
            "10:00:00.100 v1:8201 was shut down while it led.",
            "10:00:00.200 v1:8201 stepped down as leader.",
            "10:00:09.000 v1:8201 restarted."
        ]
    );
}

#[test]
fn transfers_and_recoveries_are_named_once() {
    let actual = story(&etcd(&[
        "1 aaa1 [term 2] starts to transfer leadership to bbb2",
        "1 bbb2 [term 2] received MsgTimeoutNow from aaa1 and starts an election",
        "1 bbb2 became leader at term 3",
        "9 forcing restart of member aaa1",
    ]));
    assert_eq!(
        actual,
        [
            "22:13:21 aaa1 began a leadership transfer to bbb2 in term 2.",
            "22:13:21 bbb2 became leader in term 3.",
            "22:13:29 aaa1 was recovered with a forced membership."
        ]
    );
}

#[test]
fn whole_seconds_beside_fine_stamps_are_no_clock_skew() {
    let old = "raft2024/05/01 10:00:00 INFO: aaa1 became leader at term 2
2024-05-01 10:00:05.700000 W | wal: sync duration of 2s, expected less than 1s
raft2024/05/01 10:00:05 INFO: aaa1 became follower at term 3";
    let new = "raft2024/05/01 10:00:05 INFO: bbb2 became leader at term 3";
    let story = read_with("", &[("a.log", old), ("b.log", new)]).report().story;
    let step_down = story.iter().find(|event| event.sentence.contains("stepped down")).unwrap();
    assert_eq!(step_down.sentence, "aaa1 stepped down as leader of term 2, and went on in term 3.");
    assert_eq!(step_down.time.as_deref(), Some("10:00:05"));
}
