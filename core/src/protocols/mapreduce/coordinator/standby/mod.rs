//! An extension: replicated coordinators, of which one is in charge and the others stand by (§3.3: "if the
//! master task dies, a new copy can be started from the last checkpointed state"). They keep the state of a
//! job in a replicated store. A completed task counts only after the store has recorded it.
//!
//! One coordinator is in charge and sends `Alive` to the others at short intervals. If another one does not
//! receive that for a while, it reads the state from the store and writes a state with the next epoch, in
//! which it is in charge itself. The old coordinator notices this when it hears its successor, or when the
//! store refuses its next change. An idle one changes nothing, and its successor may have crashed, so it also
//! reads the state from time to time.
//!
//! Workers stay correct even if two coordinators believe they are in charge: an attempt's files are private
//! until they are renamed, and attempts of different epochs have different numbers.
//!
//! The store here is the replicated key/value store. An event counts once `apply_event` has applied it. The
//! epoch grows with each take-over.

pub mod replicated_state;

use super::Coordinator;
use super::events::Event;
use super::task_table::TaskTable;
use crate::base::json;
use crate::base::time::{Span, Time};
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::chain;
use crate::protocols::mapreduce::config::{Config, Output, Refused, Timer};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{Job, JobError, JobId, TaskId};
use crate::protocols::mapreduce::message::Message;
use crate::protocols::mapreduce::note::Note;
use crate::protocols::mapreduce::rules::Rule;
use crate::protocols::mapreduce::script::{Failure, FailureKind};
use crate::protocols::mapreduce::view::{CoordinatorRole, JobFailure, Stage};
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use replicated_state::{KvReply, KvRequest, Proposal, ReplicatedJob, ReplicatedState, STATE_KEY, job_key};

/// A coordinator's knowledge of the shared state, and its open requests to the replicated store.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Replication {
    pub(super) role: CoordinatorRole,
    pub(super) state: ReplicatedState,
    /// The value that the store holds, as far as this coordinator knows. The next compare-and-set expects it.
    stored_value: Option<Rc<str>>,
    /// The job that was read from the store while taking over.
    stored_job: Option<Job>,
    /// The open requests to the store, which answers them in order.
    open_requests: VecDeque<OpenRequest>,
    /// Since when the store has not answered an open request.
    silent_since: Option<Time>,
    /// When the coordinator in charge next checks in the store that it still is.
    check_at: Option<Time>,
    /// Events that are not yet recorded in the store.
    waiting: Vec<Proposal>,
    /// A job that was submitted while this coordinator was not in charge.
    held_job: Option<Job>,
    /// True if another coordinator has said that it is in charge since this one began to take over.
    has_heard_alive: bool,
}

/// What an open request to the store is for: to read the state, to check that it is unchanged, to read the job,
/// to write or delete a job's description, to claim the next epoch, or to record events. `value` and `state`
/// are the new state, as text and parsed.
#[derive(Clone, Debug, PartialEq, Eq)]
enum OpenRequest {
    ReadState,
    CheckState,
    ReadJob,
    WriteJob,
    TakeOver { value: Rc<str>, state: ReplicatedState },
    Change { value: Rc<str>, state: ReplicatedState, events: Vec<Proposal> },
}

/// The size of the range of attempt numbers that each epoch has for a task. Separate ranges make attempt
/// numbers unique across epochs.
const ATTEMPTS_PER_EPOCH: u32 = 100_000;

impl Replication {
    /// Creates the state after a boot: on standby if coordinators are replicated, and otherwise alone.
    pub(super) fn new(config: &Config) -> Replication {
        let role = if config.replicated { CoordinatorRole::Standby } else { CoordinatorRole::Alone };
        Replication { role, ..Replication::default() }
    }

    /// Returns true if this coordinator hands out tasks.
    pub(super) fn is_in_charge(&self) -> bool {
        matches!(self.role, CoordinatorRole::Alone | CoordinatorRole::InCharge)
    }

    /// Returns true if the job is newer than all jobs in the known state. Another coordinator must have
    /// accepted it.
    pub(super) fn is_newer_than_known(&self, job: JobId) -> bool {
        // Jobs are numbered from 1, and `state.jobs` counts those that were ever accepted.
        self.role != CoordinatorRole::Alone && job.0 > self.state.jobs
    }

