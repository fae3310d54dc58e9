//! Clusters that are driven by hand.

mod random;

use splitbrain::base::time::Span;
use splitbrain::cluster::quorum::durable;
use splitbrain::cluster::{MarkKind, Watch};
use splitbrain::describe::{HeadlineKind, last_move};
use splitbrain::node::NodeId;
use splitbrain::scenario::{self, Scenario, Session};
use splitbrain::sim::timeline::{RunPosition, Target, Timeline};

const FIGURE_8: &str = include_str!("figure-8.txt");
const S5_RETURNS: &str = "crash S1\ndrop-all\nrestart S5\nfire S5 election\nfire S5 election\ndeliver-all";

fn play(story: &str) -> Timeline<Watch> {
    Scenario::parse(story).unwrap().run().unwrap_or_else(|failure| panic!("{failure}\n{story}")).timeline
}

/// Returns three servers, of which S1 leads term 1.
fn led_by_s1(settings: &str) -> Timeline<Watch> {
    play(&format!(
        "title A\nservers 3\n{settings}\nby-hand on\nfire S1 election\ndeliver-all\nexpect S1 leads"
    ))
}

fn go_on(run: &mut Timeline<Watch>, lines: &str) {
    Session::default().play(run, lines).unwrap_or_else(|error| panic!("{error}\n{lines}"));
}

fn seek(run: &mut Timeline<Watch>, to: RunPosition) {
    run.seek(Target { at: to.at, step: Some(to.step) }, &mut || true);
}

/// Returns the terms of each server's entries: `12 1 1`.
fn logs(run: &Timeline<Watch>) -> String {
    let terms = |server| {
        let log = durable(run.world(), server).log;
        (1..=log.last_index()).map(|index| log.term_at(index).unwrap().to_string()).collect()
    };
    run.subject().roster().servers().map(terms).collect::<Vec<String>>().join(" ")
}

fn assert_sentences(run: &mut Timeline<Watch>, moves: &[(&str, &str, &str)]) {
    for (line, text, hint) in moves {
        go_on(run, line);
        let headline = last_move(run).unwrap().headline;
        assert!(headline.text.contains(text) && headline.hint.contains(hint), "{line}: {headline:?}");
    }
}

#[test]
fn figure_8_has_both_endings_as_branches() {
    let mut run = play(FIGURE_8);
    let at_c = run.now();
    assert_eq!(logs(&run), "124 12 12 1 13");
    assert!(last_move(&run).unwrap().headline.hint.starts_with("Entry 2 is on a majority, but"));

    go_on(&mut run, S5_RETURNS);
    assert_eq!(logs(&run), "124 13 13 13 13");

    seek(&mut run, at_c);
    go_on(&mut run, "deliver-all S1 <-> S2\ndeliver-all S1 <-> S3\nexpect commit of S1 is 3");
    go_on(&mut run, &format!("{S5_RETURNS}\nexpect no leader\nexpect all properties hold"));
    assert_eq!((logs(&run).as_str(), run.now().branch), ("124 124 124 1 13", 1));
}

#[test]
fn a_story_has_one_line_for_each_move() {
    let moves = |story: &str| -> Vec<String> {
        let lines = story.lines().skip_while(|line| *line != "by-hand on");
        lines.filter(|line| line.starts_with(char::is_alphabetic)).map(String::from).collect()
    };
    let written = scenario::write(&play(FIGURE_8).saved_run(), "A").unwrap();
    assert_eq!(moves(&written), moves(FIGURE_8));
}

#[test]
fn each_move_has_its_sentence_and_its_rule() {
    assert_sentences(
        &mut led_by_s1(""),
        &[
            ("start S1 a", "S1 appended the command as entry 1, of term 1.", "2 messages"),
            ("deliver the entries to S2", "S2 appended entry 1 from S1.", "prevLogIndex"),
            ("drop-all", "2 messages were dropped.", "No message is waiting"),
            ("deliver-all", "No message could be delivered.", "No message is waiting"),
            ("start S2 b", "only the leader can do that", ""),
            ("fire S3 election", "asks for votes in term 2", "votes for itself"),
            ("deliver-all S2 <-> S3", "S3's log is less up to date", "§5.4.1"),
            (
                "fire S2 election\ndeliver-all",
                "it leads term 3",
                "Entry 1 is on a majority, but it is from term 1",
            ),
            ("start S2 b\ndeliver-all", "Entries 1 to 2 are committed", "an entry of its own term"),
            ("crash S2", "S2, the leader of term 3, crashed.", ""),
            ("fire S1 S3 election\ndeliver-all", "Split vote in term 4", "another candidate"),
        ],
    );
}

