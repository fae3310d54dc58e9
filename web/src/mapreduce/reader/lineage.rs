//! Follows one key through a job: its input lines, its pairs, its partition, its group and its output line.
//!
//! The pairs are read from the intermediate files. Only a map whose file has the key is run again, to find
//! its lines.

use super::files::{self, shown, values_of};
use super::lines::{self, InputLine, LinesBy};
use super::near::NearKeys;
use super::origins::{self, Origin, Places};
use super::records::RecordSource;
use super::snapshot::Snapshot;
use super::table::Tables;
use serde::Serialize;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::program::ihash;
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::{File, Program, Records, Rule, TaskId, inspect, keys};
use std::ops::Range;
use tsify::Tsify;

const OUTPUTS_SHOWN: usize = 20;
const MAPS_SHOWN: usize = 50;
const VALUES_OF_A_MAP: usize = 50;
const VALUES_OF_THE_GROUP: usize = 200;

/// The state of the search for a lineage.
#[derive(Serialize, Tsify)]
pub(super) struct LineageProgress {
    /// From 0 to 1.
    pub(super) fraction: f64,
    /// Null until the search has ended.
    pub(super) lineage: Option<Lineage>,
}

/// The way of one key through a job, as far as it has come.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct Lineage {
    version: String,
    key: String,
    /// True if a map that has output has emitted the key.
    found: bool,
    /// If it was not found: similar keys that do occur.
    near: Vec<String>,
    /// The number of maps without output. Nothing is said about them.
    maps_pending: u32,
    /// The number of its pairs before the combiner.
    emitted: u64,
    /// The number of its pairs in intermediate files.
    written: u64,
    line_count: u64,
    map_count: u32,
    /// All maps that have emitted it.
    emitted_by: Vec<u32>,
    /// The number of pairs that each of these has emitted.
    emitted_counts: Vec<u64>,
    /// The first 50 of these maps.
    maps: Vec<MapLineage>,
    /// The least certain way in which lines were found.
    lines_by: LinesBy,
    partition: Partitioning,
    /// A sentence for each of Hadoop's shuffle settings that is in force in this step.
    shuffle: Vec<String>,
    /// Null if the key has no single reduce task.
    reduce: Option<ReduceLineage>,
    /// In a chain: the earlier jobs, from the last to the first. It is empty until every map has output.
    origins: Vec<Origin>,
}

/// The attempt whose output counts for a task.
#[derive(Serialize, Tsify)]
struct CountedAttempt {
    attempt: u32,
    /// Its place among the attempts at the task, from 1.
    ordinal: u32,
    worker: NodeId,
    backup: bool,
}

/// A key in one map task.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct MapLineage {
    map: u32,
    file: String,
    /// Null while the files are renamed but not yet reported.
    counted: Option<CountedAttempt>,
    /// The first 20 lines.
    lines: Vec<InputLine>,
    line_count: u64,
    /// The first 50 values before the combiner.
    emitted: Vec<String>,
    /// `emitted` with quotes around each text that looks like a number, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    quoted_emitted: Option<Vec<String>>,
    emitted_count: u64,
    /// The first 50 values in the intermediate file.
    written: Vec<String>,
    /// `written` with quotes around each text that looks like a number, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    quoted_written: Option<Vec<String>>,
    written_count: u64,
    /// In a job without reduce tasks: the key's first 20 records in the map's output file.
    outputs: Vec<OutputLine>,
}

/// How a key gets its reduce task.
#[derive(Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Partitioning {
    /// `hash` and `host` give `hash % reduces`. `range` gives `firstByte * reduces / 128`, rounded down.
    /// `program` is the user's own `partition`. `in-turn` deals pairs out without regard to their keys, while
    /// the rule `partition-by-hash` is off. `none` is for a job without reduce tasks.
    #[tsify(type = "\"hash\" | \"host\" | \"range\" | \"program\" | \"in-turn\" | \"none\"")]
    by: &'static str,
    reduces: u32,
    reduce: Option<u32>,
    /// The key, or the host of a URL.
    hashed: Option<String>,
    hash: Option<u32>,
    /// At most 127.
    first_byte: Option<u8>,
}

