//! Follows a key back through the earlier jobs of a chain. Their intermediate files are deleted, so their
//! tasks run again.

use super::files::{self, borrowed, cut, text_of};
use super::lines::pairs_by_record;
use serde::Serialize;
use splitbrain::protocols::mapreduce::{Engine, Job, JobView, TaskId, chain, keys};
use std::collections::BTreeSet;
use std::iter::repeat_n;
use tsify::Tsify;

/// The limit for the keys, and for the records, that are listed of each job.
const MAX_SHOWN: usize = 20;

/// What a key depends on in an earlier job of its chain.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Origin {
    job: u32,
    /// The first 20 keys whose reduce calls wrote a line that the key depends on.
    keys: Vec<String>,
    key_count: u64,
    /// The first 20 records of that job's input for which map emitted one of these keys, each as its place
    /// and its text.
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
        let records = job.spec().records.of(input, &text);
        let program = job.program_for(TaskId::map(map));
        let counts = pairs_by_record(&program, &borrowed(&records), is_wanted, engine);
        for (index, pairs) in counts.unwrap_or_default().into_iter().enumerate() {
            if pairs > 0 {
                places.insert((map, index));
            }
        }
    }
    places
}

/// Goes from `places` in the job `later` to the job before it, and replaces them by the places there.
pub(super) fn step_back(earlier: &JobView, later: &Job, places: &mut Places, engine: &Engine) -> Origin {
    let job = &earlier.job;
    // A step that reads the original input gets the whole output of the job before it.
    let reads_all = chain::reads_original(&later.spec().app);
    // An output file is the input of the later job's map task with the same number.
    let later_places = std::mem::take(places);
    let is_read = |file, line| reads_all || later_places.contains(&(file, line));

    let source_keys;
    if job.is_map_only() {
        (source_keys, *places) = pairs_behind(job, &is_read, engine);
    } else {
        source_keys = keys_behind(job, &is_read, engine);
        *places = places_of(job, &|key| source_keys.contains(key), engine);
    }

    Origin {
        job: earlier.id.0,
        keys: source_keys.iter().take(MAX_SHOWN).map(|key| keys::text(key).into()).collect(),
        key_count: source_keys.len() as u64,
        lines: places.iter().take(MAX_SHOWN).filter_map(|&(map, index)| quote(job, map, index)).collect(),
        line_count: places.len() as u64,
    }
}

/// For a job without reduce tasks: returns the keys and the input records of the output lines that are read.
fn pairs_behind(
    job: &Job,
    is_read: &dyn Fn(u32, usize) -> bool,
    engine: &Engine,
) -> (BTreeSet<String>, Places) {
    let mut keys = BTreeSet::new();
    let mut places = Places::new();
    for map in 0..job.map_tasks() {
        let output = files::map_output(job, map, engine).unwrap_or_default();
        let details = files::map_details(job, map, engine).unwrap_or_default();
        let sources = (0..).zip(&details.emitted).flat_map(|(index, &pairs)| repeat_n(index, pairs as usize));
        for (line, (record, source)) in output.into_iter().zip(sources).enumerate() {
            if is_read(map, line) {
                keys.insert(record.group);
                places.insert((map, source));
            }
        }
    }
    (keys, places)
}

/// Returns the keys whose reduce calls wrote the output lines that are read.
fn keys_behind(job: &Job, is_read: &dyn Fn(u32, usize) -> bool, engine: &Engine) -> BTreeSet<String> {
    // Each map task has written one file for each reduce task, in the order of those tasks.
    let mut files_by_map: Vec<_> =
        (0..job.map_tasks()).map(|map| files::written_by(job, map, engine).into_iter()).collect();

    let mut keys = BTreeSet::new();
    for reduce in 0..job.reduce_tasks() {
        let fetched: Vec<String> = files_by_map.iter_mut().filter_map(Iterator::next).collect();
        let groups = files::groups(&fetched, true);
        let output = files::reduced(job, reduce, &groups, engine).unwrap_or_default();
        for (line, record) in output.into_iter().enumerate() {
            if is_read(reduce, line) {
                keys.insert(record.group);
            }
        }
    }
    keys
}

/// Returns the place and the text of one record of a map task's input.
fn quote(job: &Job, map: u32, index: usize) -> Option<(String, String)> {
    let input = job.input(map)?;
    let text = text_of(input);
    let records = job.spec().records.of(input, &text);
    let (place, record) = records.get(index)?;
    Some((place.to_string(), cut(record)))
}
