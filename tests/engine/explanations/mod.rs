//! The explanations of steps, in the situations that students ask about.

mod random;

use splitbrain::cluster::Monitor;
use splitbrain::describe::describe_step;
use splitbrain::describe::explain::{CheckCode, Explanation, explain_step, explain_steps};
use splitbrain::scenario::Scenario;
use splitbrain::sim::timeline::Timeline;

const S1_LEADS: &str = "servers 3\nclients 1\nby-hand on\nfire S1 election\ndeliver-all";

/// Returns the lines of a story in which a worker repeats its report after its map's output is lost.
fn repeated_report() -> &'static str {
    let (_title, lines) = include_str!("../recovery/repeated-report.txt").split_once('\n').unwrap();
    lines
}

fn play(lines: &str) -> Timeline<Monitor> {
    let story = format!("title A\n{lines}");
    Scenario::parse(&story).unwrap().run().unwrap_or_else(|failure| panic!("{failure}\n{story}")).timeline
}

fn as_text(explanation: &Explanation) -> String {
    let fields: Vec<String> = explanation.fields.iter().map(ToString::to_string).collect();
    let mut lines = vec![explanation.title.clone(), fields.join(" · ")];
    lines.extend(explanation.checks.iter().map(|check| format!("{} {}", check.question, check.answer())));
    lines.extend(explanation.notes.iter().cloned());
    lines.extend(explanation.reactions.iter().map(|reaction| format!("It {}.", reaction.text)));
    lines.join("\n")
}

/// Asserts the last explanation in a story that has this check.
fn assert_explained(lines: &str, code: CheckCode, is_decisive: bool, expected: &[&str]) {
    let run = play(lines);
    let has_check = |explanation: &Explanation| {
        explanation.checks.iter().any(|check| check.code == code && check.is_decisive == is_decisive)
    };
    let found =
        explain_steps(&run, 1..=run.now().step).into_iter().rfind(has_check).expect("a step has the check");
    assert_eq!(as_text(&found), expected.join("\n"));
}

#[test]
fn why_a_vote_is_refused() {
    assert_explained(
        &format!("{S1_LEADS}\nstart S1 a\ndeliver-all S1 <-> S2\nfire S3 election\ndeliver-all S2 <-> S3"),
        CheckCode::LogUpToDate,
        true,
        &[
            "S2 receives RequestVote from S3",
            "term 2 · lastLogIndex 0 · lastLogTerm 0",
            "Is the request's term current? Yes: the request's term 2 is above S2's term 1.",
            "Is its vote free for S3? Yes: it has not voted in term 2.",
            "Is S3's log at least as up to date? No: S3's log is empty, and S2's ends with entry 1 of term 1.",
            "It adopts term 2.",
            "It saves its state.",
            "It refuses its vote to S3 for term 2.",
        ],
    );
}

#[test]
fn why_an_entry_is_overwritten() {
    let moves =
        "start S1 a\ndrop-all\nfire S2 election\ndeliver-all S2 <-> S3\ndrop-all\nstart S2 b\ndeliver-all";
    assert_explained(
        &format!("{S1_LEADS}\n{moves}"),
        CheckCode::NoConflict,
        true,
        &[
            "S1 receives AppendEntries from S2",
            "term 2 · prevLogIndex 0 · prevLogTerm 0 · entries [1: term 2] · leaderCommit 0",
            "Is the request's term current? Yes: the request's term 2 is above S1's term 1.",
            "Does its log match up to prevLogIndex? Yes: prevLogIndex is 0, so no entry has to match.",
            "Do S1's entries agree with the new ones? No: its entry 1 has term 1, and the leader's has term 2.",
            "Can it commit more? No: leaderCommit is 0, and its commitIndex is 0.",
            "It adopts term 2.",
            "It steps down as leader.",
            "It starts its election timer.",
            "It deletes entry 1 of term 1.",
            "It appends entry 1 of term 2.",
            "It saves its state.",
            "It replies success to S2.",
        ],
    );
}

#[test]
fn why_a_retry_is_not_applied() {
    let moves = "append C1 x a\ndeliver-all C1 <-> S1\ndeliver-all S1 <-> S2\ncrash S1\ndrop-all\nfire S2 election\n\
        deliver-all\nfire C1 retry\ndeliver-all";
    assert_explained(
        &format!("{S1_LEADS}\n{moves}"),
        CheckCode::NewRequest,
        true,
        &[
            "S2 receives S3's AppendEntries reply",
            "term 2 · success true · up to index 2",
            "Does the reply belong to its term? Yes: both have term 2.",
            "Is it the leader? Yes: it leads term 2.",
            "Does the reply confirm new entries? Yes: S3 confirms index 2, and matchIndex[S3] is 1.",
            "Does it know that a majority holds entry 2? Yes: it counts 2 of 3 servers.",
            "Is entry 2 of its own term? Yes: it has term 2, and S2 leads term 2.",
            "Is C1's request 1 in entry 2 new? No: its session table has request 1 as the last one applied for C1.",
            "It sets matchIndex[S3] to 2.",
            "It commits entries 1 to 2.",
            "It applies entries 1 to 2.",
            "It does not execute “append x a” again.",
            "It replies “done” to C1.",
        ],
    );
}

