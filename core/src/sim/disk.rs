//! A simulated disk: a few named files, and a queue of writes that are not durable yet.

use super::costs::nanoseconds;
use crate::base::rng::KeyedRng;
use crate::base::time::{Span, Time};
use crate::node::{Batch, Content, FileOp, Files, Node};
use alloc::collections::VecDeque;
use serde::Serialize;

/// After a crash, a put of at most this many bytes is either complete or absent; a larger one may be torn.
const ATOMIC_BYTES: u64 = 4096;

/// A write that a node has requested and that is not durable yet.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(bound = "")]
pub struct PendingWrite<N: Node> {
    /// Its number on this disk, from 1.
    pub number: u64,
    /// Its file operations.
    pub batch: Batch<N>,
    /// When the node requested it.
    pub issued_at: Time,
    /// The step in which the node requested it.
    pub issued_in: u64,
    /// When it will be durable; none while the disk is stalled.
    pub done_at: Option<Time>,
}

/// The disk of one node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Disk<N: Node> {
    /// The durable files: what remains after a crash.
    pub files: Files<N>,
    /// Writes that are not durable yet, in the order in which they will complete.
    pub pending: VecDeque<PendingWrite<N>>,
    /// The shortest and the longest duration of a write.
    pub latency: (Span, Span),
    /// True if the disk has stopped completing writes.
    pub stalled: bool,
    pub(super) writes: u64,
    /// The bytes that it writes in a second; none for no limit.
    pub(super) bandwidth: Option<u64>,
    /// True if it stands for many disks: writes overlap, and only complete in order.
    pub(super) overlaps: bool,
    /// What was written down for good when the disk began to lie; none while it is honest.
    flushed: Option<Files<N>>,
}

impl<N: Node> Disk<N> {
    /// Creates an empty disk. `latency` is the shortest and the longest time that a write takes.
    pub(super) fn new(latency: (Span, Span)) -> Self {
        Disk {
            files: Files::<N>::new(),
            pending: VecDeque::new(),
            latency,
            stalled: false,
            writes: 0,
            bandwidth: None,
            overlaps: false,
            flushed: None,
        }
    }

    /// Adds a write to the queue and returns when it will be durable; none if the disk is stalled. `rng` is
    /// the source of random numbers for this disk's writes.
    /// `issued_in` is the number of the step in which the node asked for the write.
    pub(super) fn queue(
        &mut self,
        batch: Batch<N>,
        now: Time,
        issued_in: u64,
        rng: KeyedRng,
    ) -> Option<Time> {
        self.writes += 1;
        let done_at =
            (!self.stalled).then(|| self.done_at(self.pending.len(), self.writes, &batch, now, rng));
        self.pending.push_back(PendingWrite {
            number: self.writes,
            batch,
            issued_at: now,
            issued_in,
            done_at,
        });
        done_at
    }

    /// Draws the time at which the write numbered `number` will be durable. Its latency starts when the write
    /// before it is done. `ahead` is the number of writes before it in the queue.
    fn done_at(&self, ahead: usize, number: u64, batch: &Batch<N>, now: Time, rng: KeyedRng) -> Time {
        let free_at = self.pending.range(..ahead).next_back().and_then(|write| write.done_at);
        if self.overlaps {
            return (now + rng.key(number).within(self.latency)).max(free_at.unwrap_or(now));
        }
        let transfer =
            self.bandwidth.map_or(0, |bandwidth| nanoseconds(self.size(ahead, batch), bandwidth) / 1_000);
        free_at.map_or(now, |at| at.max(now)) + rng.key(number).within(self.latency) + Span(transfer)
    }

    /// Returns the bytes of a write that has `ahead` others before it. Each put is compared with the previous
    /// put to its file.
    #[inline(never)]
    fn size(&self, ahead: usize, batch: &Batch<N>) -> u64 {
        let size_of_put = |(file, content): (&N::File, &N::Content)| {
            let earlier = self.pending.range(..ahead).rev();
            let mut puts = earlier.flat_map(|write| write.batch.iter().rev().filter_map(as_put));
            let pending = puts.find(|(name, _)| *name == file).map(|(_, before)| before);
            content.written_bytes(pending.or_else(|| self.files.get(file)))
        };
        batch.iter().filter_map(as_put).map(size_of_put).fold(0, u64::saturating_add)
    }

    /// Starts completing writes again. Returns the numbers of the waiting writes, each with the time at which
    /// it will be durable.
    pub(super) fn unstall(&mut self, now: Time, rng: KeyedRng) -> impl Iterator<Item = (u64, Time)> {
        let waiting = if core::mem::replace(&mut self.stalled, false) { self.pending.len() } else { 0 };
        for index in 0..waiting {
            let PendingWrite { number, batch, .. } = &self.pending[index];
            let done_at = self.done_at(index, *number, batch, now, rng);
            self.pending[index].done_at = Some(done_at);
        }
        self.pending.iter().take(waiting).filter_map(|write| write.done_at.map(|at| (write.number, at)))
    }

    pub(super) fn stall(&mut self) {
        self.stalled = true;
        self.pending.iter_mut().for_each(|write| write.done_at = None);
    }

