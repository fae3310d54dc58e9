//! The early shuffle (§5.3): reduce tasks are handed out after the first map, and the coordinator tells them
//! of each further map (§3.2).

use super::Coordinator;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::coordinator::task_table::TaskTable;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::{Answer, JobId, Message, Phase, Rule, Stage, TaskId};
use alloc::rc::Rc;

/// A version of a job's status, and the time at which the workers were told of it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Announcement {
    job: JobId,
    version: u32,
    at: Time,
}

impl Coordinator {
    /// Returns an idle reduce task if one may start, or a reduce task to back up if none is idle.
    pub(in crate::protocols::mapreduce::coordinator) fn choose_early_reduce(
        &self,
        job: &TaskTable,
        at: Time,
        worker: NodeId,
    ) -> Option<TaskId> {
        let mut idle_reduces = job.idle.range(TaskId::reduce(0)..);
        if let Some((&task, ())) = idle_reduces.next() {
            let may_start_early = self.obeys(Rule::EarlyShuffle) && job.view.maps_completed > 0;
            return (may_start_early || job.view.stage == Stage::Reduce).then_some(task);
        }

        // Waiting for maps does not make a reduce task a straggler, so its time counts from the last map.
        let since_last_map = at.since(self.scheduling.last_announcement.at);
        if since_last_map < self.config.backup_after? {
            return None;
        }
        job.next_backup_task(worker, Some(Phase::Reduce), at, &self.config)
    }

    /// Tells the workers with a reduce task where the maps' output is, if that has changed.
    pub(super) fn announce_map_outputs(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let Some(status) = self.job_status() else { return };

        let last = &mut self.scheduling.last_announcement;
        if last.job == status.job && last.version == status.version {
            return;
        }
        *last = Announcement { job: status.job, version: status.version, at };

        for (slot, (_, answer)) in self.answered.iter() {
            if slot.for_reduce && matches!(answer, Answer::Run(assignment) if assignment.job == status.job) {
                out.send(slot.worker, Message::MapOutputs(status.clone()));
            }
        }
    }

    /// Tells a worker that gets a reduce task where the maps' output is. The list in its assignment has no
    /// version, so the worker prefers its latest status, which may be old.
    pub(super) fn send_map_outputs(&self, worker: NodeId, out: &mut impl Outbox<Coordinator>) {
        if let Some(status) = self.job_status() {
            out.send(worker, Message::MapOutputs(status));
        }
    }

    /// Returns the status of the running job; none if no job runs, or if tasks are scheduled as in the lab.
    pub(super) fn job_status(&self) -> Option<Rc<JobStatus>> {
        let job = self.job.as_ref().filter(|job| job.view.is_running() && self.config.is_paper())?;

        // The version must grow with each completion and each loss. A loss takes one from `maps_completed`,
        // so it counts twice. Both numbers survive a take-over.
        let version = job.view.maps_completed.saturating_add(job.view.lost.saturating_mul(2));
        let dead = self.scheduling.pings.dead.clone();
        Some(Rc::new(JobStatus {
            job: job.view.id,
            version,
            sources: job.sources(),
            sources_end: job.sources_end,
            dead,
        }))
    }
}
