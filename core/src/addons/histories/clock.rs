//! The times of a record: those of its operations, and estimates for notes, of which a page may keep only the
//! rank.
//!
//! Each operation and annotation on a Porcupine page has a `Start` and an `End`. On newer pages these are
//! ranks: 0 for the earliest time, 100 for the next.

use super::record::Times;
use alloc::vec::Vec;

/// The beginning or the end of an operation.
#[derive(Clone, Copy, Debug)]
pub(super) struct Endpoint {
    /// Its `Start` or `End` on the page.
    pub(super) rank: i64,
    /// Its time in nanoseconds.
    pub(super) at: i64,
    /// True if `Start` and `End` are ranks, so that they differ from the time.
    pub(super) is_ranked: bool,
}

/// Translates what a page has as `Start` and `End` into times since the earliest moment.
pub(super) struct Clock {
    /// Pairs of a rank and its time, sorted; empty if the page has no ranks with times.
    known: Vec<(i64, i64)>,
    /// The time that becomes 0.
    first: i64,
    /// The time from the earliest to the latest known moment.
    duration: i64,
    last_rank: i64,
    /// The divisor of converted times: 100 if the page has only ranks, otherwise 1.
    unit: i64,
    times: Times,
}

/// The limit for the duration of a test: 52 days in nanoseconds. JavaScript counts exactly up to twice as
/// much, which leaves room for the margins.
const MAX_DURATION: i64 = 1 << 52;

/// The distance of two ranks.
const RANK_STEP: i64 = 100;

/// A test takes longer than this, in nanoseconds. Smaller numbers only count events.
const MIN_DURATION: i64 = 1_000_000;

impl Clock {
    /// Creates the clock from the moments of all operations, and the `Start` and `End` of each note. Returns
    /// none if the times are too far apart.
    pub(super) fn new(
        operations: impl Iterator<Item = Endpoint>,
        notes: impl Iterator<Item = [i64; 2]>,
    ) -> Option<Clock> {
        let moments: Vec<Endpoint> = operations.collect();
        let notes: Vec<i64> = notes.flatten().collect();
        let mut known: Vec<(i64, i64)> =
            moments.iter().filter(|one| one.is_ranked).map(|one| (one.rank, one.at)).collect();
        known.sort_unstable();
        known.dedup_by_key(|(rank, _)| *rank);
        let last_rank = notes.iter().copied().max().unwrap_or(0);
        // Notes have real times only on pages without ranks.
        let note_times = if known.is_empty() { &notes[..] } else { &[] };
        let all_times = moments.iter().map(|moment| moment.at).chain(note_times.iter().copied());
        let (first, last) = (all_times.clone().min().unwrap_or(0), all_times.max().unwrap_or(0));
        let duration = last.checked_sub(first).filter(|&duration| duration < MAX_DURATION)?;
        // Ranks are multiples of 100, and there are at most two for each note.
        let are_ranks = moments.is_empty()
            && notes.iter().all(|at| at % RANK_STEP == 0)
            && last_rank <= notes.len() as i64 * RANK_STEP;
        let mut clock = Clock {
            times: match (are_ranks || duration < MIN_DURATION, known.is_empty()) {
                (true, _) => Times::Order,
                (false, true) => Times::Exact,
                (false, false) => Times::Estimated,
            },
            unit: if are_ranks { RANK_STEP } else { 1 },
            known,
            first,
            duration,
            last_rank,
        };
        // Notes before the first operation are drawn before it.
        if clock.known.first().is_some_and(|&(rank, _)| notes.iter().any(|&note| note < rank)) {
            clock.first = clock.first.saturating_sub(clock.margin());
        }
        Some(clock)
    }

    /// Returns how exact the converted times are: exact, estimated, or only in the right order.
    pub(super) fn times(&self) -> Times {
        self.times
    }

    /// Converts the time `at` to nanoseconds since the earliest moment. If the page has only ranks, the
    /// result counts moments: 0, 1, 2.
    pub(super) fn since_first(&self, at: i64) -> u64 {
        (at.saturating_sub(self.first) / self.unit).max(0) as u64
    }

    /// Converts a `Start` or `End` to the time since the earliest moment. A rank without a known time is
    /// interpolated from its neighbours.
    pub(super) fn of_rank(&self, rank: i64) -> u64 {
        let after = self.known.partition_point(|&(known, _)| known < rank);
        let at = match (after.checked_sub(1).map(|index| self.known[index]), self.known.get(after)) {
            (None, None) => rank,
            (_, Some(&(known, at))) if known == rank => at,
            (Some(before), Some(&after)) => interpolate(before, after, rank),
            (None, Some(&after)) => interpolate((0, self.first), after, rank),
            (Some(before), None) => {
                let end = (self.last_rank, before.1.saturating_add(self.margin()));
                interpolate(before, end, rank)
            }
        };
        self.since_first(at)
    }

    /// Returns the time that is set aside for notes before the first operation, and for those after the last.
    fn margin(&self) -> i64 {
        self.duration / 16 + 1
    }
}

/// Interpolates the time of `rank` between two pairs of a rank and its time.
fn interpolate((low, from): (i64, i64), (high, to): (i64, i64), rank: i64) -> i64 {
    let part = i128::from(to - from) * i128::from(rank - low) / i128::from((high - low).max(1));
    from.saturating_add(i64::try_from(part).unwrap_or(0))
}
