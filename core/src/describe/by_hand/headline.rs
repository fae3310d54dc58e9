//! The headline of a move: its net result, and the check or the count of replicas that explains it.

use super::results::{Fact, answers, commit, deletions, lesser_results};
use super::{elections, job};
use crate::cluster::headline_events::{Decisive, Rank, Report};
use crate::cluster::monitor::Highlight;
use crate::cluster::nodes::phrases::upper;
use crate::cluster::nodes::{self, AnyNode};
use crate::cluster::{Act, Monitor};
use crate::describe::explain::{
    Check, CheckCode, Explanation, Outcome, ReactionCode, explain_step, explain_steps,
};
use crate::describe::state::{ClusterState, Event};
use crate::describe::{self, Headline, HeadlineKind, why_uncommitted};
use crate::node::Node as _;
use crate::protocols::{kv, raft};
use crate::sim::timeline::Timeline;
use crate::sim::{Cause, Fault, Step};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// A move without a net result is told by one of its first steps, of which there can be thousands.
const MAX_EXPLAINED_STEPS: u64 = 200;

/// `steps` are those that `act` has caused. Returns none if there are no steps.
pub(super) fn headline(
    run: &Timeline<Monitor>,
    act: &Act,
    steps: &[Step<AnyNode>],
) -> Option<(Headline, HeadlineKind)> {
    let now = ClusterState::of(run.world(), run.system(), None);
    let job_hint = job::hint(&now).filter(|_| now.last_violation().is_none());
    let usual_hint = || job_hint.clone().unwrap_or_else(|| describe::headline(now.world, now.monitor).hint);

    if let Some(step) = steps.iter().rfind(|step| now.monitor.verdicts().serious_in(step.number).is_some()) {
        let report = Report { step: Rc::new(step.clone()), rank: Rank::Notable, decisive: None };
        let Event { text, section, step, .. } = now.describe_event(&report);
        return Some((
            Headline { text, hint: usual_hint(), section, step: Some(step) },
            HeadlineKind::Violation,
        ));
    }

    // The news know what no single step shows, such as that a request is in the log twice.
    let first_step = steps.first()?.number;
    let news = now.monitor.news().latest(Rank::Notable);
    let news = news.filter(|news| news.decisive.is_some() && news.step.number >= first_step);
    // The job's results tell these together with what else has happened.
    let news = news.filter(|news| {
        !matches!(news.decisive, Some(Decisive::OfNode { what: Highlight::TaskTimedOut, .. }))
    });
    let is_about_request = news.is_some_and(|news| matches!(news.decisive, Some(Decisive::OfRequest { .. })));
    let event = news.map(|news| now.describe_event(news));

    let mut results: Vec<Fact> =
        event.iter().map(|event| Fact { text: event.text.clone(), step: event.step }).collect();
    results.extend(elections::results(&now, steps));
    let mut of_job = job::results(&now, steps);
    // A replicated coordinator commits entries on the way, which is not what such a move is about.
    if of_job.is_empty() || !matches!(act, Act::AskForTask { .. } | Act::RunTask { .. }) {
        results.extend(commit(steps));
    }
    results.extend(deletions(&now, steps));
    of_job.retain(|fact| event.as_ref().is_none_or(|event| event.step != fact.step));
    results.extend(of_job);
    if !is_about_request {
        results.extend(answers(&now, steps));
    }
    if results.is_empty() && steps.iter().filter(|step| is_input(step)).count() > 1 {
        results = lesser_results(&now, steps);
    }
    if results.is_empty() {
        results.push(without_result(run, act, steps)?);
    }

    let explained: Vec<Explanation> =
        results.iter().filter_map(|result| explain_step(run, result.step)).collect();
    let refuses_vote =
        |number| steps.iter().any(|step| step.number == number && elections::refusal(step).is_some());
    let is_refusal =
        |explanation: &Explanation| failed_check(explanation).is_some() || refuses_vote(explanation.step);
    let with_refusal = explained.iter().position(is_refusal);
    let explanation = explained.into_iter().nth(with_refusal.filter(|_| event.is_none()).unwrap_or(0))?;

    // A check calls its node "it", and the headline may be about another node.
    let checker =
        explanation.node.map(|node| format!("{} checks: ", upper(&now.name(node)))).unwrap_or_default();
    let in_words = |check: &Check| format!("{checker}{} {}", check.question, check.answer());
    let explained_step = steps.iter().find(|step| step.number == explanation.step);
    // The next move removes the record of a lost change, so this one has to tell of it.
    let reason = now
        .lost_change()
        .map(|_| describe::headline(now.world, now.monitor).hint)
        .or_else(|| event.and_then(|event| event.hint))
        .or_else(|| job::replaced_output(&now, steps))
        .or_else(|| failed_check(&explanation).map(in_words))
        .or_else(|| job::reason(&now, steps))
        .or_else(|| explanation.notes.first().cloned())
        .or_else(|| why_follower_commits(&now, explained_step?, &explanation))
        .or_else(|| why_get_is_appended(&now, explained_step?, &explanation))
        .or_else(|| why_uncommitted(now.world, now.monitor))
        .or_else(|| main_check(&explanation).map(in_words));
    let hint = reason.filter(|_| now.last_violation().is_none()).unwrap_or_else(usual_hint);

    let check = explanation.decisive_check().or_else(|| main_check(&explanation));
    let section = check.map(|check| check.section).or(explanation.section).filter(|_| !hint.contains('§'));
    let text = results.into_iter().map(|result| result.text).collect::<Vec<_>>().join(" ");
    Some((Headline { text, hint, section, step: Some(explanation.step) }, HeadlineKind::Decisive))
}

