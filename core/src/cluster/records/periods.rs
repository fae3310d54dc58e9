//! Statistics of the service over time: the number of answers to clients and their waiting times, in periods
//! of equal length. The number of periods is limited, so a step costs the same however long the run is.

use super::histogram::Histogram;
use crate::base::time::{Span, Time};
use alloc::sync::Arc;
use alloc::vec::Vec;

/// The largest number of periods. When a run needs more, neighbouring periods are merged in pairs.
const MAX_PERIODS: usize = 128;

/// The length of a period at the beginning of a run, in microseconds.
const FIRST_LENGTH: u64 = 20_000;

/// The periods from the beginning of a run to the last answer.
#[derive(Clone, Debug)]
pub struct Periods {
    length: u64,
    /// Checkpoints share the histograms.
    periods: Vec<(Period, Arc<Histogram>)>,
}

/// The answers that clients received in a range of time. The percentiles are within 2 %, and zero if there
/// was no answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Summary {
    /// The beginning of the range.
    pub from: Time,
    /// Its end.
    pub to: Time,
    /// The number of answers.
    pub answers: u64,
    /// The median of their latencies.
    pub median: Span,
    /// The 99th percentile of their latencies.
    pub p99: Span,
}

impl Summary {
    /// Returns the number of answers in a second, rounded down; 0 for a range without a length.
    pub fn throughput(&self) -> u64 {
        (self.answers * 1_000_000).checked_div(self.to.since(self.from).0).unwrap_or(0)
    }
}

/// The answers that clients received in one period.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Period {
    /// The number of answers.
    pub answers: u32,
    /// The sum of the times between the call of an operation and its answer.
    pub waited: Span,
    /// The longest of these times.
    pub longest: Span,
}

impl Default for Periods {
    fn default() -> Periods {
        Periods { length: FIRST_LENGTH, periods: Vec::new() }
    }
}

impl Periods {
    /// Returns the length of each period.
    pub const fn length(&self) -> Span {
        Span(self.length)
    }

    /// Returns the periods, oldest first.
    pub fn iter(&self) -> impl ExactSizeIterator<Item = &Period> {
        self.periods.iter().map(|(period, _)| period)
    }

    /// Returns this percentile of the latencies in each period, as in a [`Summary`].
    pub fn percentiles(&self, percent: u8) -> impl Iterator<Item = Span> {
        self.periods.iter().map(move |(_, latencies)| latencies.percentile(percent.min(100).into()))
    }

    /// Sums up the periods that begin at `from` or later and before `to`; if there is none, the period around
    /// `from`. The last period ends at `now`, the present time of the run.
    pub fn between(&self, from: Time, to: Time, now: Time) -> Summary {
        let (from, to) = (from.min(now), to.min(now));
        let mut first = from.0.div_ceil(self.length);
        if first * self.length >= to.0 {
            first = from.0 / self.length;
        }
        // The answers at this very moment count, even if they begin a new period.
        let end = (to.0 + u64::from(to == now)).div_ceil(self.length).max(first + 1);
        let mut all = Histogram::default();
        for (_, (_, latencies)) in (0..end).zip(&self.periods).filter(|(index, _)| *index >= first) {
            all.merge(latencies);
        }
        let (from, to) = (Time(first * self.length), Time(end * self.length).min(now));
        Summary { from, to, answers: all.count(), median: all.percentile(50), p99: all.percentile(99) }
    }

    /// Counts an answer that arrived at the time `at`, for an operation that was called `waited` earlier.
    pub fn add(&mut self, at: Time, waited: Span) {
        while at.0 / self.length >= MAX_PERIODS as u64 {
            self.length *= 2;
            for (index, (period, latencies)) in core::mem::take(&mut self.periods).iter().enumerate() {
                self.add_to(index / 2, period).merge(latencies);
            }
        }
        let answer = Period { answers: 1, waited, longest: waited };
        self.add_to((at.0 / self.length) as usize, &answer).add(waited);
    }

    /// Adds answers to a period, and returns its histogram for their latencies.
    fn add_to(&mut self, index: usize, answers: &Period) -> &mut Histogram {
        while self.periods.len() <= index {
            self.periods.push(Default::default());
        }
        let (period, latencies) = &mut self.periods[index];
        *period = merge(*period, answers);
        Arc::make_mut(latencies)
    }
}

/// Combines the statistics of two periods: adds their answers and waiting times, and keeps the longest wait.
fn merge(one: Period, other: &Period) -> Period {
    Period {
        answers: one.answers.saturating_add(other.answers),
        waited: Span(one.waited.0 + other.waited.0),
        longest: one.longest.max(other.longest),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_keeps_every_answer_in_a_bounded_number_of_periods() {
        let mut periods = Periods::default();
        for i in 0..100_000u64 {
            periods.add(Time(i * 10_000), Span(i % 1_000));
            assert!(periods.iter().len() <= MAX_PERIODS);
        }
        assert!(periods.iter().len() > MAX_PERIODS / 2);
        assert_eq!(periods.iter().map(|period| u64::from(period.answers)).sum::<u64>(), 100_000);
        assert_eq!(periods.iter().map(|period| period.waited.0).sum::<u64>(), 100 * (0..1_000).sum::<u64>());
        assert_eq!(periods.iter().map(|period| period.longest).max(), Some(Span(999)));
    }

    #[test]
    fn an_answer_is_in_the_period_in_which_it_came() {
        let mut periods = Periods::default();
        periods.add(Time(45_000), Span(30_000));
        periods.add(Time(59_999), Span(10_000));
        periods.add(Time(60_000), Span(5_000));
        let seen: Vec<_> =
            periods.iter().map(|period| (period.answers, period.waited.0, period.longest.0)).collect();
        assert_eq!(seen, [(0, 0, 0), (0, 0, 0), (2, 40_000, 30_000), (1, 5_000, 5_000)]);
    }
}
