//! What one server says about another.

use crate::{case, etcd, finding, leaders, outcomes, read, read_servers};

fn files() -> [String; 3] {
    ["a", "b", "c"].map(|name| case(&format!("hearsay/{name}.log")))
}

#[test]
fn a_named_leader_yields_to_its_own_log() {
    let [a, b, c] = files();
    let without_reply = a.lines().filter(|line| !line.contains("MsgAppResp")).collect::<Vec<_>>().join("\n");
    for a in [a, without_reply] {
        let logs = read_servers(&[a, b.clone(), c.clone()]);
        assert_eq!(outcomes(&logs), "HHH-");
        assert_eq!(leaders(&logs), ["srv1 4", "srv3 5"]);
        assert!(logs.report().remarks.concat().contains("The leader that is named in 1 line is ignored"));
    }
}

#[test]
fn the_sender_of_a_reply_is_not_a_leader_unless_it_says_so() {
    let [a, _, c] = files();
    assert_eq!(leaders(&read_servers(&[a.clone(), c])), ["srv1 4", "srv2 5"]);
    let win = "2026-03-04 10:20:09.010000 I | raft: b2b2f00d33334444 became leader at term 5";
    assert!(!read_servers(&[a, win.into()]).report().remarks.concat().contains("ignored"));
}

#[test]
fn a_candidate_that_stands_again_has_not_won() {
    let logs = read(&etcd(&[
        "1 bbb2 became candidate at term 5",
        "1.1 raft.node: aaa1 elected leader bbb2 at term 5",
        "3 bbb2 became candidate at term 6",
        "3.1 bbb2 became leader at term 6",
    ]));
    assert_eq!(leaders(&logs), ["bbb2 6"]);
}

#[test]
fn only_a_servers_own_lines_prove_that_it_led_or_voted() {
    let cases = [
        (
            "election-safety",
            0,
            "1 ccc3 became leader at term 5",
            "1.1 raft.node: aaa1 elected leader bbb2 at term 5",
            "1.2 bbb2 became leader at term 5",
        ),
        (
            "single-vote",
            1,
            "1 aaa1 [logterm: 4, index: 2, vote: 0] cast MsgVote for ccc3 [logterm: 4, index: 2] at term 5",
            "1.001 bbb2 received MsgVoteResp from aaa1 at term 5",
            "1.002 aaa1 [logterm: 4, index: 2, vote: 0] cast MsgVote for bbb2 [logterm: 4, index: 2] at term 5",
        ),
    ];
    for (property, index, first, second_hand, own) in cases {
        let logs = read(&etcd(&[first, second_hand]));
        assert_eq!(&outcomes(&logs)[index..=index], "?");
        assert!(finding(&logs, property).sentence.contains("is wrong about another"));
        assert_eq!(&outcomes(&read(&etcd(&[first, second_hand, own])))[index..=index], "B");
    }
}
