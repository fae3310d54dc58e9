//! MapReduce as the page shows it: a submitted job, its tasks, the workers and the output.

use crate::javascript::files::with_line_feeds;
use crate::mapreduce::interpreter::engine;
use crate::run::moment::Micros;
use serde::{Deserialize, Serialize};
use splitbrain::cluster::nodes::AnyNode;
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::cluster::{Monitor, Roster};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::script::FailureKind;
use splitbrain::protocols::mapreduce::user_program::Language;
use splitbrain::protocols::mapreduce::{
    self, Activity, File, Hash, Input, JobView, Phase, Program, Records, Spec, Stage, TaskState, WorkerView,
};
use splitbrain::sim::World;
use splitbrain::sim::timeline::System as _;
use std::borrow::Cow;
use std::num::NonZeroU32;
use tsify::Tsify;

/// A job as the page submits it.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct JobInput {
    /// The program. A `script` runs as a `module` in JavaScript that has only its code.
    #[tsify(
        type = "\"word-count\" | \"inverted-index\" | \"sort\" | \"url-frequency\" | \"reverse-links\" \
                | \"map-timing\" | \"reduce-timing\" | \"job-count\" | \"early-exit\" | \"crash\" \
                | { grep: { pattern: string } } | { script: { code: string } } \
                | { module: { code: string; files?: Record<string, string>; params?: Record<string, string>; \
                language?: \"javascript\" | \"python\"; settings?: { name: string; value: string; step?: number }[]; \
                repeatedParams?: Record<string, string[]>; binaryFiles?: Record<string, string>; \
                encodings?: Record<string, string>; revision?: number } }"
    )]
    pub app: Program,
    /// The number of reduce tasks, and so of output files: 1 to 1,000. A module may have 0: each map then
    /// writes an output file. A step whose settings state a number uses that one.
    pub reduce_tasks: u32,
    /// The records that the map function gets: whole inputs, which is the default, or single lines.
    #[serde(default)]
    #[tsify(optional, type = "\"whole\" | \"lines\"")]
    pub records: Records,
    /// True if a map task combines its pairs before it writes them, provided that the program can.
    #[serde(default)]
    #[tsify(optional)]
    pub combine: bool,
    /// True if a record is left out after the program has failed on it twice. If false, repeated failures
    /// make the job fail.
    #[serde(default)]
    #[tsify(optional)]
    pub skip_bad_records: bool,
    /// The inputs. Each input is one map task.
    pub inputs: Vec<InputText>,
}

/// An input of a job.
#[derive(Clone, Debug, PartialEq, Eq, Deserialize, Tsify)]
#[serde(rename_all = "camelCase", deny_unknown_fields)]
pub struct InputText {
    /// The input's name, which is also given to the map function.
    pub name: String,
    /// Its text.
    pub text: String,
    /// True if this text is bundled with the page. A saved run then contains only its hash.
    #[serde(default)]
    #[tsify(optional)]
    pub bundled: bool,
    /// The number of the text's first line in the file `name`, if the text is a part of that file. The
    /// default is 1.
    #[serde(default)]
    #[tsify(optional, type = "number")]
    pub first_line: Option<NonZeroU32>,
}

/// A job that is running or has ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Job {
    /// Its number.
    pub id: u32,
    /// The program's name.
    pub app: &'static str,
    /// The source code, if the user wrote the program.
    pub code: Option<String>,
    /// The language of the code, if the program states it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional, type = "\"javascript\" | \"python\"")]
    pub language: Option<Language>,
    /// The stage that the job has reached. A chain of jobs is done only after its last one.
    #[tsify(type = "\"loading\" | \"map\" | \"reduce\" | \"done\" | \"failed\"")]
    pub phase: Stage,
    /// The number of inputs that are in the shared file system.
    pub loaded: u32,
    /// The map tasks, by number.
    pub maps: Vec<Task>,
    /// The reduce tasks, by number.
    pub reduces: Vec<Task>,
    /// The time at which the job was submitted.
    pub submitted_at: Micros,
    /// The time at which the job ended.
    pub done_at: Option<Micros>,
    /// The number of times that a task became idle again because of a timeout.
    pub reissued: u32,
    /// The number of backup attempts that were started.
    pub backups: u32,
    /// The number of completed maps that ran again because their output was lost.
    pub lost: u32,
    /// The reason why the job failed, if it did.
    pub failure: Option<Failure>,
    /// The counters of the completed tasks.
    pub counters: Vec<Counter>,
    /// True if the output equals that of a sequential run; null until that is known.
    pub equal: Option<bool>,
    /// True if the run may differ on another machine: a program has reached a limit that depends on the
    /// machine, or was not run because there is no interpreter.
    pub unportable: bool,
}

