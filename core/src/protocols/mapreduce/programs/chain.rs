//! A chain of jobs, in which each reads the output files of the one before (§3.1).
//!
//! Every round of every step of a [`Module`] is a job with its own number. The coordinator starts it when the
//! previous job is done. Its inputs are in the shared file system already, so the job has their names but not
//! their texts.

use super::interpreter_cache::Engine;
use super::program::Program;
use super::script::{Call, Failure, FailureKind};
use super::user_program::{Details, Module, Position};
use crate::base::bytes::{Bytes, Hash};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{File, FileName, Input, Job, JobId, Records, Spec};
use alloc::borrow::Cow;
use alloc::format;
use alloc::string::ToString;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// What a later job of a chain knows of the first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::protocols::mapreduce) struct Link {
    first: JobId,
    /// The first job, without its program and its texts.
    original: Job,
}

impl Link {
    fn to_first_job(job: &Job, id: JobId) -> Link {
        let without_program = Job::from(Spec { app: Module::default().into(), ..job.spec().clone() });
        Link { first: id, original: without_program.without_texts(|_| false) }
    }
}

/// Returns the first job of the chain, if this is the program of a later one.
pub fn first_job(program: &Program) -> Option<JobId> {
    let link = program.module()?.link.as_ref()?;
    Some(link.first)
}

/// Returns true for a later job that maps the first job's input. Each of its tasks also reads the whole
/// previous output.
pub fn reads_original(program: &Program) -> bool {
    let position = program.module().and_then(|module| module.position.as_ref());
    position.is_some_and(|position| position.reads_original)
}

/// Returns the number of reduce tasks that the program's present step states; none if it leaves that to the
/// job.
#[inline]
pub fn stated_reduce_tasks(program: &Program, engine: &Engine) -> Option<u32> {
    let step = program.module()?.position.as_ref().map_or(0, |position| position.step);
    let details = engine.details(program, &Call::Check).ok()?;
    reduce_tasks_of_step(&details, step)
}

fn reduce_tasks_of_step(details: &Details, step: u32) -> Option<u32> {
    details.steps.get(step as usize)?.reduce_tasks
}

/// Returns a submitted job as it runs: with the number of reduce tasks that its first step states, if any.
#[inline]
pub fn with_stated_reduce_tasks<'a>(job: &'a Job, engine: &Engine) -> Cow<'a, Job> {
    let spec = job.spec();
    let stated = stated_reduce_tasks(&spec.app, engine).filter(|&stated| stated != spec.reduce_tasks);
    let Some((module, reduce_tasks)) = spec.app.module().zip(stated) else { return Cow::Borrowed(job) };

    let mut module = module.clone();
    module.layout.submitted_reduces = Some(spec.reduce_tasks);
    Cow::Owned(Spec { app: module.into(), reduce_tasks, ..spec.clone() }.into())
}

/// Returns the number of the previous job's output files, for a later job with `reduces` reduce tasks.
pub(crate) fn previous_outputs(program: &Program, reduces: u32) -> u32 {
    program.module().and_then(|module| module.layout.previous_outputs).unwrap_or(reduces)
}

/// Returns the name of an output file of the job before `job`.
pub(crate) fn previous_output(job: JobId, reduce: u32) -> FileName {
    FileName { job: JobId(job.0.saturating_sub(1)), file: File::Output(reduce) }
}

/// Returns the file that a map task of `job` reads.
#[doc(hidden)]
pub fn split(program: &Program, job: JobId, map: u32) -> FileName {
    match first_job(program) {
        None => FileName { job, file: File::Split(map) },
        Some(first) if reads_original(program) => FileName { job: first, file: File::Split(map) },
        Some(_) => previous_output(job, map),
    }
}

/// Asks the program what follows the job `id`, which is done. Fails if its `until` fails, or has not held
/// after too many rounds, or if the next job would be too large.
pub(in crate::protocols::mapreduce) fn next_job(
    job: &Job,
    id: JobId,
    counters: &Counters,
    engine: &Engine,
) -> Result<Option<Job>, Failure> {
    let job = &*job.with_split_starts();
    let Some(module) = job.spec().app.module() else { return Ok(None) };

    let finished = Position {
        is_done: true,
        counters: counters.of_program(),
        output: Bytes::default(),
        ..module.position.clone().unwrap_or_default()
    };
    let finished_program = Program::from(Module { position: Some(finished), ..module.clone() });
    let details = engine.details(&finished_program, &Call::Check)?;
    let Some(position) = details.next.clone() else { return Ok(None) };

    // The next job has the settings of the first, and its inputs unless it reads the previous output.
    let link = module.link.clone().unwrap_or_else(|| Link::to_first_job(job, id));
    let mut spec = link.original.spec().clone();
    if !position.reads_original {
        spec.inputs = (0..job.output_files()).map(output_as_input).collect();
        spec.records = Records::Lines;
    }

    let mut layout = module.layout.clone();
    let submitted_reduces = layout.submitted_reduces.unwrap_or(spec.reduce_tasks);
    spec.reduce_tasks = reduce_tasks_of_step(&details, position.step).unwrap_or(submitted_reduces);
    layout.previous_outputs = Some(job.output_files()).filter(|&files| files != spec.reduce_tasks);

    let step = position.step + 1;
    spec.app = Module { position: Some(position), link: Some(link), layout, ..module.clone() }.into();
    let next = Job::from(spec);
    next.check_sizes().map_err(|why| Failure::new(FailureKind::Program, format!("step {step}: {why}")))?;
    Ok(Some(next))
}

/// Returns the input that stands for an output file of the previous job. It has a name but no text.
fn output_as_input(reduce: u32) -> Input {
    Input { name: File::Output(reduce).to_string().into(), hash: Hash(0), text: None, ..Input::default() }
}

/// Returns the program with the previous job's output files, for a job that [`reads_original`].
pub(in crate::protocols::mapreduce) fn with_output(program: &Program, files: &[Vec<u8>]) -> Program {
    let mut module = program.module().cloned().unwrap_or_default();
    module.position.get_or_insert_default().output = Bytes::new(&files.concat());
    module.into()
}

/// Returns a later job with the texts that its tasks read, from the chain's `first` job and the previous
/// job's output files.
pub(crate) fn with_texts(job: &Job, first: &Job, files: &[Vec<u8>]) -> Job {
    let mut spec = job.spec().clone();
    if reads_original(&spec.app) {
        spec.app = with_output(&spec.app, files);
        spec.inputs = first.spec().inputs.clone();
    } else {
        let with_text = |(input, file): (&Input, &Vec<u8>)| {
            let text = Bytes::new(file);
            Input { hash: text.hash(), text: Some(text), ..input.clone() }
        };
        spec.inputs = spec.inputs.iter().zip(files).map(with_text).collect();
    }
    spec.into()
}
