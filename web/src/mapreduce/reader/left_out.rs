//! What a finished job has left out because it skips bad records (§4.6), over all jobs of its chain.

use super::files::{self, text_of};
use super::problems::{JobProblem, skipped_by_map, skipped_by_reduce};
use super::snapshot::Snapshot;
use serde::Serialize;
use splitbrain::protocols::mapreduce::{Counters, Engine, Job, JobView};
use tsify::Tsify;

/// The data that is missing from a job's output, because the program has failed on it.
#[derive(Serialize, Tsify)]
pub(super) struct LeftOut {
    /// The number of records on which `map` has failed.
    records: u64,
    /// The number of keys on which `reduce` has failed. Each is left out with all its values.
    keys: u64,
    /// Null if the failure does not occur when the record is tried alone.
    first: Option<JobProblem>,
}

impl LeftOut {
    /// Returns none unless the job is done and has left something out. `skipped` are the first problems of
    /// the latest job.
    pub(super) fn of(snapshot: &Snapshot, skipped: &[JobProblem]) -> Option<LeftOut> {
        let skipping: Vec<&JobView> = snapshot.jobs().filter(|view| skipped_count(view) > 0).collect();
        if skipping.is_empty() || !snapshot.view.stage.has_output() {
            return None;
        }

        let all: u64 = skipping.iter().map(|view| skipped_count(view)).sum();
        let records = skipping.iter().map(|view| skipped_by_maps(view)).sum();
        let first = match snapshot.earlier.iter().find(|view| skipped_count(view) > 0) {
            Some(earlier) => first_skipped(&earlier.job, snapshot.engine()),
            None => skipped.first().cloned(),
        };
        Some(LeftOut { records, keys: all - records, first })
    }
}

fn skipped_count(view: &JobView) -> u64 {
    view.counters.get(Counters::SKIPPED)
}

/// One counter has the skipped records of both phases. Those of the maps are the ones that no map has counted.
fn skipped_by_maps(view: &JobView) -> u64 {
    let spec = view.job.spec();
    let all: usize =
        spec.inputs.iter().map(|input| spec.records.of(&input.name, &text_of(input)).len()).sum();
    let unread = (all as u64).saturating_sub(view.counters.get(Counters::MAP_RECORDS));
    unread.min(skipped_count(view))
}

/// Runs the tasks of an earlier job again, since its intermediate files are gone.
fn first_skipped(job: &Job, engine: &Engine) -> Option<JobProblem> {
    let of_map = (0..job.map_tasks()).find_map(|map| skipped_by_map(job, map, 1, engine).1.pop());
    if of_map.is_some() {
        return of_map;
    }

    let written: Vec<_> = (0..job.map_tasks()).map(|map| files::written_by(job, map, engine)).collect();
    (0..job.reduce_tasks()).find_map(|reduce| {
        let texts: Vec<String> =
            written.iter().filter_map(|files| files.get(reduce as usize).cloned()).collect();
        skipped_by_reduce(job, reduce, &files::groups(&texts, true), 1, engine).1.pop()
    })
}
