//! Runs a whole job in one place, one task after another (§4.7), with the same functions and the same
//! intermediate files as the workers, but without a network.
//!
//! The authors of the paper use such an implementation for debugging, profiling and small tests. In contrast
//! to a plain sequential run, it also partitions the pairs, combines them and writes them as JSON.

use super::interpreter_cache::Engine;
use super::script::Failure;
use super::{chain, inspect};
use crate::base::bytes::Bytes;
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{Job, JobId};
use crate::protocols::mapreduce::rules::Rules;
use alloc::vec::Vec;

/// The result of a local run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Local {
    /// The output files, in order.
    pub outputs: Vec<Bytes>,
    /// The sums of what the tasks have counted.
    pub counters: Counters,
}

/// Runs all map tasks and then all reduce tasks, and returns the output files and the counters. `engine` runs
/// a user's program. The run stops at the first failure: no task is repeated, and no record is skipped. The
/// result of a chain is that of its last job.
pub fn run(job: &Job, engine: &Engine) -> Result<Local, Failure> {
    let mut step = chain::with_stated_reduce_tasks(job, engine).into_owned();
    loop {
        let done = run_step(&step, engine)?;
        let Some(next) = chain::next_job(&step, JobId(1), &done.counters, engine)? else { return Ok(done) };
        let files: Vec<Vec<u8>> = done.outputs.iter().map(|file| file.as_slice().to_vec()).collect();
        step = chain::with_texts(&next, job, &files);
    }
}

fn run_step(job: &Job, engine: &Engine) -> Result<Local, Failure> {
    let mut counters = Counters::new();
    let mut outputs = Vec::new();
    let mut maps = Vec::new();
    for map in 0..job.map_tasks() {
        let computed = inspect::map_task(job, map, &[], engine, Rules::ALL)?;
        counters.merge(&computed.counters);
        if job.is_map_only() {
            outputs.extend(computed.files.iter().cloned());
        } else {
            // A map writes one file for each reduce task, in the order of their numbers.
            maps.push(computed.files);
        }
    }

    for reduce in 0..job.reduce_tasks() {
        let files = maps.iter().filter_map(|files| files.get(reduce as usize));
        let files: Vec<Vec<u8>> = files.map(|file| file.as_slice().to_vec()).collect();
        let computed = inspect::reduce_task(job, reduce, &files, &[], engine, Rules::ALL)?;
        counters.merge(&computed.counters);
        outputs.extend(computed.files.iter().cloned());
    }
    Ok(Local { outputs, counters })
}