/// A key in its reduce task.
#[derive(Serialize, Tsify)]
struct ReduceLineage {
    reduce: u32,
    #[tsify(type = "\"waiting\" | \"shuffling\" | \"grouped\" | \"written\"")]
    stage: &'static str,
    counted: Option<CountedAttempt>,
    /// The first 200 values in the files that were fetched.
    values: Vec<String>,
    /// `values` with quotes around each text that looks like a number, if there is one.
    #[serde(rename = "quotedValues", skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    quoted_values: Option<Vec<String>>,
    count: u64,
    /// The first of `outputs`.
    output: Option<OutputLine>,
    /// The first 20 records that its call wrote.
    outputs: Vec<OutputLine>,
    #[serde(rename = "outputCount")]
    output_count: u64,
}

/// The record of a key in an output file.
#[derive(Clone, Serialize, Tsify)]
struct OutputLine {
    file: String,
    line: u64,
    value: String,
    text: String,
}

/// A search that looks at one map at a time: first for the key, and then for similar keys if it was not
/// found. If it was, it goes back through a chain one job at a time.
pub(super) struct LineageSearch {
    job: Snapshot,
    /// The key as intermediate files hold it.
    key: String,
    /// The records on which the key depends, in the job that the search has reached.
    places: Places,
    lineage: Lineage,
    /// The maps whose files the key's reduce task has fetched, in order.
    fetched: Vec<u32>,
    near: NearKeys,
    steps: u32,
}

impl LineageSearch {
    pub(super) fn new(job: Snapshot, key: String) -> LineageSearch {
        let stored = stored_key(&job, &key);
        let partition = partitioning(&job, &stored);
        let fetched = partition.reduce.and_then(|reduce| job.fetched_by(reduce));
        let reduce = partition.reduce.map(|reduce| {
            let stage = match &fetched {
                None => "waiting",
                Some(_) if job.file(File::Output(reduce)).is_some() => "written",
                Some(maps) if maps.len() < job.maps() as usize => "shuffling",
                Some(_) => "grouped",
            };
            let counted = counted(&job, TaskId::reduce(reduce));
            ReduceLineage {
                reduce,
                stage,
                counted,
                values: Vec::new(),
                quoted_values: None,
                count: 0,
                output: None,
                outputs: Vec::new(),
                output_count: 0,
            }
        });
        let near = NearKeys::to(&key);
        let lineage = Lineage {
            version: job.version(),
            key,
            found: false,
            near: Vec::new(),
            maps_pending: 0,
            emitted: 0,
            written: 0,
            line_count: 0,
            map_count: 0,
            emitted_by: Vec::new(),
            emitted_counts: Vec::new(),
            maps: Vec::new(),
            lines_by: if job.view.job.spec().records == Records::Lines {
                LinesBy::Record
            } else {
                LinesBy::LineAlone
            },
            partition,
            shuffle: job.shuffle_settings(),
            reduce,
            origins: Vec::new(),
        };
        LineageSearch {
            job,
            key: stored,
            places: Places::new(),
            lineage,
            fetched: fetched.unwrap_or_default(),
            near,
            steps: 0,
        }
    }

    pub(super) fn key(&self) -> &str {
        &self.lineage.key
    }

    fn all_steps(&self) -> u32 {
        let earlier = if self.lineage.maps_pending == 0 { self.job.earlier.len() as u32 } else { 0 };
        self.job.maps() + if self.lineage.found { earlier } else { self.job.maps() }
    }

    #[expect(clippy::float_arithmetic, reason = "only a progress bar shows it")]
    pub(super) fn fraction(&self) -> f64 {
        f64::from(self.steps) / f64::from(self.all_steps())
    }

    /// Looks at the next map. Returns true if there is more to do.
    pub(super) fn advance(&mut self) -> bool {
        match self.steps.checked_sub(self.job.maps()) {
            None => self.look_for_key(self.steps),
            Some(back) if self.lineage.found => self.look_back(back as usize),
            Some(map) => self.look_for_near_keys(map),
        }
        self.steps += 1;
        self.steps < self.all_steps()
    }

    /// Returns the reduce tasks whose files may have the key.
    fn partitions(&self) -> Range<u32> {
        self.lineage.partition.reduce.map_or(0..self.job.reduces(), |reduce| reduce..reduce + 1)
    }