/// The reason why a job failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Failure {
    /// A sentence that says what was wrong.
    pub message: String,
    /// The task that failed.
    pub task: String,
    /// The kind of failure.
    #[tsify(
        type = "\"program\" | \"thrown\" | \"wrong\" | \"fuel\" | \"output\" | \"nondeterministic\" | \"memory\" | \"stack\" | \"unavailable\""
    )]
    pub kind: FailureKind,
    /// The line of the user's program, from 1.
    pub line: Option<u32>,
    /// The column, from 1.
    pub column: Option<u32>,
}

/// A named counter.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Counter {
    /// The name.
    pub name: String,
    /// The count.
    pub value: u64,
}

/// A task.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Task {
    /// Its state.
    #[tsify(type = "\"idle\" | \"running\" | \"done\"")]
    pub state: &'static str,
    /// The worker that works on the task or has completed it.
    pub worker: Option<NodeId>,
    /// The worker that makes a backup attempt.
    pub backup: Option<NodeId>,
    /// The number of the last attempt.
    pub attempt: u32,
    /// The number of times that the program failed in this task.
    pub failures: u32,
    /// The name of its input (for a map) or of its output file (for a reduce).
    pub input: String,
}

/// The state of a worker.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Worker {
    /// The attempt that it is making, if any.
    pub task: Option<Assignment>,
    /// Its present activity in a few words.
    pub activity: String,
    /// The number of attempts that it has finished since it booted.
    pub done: u32,
    /// The computing speed in percent of the usual speed.
    pub speed: u32,
}

/// An attempt at a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Assignment {
    /// The task's phase.
    #[tsify(type = "\"map\" | \"reduce\"")]
    pub phase: Phase,
    /// The task's number, from 0.
    pub number: u32,
    /// The number of the attempt.
    pub attempt: u32,
    /// The time at which the worker received it.
    pub started_at: Micros,
    /// The step that the attempt has reached. The reading of a reduce task is the shuffle.
    #[tsify(type = "\"reading\" | \"computing\" | \"writing\" | \"renaming\" | \"reporting\"")]
    pub stage: &'static str,
}

impl JobInput {
    /// Returns the job as the core takes it. A program gets its language and revision if it states none.
    ///
    /// The texts become what the page makes of a file. That happens here and not in a task, so that a saved
    /// run replays with the texts that it has.
    #[must_use]
    pub fn job(&self) -> mapreduce::Job {
        let inputs = self.inputs.iter().map(InputText::split).collect();
        let JobInput { app, reduce_tasks, records, combine, skip_bad_records, .. } = self;
        let job = mapreduce::Job::from(Spec {
            app: app.clone(),
            records: *records,
            combine: *combine,
            skip_bad_records: *skip_bad_records,
            reduce_tasks: *reduce_tasks,
            inputs,
        });
        with_plain_side_files(job.with_defaults(&engine()))
    }

    /// Returns the hashes of this job's inputs that are bundled with the page. A saved run needs only the
    /// hash of such a text.
    pub(crate) fn bundled(&self) -> impl Iterator<Item = Hash> {
        let bundled = self.inputs.iter().filter(|input| input.bundled);
        bundled.map(|input| mapreduce::Bytes::from(input.text.as_str()).hash())
    }
}

impl InputText {
    fn split(&self) -> Input {
        let first_line = self.first_line.unwrap_or(NonZeroU32::MIN);
        let text = if self.bundled {
            // A saved run finds this text by its hash.
            Cow::Borrowed(self.text.as_str())
        } else if first_line == NonZeroU32::MIN {
            plain_file(&self.text)
        } else {
            with_line_feeds(&self.text)
        };
        Input::split(&self.name, first_line, &text)
    }
}

/// Returns the text of a file without a byte order mark, and with LF as its line ends.
fn plain_file(text: &str) -> Cow<'_, str> {
    with_line_feeds(text.trim_start_matches('\u{feff}'))
}

/// Applies `plain_file` to the side files of a module in JavaScript. Python opens a side file itself, and gets
/// its bytes.
fn with_plain_side_files(job: mapreduce::Job) -> mapreduce::Job {
    let module = job.spec().app.module().filter(|module| module.language != Some(Language::Python));
    let Some(mut module) = module.cloned() else { return job };
    for file in module.files.values_mut() {
        *file = mapreduce::Bytes::from(&*plain_file(&file.text()));
    }
    Spec { app: module.into(), ..job.spec().clone() }.into()
}

