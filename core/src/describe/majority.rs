//! Counts of votes and of replicas, and the answer to why a leader has not committed an entry.

use crate::cluster::Monitor;
use crate::cluster::nodes::phrases::{entries, upper};
use crate::cluster::nodes::server::members::known_holders;
use crate::cluster::nodes::{AnyNode, AnyNodeConfig};
use crate::cluster::quorum::durable;
use crate::cluster::roster::{leader, server};
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::members::Members;
use crate::protocols::raft::{Index, Rule, View};
use crate::sim::World;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

/// How many of the voters are among some servers, and how many voters there are.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) struct Tally {
    old: (usize, usize),
    /// The same for the new voters of a joint change.
    new: Option<(usize, usize)>,
}

impl Tally {
    pub(super) fn of(members: &Members, servers: &[NodeId]) -> Tally {
        let count =
            |voters: &[NodeId]| (voters.iter().filter(|voter| servers.contains(voter)).count(), voters.len());
        Tally { old: count(&members.voters), new: members.next.as_deref().map(count) }
    }

    pub(super) fn is_majority(self) -> bool {
        [Some(self.old), self.new].into_iter().flatten().all(|(count, all)| 2 * count > all)
    }

    /// Writes `2 of 5 votes`.
    pub(super) fn as_votes(self) -> String {
        let (count, all) = self.old;
        if self.new.is_some() { format!("the votes of {self}") } else { format!("{count} of {all} votes") }
    }

    /// Writes only the counts: `2`, or `2 and 1`.
    fn counts(self) -> String {
        match self.new {
            Some((new, _)) => format!("{} and {new}", self.old.0),
            None => format!("{}", self.old.0),
        }
    }
}

/// Writes `2 of 5 servers`.
impl fmt::Display for Tally {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let (count, all) = self.old;
        match self.new {
            Some((new, all_new)) => write!(f, "{count} of {all} old members and {new} of {all_new} new ones"),
            None if all == 1 => write!(f, "{count} of 1 server"),
            None => write!(f, "{count} of {all} servers"),
        }
    }
}

/// Says why the leader has not committed its next entries: how many servers hold the first one, how many the
/// leader knows of, and whether it may count them. Returns none if there is no leader, if it has committed its
/// whole log, or if it is a user's own Raft.
pub fn why_uncommitted(world: &World<AnyNode>, monitor: &Monitor) -> Option<String> {
    let (leader, roster) = (leader(world)?, monitor.roster());
    let (view, name) = (&server(world, leader)?.raft, roster.name(leader));
    let AnyNodeConfig::Server(config) = world.config(leader)? else { return None };
    if config.guests.is_some() || view.commit_index >= view.log.last_index() {
        return None;
    }

    // Another leader may have committed more. Without this rule, an applied entry need not be committed.
    let is_applied_committed = config.raft.rules.obeys(Rule::ApplyOnlyCommitted);
    let last_committed = if is_applied_committed { monitor.applied_log().last_index() } else { 0 };
    let committed = last_applied_of(monitor, view, last_committed);

    let mut sentences = Vec::new();
    if committed > view.commit_index {
        let first = view.commit_index + 1;
        let verb = if first == committed { "is" } else { "are" };
        let known = upper(&entries(first, committed));
        sentences.push(format!("{known} {verb} committed, but {name} cannot know it yet."));
    }

    let index = committed + 1;
    let Some(term) = view.log.term_at(index) else {
        if view.log.last_term() < view.current_term {
            sentences.push("It must first commit an entry of its own term (§5.4.2).".into());
        }
        return Some(sentences.join(" "));
    };
    if index <= last_committed && monitor.applied_entry(index).is_some() {
        sentences
            .push(format!("{name}'s entry {index} cannot be committed, because another entry {index} is."));
        return Some(sentences.join(" "));
    }

    let members = roster.members_in(Some(&view.log));
    let log_of =
        |node| server(world, node).map_or_else(|| durable(world, node).log, |running| &running.raft.log);
    let holds = |&node: &NodeId| log_of(node).last_common_index(&view.log) >= index;
    let held = Tally::of(&members, &roster.servers().filter(holds).collect::<Vec<_>>());
    let known = Tally::of(&members, &known_holders(view, leader, index));
    let knows = format!("{name} knows of {}", known.counts());

    let is_too_old = term < view.current_term && config.raft.rules.obeys(Rule::CurrentTermCommit);
    let too_old = format!("it is from term {term}, and {name} counts only entries of its own term (§5.4.2)");
    sentences.push(match (held.is_majority(), is_too_old) {
        (false, false) => format!("Entry {index} is on {held}, so it is not committed yet. {knows}."),
        (false, true) => {
            format!("Entry {index} is on {held}, and {knows}. A majority would not commit it: {too_old}.")
        }
        (true, true) => format!("Entry {index} is on {held}, and {knows}. It is not committed: {too_old}."),
        (true, false) if known.is_majority() => {
            format!("Entry {index} is on {held}, and {knows}, but has not committed it.")
        }
        (true, false) => format!("Entry {index} is on {held}, but {knows}, so it cannot commit it yet."),
    });
    Some(sentences.join(" "))
}

/// Returns the last index up to `limit` at which some server has applied this leader's entry; at least its
/// `commit_index`. Logs that differ at an index differ at all later ones, so a binary search finds it.
fn last_applied_of(monitor: &Monitor, leader: &View<Command>, limit: Index) -> Index {
    let mut same = leader.commit_index;
    let mut differs = limit.min(leader.log.last_index()) + 1;
    while same + 1 < differs {
        let middle = same + (differs - same) / 2;
        if monitor.applied_entry(middle) == leader.log.entry(middle) {
            same = middle
        } else {
            differs = middle
        }
    }
    same
}
