//! Each property, with and without its violation.

use crate::{etcd, finding, lines, outcomes, read, read_with};

const PATTERNS: &str = "
stands: n{who=1} stands in {term=1}
leads: n{who=1} leads {term=1}
votes: n{who=1} backs n{for=2} in {term=1}
counts: n{who=1} heard n{from=2} in {term=1}
starts: n{who=1} boots in {term=1}
committed: n{who=1} commits {commit=1}
is: n{who=1} as {role=leader} in {term=1} has {commit=1}
applied: n{who=1} runs {entry=x} at {index=1}";

/// Checks lines that are joined by `; `.
fn checked(text: &str) -> splitbrain_logs::Logs {
    read_with(PATTERNS, &[("run.log", &text.replace("; ", "\n"))])
}

#[track_caller]
fn broken(text: &str, property: &str, sentence: &str, at: [u32; 2], rule: &str) {
    let logs = checked(text);
    let finding = finding(&logs, property);
    assert_eq!(
        (finding.sentence.as_str(), lines(&finding), finding.rule.unwrap().as_str()),
        (sentence, at.to_vec(), rule)
    );
    assert_eq!(logs.part().facts[finding.fact as usize].place.line, at[1]);
    assert!(logs.report().parts[0].broken);
}

#[test]
fn a_healthy_log_holds_and_an_empty_one_says_what_it_lacks() {
    assert_eq!(
        outcomes(&checked(
            "n1 stands in 4; n2 backs n1 in 4; n2 backs n1 in 4; n1 heard n2 in 4; n1 leads 4; n1 runs x at 1; n2 runs x at 1"
        )),
        "HHHH"
    );
    assert!(
        checked("")
            .report()
            .verdicts
            .iter()
            .all(|verdict| verdict.sentence.starts_with("Cannot tell, because")
                && verdict.sentence.contains("understood line"))
    );
}

#[test]
fn a_term_has_one_leader() {
    broken(
        "n1 leads 4; n2 leads 4",
        "election-safety",
        "Term 4 has two leaders, n1 and n2.",
        [1, 2],
        "one-vote-a-term",
    );
    let late = "Term 4 has two leaders, n1 and n2. The last election that n2 logged before its win is that of term 3.";
    broken(
        "n2 stands in 3; n1 leads 4; n2 leads 4",
        "election-safety",
        late,
        [2, 3],
        "stale-replies-ignored",
    );
    assert_eq!(
        outcomes(&read(&etcd(&[
            "1 raft.node: ccc3 elected leader aaa1 at term 4",
            "2 bbb2 became leader at term 4"
        ]))),
        "?---",
        "the first leader's own lines are missing"
    );
}

#[test]
fn a_server_votes_once_in_a_term() {
    broken(
        "n3 backs n1 in 4; n3 backs n2 in 4",
        "single-vote",
        "n3 voted for n1 and for n2 in term 4.",
        [1, 2],
        "one-vote-a-term",
    );
    broken(
        "n3 backs n1 in 4; n3 leads 4",
        "single-vote",
        "n3 voted for n1 and leads in term 4.",
        [1, 2],
        "stale-replies-ignored",
    );
    let forgotten = "n3 voted for n1 and for n2 in term 4, before and after a restart.";
    broken(
        "n3 backs n1 in 4; n3 boots in 4; n3 backs n2 in 4",
        "single-vote",
        forgotten,
        [1, 3],
        "vote-persisted",
    );
    let counted = [
        "1 aaa1 received MsgVoteResp from ccc3 at term 4",
        "2 bbb2 received MsgVoteResp from ccc3 at term 4",
    ];
    assert_eq!(outcomes(&read(&etcd(&counted))), "-?--", "the voter's own lines are missing");
}

#[test]
fn a_counted_vote_in_unknown_words_may_be_a_late_one() {
    assert_eq!(outcomes(&checked("n3 backs n1 in 4; n2 heard n3 in 4")), "-?--");
    // Silence is no proof: no line tells that n3 gave this vote.
    assert_eq!(outcomes(&checked("n3 stands in 3; n2 heard n3 in 4; n2 leads 4")), "HH--");
}

#[test]
fn terms_never_fall() {
    broken(
        "n1 stands in 4; n1 backs n2 in 3",
        "only-forward",
        "The term of n1 fell from 4 to 3.",
        [1, 2],
        "stale-requests-refused",
    );
    broken(
        "n1 leads 4; n1 boots in 3",
        "only-forward",
        "The term of n1 fell from 4 to 3 at a restart.",
        [1, 2],
        "term-persisted",
    );
    assert_eq!(outcomes(&checked("n1 stands in 4; n1 leads 3")), "H-?-");
    assert_eq!(outcomes(&checked("n1 stands in 3; n1 stands in 4; n1 heard n2 in 3")), "-HH-");
}