    /// Returns true if the completion of the task `id` still waits to be recorded in the store, so that it
    /// need not be proposed again.
    pub(super) fn is_recording_completion(&self, id: TaskId) -> bool {
        self.unconfirmed_events().any(|event| matches!(event, Event::Completed { task, .. } if *task == id))
    }

    /// Returns true if the loss of a map's output still waits to be recorded in the store.
    pub(super) fn is_recording_loss(&self) -> bool {
        self.unconfirmed_events().any(|event| matches!(event, Event::Lost { .. }))
    }

    /// Returns the number that a submitted job will get, while the store has not yet confirmed that job;
    /// otherwise none. No other job may be submitted until then.
    pub(super) fn unconfirmed_job(&self) -> Option<JobId> {
        let is_submitted = self.unconfirmed_events().any(|event| matches!(event, Event::Submitted(_)));
        is_submitted.then(|| JobId(self.state.jobs.saturating_add(1)))
    }

    /// Returns true if a submitted job has no number yet, because it waits for a take-over or for the store.
    pub(super) fn has_unnumbered_job(&self) -> bool {
        self.held_job.is_some() || self.unconfirmed_job().is_some()
    }

    /// Returns the events that the store has not confirmed yet.
    fn unconfirmed_events(&self) -> impl Iterator<Item = &Event> {
        let sent = self.open_requests.iter().filter_map(|request| match request {
            OpenRequest::Change { events, .. } => Some(events),
            _ => None,
        });
        sent.flatten().chain(&self.waiting).map(|proposal| &proposal.event)
    }
}

/// Returns a job as it is written to the store: as JSON, without its texts.
fn job_json(job: &Job) -> String {
    serde_json::to_string(&job.with_split_starts().without_texts(|_| false)).unwrap_or_default()
}

/// The longest state that tasks may produce, in bytes. This leaves room to record the job's failure in the
/// state.
const MAX_STATE_BYTES: u64 = Job::MAX_RECIPE - (16 << 10);

/// Returns the failure of a job whose state no longer fits into the replicated store.
fn state_too_long_failure() -> Failure {
    let message = "what the job's tasks have counted is longer than replicated coordinators keep: count under fewer names, or have a \
                   plain coordinator";
    Failure::new(FailureKind::Output, message)
}

/// Refuses a job, because this coordinator is not in charge. The client can submit it to another coordinator,
/// or try again.
fn refuse_job(out: &mut impl Outbox<Coordinator>) {
    out.note(Note::NotInCharge);
    out.output(Output::Refused(Refused::NotInCharge));
}

/// Refuses the submitted job among events that will not be recorded, if there is one.
fn refuse_submitted_job(events: &[Proposal], out: &mut impl Outbox<Coordinator>) {
    // No client waits for an answer about a later job of a chain.
    let is_from_client = |proposal: &Proposal| match &proposal.event {
        Event::Submitted(job) => chain::first_job(&job.spec().app).is_none(),
        _ => false,
    };
    if events.iter().any(is_from_client) {
        refuse_job(out);
    }
}

/// Recording events in the store.
impl Coordinator {
    /// Checks that the job without its texts is short enough for the replicated store, if there is one.
    pub(super) fn check_stored_size(&self, job: &Job) -> Result<(), JobError> {
        if self.replication.role == CoordinatorRole::Alone {
            return Ok(());
        }

        let bytes = job_json(job).len() as u64;
        if bytes > Job::MAX_RECIPE { Err(JobError::Recipe(bytes)) } else { Ok(()) }
    }

    /// Queues an event for the store. It is applied when the store has recorded it.
    pub(super) fn replicate_event(&mut self, at: Time, event: Event, out: &mut impl Outbox<Coordinator>) {
        // Without `kept-before-counted`, a completion counts before it is recorded, so a take-over can lose
        // it.
        let is_applied = matches!(event, Event::Completed { .. }) && !self.obeys(Rule::KeptBeforeCounted);
        if is_applied {
            self.apply_event(at, event.clone(), out);
        }

        self.replication.waiting.push(Proposal { event, is_applied });
        self.record_waiting_events(at, out);
    }

