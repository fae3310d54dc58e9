//! Clusters that are driven by hand.

mod jobs;
mod promises;
mod random;
mod results;

use splitbrain::base::time::Span;
use splitbrain::cluster::losses::last_kept_index;
use splitbrain::cluster::quorum::durable;
use splitbrain::cluster::{MarkKind, Monitor};
use splitbrain::describe::explain::explain_step;
use splitbrain::describe::{HeadlineKind, last_move};
use splitbrain::node::NodeId;
use splitbrain::scenario::{self, Scenario, Session};
use splitbrain::sim::timeline::{RunPosition, Target, Timeline};

const FIGURE_8: &str = include_str!("figure-8.txt");
const S5_RETURNS: &str = "crash S1\ndrop-all\nrestart S5\nfire S5 election\nfire S5 election\ndeliver-all";

fn play(story: &str) -> Timeline<Monitor> {
    Scenario::parse(story).unwrap().run().unwrap_or_else(|failure| panic!("{failure}\n{story}")).timeline
}

/// Returns three servers, of which S1 leads term 1.
fn led_by_s1(settings: &str) -> Timeline<Monitor> {
    play(&format!(
        "title A\nservers 3\n{settings}\nby-hand on\nfire S1 election\ndeliver-all\nexpect S1 leads"
    ))
}

fn run_lines(run: &mut Timeline<Monitor>, lines: &str) {
    Session::default().play(run, lines).unwrap_or_else(|error| panic!("{error}\n{lines}"));
}

fn seek(run: &mut Timeline<Monitor>, to: RunPosition) {
    run.seek(Target { at: to.at, step: Some(to.step) }, &mut || true);
}

/// Returns the terms of each server's entries: `12 1 1`.
fn logs(run: &Timeline<Monitor>) -> String {
    let terms = |server| {
        let log = durable(run.world(), server).log;
        (1..=log.last_index()).map(|index| log.term_at(index).unwrap().to_string()).collect()
    };
    run.system().roster().servers().map(terms).collect::<Vec<String>>().join(" ")
}

fn assert_sentences(run: &mut Timeline<Monitor>, moves: &[(&str, &str, &str)]) {
    for (line, text, hint) in moves {
        run_lines(run, line);
        let headline = last_move(run).unwrap().headline;
        assert!(headline.text.contains(text) && headline.hint.contains(hint), "{line}: {headline:?}");
    }
}

/// Returns the last move's headline, its hint, and the summary of the step that explains it.
fn told(run: &Timeline<Monitor>) -> [String; 3] {
    let headline = last_move(run).unwrap().headline;
    let explanation = explain_step(run, headline.step.unwrap()).unwrap();
    [headline.text, headline.hint, explanation.summary]
}

#[test]
fn figure_8_has_both_endings_as_branches() {
    let mut run = play(FIGURE_8);
    let at_c = run.now();
    assert_eq!(logs(&run), "124 12 12 1 13");
    assert_eq!(
        last_move(&run).unwrap().headline.hint,
        "Entry 1 is committed, but S1 cannot know it yet. Entry 2 is on 3 of 5 servers, and S1 knows of 2. \
         It is not committed: it is from term 2, and S1 counts only entries of its own term (§5.4.2)."
    );

    let overwritten = "S5 leads term 5. Entry 2 of term 2 is overwritten on S2 and S3.";
    assert_sentences(
        &mut run,
        &[(S5_RETURNS, overwritten, "its entry 2 has term 2, and the leader's has term 3")],
    );
    assert_eq!(logs(&run), "124 13 13 13 13");

    seek(&mut run, at_c);
    run_lines(&mut run, "deliver-all S1 <-> S2\ndeliver-all S1 <-> S3\nexpect commit of S1 is 3");
    run_lines(&mut run, &format!("{S5_RETURNS}\nexpect no leader\nexpect all properties hold"));
    assert_eq!((logs(&run).as_str(), run.now().branch), ("124 124 124 1 13", 1));
    assert_eq!(
        told(&run),
        [
            "S5 has 2 of 5 votes and cannot win term 5: S2 and S3 refuse, because S5's log is behind. \
             No answer comes from S1.",
            "S2 checks: Is S5's log at least as up to date? \
             No: S5's log ends with entry 2 of term 3, and S2's ends with entry 3 of term 4.",
            "S2 adopts term 5, and refuses its vote to S5 for term 5.",
        ]
    );
}

