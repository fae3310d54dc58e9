//! The methods of [`Playground`] for MapReduce jobs.

use crate::javascript::convert::{from_js, text, to_js, whole_number};
use crate::javascript::error::Code;
use crate::mapreduce::interpreter::engine;
use crate::mapreduce::job::{self, latest_job};
use crate::playground::{JsResult, Playground};
use crate::run::Run;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::cluster::Config;
use splitbrain::cluster::attempts::End;
use splitbrain::cluster::nodes::{AnyNode, View};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::script::{Call, Failure};
use splitbrain::protocols::mapreduce::{self, File, FileName, JobView, Phase, StoreView, local};
use splitbrain::protocols::mapreduce::{Engine, JobError};
use splitbrain::sim::World;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen]
impl Playground {
    /// Checks that a user's MapReduce program in JavaScript loads and has its functions, without running a
    /// job. Returns the problem, or undefined if there is none.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = checkScript, unchecked_return_type = "ScriptProblem | undefined")]
    pub fn check_script(&self, #[wasm_bindgen(unchecked_param_type = "string")] code: &JsValue) -> JsResult {
        let code = mapreduce::Bytes::from(text("a program", code)?.as_str());
        // `engine()` runs users' programs in the page's JavaScript interpreter.
        match engine().ask(&code, &Call::Check) {
            Ok(_) => Ok(JsValue::UNDEFINED),
            Err(Failure { message, line, column, .. }) => to_js(&ScriptProblem { message, line, column }),
        }
    }

    /// Tries a job sequentially, without a cluster, to find errors before it is submitted. Returns the
    /// problem of its program, or undefined if there is none. A failure on a single record is not reported if
    /// the job skips bad records. Throws if the job's size is not allowed.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = tryJob, unchecked_return_type = "ScriptProblem | undefined")]
    pub fn try_job(&self, #[wasm_bindgen(unchecked_param_type = "JobInput")] job: &JsValue) -> JsResult {
        let input: job::JobInput = from_js("a job", job)?;
        let skips_bad_records = input.skip_bad_records;
        let job = input.job();
        check_size(&job)?;
        match local::run(&job, &engine()) {
            Err(Failure { kind, message, line, column, .. })
                if !(skips_bad_records && kind.is_of_a_record()) =>
            {
                to_js(&ScriptProblem { message, line, column })
            }
            _ => Ok(JsValue::UNDEFINED),
        }
    }

    /// Runs a job sequentially, without a cluster. Returns the lines of its output.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = runLocally)]
    pub fn run_locally(
        #[wasm_bindgen(unchecked_param_type = "JobInput")] job: &JsValue,
    ) -> Result<String, JsError> {
        let input: job::JobInput = from_js("a job", job)?;
        let (job, engine) = (input.job(), engine());
        job.check(&engine).map_err(|error| Code::InvalidArgument.because(error.to_string()))?;
        let local = local::run(&job, &engine)
            .map_err(|failure| Code::InvalidArgument.because(failure.to_string()))?;
        Ok(local.outputs.iter().map(|file| file.text().into_owned()).collect())
    }

    /// Estimates a `taskTimeout` for a job on the healthy workers of a cluster: a multiple of 10 s, and at
    /// most an hour. The estimate assumes that the maps emit five times their input.
    #[wasm_bindgen(js_name = taskTimeout, unchecked_return_type = "Micros")]
    pub fn task_timeout(
        #[wasm_bindgen(unchecked_param_type = "Partial<Config>")] config: &JsValue,
        #[wasm_bindgen(js_name = splitBytes, unchecked_param_type = "number[]")] split_bytes: &JsValue,
        #[wasm_bindgen(js_name = reduceTasks, unchecked_param_type = "number")] reduce_tasks: &JsValue,
    ) -> JsResult {
        let config: Config = from_js("a config", config)?;
        let splits: Vec<u32> = from_js("the sizes of splits", split_bytes)?;
        let reduce_tasks =
            u32::try_from(whole_number("a number of reduce tasks", reduce_tasks)?).unwrap_or(u32::MAX);
        to_js(&config.task_timeout_for(&splits, reduce_tasks).0)
    }

