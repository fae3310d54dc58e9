//! Ways in which real logs mislead.

use crate::{descriptions, etcd, finding, lines, outcomes, read, read_with};

#[test]
fn a_server_of_an_earlier_test_may_still_write() {
    let second = "Test (3A): second ...\n020000 LEAD S1 achieved Majority for T1\n020001 LEAD S2 achieved Majority for T1\n";
    assert_eq!(outcomes(&read(second)), "B---");
    let mut logs = read(&format!(
        "Test (3A): first ...\n003000 LEAD S0 achieved Majority for T1\n  ... Passed --  3.0\n{second}"
    ));
    assert_eq!(outcomes(&logs), "?---");
    assert!(
        finding(&logs, "election-safety")
            .sentence
            .ends_with("unless a server of an earlier test still writes.")
    );
    logs.choose(1).unwrap();
    assert!(logs.choose(2).is_err());
    assert_eq!(logs.part().name, "Test (3A): second");
}

#[test]
fn two_runs_of_a_test_are_two_parts() {
    let run = |a: u32, b: u32| {
        format!(
            "003000 VOTE S{b} votes for S{a} in T1\n003010 LEAD S{a} achieved Majority for T1\n019000 PERS S{a} Saved State T:1\n"
        )
    };
    for logs in [read_with("", &[("a", &run(0, 1)), ("b", &run(1, 0))]), read(&(run(0, 1) + &run(1, 0)))] {
        assert_eq!((logs.parts().len(), outcomes(&logs)), (2, "HHH-".into()));
    }
}

#[test]
fn a_word_for_nobody_is_no_vote() {
    let logs = read_with(
        "votes: S{who=1} votedFor S{for=2} T{term=1}",
        &[("a", "S1 votedFor S-1 T3\nS1 votedFor S2 T3")],
    );
    assert_eq!(descriptions(&logs), ["S1 voted for S2 in term 3."]);
    let logs = read_with("votes: node-{who=2} backs node-{for=3}", &[("a", "node-2 backs node-1")]);
    assert_eq!(descriptions(&logs), ["S2 voted for S1."]);
}

#[test]
fn a_line_without_a_server_is_by_its_file_or_its_container() {
    let won = |term: u32| format!("10:00:0{term} [INFO] raft: election won: term={term} tally=2\n");
    let leaders = |files: &[(&str, &str)]| read_with("", files).part().servers.clone();
    assert_eq!(
        leaders(&[("logs/a.log", &won(2)), ("logs/b.log", &won(3)), ("logs/a.log.1", &won(1))]),
        ["a", "b"]
    );
    assert_eq!(leaders(&[("a/raft.log", &won(2)), ("b/raft.log", &won(3))]), ["a/raft", "b/raft"]);
    assert_eq!(leaders(&[("raft.log", &won(2)), ("raft.log", &won(3))]), ["raft", "raft (2)"]);
    assert_eq!(
        leaders(&[("all", &format!("consul-1 | {}consul-2 | {}", won(2), won(3)))]),
        ["consul-1", "consul-2"]
    );
    let everywhere = |term: u32| {
        format!("raft: entering candidate state: node=\"Node at 0.0.0.0:8201 [Candidate]\" term={term}")
    };
    assert_eq!(leaders(&[("a", &everywhere(2)), ("b", &everywhere(3))]), ["a", "b"]);
}

#[test]
fn an_id_and_an_address_are_one_server() {
    let members = "raft: initial configuration: index=1 servers=\"[{Suffrage:Voter ID:left Address:a1:8300} {Suffrage:Voter ID:right Address:b2:8300}]\"\n";
    let election = "raft: entering candidate state: node=\"Node at a1:8300 [Candidate]\" term=2\nraft: vote granted: from=right term=2 tally=2\n";
    assert_eq!(read(&format!("{members}{election}")).part().servers, ["a1:8300", "b2:8300"]);
    assert_eq!(descriptions(&read(election))[1], "a1:8300 counted the vote of a server in term 2.");
}

#[test]
fn a_file_and_an_id_may_be_one_server() {
    let patterns = "votes: vote for {for=1} in {term=1}\nleads: won {term=1}";
    assert_eq!(outcomes(&read_with(patterns, &[("east", "vote for 7 in 4\nwon 4")])), "-?--");
    assert_eq!(
        read_with(patterns, &[("node1.log", "won 4"), ("node2.log", "vote for 1 in 4")]).part().servers,
        ["node1", "node2"]
    );
}