#[test]
fn a_lost_election_is_told_with_its_count_and_explained_by_a_refusal() {
    let [text, hint, summary] = told(&play(include_str!("lost-election.txt")));
    assert_eq!(
        text,
        "S5 has 2 of 5 votes and cannot win term 2: S1, S2 and S3 refuse, because S5's log is behind."
    );
    assert!(hint.contains("No: S5's log is empty, and S1's ends with entry 1"), "{hint}");
    assert!(summary.contains("refuses its vote to S5"), "{summary}");
}

#[test]
fn a_candidate_that_follows_the_winner_has_lost_to_it() {
    let mut run = play("title A\nservers 5\nby-hand on\nfire S2 election\ndeliver-all");
    run_lines(&mut run, "fire S3 election\nfire S1 election\ndeliver-all S1 <-> S4\ndeliver-all S1 <-> S5");
    let hint = "S1 checks: Is its vote free for S3? No: it has voted for itself.";
    assert_sentences(
        &mut run,
        &[("deliver-all S1 <-> S3", "S3 has lost term 2 to S1, and follows it.", hint)],
    );
}

#[test]
fn a_refusal_names_the_candidate_that_has_the_vote() {
    let mut run =
        play("title A\nservers 3\nby-hand on\nfire S1 S3 election\ndeliver the vote request from S1 to S2");
    assert_sentences(
        &mut run.clone(),
        &[("deliver-all S2 <-> S3", "S2 refuses, because it has voted for S1.", "")],
    );
    assert_sentences(
        &mut run,
        &[("deliver-all S1 <-> S3", "S1 refuses, because it has voted for itself.", "")],
    );
}

#[test]
fn a_commit_is_explained_by_the_count_on_the_leader_and_by_leader_commit_on_a_follower() {
    assert_sentences(
        &mut led_by_s1(""),
        &[
            ("start S1 a\ndeliver-all", "Entry 1 of term 1 is committed.", "S1 checks: Does it know that"),
            (
                "fire S1 heartbeat\ndeliver-all",
                "S2 and S3 learned that entry 1 is committed.",
                "S1's AppendEntries carried its commitIndex: leaderCommit is 1.",
            ),
        ],
    );
}

#[test]
fn a_copy_of_a_waiting_request_is_not_called_new() {
    let mut run = led_by_s1("");
    run_lines(&mut run, "put C1 x 2\ndeliver-all C1 <-> S1\nsend-to C1 S1\ndeliver-all C1 <-> S1");
    let explanation = explain_step(&run, last_move(&run).unwrap().headline.step.unwrap()).unwrap();
    assert_eq!(explanation.summary, "S1 ignores the request.");
    assert_eq!(explanation.checks[0].question, "Is request 1 still to be applied?");
}

#[test]
fn a_get_at_a_deposed_leader_is_told_to_need_a_majority() {
    let mut run = led_by_s1("");
    run_lines(&mut run, "fire S2 election\ndeliver-all S2 <-> S3\ndrop-all\nget C1 x");
    let hint = "The get goes through the log too: S1 answers only once a majority holds its entry.";
    assert_sentences(&mut run, &[("deliver-all C1 <-> S1", "S1 appends entry 1", hint)]);
}

