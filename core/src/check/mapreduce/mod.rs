//! Checks MapReduce jobs by the views of the nodes, their messages, and the names of the files that
//! are written.
//!
//! When a task counts as completed, its output exists and never changes again (Task Committed Once). The
//! output of a finished job, and everything that its tasks have counted, is equal to that of a [`sequential`]
//! run of the same program (Output Equals Sequential, Counters Equal Sequential). A job fails if and only if
//! its program fails in a sequential run.

pub mod combiner;
mod gathered;
#[doc(hidden)]
pub mod harmless;
pub mod sequential;

use harmless::Harmless;
use sequential::Sequential;

use super::{Property, Verdicts};
use crate::base::fingerprint::fingerprint;
use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::mapreduce::job::{FileName, JobId, Phase, TaskId};
use crate::protocols::mapreduce::message::Message;
use crate::protocols::mapreduce::script::Failure;
use crate::protocols::mapreduce::view::{CoordinatorView, JobView, Stage, StoreView, StoredFile};
use crate::protocols::mapreduce::{Engine, Hash, Job, MapOutput, chain};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::cell::RefCell;

/// The checker for the coordinator and the store of one MapReduce system. Start it at the beginning of a run.
/// It is cheap to clone at any time.
#[derive(Clone, Debug, Default)]
pub struct Checker {
    jobs: Tree<JobId, JobView>,
    /// The latest epoch of a coordinator that has a job.
    epoch: u32,
    /// The last known files.
    store: Option<StoreView>,
    /// Checks that wait until the store is up again.
    postponed: Vec<FileCheck>,
    /// For each finished job, true if its output is correct.
    equal: Tree<JobId, bool>,
    /// The last job whose combiner made only a harmless difference, with an example.
    pub(crate) harmless: Option<(JobId, Harmless, Rc<str>)>,
    /// The results of sequential runs, by the hash of the job. This is only a cache: clones share it, so that
    /// moving on a timeline does not run the same job again.
    sequential: Rc<RefCell<Tree<Hash, Expected>>>,
    /// The last comparison of each job, with the fingerprint of what was compared. Clones share this cache too.
    comparisons: Rc<RefCell<Tree<JobId, (u64, Comparison)>>>,
    engine: Engine,
    map_output: MapOutput,
}

/// How a finished job differs from its sequential run.
#[derive(Clone, Debug, Default)]
struct Comparison {
    wrong_counter: Option<String>,
    wrong_output: Option<String>,
    /// A difference that the combiner has made and that is no violation, with an example.
    harmless: Option<(Harmless, Rc<str>)>,
}

/// The result of a sequential run of a job.
type Expected = Rc<Result<Sequential, Failure>>;

/// A check of files in the store. While the store is down, the check has to wait.
#[derive(Clone, Copy, Debug)]
enum FileCheck {
    /// All files of this completed task exist.
    Task(JobId, TaskId),
    /// The output of this finished job is correct.
    Job(JobId),
}

/// One step of the coordinator, with the state of the store.
#[derive(Clone, Copy, Debug)]
pub(crate) struct CoordinatorStep<'a> {
    /// The message that it handled, if there was one.
    pub heard: Option<&'a Message>,
    /// Its view before; none if it was down.
    pub before: Option<&'a CoordinatorView>,
    /// Its view after; none if it is down.
    pub after: Option<&'a CoordinatorView>,
    /// The shared file system at this moment; none if it is down.
    pub store: Option<&'a StoreView>,
}

impl Checker {
    /// Creates a checker. `engine` runs users' programs for the sequential run, and `map_output` says where map
    /// output is stored.
    pub fn new(engine: Engine, map_output: MapOutput) -> Checker {
        Checker { engine, map_output, ..Checker::default() }
    }

    /// Returns whether the output of this job is equal to that of a sequential run; none before the finished
    /// job was checked. It is not equal if the sequential run fails.
    pub fn output_is_equal(&self, job: JobId) -> Option<bool> {
        self.equal.get(&job).copied()
    }

