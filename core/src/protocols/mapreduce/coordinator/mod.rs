//! The coordinator, which the paper calls the master (§3.1, §3.2): it loads the inputs, hands out tasks to workers that ask
//! for one, gives the tasks of slow workers to other workers, and knows when the job is done.
//!
//! The table of tasks is only in memory. A coordinator that works alone and crashes therefore loses its job, and its view says
//! so (§3.3: "our current implementation aborts the MapReduce computation if the master fails"). Its disk holds only the
//! [`Journal`], with the number of accepted jobs, so that no job number and no folder is used twice. The
//! `standby` module describes coordinators that survive a crash.
//!
//! The store here is the shared file system. An event is proposed to the replicas, if there are any, before `apply_event` applies it.

mod task_table;
mod reports;
#[cfg(splitbrain_unstable)]
#[path = "scheduling/long_poll.rs"]
mod long_poll;
#[cfg(splitbrain_unstable)]
#[path = "scheduling/pings.rs"]
mod pings;
#[cfg(splitbrain_unstable)]
#[path = "scheduling/placement.rs"]
mod placement;
#[cfg(splitbrain_unstable)]
#[path = "scheduling/shuffle.rs"]
mod shuffle;
pub(super) mod standby;

use super::calls::{Calls, Rpc};
use super::chain;
use super::config::{Config, Output, Refused, Request, Timer};
use super::job::{File, FileName, Job, JobId, TaskId};
use super::message::{Answer, Call, FileOutcome, FileRequest, Message};
use super::note::Note;
use super::replicated_state::Event;
use super::rules::{Rule, Rules};
use super::view::{CoordinatorRole, CoordinatorView, Stage};
use crate::base::time::Time;
use crate::base::tree::Tree;
use crate::node::{Content, FileOp, Files, Input, Node, NodeId, Outbox};
use alloc::rc::Rc;
#[cfg(splitbrain_unstable)]
pub use pings::PING_TIMEOUT;
use reports::ReportId;
use serde::{Deserialize, Serialize};
use standby::Replication;
use task_table::TaskTable;

/// A coordinator.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Coordinator {
    config: Config,
    journal: Journal,
    /// The job that is running, or the last job that ran.
    job: Option<TaskTable>,
    /// What this coordinator knows of the state that it shares with the other coordinators.
    replication: Replication,
    /// The last request of each slot and its answer, so that a repeated request gets the same answer.
    answered: Tree<Slot, (Call, Answer)>,
    calls: Calls,
    #[cfg(splitbrain_unstable)]
    waiting: alloc::vec::Vec<long_poll::Waiting>,
    #[cfg(splitbrain_unstable)]
    pings: pings::Pings,
    #[cfg(splitbrain_unstable)]
    shuffle: shuffle::Shuffle,
}

/// Room for one task on a worker. In the lab a worker has one slot. In the paper that one is for maps, and a second one for reduce tasks.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Slot {
    worker: NodeId,
    for_reduce: bool,
}

/// The name of the coordinator's only file.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct JournalFile;

/// What a coordinator keeps on disk, as one value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
pub struct Journal {
    /// How often the coordinator has booted.
    pub incarnation: u64,
    /// How many jobs it has accepted.
    pub jobs: u32,
    /// The job that is running.
    pub running: Option<JobId>,
    /// The last job that was lost in a crash, until another job is accepted.
    pub died: Option<JobId>,
}

impl Content for Journal {}

impl Node for Coordinator {
    type Config = Config;
    type Message = Message;
    type Timer = Timer;
    type Request = Request;
    type Output = Output;
    type File = JournalFile;
    type Content = Journal;
    type View = CoordinatorView;
    type Note = Note;

    /// Creates the coordinator from the journal on its disk. A job that the journal shows as running is recorded as lost.
    fn boot(config: &Config, durable: &Files<Coordinator>) -> Coordinator {
        let Journal { incarnation, jobs, running, died } =
            durable.get(&JournalFile).copied().unwrap_or_default();
        let incarnation = incarnation + 1;
        Coordinator {
            config: config.clone(),
            journal: Journal { incarnation, jobs, running: None, died: running.or(died) },
            job: None,
            replication: Replication::new(config),
            answered: Tree::new(),
            calls: Calls::new(incarnation),
            #[cfg(splitbrain_unstable)]
            waiting: alloc::vec::Vec::new(),
            #[cfg(splitbrain_unstable)]
            pings: pings::Pings::default(),
            #[cfg(splitbrain_unstable)]
            shuffle: shuffle::Shuffle::default(),
        }
    }