#[test]
fn what_nobody_heard_of_may_be_lost_in_a_crash() {
    assert_eq!(outcomes(&checked("n1 stands in 4; n1 boots in 3")), "--?-");
    assert_eq!(outcomes(&checked("n1 backs n2 in 4; n2 heard n1 in 4; n1 boots in 3")), "-HB-");
    let vote = |at: u32, candidate: &str| {
        format!(
            "{at} aaa1 [logterm: 1, index: 3, vote: 0] cast MsgVote for {candidate} [logterm: 1, index: 3] at term 4"
        )
    };
    assert_eq!(outcomes(&read(&etcd(&[&vote(1, "bbb2"), &vote(9, "ccc3")]))), "-?H-");
    assert_eq!(
        outcomes(&read(&etcd(&[
            &vote(1, "bbb2"),
            "1.1 bbb2 received MsgVoteResp from aaa1 at term 4",
            &vote(9, "ccc3")
        ]))),
        "-BH-"
    );
}

#[test]
fn the_commit_index_of_a_leader_never_falls() {
    broken(
        "n1 as leader in 4 has 9; n1 as leader in 4 has 8",
        "only-forward",
        "The commit index of n1 fell from 9 to 8.",
        [1, 2],
        "commit-only-verified",
    );
}

#[test]
fn all_apply_the_same_command_at_an_index() {
    broken(
        "n1 runs x at 1; n2 runs y at 2; n2 runs z at 1",
        "state-machine-safety",
        "n1 and n2 applied different commands at index 1.",
        [1, 3],
        "current-term-commit",
    );
}

/// Asserts that no choice of these lines is broken.
#[track_caller]
fn no_choice_is_broken(text: &str) {
    let lines: Vec<&str> = text.lines().collect();
    for choice in 0..1_u32 << lines.len() {
        let kept: Vec<&str> =
            (0..lines.len()).filter(|line| choice >> line & 1 == 1).map(|line| lines[line]).collect();
        let logs = read(&kept.join("\n"));
        assert!(!outcomes(&logs).contains('B'), "{kept:#?}\n{:#?}", logs.report().verdicts);
    }
}

#[test]
fn no_choice_of_the_lines_of_two_tests_is_broken() {
    no_choice_is_broken(
        "003000 VOTE S1 votes for S0 in T1
003010 LEAD S0 achieved Majority for T1
004000 CLNT S0 applying log as a leader at 1 {1 100}
009000 LEAD S1 achieved Majority for T2
Test (3B): the second ...
023000 VOTE S0 votes for S1 in T1
023010 LEAD S1 achieved Majority for T1
024000 CLNT S1 applying log as a leader at 1 {1 200}
029000 LEAD S2 achieved Majority for T2",
    );
}

#[test]
fn a_restart_in_a_term_is_no_new_test() {
    let votes = |between: &str| {
        read(&format!("003000 VOTE S1 votes for S0 in T2\n{between}009000 VOTE S1 votes for S2 in T2"))
    };
    assert_eq!(
        [votes(""), votes("005000 PERS S1 Started at T2\n")].each_ref().map(outcomes),
        ["-?H-", "-BH-"]
    );
}

#[test]
fn no_choice_of_the_lines_of_a_wiped_member_is_broken() {
    no_choice_is_broken(&etcd(&[
        "1 aaa1 became leader at term 5",
        "9 aaa1 became follower at term 0",
        "9 newRaft aaa1 [peers: [], term: 0, commit: 0, applied: 0, lastindex: 0, lastterm: 0]",
        "9 aaa1 became follower at term 1",
        "10 aaa1 became candidate at term 2",
        "11 aaa1 [term: 2] received a MsgHeartbeat message with higher term from bbb2 [term: 6]",
        "11 aaa1 became follower at term 6",
    ]));
}

#[test]
fn no_choice_of_lines_with_inferred_terms_is_broken() {
    no_choice_is_broken(
        "10:00:01 RaftServer{0-partition-1} - Transitioning to CANDIDATE
10:00:01 RaftServer{0-partition-1} - Set term 4
10:00:01 RaftServer{1-partition-1} - Transitioning to CANDIDATE
10:00:01 RaftServer{1-partition-1} - Set term 4
10:00:02 RaftServer{1-partition-1} - Transitioning to LEADER
10:00:05 RaftServer{0-partition-1} - Set term 5
10:00:06 RaftServer{0-partition-1} - Transitioning to LEADER",
    );
}
