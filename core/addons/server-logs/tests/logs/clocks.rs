//! The order between files.

use crate::{descriptions, etcd, outcomes, read, read_with};
use splitbrain_logs::Logs;

const ELECTION: [&str; 4] = [
    "aaa1 stood for election in term 2.",
    "bbb2 voted for aaa1 in term 2.",
    "aaa1 counted the vote of bbb2 in term 2.",
    "aaa1 became leader in term 2.",
];
const CANDIDATE: [&str; 3] = [
    "aaa1 became candidate at term 2",
    "aaa1 received MsgVoteResp from bbb2 at term 2",
    "aaa1 became leader at term 2",
];
const VOTE: &str =
    "bbb2 [logterm: 1, index: 3, vote: 0] cast MsgVote for aaa1 [logterm: 1, index: 3] at term 2";

/// An election from second 50 to second 50.2, in which the vote has this time.
fn election(vote_at: &str) -> Logs {
    let candidate = ["50.0", "50.2", "50.2"]
        .iter()
        .zip(CANDIDATE)
        .map(|(at, line)| etcd(&[&format!("{at} {line}")]))
        .collect::<String>();
    read_with("", &[("b.log", &etcd(&[&format!("{vote_at} {VOTE}")])), ("a.log", &candidate)])
}

#[test]
fn a_clock_is_moved_as_little_as_the_votes_demand() {
    for (vote_at, matched, at) in [
        ("50.1", "left as they are", 100_000),
        ("20", "b.log was moved 30 s later", 0),
        ("52.2", "a.log was moved 2 s later", 200_000),
    ] {
        let logs = election(vote_at);
        assert_eq!(descriptions(&logs), ELECTION);
        assert!(logs.part().clocks.contains(matched), "{}", logs.part().clocks);
        assert_eq!(logs.part().facts[1].at, at);
    }
}

#[test]
fn of_three_clocks_the_one_that_differs_is_moved() {
    let third = etcd(&[&format!("50.1 {}", VOTE.replace("bbb2", "ccc3"))]);
    let candidate = etcd(&[
        "50 aaa1 became candidate at term 2",
        &format!("50.2 {}", CANDIDATE[1]),
        &format!("50.2 {}", CANDIDATE[1].replace("bbb2", "ccc3")),
    ]);
    let logs = read_with("", &[("a", &candidate), ("b", &etcd(&[&format!("80.2 {VOTE}")])), ("c", &third)]);
    assert!(
        logs.part().clocks.starts_with("The clocks differ: b was moved 30 s earlier, which"),
        "{}",
        logs.part().clocks
    );
}

#[test]
fn it_is_said_where_clocks_cannot_be_put_right() {
    let clocks =
        |a: &[&str], b: &[&str]| read_with("", &[("a", &etcd(a)), ("b", &etcd(b))]).part().clocks.clone();
    assert!(
        clocks(&["1 aaa1 became leader at term 2"], &["2 bbb2 became leader at term 3"])
            .contains("cannot be compared")
    );
    assert!(
        clocks(&["1 aaa1 became candidate at term 2"], &[&format!("2 {VOTE}")])
            .contains("Too few messages tie b")
    );
    let later = |line: &str| line.replace("at term 2", "at term 3");
    let a =
        [format!("1 {}", CANDIDATE[0]), format!("2 {}", CANDIDATE[1]), format!("50 {}", later(CANDIDATE[0]))];
    assert!(
        clocks(&a.each_ref().map(String::as_str), &[&format!("1.5 {VOTE}"), &format!("9 {}", later(VOTE))])
            .contains("No shift")
    );
}

#[test]
fn files_without_a_clock_are_merged_by_their_votes() {
    let logs = read_with("", &[("a.log", &CANDIDATE.join("\n")), ("b.log", VOTE)]);
    assert_eq!(
        (descriptions(&logs), logs.part().has_clock, outcomes(&logs)),
        (ELECTION.map(String::from).to_vec(), false, "HHH-".into())
    );
}

#[test]
fn midnight_and_new_year_pass() {
    for (before, after) in [
        ("23:59:59.5", "00:00:00.5"),
        ("Dec 31 23:59:59", "Jan  1 00:00:00"),
        ("I1231 23:59:59.5", "I0101 00:00:00.5"),
    ] {
        let logs =
            read(&format!("{before} aaa1 became candidate at term 2\n{after} aaa1 became leader at term 2"));
        assert_eq!(logs.part().facts[1].at, 1_000_000, "{before}");
    }
    let logs = read_with(
        "",
        &[("a", "00:00:01 aaa1 became leader at term 3"), ("b", "23:59:59 bbb2 became leader at term 2")],
    );
    assert_eq!((logs.part().facts[0].term, logs.part().facts[1].at), (Some(2), 2_000_000));
}

#[test]
fn containers_that_come_one_after_the_other_in_a_file_are_merged_by_time() {
    let logs = read(&format!(
        "etcd-a | 10:00:00.0 {}\netcd-a | 10:00:00.2 {}\netcd-a | 10:00:00.2 {}\netcd-b | 10:00:00.1 {VOTE}",
        CANDIDATE[0], CANDIDATE[1], CANDIDATE[2]
    ));
    assert_eq!(descriptions(&logs), ELECTION);
}