    /// Handles one input, such as a submitted job, a worker's request or report, an answer of a store, or a timer.
    fn handle(&mut self, at: Time, input: Input<Coordinator>, out: &mut impl Outbox<Coordinator>) {
        #[cfg(splitbrain_unstable)]
        if let Input::Message { from, body } = &input
            && self.config.is_paper()
        {
            self.record_sign_of_life(at, *from, body, out);
        }
        match input {
            Input::Start => {
                if self.journal.died.is_some() {
                    out.note(Note::JobDied);
                }
                self.save_journal(out);
                self.start_replication(self.journal.incarnation == 1, out);
            }
            Input::Call { request: Request::Submit(job), .. } => self.submit(at, job, out),
            // `Kept` is an answer of the replicated key/value store in which replicas keep their state, not of the file system.
            Input::Call { request: Request::Kept(kept), .. } => self.handle_kv_reply(at, &kept, out),
            Input::Message { body: Message::Ask { .. } | Message::Report { .. }, .. }
                if !self.replication.is_in_charge() =>
            {
                out.note(Note::NotInCharge);
            }
            Input::Message { from, body } => match body {
                Message::Ask { call } => {
                    self.handle_task_request(at, Slot { worker: from, for_reduce: false }, call, out)
                }
                #[cfg(splitbrain_unstable)]
                Message::AskForReduce { .. } if !self.replication.is_in_charge() => {
                    out.note(Note::NotInCharge)
                }
                #[cfg(splitbrain_unstable)]
                Message::AskForReduce { call } => {
                    self.handle_task_request(at, Slot { worker: from, for_reduce: true }, call, out)
                }
                #[cfg(splitbrain_unstable)]
                Message::Pong { .. } => {}
                Message::Report { call, job, task, attempt, ending } => {
                    // True means that the report may be acknowledged. Otherwise the worker will send it again.
                    if self.handle_report(at, from, ReportId { call, job, task, attempt }, &ending, out) {
                        out.send(from, Message::Reported { call });
                    }
                }
                Message::Alive { epoch } => self.handle_alive(from, epoch, out),
                Message::FileReply { call, outcome } => self.handle_file_reply(at, call, &outcome, out),
                _ => out.note(Note::NotForMe),
            },
            // The result is an overdue read from a worker's disk, and a coordinator makes no such reads.
            Input::Timer(Timer::Retry) => drop(self.calls.retry(&self.config, out)),
            Input::Timer(Timer::Overdue) => self.handle_task_timeout(at, out),
            Input::Timer(Timer::Alive) => self.send_alive(at, out),
            Input::Timer(Timer::TakeOver) => self.begin_take_over(at, out),
            #[cfg(splitbrain_unstable)]
            Input::Timer(Timer::Ping) => self.handle_ping_timer(at, out),
            // The other timers are the workers'.
            Input::Timer(_) => {}
            Input::Configure(config) => self.configure(at, config, out),
        }
        #[cfg(splitbrain_unstable)]
        if self.config.long_poll {
            self.start_pings(out);
            self.announce_map_outputs(at, out);
            self.wake_workers(at, out);
        }
    }

    /// Returns a copy of the state that the checkers and the page may see.
    fn view(&self) -> CoordinatorView {
        CoordinatorView {
            incarnation: self.journal.incarnation,
            seat: self.replication.role,
            epoch: self.replication.state.epoch,
            jobs: self.journal.jobs,
            job: self.job.as_ref().map(|job| job.view.clone()),
            died: self.journal.died,
            // A submitted job has no number while it waits for a take-over (`held_job`), or for the replicas to record it.
            is_claiming: self.replication.held_job.is_some() || self.replication.unconfirmed_job().is_some(),
            #[cfg(splitbrain_unstable)]
            dead: self.pings.dead.clone(),
            #[cfg(splitbrain_unstable)]
            non_exhaustive: crate::base::unstable::NON_EXHAUSTIVE,
        }
    }
}

/// Submitting a job, and loading its inputs into the shared file system.
impl Coordinator {
    /// Handles a submitted job: refuses it if another job runs or if it is invalid, holds it while this coordinator is not
    /// in charge, and otherwise accepts it.
    fn submit(&mut self, at: Time, job: Job, out: &mut impl Outbox<Coordinator>) {
        let running = self
            .job
            .as_ref()
            .filter(|job| job.view.is_running() || job.next_job.is_some())
            .map(|job| job.view.id);
        // A job that the replicas have not recorded yet counts as running too.
        if let Some(running) = running.or_else(|| self.replication.unconfirmed_job()) {
            out.note(Note::JobRunning);
            out.output(Output::Refused(Refused::Running { job: running }));
            return;
        }
        if let Err(why) = job.check(&self.config.engine).and_then(|()| self.check_stored_size(&job)) {
            out.note(Note::JobUnfit);
            out.output(Output::Refused(Refused::Unfit(why)));
            return;
        }
        match self.replication.is_in_charge() {
            true => self.propose(at, Event::Submitted(job), out),
            false => self.hold_job(job, out),
        }
    }

