//! What a coordinator learns from failed fetches. The paper knows only workers that are dead (§3.3). But a
//! worker can also talk to the coordinator and not to the other workers. Then each task that it gets costs
//! another failed fetch.
//!
//! A reduce task that gives up names all workers that did not answer it. As in Spark and Tez, the coordinator
//! blames the worker that the failures have in common: the reader if it cannot reach most of the others, and
//! otherwise the silent workers. A blamed worker is *excluded*: it gets no more tasks of this job. That ends
//! when it restarts, or when no other worker takes the tasks.

use super::task_table::TaskTable;
use super::{Coordinator, Slot};
use crate::base::sort;
use crate::base::time::{Span, Time};
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::message::Call;
use crate::protocols::mapreduce::note::Note;
use crate::protocols::mapreduce::view::{Exclusion, Task};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::vec::Vec;

/// How often an excluded worker must ask in vain for a task that no other worker takes. Requests are counted
/// instead of time, so that a slow network gives the others more time too.
const FIRST_MAX_REFUSALS: u32 = 4;

/// The excluded workers of a job.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Exclusions {
    /// For each excluded worker, the workers at the other end of its failed fetches.
    peers: BTreeMap<NodeId, BTreeSet<NodeId>>,
    /// How often each was refused a task since the last one was handed out.
    refusals: BTreeMap<NodeId, u32>,
    /// How often the excluded workers have changed places with their peers.
    swaps: u32,
}

impl Exclusions {
    pub(super) fn view(&self) -> Vec<Exclusion> {
        let all = self.peers.iter();
        all.map(|(&worker, peers)| Exclusion { worker, peers: peers.iter().copied().collect() }).collect()
    }

    fn contains(&self, worker: NodeId) -> bool {
        self.peers.contains_key(&worker)
    }

    fn add(&mut self, worker: NodeId, peers: impl IntoIterator<Item = NodeId>) {
        self.peers.entry(worker).or_default().extend(peers);
    }

    /// Counts a refused request. Returns true if the worker has reached the limit, and must be admitted. The limit
    /// doubles with each swap: this exponential backoff prevents a livelock between two slow sides.
    fn count_refusal(&mut self, worker: NodeId) -> bool {
        let refusals = self.refusals.entry(worker).or_default();
        *refusals += 1;
        *refusals >= FIRST_MAX_REFUSALS.saturating_mul(2_u32.saturating_pow(self.swaps))
    }

    /// Admits the excluded workers, and excludes their peers. Otherwise the next failed fetch would blame the
    /// same workers again.
    fn swap(&mut self) {
        let admitted = core::mem::take(&mut self.peers);
        for (&worker, peers) in &admitted {
            for &peer in peers.iter().filter(|peer| !admitted.contains_key(peer)) {
                self.add(peer, [worker]);
            }
        }
        self.swaps += 1;
    }
}

impl Coordinator {
    /// Handles a report that `reader` got no answer from the `silent` workers.
    pub(super) fn blame_for_failed_fetch(
        &mut self,
        at: Time,
        reader: NodeId,
        silent: &[NodeId],
        out: &mut impl Outbox<Coordinator>,
    ) {
        // An excluded reader is expected to fail.
        let Some(job) = self.job.as_mut().filter(|job| !job.exclusions.contains(reader)) else { return };

        // The reader keeps its map output for now. The others may be dead, and then it is all that is left.
        if is_on_smaller_side(job, reader, silent) {
            out.note(Note::WorkerExcluded);
            job.exclusions.add(reader, silent.iter().copied());
            job.end_attempts_of(reader);
            return;
        }

        // The reader is among the silent workers if its own disk has lost files.
        if silent.iter().any(|&worker| worker != reader && !job.exclusions.contains(worker)) {
            out.note(Note::WorkerExcluded);
        }
        for &worker in silent.iter().filter(|&&worker| worker != reader) {
            job.exclusions.add(worker, [reader]);
        }
        for &worker in silent {
            self.reset_worker(at, worker, out);
        }
    }

    /// Returns true if a worker that asks for an available task may have it.
    pub(super) fn admits(&mut self, at: Time, worker: NodeId, out: &mut impl Outbox<Coordinator>) -> bool {
        let Some(job) = &mut self.job else { return false };
        if job.exclusions.contains(worker) {
            let is_needed =
                !has_recent_attempt(job, at, self.config.timeout) && job.exclusions.count_refusal(worker);
            if !is_needed {
                out.note(Note::AskOfExcluded);
                return false;
            }
            out.note(Note::WorkerAdmitted);
            job.exclusions.swap();
        }
        job.exclusions.refusals.clear();
        true
    }

    /// Admits an excluded worker whose request is from a new process, because a crash explains its silence.
    pub(super) fn admit_if_restarted(&mut self, slot: Slot, call: Call, out: &mut impl Outbox<Coordinator>) {
        let has_restarted =
            self.answered.get(&slot).is_some_and(|(last, _)| last.incarnation != call.incarnation);
        if has_restarted
            && let Some(job) = &mut self.job
            && job.exclusions.peers.remove(&slot.worker).is_some()
        {
            out.note(Note::WorkerAdmitted);
        }
    }

    pub(super) fn is_excluded(&self, worker: NodeId) -> bool {
        self.job.as_ref().is_some_and(|job| job.exclusions.contains(worker))
    }
}

/// Returns true if an attempt in progress is younger than a task's timeout. In the paper's design, tasks do not
/// time out, so a worker that only answers pings would hold its attempt for ever.
fn has_recent_attempt(job: &TaskTable, at: Time, timeout: Span) -> bool {
    let tasks = job.in_progress.iter().filter_map(|(&id, ())| job.view.task(id));
    tasks.flat_map(Task::runs).any(|run| at.since(run.since) < timeout)
}

/// Returns true if the reader and the workers that it can reach are fewer than those that it cannot. Only workers
/// with map output count, because it has asked no others.
fn is_on_smaller_side(job: &TaskTable, reader: NodeId, silent: &[NodeId]) -> bool {
    let sources = job.sources();
    let holders = sources.iter().flatten().map(|source| source.worker);
    let workers: BTreeSet<NodeId> =
        sort::inserted(holders.chain([reader]).filter(|&worker| !job.exclusions.contains(worker)));

    let unreachable = workers.iter().filter(|&&worker| worker != reader && silent.contains(&worker)).count();
    2 * unreachable > workers.len()
}
