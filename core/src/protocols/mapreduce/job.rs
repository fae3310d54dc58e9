//! A MapReduce job, the tasks that it is divided into, and the names of its files.

use super::chain;
use super::interpreter_cache::Engine;
pub use super::program::Phase;
use super::program::Program;
use super::script::{Call, Failure, FailureKind};
use super::user_program::{Language, Module};
use crate::base::bytes::{Bytes, Hash};
use crate::base::fingerprint::fingerprint;
use alloc::borrow::Cow;
use alloc::format;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use core::num::NonZeroU32;
use serde::de::Error;
use serde::ser::SerializeStruct;
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A job as a user submits it: a program, its inputs and the number of reduce tasks. Each input is one split,
/// and so one map task (§3.1). The contents are shared and compared by hash, so a job is cheap to clone and
/// to compare.
#[derive(Clone)]
pub struct Job {
    spec: Rc<Spec>,
    recipe: Rc<Recipe>,
    hash: Hash,
}

/// The part of a job that a worker needs to compute any of its tasks.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Recipe {
    /// The program.
    pub program: Program,
    /// How an input is divided into records for the map function.
    pub records: Records,
    /// True if a map task combines its pairs before it writes them.
    pub combine: bool,
}

/// How an input is divided into records. Each record is one call of the map function.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Records {
    /// The whole input is one record, and its key is the input's name, as in MIT's lab.
    #[default]
    Whole,
    /// Each line of the input is a record, and its key is `input:line`, as in the paper.
    Lines,
}

/// The contents of a job, as a saved run writes them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Spec {
    /// The program.
    pub app: Program,
    /// How an input is divided into records for the map function.
    #[serde(default, skip_serializing_if = "is_default")]
    pub records: Records,
    /// True if a map task combines its pairs before it writes them, provided that the program can (§4.3).
    #[serde(default, skip_serializing_if = "is_default")]
    pub combine: bool,
    /// True if a record is left out after the program has failed on it twice (§4.6). If false, repeated
    /// failures make the job fail.
    #[serde(default, skip_serializing_if = "is_default")]
    pub skip_bad_records: bool,
    /// R: the number of reduce tasks, and so of output files. A module may have 0: see
    /// [`Job::is_map_only`].
    pub reduce_tasks: u32,
    /// The inputs. Their number is M, the number of map tasks.
    pub inputs: Rc<[Input]>,
}

/// An input of a job. A saved run may give only the hash of the text; its reader then has to add the text.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Input {
    /// The name of the file that this input is, or is a part of. The map function gets it.
    pub name: Rc<str>,
    /// The number of its first line in that file.
    pub first_line: NonZeroU32,
    /// The hash of its text.
    pub hash: Hash,
    /// The text, or `None` if only its hash is known.
    pub text: Option<Bytes>,
}

/// The reason why a job is invalid.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum JobError {
    /// No inputs, or more than [`Job::MAX_INPUTS`].
    Inputs(u32),
    /// No reduce tasks for a program that needs some, or more than [`Job::MAX_REDUCE_TASKS`].
    ReduceTasks(u32),
    /// More than [`Job::MAX_FILES`] intermediate files.
    Files(u64),
    /// The name of an input is longer than [`Job::MAX_NAME`] bytes, or contains a line break.
    Name(Rc<str>),
    /// The job without its texts takes this many bytes, more than the [`Job::MAX_RECIPE`] that replicated
    /// coordinators can store.
    Recipe(u64),
    /// The saved run gives only the hash of this input, and its text was not added.
    MissingText(Rc<str>),
    /// The user's program is invalid.
    Program(Failure),
}

impl Recipe {
    /// Returns true if the maps write the output, in a job with this many reduce tasks.
    #[inline]
    pub(super) fn is_map_only(&self, reduces: u32) -> bool {
        self.program.module().is_some() && reduces == 0
    }
}

impl Records {
    /// Divides the contents of an input into the records for the map function, each with a key and a value.
    pub fn of<'a>(self, input: &'a Input, contents: &'a str) -> Vec<(Cow<'a, str>, &'a str)> {
        let name = &*input.name;
        match self {
            Records::Whole => [(Cow::Borrowed(name), contents)].into(),
            Records::Lines => {
                let lines = (u64::from(input.first_line.get())..).zip(contents.lines());
                lines.map(|(number, line)| (Cow::Owned(format!("{name}:{number}")), line)).collect()
            }
        }
    }
}