    /// Submits a MapReduce job at the present moment.
    #[wasm_bindgen(unchecked_return_type = "Moment")]
    pub fn submit(&mut self, #[wasm_bindgen(unchecked_param_type = "JobInput")] job: &JsValue) -> JsResult {
        let input: job::JobInput = from_js("a job", job)?;
        to_js(&self.run.submit(&input)?)
    }

    /// Returns the output of the last job, or undefined if the job is not done.
    #[wasm_bindgen(js_name = jobOutput, unchecked_return_type = "JobOutput | undefined")]
    pub fn job_output(&self) -> JsResult {
        output(&self.run).map_or(Ok(JsValue::UNDEFINED), |output| to_js(&output))
    }

    /// Returns the attempts at the tasks of the last job, in the order in which they began. Only the last
    /// 4,096 attempts are kept.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "Attempt[]")]
    pub fn attempts(&self) -> JsResult {
        to_js(&attempts(&self.run))
    }

    /// Returns all files in the shared file system and on the workers' disks, except for the inputs.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "StoredFile[]")]
    pub fn files(&self) -> JsResult {
        to_js(&files(&self.run))
    }

    /// Returns up to `count` bytes of the file `name` on the disk of the node `at` as text, starting with
    /// byte `from`. Returns an empty text if the file does not exist.
    #[cfg(feature = "page")]
    pub fn file(
        &self,
        #[wasm_bindgen(unchecked_param_type = "NodeId | string")] at: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] name: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] from: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] count: &JsValue,
    ) -> Result<String, JsError> {
        let at = match at.as_string() {
            Some(name) => self.names().node(&name)?,
            // A number that is too large becomes that of a node that does not exist, so the result is an
            // empty text.
            None => NodeId(u16::try_from(whole_number("a node", at)?).unwrap_or(u16::MAX)),
        };
        let (from, count) =
            (whole_number("a place in a file", from)?, whole_number("a number of bytes", count)?);
        Ok(file(&self.run, at, &text("a file's name", name)?, from, count))
    }
}

/// Fails if a job has a wrong number of reduce tasks, or too many intermediate files.
pub fn check_size(job: &mapreduce::Job) -> Result<(), JsError> {
    // The default engine has no interpreter, so this check does not run the program.
    match job.check(&Engine::default()) {
        Err(size @ (JobError::ReduceTasks(_) | JobError::Files(_))) => {
            Err(Code::InvalidArgument.because(size.to_string()).into())
        }
        _ => Ok(()),
    }
}

/// An attempt at a task, with its result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Attempt {
    /// The task's phase.
    #[tsify(type = "\"map\" | \"reduce\"")]
    pub phase: Phase,
    /// The task's number, from 0.
    pub number: u32,
    /// The number of the attempt.
    pub attempt: u32,
    /// The worker that made it.
    pub worker: NodeId,
    /// True if another worker was working on the task when this attempt began.
    pub backup: bool,
    /// The time at which the attempt began.
    pub from: Micros,
    /// The time at which the worker finished the attempt or crashed.
    pub to: Option<Micros>,
    /// The time at which the attempt timed out.
    pub overdue_at: Option<Micros>,
    /// The result of the attempt.
    #[tsify(type = "\"running\" | \"committed\" | \"late\" | \"failed\" | \"crashed\" | \"lost\"")]
    pub end: End,
    /// The reason for the result, if there is more to say.
    pub note: String,
}

/// A problem in a program that the user wrote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ScriptProblem {
    /// A sentence that says what is wrong.
    pub message: String,
    /// The line, from 1, if it is known.
    pub line: Option<u32>,
    /// The column, from 1, if it is known.
    pub column: Option<u32>,
}

/// A file that can be read.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct StoredFile {
    /// The name, for example `job-1/mr-3-7`.
    pub name: String,
    /// The node on whose disk it is.
    pub at: NodeId,
    /// The length in bytes.
    pub bytes: u64,
}

