//! Worker failure (§3.3): the coordinator pings every worker while a job runs, and marks one that does not answer as failed. The tasks
//! in progress on that worker become idle, and so do all maps that it has completed, because their output is on its disk.
//!
//! The worker may only be paused or cut off. It counts as alive again with its next message.

use super::{Coordinator, Slot};
use crate::base::time::{Span, Time};
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::replicated_state::Event;
use crate::protocols::mapreduce::{Answer, Call, JobId, Message, Note, Rule, Task, Timer};
use alloc::vec::Vec;

const PING_INTERVAL: Span = Span::millis(500);
const MAX_UNANSWERED: u64 = 4;
/// The time without an answer to a ping after which a worker is marked as failed.
pub const PING_TIMEOUT: Span = Span(PING_INTERVAL.0 * MAX_UNANSWERED);

/// What a coordinator knows about the health of its workers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pings {
    /// The last job for which pings were sent.
    job: JobId,
    /// By the worker's id.
    workers: Vec<Health>,
    pub(super) dead: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Health {
    /// 0 until the worker's first message.
    incarnation: u64,
    /// Pings are counted instead of time, so that a coordinator does not blame the workers for its own pause.
    unanswered: u64,
}

impl Pings {
    fn health(&mut self, worker: NodeId) -> &mut Health {
        self.workers.resize(self.workers.len().max(worker.index() + 1), Health::default());
        &mut self.workers[worker.index()]
    }
}

impl Coordinator {
    /// Sends the first pings of a job that has just begun or was taken over.
    pub(super) fn start_pings(&mut self, out: &mut impl Outbox<Coordinator>) {
        if self.job.as_ref().is_some_and(|job| job.view.id != self.pings.job) {
            self.ping(out);
        }
    }

    /// Marks the workers that have missed too many pings as failed, and pings all workers again.
    pub(super) fn handle_ping_timer(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let Some(racks) = self.config.paper.clone() else { return };
        for worker in racks.workers() {
            if self.pings.health(worker).unanswered >= MAX_UNANSWERED
                && !self.pings.dead.contains(&worker)
                && self.may_reset_workers()
            {
                out.note(Note::WorkerDead);
                self.pings.dead.push(worker);
                self.reset_worker(at, worker, out);
            }
        }
        self.ping(out);
    }

    /// Takes a worker's message as a sign of life. If it comes from a new process, the old one has failed.
    pub(super) fn record_sign_of_life(
        &mut self,
        at: Time,
        worker: NodeId,
        message: &Message,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let incarnation = match message {
            Message::Ask { call } | Message::AskForReduce { call } | Message::Report { call, .. } => {
                call.incarnation
            }
            Message::Pong { incarnation } => *incarnation,
            _ => return,
        };
        let health = self.pings.health(worker);
        let has_restarted = (1..incarnation).contains(&health.incarnation);
        *health = Health { incarnation: incarnation.max(health.incarnation), unanswered: 0 };
        if has_restarted && !self.pings.dead.contains(&worker) && self.may_reset_workers() {
            out.note(Note::WorkerRestarted);
            self.reset_worker(at, worker, out);
        }
        self.pings.dead.retain(|&dead| dead != worker);
    }

    /// Ends the last attempt of a slot that asks for a new task without having reported. No timeout would end it.
    pub(super) fn end_abandoned_attempt(&mut self, slot: Slot, call: Call) {
        if self.config.is_paper()
            && let Some((earlier, Answer::Run(assignment))) = self.answered.get(&slot)
            && let Some(job) = self.job.as_mut().filter(|job| job.view.id == assignment.job)
            && (earlier.incarnation == call.incarnation || self.config.rules.has(Rule::ResetDeadWorkers))
        {
            job.end_attempt(assignment.task, assignment.attempt);
        }
    }

    /// Makes all maps that a worker has completed idle again.
    pub(super) fn rerun_maps_of(&mut self, at: Time, worker: NodeId, out: &mut impl Outbox<Coordinator>) {
        let Some(job) = self.job.as_mut().filter(|_| self.config.rules.has(Rule::RerunLostMaps)) else {
            return;
        };
        for (map, source) in (0..).zip(job.sources().iter()) {
            if let Some(source) = source.filter(|source| source.worker == worker) {
                self.propose(at, Event::Lost { map, attempt: source.attempt }, out);
            }
        }
    }

    fn ping(&mut self, out: &mut impl Outbox<Coordinator>) {
        let (Some(status), Some(racks)) = (self.job_status(), &self.config.paper) else { return };
        self.pings.job = status.job;
        for worker in racks.workers() {
            self.pings.health(worker).unanswered += 1;
            out.send(worker, Message::Ping(status.clone()));
        }
        out.set_timer(Timer::Ping, (PING_INTERVAL, PING_INTERVAL));
    }

    fn may_reset_workers(&self) -> bool {
        self.config.rules.has(Rule::ResetDeadWorkers)
            && self.job.as_ref().is_some_and(|job| job.view.is_running())
    }

    fn reset_worker(&mut self, at: Time, worker: NodeId, out: &mut impl Outbox<Coordinator>) {
        let Some(job) = &mut self.job else { return };
        for (&task, ()) in job.in_progress.clone().iter() {
            if let Some(run) =
                job.view.task(task).into_iter().flat_map(Task::runs).find(|run| run.worker == worker)
            {
                job.end_attempt(task, run.attempt);
            }
        }
        self.rerun_maps_of(at, worker, out);
    }
}
