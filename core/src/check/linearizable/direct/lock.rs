//! The order of a lock.
//!
//! The lock changes only when an answer forces it to. All acquires have the same effect, and so have all releases. So the one
//! that is used is the one whose answer comes first.
//!
//! A *place* is an index into `history`. `places` selects the operations that are judged together.
//! An *order* is a linearization: a sequence of the operations that respects their times and explains their answers.

use super::NoOrder;
use crate::check::linearizable::{Call, Operation, Reply};
use alloc::collections::BTreeSet;
use alloc::vec::Vec;

/// Returns the places of a lock's operations in an order that explains all answers up to the time `until`, or `Impossible` if no order
/// does. `places` must be sorted by the time of the call.
pub(super) fn order(history: &[Operation], places: &[u32], until: u64) -> Result<Vec<u32>, NoOrder> {
    let at = |place: u32| &history[place as usize];
    let mut answers: Vec<u32> =
        places.iter().copied().filter(|&place| at(place).is_answered_by(until)).collect();
    answers.sort_by_key(|&place| at(place).returned_at());
    // The key by which open calls are sorted: the earliest answer first, and calls without an answer last.
    let urgency = |place: u32| (at(place).returned_at(), at(place).returned.is_none(), place);
    // The state that a call asks for, as in `held`: 1 for an acquire, 0 for a release. It is also the index into `open`.
    let wants = |place: u32| usize::from(at(place).call == Call::Acquire);
    let mut calls = places.iter().copied().peekable();
    // The releases and the acquires that are not placed, and the refused calls that wait for the lock to change.
    let (mut open, mut refused) = ([BTreeSet::new(), BTreeSet::new()], BTreeSet::new());
    let (mut held, mut order) = (0, Vec::new());
    for due in answers {
        while let Some(place) = calls.next_if(|&place| at(place).called <= at(due).returned_at()) {
            match at(place).reply() {
                Some(Reply::Refused) if wants(place) == held => order.push(place),
                Some(Reply::Refused) => _ = refused.insert(place),
                _ => _ = open[wants(place)].insert(urgency(place)),
            }
        }
        while refused.contains(&due) || open[wants(due)].contains(&urgency(due)) {
            held = 1 - held;
            order.push(open[held].pop_first().ok_or(NoOrder::Impossible)?.2);
            order.extend(core::mem::take(&mut refused));
        }
    }
    Ok(order)
}