    /// Starts the next job of a chain, if there is one. Its description is stored before its number, so no
    /// crash can lose the chain. No other job can get that number, because submissions are refused meanwhile.
    pub(super) fn continue_chain(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let done = self.job.as_ref().filter(|job| job.view.stage.is_between_steps());
        let Some(next) = done.and_then(|job| job.next_job.clone()) else { return };
        if self.replication.role == CoordinatorRole::InCharge {
            self.store_job(at, self.replication.state.jobs.saturating_add(1), &next, out);
        }
        self.propose(at, Event::Submitted(next), out);
    }

    fn store_job(&mut self, at: Time, number: u32, job: &Job, out: &mut impl Outbox<Coordinator>) {
        let put = KvRequest::Put { key: job_key(JobId(number)), value: job_json(job).into() };
        self.send_kv_request(at, put, OpenRequest::WriteJob, out);
    }

    /// Sends all waiting events to the store in one compare-and-set, unless another one is still open. If the
    /// new state would be too long, the failure of the job is sent instead.
    fn record_waiting_events(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let replication = &mut self.replication;
        let is_changing =
            replication.open_requests.iter().any(|request| matches!(request, OpenRequest::Change { .. }));
        if is_changing || replication.waiting.is_empty() {
            return;
        }

        let mut events = core::mem::take(&mut replication.waiting);
        let running = self.job.as_ref().map(|job| &job.view.job);
        // The state that these events would give, as JSON text and parsed. `replication.state` changes only
        // when the store confirms it.
        let (mut value, mut state) = replication.state.after_events(at, &events, running, &self.config);

        let completed = events.iter().find_map(|proposal| match &proposal.event {
            Event::Completed { task, .. } => Some(*task),
            _ => None,
        });
        if let Some(task) = completed.filter(|_| value.len() as u64 > MAX_STATE_BYTES) {
            // The state is too long. Let the job fail now, while there is still room to record the failure.
            let event = Event::Failed(JobFailure { task, failure: state_too_long_failure() });
            events = [Proposal { event, is_applied: false }].into();
            (value, state) = replication.state.after_events(at, &events, running, &self.config);
        }

        // `Change` is a compare-and-set. It fails if another coordinator has written the state since this one
        // last saw it.
        let change = KvRequest::Change {
            key: STATE_KEY.into(),
            expected: replication.stored_value.clone(),
            value: value.clone(),
        };
        self.send_kv_request(at, change, OpenRequest::Change { value, state, events }, out);
    }

    /// Sends a request to the replicated store, and remembers its `purpose` until the reply arrives.
    fn send_kv_request(
        &mut self,
        at: Time,
        request: KvRequest,
        purpose: OpenRequest,
        out: &mut impl Outbox<Coordinator>,
    ) {
        out.output(Output::Keep(request));
        self.replication.silent_since.get_or_insert(at);
        self.replication.open_requests.push_back(purpose);
    }

    /// Applies an event that the store has recorded. Also stores the description of a new job, or
    /// acknowledges the report of a completed task.
    fn apply_recorded_event(&mut self, at: Time, event: Event, out: &mut impl Outbox<Coordinator>) {
        let mut report_to_acknowledge = None;
        match &event {
            // The job's number is reserved now, so its description can be stored under this number without
            // overwriting that of another job. The description of the previous job is deleted.
            Event::Submitted(job) => {
                let number = self.replication.state.jobs;
                if chain::first_job(&job.spec().app).is_none() {
                    self.store_job(at, number, job, out);
                }
                if let Some(before) = number.checked_sub(1).filter(|&before| before > 0) {
                    let delete = KvRequest::Delete { key: job_key(JobId(before)) };
                    self.send_kv_request(at, delete, OpenRequest::WriteJob, out);
                }
            }
            Event::Completed { worker, call, .. } => report_to_acknowledge = Some((*worker, *call)),
            Event::Loaded | Event::Lost { .. } | Event::Failed(_) => {}
        }
        self.apply_event(at, event, out);
        if let Some((worker, call)) = report_to_acknowledge {
            out.send(worker, Message::Reported { call });
        }
    }

