//! Groups warnings by their kind, their writer and their peer.

use super::places;
use super::reasons::Reason;
use crate::model::fact::{Kind, Part};
use crate::model::prose::{count, list};
use crate::model::report::Warning;
use crate::reporting::moments::Clock;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// If there are more groups, all warnings of a kind become one group.
const MAX_GROUPS: usize = 12;

/// Each kind of warning with the cause that it points to, the most informative first.
pub(super) const KINDS: [(Kind, Reason); 4] = [
    (Kind::WrongCluster, Reason::WrongCluster),
    (Kind::SlowDisk, Reason::SlowDisk),
    (Kind::Unreachable, Reason::UnreachablePeer),
    (Kind::Overloaded, Reason::Overload),
];

/// Returns the warnings among some facts, in the order of [`KINDS`] and then the most frequent first.
pub(super) fn grouped(part: &Part, clock: &Clock, facts: impl Iterator<Item = u32>) -> Vec<Warning> {
    let mut groups: BTreeMap<_, Vec<u32>> = BTreeMap::new();
    for index in facts {
        let fact = part.fact(index);
        if let Some(rank) = KINDS.iter().position(|(kind, _)| *kind == fact.kind) {
            groups.entry((rank, fact.server, part.peer(fact))).or_default().push(index);
        }
    }
    let is_merged = groups.len() > MAX_GROUPS;
    if is_merged {
        for ((rank, ..), facts) in std::mem::take(&mut groups) {
            groups.entry((rank, 0, None)).or_default().extend(facts);
        }
        groups.values_mut().for_each(|facts| facts.sort_unstable());
    }
    let mut groups: Vec<_> = groups.into_iter().collect();
    groups.sort_by_key(|((rank, ..), facts)| (*rank, Reverse(facts.len())));
    let warning = |facts: &[u32]| {
        let first = part.fact(facts[0]);
        let mut writers = BTreeSet::new();
        writers.extend(facts.iter().map(|&index| part.server(part.fact(index).server)));
        let action = first.action(part.peer(first).filter(|_| !is_merged));
        let error = part.connection_error(facts).map(|error| format!(": {error}")).unwrap_or_default();
        Warning {
            id: Kind::NAMES[first.kind as usize].into(),
            server: part.server(first.server).into(),
            sentence: format!("{} {action}{error} ({}).", list(writers), count(facts.len(), "line")),
            count: facts.len() as u32,
            from: clock.moment(facts[0]),
            to: clock.moment(facts[facts.len() - 1]),
            places: places(part, facts),
        }
    };
    groups.iter().map(|(_, facts)| warning(facts)).collect()
}
