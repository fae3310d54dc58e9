//! Finds times that look as if their clock began again: at midnight, or at the limit of a counter.

use alloc::vec::Vec;

const HOUR: i64 = 3600;
const DAY: i64 = 24 * HOUR;

/// The numbers at which clocks begin again: the units of a second, a minute, an hour or a day, and the limits
/// of integers.
const PERIODS: [i64; 10] =
    [60, 1000, HOUR, 1 << 16, DAY, 1_000_000, 1000 * DAY, 1_000_000_000, 1 << 31, 1 << 32];

/// A place at which a clock may have begun again.
#[derive(Clone, Copy)]
pub(super) struct Wrap {
    /// The times up to this one would be after the wrap.
    last: i64,
    pub(super) period: i64,
}

impl Wrap {
    /// Looks for midnight in times of day, in seconds. A test that passes it leaves hours without an event
    /// between its smallest and its largest time. `go_back` is true if the file has the times out of order.
    pub(super) fn at_midnight(times: Vec<i64>, go_back: bool) -> Option<Wrap> {
        let min_gap = if go_back { 6 * HOUR } else { 12 * HOUR };
        let (last, gap) = largest_gap(times)?;
        (gap > min_gap).then_some(Wrap { last, period: DAY })
    }

    /// Looks for a wrap in numbers that are out of order: all of them are near the two ends of a usual period.
    pub(super) fn of_counter(times: Vec<i64>) -> Option<Wrap> {
        let smallest = *times.iter().min()?;
        // A signed counter goes on below zero.
        let range = times.iter().max()?.checked_sub(smallest.min(0))?;
        let period = PERIODS.into_iter().find(|&period| period > range)?;
        let (last, gap) = largest_gap(times)?;
        (gap > period / 10 * 9).then_some(Wrap { last, period })
    }

    /// Returns what a clock that did not wrap would have shown.
    pub(super) fn undo(self, time: i64) -> i64 {
        if time <= self.last { time + self.period } else { time }
    }
}

/// Returns the time before the largest gap, and the length of that gap.
fn largest_gap(mut times: Vec<i64>) -> Option<(i64, i64)> {
    times.sort_unstable();
    times.windows(2).map(|two| (two[0], two[1].saturating_sub(two[0]))).max_by_key(|&(_, gap)| gap)
}