    /// Holds a submitted job while this coordinator is not in charge; refuses it if another job is held
    /// already. The job starts if this coordinator takes charge, and is refused if another one says that it
    /// is in charge.
    pub(super) fn hold_job(&mut self, job: Job, out: &mut impl Outbox<Coordinator>) {
        if self.replication.held_job.is_some() {
            refuse_job(out);
        } else {
            self.replication.held_job = Some(job);
        }
    }

    /// Handles the replicated store's answer to the oldest open request: continues a take-over, or applies
    /// the events that were recorded. If the store refused a change, this coordinator goes on standby.
    pub(super) fn handle_kv_reply(&mut self, at: Time, reply: &KvReply, out: &mut impl Outbox<Coordinator>) {
        let Some(request) = self.replication.open_requests.pop_front() else { return };
        self.replication.silent_since = (!self.replication.open_requests.is_empty()).then_some(at);
        self.replication.check_at = self.config.check_interval.map(|interval| at + interval);

        match (request, reply) {
            // A take-over has three steps: read the state, read the job, and write the state with the next
            // epoch.
            (OpenRequest::ReadState, KvReply::Value(value)) => {
                self.handle_state_read(at, value.as_ref(), out)
            }
            (OpenRequest::ReadJob, KvReply::Value(value)) => {
                let read = value.as_ref().and_then(|text| json::read(text).ok());
                self.replication.stored_job = read.filter(|job: &Job| job.check_sizes().is_ok());
                self.claim_next_epoch(at, out);
            }
            (OpenRequest::TakeOver { value, state }, KvReply::Done) => {
                self.finish_take_over(at, value, state, out)
            }
            // The events are recorded, so they count now.
            (OpenRequest::Change { value, state, events }, KvReply::Done)
                if self.replication.role == CoordinatorRole::InCharge =>
            {
                self.replication.stored_value = Some(value);
                self.replication.state = state;
                for Proposal { event, is_applied } in events {
                    if !is_applied {
                        self.apply_recorded_event(at, event, out);
                    }
                }
                self.record_waiting_events(at, out);
            }
            (OpenRequest::CheckState, KvReply::Value(value)) => {
                if self.replication.role == CoordinatorRole::InCharge
                    && *value != self.replication.stored_value
                {
                    self.stand_by(out);
                }
            }
            (OpenRequest::WriteJob, _) => {}
            // The store refused the change, or this coordinator has stepped back since it asked.
            (OpenRequest::Change { events, .. }, _) => {
                refuse_submitted_job(&events, out);
                if self.replication.role == CoordinatorRole::InCharge {
                    self.stand_by(out);
                }
            }
            // A step of a take-over failed, for example because another coordinator wrote the state first.
            _ => self.stand_by(out),
        }
    }
}

/// Taking charge and stepping back.
impl Coordinator {
    /// Sets the timer for taking over, if coordinators are replicated. The first coordinator takes over at
    /// once on its first boot.
    pub(super) fn start_replication(&mut self, is_first_boot: bool, out: &mut impl Outbox<Coordinator>) {
        if self.replication.role == CoordinatorRole::Alone {
            return;
        }
        let is_first = self.config.coordinators.first() == Some(&self.config.id);
        let at_once = (Span::ZERO, Span::millis(10));
        let within = if is_first && is_first_boot { at_once } else { self.config.alive.1 };
        out.set_timer(Timer::TakeOver, within);
    }

    /// Begins to take over, because no `Alive` message has arrived for a while: reads the shared state from
    /// the store. Does nothing unless this coordinator is on standby.
    pub(super) fn begin_take_over(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        if self.replication.role == CoordinatorRole::Standby {
            self.replication.role = CoordinatorRole::TakingOver;
            self.replication.has_heard_alive = false;
            self.send_kv_request(at, KvRequest::Get { key: STATE_KEY.into() }, OpenRequest::ReadState, out);
        }
    }