#[test]
fn why_the_report_of_lost_output_is_ignored() {
    assert_explained(
        repeated_report(),
        CheckCode::OutputAvailable,
        true,
        &[
            "The coordinator receives W1's report",
            "job 1 · map 0 · attempt 1 · completed true",
            "Is job 1 its job? Yes: job 1 is in its map phase.",
            "Was attempt 1 handed out? Yes: the latest attempt at map 0 is 2.",
            "Is the output of attempt 1 available? No: it counts as lost.",
            "Is map 0 still open? Not reached.",
            "It does not count the report.",
            "It acknowledges the report to W1.",
        ],
    );

    let run = play(repeated_report());
    let mut steps = (1..=run.now().step).filter_map(|number| run.step_at(number));
    let sentence = "W1 reported map 0, attempt 1, whose output already counts as lost.";
    assert!(steps.any(|step| describe_step(&step, run.system().roster()).text == sentence));
}

#[test]
fn why_a_late_report_is_ignored() {
    let story = "servers 1\nclients 0\nworkers 2\nwait 1 ms\nby-hand on\ntext a.txt: the whale sees the ship\n\
        submit word-count into 1\ndeliver-all\nfire W1 poll\ndeliver-all\nfire coordinator overdue\nfire W2 poll\n\
        deliver-all\nfire W2 work\ndeliver-all\nfire W1 work\ndeliver-all";
    assert_explained(
        story,
        CheckCode::TaskOpen,
        true,
        &[
            "The coordinator receives W1's report",
            "job 1 · map 0 · attempt 1 · completed true",
            "Is job 1 its job? Yes: job 1 is in its reduce phase.",
            "Was attempt 1 handed out? Yes: the latest attempt at map 0 is 2.",
            "Is map 0 still open? No: W2 has completed it, in attempt 2.",
            "It does not count the report.",
            "It acknowledges the report to W1.",
        ],
    );
    assert_explained(
        story,
        CheckCode::CompleteFiles,
        false,
        &[
            "The storage receives W1's request to rename files",
            "from tmp-map-0-1-0 · to mr-0-0",
            "Are the temporary files complete? Yes: it has all 134 bytes.",
            "It atomically renames the file to mr-0-0, in place of an earlier attempt's.",
            "It replies success to W1.",
        ],
    );
    assert_explained(
        story,
        CheckCode::AttemptRunning,
        false,
        &[
            "The coordinator's timer for tasks fires",
            "",
            "Is the oldest attempt still in progress? Yes: W1 has not reported map 0.",
            "It makes map 0 idle again.",
        ],
    );
}

#[test]
fn a_rule_that_is_off_is_skipped_in_its_place() {
    let moves = "fire S2 S3 election\nrule one-vote-a-term off\ndeliver the vote request from S2 to S3";
    assert_explained(
        &format!("{S1_LEADS}\n{moves}"),
        CheckCode::VoteFree,
        false,
        &[
            "S3 receives RequestVote from S2",
            "term 2 · lastLogIndex 0 · lastLogTerm 0",
            "Is the request's term current? Yes: both have term 2.",
            "Is its vote free for S2? Skipped: the rule one-vote-a-term is off. Here it has voted for itself.",
            "Is S2's log at least as up to date? Yes: both logs are empty.",
            "It sets votedFor to S2.",
            "It resets its election timer.",
            "It saves its state.",
            "It grants its vote to S2 for term 2.",
        ],
    );
}

#[test]
fn a_step_is_explained_with_the_rules_and_the_state_of_its_time() {
    let heartbeat = format!("{S1_LEADS}\nfire S1 heartbeat\ndeliver the heartbeat to S2");
    let then = play(&heartbeat);
    let number = then.now().step;
    let later = "rule log-consistency-check off\nstart S1 a\ndeliver-all";
    for wait in ["", "by-hand off\nwait 10 s"] {
        let run = play(&format!("{heartbeat}\n{later}\n{wait}"));
        assert_eq!(explain_step(&run, number), explain_step(&then, number));
    }
    assert_eq!((explain_step(&then, 0), explain_step(&then, number + 1)), (None, None));
}

#[test]
fn a_wiped_follower_is_ignored_for_its_match_index() {
    let story = include_str!("../../../core/scenarios/raft/wiped-follower.txt");
    let run = Scenario::parse(story).unwrap().run().unwrap().timeline;
    let text: String = explain_steps(&run, 1..=run.now().step).iter().map(as_text).collect();
    assert!(text.contains("It finds no term and no log on its disk."), "{text}");
    assert!(text.contains("No: S3's log is empty; for S3, nextIndex is 2 and matchIndex is 1."), "{text}");
}