    /// Returns the jobs as their coordinators last knew them, with their texts.
    pub(crate) fn jobs(&self) -> &Tree<JobId, JobView> {
        &self.jobs
    }

    /// Records the coordinator's job after one step, and checks what changed: a takeover forgets no completed
    /// task, newly completed tasks have their files, and a job that has just finished or failed does the same
    /// in a sequential run.
    pub(crate) fn observe_coordinator(
        &mut self,
        coordinator: NodeId,
        step: CoordinatorStep<'_>,
        verdicts: &mut Verdicts,
    ) {
        let CoordinatorStep { heard, before, after, store } = step;
        let Some(job) = after.and_then(|after| after.job.as_ref()) else { return };
        // A deposed coordinator can go on with its successor's job, or learn only now that it had taken over
        // before that one. It can record nothing, so its table does not count.
        let epoch = after.map_or(0, |after| after.epoch);
        let is_same_job = |known: &JobView| known.submitted_at == job.submitted_at;
        if epoch < self.epoch && self.jobs.get(&job.id).is_some_and(is_same_job) {
            return;
        }
        self.epoch = epoch;
        let before = before.and_then(|before| before.job.as_ref()).filter(|before| before.id == job.id);
        // If a coordinator crashes before a job's number is on disk, the number is given to another job
        // later.
        let known = self.jobs.get(&job.id).filter(|known| is_same_job(known));
        if before.is_none()
            && let Some(known) = known
        {
            Checker::check_takeover(coordinator, known, job, verdicts);
        }
        // A coordinator that has taken over does not have the input texts.
        let with_texts = known
            .map(|known| known.job.clone())
            .or_else(|| self.chained_with_texts(job))
            .unwrap_or_else(|| job.job.clone());
        self.jobs.insert(job.id, JobView { job: with_texts, ..job.clone() });
        // These counts change when a task is completed or its output is lost. Comparing them is cheaper than
        // comparing all tasks.
        let progress_counts = |job: &JobView| (job.maps_completed, job.reduces_completed, job.lost);
        if before.is_none_or(|before| progress_counts(before) != progress_counts(job)) {
            for task in completed_in_step(heard, job) {
                if !before.is_some_and(|before| is_completed(before, task)) {
                    self.check_files(coordinator, FileCheck::Task(job.id, task), store, verdicts);
                }
            }
        }
        if job.stage.has_output() && before.is_none_or(|before| !before.stage.has_output()) {
            self.check_files(coordinator, FileCheck::Job(job.id), store, verdicts);
        }
        if job.stage == Stage::Failed && before.is_none_or(|before| before.stage != Stage::Failed) {
            self.check_failure(coordinator, job.id, verdicts);
        }
    }

    /// Returns a later job of a chain with the texts that it should read; none for any other job.
    fn chained_with_texts(&self, view: &JobView) -> Option<Job> {
        let (first, store) = (self.jobs.get(&chain::first_job(&view.job.spec().app)?)?, self.store.as_ref()?);
        let file =
            |reduce| store.text(chain::previous_output(view.id, reduce)).unwrap_or_default().into_bytes();
        let outputs = chain::previous_outputs(&view.job.spec().app, view.job.reduce_tasks());
        let files: Vec<_> = (0..outputs).map(file).collect();
        Some(chain::with_texts(&view.job, &first.job, &files))
    }

    /// Checks that a step of the store changed no file of a completed task, and runs the checks that waited
    /// for the store to be up. `touched` has the files that the step wrote; after a restart all files are
    /// compared. A view is none while the store is down.
    pub(crate) fn observe_store(
        &mut self,
        store: NodeId,
        touched: impl IntoIterator<Item = FileName>,
        before: Option<&StoreView>,
        after: Option<&StoreView>,
        verdicts: &mut Verdicts,
    ) {
        let Some(after) = after else { return };
        match (before, self.store.take()) {
            (Some(before), _) => {
                for file in touched {
                    self.check_unchanged(store, file, before, after, verdicts);
                }
            }
            // The store has restarted, so its files are compared with those from before the crash.
            (None, Some(before)) => {
                for (&file, _) in before.files.iter() {
                    self.check_unchanged(store, file, &before, after, verdicts);
                }
            }
            (None, None) => {}
        }
        self.store = Some(after.clone());
        for check in core::mem::take(&mut self.postponed) {
            self.check_files(store, check, Some(after), verdicts);
        }
    }

