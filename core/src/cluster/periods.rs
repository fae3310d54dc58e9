//! Statistics of the service over time: the number of answers to clients and their waiting times, in periods of equal length. The
//! number of periods is limited, so a step costs the same however long the run is.

use crate::base::time::{Span, Time};
use alloc::vec::Vec;

/// The largest number of periods. When a run needs more, neighbouring periods are merged in pairs.
const MAX_PERIODS: usize = 128;

/// The length of a period at the beginning of a run, in microseconds.
const FIRST_LENGTH: u64 = 20_000;

/// The periods from the beginning of a run to the last answer.
#[derive(Clone, Debug)]
pub struct Periods {
    length: u64,
    periods: Vec<Period>,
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
        self.periods.iter()
    }

    /// Counts an answer that arrived at the time `at`, for an operation that was called `waited` earlier.
    pub fn add(&mut self, at: Time, waited: Span) {
        while at.0 / self.length >= MAX_PERIODS as u64 {
            self.length *= 2;
            self.periods =
                self.periods.chunks(2).map(|pair| pair.iter().fold(Period::default(), merge)).collect();
        }
        let index = (at.0 / self.length) as usize;
        if self.periods.len() <= index {
            self.periods.resize(index + 1, Period::default());
        }
        let answer = Period { answers: 1, waited, longest: waited };
        self.periods[index] = merge(self.periods[index], &answer);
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
