//! What `map` emits and prints for the first records of a job, without a cluster. `preview_reduce` continues
//! with their pairs.

use super::advice::CommonAdvice;
use super::files::{cut, is_python, quoted_if_needed, shown, text_of};
use super::preview_reduce::{self, ReducePreview};
use super::problems::{JobProblem, quote_input};
use crate::run_with_console;
use serde::Serialize;
use splitbrain::protocols::mapreduce::script::{Call, Failure, Printed};
use splitbrain::protocols::mapreduce::{Engine, Input, Job, Program, Records, TaskId, chain, inspect, keys};
use std::collections::BTreeSet;
use tsify::Tsify;

/// The most bytes of a whole split that `map` gets in a preview.
const WHOLE_SPLIT: usize = 64 << 10;

const PAIRS_SHOWN: usize = 200;

/// The first records of a job with their pairs.
#[derive(Default, Serialize, Tsify)]
pub(super) struct JobPreview {
    records: Vec<PreviewRecord>,
    /// True if the input has more records.
    more: bool,
    /// An error in the program's text, or else the problem of the first record that has one.
    problem: Option<JobProblem>,
    /// What the program printed while it was loaded.
    logs: Vec<String>,
    /// Sentences about code that has no effect, or that would be wrong on a cluster.
    #[tsify(type = "string[]")]
    notes: BTreeSet<String>,
    /// The right form of each function that may have a wrong one, with its line.
    #[tsify(optional)]
    advice: Vec<String>,
    /// What `reduce` makes of the pairs of `records`. It is absent without pairs or without reduce tasks.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    reduce: Option<ReducePreview>,
}

/// One call of `map`.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct PreviewRecord {
    file: String,
    line: u64,
    /// The first argument of `map`.
    key: String,
    text: String,
    /// True if the record is a large split, of which `map` got only the first lines.
    cut: bool,
    /// The first 200.
    pairs: Vec<PreviewPair>,
    pair_count: u64,
    logs: Vec<String>,
    problem: Option<JobProblem>,
    #[serde(skip)]
    advice: Vec<String>,
}

/// A pair, with the reduce task that would get it. That is 0 if the job has none.
#[derive(Serialize, Tsify)]
struct PreviewPair {
    key: String,
    value: String,
    /// `value` in quotes, if it is a text that looks like a number.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    quoted: Option<String>,
    partition: u32,
}

pub(super) fn preview(job: &Job, limit: usize, engine: &Engine) -> JobPreview {
    let mut preview = first_records(job, limit, engine);
    preview.advice.extend(advice_on_map(job, &preview));
    preview.advice.extend(advice_on_reduce(&preview));
    preview
}

/// Returns the advice on what `reduce` has written. If it has written nothing, other values may change that.
fn advice_on_reduce(preview: &JobPreview) -> Vec<String> {
    let reduce = preview.reduce.as_ref().filter(|reduce| reduce.has_output());
    reduce.map(|reduce| reduce.advice.clone()).unwrap_or_default()
}

/// Returns the advice that all records of a preview have got, if later records cannot prove it wrong.
fn advice_on_map(job: &Job, preview: &JobPreview) -> Vec<String> {
    // In Python, the advice is that the mapper has not read its input, so the records do not matter.
    let may_emit_later =
        !is_python(&job.spec().app) && (preview.more || preview.records.iter().any(|record| record.cut));
    if may_emit_later && preview.problem.is_none() {
        return Vec::new();
    }
    let mut common = CommonAdvice::default();
    preview.records.iter().for_each(|record| common.add(&record.advice));
    common.sentences().to_vec()
}

