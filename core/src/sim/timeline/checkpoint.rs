//! Checkpoints: full copies of a run at some steps. A seek starts from the nearest one and replays the steps
//! after it.
//!
//! There are two sets. The spread set covers the whole branch within a budget of bytes. It is dense near the
//! current moment and near the end of the branch, and thins out with the distance from them. The recent set
//! has the last few checkpoints, so that stepping back is fast however large they are.

use alloc::vec::Vec;

/// The budget of the current branch's spread set. All other branches together get half as much.
const MAX_BYTES: u64 = 48_000_000;

/// The limit for the spread set if its checkpoints are small, or if their size is not known.
const MAX_SPREAD: usize = 128;

/// The current branch keeps this many even beyond its budget, or a seek would replay most of the run.
const MIN_SPREAD: usize = 16;

const MAX_RECENT: usize = 4;

/// The distance of checkpoints among new steps. After each checkpoint the run copies all that it
/// shares with it, so close ones slow every step down. The first step back replays up to this many steps.
pub(super) const NEW_SPACING: u64 = 4096;

/// The distance of recent checkpoints among steps that are replayed. A user who has gone back is likely to go
/// back again.
pub(super) const REPLAY_SPACING: u64 = 1024;

/// A copy of a run, which shares its unchanged data with other copies.
pub(super) trait Checkpoint: Clone {
    /// Estimates the bytes that this checkpoint keeps alive and a later one of its branch does not.
    fn unshared_bytes(&self, later: &Self) -> u64;
}

#[derive(Clone)]
pub(super) struct Checkpoints<L> {
    first: L,
    spread: Vec<(u64, L)>,
    /// The estimated bytes that the spread set keeps alive beyond those of its last checkpoint.
    bytes: u64,
    recent: Vec<(u64, L)>,
}

impl<L: Checkpoint> Checkpoints<L> {
    /// Creates a set with only the beginning of the run, which is always kept.
    pub(super) fn new(first: L) -> Self {
        Checkpoints { first, spread: Vec::new(), bytes: 0, recent: Vec::new() }
    }

    /// Adds the checkpoint that `make` builds for `step` to both sets, unless the spread set has one nearby.
    /// So a replay fills the gap that it crosses, at the expense of checkpoints further away.
    pub(super) fn keep(&mut self, step: u64, make: impl FnOnce() -> Option<L>) {
        // This is called after every step, and most steps are new ones, which need no search.
        let index = match self.spread.last() {
            Some(&(last, _)) if step < last => self.spread.partition_point(|&(kept, _)| kept <= step),
            _ => self.spread.len(),
        };
        let is_next_near = self.spread.get(index).is_some_and(|&(next, _)| next < step + NEW_SPACING);
        if is_next_near || step < self.step_before(index) + NEW_SPACING {
            return;
        }

        let Some(checkpoint) = make() else { return };
        self.remember(step, 1, || checkpoint.clone());
        self.bytes -= self.bytes_before(index);
        self.spread.insert(index, (step, checkpoint));
        self.bytes += self.bytes_before(index) + self.bytes_before(index + 1);
        self.thin(step, MAX_BYTES, MIN_SPREAD);
    }

    /// Shrinks the spread set to the budget of one among `idle_branches` that are not the current one.
    pub(super) fn set_aside(&mut self, idle_branches: usize) {
        let last_visit = self.recent.last().map_or(0, |&(step, _)| step);
        self.thin(last_visit, MAX_BYTES / 2 / idle_branches as u64, 1);
    }

    /// Drops checkpoints until the spread set is within its limits or has only `min_count`. The last one
    /// always stays. `now` is the current step.
    fn thin(&mut self, now: u64, max_bytes: u64, min_count: usize) {
        while self.spread.len() > MAX_SPREAD || (self.spread.len() > min_count && self.bytes > max_bytes) {
            let candidates = 0..self.spread.len() - 1;
            let Some(index) = candidates.min_by_key(|&index| self.usefulness(index, now)) else { return };
            self.bytes -= self.bytes_before(index) + self.bytes_before(index + 1);
            self.spread.remove(index);
            self.bytes += self.bytes_before(index);
        }
    }

    /// Estimates the bytes that the checkpoint before this index does not share with the one at the index; 0
    /// if either is missing.
    fn bytes_before(&self, index: usize) -> u64 {
        match self.spread.get(..=index) {
            Some([.., (_, earlier), (_, later)]) => earlier.unshared_bytes(later),
            _ => 0,
        }
    }

    /// Rates a checkpoint of the spread set by the gap that it would leave. Gaps may grow with the square root
    /// of their distance from `now` or from the end. They stop growing at a distance of 1/16 of the run,
    /// because the largest gap decides the time of the slowest seek.
    fn usefulness(&self, index: usize, now: u64) -> u64 {
        let (step, _) = self.spread[index];
        let (next, _) = self.spread[index + 1];
        let end = self.step_before(self.spread.len());
        let gap = next - self.step_before(index);
        let distance = step.abs_diff(now).min(end - step).min(end / 16);
        gap.saturating_mul(gap).checked_div(distance).unwrap_or(u64::MAX)
    }

