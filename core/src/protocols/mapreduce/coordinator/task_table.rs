//! The coordinator's task table (§3.2): which tasks are idle, in progress or completed, and when
//! attempts reach their timeout.
//!
//! The coordinator has one timer for all timeouts; this module only records whether it is armed.

use super::exclusion::Exclusions;
use crate::base::summed::Summed;
use crate::base::time::{Span, Time};
use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::mapreduce::chain;
use crate::protocols::mapreduce::config::{Config, MapOutput};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::interpreter_cache::Engine;
use crate::protocols::mapreduce::job::{Input, Job, JobId, Phase, TaskId};
use crate::protocols::mapreduce::message::{Assignment, Source};
use crate::protocols::mapreduce::rules::{Rule, Rules};
use crate::protocols::mapreduce::script::Failure;
use crate::protocols::mapreduce::view::{JobFailure, JobView, Run, Stage, Task, TaskState};
use alloc::collections::VecDeque;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The state of a job's tasks, with all else that its coordinator needs to run the job.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct TaskTable {
    /// The job, and the state of each task. Checkers and the page see this part.
    pub(super) view: JobView,
    /// The next job of the chain, once this one is done.
    pub(super) next_job: Option<Job>,
    /// The idle tasks, maps first.
    pub(super) idle: Tree<TaskId, ()>,
    pub(super) in_progress: Tree<TaskId, ()>,
    /// The timeout, task and number of each attempt, earliest first. An attempt that has already ended is
    /// skipped when its turn comes.
    deadlines: VecDeque<(Time, TaskId, u32)>,
    /// True if the timer for the first timeout is armed.
    is_timer_armed: bool,
    /// The workers of attempts that have passed their timeout. If such an attempt fails, the failure still
    /// counts.
    timed_out: Tree<(TaskId, u32), NodeId>,
    /// The attempts that completed a map whose output was then lost.
    lost_attempts: Tree<(TaskId, u32), ()>,
    /// The tasks whose counters have been added to the job's.
    counted: Tree<TaskId, ()>,
    /// How often the program failed on each record, by task and index of the record.
    record_failures: Tree<(TaskId, u32), u32>,
    /// The records to leave out of each task.
    skip: Tree<TaskId, Rc<[u32]>>,
    /// Where the output of each map is. Messages share this list, so a change copies it if one is still in use.
    sources: Rc<[Option<Source>]>,
    /// No map from this number on has been completed.
    pub(super) sources_end: u32,
    pub(super) exclusions: Exclusions,
}

impl TaskTable {
    /// Returns a job, submitted at the time `at`, whose tasks are all idle. The first attempt at a task gets
    /// the number `attempts` + 1, so that a coordinator that takes over uses no number twice.
    pub(super) fn new(id: JobId, job: Job, attempts: u32, at: Time) -> TaskTable {
        let idle_task = Task { state: TaskState::Idle, attempts, failures: 0 };
        let mut idle = Tree::new();
        let mut maps = Summed::default();
        let mut reduces = Summed::default();
        for map in 0..job.map_tasks() {
            maps.insert(map, idle_task);
            idle.insert(TaskId::map(map), ());
        }
        for reduce in 0..job.reduce_tasks() {
            reduces.insert(reduce, idle_task);
            idle.insert(TaskId::reduce(reduce), ());
        }
        let sources = (0..job.map_tasks()).map(|_| None).collect();
        let view = JobView {
            id,
            job,
            stage: Stage::Loading,
            loaded: 0,
            maps,
            reduces,
            maps_completed: 0,
            reduces_completed: 0,
            reissued: 0,
            late_reports: 0,
            backups: 0,
            lost: 0,
            counters: Rc::default(),
            failure: None,
            submitted_at: at,
            done_at: None,
        };
        TaskTable {
            view,
            next_job: None,
            idle,
            in_progress: Tree::new(),
            deadlines: VecDeque::new(),
            is_timer_armed: false,
            timed_out: Tree::new(),
            lost_attempts: Tree::new(),
            counted: Tree::new(),
            record_failures: Tree::new(),
            skip: Tree::new(),
            sources,
            sources_end: 0,
            exclusions: Exclusions::default(),
        }
    }

