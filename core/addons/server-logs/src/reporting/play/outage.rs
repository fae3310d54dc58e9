//! The moments at which servers went down and came up again.
//!
//! A server that is killed writes no line about it. So its crash is placed after the last fact before its
//! restart.

use super::election::Server;
use crate::model::fact::{Fact, Kind};

/// A server that starts tells its saved state this many microseconds before the line that says that it
/// starts, at most.
const MAX_START_UP_TIME: u64 = 1_000_000;

/// A server goes down or comes up.
#[derive(Clone, Copy)]
pub(super) struct Change {
    /// The index of the fact after which this happens.
    pub(super) after: usize,
    pub(super) server: Server,
    pub(super) is_up: bool,
}

/// Returns all crashes and restarts in order. A start before which a server has written nothing is no
/// restart.
pub(super) fn changes(facts: &[Fact], size: usize) -> Vec<Change> {
    let mut changes = Vec::new();
    // For each server, the indexes of its facts since it started.
    let mut facts_since_start = vec![Vec::new(); size];
    for (index, fact) in facts.iter().enumerate() {
        // A server warns while it shuts down, and is recovered before it starts. Neither shows that it takes
        // part in elections.
        if fact.kind.is_diagnostic() {
            continue;
        }
        let server = fact.server as Server;
        match fact.kind {
            Kind::Stops if !returns_without_start(facts, index) => {
                changes.push(Change { after: index, server, is_up: false });
            }
            Kind::Starts => {
                let is_start_up = |earlier: &Fact| {
                    matches!(earlier.kind, Kind::Follows | Kind::State)
                        && earlier.other.is_none()
                        && earlier.at + MAX_START_UP_TIME >= fact.at
                };
                if let Some(after) =
                    facts_since_start[server].drain(..).rfind(|&earlier| !is_start_up(&facts[earlier]))
                {
                    changes.push(Change { after, server, is_up: false });
                    changes.push(Change { after: index, server, is_up: true });
                }
            }
            _ => {}
        }
        facts_since_start[server].push(index);
    }
    changes.sort_by_key(|change| change.after);
    changes
}

/// Returns true if a server takes steps again after its stop, and no line tells when it started. The story
/// then leaves it running.
fn returns_without_start(facts: &[Fact], stop: usize) -> bool {
    let is_own_step = |fact: &&Fact| fact.server == facts[stop].server && !fact.kind.is_diagnostic();
    let next: Vec<Kind> =
        facts[stop + 1..].iter().filter(is_own_step).take(2).map(|fact| fact.kind).collect();
    !matches!(next[..], [] | [Kind::Starts, ..] | [Kind::Follows, Kind::Starts])
}
