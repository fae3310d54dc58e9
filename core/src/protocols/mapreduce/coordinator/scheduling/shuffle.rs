//! The early shuffle (§5.3): reduce tasks are handed out after the first map, and the coordinator tells them of each further one (§3.2).

use super::Coordinator;
use super::task_table::TaskTable;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::{Answer, JobId, Message, Phase, Rule, Stage, TaskId};
use alloc::rc::Rc;

/// The last change of the completed maps.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Shuffle {
    version: (JobId, u32),
    at: Time,
}

impl Coordinator {
    /// Returns an idle reduce task, or else one to back up.
    pub(super) fn choose_reduce(&self, job: &TaskTable, at: Time, worker: NodeId) -> Option<TaskId> {
        let is_early = self.config.rules.has(Rule::EarlyShuffle) && job.view.maps_completed > 0;
        match job.idle.range(TaskId::reduce(0)..).next() {
            Some((&task, ())) => (is_early || job.view.stage == Stage::Reduce).then_some(task),
            // Waiting for maps does not make a reduce task a straggler, so its time counts from the last map.
            None if at.since(self.shuffle.at) < self.config.backup_after? => None,
            None => job.next_backup_task(worker, Some(Phase::Reduce), at, &self.config),
        }
    }

    /// Tells the workers with a reduce task where the maps' output is, if that has changed.
    pub(super) fn announce_map_outputs(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let Some(status) = self.job_status() else { return };
        let version = (status.job, status.version);
        if version == self.shuffle.version {
            return;
        }
        self.shuffle = Shuffle { version, at };
        for (slot, (_, answer)) in self.answered.iter() {
            if slot.for_reduce && matches!(answer, Answer::Run(run) if run.job == status.job) {
                out.send(slot.worker, Message::MapOutputs(status.clone()));
            }
        }
    }

    /// Tells a worker that gets a reduce task where the maps' output is. The list in its assignment has no version, so the worker prefers
    /// its latest status, which may be old.
    pub(super) fn send_map_outputs(&mut self, worker: NodeId, out: &mut impl Outbox<Coordinator>) {
        if let Some(status) = self.job_status() {
            out.send(worker, Message::MapOutputs(status));
        }
    }

    /// Returns the status of a job that is running as in the paper.
    pub(super) fn job_status(&mut self) -> Option<Rc<JobStatus>> {
        let job = self.job.as_mut().filter(|job| job.view.is_running() && self.config.is_paper())?;
        // A loss takes one from `maps_completed`, so it counts twice. Both numbers survive a take-over.
        let version = job.view.maps_completed.saturating_add(job.view.lost.saturating_mul(2));
        Some(Rc::new(JobStatus {
            job: job.view.id,
            version,
            sources: job.sources(),
            dead: self.pings.dead.clone(),
        }))
    }
}