    /// Stores a task's new state, and updates the sets of idle tasks and of tasks in progress.
    fn set_task(&mut self, id: TaskId, task: Task) {
        self.idle.remove(&id);
        self.in_progress.remove(&id);
        match task.state {
            TaskState::Idle => self.idle.insert(id, ()),
            TaskState::InProgress { .. } => self.in_progress.insert(id, ()),
            TaskState::Completed { .. } => {}
        }
        match id.phase {
            Phase::Map => self.view.maps.insert(id.number, task),
            Phase::Reduce => self.view.reduces.insert(id.number, task),
        }
    }

    /// Returns true if this attempt is in progress and has not passed its timeout.
    pub(super) fn is_in_progress(&self, id: TaskId, worker: NodeId, attempt: u32) -> bool {
        let mut runs = self.view.task(id).into_iter().flat_map(Task::runs);
        runs.any(|run| run.attempt == attempt && run.worker == worker)
    }

    /// Returns true if a reported failure of this attempt still counts: the attempt is in progress, or it has
    /// timed out without failing and its task is not completed.
    pub(super) fn accepts_failure(&self, id: TaskId, worker: NodeId, attempt: u32) -> bool {
        let completed = self.view.task(id).is_none_or(|task| task.is_completed());
        let overdue = self.timed_out.get(&(id, attempt)) == Some(&worker);
        self.is_in_progress(id, worker, attempt) || overdue && !completed
    }

    /// Returns the idle task to hand out next; none if no task is idle, or if the job has not reached that
    /// task's stage. A reduce task reads the output of every map, so it waits until all maps are completed.
    pub(super) fn next_idle_task(&self, rules: Rules) -> Option<TaskId> {
        // Maps come first in `idle`, so if the first task may not run, no other may.
        let task = *self.idle.iter().next()?.0;
        self.may_run(task, rules).then_some(task)
    }

    /// Returns true if the job has reached the stage in which this task may be handed out.
    fn may_run(&self, task: TaskId, rules: Rules) -> bool {
        match task.phase {
            // The stages are ordered: `Loading`, `Map`, `Reduce`, `Done`, `Failed`.
            Phase::Map => self.view.stage >= Stage::Map,
            Phase::Reduce => self.view.stage >= Stage::Reduce || !rules.obeys(Rule::ReduceAfterAllMaps),
        }
    }

    /// Returns the task for a backup attempt by this worker (§3.6): the one that another worker has been
    /// working on for longest, if that is long enough and the task has no backup yet. `phase` limits the
    /// choice to maps or to reduce tasks.
    pub(super) fn next_backup_task(
        &self,
        worker: NodeId,
        phase: Option<Phase>,
        at: Time,
        config: &Config,
    ) -> Option<TaskId> {
        // `backup_after` is how long a task must be in progress before it gets a backup; none if backups are
        // off.
        let backup_after = config.backup_after.filter(|_| config.rules.obeys(Rule::BackupTasks))?;

        let candidates = self.in_progress.iter().filter_map(|(&id, ())| {
            let TaskState::InProgress { run, backup: None } = self.view.task(id)?.state else { return None };
            let is_candidate = run.worker != worker
                && at.since(run.since) >= backup_after
                && phase.is_none_or(|phase| phase == id.phase)
                && self.may_run(id, config.rules);
            is_candidate.then_some((run.since, id))
        });
        let (_, oldest) = candidates.min()?;
        Some(oldest)
    }

    /// Starts a new attempt at a task on this worker, records its timeout, and returns the assignment; none
    /// if the job has no such task. If the task is in progress already, the new attempt is its backup.
    pub(super) fn assign(
        &mut self,
        id: TaskId,
        worker: NodeId,
        at: Time,
        config: &Config,
    ) -> Option<Assignment> {
        let task = self.view.task(id)?;
        let attempt = task.attempts.saturating_add(1);
        let run = Run { worker, attempt, since: at };
        let earlier_run = task.runs().next();
        let state = match earlier_run {
            Some(earlier) => TaskState::InProgress { run: earlier, backup: Some(run) },
            None => TaskState::InProgress { run, backup: None },
        };
        self.set_task(id, Task { state, attempts: attempt, ..task });

        // The paper has pings instead of timeouts.
        if !config.is_paper() {
            self.deadlines.push_back((at + config.timeout, id, attempt));
        }
        let is_backup = earlier_run.is_some();
        self.view.backups += u32::from(is_backup);

        // With `MapOutput::Local`, map output stays on the workers' own disks, so a reduce must be told where it
        // is.
        let sources = match (id.phase, config.map_output) {
            (Phase::Reduce, MapOutput::Local) => self.sources(),
            _ => [].into(),
        };
        let job = &self.view.job;
        let input = match id.phase {
            Phase::Map => job.input(id.number).map(|input| Rc::new(Input { text: None, ..input.clone() })),
            Phase::Reduce => None,
        };

        Some(Assignment {
            job: self.view.id,
            recipe: job.recipe_for(id),
            task: id,
            attempt,
            maps: job.map_tasks(),
            reduces: job.reduce_tasks(),
            input,
            sources,
            skip: self.skip.get(&id).cloned().unwrap_or_default(),
            backup: is_backup,
        })
    }