/// The output of a job.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct JobOutput {
    /// The output files, in order.
    pub files: Vec<OutputFile>,
    /// The number of lines in all files.
    pub lines: u64,
    /// True if the output equals that of a sequential run.
    pub equal: bool,
}

/// An output file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct OutputFile {
    /// The name, for example `mr-out-3`.
    pub name: String,
    /// The contents.
    pub text: String,
}

/// Returns the attempts at the tasks of the last job, in the order in which they began.
fn attempts(run: &Run) -> Vec<Attempt> {
    let all = run.timeline().system().attempts().iter();
    all.map(|attempt| Attempt {
        phase: attempt.task.phase,
        number: attempt.task.number,
        attempt: attempt.attempt,
        worker: attempt.worker,
        backup: attempt.backup,
        from: attempt.from.0,
        to: attempt.to.map(|at| at.0),
        overdue_at: attempt.overdue_at.map(|at| at.0),
        end: attempt.end,
        note: attempt.why.clone(),
    })
    .collect()
}

/// Returns all files in the shared file system and on the workers' disks, except for the inputs.
fn files(run: &Run) -> Vec<StoredFile> {
    let world = run.timeline().world();
    // Yields the node with its disk, or nothing if it has no files to show.
    let node_with_disk = |at: NodeId| disk(world, at).into_iter().map(move |store| (at, store));
    let all = world
        .ids()
        .flat_map(node_with_disk)
        .flat_map(|(at, store)| store.files.iter().map(move |(name, file)| (at, *name, file.len())));
    // A split is an input of the job.
    all.filter(|(_, name, _)| !matches!(name.file, File::Split(_)))
        .map(|(at, name, bytes)| StoredFile { name: name.to_string(), at, bytes })
        .collect()
}

/// Returns up to `count` bytes of a file of the node `at` as text, starting with byte `from`; empty if the
/// file does not exist.
fn file(run: &Run, at: NodeId, name: &str, from: u64, count: u64) -> String {
    let files = disk(run.timeline().world(), at).map(|store| &store.files);
    let found = files.and_then(|files| files.iter().find(|(file_name, _)| file_name.to_string() == name));
    let text = found.map(|(_, file)| file.text()).unwrap_or_default();
    // Moves a byte offset back into the text and to the start of a character.
    let char_boundary =
        |at: u64| text.floor_char_boundary(usize::try_from(at).unwrap_or(usize::MAX).min(text.len()));
    text[char_boundary(from)..char_boundary(from.saturating_add(count))].to_owned()
}

/// Returns the files of the node `at` if it is a worker or the store, which is the shared file system; none
/// for other nodes, and while the node is down.
fn disk(world: &World<AnyNode>, at: NodeId) -> Option<&StoreView> {
    match world.view(at)? {
        View::Store(store) => Some(store),
        View::Worker(worker) => Some(&worker.disk),
        _ => None,
    }
}

/// Returns the output of the last job; none until the job is done and compared with a sequential run, and
/// while the store is down.
fn output(run: &Run) -> Option<JobOutput> {
    let (world, monitor) = (run.timeline().world(), run.timeline().system());
    let view = latest_job(world, monitor.roster())?;
    let equal = job::output_is_equal(view, monitor)?;
    let Some(View::Store(store)) = world.view(monitor.roster().store()?) else { return None };
    let files: Vec<OutputFile> = outputs(store, view).collect();
    let lines = files.iter().map(|file| file.text.lines().count() as u64).sum();
    Some(JobOutput { files, lines, equal })
}

/// Returns the output files of a job with their texts.
fn outputs<'a>(store: &'a StoreView, view: &JobView) -> impl Iterator<Item = OutputFile> + 'a {
    let file = |(name, file): (FileName, &mapreduce::StoredFile)| OutputFile {
        name: name.file.to_string(),
        text: file.text(),
    };
    store.outputs(view.id).map(file)
}