    /// Starts a submitted job once it is accepted: gives it its number, saves the journal, tells the host and begins to load the inputs.
    fn start_job(&mut self, at: Time, job: Job, out: &mut impl Outbox<Coordinator>) {
        let (id, submitted_at) = self.accepted_job_id_and_time(at);
        // With replicated coordinators the job survives a crash, so the journal must not report it as lost.
        let running = (self.replication.role == CoordinatorRole::Alone).then_some(id);
        self.journal = Journal { jobs: id.0, running, died: None, ..self.journal };
        self.save_journal(out);
        out.output(Output::Accepted { job: id });
        // Requests that are still open belong to the previous job.
        self.calls.clear();
        let (splits, is_chained) = (job.map_tasks(), chain::first_job(&job.spec().app).is_some());
        // 0 is the number of earlier attempts, so each task's attempts are numbered from 1.
        let view = &mut self.job.insert(TaskTable::new(id, job, 0, submitted_at)).view;
        if is_chained {
            (view.loaded, view.stage) = (splits, Stage::Map);
            #[cfg(splitbrain_unstable)]
            self.calls.send(
                Rpc::File(self.config.store, FileRequest::RemoveIntermediate { job: JobId(id.0 - 1) }),
                &self.config,
                out,
            );
        } else {
            #[cfg(splitbrain_unstable)]
            self.place_replicas(out);
            (0..splits)
                .for_each(|split| self.create_split(FileName { job: id, file: File::Split(split) }, out));
        }
    }

    /// Asks the shared file system to create the file of an input.
    fn create_split(&mut self, file: FileName, out: &mut impl Outbox<Coordinator>) {
        // Without `truncate`, a late copy of this request cannot empty a file that is being loaded.
        let request = FileRequest::Create { files: Rc::from([file]), truncate: false };
        self.calls.send(Rpc::File(self.config.store, request), &self.config, out);
    }

    /// Handles the shared file system's answer to the request `call`: sends the next piece of the input that is being loaded.
    fn handle_file_reply(
        &mut self,
        at: Time,
        call: Call,
        outcome: &FileOutcome,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let Some(Rpc::File(_, request)) = self.calls.get(call).cloned() else {
            out.note(Note::AnswerStale);
            return;
        };
        self.calls.close(call, &self.config, out);
        match (request, outcome) {
            (FileRequest::Create { files, .. }, FileOutcome::Done) => {
                files.iter().for_each(|&file| self.load_next_chunk(at, file, 0, out));
            }
            (FileRequest::Append { file, chunk, .. }, FileOutcome::Done) => {
                self.load_next_chunk(at, file, chunk + 1, out);
            }
            // The store no longer has the chunks that it acknowledged, because its disk was wiped: load the file from its
            // start.
            (FileRequest::Append { file, .. }, _) => self.create_split(file, out),
            (FileRequest::RemoveTemporary { .. }, _) => self.continue_chain(at, out),
            _ => {}
        }
    }

    /// Sends the piece number `chunk` of a split to the store, which already has the pieces before it. If there is no such piece, counts
    /// the split as loaded, and after the last split proposes `Event::Loaded`.
    fn load_next_chunk(&mut self, at: Time, file: FileName, chunk: u32, out: &mut impl Outbox<Coordinator>) {
        let Some(job) = self.job.as_mut().filter(|job| job.view.id == file.job) else { return };
        let File::Split(split) = file.file else { return };
        let text = job.view.job.input(split).and_then(|input| input.text.as_ref());
        if let Some(bytes) = text.and_then(|text| text.piece(chunk, self.config.chunk)) {
            let request = FileRequest::Append { file, chunk, bytes };
            self.calls.send(Rpc::File(self.config.store, request), &self.config, out);
            return;
        }
        job.view.loaded += 1;
        if job.view.loaded == job.view.job.map_tasks() && job.view.stage == Stage::Loading {
            self.propose(at, Event::Loaded, out);
        }
    }

