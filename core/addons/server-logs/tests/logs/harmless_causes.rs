//! Healthy logs that look broken, each beside a true violation, and lines that must not be passed over in
//! silence.

use crate::{descriptions, etcd, finding, lines, outcomes, read, read_with};
use splitbrain_logs::Logs;

const PATTERNS: &str =
    "votes: peer {who=0} backs peer {for=2} in term {term=1}\nleads: peer {who=2} won term {term=1}";

#[track_caller]
fn assert_undecided(logs: &Logs, property: &str, words: &str) {
    let sentence = finding(logs, property).sentence;
    assert!(!outcomes(logs).contains('B') && sentence.contains(words), "{}: {sentence}", outcomes(logs));
}

#[test]
fn leaders_that_no_line_connects_may_be_of_two_clusters() {
    let (one, other) = (etcd(&["1 aaa1 became leader at term 2"]), etcd(&["2 bbb2 became leader at term 2"]));
    assert_undecided(&read_with("", &[("a", &one), ("b", &other)]), "election-safety", "two clusters");
    let containers = read(&format!("etcd-1 | {one}other-etcd | {other}"));
    assert_undecided(&containers, "election-safety", "two clusters");
    assert!(finding(&containers, "election-safety").advice.contains("`group`"));
    let voter = etcd(&[
        "3 raft.node: ccc3 elected leader aaa1 at term 3",
        "4 raft.node: ccc3 elected leader bbb2 at term 4",
    ]);
    assert!(outcomes(&read_with("", &[("a", &one), ("b", &other), ("c", &voter)])).starts_with('B'));
}

#[test]
fn a_list_of_members_connects_them() {
    let won = |host: &str| {
        format!(
            "entering candidate state: node=\"Node at {host}:8300 [Candidate]\" term=2\nelection won: term=2 tally=2\n"
        )
    };
    let members = "initial configuration: index=1 servers=\"[{Suffrage:Voter ID:left Address:a1:8300} {Suffrage:Voter ID:right Address:b2:8300}]\"\n";
    let with =
        |start: &str| outcomes(&read_with("", &[("a", &format!("{start}{}", won("a1"))), ("b", &won("b2"))]));
    assert_eq!([with(""), with(members)], ["?-H-", "B-H-"]);
}

#[test]
fn a_channel_is_a_group() {
    let won = |server: u32, channel: &str| {
        format!("INFO 01a {server} became leader at term 2 channel={channel} node={server}\n")
    };
    assert_eq!(outcomes(&read(&(won(1, "system-channel") + &won(2, "mine")))), "H---");
    assert_eq!(outcomes(&read(&(won(1, "mine") + &won(2, "mine")))), "B---");
}

#[test]
fn tests_may_run_at_once() {
    let leaders = etcd(&["1 aaa1 became leader at term 2", "1.01 bbb2 became leader at term 2"]);
    assert_undecided(
        &read(&format!("=== RUN   TestA\n=== CONT  TestA\n=== CONT  TestB\n{leaders}")),
        "election-safety",
        "ran at once",
    );
    assert_eq!(outcomes(&read(&format!("=== RUN   TestA\n{leaders}"))), "B---");
}

#[test]
fn a_pre_vote_or_a_refusal_is_no_vote() {
    let with = |end: &str| {
        read_with(
            PATTERNS,
            &[("a", &format!("peer 0 backs peer 2 in term 3\npeer 0 backs peer 1 in term 3 {end}"))],
        )
    };
    for end in ["type=MsgPreVote", "isPreVote=true", "granted=0", "voteGranted: 0"] {
        assert_eq!(outcomes(&with(end)), "-H--", "{end}");
        assert!(with(end).report().remarks[0].contains("first line 2."), "{end}");
    }
    for end in ["type=MsgVote", "granted=1", "index=0"] {
        assert_eq!(outcomes(&with(end)), "-BH-", "{end}");
    }
    assert_eq!(
        descriptions(&read_with("votes: S{who=1} vote granted: {for=2}", &[("a", "S1 vote granted: 0")])),
        ["S1 voted for S0."]
    );
    let flags = read_with(
        "votes: S{who=1} backs S{for=2} rejected=0",
        &[("a", "S1 backs S2 rejected=1\nS1 backs S3 rejected=0")],
    );
    assert_eq!(descriptions(&flags), ["S1 voted for S3."]);
}