    /// Checks that a coordinator that takes over knows of every completed task. `before` and `after` are the
    /// job around the takeover. Checks nothing if they differ in how much output was lost.
    fn check_takeover(coordinator: NodeId, before: &JobView, after: &JobView, verdicts: &mut Verdicts) {
        // `lost` counts completed maps that had to run again, so a task may rightly have stopped being
        // completed.
        if before.lost != after.lost {
            return;
        }
        if let Some(task) = completed(before).find(|&task| !is_completed(after, task)) {
            verdicts.broken(Property::NoTaskForgotten, &[coordinator], || {
                format!(
                    "{task} of {} was completed, and the coordinator that took over does not know",
                    after.id
                )
            });
        }
    }

    /// Checks that a file of a completed task has not changed.
    fn check_unchanged(
        &self,
        store: NodeId,
        name: FileName,
        before: &StoreView,
        after: &StoreView,
        verdicts: &mut Verdicts,
    ) {
        let Some(job) = self.jobs.get(&name.job) else { return };
        // Inputs and temporary files are no task's committed output, so they are not checked.
        let Some(task) = job.job.task_of(name.file) else { return };
        let (was, is) = (before.files.get(&name), after.files.get(&name));
        // A chain deletes the map output of a job that it has finished, and a late attempt may write it
        // again.
        let is_deleted = self.has_moved_on(job, task) && (was.is_none() || is.is_none());
        if was == is || is_deleted || !is_completed(job, task) {
            return;
        }
        verdicts.broken(Property::TaskCommittedOnce, &[store], || {
            // Describes a file by its size, for the message.
            let describe_size = |file: Option<&StoredFile>| match file {
                Some(file) => format!("{} bytes", file.len()),
                None => "no such file".into(),
            };
            format!(
                "the file {} changed after {task} of {} was completed: it was {} and is {}",
                name.file,
                name.job,
                describe_size(was),
                describe_size(is)
            )
        });
    }

    /// Returns true for a task with intermediate files, if the job's chain has begun the next job.
    fn has_moved_on(&self, job: &JobView, task: TaskId) -> bool {
        let next = self.jobs.get(&JobId(job.id.0.saturating_add(1)));
        task.phase != job.job.last_phase()
            && next.is_some_and(|next| chain::first_job(&next.job.spec().app).is_some())
    }

    /// Does a check of files now, or postpones it if the store is down.
    fn check_files(
        &mut self,
        node: NodeId,
        check: FileCheck,
        store: Option<&StoreView>,
        verdicts: &mut Verdicts,
    ) {
        let Some(store) = store else {
            self.postponed.push(check);
            return;
        };
        match check {
            FileCheck::Task(job, task) => self.check_task(node, job, task, store, verdicts),
            FileCheck::Job(job) => self.check_output(node, job, store, verdicts),
        }
    }

    /// Checks that all files of a completed task exist in the store. Map output that stays on the workers'
    /// own disks is not checked.
    fn check_task(&self, node: NodeId, id: JobId, task: TaskId, store: &StoreView, verdicts: &mut Verdicts) {
        let Some(job) = self.jobs.get(&id) else { return };
        let is_intermediate = task.phase != job.job.last_phase();
        // The output on a worker's disk may be lost before the report arrives. Then the map runs again.
        if is_intermediate && self.map_output == MapOutput::Local || self.has_moved_on(job, task) {
            return;
        }
        // A map task writes one file for each reduce task, and a task of the last phase writes one file.
        let parts = if is_intermediate { job.job.reduce_tasks() } else { 1 };
        let mut names = (0..parts).map(|part| FileName { job: id, file: job.job.file_of(task, part) });
        if let Some(name) = names.find(|name| store.files.get(name).is_none()) {
            verdicts.broken(Property::TaskCommittedOnce, &[node], || {
                format!("{task} of {id} counts as completed, but there is no file {}", name.file)
            });
        }
    }