/// Returns true if a message or a timer was let through in this step. Disks and a node's messages to itself need
/// no move.
fn is_input(step: &Step<AnyNode>) -> bool {
    match step.cause {
        Cause::Arrival { from, to, .. } => from != to,
        Cause::Missed { .. } => true,
        Cause::Timeout { timer, .. } => !AnyNode::waits_for_writes(timer),
        _ => false,
    }
}

/// Tells a move by its only input or its first refusal, or else by its action.
fn without_result(run: &Timeline<Monitor>, act: &Act, steps: &[Step<AnyNode>]) -> Option<Fact> {
    let inputs: Vec<u64> = steps.iter().filter(|step| is_input(step)).map(|step| step.number).collect();
    let action = steps.iter().rfind(|step| matches!(step.cause, Cause::Action(_)))?.number;

    let explanation = match (act, &inputs[..]) {
        (Act::DropAll { between }, _) if steps.len() > 1 => {
            let name = |node| run.system().roster().name_in_sentence(node);
            let ends = between.map(|(one, other)| format!(" between {} and {}", name(one), name(other)));
            let text = format!("{} messages{} were dropped.", steps.len(), ends.unwrap_or_default());
            return Some(Fact { text, step: action });
        }
        (Act::Fault(Fault::DeliverAll { .. }), []) => {
            return Some(Fact { text: "No message could be delivered.".into(), step: action });
        }
        (_, []) => explain_step(run, action)?,
        (_, &[only]) => explain_step(run, only)?,
        (_, &[first, .., last]) => {
            let mut explained = explain_steps(run, first..=last.min(first + MAX_EXPLAINED_STEPS));
            explained.retain(|explanation| !explanation.is_routine);
            let refusal = explained.iter().position(|explanation| explanation.decisive_check().is_some());
            let Some(explanation) = explained.into_iter().nth(refusal.unwrap_or(0)) else {
                let verdict =
                    if last <= first + MAX_EXPLAINED_STEPS { ", and brought nothing new" } else { "" };
                let text = format!("{} messages were delivered{verdict}.", inputs.len());
                return Some(Fact { text, step: first });
            };
            explanation
        }
    };
    Some(Fact { text: explanation.summary, step: explanation.step })
}

/// Says how a follower has learned of a commit, unless the step is mainly about new entries.
fn why_follower_commits(
    now: &ClusterState<'_>,
    step: &Step<AnyNode>,
    explanation: &Explanation,
) -> Option<String> {
    let (leader, &raft::Message::AppendEntries { leader_commit, .. }) = step.raft_arrival()? else {
        return None;
    };
    let commits = |check: &Check| check.code == CheckCode::LeaderCommit && check.outcome == Outcome::Passed;
    let only_commits = explanation.checks.iter().any(commits) && !appends(explanation);
    let leader = now.name(leader);
    only_commits.then(|| {
        format!("{leader}'s AppendEntries carried its commitIndex: leaderCommit is {leader_commit}.")
    })
}

/// Says why a leader appends a get instead of answering it.
fn why_get_is_appended(
    now: &ClusterState<'_>,
    step: &Step<AnyNode>,
    explanation: &Explanation,
) -> Option<String> {
    let Cause::Arrival { to, body: nodes::Message::Kv(kv::Message::Request { op, .. }), .. } = &step.cause
    else {
        return None;
    };
    let is_appended_get = matches!(op, kv::Op::Get { .. }) && appends(explanation);
    let leader = now.name(*to);
    is_appended_get.then(|| {
        format!("The get goes through the log too: {leader} answers only once a majority holds its entry.")
    })
}

fn appends(explanation: &Explanation) -> bool {
    explanation.reactions.iter().any(|reaction| reaction.code == ReactionCode::Append)
}

/// Returns the failed check that has decided a step. For a leader's count, `why_uncommitted` says more.
fn failed_check(explanation: &Explanation) -> Option<&Check> {
    let is_count = |check: &&Check| matches!(check.code, CheckCode::MajorityOfReplicas | CheckCode::OwnTerm);
    explanation.decisive_check().filter(|check| !is_count(check))
}

/// Returns the check that a step is mainly about, if the node has passed it.
fn main_check(explanation: &Explanation) -> Option<&Check> {
    use CheckCode::{LogUpToDate, MajorityOfReplicas, MajorityOfVotes, NewSnapshot, PreviousEntry};
    let is_main = |code| {
        matches!(code, LogUpToDate | MajorityOfVotes | PreviousEntry | MajorityOfReplicas | NewSnapshot)
    };
    explanation.checks.iter().find(|check| check.outcome == Outcome::Passed && is_main(check.code))
}