/// Returns the job that is running, or the last job that ran; none if the coordinator has no job or is down.
pub(crate) fn job(world: &World<AnyNode>, monitor: &Monitor) -> Option<Job> {
    let view = latest_job(world, monitor.roster())?;
    // Returns the name of the input of the map task with this number.
    let input = |map: u32| view.job.input(map).map_or_else(String::new, |input| String::from(&*input.name));
    let spec = view.job.spec();
    Some(Job {
        id: view.id.0,
        app: spec.app.name(),
        code: spec.app.code().map(|code| code.text().into_owned()),
        language: spec.app.module().and_then(|module| module.language),
        phase: phase(view),
        loaded: view.loaded,
        maps: view.maps.iter().map(|(&number, state)| task(*state, input(number))).collect(),
        reduces: view
            .reduces
            .iter()
            .map(|(&number, state)| task(*state, File::Output(number).to_string()))
            .collect(),
        submitted_at: view.submitted_at.0,
        done_at: view.done_at.filter(|_| !view.stage.is_between_steps()).map(|at| at.0),
        reissued: view.reissued,
        backups: view.backups,
        lost: view.lost,
        failure: view.failure.as_deref().map(|failed| Failure {
            message: failed.failure.message.clone(),
            task: failed.task.to_string(),
            kind: failed.failure.kind,
            line: failed.failure.line,
            column: failed.failure.column,
        }),
        counters: view
            .counters
            .iter()
            .map(|(name, value)| Counter { name: name.to_owned(), value })
            .collect(),
        equal: output_is_equal(view, monitor),
        unportable: !monitor.is_portable(),
    })
}

/// Returns a job's stage. Between two steps of a chain, the last phase lasts until the next job begins.
#[must_use]
pub fn phase(view: &JobView) -> Stage {
    let last_stage = if view.job.is_map_only() { Stage::Map } else { Stage::Reduce };
    if view.stage.is_between_steps() { last_stage } else { view.stage }
}

/// Returns whether the output equals that of a sequential run; none until the job's whole chain is done.
#[must_use]
pub fn output_is_equal(view: &JobView, monitor: &Monitor) -> Option<bool> {
    monitor.output_is_equal(view.id).filter(|_| !view.stage.is_between_steps())
}

pub(crate) fn worker(view: &WorkerView) -> Worker {
    Worker {
        task: view.attempt.as_ref().map(|attempt| Assignment {
            phase: attempt.task.phase,
            number: attempt.task.number,
            attempt: attempt.attempt,
            started_at: view.since.0,
            stage: attempt_stage(view.activity),
        }),
        activity: describe_activity(view.activity),
        done: view.done,
        speed: view.speed,
    }
}

/// Returns the latest job of the coordinator in charge; none if it has no job, if it is down, or if the
/// cluster has no MapReduce.
pub(crate) fn latest_job(world: &World<AnyNode>, roster: Roster) -> Option<&JobView> {
    coordinator(world, in_charge(world, roster)?)?.job.as_ref()
}

/// Converts a task for the page. `input` is the name of a map's input, or of a reduce's output file.
fn task(task: mapreduce::Task, input: String) -> Task {
    let (state, worker, backup) = match task.state {
        TaskState::Idle => ("idle", None, None),
        TaskState::InProgress { run, backup } => {
            ("running", Some(run.worker), backup.map(|backup| backup.worker))
        }
        TaskState::Completed { worker, .. } => ("done", Some(worker), None),
    };
    Task { state, worker, backup, attempt: task.attempts, failures: task.failures, input }
}

/// Names the step that a worker's attempt has reached; `idle` if it makes none.
#[must_use]
pub fn attempt_stage(activity: Activity) -> &'static str {
    match activity {
        Activity::Asking | Activity::Waiting | Activity::WaitingForJob | Activity::Gone => "idle",
        Activity::Reading { .. } => "reading",
        Activity::Working { .. } => "computing",
        Activity::Writing { .. } => "writing",
        Activity::Renaming => "renaming",
        Activity::Reporting => "reporting",
    }
}

/// Describes a worker's activity in a few words.
fn describe_activity(activity: Activity) -> String {
    match activity {
        Activity::Asking => "asks for a task".to_owned(),
        Activity::Waiting => "waits for a task".to_owned(),
        Activity::WaitingForJob => "idle: there is no job".to_owned(),
        Activity::Gone => "has stopped asking".to_owned(),
        Activity::Reading { got, of } => format!("reads, {got} of {of} pieces"),
        Activity::Working { bytes, records: 1 } => format!("computes, {bytes} bytes and 1 record"),
        Activity::Working { bytes, records } => format!("computes, {bytes} bytes and {records} records"),
        Activity::Writing { complete, of } => format!("writes, {complete} of {of} files"),
        Activity::Renaming => "renames its files".to_owned(),
        Activity::Reporting => "reports".to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use serde_json::json;

    #[test]
    fn a_submitted_job_keeps_its_options_and_the_line_numbers_of_its_splits() {
        let submitted = json!({
            "app": "sort",
            "reduceTasks": 3,
            "records": "lines",
            "combine": true,
            "skipBadRecords": true,
            "inputs": [{ "name": "book", "text": "a\nb\n" }, { "name": "book", "text": "c\n", "firstLine": 3 }],
        });
        let job = serde_json::from_value::<JobInput>(submitted).unwrap().job();
        let spec = job.spec();
        assert_eq!((&spec.app, spec.reduce_tasks, spec.records), (&Program::Sort, 3, Records::Lines));
        assert!(spec.combine && spec.skip_bad_records);
        let starts: Vec<_> = spec.inputs.iter().map(|input| (&*input.name, input.first_line.get())).collect();
        assert_eq!(starts, [("book", 1), ("book", 3)]);
    }
}
