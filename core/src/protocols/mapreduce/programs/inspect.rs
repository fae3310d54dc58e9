//! Repeats parts of a job outside the cluster, to explain them to a user. Programs are deterministic, so this
//! gives what the workers got. No node uses this module.

use super::interpreter_cache::Engine;
use super::program::{Program, Sink, host};
use super::script::{Call, Failure, FailureKind};
use crate::base::bytes::Bytes;
use crate::protocols::mapreduce::compute::{Compute, Computed};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{Job, TaskId};
use crate::protocols::mapreduce::rules::Rules;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The result of one task.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct TaskResult {
    /// The contents of its files: one for each reduce task from a map, and one from a reduce. A map of
    /// a job without reduce tasks has one output file.
    pub files: Rc<[Bytes]>,
    /// What it has counted.
    pub counters: Counters,
}

/// Runs the map task `map` of a job, without the records whose indexes are in `skip`.
pub fn map_task(
    job: &Job,
    map: u32,
    skip: &[u32],
    engine: &Engine,
    rules: Rules,
) -> Result<TaskResult, Failure> {
    let input = job.input(map).cloned().unwrap_or_default();
    let text = input.text.as_ref();

    let recipe = &job.recipe_for(TaskId::map(map));
    let compute = Compute { recipe, engine, rules, skip };
    compute.map(&input, &text.map(Bytes::text).unwrap_or_default(), job.reduce_tasks()).map(result)
}

/// Runs a reduce task of a job on these intermediate files, without the groups whose indexes are in `skip`.
pub fn reduce_task(
    job: &Job,
    reduce: u32,
    files: &[Vec<u8>],
    skip: &[u32],
    engine: &Engine,
    rules: Rules,
) -> Result<TaskResult, Failure> {
    let recipe = &job.recipe_for(TaskId::reduce(reduce));
    Compute { recipe, engine, rules, skip }.reduce(files).map(result)
}

fn result(Computed { files, counters, .. }: Computed) -> TaskResult {
    TaskResult { files, counters }
}

/// Calls the map function for each record, and gives `emit` each pair. With `skipping`, a record on which the
/// program fails is left out; the indexes of those records are returned.
pub fn map_records(
    program: &Program,
    records: &[(&str, &str)],
    skipping: bool,
    engine: &Engine,
    emit: &mut dyn FnMut(&str, &str),
) -> Result<Vec<u32>, Failure> {
    if program.code().is_some() {
        // Workers never ask with `skipping`, so the answer without it is usually in the engine's cache.
        let answer = match engine.ask_packed(program, &Call::Map { records, skipping: false }) {
            Err(failure) if skipping && failure.kind.is_of_a_record() => {
                engine.ask_packed(program, &Call::Map { records, skipping })
            }
            answer => answer,
        }?;
        answer.pairs().for_each(|(key, value)| emit(key, value));
        return Ok(answer.rest.skipped.clone());
    }
    let mut sink = Forward { emit, counters: Counters::new() };
    let mut skipped = Vec::new();
    for (index, (key, value)) in (0..).zip(records) {
        match program.map(key, value, &mut sink) {
            Ok(()) => {}
            Err(_) if skipping => skipped.push(index),
            Err(why) => {
                return Err(Failure { record: Some(index), ..Failure::new(FailureKind::Thrown, why) });
            }
        }
    }
    Ok(skipped)
}

struct Forward<'a> {
    emit: &'a mut dyn FnMut(&str, &str),
    counters: Counters,
}

impl Sink for Forward<'_> {
    fn emit(&mut self, key: &str, value: &str) {
        (self.emit)(key, value);
    }

    fn counters(&mut self) -> &mut Counters {
        &mut self.counters
    }
}

/// Returns the reduce task of each key, from the user's `partition` if there is one.
pub fn partitions(
    program: &Program,
    keys: &[&str],
    reduces: u32,
    engine: &Engine,
) -> Result<Vec<u32>, Failure> {
    match program.code() {
        Some(_) if engine.ask_program(program, &Call::Check)?.partition => {
            Ok(engine.ask_program(program, &Call::Partition { keys, reduces })?.numbers.clone())
        }
        _ => Ok(keys.iter().map(|key| program.partition(key, reduces.max(1))).collect()),
    }
}

/// Returns the part of a key whose hash chooses its reduce task, unless the program has a `partition` of its
/// own; none if the program partitions by range.
pub fn hashed_part<'a>(program: &Program, key: &'a str) -> Option<&'a str> {
    match program {
        Program::Sort => None,
        Program::UrlFrequency => Some(host(key)),
        _ => Some(super::keys::text(key)),
    }
}