#[test]
fn terms_belong_to_a_group_and_to_a_cluster() {
    let region = |region: u32, server: u32| {
        format!("[\"became leader at term 6\"] [raft_id={server}] [region_id={region}]\n")
    };
    assert_eq!(outcomes(&read(&(region(2, 3) + &region(8, 9)))), "H---");
    let logs = read(&(region(2, 3) + &region(8, 9) + &region(8, 10)));
    assert_eq!((outcomes(&logs).as_str(), logs.part().name.as_str()), ("B---", "group 8"));
    let member = |id: &str, cluster: &str| {
        etcd(&[
            &format!("1 starting member {id} in cluster {cluster}"),
            &format!("2 {id} became leader at term 2"),
        ])
    };
    assert_eq!(
        outcomes(&read_with("", &[("a", &member("aaa1", "cccc1")), ("b", &member("bbb2", "cccc2"))])),
        "----"
    );
    assert_eq!(
        outcomes(&read_with("", &[("a", &member("aaa1", "cccc1")), ("b", &member("bbb2", "cccc1"))])),
        "B---"
    );
}

#[test]
fn a_server_that_stands_has_not_voted() {
    let text = "\
a-node | raft: entering candidate state: node=\"Node at a1:8300 [Candidate]\" term=3
a-node | raft: pre-vote granted: from=b2:8300 term=3 tally=1
b-node | raft: entering candidate state: node=\"Node at b2:8300 [Candidate]\" term=3
b-node | raft: vote granted: from=a1:8300 term=3 tally=2
b-node | raft: election won: term=3 tally=2";
    assert_eq!(outcomes(&read(text)), "HHH-");
}

#[test]
fn openraft_may_have_two_leaders_in_a_term() {
    let logs = read_with(
        "leads: id={who=1} become leader T{term=1}",
        &[("a", "openraft::engine: id=1 become leader T3\nopenraft::engine: id=2 become leader T3")],
    );
    assert_eq!(outcomes(&logs), "----");
    assert!(logs.report().verdicts[0].sentence.contains("by design"));
}

#[test]
fn the_commit_index_begins_again_at_a_restart_whose_line_may_be_lost() {
    let commit = |index: u32| format!("001000 CMIT S1 lastApplied:0, commitIndex:{index}\n");
    assert_eq!(
        outcomes(&read(&(commit(9) + "001000 PERS S1 Started at T2\n" + &commit(0) + &commit(1)))),
        "--H-"
    );
    assert_eq!(outcomes(&read(&(commit(9) + &commit(0)))), "--?-");
}

#[test]
fn a_file_may_begin_in_the_middle() {
    let logs = read(&etcd(&["1 aaa1 became leader at term 900"]));
    assert_eq!((outcomes(&logs).as_str(), logs.report().story.len()), ("H---", 1));
}

#[test]
fn a_violation_is_reported_once_and_its_repetitions_are_counted() {
    let logs = read(&etcd(&[
        "1 aaa1 became leader at term 2",
        "2 bbb2 became leader at term 2",
        "3 raft.node: ccc3 elected leader bbb2 at term 2",
    ]));
    let finding = finding(&logs, "election-safety");
    assert_eq!(
        (logs.report().verdicts[0].findings.len(), lines(&finding), finding.repeats),
        (1, vec![1, 2], 1)
    );
}

#[test]
fn what_holds_says_how_much_was_seen() {
    let logs =
        read(&etcd(&["1 aaa1 received MsgVoteResp from bbb2 at term 2", "1 aaa1 became leader at term 2"]));
    assert_eq!(
        logs.report().verdicts[0].sentence,
        "A leader is named for 1 term, and never two. Only 1 of the 2 servers that are named wrote these lines."
    );
}

#[test]
fn a_leader_that_was_paused_is_reported_as_deposed() {
    let story = |at: &str| {
        read(&etcd(&[
            "1 aaa1 became leader at term 2",
            "5 bbb2 became leader at term 3",
            &format!("{at} aaa1 became follower at term 3"),
        ]))
        .report()
        .story
    };
    assert!(story("7.5")[2].sentence.starts_with(
        "aaa1 was deposed without knowing: it stepped down as leader of term 2 only 2.5 s after bbb2 had won."
    ));
    assert_eq!(story("5.01")[2].sentence, "aaa1 stepped down as leader of term 2, and went on in term 3.");
}