    /// Continues a take-over with the state that the store returned: stands by if another coordinator was
    /// faster, and otherwise reads the stored job, if there is one, and claims the next epoch.
    fn handle_state_read(&mut self, at: Time, value: Option<&Rc<str>>, out: &mut impl Outbox<Coordinator>) {
        let replication = &mut self.replication;
        let known_epoch = replication.state.epoch;
        replication.stored_value = value.cloned();
        replication.state = value.map(|text| ReplicatedState::from_json(text)).unwrap_or_default();
        replication.stored_job = None;

        // Another coordinator took charge in the meantime. Give it time to send `Alive`.
        if replication.state.epoch > known_epoch {
            self.stand_by(out);
            return;
        }

        match &replication.state.job {
            // A job can be continued only if its inputs are `loaded` into the shared file system.
            Some(job) if job.loaded => {
                let key = job_key(job.id);
                self.send_kv_request(at, KvRequest::Get { key }, OpenRequest::ReadJob, out);
            }
            _ => self.claim_next_epoch(at, out),
        }
    }

    /// Tries to write the state with the next epoch, which puts this coordinator in charge. Stands by instead
    /// if another coordinator has sent `Alive` meanwhile.
    fn claim_next_epoch(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let replication = &mut self.replication;
        if replication.has_heard_alive {
            self.stand_by(out);
            return;
        }

        let mut state = replication.state.clone();
        state.epoch = state.epoch.saturating_add(1);
        // Only the coordinator that accepted the job had the inputs. If they were not fully loaded when it
        // crashed, the job is lost.
        if let Some(lost) = state.job.take_if(|_| replication.stored_job.is_none()) {
            state.died = Some(lost.id);
        }

        let value = state.to_json();
        let expected = replication.stored_value.clone();
        let change = KvRequest::Change { key: STATE_KEY.into(), expected, value: value.clone() };
        self.send_kv_request(at, change, OpenRequest::TakeOver { value, state }, out);
    }

    /// Completes a take-over, after the store has accepted `state`, whose text is `value`. Rebuilds the job
    /// from that state, tells the other coordinators, and submits a job that was held.
    fn finish_take_over(
        &mut self,
        at: Time,
        value: Rc<str>,
        state: ReplicatedState,
        out: &mut impl Outbox<Coordinator>,
    ) {
        out.note(Note::TookOver);
        // `died` is the last job that was lost with its coordinator. It has changed if this take-over gave a
        // job up.
        self.journal.died = state.died;
        if state.died != self.replication.state.died {
            out.note(Note::JobDied);
        }

        self.replication.role = CoordinatorRole::InCharge;
        self.replication.stored_value = Some(value);
        // These are the remembered answers to workers' requests for tasks, from an earlier time in charge.
        self.answered.clear();

        let attempt_base = (state.epoch - 1).saturating_mul(ATTEMPTS_PER_EPOCH);
        let stored_job = self.replication.stored_job.take().zip(state.job.as_ref());
        self.job = stored_job.map(|(job, recorded)| restore_job(job, recorded, attempt_base, &self.config));
        self.journal.jobs = state.jobs;
        self.replication.state = state;
        self.send_alive(at, out);

        // If the job has ended, the previous coordinator may have crashed before it removed the temporary
        // files.
        if let Some(over) = self.job.as_ref().filter(|job| !job.view.is_running()).map(|job| job.view.id) {
            self.remove_temporary_files(over, out);
        }
        if let Some(job) = self.replication.held_job.take() {
            self.submit(at, job, out);
        }
    }

    /// Goes on standby, because another coordinator is in charge or should take over. Drops the job, the
    /// unrecorded events and the open file requests, and sets the timer for taking over.
    pub(super) fn stand_by(&mut self, out: &mut impl Outbox<Coordinator>) {
        if self.replication.role == CoordinatorRole::InCharge {
            out.note(Note::Deposed);
            out.cancel_timer(Timer::Alive);
            out.cancel_timer(Timer::Overdue);
        }

        self.replication.role = CoordinatorRole::Standby;
        refuse_submitted_job(&core::mem::take(&mut self.replication.waiting), out);
        self.job = None;
        self.forget_workers();
        self.calls.clear();
        out.set_timer(Timer::TakeOver, self.config.alive.1);
    }

    /// Tells the other coordinators that this one is in charge, and sets the timer for the next time.
    ///
    /// It stays silent if the store has not answered for longer than the others wait for `Alive`. Without the
    /// store it cannot record anything, so another coordinator should take over.
    pub(super) fn send_alive(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let Replication { role, silent_since, .. } = self.replication;
        if role != CoordinatorRole::InCharge {
            return;
        }

        let epoch = self.replication.state.epoch;
        let (interval, (_, longest_wait)) = self.config.alive;
        if silent_since.is_none_or(|since| at.since(since) < longest_wait) {
            let others = self.config.coordinators.iter().filter(|&&other| other != self.config.id);
            others.for_each(|&other| out.send(other, Message::Alive { epoch }));
        }
        out.set_timer(Timer::Alive, (interval, interval));
        self.check_state_if_due(at, out);
    }

