//! What a single line, or the lack of one, shows about a leader.

use super::SECOND;
use crate::model::fact::{Detail, Fact, Kind, Part, Role};

/// A server without a leader campaigns once in each election timeout, which is at most 20 s by default
/// (TiKV). After a longer silence it may have had a leader: many programs do not log that they found one.
pub(super) const MAX_SILENCE: u64 = 30 * SECOND;

/// Returns true if the writer names the leader that it has lost.
pub(super) fn names_lost_leader(part: &Part, fact: &Fact) -> bool {
    matches!(fact.kind, Kind::NoLeader | Kind::TimesOut) && part.peer(fact).is_some()
}

/// Returns true for a win with one vote. The tally of an unknown program may leave out the winner's own vote.
pub(super) fn wins_alone(part: &Part, fact: &Fact) -> bool {
    part.is_verified_format && fact.detail == Some(Detail::OneVote)
}

/// Returns the server that leads according to a fact.
pub(super) fn leader_in(fact: &Fact) -> Option<u32> {
    match fact.role {
        Some(Role::Leader) if !fact.kind.is_diagnostic() && fact.kind != Kind::Stops => Some(fact.server),
        _ => fact.other.filter(|_| fact.kind == Kind::Follows),
    }
}
