//! What a move by hand must know about a worker, and the worker's view does not say. `phase` chooses the slot; in
//! the lab both phases have the same one.

use super::Worker;
use super::attempt::{Attempt, Stage};
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::{Activity, AttemptOutcome, Call, FileRequest, Phase, TaskId, Timer};

impl Worker {
    pub(crate) fn task_in_slot(&self, phase: Phase) -> Option<TaskId> {
        let (state, _) = self.slot(phase);
        Some(state.attempt()?.assignment.task)
    }

    pub(crate) fn activity_in_slot(&self, phase: Phase) -> Activity {
        let (state, _) = self.slot(phase);
        state.activity()
    }

    pub(crate) fn timer_in_slot(&self, phase: Phase, timer: Timer) -> Timer {
        let (_, calls) = self.slot(phase);
        calls.timer(timer)
    }

    pub(crate) fn is_open_request(&self, phase: Phase, call: Call) -> bool {
        let (_, calls) = self.slot(phase);
        calls.get(call).is_some()
    }

    pub(crate) fn has_open_requests(&self, phase: Phase) -> bool {
        self.waits_for(phase, |_| true)
    }

    pub(crate) fn reads_from_worker(&self, phase: Phase) -> bool {
        self.waits_for(
            phase,
            |rpc| matches!(rpc, Rpc::File(from, FileRequest::Read { .. }) if *from != self.config.store),
        )
    }

    pub(crate) fn reports_completion(&self, phase: Phase) -> bool {
        self.waits_for(phase, |rpc| matches!(rpc, Rpc::Report { ending: AttemptOutcome::Completed(_), .. }))
    }

    pub(crate) fn writes_to_own_disk(&self, phase: Phase) -> bool {
        let (state, _) = self.slot(phase);
        state.attempt().is_some_and(|attempt| self.output_node(&attempt.assignment) == self.config.id)
    }

    /// Returns true if the reduce slot would still wait for a map after these statuses have arrived.
    pub(crate) fn lacks_map_output_after<'a>(&self, statuses: impl Iterator<Item = &'a JobStatus>) -> bool {
        let (state, _) = self.slot(Phase::Reduce);
        let Some(Attempt { assignment, stage: Stage::Reading(_), .. }) = state.attempt() else {
            return false;
        };
        let Some(progress) = self.progress_in(Phase::Reduce) else { return false };

        let latest =
            statuses.filter(|status| status.job == assignment.job).max_by_key(|status| status.version);
        let sources = latest.map_or(&assignment.sources, |status| &status.sources);
        let mut missing = progress.awaited.iter().chain(&progress.requested).chain(&progress.queued);
        self.config.is_paper() && missing.any(|&map| sources.get(map as usize) == Some(&None))
    }

    fn waits_for(&self, phase: Phase, is_wanted: impl Fn(&Rpc) -> bool) -> bool {
        let (_, calls) = self.slot(phase);
        calls.open().any(is_wanted)
    }
}
