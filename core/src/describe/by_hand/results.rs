//! The net results of a move, each as a sentence.

use super::elections::{Election, refusal, split_vote_in_words};
use crate::base::counted;
use crate::base::sort;
use crate::cluster::nodes::phrases::{entries, upper};
use crate::cluster::nodes::{AnyNode, Output};
use crate::cluster::roster::server;
use crate::describe::describe_step;
use crate::describe::explain::deleted_entries;
use crate::describe::state::ClusterState;
use crate::node::{Effect, NodeId};
use crate::protocols::kv::{Command, clerk};
use crate::protocols::raft::{Message, Role, View};
use crate::sim::Step;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The most answers that a headline names.
const MAX_NAMED: usize = 2;

/// A result of a move.
pub(super) struct Fact {
    pub(super) text: String,
    /// The step that has brought it about; the first one if there are several.
    pub(super) step: u64,
}

/// Returns the entries that a leader's entries or its snapshot have removed from a log.
pub(super) fn deletions(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Vec<Fact> {
    let deleted = |step: &Step<AnyNode>| {
        let (first, deleted) = deleted_entries(step, now.monitor.applied_log())?;
        let (_, before, after) = step.raft_change()?;
        let verb = if first == before.log.last_index() { "is" } else { "are" };
        let fate = match step.raft_arrival() {
            Some((_, Message::InstallSnapshot { .. })) => "lost",
            _ if after.log.last_index() < first => "deleted",
            _ => "overwritten",
        };
        Some(format!("{} {verb} {fate} on", upper(&deleted)))
    };
    by_servers(now, steps, deleted, |what, servers| format!("{what} {servers}."))
}

/// Returns the answers that clients have got.
pub(super) fn answers(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Vec<Fact> {
    let returns = |effect: &Effect<AnyNode>| {
        matches!(effect, Effect::Output(Output::Client(clerk::Output::Returned { .. })))
    };
    let answered: Vec<&Step<AnyNode>> =
        steps.iter().filter(|step| step.effects.iter().any(returns)).collect();
    if answered.len() > MAX_NAMED {
        let text = format!("{} are answered.", counted(answered.len() as u64, "request"));
        return alloc::vec![Fact { text, step: answered[0].number }];
    }
    answered.into_iter().map(|step| usual_sentence(now, step)).collect()
}

/// Returns the votes that were given and refused, the leaders that have stepped down, and what followers have
/// appended and committed.
pub(super) fn lesser_results(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Vec<Fact> {
    // A vote that a later term has cleared is no result.
    let voted = |step: &Step<AnyNode>| {
        let (voter, before, after) = step.raft_change()?;
        let ballot = |view: &View<Command>| (view.current_term, view.voted_for);
        let stands =
            ballot(after) != ballot(before) && ballot(after) == ballot(&server(now.world, voter)?.raft);
        let candidate = after.voted_for.filter(|&candidate| stands && candidate != voter)?;
        Some(format!("voted for {} in term {}", now.name(candidate), after.current_term))
    };
    let refused = |step: &Step<AnyNode>| {
        let election = refusal(step)?.election;
        let Election { term, candidate } = election;
        election
            .present_view(now)
            .map(|_| format!("refused to vote for {} in term {term}", now.name(candidate)))
    };
    let deposed = |step: &Step<AnyNode>| {
        let (_, before, after) = step.raft_change()?;
        let has_newer_term = after.current_term > before.current_term;
        (leads(before) && has_newer_term)
            .then(|| format!("stepped down on learning of term {}", after.current_term))
    };
    let appended = |step: &Step<AnyNode>| {
        let (node, before, after) = step.raft_change()?;
        let last = server(now.world, node)?.raft.log.last_index();
        (after.log.last_index() > before.log.last_index()).then(|| format!("appended up to entry {last}"))
    };
    let learned = |step: &Step<AnyNode>| {
        let (node, before, after) = step.raft_change()?;
        let last = server(now.world, node)?.raft.commit_index;
        (after.commit_index > before.commit_index).then(|| format!("learned that entry {last} is committed"))
    };
    let sentence = |what: &str, servers: &str| format!("{servers} {what}.");

    let mut results = by_servers(now, steps, voted, sentence);
    results.extend(by_servers(now, steps, refused, sentence));
    if let Some(((_, text), last)) = split_vote_in_words(now).zip(steps.last()) {
        results = alloc::vec![Fact { text, step: results.first().map_or(last.number, |vote| vote.step) }];
    }
    results.extend(by_servers(now, steps, deposed, sentence));
    results.extend(by_servers(now, steps, appended, sentence));
    results.extend(by_servers(now, steps, learned, sentence));
    results
}

/// Returns the entries that a leader has committed.
pub(super) fn commit(steps: &[Step<AnyNode>]) -> Option<Fact> {
    let as_commit = |step| {
        let (_, before, after) = Step::raft_change(step)?;
        // A deposed leader may only learn of a commit.
        let has_counted = leads(before) && before.current_term == after.current_term;
        (has_counted && after.commit_index > before.commit_index).then_some((step, before, after))
    };
    let (step, before, _) = steps.iter().find_map(as_commit)?;
    let (_, log_before, after) = steps.iter().rev().find_map(as_commit)?;

    let (first, last) = (before.commit_index + 1, after.commit_index);
    let text = match log_before.log.term_at(last) {
        _ if first < last => format!("{} are committed.", upper(&entries(first, last))),
        Some(term) => format!("Entry {last} of term {term} is committed."),
        None => format!("Entry {last} is committed."),
    };
    Some(Fact { text, step: step.number })
}

pub(super) fn usual_sentence(now: &ClusterState<'_>, step: &Step<AnyNode>) -> Fact {
    Fact { text: describe_step(step, now.roster).text, step: step.number }
}

/// Groups the servers for which `result` says the same. `sentence` joins that with their names.
fn by_servers(
    now: &ClusterState<'_>,
    steps: &[Step<AnyNode>],
    result: impl Fn(&Step<AnyNode>) -> Option<String>,
    sentence: impl Fn(&str, &str) -> String,
) -> Vec<Fact> {
    let mut groups: Vec<(String, u64, Vec<NodeId>)> = Vec::new();
    for step in steps {
        let Some((what, server)) = result(step).zip(step.node()) else { continue };
        match groups.iter_mut().find(|(other, ..)| *other == what) {
            Some((_, _, servers)) => servers.push(server),
            None => groups.push((what, step.number, alloc::vec![server])),
        }
    }

    let as_fact = |(what, step, mut servers): (String, u64, Vec<NodeId>)| {
        sort::ascending(&mut servers);
        servers.dedup();
        Fact { text: sentence(&what, &now.names(&servers)), step }
    };
    groups.into_iter().map(as_fact).collect()
}

pub(super) fn leads(view: &View<Command>) -> bool {
    matches!(view.role, Role::Leader { .. })
}