    /// Returns for each map the worker and the attempt that have its output; none for a map that is not
    /// completed.
    pub(super) fn sources(&self) -> Rc<[Option<Source>]> {
        self.sources.clone()
    }

    fn set_source(&mut self, map: u32, source: Option<Source>) {
        Rc::make_mut(&mut self.sources)[map as usize] = source;
        self.sources_end = self.sources_end.max(map + 1);
    }

    /// Removes an attempt from those in progress. Returns true if its task is idle because of that; false if
    /// another attempt still runs, or if this one was not in progress.
    pub(super) fn end_attempt(&mut self, id: TaskId, attempt: u32) -> bool {
        let has_attempt = |task: &Task| task.runs().any(|run| run.attempt == attempt);
        let Some(task) = self.view.task(id).filter(has_attempt) else { return false };
        let other_attempt = task.runs().find(|run| run.attempt != attempt);
        let state = other_attempt.map_or(TaskState::Idle, |run| TaskState::InProgress { run, backup: None });
        self.set_task(id, Task { state, ..task });
        other_attempt.is_none()
    }

    pub(super) fn end_attempts_of(&mut self, worker: NodeId) {
        let in_progress = self.in_progress.clone();
        for (&task, ()) in in_progress.iter() {
            let mut runs = self.view.task(task).into_iter().flat_map(Task::runs);
            if let Some(run) = runs.find(|run| run.worker == worker) {
                self.end_attempt(task, run.attempt);
            }
        }
    }

    /// Handles the timeout of the oldest attempt, and returns true if that attempt was still in progress. Its
    /// task then becomes idle, unless another attempt runs. Otherwise only drops the timeouts of ended
    /// attempts from the front of `deadlines`.
    pub(super) fn time_out_oldest_attempt(&mut self) -> bool {
        let Some((_, id, attempt)) = self.deadlines.pop_front() else { return false };
        if let Some(run) = self.running_attempt(id, attempt) {
            self.timed_out.insert((id, attempt), run.worker);
            let became_idle = self.end_attempt(id, attempt);
            self.view.reissued += u32::from(became_idle);
            return true;
        }
        while self
            .deadlines
            .front()
            .is_some_and(|&(_, id, attempt)| self.running_attempt(id, attempt).is_none())
        {
            self.deadlines.pop_front();
        }
        false
    }

    /// Returns this attempt at the task if it is in progress, on any worker.
    fn running_attempt(&self, id: TaskId, attempt: u32) -> Option<Run> {
        self.view.task(id)?.runs().find(|run| run.attempt == attempt)
    }

    /// Marks the timer as armed and returns the time until the first timeout; none if it was armed already or
    /// no attempt waits. All attempts have equally long timeouts, so the oldest attempt comes first and one
    /// timer is enough.
    pub(super) fn arm_timer(&mut self, at: Time) -> Option<Span> {
        let &(deadline, ..) = self.deadlines.front().filter(|_| !self.is_timer_armed)?;
        self.is_timer_armed = true;
        Some(deadline.since(at))
    }

    /// Marks the timer as not armed. Returns true if it was armed.
    pub(super) fn disarm_timer(&mut self) -> bool {
        core::mem::take(&mut self.is_timer_armed)
    }

    /// Marks a task as completed by this attempt, and adds its counters to the job's. After the last map, the
    /// reduce stage begins.
    pub(super) fn complete(
        &mut self,
        id: TaskId,
        worker: NodeId,
        attempt: u32,
        counters: &Counters,
        rules: Rules,
    ) {
        let Some(task) = self.view.task(id) else { return };
        let state = TaskState::Completed { worker, attempt };
        self.set_task(id, Task { state, attempts: task.attempts.max(attempt), ..task });
        self.add_counters(id, counters, rules);
        match id.phase {
            Phase::Map => {
                self.view.maps_completed += 1;
                self.set_source(id.number, Some(Source { worker, attempt }));
            }
            Phase::Reduce => self.view.reduces_completed += 1,
        }
        if self.view.stage == Stage::Map && self.view.maps_completed >= self.view.job.map_tasks() {
            self.view.stage = Stage::Reduce;
        }
    }

