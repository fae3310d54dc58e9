//! The timeouts of MapReduce that follow from the speed of a cluster's workers, links and disks.

use crate::base::time::Span;
use crate::cluster::Config;
use crate::node::NodeId;
use crate::protocols::mapreduce;

/// Word count, which emits the most of the built-in programs, writes this many bytes of pairs for a byte of
/// text.
const GROWTH: u64 = 5;
/// Leaves room for a partition that is larger than the average.
const MARGIN: u64 = 2;
const MAX_TIMEOUT: Span = Span::secs(3_600);

impl Config {
    /// Estimates a timeout for the tasks of a job on healthy workers: a multiple of the lab's ten seconds,
    /// and at most an hour. `splits` has the size of each split in bytes. The estimate assumes that the maps
    /// emit five times their input.
    pub fn task_timeout_for(&self, splits: &[u32], reduce_tasks: u32) -> Span {
        let worker = mapreduce::Config::new(NodeId(0), NodeId(0));
        let round_trip = 2 * self.longest_latency().min(MAX_TIMEOUT).0;
        let round_trips_per_kib = round_trip * 1024 / u64::from(worker.chunk);
        let per_kib = worker.work_per_kib.0 + round_trips_per_kib + self.transfer_time(1024).0;
        let time = |bytes: u64, files: u64| {
            bytes.saturating_mul(per_kib) / 1024 + files * round_trip / u64::from(worker.window)
        };

        let largest = u64::from(splits.iter().copied().max().unwrap_or(0));
        let total: u64 = splits.iter().copied().map(u64::from).sum();
        let reduces = u64::from(reduce_tasks.max(1));

        let map = time(largest * GROWTH, reduces);
        let reduce = MARGIN * time(total * GROWTH / reduces, splits.len() as u64);
        // A sort of lines that begin alike, or a program with few keys, sends a little more than its whole
        // input to one task.
        let skewed = time(total + total / 4, 0);

        let slowest = map.max(reduce).max(skewed).max(1);
        Span(slowest.next_multiple_of(worker.timeout.0)).min(MAX_TIMEOUT)
    }

    /// Returns for how many retry periods a piece can be queued, if every worker has as many pieces under way
    /// as it may.
    pub(in crate::cluster) fn queue_periods(&self, worker: &mapreduce::Config) -> u32 {
        let queued = self.transfer_time(u64::from(worker.window) * u64::from(worker.chunk));
        let distance = self.longest_latency() - self.latency.1;
        ((queued + distance + distance).0 / worker.retry.0.0) as u32
    }

    /// Returns how long a worker needs to send and write so many bytes, if all workers share the slowest
    /// link.
    fn transfer_time(&self, bytes: u64) -> Span {
        let time = |rate: Option<u64>| rate.map_or(0, |rate| bytes * 1_000_000 / rate.max(1));
        Span(time(self.lowest_bandwidth()) * u64::from(self.workers) + time(self.disk_bandwidth))
    }
}