    /// Returns the step of the checkpoint before this index of the spread set; 0 for the first index.
    fn step_before(&self, index: usize) -> u64 {
        self.spread[..index].last().map_or(0, |&(step, _)| step)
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

    /// Returns the beginning of the run.
    pub(super) fn first(&self) -> &L {
        &self.first
    }

    /// Returns the latest checkpoint at or before a step.
    pub(super) fn before(&self, step: u64) -> &L {
        let spread = self.spread[..self.spread.partition_point(|&(kept, _)| kept <= step)].last();
        let recent = self.recent.iter().rev().find(|&&(kept, _)| kept <= step);
        later(spread, recent).unwrap_or(&self.first)
    }

    /// Returns the latest checkpoint for which `wanted` is true. `wanted` must be true for all earlier ones
    /// as well.
    pub(super) fn last(&self, wanted: impl Fn(&L) -> bool) -> &L {
        let spread = self.spread[..self.spread.partition_point(|(_, live)| wanted(live))].last();
        let recent = self.recent.iter().rev().find(|(_, live)| wanted(live));
        later(spread, recent).unwrap_or(&self.first)
    }

    /// Returns the checkpoint of the spread set that was made at exactly this step; none if there is no such
    /// checkpoint. A replay compares its fingerprint with that one's, to notice that it differs from the
    /// first run.
    pub(super) fn at(&self, step: u64) -> Option<&L> {
        // This is asked after every step, and most steps are new ones.
        self.spread.last().filter(|&&(last, _)| step <= last)?;
        let index = self.spread.binary_search_by_key(&step, |&(kept, _)| kept).ok()?;
        self.spread.get(index).map(|(_, live)| live)
    }

    /// Returns a copy with the checkpoints at or before a step, for a branch that starts there.
    pub(super) fn up_to(&self, step: u64) -> Self {
        let mut cut = self.clone();
        cut.spread.retain(|&(kept, _)| kept <= step);
        cut.bytes = (0..cut.spread.len()).map(|index| cut.bytes_before(index)).sum();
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

    const END: u64 = 500 * NEW_SPACING;

    /// A checkpoint that is only its step, and takes no memory.
    impl Checkpoint for u64 {
        fn unshared_bytes(&self, _later: &u64) -> u64 {
            0
        }
    }

    #[derive(Clone)]
    struct Heavy {
        step: u64,
        bytes: u64,
    }

    impl Checkpoint for Heavy {
        fn unshared_bytes(&self, _later: &Heavy) -> u64 {
            self.bytes
        }
    }

    fn long_run(bytes: u64) -> Checkpoints<Heavy> {
        let mut checkpoints = Checkpoints::new(Heavy { step: 0, bytes });
        seek(&mut checkpoints, END);
        checkpoints
    }

    fn seek(checkpoints: &mut Checkpoints<Heavy>, target: u64) {
        let Heavy { step: start, bytes } = *checkpoints.before(target);
        for step in (start..=target).step_by(512) {
            checkpoints.keep(step, || Some(Heavy { step, bytes }));
        }
    }

    /// Returns the most steps that a seek to one of `targets` replays.
    fn longest_replay(checkpoints: &Checkpoints<Heavy>, targets: core::ops::Range<u64>) -> u64 {
        targets.step_by(512).map(|step| step - checkpoints.before(step).step).max().unwrap()
    }

    #[test]
    fn the_number_of_checkpoints_follows_from_their_size() {
        for (bytes, count) in [(0, MAX_SPREAD), (MAX_BYTES / 32, 33), (MAX_BYTES, MIN_SPREAD)] {
            let checkpoints = long_run(bytes);
            assert_eq!(checkpoints.spread.len(), count);
            assert!(longest_replay(&checkpoints, 0..END) < 3 * END / count as u64, "{count}");
            assert!(longest_replay(&checkpoints, 0..END) < END / 10, "{count}");
        }
    }

    #[test]
    fn checkpoints_are_dense_near_the_end_and_before_the_target_of_a_seek() {
        let mut checkpoints = long_run(MAX_BYTES / 32);
        for target in [END / 4, END / 2, END / 10, END / 3, END - END / 5] {
            seek(&mut checkpoints, target);
            assert!(checkpoints.bytes <= MAX_BYTES);
            assert_eq!(checkpoints.bytes, checkpoints.up_to(END).bytes);
            assert!(longest_replay(&checkpoints, 0..END) < END / 7);
            assert!(longest_replay(&checkpoints, END - 20_000..END) < END / 50);
        }

        let target = checkpoints.step_before(1) - NEW_SPACING;
        assert!(longest_replay(&checkpoints, target - 20_000..target) > END / 50);
        seek(&mut checkpoints, target);
        assert!(longest_replay(&checkpoints, target - 20_000..target) < END / 50);
    }

    #[test]
    fn idle_branches_share_a_budget_and_keep_their_ends() {
        let mut checkpoints = long_run(MAX_BYTES / 32);
        for (idle_branches, count) in [(1, 17), (4, 5), (100, 1)] {
            checkpoints.set_aside(idle_branches);
            assert_eq!(checkpoints.spread.len(), count);
            assert!(checkpoints.at(END).is_some());
        }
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