    /// Plans to check the state soon, because another coordinator has accepted a job. If that one is still
    /// running, its `Alive` arrives first.
    pub(super) fn suspect_successor(&mut self, at: Time) {
        let (_, (_, longest_wait)) = self.config.alive;
        let soon = at + longest_wait;
        self.replication.check_at = Some(self.replication.check_at.map_or(soon, |planned| planned.min(soon)));
    }

    fn check_state_if_due(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let is_due = self.replication.check_at.is_some_and(|due| due <= at);
        if is_due && self.replication.open_requests.is_empty() {
            self.send_kv_request(at, KvRequest::Get { key: STATE_KEY.into() }, OpenRequest::CheckState, out);
        }
    }

    /// Handles the `Alive` message of another coordinator: this one steps back or delays its take-over, and
    /// refuses a job that it holds. A message of an earlier epoch is ignored.
    pub(super) fn handle_alive(&mut self, from: NodeId, epoch: u32, out: &mut impl Outbox<Coordinator>) {
        let role = self.replication.role;
        if role == CoordinatorRole::Alone {
            return out.note(Note::NotForMe);
        }

        let is_other = self.config.coordinators.contains(&from) && from != self.config.id;
        let known_epoch = self.replication.state.epoch;
        let is_outdated = epoch < known_epoch || epoch == known_epoch && role == CoordinatorRole::InCharge;
        if !is_other || is_outdated {
            return;
        }

        match role {
            CoordinatorRole::Alone | CoordinatorRole::InCharge => self.stand_by(out),
            CoordinatorRole::Standby => out.set_timer(Timer::TakeOver, self.config.alive.1),
            CoordinatorRole::TakingOver => self.replication.has_heard_alive = true,
        }
        self.replication.state.epoch = epoch;
        if self.replication.held_job.take().is_some() {
            refuse_job(out);
        }
    }

    /// Returns the number and the submission time for the job that is being accepted. Replicated coordinators
    /// take both from the shared state; a coordinator that works alone uses its next number and `at`.
    pub(super) fn accepted_job_id_and_time(&self, at: Time) -> (JobId, Time) {
        match &self.replication.state.job {
            Some(job) => (job.id, job.submitted_at),
            None => (JobId(self.journal.jobs.saturating_add(1)), at),
        }
    }
}

/// Rebuilds the table of tasks of `job` from the progress that the store has `recorded`. The inputs are
/// loaded already. New attempts get numbers above `attempt_base`.
fn restore_job(job: Job, recorded: &ReplicatedJob, attempt_base: u32, config: &Config) -> TaskTable {
    let mut table = TaskTable::new(recorded.id, job, attempt_base, recorded.submitted_at);
    table.view.stage = Stage::Map;

    // The tasks get empty counters, because the job's totals are restored below.
    for &(phase, number, worker, attempt) in &recorded.done {
        let task = TaskId { phase, number };
        table.complete(task, worker, attempt, &Counters::new(), config.rules);
    }
    // `lost` has each map whose output was lost, with the number of losses. Its counters must not be added
    // again when it reruns.
    recorded.lost.iter().for_each(|&(map, _)| table.mark_as_counted(TaskId::map(map)));

    table.view.loaded = table.view.job.map_tasks();
    table.view.lost = recorded.lost.iter().fold(0, |sum: u32, &(_, times)| sum.saturating_add(times));
    table.view.counters = Rc::new(recorded.counters.clone());

    if let Some(at) = recorded.over_at {
        let mut failed = recorded.failure.clone();
        // In a run with a stable fingerprint, the store has no text for the failure.
        if let Some(JobFailure { failure, .. }) =
            failed.as_mut().filter(|failed| failed.failure.message.is_empty())
        {
            failure.message =
                "the job failed under the previous coordinator: run it again to see the error".into();
        }
        table.finish(at, failed, &config.engine);
    }
    table
}
