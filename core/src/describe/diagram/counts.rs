//! The number of events at each node over time, for stretches with too many events to show one by one. There
//! is a limit on the number of periods, so the memory does not grow with the run.

use crate::base::time::{Span, Time};
use crate::node::NodeId;
use alloc::vec::Vec;

/// The largest number of periods. When a run needs more, neighbouring periods are merged in pairs.
const MAX_PERIODS: usize = 8_192;

/// The length of a period at the beginning of a run, in microseconds.
const FIRST_LENGTH: u64 = 1_000;

/// The number of events of each node in periods of equal length.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Counts {
    /// The length of a period.
    pub length: Span,
    /// The number of nodes.
    pub nodes: u16,
    /// The counts of all nodes in the first period, then those in the second, and so on.
    pub counts: Vec<u32>,
}

impl Counts {
    pub(super) fn new(nodes: u16) -> Counts {
        Counts { length: Span(FIRST_LENGTH), nodes, counts: Vec::new() }
    }

    /// Counts one event of a node in the period that contains `at`. Merges periods first if that time would
    /// need too many.
    pub(super) fn add(&mut self, at: Time, node: NodeId) {
        while at.0 / self.length.0 >= MAX_PERIODS as u64 {
            self.length.0 *= 2;
            self.halve();
        }
        let nodes = usize::from(self.nodes);
        let index = (at.0 / self.length.0) as usize * nodes + node.index();
        if self.counts.len() <= index {
            self.counts.resize((index / nodes + 1) * nodes, 0);
        }
        self.counts[index] += 1;
    }

    /// Halves the number of periods by adding up neighbouring pairs.
    fn halve(&mut self) {
        let nodes = usize::from(self.nodes);
        let pairs = self.counts.chunks(2 * nodes);
        let sums = pairs.flat_map(|pair| {
            (0..nodes).map(move |node| pair[node] + pair.get(nodes + node).copied().unwrap_or_default())
        });
        self.counts = sums.collect();
    }

    /// Returns the number of events of all nodes, from the period of `from` to that of `to`.
    pub(super) fn between(&self, from: Time, to: Time) -> u64 {
        let nodes = usize::from(self.nodes);
        let period_of = |at: Time| usize::try_from(at.0 / self.length.0).unwrap_or(usize::MAX);
        let end = period_of(to).saturating_add(1).saturating_mul(nodes).min(self.counts.len());
        let start = period_of(from).saturating_mul(nodes).min(end);
        self.counts[start..end].iter().map(|&count| u64::from(count)).sum()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_long_run_keeps_every_event_in_a_bounded_number_of_periods() {
        let mut counts = Counts::new(3);
        for i in 0..100_000u64 {
            counts.add(Time(i * 700), NodeId((i % 3) as u16));
        }
        assert!(counts.counts.len() <= 3 * MAX_PERIODS);
        assert_eq!(counts.between(Time::ZERO, Time(70_000_000)), 100_000);
        let half = counts.between(Time::ZERO, Time(35_000_000));
        assert!((49_000..51_000).contains(&half), "{half}");
        assert_eq!(counts.counts.iter().step_by(3).sum::<u32>(), 33_334);
    }
}