    /// Returns true if the oldest pending write has this number and is due at `due`. False means that an
    /// event for it is out of date.
    pub(super) fn is_due(&self, number: u64, due: Time) -> bool {
        self.pending.front().is_some_and(|write| write.number == number && write.done_at == Some(due))
    }

    /// Makes the oldest write durable and returns it, if it has this number and is due at this time.
    /// Otherwise does nothing and returns none.
    pub(super) fn complete(&mut self, number: u64, due: Time) -> Option<PendingWrite<N>> {
        if !self.is_due(number, due) {
            return None;
        }
        let write = self.pending.pop_front()?;
        apply_batch::<N>(&mut self.files, &write.batch);
        Some(write)
    }

    /// Makes the disk lie: from now on it reports writes as complete but keeps them only in a cache, which a
    /// crash empties.
    pub(super) fn lie(&mut self) {
        // If the disk lies already, the state that a crash goes back to stays the same.
        self.flushed = self.flushed.take().or_else(|| Some(self.files.clone()));
    }

    /// Makes all cached writes durable, and ends the caching that `lie` began.
    pub(super) fn flush(&mut self) {
        self.flushed = None;
    }

    /// Returns true if completed writes are only in a cache.
    pub(crate) fn is_lying(&self) -> bool {
        self.flushed.is_some()
    }

    /// Simulates a crash: stops the write in progress at a random point, and drops the queued writes and the
    /// cache of a lying disk. Returns two flags: whether anything was lost, and whether a file was left half
    /// written.
    pub(super) fn crash(&mut self, rng: KeyedRng) -> (bool, bool) {
        let (lost, torn) = self.interrupt(rng);
        match &self.flushed {
            // A lying disk goes back to the files that it had when it began to lie, so no half-written file
            // remains.
            Some(written) if *written != self.files => {
                self.files = written.clone();
                (true, false)
            }
            _ => (lost, torn),
        }
    }

    /// Stops the write in progress at a random point, and drops the queued writes.
    /// Returns whether anything was lost, and whether a file was left half written.
    fn interrupt(&mut self, rng: KeyedRng) -> (bool, bool) {
        let Some(in_progress) = self.pending.pop_front() else { return (false, false) };
        let behind = core::mem::take(&mut self.pending);
        let (whole, torn) =
            if self.stalled { (false, false) } else { self.apply_partially(&in_progress.batch, rng) };
        (!whole || !behind.is_empty(), torn)
    }

    /// Carries out a batch up to a random point: before or after any of its puts, or after its renames and
    /// removes. Returns two flags: whether the whole batch was done, and whether the interrupted put left a
    /// half-written file.
    fn apply_partially(&mut self, batch: &Batch<N>, rng: KeyedRng) -> (bool, bool) {
        let puts = batch.iter().filter(is_put);
        // The crash comes after 0 to `whole` puts. If the batch also renames or removes, one more point
        // stands for "after all of those".
        let whole = puts.clone().count();
        let points = if whole < batch.len() { whole + 2 } else { whole + 1 };
        let done = rng.key(0).below(points as u32) as usize;
        if done > whole {
            apply_batch::<N>(&mut self.files, batch);
            return (true, false);
        }
        puts.clone().take(done).for_each(|op| apply_op::<N>(&mut self.files, op));
        let Some(FileOp::Put(file, content)) = puts.clone().nth(done) else {
            return (done == batch.len(), false);
        };
        // The interrupted put leaves nothing if it is small, or if its content has no length and so cannot be
        // torn.
        let Some(len) = content.bytes().filter(|&len| len > ATOMIC_BYTES) else {
            return (false, false);
        };
        let kept = rng.key(1).below(u32::try_from(len).unwrap_or(u32::MAX));
        self.files.insert(file.clone(), content.prefix(u64::from(kept)));
        (false, true)
    }
}

/// Carries out a whole batch: first the puts in order, then the renames and removes.
pub(crate) fn apply_batch<N: Node>(files: &mut Files<N>, batch: &Batch<N>) {
    batch.iter().filter(is_put).for_each(|op| apply_op::<N>(files, op));
    batch.iter().filter(|op| !is_put(op)).for_each(|op| apply_op::<N>(files, op));
}

fn as_put<F, C>(op: &FileOp<F, C>) -> Option<(&F, &C)> {
    if let FileOp::Put(file, content) = op { Some((file, content)) } else { None }
}

fn is_put<F, C>(op: &&FileOp<F, C>) -> bool {
    matches!(op, FileOp::Put(..))
}

/// Applies one put, rename or remove to `files`. Renaming a missing file does nothing.
fn apply_op<N: Node>(files: &mut Files<N>, op: &FileOp<N::File, N::Content>) {
    match op {
        FileOp::Put(file, content) => {
            files.insert(file.clone(), content.clone());
        }
        FileOp::Rename(from, to) => {
            if let Some(content) = files.remove(from) {
                files.insert(to.clone(), content);
            }
        }
        FileOp::Remove(file) => {
            files.remove(file);
        }
    }
}