#[test]
fn a_second_copy_of_a_snapshot_is_told_as_ignored() {
    let mut run = led_by_s1("snapshot-near 1500 bytes");
    run_lines(&mut run, "start S1 a\ndeliver-all S1 <-> S2\nask S1 snapshot\ndrop-all\nfire S1 heartbeat");
    run_lines(&mut run, "duplicate the snapshot from S1 to S3\ndeliver the snapshot from S1 to S3");
    let text = "S3 ignores the snapshot, whose entries it has already committed, and replies success to S1.";
    let hint = "the snapshot ends at entry 1, and S3's commitIndex is 1.";
    assert_sentences(&mut run, &[("deliver the snapshot from S1 to S3", text, hint)]);
}

#[test]
fn an_election_is_not_told_as_lost_while_a_vote_can_still_come() {
    let one_holds_it = "fire S1 election\ndeliver-all\nstart S1 a\ndrop-all\nfire S3 election";
    assert_sentences(
        &mut play(&format!("title A\nservers 3\nby-hand on\n{one_holds_it}")),
        &[
            ("deliver-all S1 <-> S3", "S1 refused to vote for S3 in term 2.", "No: S3's log is empty"),
            ("deliver-all", "S3 leads term 2.", ""),
        ],
    );
}

#[test]
fn an_entry_that_a_snapshot_replaces_is_told_and_recorded_as_lost() {
    let run = play(include_str!("snapshot-loses-entry.txt"));
    let [text, hint, summary] = told(&run);
    assert_eq!(text, "S1 installed S2's snapshot up to entry 1. Entry 1 of term 1 is lost on S1.");
    assert_eq!(hint, "It loses entry 1 of term 1 (C1's “put x 1”), which the snapshot does not include.");
    assert!(summary.contains("loses its entry 1 of term 1"), "{summary}");

    let (s1, monitor) = (NodeId(0), run.system());
    let loss = monitor.losses().of(s1).unwrap();
    assert_eq!(loss.leader, Some(NodeId(1)));
    assert_eq!(last_kept_index(&loss.log, durable(run.world(), s1).log, monitor.applied_log()), 0);
}

