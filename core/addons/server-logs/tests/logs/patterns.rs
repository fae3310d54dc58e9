//! Patterns for log formats that are not built in.

use crate::{descriptions, outcomes, read, read_with};
use splitbrain_logs::Logs;

/// Accepts every guess, as a person in a hurry would.
fn by_guesses(files: &[(&str, &str)]) -> Logs {
    let mut logs = read_with("", files);
    let guesses = logs.sentences().iter().enumerate().filter_map(|(index, sentence)| {
        Some((index, sentence.guess.meaning.as_ref()?, &sentence.guess.fields))
    });
    let patterns: Vec<String> =
        guesses.map(|(index, meaning, fields)| logs.pattern_line(index, meaning, fields).unwrap()).collect();
    logs.set_patterns(&patterns.join("\n")).unwrap();
    logs.finish();
    logs
}

#[test]
fn the_guess_for_a_line_is_what_it_says() {
    let rows = [
        ("12:00:01.5 [peer 2] timer ran out, campaigning for term 3", "S2 stood for election in term 3."),
        ("[peer 0] gives its vote to peer 2 in term 3", "S0 voted for S2 in term 3."),
        (
            "2024/01/01 12:00:01 raft.go:212: Server 1 (term=3) voted for server 2",
            "S1 voted for S2 in term 3.",
        ),
        ("{Node 1} changes state from Candidate to Leader in term 3", "S1 became leader in term 3."),
        ("{Node 1} changes state from Leader to Follower in term 3", "S1 became a follower in term 3."),
        ("[1] term 3: received vote from 2", "S1 counted the vote of S2 in term 3."),
        ("T3 N1: grant vote -> N2 (lastLogTerm 2)", "N1 voted for N2 in term 3."),
        ("Leader 1 wins the election for term 3 with 2 votes", "S1 became leader in term 3."),
        ("raft 1 rejects vote for 2 in term 3", "S1 refused S2 its vote in term 3."),
        ("node2 commitIndex 4 -> 7", "node2 had committed up to index 7."),
        ("S1 apply index=5 cmd=put7", "S1 applied the entry at index 5."),
        ("node 2 steps down, term 3 -> 4", "S2 became a follower in term 4."),
        ("Node A is now the leader (term 3)", "A became leader in term 3."),
        ("ts=12:00:01 event=vote_granted candidate=n2 node=n1 term=3", "n1 voted for n2 in term 3."),
        (r#"{"t":1.25,"event":"leader","node":"b","term":3}"#, "b became leader in term 3."),
        (r#"{"at":"12:00:01","ev":"voted","for":"b","id":"a","epoch":3}"#, "a voted for b in term 3."),
        (
            r#"{"kind":"role_change","server":"db-2","role":"candidate","currentTerm":3}"#,
            "S2 stood for election in term 3.",
        ),
        (
            "2021.03.24 11:22:56.5 [ 1268 ] {} <Information> RaftInstance: [BECOME LEADER] term 3",
            "server became leader in term 3.",
        ),
        (
            "2021.03.24 11:22:56.5 [ 1268 ] {} <Information> RaftInstance: decision: O (grant), voted_for 2, term 3",
            "server voted for S2 in term 3.",
        ),
        (
            "12:00:01 I | raft: [f:1,l:9,t:2,c:9,a:9] [00127:51496] t3 became leader",
            "S51496 became leader in term 3.",
        ),
        (
            "12:00:01 W | raft: [f:1,l:9,t:2,c:9,a:9] [00127:00001] t3 cast vote from n00002 index 9 term 3, log term: 2",
            "S1 voted for S2 in term 3.",
        ),
        (
            "[71] 2024/01/01 12:00:01.5 [DBG] RAFT [yrzKKRBu - _meta_] Switching to leader state",
            "yrzKKRBu became leader.",
        ),
        (
            "I0101 12:00:01.5 4711 node.cpp:1955] node ng0:127.0.0.1:8011:0 term 3 become leader of group 127.0.0.1:8011:0",
            "127.0.0.1:8011:0 became leader in term 3.",
        ),
    ];
    let wrong = rows.iter().filter_map(|(line, fact)| {
        let logs = by_guesses(&[("server.log", line)]);
        (descriptions(&logs) != [*fact])
            .then(|| format!("{line}\n  {:?}\n  {:?}", descriptions(&logs), logs.sentences()[0].guess))
    });
    let wrong = wrong.collect::<Vec<_>>().join("\n");
    assert!(wrong.is_empty(), "{wrong}");
}

#[test]
fn what_only_sounds_like_a_vote_or_a_win_is_not_guessed_to_be_one() {
    for line in [
        "S1 already voted for S2 in T3",
        "S1 does not grant vote to S2 in T3",
        "S1 vote for S2 in T3 granted=false",
        "S1 grants pre-vote to S2 in T3",
        "S1 requests a vote for term 3 from S2",
        "S1 is not leader in term 3",
        "S1 learns that S2 was elected in term 3",
        "S1 sends heartbeat to leader S2 in term 3",
    ] {
        let logs = read(line);
        assert!(
            !matches!(logs.sentences()[0].guess.meaning.as_deref(), Some("votes" | "leads" | "counts")),
            "{line}: {:?}",
            logs.sentences()[0].guess
        );
    }
}

#[test]
fn names_without_digits_are_found_by_taking_each_others_place() {
    let mut text = String::new();
    for (term, [leader, voter]) in
        [["alpha", "bravo"], ["bravo", "coral"], ["coral", "alpha"], ["alpha", "coral"]].iter().enumerate()
    {
        text += &format!(
            "{leader} starts an election for term {term}\n{voter} votes for {leader} in term {term}\n{leader} is elected in term {term}\n"
        );
    }
    assert_eq!(read(&text).sentences().iter().map(|sentence| sentence.count).collect::<Vec<_>>(), [4, 4, 4]);
    let logs = by_guesses(&[("a", &text)]);
    assert_eq!(
        (descriptions(&logs).len(), descriptions(&logs)[4].as_str(), outcomes(&logs).as_str()),
        (12, "coral voted for bravo in term 1.", "HHH-")
    );
}

#[test]
fn changes_to_different_roles_are_different_sentences() {
    let logs = by_guesses(&[(
        "a",
        "node=a from=Candidate to=Leader term=3\nnode=b from=Candidate to=Follower term=3",
    )]);
    assert_eq!(descriptions(&logs), ["a became leader in term 3.", "b became a follower in term 3."]);
}

#[test]
fn a_flag_of_0_or_1_is_part_of_its_sentence() {
    let line = |voter: u32, granted: u32| {
        format!("node 1 received RequestVoteResponse from {voter} term 3 granted {granted}\n")
    };
    let logs = by_guesses(&[("a", &(line(2, 1) + &line(3, 0) + &line(4, 1)))]);
    assert_eq!(
        descriptions(&logs),
        ["S1 counted the vote of S2 in term 3.", "S1 counted the vote of S4 in term 3."]
    );
}

#[test]
fn a_taught_line_fits_its_whole_sentence_and_no_denial_of_it() {
    let logs = by_guesses(&[(
        "a",
        "S1 {x=y} && wins term 3, log [1 2 3 4]\nS2 {x=y} && wins term 4, log [1 2 3 4 5 6]",
    )]);
    assert_eq!(descriptions(&logs).len(), 2);
    assert_eq!(logs.sentences()[0].meaning.as_deref(), Some("leads"));
    assert_eq!(
        descriptions(&read_with(
            "votes: S{who=1} vote for S{for=2}",
            &[("a", "S1 vote for S2 rejected\nS1 vote for S3")]
        )),
        ["S1 voted for S3."]
    );
}

#[test]
fn a_pattern_adds_to_a_format_and_can_overrule_it() {
    let text = "aaa1 became leader at term 2\naaa1 became follower at term 3\naaa1 has committed 7";
    let logs =
        read_with("committed: {who=aaa1} has committed {commit=1}\nignore: became follower", &[("a", text)]);
    assert_eq!(descriptions(&logs), ["aaa1 became leader in term 2.", "aaa1 had committed up to index 7."]);
    assert_eq!(logs.report().files[0].format.as_deref(), Some("etcd and your patterns"));
}

#[test]
fn a_wrong_pattern_file_is_refused_with_its_line_and_loses_nothing() {
    let mut logs = read_with("leads: S{who=1} rules", &[("a", "S1 rules")]);
    for (line, why) in [
        ("S1 rules", "write a meaning"),
        ("reigns: S1", "`reigns` is not a meaning"),
        ("leads: S{whom=1} rules", "`whom` is not a field"),
        ("leads: rules {term=x}", "must be a whole number"),
        ("leads: {who=1} {term=2}", "has no word"),
        ("leads: S{who=1} S{who=2}", "marked twice"),
        ("votes: S{who=1} votes", "needs the mark `for`"),
    ] {
        let error = logs.set_patterns(&format!("# first\n{line}")).unwrap_err();
        assert!(error.starts_with("Line 2 of the log patterns: ") && error.contains(why), "{error}");
    }
    assert_eq!(descriptions(&logs), ["S1 became leader."]);
    assert!(logs.pattern_line(0, "votes", &[]).unwrap_err().contains("needs the mark `for`"));
}

#[test]
fn among_very_many_sentences_those_of_raft_come_first() {
    let word = |number: usize| {
        number.to_string().bytes().map(|digit| char::from(digit - b'0' + b'g')).collect::<String>()
    };
    let noise: String = (0..4000)
        .map(|number| format!("{} {} {}\n", word(number), word(number * 7), word(number * 13)))
        .collect();
    let logs = read(&(noise + "S1 becomes the leader of term 3"));
    assert_eq!((logs.sentences().len(), logs.sentences()[0].place.line), (300, 4001));
}

#[test]
fn a_candidate_may_tell_the_term_before_it_rises() {
    let log = "2: kick off, term 4\n2: kick off, term 5\n";
    let logs = read_with("stands: {who=1}: kick off, term {term-before=1}", &[("test.log", log)]);
    assert_eq!(descriptions(&logs), ["S2 stood for election in term 5.", "S2 stood for election in term 6."]);
    let only_forward = &logs.report().verdicts[2];
    assert!(only_forward.sentence.ends_with("so only the terms are checked."), "{}", only_forward.sentence);
}

#[test]
fn a_line_of_the_pattern_file_that_has_no_effect_is_named() {
    let files = [("a", "node 1 wins round 4"), ("b", "node 2 stands in round 5, shard=3")];
    let right = "\u{feff}# Ours.\nleads: node {who=1} wins round {term=4}\nstands:\tnode {who=1} stands in round {term=4}\n";
    let remarks = |more: &str| {
        let remarks = read_with(&format!("{right}{more}"), &files).report().remarks;
        remarks.into_iter().filter(|remark| remark.contains("log pattern")).collect::<Vec<_>>()
    };
    assert_eq!(remarks("also: shard={group=3}"), [""; 0]);
    for (line, remark) in [
        (
            "leads: node {who=1} won round {term=4}",
            "matches no line of the logs, so its `leads` is never used.",
        ),
        ("also: region={group=3}", "matches no line of the logs, so its `also` is never used."),
        (
            "names: node {who=1} is called {name=x1}",
            "matches no line of the logs, so its `names` is never used.",
        ),
        (
            "follows: wins round {term=4}",
            "matches only lines of the logs that an earlier pattern matches too, so its `follows` is never used.",
        ),
    ] {
        assert_eq!(remarks(line), [format!("Line 4 of the log patterns {remark}")]);
    }
}