impl Job {
    /// The largest number of inputs.
    pub const MAX_INPUTS: u32 = 10_000;
    /// The largest number of reduce tasks.
    pub const MAX_REDUCE_TASKS: u32 = 1_000;
    /// The largest number of intermediate files, M times R.
    pub const MAX_FILES: u64 = 1_000_000;
    /// The longest name of an input, in bytes.
    pub const MAX_NAME: u32 = 256;
    /// The largest size of a job without its texts, in bytes of JSON. Replicated coordinators store this as
    /// one value.
    pub const MAX_RECIPE: u64 = 1 << 20;

    /// Creates a job that runs the program `app`, with each input as one record, no combiner and no skipping.
    /// The inputs may lack their texts.
    pub fn new(app: Program, reduce_tasks: u32, inputs: impl IntoIterator<Item = Input>) -> Job {
        let inputs = inputs.into_iter().collect();
        Job::from(Spec {
            app,
            records: Records::Whole,
            combine: false,
            skip_bad_records: false,
            reduce_tasks,
            inputs,
        })
    }

    /// Returns the contents of the job.
    pub fn spec(&self) -> &Spec {
        &self.spec
    }

    /// Returns the part of the job that a worker needs to compute any of its tasks.
    pub fn recipe(&self) -> &Rc<Recipe> {
        &self.recipe
    }

    /// Returns the hash of the whole job. A text is included through its own hash.
    pub fn hash(&self) -> Hash {
        self.hash
    }

    /// Returns the job with `number` in its hash, for a job whose contents do not identify it.
    pub(super) fn numbered(self, number: u32) -> Job {
        Job { hash: Hash(fingerprint(&(self.hash, number))), ..self }
    }

    /// Returns M, the number of map tasks.
    pub fn map_tasks(&self) -> u32 {
        u32::try_from(self.spec.inputs.len()).unwrap_or(u32::MAX)
    }

    /// Returns R, the number of reduce tasks.
    pub fn reduce_tasks(&self) -> u32 {
        self.spec.reduce_tasks
    }

    /// Returns true for a module's job without reduce tasks. It has no shuffle: as in Hadoop, each map
    /// commits an output file in the shared file system.
    #[inline]
    pub fn is_map_only(&self) -> bool {
        self.recipe.is_map_only(self.reduce_tasks())
    }

    /// Returns the phase whose tasks write the output files.
    #[inline]
    pub fn last_phase(&self) -> Phase {
        if self.is_map_only() { Phase::Map } else { Phase::Reduce }
    }

    /// Returns the number of output files: one for each task of the last phase.
    #[inline]
    pub fn output_files(&self) -> u32 {
        if self.is_map_only() { self.map_tasks() } else { self.reduce_tasks() }
    }

    /// Like [`File::of`], but also right for a job without reduce tasks.
    #[inline]
    pub fn file_of(&self, task: TaskId, part: u32) -> File {
        if self.is_map_only() { File::Output(task.number) } else { File::of(task, part) }
    }

    /// Like [`File::task`], but also right for a job without reduce tasks.
    #[inline]
    pub fn task_of(&self, file: File) -> Option<TaskId> {
        match file {
            File::Output(map) if self.is_map_only() => Some(TaskId::map(map)),
            _ => file.task(),
        }
    }

    /// Returns a new job with what its author has left open: the latest revision, and Python as its language if
    /// the interpreter takes it for that. A script becomes a module, because only a module has a revision. Do not
    /// call this for a job of a saved run, because it changes the run.
    #[inline]
    #[must_use]
    pub fn with_defaults(self, engine: &Engine) -> Job {
        let module = match &self.spec.app {
            Program::Script { code } => {
                Module { language: Some(Language::JavaScript), ..Module::new(code.clone()) }
            }
            Program::Module(module) => {
                let guessed =
                    || engine.guess_language(&module.code).filter(|&language| language == Language::Python);
                let revision = module.revision.or(Some(Module::LATEST_REVISION));
                Module { language: module.language.or_else(guessed), revision, ..Module::clone(module) }
            }
            _ => return self,
        };
        Spec { app: module.into(), ..self.spec().clone() }.into()
    }