#[test]
fn a_line_may_be_overtaken_by_a_later_one() {
    let with = |time: u32, more: &str| {
        read(&format!("000120 TERM S0 became follower at T4\n000{time} PERS S0 saved state T3\n{more}"))
    };
    assert_undecided(&with(119, ""), "only-forward", "order of their times");
    assert_eq!([outcomes(&with(120, "")), outcomes(&with(121, ""))], ["--B-", "--B-"]);
    assert_eq!(
        outcomes(&with(119, "000130 LEAD S1 became leader at T5\n000131 LEAD S2 became leader at T5")),
        "B-?-"
    );
    assert_undecided(
        &read(&etcd(&["1.5 aaa1 became follower at term 8", "1 aaa1 became candidate at term 7"])),
        "only-forward",
        "order of their times",
    );
}

#[test]
fn a_cluster_may_be_created_anew_between_two_leaders() {
    let old = etcd(&["10 aaa1 received MsgVoteResp from bbb2 at term 2", "10 aaa1 became leader at term 2"]);
    let with = |start: u32| {
        let new =
            etcd(&[&format!("{start} bbb2 became follower at term 0"), "601 bbb2 became leader at term 2"]);
        read_with("", &[("old", &old), ("new", &new)])
    };
    assert_undecided(&with(600), "election-safety", "empty disk");
    assert!(outcomes(&with(1)).starts_with('B'));
}

#[test]
fn a_server_may_be_restored_from_a_backup() {
    let with = |term: u32| {
        read(&etcd(&[
            "1 aaa1 became follower at term 9",
            &format!("600 newRaft aaa1 [peers: [aaa1], term: {term}, commit: 3"),
        ]))
    };
    assert_undecided(&with(1), "only-forward", "restored from a backup");
    assert_eq!(outcomes(&with(5)), "--B-");
}

#[test]
fn a_pointer_is_not_its_command() {
    let with = |one: &str, other: &str| {
        read(&format!(
            "000100 CLNT S0 applying log as a leader at 1 {{1 {one}}}\n000110 CLNT S1 applying log as a follower at 1 {{1 {other}}}"
        ))
    };
    assert_undecided(&with("0xc000123450", "0xc000999990"), "state-machine-safety", "in memory");
    assert_undecided(&with("Put@1b6d3586", "Put@4554617c"), "state-machine-safety", "in memory");
    assert_eq!(outcomes(&with("0x10", "0x11")), "---B");
}

#[test]
fn a_win_with_a_denial_may_be_a_win() {
    let text = |term: u32| {
        format!("000100 LEAD S0 became leader at T3\n000110 LEAD S1 became leader at T{term}, snapshot=false")
    };
    let logs = read(&text(3));
    assert_undecided(&logs, "election-safety", "did not win");
    assert_eq!(lines(&finding(&logs, "election-safety")), [1, 2]);
    let report = read(&text(4)).report();
    assert!(report.verdicts[0].sentence.starts_with("A leader is named for 1 term,"));
    assert!(
        report.remarks[0].starts_with("Left out of server.log: 1 line ")
            && report.remarks[0].contains("first line 2.")
    );
    let with = |meaning: &str| {
        read_with(
            &format!("{meaning}: S{{who=1}} became leader at T{{term=1}}, snapshot=false"),
            &[("a", &text(3))],
        )
    };
    assert_eq!([outcomes(&with("leads")), outcomes(&with("ignore"))], ["B---", "H---"]);
    let both = read_with(
        PATTERNS,
        &[("a", "peer 0 won term 2\npeer 1 won term 3 (2 yes, 1 no)\npeer 2 won term 3 (2 yes, 1 no)")],
    );
    assert_undecided(&both, "election-safety", "did not win");
}

#[test]
fn only_the_lines_of_openraft_may_have_two_leaders() {
    let leaders = etcd(&[
        "1 built with openraft::engine",
        "1 aaa1 became leader at term 3",
        "1 bbb2 became leader at term 3",
    ]);
    assert_eq!(outcomes(&read(&leaders)), "B---");
    assert_eq!(
        outcomes(&read_with(
            PATTERNS,
            &[("a", "cwd=openraft-vs-etcd\npeer 0 won term 3\npeer 1 won term 3")]
        )),
        "B---"
    );
}

#[test]
fn a_pasted_space_loses_no_line_of_a_log_or_a_pattern() {
    let (text, pasted) = ("peer 0 won term 3\npeer 1 won term 3", |text: &str| text.replace(' ', "\u{a0}"));
    assert_eq!(outcomes(&read_with(PATTERNS, &[("a", &pasted(text))])), "B---");
    assert_eq!(outcomes(&read_with(&pasted(PATTERNS), &[("a", text)])), "B---");
}
