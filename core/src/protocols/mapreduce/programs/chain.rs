//! A chain of jobs, in which each reads the output files of the one before (§3.1).
//!
//! Every round of every step of a [`Module`] is a job with its own number. The coordinator starts it when the previous job is done. Its inputs
//! are in the shared file system already, so the job has their names but not their texts.

use super::interpreter_cache::Engine;
use super::program::Program;
use super::script::{Call, Failure};
use super::user_program::{Module, Position};
use crate::base::bytes::{Bytes, Hash};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{File, FileName, Input, Job, JobId, Records, Spec};
use alloc::string::ToString;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// What a later job of a chain knows of the first.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(in crate::protocols::mapreduce) struct Link {
    first: JobId,
    /// That job, without its program and its texts.
    original: Job,
}

/// Returns the first job of the chain, if this is the program of a later one.
pub fn first_job(program: &Program) -> Option<JobId> {
    Some(program.module()?.link.as_ref()?.first)
}

/// Returns true for a later job that maps the first job's input. Each of its tasks also reads the whole previous output.
pub fn reads_original(program: &Program) -> bool {
    program.module().and_then(|module| module.position.as_ref()).is_some_and(|at| at.reads_original)
}

/// Returns the name of an output file of the job before `job`.
pub(crate) fn previous_output(job: JobId, reduce: u32) -> FileName {
    FileName { job: JobId(job.0.saturating_sub(1)), file: File::Output(reduce) }
}

/// Returns the file that a map task of `job` reads.
#[doc(hidden)]
pub fn split(program: &Program, job: JobId, map: u32) -> FileName {
    match first_job(program) {
        Some(_) if !reads_original(program) => previous_output(job, map),
        first => FileName { job: first.unwrap_or(job), file: File::Split(map) },
    }
}

/// Asks the program what follows the job `id`, which is done. Fails if its `until` fails, or has not held after too many rounds.
pub(in crate::protocols::mapreduce) fn next_job(
    job: &Job,
    id: JobId,
    counters: &Counters,
    engine: &Engine,
) -> Result<Option<Job>, Failure> {
    let Some(module) = job.spec().app.module() else { return Ok(None) };
    let (counters, output) = (counters.of_program(), Bytes::default());
    let done = Position { is_done: true, counters, output, ..module.position.clone().unwrap_or_default() };
    let asked = Program::from(Module { position: Some(done), ..module.clone() });
    let Some(position) = engine.details(&asked, &Call::Check)?.next.clone() else { return Ok(None) };
    let link = module.link.clone().unwrap_or_else(|| {
        let original = Job::from(Spec { app: Module::default().into(), ..job.spec().clone() });
        Link { first: id, original: original.without_texts(|_| false) }
    });
    let mut spec = link.original.spec().clone();
    if !position.reads_original {
        let input =
            |reduce| Input { name: File::Output(reduce).to_string().into(), hash: Hash(0), text: None };
        (spec.inputs, spec.records) = ((0..spec.reduce_tasks).map(input).collect(), Records::Lines);
    }
    spec.app = Module { position: Some(position), link: Some(link), ..module.clone() }.into();
    Ok(Some(spec.into()))
}

/// Returns the program with the previous job's output files, for a job that [`reads_original`].
pub(in crate::protocols::mapreduce) fn with_output(program: &Program, files: &[Vec<u8>]) -> Program {
    let mut module = program.module().cloned().unwrap_or_default();
    module.position.get_or_insert_default().output = Bytes::new(&files.concat());
    module.into()
}

/// Returns a later job with the texts that its tasks read, from the chain's `first` job and the previous job's output files.
pub(crate) fn with_texts(job: &Job, first: &Job, files: &[Vec<u8>]) -> Job {
    let mut spec = job.spec().clone();
    if reads_original(&spec.app) {
        (spec.app, spec.inputs) = (with_output(&spec.app, files), first.spec().inputs.clone());
    } else {
        let texts = spec.inputs.iter().zip(files.iter().map(|file| Bytes::new(file)));
        spec.inputs = texts
            .map(|(input, text)| Input { hash: text.hash(), text: Some(text), ..input.clone() })
            .collect();
    }
    spec.into()
}