    /// Returns the input of the map task with the number `map`; none if there is no such task.
    pub fn input(&self, map: u32) -> Option<&Input> {
        self.spec.inputs.get(map as usize)
    }

    /// Checks that the job can run with this engine; the error says why not.
    pub fn check(&self, engine: &Engine) -> Result<(), JobError> {
        self.check_sizes()?;
        if let Some(input) = self.spec.inputs.iter().find(|input| input.text.is_none()) {
            return Err(JobError::MissingText(input.name.clone()));
        }
        if self.spec.app.module().is_some_and(|module| module.position.is_some() || module.link.is_some()) {
            return Err(JobError::Program(Failure::new(
                FailureKind::Program,
                "a job must begin with the first step of its program",
            )));
        }
        if self.spec.app.module().is_some_and(|module| module.revision > Some(Module::LATEST_REVISION)) {
            return Err(JobError::Program(Failure::new(
                FailureKind::Program,
                "the job's revision needs a newer version of Splitbrain: update it",
            )));
        }
        if self.spec.app.module().is_some_and(|module| module.task.is_some()) {
            let why = "a job cannot state `task`, because each task sets its own: remove it";
            return Err(JobError::Program(Failure::new(FailureKind::Program, why)));
        }
        // Only a user's program has code. `Check` fails if that code is invalid, or lacks `map` or `reduce`.
        let asked = self.spec.app.code().map(|_| engine.ask_job(&self.recipe, &self.spec.app, &Call::Check));
        match asked {
            // Without an interpreter the program cannot be checked. A recorded run must go on, so the job is
            // accepted, and its first map fails with the reason.
            Some(Err(failure)) if failure.kind != FailureKind::Unavailable => Err(JobError::Program(failure)),
            _ => chain::with_stated_reduce_tasks(self, engine).check_sizes(),
        }
    }

    /// Checks that the numbers and names of the job are within the limits.
    pub(super) fn check_sizes(&self) -> Result<(), JobError> {
        let (maps, reduces) = (self.map_tasks(), self.reduce_tasks());
        let files = u64::from(maps) * u64::from(reduces);
        if maps == 0 || maps > Job::MAX_INPUTS {
            return Err(JobError::Inputs(maps));
        }
        if reduces == 0 && !self.is_map_only() || reduces > Job::MAX_REDUCE_TASKS {
            return Err(JobError::ReduceTasks(reduces));
        }
        if files > Job::MAX_FILES {
            return Err(JobError::Files(files));
        }
        // True for an input's name that is too long or has a line break.
        let is_invalid =
            |name: &str| name.len() as u64 > u64::from(Job::MAX_NAME) || name.contains(['\n', '\r']);
        match self.spec.inputs.iter().find(|input| is_invalid(&input.name)) {
            Some(Input { name, .. }) => Err(JobError::Name(name.clone())),
            None => Ok(()),
        }
    }

    /// Returns the job with missing texts added by `find`, which gets the input's name and hash. A text with
    /// another hash is ignored.
    #[must_use]
    pub fn resolved(&self, mut find: impl FnMut(&str, Hash) -> Option<Bytes>) -> Job {
        self.with_texts(|input| {
            let found = || find(&input.name, input.hash).filter(|text| text.hash() == input.hash);
            input.text.clone().or_else(found)
        })
    }

    /// Returns the job without the texts for which `keep` returns false. These inputs keep only their hash.
    #[must_use]
    pub fn without_texts(&self, mut keep: impl FnMut(&Input) -> bool) -> Job {
        self.with_texts(|input| if keep(input) { input.text.clone() } else { None })
    }

    /// Returns the job in which each input has the text that `text_of` gives it.
    fn with_texts(&self, mut text_of: impl FnMut(&Input) -> Option<Bytes>) -> Job {
        let inputs = self.spec.inputs.iter().map(|input| Input { text: text_of(input), ..input.clone() });
        Job::from(Spec { inputs: inputs.collect(), ..(*self.spec).clone() })
    }
}

impl From<Spec> for Job {
    /// Creates the job, and computes its hash and the workers' recipe once.
    fn from(spec: Spec) -> Job {
        let hash = Hash(fingerprint(&spec));
        let recipe = Recipe { program: spec.app.clone(), records: spec.records, combine: spec.combine };
        Job { spec: Rc::new(spec), recipe: Rc::new(recipe), hash }
    }
}

