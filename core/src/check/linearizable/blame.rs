//! Finds the operation to blame, for checks that only tell whether the history up to some time is
//! linearizable.
//!
//! An order for the answers up to one time also serves for each earlier time. So bisection finds the first
//! time without one.

use super::operation::Operation;
use super::search::Failure;
use alloc::vec::Vec;

/// Returns the times at which the operations in `indexes` were answered, sorted and without repetitions.
pub(super) fn times(history: &[Operation], indexes: &[u32]) -> Vec<u64> {
    let mut times: Vec<u64> =
        indexes.iter().filter_map(|&index| Some(history[index as usize].returned.as_ref()?.0)).collect();
    times.sort_unstable();
    times.dedup();
    times
}

/// Builds the failure that blames an operation which was answered at `time`; panics if there is no such
/// operation. `order` has the places of a linearization that explains all earlier answers.
pub(super) fn failure(history: &[Operation], indexes: &[u32], time: u64, mut order: Vec<u32>) -> Failure {
    let answered_at = |index: u32| history[index as usize].returned_at();
    // Cut the order after the last operation that was answered before `time`.
    order.truncate(order.iter().rposition(|&index| answered_at(index) < time).map_or(0, |last| last + 1));
    let mut placed = order.clone();
    placed.sort_unstable();
    let is_placed = |index: &u32| placed.binary_search(index).is_ok();
    // The operations that were answered by `time`, which a linearization would have to contain.
    let due = || indexes.iter().copied().filter(|&index| history[index as usize].is_answered_by(time));
    // Of the operations answered at `time`, prefer one that the order does not contain.
    let blamed = due()
        .filter(|&index| answered_at(index) == time)
        .min_by_key(is_placed)
        .expect("the time is that of an answer");
    let unplaced = due().filter(|index| *index == blamed || !is_placed(index)).collect();
    Failure { blamed, unplaced, partial: [order].into() }
}
