//! Worker failure (§3.3): the coordinator pings every worker while a job runs, and marks one that does not
//! answer as failed. The tasks in progress on that worker become idle, and so do all maps that it has
//! completed, because their output is on its disk.
//!
//! The worker may only be paused or cut off. It counts as alive again with its next answer to a ping, or its
//! next new request. A repeated request does not count: a worker that hears nothing sends it for ever.

use super::{Coordinator, Slot};
use crate::base::time::{Span, Time};
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::{Answer, Call, JobId, Message, Note, Phase, Rule, Timer};
use alloc::vec::Vec;

const PING_INTERVAL: Span = Span::millis(500);
const MAX_UNANSWERED_PINGS: u64 = 4;
/// The time without an answer to a ping after which a worker is marked as failed.
pub const PING_TIMEOUT: Span = Span(PING_INTERVAL.0 * MAX_UNANSWERED_PINGS);

/// What a coordinator knows about the health of its workers.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Pings {
    /// The last job for which pings were sent.
    job: JobId,
    /// The health of each worker, at the index of its ID.
    workers: Vec<Health>,
    /// The workers that are marked as failed, in the order in which that happened.
    pub(super) dead: Vec<NodeId>,
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Health {
    /// The worker's highest known incarnation, or 0 until its first message.
    incarnation: u64,
    /// The number of pings since the worker's last sign of life. Pings are counted instead of time, so that a
    /// coordinator does not blame the workers for its own pause.
    unanswered: u64,
    /// The worker's last report of a map, and of a reduce task.
    last_reports: [Option<Call>; 2],
}

impl Pings {
    fn health(&mut self, worker: NodeId) -> &mut Health {
        if self.workers.len() <= worker.index() {
            self.workers.resize(worker.index() + 1, Health::default());
        }
        &mut self.workers[worker.index()]
    }

    pub(super) fn is_dead(&self, worker: NodeId) -> bool {
        self.dead.contains(&worker)
    }
}

impl Coordinator {
    /// Sends the first pings of a job that has just begun or was taken over.
    pub(super) fn start_pings(&mut self, out: &mut impl Outbox<Coordinator>) {
        if self.job.as_ref().is_some_and(|job| job.view.id != self.scheduling.pings.job) {
            self.ping_workers(out);
        }
    }

    /// Marks the workers that have missed too many pings as failed, and pings all workers again.
    pub(super) fn handle_ping_timer(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let Some(racks) = self.config.paper.clone() else { return };

        for worker in racks.workers() {
            let is_silent = self.scheduling.pings.health(worker).unanswered >= MAX_UNANSWERED_PINGS;
            if is_silent && self.may_reset_worker(worker) {
                out.note(Note::WorkerDead);
                self.scheduling.pings.dead.push(worker);
                self.reset_worker(at, worker, out);
            }
        }

        self.ping_workers(out);
    }

    /// Takes a worker's message as a sign of life, unless it repeats a request. If it comes from a new process,
    /// the old one has failed.
    pub(in crate::protocols::mapreduce::coordinator) fn record_sign_of_life(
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
        if self.config.finds_deaf_workers && self.is_repeated(worker, message) {
            return;
        }

        let health = self.scheduling.pings.health(worker);
        if let Message::Report { call, task, .. } = *message {
            health.last_reports[usize::from(task.phase == Phase::Reduce)] = Some(call);
        }
        let has_restarted = health.incarnation != 0 && health.incarnation < incarnation;
        health.incarnation = health.incarnation.max(incarnation);
        health.unanswered = 0;

        if has_restarted && self.may_reset_worker(worker) {
            out.note(Note::WorkerRestarted);
            self.reset_worker(at, worker, out);
        }
        self.scheduling.pings.dead.retain(|&dead| dead != worker);
    }

    /// Returns true for a request that this coordinator has got before. Every request that may get a task is new,
    /// so a worker that is marked as failed never has one.
    fn is_repeated(&mut self, worker: NodeId, message: &Message) -> bool {
        let is_answered = |for_reduce, call| {
            self.answered.get(&Slot { worker, for_reduce }).is_some_and(|&(last, _)| last == call)
        };
        match *message {
            Message::Ask { call } => is_answered(false, call),
            Message::AskForReduce { call } => is_answered(true, call),
            Message::Report { call, .. } => {
                self.scheduling.pings.health(worker).last_reports.contains(&Some(call))
            }
            _ => false,
        }
    }

    /// Ends the last attempt of a slot that asks for a new task without having reported. No timeout would
    /// end that attempt, because pings take the place of timeouts.
    pub(in crate::protocols::mapreduce::coordinator) fn end_abandoned_attempt(
        &mut self,
        slot: Slot,
        call: Call,
    ) {
        let Some((earlier_call, Answer::Run(assignment))) = self.answered.get(&slot) else { return };
        let Some(job) = self.job.as_mut().filter(|job| job.view.id == assignment.job) else { return };

        let is_same_process = earlier_call.incarnation == call.incarnation;
        if is_same_process || self.config.rules.obeys(Rule::ResetDeadWorkers) {
            job.end_attempt(assignment.task, assignment.attempt);
        }
    }

    /// Pings every worker and sets the timer for the next pings, if a job is running.
    fn ping_workers(&mut self, out: &mut impl Outbox<Coordinator>) {
        let Some(status) = self.job_status() else { return };
        let Some(racks) = &self.config.paper else { return };

        let pings = &mut self.scheduling.pings;
        pings.job = status.job;
        for worker in racks.workers() {
            pings.health(worker).unanswered += 1;
            out.send(worker, Message::Ping(status.clone()));
        }
        out.set_timer(Timer::Ping, (PING_INTERVAL, PING_INTERVAL));
    }

    /// Returns true if a failure of this worker has consequences now. A worker that is marked as failed has
    /// been reset already.
    fn may_reset_worker(&self, worker: NodeId) -> bool {
        !self.scheduling.pings.is_dead(worker)
            && self.obeys(Rule::ResetDeadWorkers)
            && self.job.as_ref().is_some_and(|job| job.view.is_running())
    }
}