/// Returns true for a default value, which saved runs leave out.
fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl PartialEq for Job {
    fn eq(&self, other: &Job) -> bool {
        self.hash == other.hash
    }
}

impl Eq for Job {}

impl Debug for Job {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(
            f,
            "{} over {} inputs into {} #{}",
            self.spec.app,
            self.map_tasks(),
            self.reduce_tasks(),
            self.hash
        )
    }
}

/// A binary format, which is used for fingerprints, gets only the hash. A text format, such as a saved run,
/// gets the whole contents.
impl Serialize for Job {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            self.spec.serialize(serializer)
        } else {
            self.hash.serialize(serializer)
        }
    }
}

impl<'de> Deserialize<'de> for Job {
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Job, D::Error> {
        Spec::deserialize(deserializer).map(Job::from)
    }
}

impl Default for Input {
    /// Returns an empty input without a name.
    fn default() -> Input {
        Input::new("", "")
    }
}

impl Input {
    /// Returns an input with its text.
    pub fn new(name: &str, text: &str) -> Input {
        let text = Bytes::from(text);
        Input { name: Rc::from(name), first_line: NonZeroU32::MIN, hash: text.hash(), text: Some(text) }
    }

    /// Returns an input that is the part of the file `file` from the line `first_line` on. The map function
    /// gets the file's name and the file's line numbers.
    pub fn split(file: &str, first_line: NonZeroU32, text: &str) -> Input {
        Input { first_line, ..Input::new(file, text) }
    }

    /// Returns this input with another text.
    #[must_use]
    pub fn with_text(&self, text: &str) -> Input {
        Input::split(&self.name, self.first_line, text)
    }
}

impl Serialize for Input {
    /// A whole file must keep the fingerprint that it had before there were splits. A skipped field counts in
    /// a fingerprint, so a first line of 1 is no field at all, which a derived implementation cannot express.
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        let first_line = self.first_line.get();
        let fields = 2 + usize::from(first_line != 1) + usize::from(self.text.is_some());
        let mut input = serializer.serialize_struct("Input", fields)?;
        input.serialize_field("name", &self.name)?;
        if first_line != 1 {
            input.serialize_field("firstLine", &first_line)?;
        }
        input.serialize_field("hash", &self.hash)?;
        match &self.text {
            Some(_) => input.serialize_field("text", &self.text)?,
            None => input.skip_field("text")?,
        }
        input.end()
    }
}

impl<'de> Deserialize<'de> for Input {
    /// Reads an input with its text, its hash or both. Fails if it has neither, or if they do not match.
    fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Input, D::Error> {
        #[derive(Deserialize)]
        #[serde(deny_unknown_fields, rename_all = "camelCase")]
        struct Written {
            name: Rc<str>,
            first_line: Option<NonZeroU32>,
            hash: Option<Hash>,
            text: Option<Bytes>,
        }
        let Written { name, first_line, hash, text } = Written::deserialize(deserializer)?;
        let first_line = first_line.unwrap_or(NonZeroU32::MIN);
        match (hash, text) {
            (None, None) => {
                Err(D::Error::custom(format_args!("input `{name}` has neither a text nor a hash")))
            }
            (Some(hash), None) => Ok(Input { name, first_line, hash, text: None }),
            (Some(hash), Some(text)) if text.hash() != hash => Err(D::Error::custom(format_args!(
                "the text of input `{name}` does not have the hash {hash}"
            ))),
            (_, Some(text)) => Ok(Input { name, first_line, hash: text.hash(), text: Some(text) }),
        }
    }
}

impl fmt::Display for JobError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            JobError::Inputs(0) => f.write_str("the job has no inputs: give it at least one"),
            JobError::Inputs(n) => write!(f, "the job has {n} inputs; the limit is {}", Job::MAX_INPUTS),
            JobError::ReduceTasks(0) => f.write_str("the job has no reduce tasks: give it at least one"),
            JobError::ReduceTasks(n) => {
                write!(f, "the job has {n} reduce tasks; the limit is {}", Job::MAX_REDUCE_TASKS)
            }
            JobError::Files(n) => write!(
                f,
                "the job would have {n} intermediate files; the limit is {}: give it fewer inputs or reduce tasks",
                Job::MAX_FILES
            ),
            JobError::Name(_) => write!(
                f,
                "the name of an input is longer than {} bytes or breaks a line: rename it",
                Job::MAX_NAME
            ),
            JobError::Recipe(bytes) => write!(
                f,
                "the job's program and the names of its inputs take {bytes} bytes; replicated \
                 coordinators store at most {}: shorten them, or use a plain coordinator",
                Job::MAX_RECIPE
            ),
            JobError::MissingText(name) => write!(f, "the text of input `{name}` is not here: add it"),
            JobError::Program(failure) => write!(f, "{failure}"),
        }
    }
}