    /// Checks a failed job: it must fail in a sequential run too. User programs are not checked, because an
    /// interpreter may also stop them for other reasons, such as their running time.
    fn check_failure(&self, node: NodeId, id: JobId, verdicts: &mut Verdicts) {
        // The job as it was submitted: a coordinator that has taken over does not have the input texts.
        let Some(job) = self.jobs.get(&id) else { return };
        // Only a program that a user wrote has source `code`.
        if job.job.spec().app.code().is_none() && self.sequential_result(job).is_ok() {
            verdicts.broken(Property::OutputEqualsSequential, &[node], || {
                format!("{id} has failed, and a sequential run of it does not")
            });
        }
    }

    /// Returns what a sequential run of a job gives. It is cached, except within a chain, whose memory would
    /// grow with each round.
    fn sequential_result(&self, job: &JobView) -> Expected {
        let mut cache = self.sequential.borrow_mut();
        let hash = job.job.hash();
        let run = || Rc::new(sequential::run(&job.job, &self.engine));
        let expected: Expected = cache.get(&hash).cloned().unwrap_or_else(run);
        if !job.stage.is_between_steps() {
            cache.insert(hash, expected.clone());
        }
        expected
    }

    /// Returns the result with which a finished job's sorted `lines` are compared. The second run, for a
    /// program with random numbers, is needed only if the usual one differs.
    fn expected_for(&self, job: &JobView, lines: &[&str]) -> Expected {
        let usual = self.sequential_result(job);
        if matches!(&*usual, Ok(run) if run.lines == lines && run.counters == *job.counters) {
            return usual;
        }
        sequential::run_if_random(&job.job, &self.engine).map_or(usual, |run| Rc::new(Ok(run)))
    }

    /// Checks that a finished job's output lines, in all files together, and its counters are those of a
    /// sequential run. Records the result for `output_is_equal`.
    fn check_output(&mut self, node: NodeId, id: JobId, store: &StoreView, verdicts: &mut Verdicts) {
        let Some(job) = self.jobs.get(&id) else { return };
        let Comparison { wrong_counter, wrong_output, harmless } = self.cached_comparison(job, store);
        let has_wrong_input = chain::first_job(&job.job.spec().app).is_some()
            && self.output_is_equal(JobId(id.0 - 1)) == Some(false);
        self.equal.insert(id, wrong_output.is_none() && !has_wrong_input);

        if let Some((cause, example)) = harmless {
            self.harmless = Some((id, cause, example));
        }
        if let Some(why) = wrong_counter {
            verdicts.broken(Property::CountersEqualSequential, &[node], || why);
        }
        if let Some(why) = wrong_output {
            verdicts.broken(Property::OutputEqualsSequential, &[node], || why);
        }
    }

    /// Compares a finished job with a sequential run, unless the same job was last compared with the same output.
    fn cached_comparison(&self, job: &JobView, store: &StoreView) -> Comparison {
        let files: Vec<_> = store.outputs(job.id).map(|(_, file)| file).collect();
        let compared = fingerprint(&(job.job.hash(), job.stage, &job.counters, &files));
        let cached = self.comparisons.borrow().get(&job.id).filter(|(known, _)| *known == compared).cloned();
        if let Some((_, comparison)) = cached {
            return comparison;
        }

        let comparison = self.compare(job, &files);
        self.comparisons.borrow_mut().insert(job.id, (compared, comparison.clone()));
        comparison
    }

