//! Checkpoints: full copies of a run at some steps. A seek starts from the nearest one and replays the steps
//! after it.
//!
//! There are two sets: a limited number of checkpoints spread evenly over the whole branch, and the last few
//! close together, so that stepping back is fast however long the run is.

use alloc::vec::Vec;

/// The limit for the even set. When it is reached, every other checkpoint is dropped and the distance
/// doubles.
const MAX_EVEN: usize = 128;

/// The distance of the even set's checkpoints at the beginning, in steps.
const FIRST_SPACING: u64 = 4096;

const MAX_RECENT: usize = 4;

/// The distance of recent checkpoints among new steps. After each checkpoint the run copies all that it
/// shares with it, so close ones slow every step down. The first step back replays up to this many steps.
pub(super) const NEW_SPACING: u64 = 4096;

/// Their distance among steps that are replayed. A user who has gone back is likely to go back again.
pub(super) const REPLAY_SPACING: u64 = 1024;

#[derive(Clone)]
pub(super) struct Checkpoints<L> {
    first: L,
    even: Vec<(u64, L)>,
    spacing: u64,
    recent: Vec<(u64, L)>,
}

impl<L: Clone> Checkpoints<L> {
    /// Creates a set with only the beginning of the run, which is always kept.
    pub(super) fn new(first: L) -> Self {
        Checkpoints { first, even: Vec::new(), spacing: FIRST_SPACING, recent: Vec::new() }
    }

    /// Adds the checkpoint that `make` builds for `step` to the even set, if it is far enough from the last
    /// one. When the set is full, drops every other checkpoint and doubles the distance.
    pub(super) fn keep(&mut self, step: u64, make: impl FnOnce() -> Option<L>) {
        if step < self.even.last().map_or(0, |&(last, _)| last) + self.spacing {
            return;
        }
        let Some(checkpoint) = make() else { return };
        self.even.push((step, checkpoint));
        if self.even.len() == MAX_EVEN {
            let mut index = 0;
            self.even.retain(|_| {
                index += 1;
                index % 2 == 0
            });
            self.spacing *= 2;
        }
    }

    /// Adds the checkpoint that `make` builds for `step` to the recent ones, unless the last one is less than
    /// `spacing` before it. Drops the oldest if the set is full. If the run has gone back in time, first
    /// drops those from `step` on.
    pub(super) fn remember(&mut self, step: u64, spacing: u64, make: impl FnOnce() -> L) {
        let last = self.recent.last().map_or(0, |&(last, _)| last);
        if step >= last && step < last + spacing {
            return;
        }
        if step < last {
            self.recent.retain(|&(remembered, _)| remembered < step);
        }
        if self.recent.len() == MAX_RECENT {
            self.recent.remove(0);
        }
        self.recent.push((step, make()));
    }

    /// Returns the latest checkpoint at or before a step.
    pub(super) fn before(&self, step: u64) -> &L {
        let even = self.even[..self.even.partition_point(|&(kept, _)| kept <= step)].last();
        let recent = self.recent.iter().rev().find(|&&(kept, _)| kept <= step);
        later(even, recent).unwrap_or(&self.first)
    }

    /// Returns the latest checkpoint for which `wanted` is true. `wanted` must be true for all earlier ones
    /// as well.
    pub(super) fn last(&self, wanted: impl Fn(&L) -> bool) -> &L {
        let even = self.even[..self.even.partition_point(|(_, live)| wanted(live))].last();
        let recent = self.recent.iter().rev().find(|(_, live)| wanted(live));
        later(even, recent).unwrap_or(&self.first)
    }

    /// Returns the checkpoint of the even set that was made at exactly this step; none if there is no such
    /// checkpoint. A replay compares its fingerprint with that one's, to notice that it differs from the
    /// first run.
    pub(super) fn at(&self, step: u64) -> Option<&L> {
        // This is asked after every step, and most steps are new ones.
        self.even.last().filter(|&&(last, _)| step <= last)?;
        let index = self.even.binary_search_by_key(&step, |&(kept, _)| kept).ok()?;
        self.even.get(index).map(|(_, live)| live)
    }

    /// Returns a copy with the checkpoints at or before a step, for a branch that starts there.
    pub(super) fn up_to(&self, step: u64) -> Self {
        let mut cut = self.clone();
        cut.even.retain(|&(kept, _)| kept <= step);
        cut.recent.retain(|&(kept, _)| kept <= step);
        cut
    }
}

/// Returns the checkpoint with the higher step number, or `first` if the numbers are equal; none if both are
/// missing.
fn later<'a, L>(first: Option<&'a (u64, L)>, second: Option<&'a (u64, L)>) -> Option<&'a L> {
    second.into_iter().chain(first).max_by_key(|(step, _)| step).map(|(_, live)| live)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_keeps_a_bounded_number_of_moments_spread_evenly() {
        let mut checkpoints = Checkpoints::new(0);
        for step in 1..=1_000_000 {
            checkpoints.keep(step, || Some(step));
        }
        assert!(checkpoints.even.len() < MAX_EVEN);
        let gaps: Vec<u64> = checkpoints.even.windows(2).map(|pair| pair[1].0 - pair[0].0).collect();
        assert!(gaps.iter().all(|&gap| gap == gaps[0]), "{gaps:?}");
        assert!(*checkpoints.before(1_000_000) > 960_000);
        assert_eq!(*checkpoints.before(0), 0);
    }

    #[test]
    fn the_last_steps_are_near_a_remembered_moment() {
        let mut checkpoints = Checkpoints::new(0);
        for step in 1..=1_000_000 {
            checkpoints.keep(step, || Some(step));
            checkpoints.remember(step, NEW_SPACING, || step);
        }
        assert!((999_000..1_000_000).all(|step| step - *checkpoints.before(step) < NEW_SPACING));
        for step in 500..=600 {
            checkpoints.remember(step, REPLAY_SPACING, || step);
        }
        assert_eq!(checkpoints.recent.last().map(|&(step, _)| step), Some(500));
        assert!(checkpoints.recent.iter().all(|&(step, _)| step <= 500));
    }
}