fn first_records(job: &Job, limit: usize, engine: &Engine) -> JobPreview {
    let mut preview = JobPreview::default();
    if job.spec().app.code().is_some() {
        let (answer, details, printed) = run_with_console(&job.spec().app, &Call::Check);
        preview.notes.extend(details.notes.into_iter().chain(details.warnings));
        preview.advice = details.advice;
        preview.logs = logs(printed, None);
        if let Err(failure) = answer {
            preview.problem = Some(JobProblem::new(failure, None, None));
            return preview;
        }
    }
    let job = &*chain::with_stated_reduce_tasks(job, engine);
    let mut pairs = Vec::new();
    'inputs: for (map, input) in (0..).zip(job.spec().inputs.iter()) {
        let program = job.program_for(TaskId::map(map));
        let text = text_of(input);
        for (index, (key, value)) in (0..).zip(job.spec().records.of(input, &text)) {
            // After a record that exceeds a limit, such as an endless loop, each further one would take as
            // long.
            let has_stopped = preview
                .records
                .last()
                .and_then(|record| record.problem.as_ref())
                .is_some_and(JobProblem::ends_the_task);
            if preview.records.len() >= limit || has_stopped {
                preview.more = true;
                break 'inputs;
            }
            let (record, emitted) =
                record(job, &program, input, index, (&key, value), engine, &mut preview.notes);
            if let Some(problem) = preview.records.last_mut().and_then(|before| before.problem.as_mut()) {
                problem.compare_with_next(|| Some(record.problem.is_none()));
            }
            preview.records.push(record);
            pairs.extend(emitted);
        }
    }
    preview.problem = preview.records.iter().find_map(|record| record.problem.clone());
    preview.reduce = preview_reduce::preview(job, &pairs, limit, engine);
    preview
}

/// Calls `map` for one record. Also returns all its pairs, as an intermediate file would hold them.
fn record(
    job: &Job,
    program: &Program,
    input: &Input,
    index: u32,
    (key, whole): (&str, &str),
    engine: &Engine,
    notes: &mut BTreeSet<String>,
) -> (PreviewRecord, Pairs) {
    let records = job.spec().records;
    let value = if records == Records::Whole { first_lines(whole) } else { whole };
    let (pairs, logs, advice) = map(program, (key, value), engine, notes);
    let mut record = PreviewRecord {
        file: String::from(&*input.name),
        line: u64::from(input.first_line.get()) + u64::from(index),
        key: key.to_owned(),
        text: cut(value),
        cut: value.len() < whole.len(),
        pairs: Vec::new(),
        pair_count: pairs.as_ref().map_or(0, |pairs| pairs.len() as u64),
        logs,
        problem: None,
        advice,
    };
    let partitioned = pairs.and_then(|pairs| {
        let keys: Vec<&str> = pairs.iter().take(PAIRS_SHOWN).map(|(key, _)| &**key).collect();
        let partitions = if job.is_map_only() {
            vec![0; keys.len()]
        } else {
            inspect::partitions(program, &keys, job.reduce_tasks().max(1), engine)?
        };
        let pair = |((key, value), partition): (&(String, String), u32)| PreviewPair {
            key: keys::text(key).into(),
            value: shown(program, value),
            quoted: quoted_if_needed(program, value),
            partition,
        };
        record.pairs = pairs.iter().zip(partitions).map(pair).collect();
        Ok(pairs)
    });
    let pairs = partitioned.unwrap_or_else(|failure| {
        record.problem = Some(JobProblem::new(failure, None, quote_input(records, input, index)));
        Vec::new()
    });
    (record, pairs)
}

type Pairs = Vec<(String, String)>;

/// Calls `map` for one record. Returns its pairs, what it printed, and the advice on it.
fn map(
    program: &Program,
    record: (&str, &str),
    engine: &Engine,
    notes: &mut BTreeSet<String>,
) -> (Result<Pairs, Failure>, Vec<String>, Vec<String>) {
    if program.code().is_some() {
        let (answer, details, printed) =
            run_with_console(program, &Call::Map { records: &[record], skipping: false });
        notes.extend(details.notes.into_iter().chain(details.warnings));
        return (answer.map(|answer| answer.pairs), logs(printed, Some(0)), details.advice);
    }
    let mut pairs = Vec::new();
    let result = inspect::map_records(program, &[record], false, engine, &mut |key, value| {
        pairs.push((key.into(), value.into()))
    });
    (result.map(|_| pairs), Vec::new(), Vec::new())
}

/// Returns the lines that were printed for a record, or by the top-level code if `record` is none.
fn logs(printed: Printed, record: Option<u32>) -> Vec<String> {
    let omitted = (printed.omitted > 0).then(|| format!("… and {} more", printed.omitted));
    printed
        .lines
        .into_iter()
        .filter(|line| line.record == record)
        .map(|line| line.text)
        .chain(omitted)
        .collect()
}

fn first_lines(text: &str) -> &str {
    if text.len() <= WHOLE_SPLIT {
        return text;
    }
    let start = &text[..text.floor_char_boundary(WHOLE_SPLIT)];
    start.rfind('\n').map_or(start, |end| &start[..=end])
}