    fn look_for_key(&mut self, map: u32) {
        let (partitions, job, lineage) = (self.partitions(), &self.job, &mut self.lineage);
        let (has_mapped, is_fetched) = (job.has_mapped(map), self.fetched.binary_search(&map).is_ok());
        lineage.maps_pending += u32::from(!has_mapped);
        let Some(input) = job.view.job.input(map).filter(|_| has_mapped || is_fetched) else { return };
        let written = written_values(job, map, partitions, &self.key);
        let program = job.program();
        let all_shown =
            |values: &[String]| values.iter().map(|value| shown(program, value)).collect::<Vec<_>>();
        if let Some(reduce) = lineage.reduce.as_mut().filter(|_| is_fetched) {
            let added = files::first(&written, VALUES_OF_THE_GROUP - reduce.values.len());
            let quoted = files::all_quoted_if_needed(program, added);
            if quoted.is_some() || reduce.quoted_values.is_some() {
                let earlier = reduce.quoted_values.get_or_insert_with(|| reduce.values.clone());
                earlier.extend(quoted.unwrap_or_else(|| all_shown(added)));
            }
            reduce.values.extend(all_shown(added));
            reduce.count += written.len() as u64;
        }
        // A combiner leaves a pair for each key, so a map whose files lack the key has not emitted it.
        if written.is_empty() || !has_mapped {
            return;
        }
        let written_count = written.len() as u64;
        let written = files::first(&written, VALUES_OF_A_MAP);
        let before_combiner =
            job.view.job.spec().combine.then(|| emitted_values(job, map, &self.key)).flatten();
        let (emitted, emitted_count) = before_combiner.unwrap_or_else(|| (written.to_vec(), written_count));
        let lines = lines::find(job, map, input, &self.key, emitted_count);
        lineage.found = true;
        lineage.emitted += emitted_count;
        lineage.written += written_count;
        lineage.line_count += lines.count;
        lineage.lines_by = lineage.lines_by.max(lines.by);
        lineage.map_count += 1;
        lineage.emitted_by.push(map);
        lineage.emitted_counts.push(emitted_count);
        if lineage.maps.len() < MAPS_SHOWN {
            lineage.maps.push(MapLineage {
                map,
                file: String::from(&*input.name),
                counted: counted(job, TaskId::map(map)),
                lines: lines.first,
                line_count: lines.count,
                emitted: all_shown(&emitted),
                quoted_emitted: files::all_quoted_if_needed(program, &emitted),
                emitted_count,
                written: all_shown(written),
                quoted_written: files::all_quoted_if_needed(program, written),
                written_count,
                outputs: Vec::new(),
            });
        }
    }

    fn look_back(&mut self, back: usize) {
        let (job, engine) = (&self.job, self.job.engine());
        let index = job.earlier.len() - back;
        let later = &job.earlier.get(index).unwrap_or(&job.view).job;
        if back == 0 {
            self.places = origins::places_of(later, &|key| key == self.key, engine);
        }
        self.lineage.origins.push(origins::step_back(
            &job.earlier[index - 1],
            later,
            &mut self.places,
            engine,
        ));
    }

    fn look_for_near_keys(&mut self, map: u32) {
        for file in
            (0..self.job.reduces()).filter_map(|reduce| self.job.file(File::Intermediate { map, reduce }))
        {
            files::pairs(&file.text()).for_each(|(key, _)| self.near.offer(keys::text(&key)));
        }
        visit_output_pairs(&self.job, map, &mut |key, _| self.near.offer(keys::text(key)));
    }

    pub(super) fn finish(self, tables: &mut Tables) -> Lineage {
        let LineageSearch { job, mut lineage, near, .. } = self;
        lineage.near = near.into_keys();
        if let Some(reduce) =
            lineage.reduce.as_mut().filter(|reduce| reduce.stage == "written" && reduce.count > 0)
        {
            (reduce.outputs, reduce.output_count) = output_lines(&job, tables, reduce.reduce, &lineage.key);
            reduce.output = reduce.outputs.first().cloned();
        }
        if job.view.job.is_map_only() {
            for map in &mut lineage.maps {
                (map.outputs, _) = output_lines(&job, tables, map.map, &lineage.key);
            }
        }
        lineage
    }
}