impl core::error::Error for JobError {}

/// The number of a job. The first job that a coordinator accepts has number 1, and no number is used twice.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[serde(transparent)]
pub struct JobId(pub u32);

impl fmt::Display for JobId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "job {}", self.0)
    }
}

/// The ID of a task in its job, for example `map 3`. Map tasks are numbered by input, reduce tasks by
/// partition, both from zero.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct TaskId {
    /// The phase it belongs to.
    pub phase: Phase,
    /// Its number within the phase.
    pub number: u32,
}

impl TaskId {
    /// Returns the id of the map task with this number.
    pub const fn map(number: u32) -> TaskId {
        TaskId { phase: Phase::Map, number }
    }

    /// Returns the id of the reduce task with this number.
    pub const fn reduce(number: u32) -> TaskId {
        TaskId { phase: Phase::Reduce, number }
    }
}

impl fmt::Display for TaskId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} {}", self.phase, self.number)
    }
}

/// The name of a file in the shared file system. Each job has its own folder, so a slow worker from an
/// earlier job cannot change the files of a later job.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub struct FileName {
    /// The job whose folder it is in.
    pub job: JobId,
    /// Which of the job's files.
    pub file: File,
}

/// A file of a job, under MIT's names.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum File {
    /// An input, `split-X`, loaded by the coordinator.
    Split(u32),
    /// The output of map X for reduce Y, `mr-X-Y`: pairs as JSON objects, one per line.
    Intermediate {
        /// X, the number of the map task.
        map: u32,
        /// Y, the number of the reduce task.
        reduce: u32,
    },
    /// The output of reduce Y, `mr-out-Y`. In a job without reduce tasks, it is the output of map Y.
    Output(u32),
    /// A private file of one attempt, which no other attempt reads (§3.3). Its name does not begin with
    /// `mr-`, so it is not taken for output.
    Temporary {
        /// The task.
        task: TaskId,
        /// The number of the attempt.
        attempt: u32,
        /// Which part of the task's output it is: for a map, the number of the reduce task that will read it.
        part: u32,
    },
}

impl File {
    /// The first possible name of a temporary file. Temporary files come after all other files of a job in
    /// the order of names.
    pub const FIRST_TEMPORARY: File = File::Temporary { task: TaskId::map(0), attempt: 0, part: 0 };

    /// Returns the final name of part `part` of a task's output. A map has R parts, a reduce has one.
    pub const fn of(task: TaskId, part: u32) -> File {
        match task.phase {
            Phase::Map => File::Intermediate { map: task.number, reduce: part },
            Phase::Reduce => File::Output(task.number),
        }
    }

    /// Returns the task whose committed output this file is; none for an input or a temporary file.
    pub const fn task(self) -> Option<TaskId> {
        match self {
            File::Intermediate { map, .. } => Some(TaskId::map(map)),
            File::Output(reduce) => Some(TaskId::reduce(reduce)),
            File::Split(_) | File::Temporary { .. } => None,
        }
    }
}

/// Writes the path, for example `job-1/mr-3-7`.
impl fmt::Display for FileName {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "job-{}/{}", self.job.0, self.file)
    }
}

/// Writes the name without the folder, for example `mr-3-7`.
impl fmt::Display for File {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            File::Split(map) => write!(f, "split-{map}"),
            File::Intermediate { map, reduce } => write!(f, "mr-{map}-{reduce}"),
            File::Output(reduce) => write!(f, "mr-out-{reduce}"),
            File::Temporary { task: TaskId { phase, number }, attempt, part } => {
                write!(f, "tmp-{phase}-{number}-{attempt}-{part}")
            }
        }
    }
}
