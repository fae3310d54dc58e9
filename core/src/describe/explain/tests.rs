//! A bug in a handler must show in its explanation. Each bug here is a rule that is off, in a step that is
//! explained as if all rules were on.

use super::{CheckCode, Explanation, Outcome, explain, explain_steps};
use crate::cluster::rules::AllRules;
use crate::scenario::Scenario;
use crate::sim::Cause;
use alloc::format;
use alloc::vec::Vec;

/// Explains the last delivery of a story in which `rule` is off.
fn with_hidden_bug(rule: &str, moves: &str) -> Explanation {
    let story =
        format!("title A\nservers 3\nwithout {rule}\nby-hand on\nfire S1 election\ndeliver-all\n{moves}");
    let run = Scenario::parse(&story).unwrap().run().unwrap().timeline;
    let step = run.trace().rfind(|step| matches!(step.cause, Cause::Arrival { .. })).unwrap();

    let node = step.node().unwrap();
    let sound = run.config().members(&AllRules::default());
    explain(step, run.world().view(node), Some(&sound[node.index()]), run.system())
}

fn answer(explanation: &Explanation, code: CheckCode) -> (Outcome, alloc::string::String) {
    let check = explanation.checks.iter().find(|check| check.code == code).unwrap();
    (check.outcome, check.answer())
}

#[test]
fn a_vote_for_a_stale_log_is_told_as_granted_beside_both_logs() {
    let moves = "start S1 a\ndeliver-all S1 <-> S2\nfire S3 election\ndeliver the vote request from S3 to S2";
    let explanation = with_hidden_bug("election-restriction", moves);
    assert_eq!(
        answer(&explanation, CheckCode::LogUpToDate),
        (Outcome::Passed, "Yes: S3's log is empty, and S2's ends with entry 1 of term 1.".into())
    );
    assert_eq!(explanation.summary, "S2 grants its vote to S3 for term 2.");
}

#[test]
fn a_timer_that_is_reset_by_a_refused_vote_is_told() {
    let moves = "start S1 a\ndeliver-all S1 <-> S2\nfire S3 election\ndeliver the vote request from S3 to S2";
    let explanation = with_hidden_bug("reset-timer-only-when", moves);
    assert_eq!(answer(&explanation, CheckCode::LogUpToDate).0, Outcome::Failed);
    assert!(explanation.reactions.iter().any(|reaction| reaction.text == "resets its election timer"));
}

#[test]
fn a_commit_of_an_old_entry_is_told_beside_its_term() {
    let moves = "start S1 a\ndrop-all\ncrash S1\nrestart S1\nfire S1 election\ndeliver-all S1 <-> S2";
    let explanation = with_hidden_bug("current-term-commit", moves);
    assert_eq!(
        answer(&explanation, CheckCode::OwnTerm),
        (Outcome::Passed, "Yes: it has term 1, and S1 leads term 2.".into())
    );
    assert!(explanation.summary.contains("commits entry 1"), "{}", explanation.summary);
}

/// Returns, for each message that S2 receives in the last of these moves, whether its step is routine.
fn routine_at_s2(moves: &str) -> Vec<bool> {
    let story = format!("title A\nservers 3\nby-hand on\nfire S1 election\n{moves}\ndeliver-all S1 <-> S2");
    let run = Scenario::parse(&story).unwrap().run().unwrap().timeline;
    let first = run.moves().last().unwrap().after + 1;

    let explained = explain_steps(&run, first..=run.now().step);
    let at_s2 = explained.iter().filter(|explanation| explanation.title.starts_with("S2 receives"));
    at_s2.map(|explanation| explanation.is_routine).collect()
}

#[test]
fn a_duplicate_that_was_made_by_hand_is_not_routine() {
    assert_eq!(routine_at_s2("deliver-all\nstart S1 a\nduplicate the entries to S2")[..2], [false, false]);

    let heartbeat = "deliver-all\nfire S1 heartbeat";
    assert_eq!(routine_at_s2(heartbeat), [true]);
    assert_eq!(routine_at_s2(&format!("{heartbeat}\nduplicate the heartbeat to S2")), [false, false]);
}
