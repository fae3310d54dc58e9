//! Follows a key back through the earlier jobs of a chain. Their intermediate files are deleted, so their tasks run again.

use super::files::{self, borrowed, cut, text_of};
use super::lines::pairs_by_record;
use serde::Serialize;
use splitbrain::protocols::mapreduce::{Engine, Job, JobView, chain, keys};
use std::collections::BTreeSet;
use tsify::Tsify;

const SHOWN: usize = 20;

/// What a key depends on in an earlier job of its chain.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Origin {
    job: u32,
    /// The first 20 keys whose reduce calls wrote a line that the key depends on.
    keys: Vec<String>,
    key_count: u64,
    /// The first 20 records of that job's input for which map emitted one of these keys, each as its place and its text.
    lines: Vec<(String, String)>,
    line_count: u64,
}

/// Records of a job's input, each as the number of its map task and its index there.
pub(super) type Places = BTreeSet<(u32, usize)>;

/// Returns the records for which map emits one of these keys.
pub(super) fn places_of(job: &Job, is_wanted: &dyn Fn(&str) -> bool, engine: &Engine) -> Places {
    let mut places = Places::new();
    for (map, input) in (0..).zip(job.spec().inputs.iter()) {
        let text = text_of(input);
        let records = job.spec().records.of(&input.name, &text);
        let counts =
            pairs_by_record(&job.spec().app, &borrowed(&records), is_wanted, engine).unwrap_or_default();
        places.extend(
            counts.iter().enumerate().filter(|(_, pairs)| **pairs > 0).map(|(index, _)| (map, index)),
        );
    }
    places
}

/// Goes from `places` in the job `later` to the job before it, and replaces them by the places there.
pub(super) fn step_back(earlier: &JobView, later: &Job, places: &mut Places, engine: &Engine) -> Origin {
    let (job, reads_all) = (&earlier.job, chain::reads_original(&later.spec().app));
    let mut written: Vec<_> =
        (0..job.map_tasks()).map(|map| files::written_by(job, map, engine).into_iter()).collect();
    let mut found = BTreeSet::new();
    for reduce in 0..job.reduce_tasks() {
        let fetched: Vec<String> = written.iter_mut().filter_map(Iterator::next).collect();
        let records = files::reduced(job, &files::groups(&fetched, true), engine).unwrap_or_default();
        let read = records
            .into_iter()
            .enumerate()
            .filter(|&(line, _)| reads_all || places.contains(&(reduce, line)));
        found.extend(read.map(|(_, record)| record.group));
    }
    *places = places_of(job, &|key| found.contains(key), engine);
    let quote = |&(map, index): &(u32, usize)| {
        let (input, records) = (job.input(map)?, job.spec().records);
        records
            .of(&input.name, &text_of(input))
            .get(index)
            .map(|(place, text)| (place.to_string(), cut(text)))
    };
    Origin {
        job: earlier.id.0,
        keys: found.iter().take(SHOWN).map(|key| keys::text(key).into()).collect(),
        key_count: found.len() as u64,
        lines: places.iter().take(SHOWN).filter_map(quote).collect(),
        line_count: places.len() as u64,
    }
}