    /// Returns true if all tasks that write output files are completed.
    pub(super) fn has_all_output(&self) -> bool {
        let completed = match self.view.job.last_phase() {
            Phase::Map => self.view.maps_completed,
            Phase::Reduce => self.view.reduces_completed,
        };
        completed >= self.view.job.output_files()
    }

    /// Adds an attempt's counters to the job's, once for each task (§4.9).
    pub(super) fn add_counters(&mut self, id: TaskId, counters: &Counters, rules: Rules) {
        if self.counted.get(&id).is_none() || !rules.obeys(Rule::CountersOnce) {
            self.counted.insert(id, ());
            Rc::make_mut(&mut self.view.counters).merge(counters);
        }
    }

    /// Marks a task's counters as already added, by a coordinator that was in charge before.
    pub(super) fn mark_as_counted(&mut self, id: TaskId) {
        self.counted.insert(id, ());
    }

    /// Makes a completed map idle again, because its output is lost. It must run again before any reduce can
    /// start.
    pub(super) fn reset_lost_map(&mut self, map: u32) {
        let id = TaskId::map(map);
        let Some(task) = self.view.task(id) else { return };
        let TaskState::Completed { attempt, .. } = task.state else { return };
        self.lost_attempts.insert((id, attempt), ());
        self.set_task(id, Task { state: TaskState::Idle, ..task });
        self.set_source(map, None);
        self.view.lost += 1;
        self.view.maps_completed -= 1;
        self.view.stage = Stage::Map;
    }

    pub(super) fn has_lost_output(&self, id: TaskId, attempt: u32) -> bool {
        self.lost_attempts.get(&(id, attempt)).is_some()
    }

    /// Ends an attempt in which the program failed, and counts the failure. Returns `(retries, skips)`.
    /// `retries` is true if the task is tried again, and false if it has failed too often. `skips` is true if
    /// the failed record is left out from now on (§4.6).
    pub(super) fn record_failure(
        &mut self,
        id: TaskId,
        attempt: u32,
        failure: &Failure,
        config: &Config,
    ) -> (bool, bool) {
        self.end_attempt(id, attempt);
        self.timed_out.remove(&(id, attempt));
        let Some(task) = self.view.task(id) else { return (true, false) };
        let failures = task.failures.saturating_add(1);
        self.set_task(id, Task { failures, ..task });
        // If the job may skip bad records, a failure that one record caused never ends the job, however often
        // it happens.
        match failure.record {
            Some(record) if failure.kind.is_of_a_record() && self.view.job.spec().skip_bad_records => {
                (true, self.count_record_failure(id, record, config.rules))
            }
            _ => (failures < config.max_failures.max(1), false),
        }
    }

    /// Counts a failure of the program on one record of a task. From the second failure on, adds the record
    /// to those that later attempts leave out (§4.6), unless that rule is off. Returns true if it added the
    /// record.
    fn count_record_failure(&mut self, id: TaskId, record: u32, rules: Rules) -> bool {
        let times = self.record_failures.get(&(id, record)).map_or(1, |times| times + 1);
        self.record_failures.insert((id, record), times);
        let skips = times > 1 && rules.obeys(Rule::SkipBadRecords);
        if skips {
            let mut skip: Vec<u32> = self.skip.get(&id).map(|skip| skip.to_vec()).unwrap_or_default();
            skip.push(record);
            self.skip.insert(id, skip.into());
        }
        skips
    }

    /// Ends the job, and asks its program for the next one. `failure` says why it failed, if it did.
    pub(super) fn finish(&mut self, at: Time, mut failure: Option<JobFailure>, engine: &Engine) {
        if failure.is_none() {
            match chain::next_job(&self.view.job, self.view.id, &self.view.counters, engine) {
                Ok(next) => self.next_job = next,
                Err(why) => {
                    let task = TaskId { phase: self.view.job.last_phase(), number: 0 };
                    failure = Some(JobFailure { task, failure: why })
                }
            }
        }
        self.view.stage = match failure {
            Some(_) => Stage::Failed,
            None if self.next_job.is_some() => Stage::StepDone,
            None => Stage::Done,
        };
        self.view.failure = failure.map(Rc::new);
        self.view.done_at = Some(at);
    }
}
