//! What a finished job has left out because it skips bad records (§4.6), over all jobs of its chain.

use super::files::{self, text_of};
use super::problems::{JobProblem, skipped_by_map, skipped_by_reduce};
use super::snapshot::Snapshot;
use serde::Serialize;
use splitbrain::protocols::mapreduce::{Counters, Engine, Job, JobView, Rule};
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

        // Without this rule, the counters include the repeated attempts of a task.
        let counts_once = snapshot.rules().obeys(Rule::CountersOnce);
        let mut all = LeftOut { records: 0, keys: 0, first: None };
        for view in skipping {
            let of_job = if counts_once && view.late_reports == 0 {
                from_counters(view)
            } else {
                run_again(&view.job, snapshot.engine())
            };
            all.records += of_job.records;
            all.keys += of_job.keys;
        }

        all.first = match snapshot.earlier.iter().find(|view| skipped_count(view) > 0) {
            Some(earlier) => run_again(&earlier.job, snapshot.engine()).first,
            None => skipped.first().cloned(),
        };
        Some(all)
    }
}

fn skipped_count(view: &JobView) -> u64 {
    view.counters.get(Counters::SKIPPED)
}

/// One counter has the skipped records of both phases. Those of the maps are the ones that no map has counted.
fn from_counters(view: &JobView) -> LeftOut {
    let spec = view.job.spec();
    let all: usize = spec.inputs.iter().map(|input| spec.records.of(input, &text_of(input)).len()).sum();
    let unread = (all as u64).saturating_sub(view.counters.get(Counters::MAP_RECORDS));
    let records = unread.min(skipped_count(view));
    LeftOut { records, keys: skipped_count(view) - records, first: None }
}

/// Runs the tasks of a job again, without the intermediate files that the cluster may no longer have.
fn run_again(job: &Job, engine: &Engine) -> LeftOut {
    let mut left_out = LeftOut { records: 0, keys: 0, first: None };
    for map in 0..job.map_tasks() {
        let (indexes, mut problems) = skipped_by_map(job, map, 1, engine);
        left_out.records += indexes.len() as u64;
        left_out.first = left_out.first.or(problems.pop());
    }

    let written: Vec<_> = (0..job.map_tasks()).map(|map| files::written_by(job, map, engine)).collect();
    for reduce in 0..job.reduce_tasks() {
        let texts: Vec<String> =
            written.iter().filter_map(|files| files.get(reduce as usize).cloned()).collect();
        let (indexes, mut problems) = skipped_by_reduce(job, reduce, &files::groups(&texts, true), 1, engine);
        left_out.keys += indexes.len() as u64;
        left_out.first = left_out.first.or(problems.pop());
    }
    left_out
}
