//! A histogram of latencies, for percentiles in bounded memory.

use crate::base::time::Span;
use alloc::vec::Vec;

/// Latencies share a bucket if this many of their leading bits are equal. They then differ by less than 1/64.
const PRECISION: u32 = 7;

/// The buckets that are not empty, lowest first.
#[derive(Clone, Debug, Default)]
pub(super) struct Histogram(Vec<Bucket>);

#[derive(Clone, Copy, Debug)]
struct Bucket {
    id: u32,
    count: u32,
    sum: u64,
}

impl Histogram {
    pub(super) fn add(&mut self, Span(latency): Span) {
        let shift = (u64::BITS - latency.leading_zeros()).saturating_sub(PRECISION);
        let leading_bits = (latency >> shift) as u32;
        self.add_bucket(Bucket { id: shift << PRECISION | leading_bits, count: 1, sum: latency });
    }

    pub(super) fn merge(&mut self, other: &Histogram) {
        other.0.iter().for_each(|&bucket| self.add_bucket(bucket));
    }

    pub(super) fn count(&self) -> u64 {
        self.0.iter().map(|bucket| u64::from(bucket.count)).sum()
    }

    /// Returns a percentile by nearest rank, as the mean of its bucket; zero if the histogram is empty.
    pub(super) fn percentile(&self, percent: u64) -> Span {
        let rank = (self.count() * percent).div_ceil(100);
        let mut seen = 0;
        for bucket in &self.0 {
            seen += u64::from(bucket.count);
            if seen >= rank {
                return Span(bucket.sum / u64::from(bucket.count));
            }
        }
        Span::ZERO
    }

    fn add_bucket(&mut self, new: Bucket) {
        match self.0.binary_search_by_key(&new.id, |bucket| bucket.id) {
            Ok(index) => {
                let bucket = &mut self.0[index];
                bucket.count = bucket.count.saturating_add(new.count);
                bucket.sum += new.sum;
            }
            Err(index) => self.0.insert(index, new),
        }
    }
}
