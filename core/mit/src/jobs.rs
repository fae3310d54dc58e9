//! The tester of lab 1. It starts a job and its workers, records what each worker does, and checks the files.

use super::cause::UnmetCondition;
use super::harness::{Harness, Lab, TestResult};
use super::{Options, TEST_TIMEOUT, Test};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;
use splitbrain::base::bytes::Hash;
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::cluster::{Act, AnyNode, Config, monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{
    Activity, FileName, Input, Job, JobId, JobView, Phase, Program, Stage, Store, StoreView, StoredFile,
    TaskId, WorkerView,
};
use splitbrain::sim::{Fault, World};

/// A running test of lab 1.
pub(super) type JobTester = Harness<Lab1>;

/// M: the number of input files of MIT's jobs.
const FILES: usize = 8;

/// R: the number of output files of MIT's jobs.
const REDUCES: u32 = 10;

/// One second. It is used for three things: how often MIT's driver asks the coordinator whether it is done,
/// how much later than the coordinator the workers start, and how long a crashed worker stays down.
const SECOND: Span = Span::secs(1);

/// The number of the test's only job.
const JOB: JobId = JobId(1);

/// What the tester records besides the simulated world.
pub(super) struct Lab1 {
    job: Job,
    computations: Vec<Computation>,
    /// The length and hash of each final file when it was first seen.
    files: BTreeMap<FileName, (u64, Hash)>,
    /// How many completions of tasks the coordinator has counted.
    completed: u64,
    /// The workers that were told, since they last booted, that there is no more work.
    exited: BTreeSet<NodeId>,
    /// The files at the time when the first worker was told that there is no more work.
    files_at_first_exit: Option<StoreView>,
    /// Random numbers for the crash test, which decide before each call of map and reduce whether the worker
    /// crashes or sleeps.
    crash_rng: Option<KeyedRng>,
    draws: u64,
    /// The crashes and restarts to come, by time and then by a serial number.
    planned_faults: BTreeMap<(Time, u64), Act>,
    /// True if checks that MIT's tester does not make are skipped.
    course_only: bool,
    /// The actions to do right after the current step.
    due: Vec<Act>,
}

/// The consecutive calls of map or reduce that a worker makes in one attempt at a task.
pub(super) struct Computation {
    worker: NodeId,
    task: TaskId,
    calls: u64,
    from: Time,
    until: Option<Time>,
}

impl Lab for Lab1 {
    const REPORTS_BYTES: bool = false;

    /// Records the workers' calls and the completed tasks of the last step, and checks the final files that
    /// it wrote.
    fn observe(&mut self, world: &World<AnyNode>) -> Result<(), UnmetCondition> {
        let step = world.last_step();
        let Some(change) = &step.change else { return Ok(()) };
        let node = &change.node;
        // The views before and after the step.
        match change.views() {
            // A worker has crashed.
            (Some(View::Worker(_)), None) => {
                self.exited.remove(node);
                self.record_end_of_work(*node, step.at);
            }
            (before, Some(View::Worker(after))) => {
                let before = if let Some(View::Worker(before)) = before { Some(before) } else { None };
                self.record_worker_change(world, *node, before, after);
            }
            (Some(View::Coordinator(before)), Some(View::Coordinator(after))) => {
                let completed = |job: &Option<JobView>| {
                    job.as_ref().map_or(0, |job| u64::from(job.maps_completed + job.reduces_completed))
                };
                self.completed += completed(&after.job).saturating_sub(completed(&before.job));
            }
            (_, Some(View::Store(after))) => {
                // Of the files that the step wrote, renamed or removed, only final files have a task. Inputs
                // and temporary files have none.
                for name in monitor::touched(step).filter(|name| name.file.task().is_some()) {
                    self.check_final_file(name, after)?;
                }
            }
            _ => {}
        }
        Ok(())
    }

    /// Removes and returns the actions that must be done right after the last step.
    fn due(&mut self) -> Vec<Act> {
        core::mem::take(&mut self.due)
    }

    /// Returns the time of the next planned crash or restart. In this lab these take the place of clients.
    fn next_client(&self) -> Option<Time> {
        self.planned_faults.first_key_value().map(|(&(at, _), _)| at)
    }

    /// Does the next planned crash or restart.
    fn ask_client(harness: &mut JobTester) -> TestResult<()> {
        harness.lab.planned_faults.pop_first().map_or(Ok(()), |(_, act)| harness.act(act))
    }

    /// Returns the number of completed tasks, which the report shows as commits.
    fn commits(&self) -> u64 {
        self.completed
    }

    /// Checks that the coordinator has counted exactly as many completions as there are tasks.
    fn check_at_end(&self) -> Result<(), UnmetCondition> {
        let tasks = u64::from(self.job.map_tasks() + self.job.reduce_tasks());
        if self.completed == tasks || self.course_only {
            Ok(())
        } else {
            Err(format!("{} completions were counted for {tasks} tasks", self.completed).into())
        }
    }
}

/// Recording of what happens in the simulated world.
impl Lab1 {
    /// Records that a worker begins or stops to compute, or is told that there is no more work.
    fn record_worker_change(
        &mut self,
        world: &World<AnyNode>,
        node: NodeId,
        before: Option<&WorkerView>,
        after: &WorkerView,
    ) {
        let is_working = |view: &WorkerView| matches!(view.activity, Activity::Working { .. });
        if before.is_some_and(is_working) && !is_working(after) {
            self.record_end_of_work(node, world.now());
        }
        // The worker begins to compute. It calls map or reduce once for each of the `records` (or keys) in
        // its input.
        if let Activity::Working { records: calls, .. } = after.activity
            && !before.is_some_and(is_working)
            && let Some(attempt) = &after.attempt
        {
            let (task, from) = (attempt.task, world.now());
            self.computations.push(Computation { worker: node, task, calls, from, until: None });
            self.draw_crash_or_sleep(node, calls, from);
        }
        // A worker rests after it was told that no job is running.
        if after.activity == Activity::WaitingForJob {
            self.exited.insert(node);
            if self.files_at_first_exit.is_none() {
                self.files_at_first_exit = Some(files(world).cloned().unwrap_or_default());
            }
        }
    }

    /// Records the end of a worker's latest computation, unless it has ended before.
    fn record_end_of_work(&mut self, node: NodeId, at: Time) {
        let last = self.computations.iter_mut().rev().find(|work| work.worker == node);
        if let Some(work) = last {
            work.until = work.until.or(Some(at));
        }
    }

    /// Checks that a final file never changes. A file must be complete when it appears, and every attempt
    /// must write the same contents.
    fn check_final_file(&mut self, name: FileName, store: &StoreView) -> Result<(), String> {
        let Some(file) = store.files.get(&name) else { return Ok(()) };
        let current = (file.len(), file.hash());
        let first_seen = *self.files.entry(name).or_insert(current);
        if first_seen == current || self.course_only {
            Ok(())
        } else {
            Err(format!("{} was seen with {} bytes, and is seen with {}", name.file, first_seen.0, current.0))
        }
    }

    /// Does what MIT's `crash` application does. Before each call, the worker's process exits with a
    /// probability of 0.33, or sleeps for up to ten seconds, also with a probability of 0.33.
    fn draw_crash_or_sleep(&mut self, node: NodeId, calls: u64, now: Time) {
        let Some(crash_rng) = self.crash_rng else { return };
        let mut slept = Span::ZERO;
        for _ in 0..calls {
            self.draws += 1;
            let call_chance = crash_rng.key(self.draws);
            match call_chance.key(1).below(1_000) {
                0..330 => {
                    self.plan_fault(now + slept, Fault::Crash { node });
                    self.plan_fault(now + slept + SECOND, Fault::Restart { node });
                    break;
                }
                330..660 => slept = slept + Span::millis(u64::from(call_chance.key(2).below(10_000))),
                _ => {}
            }
        }
        if slept > Span::ZERO {
            // A worker finishes its computation when its timer "work" runs out, so a sleep is a delay of that
            // timer.
            self.due.push(Fault::Postpone { node, timer: "work".into(), by: slept }.into());
        }
    }

    fn plan_fault(&mut self, at: Time, fault: Fault) {
        self.draws += 1;
        self.planned_faults.insert((at, self.draws), fault.into());
    }
}

/// The steps of a test.
impl JobTester {
    /// Creates a world with this number of workers, and a job that runs this program on the chapters in
    /// `options`. Random numbers depend on `seed` and on `position`, the test's position among all tests.
    pub(super) fn new(
        test: &Test,
        (workers, program): (u16, Program),
        position: u64,
        seed: u64,
        options: &Options,
    ) -> Result<JobTester, String> {
        let config = Config { servers: 1, clients: 0, workers, ..Config::default() };
        // `key` derives a separate source of random numbers. Key 1 of this test is taken by the tester's
        // other draws.
        let crash_rng = (program == Program::Crash).then(|| KeyedRng::new(seed).key(position).key(2));
        let job = Job::new(program, REDUCES, inputs(test, &options.chapters)?);
        let lab = Lab1 {
            job,
            computations: Vec::new(),
            files: BTreeMap::new(),
            completed: 0,
            exited: BTreeSet::new(),
            files_at_first_exit: None,
            crash_rng,
            draws: 0,
            planned_faults: BTreeMap::new(),
            course_only: options.course_only,
            due: Vec::new(),
        };
        Harness::open(config, position, seed, options.into(), lab)
    }

    /// Submits the job. The workers in `0..workers` start a second later.
    pub(super) fn begin(&mut self, workers: usize) -> TestResult<()> {
        self.settle()?;
        // The world begins with all workers running. Stop them, so that `start` decides when each begins.
        for node in self.config().roster().workers() {
            self.act(Fault::Crash { node })?;
        }
        self.act(Act::Submit { job: self.lab.job.clone() })?;
        self.sleep(SECOND)?;
        self.start(0..workers)
    }

    pub(super) fn start(&mut self, workers: Range<usize>) -> TestResult<()> {
        let all = self.config().roster().workers();
        let mut these = all.skip(workers.start).take(workers.len());
        these.try_for_each(|node| self.act(Fault::Restart { node }))
    }

    /// Asks the coordinator every second whether the job is done. Its process exits a second after it has
    /// said so. Then checks the output.
    pub(super) fn until_done(&mut self) -> TestResult<()> {
        while !self.is_done() {
            self.expect(self.now() < Time::ZERO + TEST_TIMEOUT, || {
                "the job was not done after 120 s".into()
            })?;
            self.sleep(SECOND)?;
            let stage = self.job().map(|job| job.stage);
            // The last call of `open_page_here` counts, so the page opens the run late in the map phase.
            if stage == Some(Stage::Map) || self.lab.computations.len() == 1 {
                self.open_page_here();
            }
        }
        self.sleep(SECOND)?;
        let equal = self.monitor().output_is_equal(JOB);
        self.expect(equal == Some(true), || "the output is not that of a sequential run".into())?;
        let files_then = self.lab.files_at_first_exit.as_ref();
        let early = files_then.is_some_and(|files| !files.outputs(JOB).eq(self.outputs()));
        self.expect(!early, || "a worker was told that there is no more to do before the job was done".into())
    }

    /// Checks that every running worker was told that there is no more work. At that point MIT's worker
    /// processes exit.
    pub(super) fn check_all_exited(&self) -> TestResult<()> {
        let roster = self.config().roster();
        let runs = |node: NodeId| self.world().view(node).is_some();
        let not_exited = roster.workers().find(|&node| runs(node) && !self.lab.exited.contains(&node));
        match not_exited {
            None => Ok(()),
            Some(node) => {
                self.fail(|| format!("{} was not told that there is no more to do", roster.name(node)))
            }
        }
    }
}

/// What a test can observe.
impl JobTester {
    /// Returns the job as the coordinator in charge sees it.
    fn job(&self) -> Option<&JobView> {
        coordinator(self.world(), in_charge(self.world(), self.config().roster())?)?.job.as_ref()
    }

    /// Returns true if the job is done, like the lab's `Done()`.
    fn is_done(&self) -> bool {
        self.job().is_some_and(|job| job.stage == Stage::Done)
    }

    /// Returns true if at least one worker was told that there is no more work.
    pub(super) fn has_any_exited(&self) -> bool {
        self.lab.files_at_first_exit.is_some()
    }

    /// Returns the job's output files with their names; nothing while the shared file system is down.
    fn outputs(&self) -> impl Iterator<Item = (FileName, &StoredFile)> {
        files(self.world()).into_iter().flat_map(|files| files.outputs(JOB))
    }

    pub(super) fn lines(&self) -> Vec<String> {
        let texts = self.outputs().map(|(_, file)| file.text());
        texts.flat_map(|text| text.lines().map(String::from).collect::<Vec<_>>()).collect()
    }

    /// Returns how many attempts at tasks of a phase have begun to call map or reduce.
    pub(super) fn executions(&self, phase: Phase) -> usize {
        self.computations(phase).count()
    }

    /// Returns how many different workers have executed tasks of a phase.
    pub(super) fn executors(&self, phase: Phase) -> usize {
        self.computations(phase).map(|work| work.worker).collect::<BTreeSet<_>>().len()
    }

    /// Returns how many calls of a phase began while another worker was also executing one. MIT's tester
    /// detects this with marker files that exist during a call.
    pub(super) fn overlapping_calls(&self, phase: Phase) -> usize {
        let calls = self.computations(phase).flat_map(|work| {
            let call_duration = work.until(self.now()).since(work.from).0 / work.calls.max(1);
            (0..work.calls).map(move |call| (work.worker, work.from + Span(call_duration * call)))
        });
        let overlaps_another = |&(worker, at): &(NodeId, Time)| {
            self.computations(phase).any(|other| {
                other.worker != worker && other.calls > 0 && other.from <= at && at < other.until(self.now())
            })
        };
        calls.filter(overlaps_another).count()
    }

    /// Returns the recorded computations of a phase.
    fn computations(&self, phase: Phase) -> impl Iterator<Item = &Computation> {
        self.lab.computations.iter().filter(move |work| work.task.phase == phase)
    }
}

impl Computation {
    /// Returns when the computation ended, or `now` if it still goes on.
    fn until(&self, now: Time) -> Time {
        self.until.unwrap_or(now)
    }
}

/// Returns the files in the shared file system, or `None` while the store is down.
fn files(world: &World<AnyNode>) -> Option<&StoreView> {
    world.ids().find_map(|node| world.view(node)?.of::<Store>())
}

/// Returns the eight input files, `moby-1` to `moby-8`. They contain the chapters in order and have about the
/// same size.
fn inputs(test: &Test, chapters: &[String]) -> Result<Vec<Input>, String> {
    if chapters.is_empty() {
        return Err(format!("`{}` counts words of Moby Dick, and its chapters are not here", test.name));
    }
    let bytes: usize = chapters.iter().map(String::len).sum();
    let mut files: Vec<String> = (0..FILES).map(|_| String::new()).collect();
    let mut before = 0;
    for chapter in chapters {
        // Put a chapter into the file in whose range its middle lies.
        let file = (before + chapter.len() / 2) * FILES / bytes.max(1);
        if let Some(file) = files.get_mut(file.min(FILES - 1)) {
            file.push_str(chapter);
            file.push('\n');
        }
        before += chapter.len();
    }
    Ok((1..)
        .zip(&files)
        .map(|(number, text): (u32, _)| Input::new(&format!("moby-{number}"), text))
        .collect())
}
