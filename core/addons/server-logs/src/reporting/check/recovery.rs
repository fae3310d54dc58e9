//! Recoveries and restores. An operator sets the rules of Raft aside with them, so a contradiction after one
//! proves no bug.

use crate::model::fact::{Kind, Part};

/// The indexes of a part's recoveries and restores.
pub(super) struct Recoveries(Vec<usize>);

impl Recoveries {
    pub(super) fn of(part: &Part) -> Recoveries {
        let is_one = |&index: &usize| matches!(part.facts[index].kind, Kind::Recovers | Kind::Restores);
        Recoveries((0..part.facts.len()).filter(is_one).collect())
    }

    /// Returns the last one that can explain why two facts contradict each other. One by a server of these
    /// facts is preferred.
    pub(super) fn before(&self, part: &Part, [earlier, later]: [usize; 2]) -> Option<usize> {
        let servers = [earlier, later].map(|fact| part.facts[fact].server);
        // The old cluster may go on beside the recovered one, so two servers can contradict each other at any
        // later time. One server cannot.
        let from = if servers[0] == servers[1] { earlier } else { 0 };
        let found = || self.0.iter().copied().filter(|index| (from..=later).contains(index));
        found().rfind(|&index| servers.contains(&part.facts[index].server)).or_else(|| found().next_back())
    }
}

/// Names the recovery at the end of a sentence about a contradiction.
pub(super) fn clause(part: &Part, fact: usize) -> String {
    let (kind, server) = (part.facts[fact].kind, part.server(part.facts[fact].server));
    if kind == Kind::Restores {
        format!(", after {server} was restored from a backup")
    } else {
        format!(", after a forced recovery of {server} (as with --force-new-cluster or peers.json)")
    }
}
