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

/// The states of the lock. Each is also the index of the pending calls that lead to it.
const FREE: usize = 0;
const HELD: usize = 1;

/// Returns the places of a lock's operations in an order that explains all answers up to the time `until`, or `Impossible` if no order
/// does. `places` must be sorted by the time of the call.
pub(super) fn order(history: &[Operation], places: &[u32], until: u64) -> Result<Vec<u32>, NoOrder> {
    let operation = |place: u32| &history[place as usize];
    let mut answers: Vec<u32> =
        places.iter().copied().filter(|&place| operation(place).is_answered_by(until)).collect();
    answers.sort_by_key(|&place| operation(place).returned_at());
    // The key by which open calls are sorted: the earliest answer first, and calls without an answer last.
    let urgency = |place: u32| (operation(place).returned_at(), operation(place).returned.is_none(), place);
    // The state in which a call leaves the lock if it succeeds.
    let target_state = |place: u32| if operation(place).call == Call::Acquire { HELD } else { FREE };
    let mut calls = places.iter().copied().peekable();
    // The releases and the acquires that are not placed, and the refused calls that wait for the lock to change.
    let (mut pending, mut refused) = ([BTreeSet::new(), BTreeSet::new()], BTreeSet::new());
    let (mut state, mut order) = (FREE, Vec::new());
    for due in answers {
        // Take in all calls that began by the time of this answer.
        while let Some(place) =
            calls.next_if(|&place| operation(place).called <= operation(due).returned_at())
        {
            match operation(place).reply() {
                // An acquire is refused while the lock is held, and a release while it is free. So this call fits now.
                Some(Reply::Refused) if target_state(place) == state => order.push(place),
                Some(Reply::Refused) => _ = refused.insert(place),
                _ => _ = pending[target_state(place)].insert(urgency(place)),
            }
        }
        // Switch the lock until the operation whose answer is due has been placed.
        while refused.contains(&due) || pending[target_state(due)].contains(&urgency(due)) {
            state = if state == HELD { FREE } else { HELD };
            let (_, _, most_urgent) = pending[state].pop_first().ok_or(NoOrder::Impossible)?;
            order.push(most_urgent);
            order.extend(core::mem::take(&mut refused));
        }
    }
    Ok(order)
}