#[test]
fn a_violation_is_the_sentence_of_its_move() {
    let mut run = play("title A\nservers 3\nwithout one-vote-a-term\nby-hand on\nfire S1 S3 election");
    go_on(&mut run, "deliver-all");
    assert_eq!(last_move(&run).unwrap().kind, HeadlineKind::Violation);
}

#[test]
fn a_move_lists_what_it_has_changed() {
    let mut run = led_by_s1("");
    go_on(&mut run, "start S1 a\ndeliver-all\nstart S1 b\ndeliver the entries to S3");
    let last = last_move(&run).unwrap();
    let [changed] = &last.changed[..] else { panic!("{last:?}") };
    assert_eq!((last.number, changed.node, changed.first_new_index), (6, NodeId(2), Some(2)));
    assert_eq!(changed.fields, ["last log index 1 → 2", "commitIndex 0 → 1", "lastApplied 0 → 1"]);
}

#[test]
fn the_timeline_marks_the_switch_and_the_timeout_but_no_delivery() {
    let run = led_by_s1("");
    assert_eq!(run.marks().filter(|mark| matches!(mark.kind, MarkKind::Act(_))).count(), 2);
}

#[test]
fn a_request_is_logged_twice_and_applied_once() {
    let mut run = led_by_s1("");
    go_on(&mut run, "append C1 x a\ndeliver-all C1 <-> S1\ndeliver-all S1 <-> S2\ncrash S1\ndrop-all");
    go_on(&mut run, "fire S2 election\ndeliver-all\nfire C1 retry");
    assert_sentences(
        &mut run,
        &[("deliver-all", "is in the log twice, and takes effect once", "skips entry 2")],
    );
    go_on(&mut run, "expect x on S2 is a\nexpect C1 has the answer done");
}

#[test]
fn a_command_leaves_the_keys_their_versions_in_a_snapshot() {
    play(include_str!("versions.txt"));
}

#[test]
fn a_timeout_takes_its_time_and_so_ends_the_trust_in_a_leader() {
    for settings in ["pre-vote on", "reads lease"] {
        let mut run = led_by_s1(settings);
        go_on(&mut run, "crash S1\nfire S2 election\ndeliver-all\nexpect S2 leads\nexpect S3 follows");
    }
}

#[test]
fn switching_keeps_the_partition_and_the_time_that_timers_had_left() {
    let mut run = led_by_s1("judge leader-in-time followers-in-time");
    go_on(
        &mut run,
        "by-hand off\nisolate S3\nby-hand on\nstart S1 a\ndeliver-all\nwait 60 s\nby-hand off\nwait 200 ms",
    );
    go_on(
        &mut run,
        "expect S1 leads\nexpect term of S2 is 1\nexpect commit of S2 is 1\nexpect log of S3 is 0",
    );
    go_on(&mut run, "until S3 stands\nexpect all properties hold");
}

#[test]
fn a_leader_sends_as_figure_2_says_also_after_a_rule_is_switched() {
    let mut run = led_by_s1("");
    go_on(
        &mut run,
        "rule fast-backup off\nstart S1 a\nstart S1 b\ndeliver the last entries to S3\nexpect log of S3 is 2",
    );
}

#[test]
fn a_copy_and_a_released_message_wait_too() {
    let mut run = led_by_s1("");
    go_on(&mut run, "start S1 a\nhold the entries to S2\ndeliver-all\nexpect log of S2 is 0");
    go_on(&mut run, "duplicate the entries to S2\nrelease the entries to S2\nheal\nwait 1 s");
    assert_eq!(run.world().flights().count(), 2);
}

#[test]
fn a_move_ends_although_a_load_never_lets_the_cluster_become_quiet() {
    let mut run = led_by_s1("");
    go_on(&mut run, "by-hand off\nconcurrent C1 4 puts\nwait 100 ms\nby-hand on");
    let before = run.now();
    go_on(&mut run, "deliver-all");
    assert!(run.now().step > before.step + 1_000 && run.now().at < before.at + Span::secs(60));
    assert!(run.world().flights().next().is_some());
    assert_eq!(last_move(&run).unwrap().undo, Some(before));
}

#[test]
fn a_move_that_is_not_possible_says_why() {
    for (lines, why) in [
        ("by-hand off\ndeliver-all", "switch `by-hand` on first"),
        ("by-hand off\ndrop-all", "switch `by-hand` on first"),
        ("drop-all S1 <-> S1", "two different nodes"),
        ("deliver-all S1", "`deliver-all S1 <-> S2`"),
        ("start C1 a", "C1 is not a running server"),
        ("pause S2\nfire S2 election", "resume it"),
    ] {
        let error = Session::default().play(&mut led_by_s1(""), lines).unwrap_err();
        assert!(error.why.contains(why), "{lines}: {error}");
    }
}
