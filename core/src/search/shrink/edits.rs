//! The edits that shrink a run of any cluster. Each is applied at an index, and leaves the run as it is where
//! it has nothing to do.

use super::case::{Broken, Case};
use crate::base::time::{Span, Time};
use crate::search::searchable::Searchable;

/// One way to make a run smaller.
#[derive(Clone, Debug)]
pub(super) struct Edit<S: Searchable> {
    /// Returns a run with this edit made at a place, such as the index of the action to remove; none if there
    /// are no more places.
    pub(super) apply: fn(&Broken<S>, usize) -> Option<Case<S>>,
    /// The number of seeds that it is tried with besides the usual ones.
    pub(super) more_seeds: u64,
}

impl<S: Searchable> Edit<S> {
    /// Creates an edit that is tried with the usual seeds.
    pub(super) fn new(apply: fn(&Broken<S>, usize) -> Option<Case<S>>) -> Edit<S> {
        Edit { apply, more_seeds: 0 }
    }

    /// Returns the edits that leave actions out: half of them first, then smaller parts, then one by one.
    pub(super) fn fewer_acts() -> [Edit<S>; 6] {
        [
            remove_part::<S, 2>,
            remove_part::<S, 4>,
            remove_part::<S, 8>,
            remove_part::<S, 16>,
            remove_part::<S, 32>,
            remove_act,
        ]
        .map(Edit::new)
    }
}

/// Leaves out the part with the index `index` of `PARTS` equal parts of the actions; none past the end, or if
/// parts have under two actions.
fn remove_part<S: Searchable, const PARTS: usize>(best: &Broken<S>, index: usize) -> Option<Case<S>> {
    let count = best.case.acts.len();
    let size = count / PARTS;
    (size > 1 && index * size < count).then(|| without_acts(&best.case, index * size, size))
}

/// Leaves out the action with the index `index`; none if there is no such action.
fn remove_act<S: Searchable>(best: &Broken<S>, index: usize) -> Option<Case<S>> {
    (index < best.case.acts.len()).then(|| without_acts(&best.case, index, 1))
}

/// Halves the pause before the action with the index `index`, if it is longer than 20 ms. All later actions
/// move with that action. Returns none if there is no such action.
pub(super) fn halve_pause<S: Searchable>(best: &Broken<S>, index: usize) -> Option<Case<S>> {
    let mut case = best.case.clone();
    let at = case.acts.get(index)?.at;
    let pause = at.since(index.checked_sub(1).map_or(Time::ZERO, |before| case.acts[before].at));
    let shift = if pause > Span::millis(20) { pause.0 / 2 } else { 0 };
    case.acts[index..].iter_mut().for_each(|act| act.at.0 -= shift);
    case.end.0 -= shift;
    Some(case)
}

/// Returns a copy of `case` without the `count` actions that begin at the index `from`.
fn without_acts<S: Searchable>(case: &Case<S>, from: usize, count: usize) -> Case<S> {
    let mut case = case.clone();
    case.acts.drain(from..(from + count).min(case.acts.len()));
    case
}