#[test]
fn a_snapshot_that_includes_the_entries_of_a_log_loses_none() {
    let mut run = led_by_s1("snapshot-near 1500 bytes");
    run_lines(
        &mut run,
        "start S1 a\ndeliver-all\nstart S1 b\ndeliver-all S1 <-> S2\nask S1 snapshot\ndrop-all",
    );
    run_lines(&mut run, "fire S1 heartbeat\ndeliver-all S1 <-> S3");
    assert_eq!(told(&run)[0], "S3 installed S1's snapshot up to entry 2.");
    assert!(run.system().losses().of(NodeId(2)).is_none());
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
fn each_move_has_its_result_and_its_reason() {
    assert_sentences(
        &mut led_by_s1(""),
        &[
            ("start S1 a", "S1 appends entry 1 of term 1", "Entry 1 is on 1 of 3 servers"),
            (
                "deliver the entries to S2",
                "S2 appends entry 1 of term 1",
                "on 2 of 3 servers, but S1 knows of 1",
            ),
            ("drop-all", "2 messages were dropped.", "so it cannot commit it yet"),
            ("deliver-all", "No message could be delivered.", ""),
            ("start S2 b", "S2 does not accept the command.", "No: it is a follower in term 1."),
            ("fire S3 election", "S3 becomes a candidate in term 2", ""),
            (
                "deliver-all S2 <-> S3",
                "cannot win term 2: S2 refuses, because S3's log is behind. S1 would refuse too.",
                "No: S3's log is empty",
            ),
            ("fire S2 election\ndeliver-all", "S2 leads term 3.", "It is not committed: it is from term 1"),
            ("start S2 b\ndeliver-all", "Entries 1 to 2 are committed.", "a majority holds entry 2? Yes"),
            ("crash S2", "S2, the leader of term 3, crashed.", "No message is waiting"),
            ("fire S1 S3 election\ndeliver-all", "Split vote in term 4", ""),
            ("restart S2", "restarts as a follower with commitIndex 0", ""),
        ],
    );
}

#[test]
fn a_move_is_told_whole_and_claims_no_more_than_is_true() {
    let s2_wins_with_s3 = "start S1 a\ndrop-all\nfire S2 election\ndeliver the vote request from S2 to S3\n\
        deliver the vote from S3 to S2\nstart S2 b\ndeliver-all";
    let s1_returns = "fire S1 heartbeat\ncrash S1\nrestart S1\nfire S2 election\n\
        deliver the heartbeat from S1 to S2\ndeliver the refusal from S2 to S1";
    for (moves, text, hint) in [
        (s2_wins_with_s3, "Entry 1 of term 2 is committed. Entry 1 of term 1 is overwritten on S1.", ""),
        (
            "fire S2 election\ndeliver the vote request from S2 to S1",
            "S1 steps down as leader, and grants its vote to S2 for term 2.",
            "",
        ),
        (
            "fire S1 heartbeat\ndeliver the heartbeat from S1 to S2",
            "S2 resets its election timer, and replies success to S1.",
            "",
        ),
        (
            "start S1 a\ndeliver-all\nfire S2 election\ndeliver-all",
            "S2 leads term 2.",
            "Entry 1 is committed, but S2 cannot know it yet. It must first commit an entry of its own term",
        ),
        (
            "fire S1 heartbeat\nfire S2 election\ndeliver the heartbeat from S1 to S2",
            "S2 replies false to S1.",
            "the request's term 1 is below S2's term 2",
        ),
        (
            "fire S2 election\ndrop-all\nfire S1 heartbeat\ndeliver-all S1 <-> S2",
            "S1 stepped down on learning of term 2.",
            "the reply's term 2 is above S1's term 1",
        ),
        (s1_returns, "S1 adopts term 2.", "the reply's term 2 is above S1's term 1"),
    ] {
        assert_sentences(&mut led_by_s1(""), &[(moves, text, hint)]);
    }

    let unrelated_rule = "rule fast-backup off\nfire S1 election\ndeliver the vote request from S1 to S2";
    let two_requests = "fire S2 election\ndeliver-all S2 <-> S4\ndrop-all\nfire S1 election\nfire S1 election\n\
        deliver-all S1 <-> S4";
    let one_copy = "fire S1 election\ndeliver-all\nstart S1 a\ndeliver the entries from S1 to S2\n\
        deliver the acknowledgement from S2 to S1";
    for (moves, text, hint) in [
        (unrelated_rule, "S2 grants its vote to S1", "Is S1's log at least as up to date? Yes"),
        (two_requests, "S4 voted for S1 in term 2.", ""),
        (
            one_copy,
            "S1 sets matchIndex[S2] to 1.",
            "Entry 1 is on 2 of 5 servers, so it is not committed yet.",
        ),
    ] {
        assert_sentences(&mut play("title A\nservers 5\nby-hand on"), &[(moves, text, hint)]);
    }
}

#[test]
fn the_entry_of_a_replaced_leader_is_not_told_as_committed() {
    let replaced = "start S1 a\ndrop-all\nfire S2 election\ndeliver-all S2 <-> S3\nstart S2 b\ndeliver-all S2 <-> S3\ndrop-all";
    let mut run = led_by_s1("");
    run_lines(&mut run, replaced);
    assert_sentences(
        &mut run.clone(),
        &[("crash S2", "", "S1's entry 1 cannot be committed, because another entry 1 is.")],
    );

    run_lines(&mut run, "fire S2 heartbeat\ndeliver-all S1 <-> S2");
    assert_eq!(last_move(&run).unwrap().headline.text, "Entry 1 of term 1 is overwritten on S1.");
}

#[test]
fn a_violation_is_the_sentence_of_its_move() {
    let mut run = play("title A\nservers 3\nwithout one-vote-a-term\nby-hand on\nfire S1 S3 election");
    run_lines(&mut run, "deliver-all");
    assert_eq!(last_move(&run).unwrap().kind, HeadlineKind::Violation);
}

#[test]
fn a_move_lists_what_it_has_changed() {
    let mut run = led_by_s1("");
    run_lines(&mut run, "start S1 a\ndeliver-all\nstart S1 b\ndeliver the entries to S3");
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
    run_lines(&mut run, "append C1 x a\ndeliver-all C1 <-> S1\ndeliver-all S1 <-> S2\ncrash S1\ndrop-all");
    run_lines(&mut run, "fire S2 election\ndeliver-all\nfire C1 retry");
    assert_sentences(
        &mut run,
        &[("deliver-all", "is in the log twice, and takes effect once", "skips entry 2")],
    );
    run_lines(&mut run, "expect x on S2 is a\nexpect C1 has the answer done");
}

#[test]
fn a_request_goes_to_the_server_that_is_chosen() {
    let mut run = led_by_s1("without reads-through-the-log");
    run_lines(&mut run, "put C1 x 1\ndeliver-all C1 <-> S1\ndeliver-all S1 <-> S2\ndeliver-all C1 <-> S1");
    assert_sentences(&mut run, &[("send-to C1 S3", "C1 now takes S3 for the leader.", "")]);
    run_lines(&mut run, "get C1 x");
    assert_sentences(&mut run.clone(), &[("deliver-all C1 <-> S3", "x", "violated")]);

    assert_sentences(&mut run, &[("send-to C1 S1", "C1 sends “get x” to S1, as attempt 2.", "")]);
    run_lines(&mut run, "deliver-all C1 <-> S1\nexpect C1 has the answer 1");
}

#[test]
fn a_command_leaves_the_keys_their_versions_in_a_snapshot() {
    play(include_str!("versions.txt"));
}

#[test]
fn a_timeout_takes_its_time_and_so_ends_the_trust_in_a_leader() {
    for settings in ["pre-vote on", "reads lease"] {
        let mut run = led_by_s1(settings);
        run_lines(&mut run, "crash S1\nfire S2 election\ndeliver-all\nexpect S2 leads\nexpect S3 follows");
    }
}

#[test]
fn switching_keeps_the_partition_and_the_time_that_timers_had_left() {
    let mut run = led_by_s1("judge leader-in-time followers-in-time");
    run_lines(
        &mut run,
        "by-hand off\nisolate S3\nby-hand on\nstart S1 a\ndeliver-all\nwait 60 s\nby-hand off\nwait 200 ms",
    );
    run_lines(
        &mut run,
        "expect S1 leads\nexpect term of S2 is 1\nexpect commit of S2 is 1\nexpect log of S3 is 0",
    );
    run_lines(&mut run, "until S3 stands\nexpect all properties hold");
}

#[test]
fn a_leader_sends_as_figure_2_says_also_after_a_rule_is_switched() {
    let mut run = led_by_s1("");
    run_lines(
        &mut run,
        "rule fast-backup off\nstart S1 a\nstart S1 b\ndeliver the last entries to S3\nexpect log of S3 is 2",
    );
}

#[test]
fn a_copy_and_a_released_message_wait_too() {
    let mut run = led_by_s1("");
    run_lines(&mut run, "start S1 a\nhold the entries to S2\ndeliver-all\nexpect log of S2 is 0");
    run_lines(&mut run, "duplicate the entries to S2\nrelease the entries to S2\nheal\nwait 1 s");
    assert_eq!(run.world().flights().count(), 2);
}

#[test]
fn a_move_ends_although_a_load_never_lets_the_cluster_become_quiet() {
    let mut run = led_by_s1("");
    run_lines(&mut run, "by-hand off\nconcurrent C1 4 puts\nwait 100 ms\nby-hand on");
    let before = run.now();
    run_lines(&mut run, "deliver-all");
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
        ("send-to C1 C1", "C1 is not a server"),
        ("start C1 a", "C1 is not a running server"),
        ("pause S2\nfire S2 election", "resume it"),
    ] {
        let error = Session::default().play(&mut led_by_s1(""), lines).unwrap_err();
        assert!(error.why.contains(why), "{lines}: {error}");
    }
}