/// Returns the first records that a key has given in an output file, with the number of all.
fn output_lines(job: &Snapshot, tables: &mut Tables, file: u32, key: &str) -> (Vec<OutputLine>, u64) {
    let output = tables.records(job, RecordSource::Output { reduce: Some(file) });
    let records = output.rows.iter().zip(&output.output_lines);
    let records = records.filter(|(row, _)| row.group.as_ref().unwrap_or(&row.key) == key);
    let first = records.clone().take(OUTPUTS_SHOWN).map(|(row, &line)| {
        let value = files::cut(&row.value);
        OutputLine { file: output.name.clone(), line, text: format!("{} {value}", row.key), value }
    });
    (first.collect(), records.count() as u64)
}

/// Returns the values that a map has written for a key: into its files for these reduce tasks, or into its
/// output file if the job has none.
fn written_values(job: &Snapshot, map: u32, partitions: Range<u32>, key: &str) -> Vec<String> {
    let mut values = Vec::new();
    for reduce in partitions {
        values.extend(values_of(&job.written(map, reduce), key).into_iter().map(String::from));
    }
    visit_output_pairs(job, map, &mut |emitted, value| values.extend((emitted == key).then(|| value.into())));
    values
}

/// Gives `visit` each pair that a map has written to an output file. Such a file has only lines, so the
/// pairs come from the program. There are none if it cannot run here.
fn visit_output_pairs(job: &Snapshot, map: u32, visit: &mut dyn FnMut(&str, &str)) {
    if job.view.job.is_map_only() && job.has_mapped(map) {
        files::emitted(&job.view.job, map, job.engine(), visit).ok();
    }
}

/// Returns the array or null that a typed key is the JSON of, if a map has emitted that. Otherwise it is a
/// string.
fn stored_key(job: &Snapshot, typed: &str) -> String {
    let json = keys::of_json(typed);
    let may_be_json = job.program().module().is_some() && (typed.starts_with('[') || typed == "null");
    let has_it = |map| !written_values(job, map, 0..job.reduces(), &json).is_empty();
    if may_be_json && (0..job.maps()).filter(|&map| job.has_mapped(map)).any(has_it) {
        json
    } else {
        typed.into()
    }
}

/// Runs a map again, and returns the first values that it emits for a key, with the number of all; none if
/// the program cannot run.
fn emitted_values(job: &Snapshot, map: u32, key: &str) -> Option<(Vec<String>, u64)> {
    let (mut values, mut count) = (Vec::new(), 0);
    let mut emit = |emitted: &str, value: &str| {
        if emitted == key {
            count += 1;
            if values.len() < VALUES_OF_A_MAP {
                values.push(value.to_owned());
            }
        }
    };
    files::emitted(&job.view.job, map, job.engine(), &mut emit).ok()?;
    Some((values, count))
}

fn counted(job: &Snapshot, task: TaskId) -> Option<CountedAttempt> {
    let (worker, attempt) = job.counted(task)?;
    let mut known = (1..).zip(job.attempts.iter().filter(|known| known.task == task));
    let known = known.find(|(_, known)| known.attempt == attempt);
    let (ordinal, backup) = known.map_or((1, false), |(ordinal, known)| (ordinal, known.backup));
    Some(CountedAttempt { attempt, ordinal, worker, backup })
}

fn partitioning(job: &Snapshot, key: &str) -> Partitioning {
    let (program, reduces) = (job.program(), job.reduces());
    if job.view.job.is_map_only() {
        return Partitioning { by: "none", ..Partitioning::default() };
    }
    if !job.rules().obeys(Rule::PartitionByHash) {
        return Partitioning { by: "in-turn", reduces, ..Partitioning::default() };
    }
    let reduce =
        inspect::partitions(program, &[key], reduces, job.engine()).ok().and_then(|all| all.first().copied());
    let known = Partitioning { reduces, reduce, ..Partitioning::default() };
    let is_own = |_| job.engine().ask_program(program, &Call::Check).is_ok_and(|defined| defined.partition);
    match inspect::hashed_part(program, key) {
        _ if program.code().is_some_and(is_own) => Partitioning { by: "program", ..known },
        Some(hashed) => {
            let by = if *program == Program::UrlFrequency { "host" } else { "hash" };
            Partitioning { by, hashed: Some(hashed.to_owned()), hash: Some(ihash(hashed)), ..known }
        }
        None => {
            Partitioning { by: "range", first_byte: Some(key.bytes().next().unwrap_or(0).min(127)), ..known }
        }
    }
}
