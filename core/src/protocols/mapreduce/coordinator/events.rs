//! The changes of a job that must not be lost. Each is first proposed, and counts when it is applied.
//!
//! A coordinator that works alone, as in the paper and the lab, applies a proposed event at once. One that
//! has standbys records the event for them first.

use super::Coordinator;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{Job, TaskId};
use crate::protocols::mapreduce::message::Call;
use crate::protocols::mapreduce::view::{CoordinatorRole, JobFailure, Stage};
use alloc::rc::Rc;

/// A change of a job's state that must not be lost.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Event {
    /// A job was submitted.
    Submitted(Job),
    /// The job's inputs are in the shared file system.
    Loaded,
    /// A worker completed a task.
    Completed { worker: NodeId, call: Call, task: TaskId, attempt: u32, counters: Rc<Counters> },
    /// A completed map's output is lost.
    Lost { map: u32, attempt: u32 },
    /// A task failed too often.
    Failed(JobFailure),
}

impl Coordinator {
    /// Proposes an event. A coordinator that is not in charge drops it.
    pub(super) fn propose(&mut self, at: Time, event: Event, out: &mut impl Outbox<Coordinator>) {
        match self.replication.role {
            CoordinatorRole::Alone => self.apply_event(at, event, out),
            CoordinatorRole::InCharge => self.replicate_event(at, event, out),
            CoordinatorRole::Standby | CoordinatorRole::TakingOver => {}
        }
    }

    /// Applies a proposed event. Events that arrive after the end of their job change nothing.
    pub(super) fn apply_event(&mut self, at: Time, event: Event, out: &mut impl Outbox<Coordinator>) {
        let running = self.job.as_mut().filter(|job| job.view.is_running());
        match event {
            Event::Submitted(job) => self.start_job(at, job, out),
            Event::Loaded => {
                if let Some(job) = running {
                    job.view.stage = Stage::Map;
                }
            }
            Event::Completed { worker, task, attempt, counters, .. } => {
                self.complete_task(at, worker, task, attempt, &counters, out);
            }
            Event::Lost { map, attempt } => self.rerun_lost_map(map, attempt, out),
            Event::Failed(failure) if running.is_some() => self.end_job(at, Some(failure), out),
            Event::Failed(_) => {}
        }
    }
}