    /// Applies a proposed event that now counts: a new job, loaded inputs, a completed task, lost output or a failure. Events that arrive
    /// after the end of their job change nothing.
    fn apply_event(&mut self, at: Time, event: Event, out: &mut impl Outbox<Coordinator>) {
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

    fn save_journal(&self, out: &mut impl Outbox<Coordinator>) {
        out.write([FileOp::Put(JournalFile, self.journal)].into());
    }
}

/// Handing out tasks.
impl Coordinator {
    /// Answers a worker's request for a task. A repeated request gets no second task, and an older one is ignored.
    fn handle_task_request(&mut self, at: Time, slot: Slot, call: Call, out: &mut impl Outbox<Coordinator>) {
        let answer = match self.answered.get(&slot) {
            // A `Call` identifies a request, and a worker's later requests have greater ones, even after its restart.
            Some((last, _)) if call < *last => {
                out.note(Note::AskStale);
                return;
            }
            Some((last, answer)) if call == *last => {
                out.note(Note::AskRepeated);
                self.repeat_answer(slot.worker, answer)
            }
            _ => {
                #[cfg(splitbrain_unstable)]
                self.end_abandoned_attempt(slot, call);
                self.assign_task(at, slot, out)
            }
        };
        #[cfg(splitbrain_unstable)]
        self.record_long_poll(at, slot, call, &answer);
        self.answered.insert(slot, (call, answer.clone()));
        out.send(slot.worker, Message::Answer { call, answer });
    }

    /// Returns the answer to a worker's repeated request: the earlier `answer`, or `Wait` if the attempt in it is no longer in progress.
    fn repeat_answer(&self, worker: NodeId, answer: &Answer) -> Answer {
        let Answer::Run(assignment) = answer else { return answer.clone() };
        let job = self.job.as_ref().filter(|job| job.view.id == assignment.job);
        let waited_for = |job: &TaskTable| job.is_in_progress(assignment.task, worker, assignment.attempt);
        if job.is_some_and(waited_for) { answer.clone() } else { Answer::Wait }
    }

    /// Assigns an idle task to a worker, or else a backup attempt. If there is neither, the worker is told to wait.
    fn assign_task(&mut self, at: Time, slot: Slot, out: &mut impl Outbox<Coordinator>) -> Answer {
        let task = self.choose_task(at, slot);
        let Some(job) = self.job.as_mut().filter(|job| job.view.is_running()) else { return Answer::NoJob };
        let Some(assignment) = task.and_then(|task| job.assign(task, slot.worker, at, &self.config)) else {
            return Answer::Wait;
        };
        if assignment.backup {
            out.note(Note::BackedUp);
        }
        set_task_timer(job, at, self.config.rules, out);
        #[cfg(splitbrain_unstable)]
        match slot.for_reduce {
            true => self.send_map_outputs(slot.worker, out),
            false => self.note_locality(slot.worker, assignment.task, out),
        }
        Answer::Run(assignment)
    }

    /// Returns the task that a slot would get now.
    fn choose_task(&self, at: Time, slot: Slot) -> Option<TaskId> {
        let job = self.job.as_ref().filter(|job| job.view.is_running())?;
        match slot.for_reduce {
            #[cfg(splitbrain_unstable)]
            true => self.choose_reduce(job, at, slot.worker),
            #[cfg(splitbrain_unstable)]
            false if self.config.is_paper() => self.choose_map(job, at, slot.worker),
            _ => job
                .next_idle_task(self.config.rules)
                .or_else(|| job.next_backup_task(slot.worker, None, at, &self.config)),
        }
    }

    /// Handles the timeout of a task (§3.3; ten seconds in MIT's lab): the task becomes idle again. The slow worker may still
    /// finish; the first attempt that finishes completes the task.
    fn handle_task_timeout(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        let Some(job) = &mut self.job else { return };
        // Record that the timer is no longer set, so that `set_task_timer` can set it again.
        job.disarm_timer();
        if !self.config.rules.has(Rule::ReissueAfterTimeout) {
            return;
        }
        // The timer decides, not the clock: a user can make the timer run out early, and then the oldest attempt loses its
        // task. If the next attempt has also reached its timeout, the timer is armed with a delay of zero.
        // `time_out_oldest_attempt` ends the oldest attempt, and returns false if that attempt had ended already.
        if job.time_out_oldest_attempt() {
            out.note(Note::Overdue);
        }
        set_task_timer(job, at, self.config.rules, out);
    }

    /// Switches to a new configuration. If it turns timeouts on, the timer is also set for the tasks that are in progress already.
    fn configure(&mut self, at: Time, config: Config, out: &mut impl Outbox<Coordinator>) {
        self.config = config;
        if let Some(job) = self.job.as_mut().filter(|job| job.view.is_running()) {
            set_task_timer(job, at, self.config.rules, out);
        }
    }
}

/// Sets the timer for the timeout of the oldest attempt. Does nothing if the timer is set already, if no attempt is in progress, or if the
/// rule `reissue-after-timeout` is off.
fn set_task_timer(job: &mut TaskTable, at: Time, rules: Rules, out: &mut impl Outbox<Coordinator>) {
    if rules.has(Rule::ReissueAfterTimeout)
        // `arm_timer` records that the timer is set, and returns the time until the oldest attempt's timeout.
        && let Some(left) = job.arm_timer(at)
    {
        out.set_timer(Timer::Overdue, (left, left));
    }
}