    /// Compares the output files and the counters of a finished job with those of a sequential run.
    fn compare(&self, job: &JobView, files: &[&StoredFile]) -> Comparison {
        let id = job.id;
        let texts: Vec<String> = files.iter().map(|file| file.text()).collect();
        let mut lines: Vec<&str> = texts.iter().flat_map(|text| text.lines()).collect();
        lines.sort_unstable();
        let expected = self.expected_for(job, &lines);
        let (expected, counters) = match &*expected {
            Ok(Sequential { lines, counters }) => (lines, counters),
            Err(failure) => {
                let why = format!("{id} is done, but a sequential run of it fails: {failure}");
                return Comparison { wrong_output: Some(why), ..Comparison::default() };
            }
        };

        let wrong_counter = (job.counters.as_ref() != counters).then(|| {
            let mut names = job.counters.iter().chain(counters.iter()).map(|(name, _)| name);
            let name = names.find(|name| job.counters.get(name) != counters.get(name)).unwrap_or_default();
            let (is, should) = (job.counters.get(name), counters.get(name));
            format!("the counter {name} of {id} is {is}, but a sequential run counts {should}")
        });
        let mut comparison = Comparison { wrong_counter, ..Comparison::default() };
        if lines == *expected {
            return comparison;
        }

        let spec = job.job.spec();
        let may_be_combiner = spec.combine && spec.app.module().is_some() && !job.job.is_map_only();
        let by_combiner = may_be_combiner.then(|| combiner::explain(&job.job, &lines, &self.engine));
        let Some(difference) = by_combiner.flatten() else {
            let difference = describe_difference(&lines, expected);
            let why = format!("the output of {id} differs from a sequential run's at {difference}");
            return Comparison { wrong_output: Some(why), ..comparison };
        };
        // A later job may depend on the order of items, and its sequential run would read the same order.
        match difference.cause.filter(|&cause| cause == Harmless::Rounding || !job.stage.is_between_steps()) {
            Some(cause) => comparison.harmless = Some((cause, difference.text.as_str().into())),
            None => comparison.wrong_output = Some(format!("in {id}, {}", difference.text)),
        }
        comparison
    }
}

/// Returns the completed tasks whose files may need a check after a step. If `heard`, the message that the
/// coordinator handled, is a worker's report, these are the map and the reduce task with its number: a faulty
/// coordinator may count it for the wrong phase. Otherwise they are all completed tasks, because a
/// coordinator may save a report first and count it in a later step.
fn completed_in_step(heard: Option<&Message>, job: &JobView) -> Vec<TaskId> {
    let mut tasks = match heard {
        Some(Message::Report { task: TaskId { number, .. }, .. }) => {
            Vec::from([TaskId::map(*number), TaskId::reduce(*number)])
        }
        _ => completed(job).collect(),
    };
    tasks.retain(|&task| is_completed(job, task));
    tasks
}

fn completed(job: &JobView) -> impl Iterator<Item = TaskId> {
    [Phase::Map, Phase::Reduce].into_iter().flat_map(|phase| {
        let tasks = job.tasks(phase).iter().filter(|(_, task)| task.is_completed());
        tasks.map(move |(&number, _)| TaskId { phase, number })
    })
}

fn is_completed(job: &JobView, task: TaskId) -> bool {
    job.task(task).is_some_and(|task| task.is_completed())
}

/// Describes the first difference between two sorted outputs by its key: `"and": expected 4, got 3`.
fn describe_difference(lines: &[&str], expected: &[String]) -> String {
    let common = lines.iter().zip(expected).take_while(|(is, should)| is == should).count();
    let lines = lines.iter().skip(common).copied();
    let expected = expected.iter().skip(common).map(String::as_str);
    let extra = lines.clone().next().filter(|&line| expected.clone().all(|other| other != line));
    let missing = expected.clone().next().filter(|&line| lines.clone().all(|other| other != line));

    let line = missing.or(extra).unwrap_or_default();
    let (key, value) = key_and_value(line);
    match missing.and(extra).map(key_and_value) {
        Some((other_key, got)) if other_key == key => format!("\"{key}\": expected {value}, got {got}"),
        _ => {
            let fault = if missing.is_some() { "missing" } else { "extra" };
            format!("\"{key}\": the line \"{line}\" is {fault}")
        }
    }
}

/// Divides a line of output at its first tab, or else at its first space.
fn key_and_value(line: &str) -> (&str, &str) {
    line.split_once('\t').or_else(|| line.split_once(' ')).unwrap_or((line, ""))
}

#[cfg(test)]
mod tests;
