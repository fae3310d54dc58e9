//! What `reduce` gets, prints and writes for the pairs of a preview.
//!
//! The groups lack the values of later records, so a correct `reduce` can fail on them. Such a failure is
//! shown with its group, but is not the problem of the preview.

use super::advice::{self, Reducer};
use super::files::{RawGroup, borrowed_groups, cut, quoted};
use super::problems::JobProblem;
use super::records::VALUES_SHOWN;
use crate::run_with_console;
use serde::Serialize;
use splitbrain::protocols::mapreduce::script::{Call, Printed};
use splitbrain::protocols::mapreduce::{Engine, Job, Rules, TaskId, inspect, keys};
use std::collections::BTreeMap;
use tsify::Tsify;

const LINES_SHOWN: usize = 20;

/// One reduce task on the first keys of a preview's pairs, without a combiner.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct ReducePreview {
    /// They end with the group on which `reduce` fails, unless the job skips that group.
    groups: Vec<PreviewGroup>,
    /// The number of all keys among the preview's pairs.
    key_count: u64,
    /// The failure of the task, if it belongs to no group.
    problem: Option<JobProblem>,
    /// The interpreter's advice on these groups. It becomes a part of the preview's.
    #[serde(skip)]
    pub(super) advice: Vec<String>,
}

impl ReducePreview {
    pub(super) fn has_output(&self) -> bool {
        self.groups.iter().any(|group| group.line_count > 0)
    }
}

/// One call of `reduce`.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct PreviewGroup {
    key: String,
    /// The first 50 of `count`. A text that looks like a number has quotes.
    values: Vec<String>,
    count: u64,
    /// The first 20 of `lineCount` lines of output.
    lines: Vec<String>,
    line_count: u64,
    logs: Vec<String>,
    problem: Option<JobProblem>,
}

/// Reduces the first `limit` keys of these pairs. Returns none if there is nothing to reduce.
pub(super) fn preview(
    job: &Job,
    pairs: &[(String, String)],
    limit: usize,
    engine: &Engine,
) -> Option<ReducePreview> {
    if job.is_map_only() || pairs.is_empty() {
        return None;
    }
    let mut groups = grouped(pairs);
    let key_count = groups.len() as u64;
    groups.truncate(limit);
    let mut shown: Vec<_> = groups.iter().map(|group| PreviewGroup::new(job, group)).collect();

    if job.spec().app.module().is_none() {
        for (shown, group) in shown.iter_mut().zip(&groups) {
            shown.take_output(&output_of(job, group, engine).unwrap_or_default());
        }
    }
    let mut problem = None;
    let mut advice = Vec::new();
    if job.spec().app.code().is_some() {
        problem = reduce_into(job, &groups, &mut shown, &mut advice);
    }
    Some(ReducePreview { groups: shown, key_count, problem, advice })
}

fn grouped(pairs: &[(String, String)]) -> Vec<RawGroup<'_>> {
    let mut values_by_key: BTreeMap<_, Vec<_>> = BTreeMap::new();
    for (key, value) in pairs {
        values_by_key.entry(key.into()).or_default().push(value.into());
    }
    let mut groups: Vec<RawGroup<'_>> = values_by_key.into_iter().collect();
    keys::sort(&mut groups, |(key, _)| key);
    groups
}

/// Returns the output for one group of a program that is no module. Only a task knows its format.
fn output_of(job: &Job, (key, values): &RawGroup<'_>, engine: &Engine) -> Option<String> {
    let line = |value| format!("{}\n", serde_json::json!({ "Key": key, "Value": value }));
    let file: String = values.iter().map(line).collect();
    let result = inspect::reduce_task(job, 0, &[file.into_bytes()], &[], engine, Rules::ALL).ok()?;
    Some(result.files.first()?.text().into_owned())
}

/// Calls the user's `reduce`, and adds what it does to `shown`. Returns a problem that belongs to no group.
fn reduce_into(
    job: &Job,
    groups: &[RawGroup<'_>],
    shown: &mut Vec<PreviewGroup>,
    advice: &mut Vec<String>,
) -> Option<JobProblem> {
    let program = job.program_for(TaskId::reduce(0));
    // One call has all groups, because a reducer can keep state from one key to the next.
    let reduce = |groups: &[RawGroup<'_>]| {
        run_with_console(&program, &Call::Reduce { groups: &borrowed_groups(groups), skipping: false })
    };
    let (mut answer, details, printed) = reduce(groups);
    if answer.is_ok() {
        *advice = details.advice;
    }
    let mut later_problem = None;

    if let Err(failure) = &answer {
        let Some(index) = failure.record.map(|index| index as usize).filter(|&index| index < shown.len())
        else {
            add_logs(shown, printed);
            return Some(JobProblem::new(failure.clone(), None, None));
        };
        let (key, values) = &groups[index];
        let failure = advice::explained_on_group(&program, Reducer::Reduce, (key, values), failure.clone());
        let problem = JobProblem::new(failure, None, None);
        let mut later = shown.split_off(index + 1);
        if job.spec().skip_bad_records && !problem.ends_the_task() && !later.is_empty() {
            later_problem = reduce_into(job, &groups[index + 1..], &mut later, &mut Vec::new());
            shown.append(&mut later);
        }
        shown[index].problem = Some(problem);
        // A failed call has no output, so the groups before the failure run again.
        answer = reduce(&groups[..index]).0;
    }

    add_logs(shown, printed);
    if let (Ok(answer), Some(_)) = (answer, program.module()) {
        for (group, text) in shown.iter_mut().zip(&answer.texts) {
            group.take_output(text);
        }
    }
    later_problem
}

/// Gives each group the lines that were printed for it. Those of the top-level code are shown with `map`.
fn add_logs(shown: &mut [PreviewGroup], printed: Printed) {
    for line in printed.lines {
        if let Some(group) = line.record.and_then(|index| shown.get_mut(index as usize)) {
            group.logs.push(line.text);
        }
    }
    let last_to_print = shown.iter_mut().rfind(|group| !group.logs.is_empty());
    if let Some(group) = last_to_print.filter(|_| printed.omitted > 0) {
        group.logs.push(format!("… and {} more", printed.omitted));
    }
}

impl PreviewGroup {
    fn new(job: &Job, (key, values): &RawGroup<'_>) -> PreviewGroup {
        let first = values.iter().take(VALUES_SHOWN);
        PreviewGroup {
            key: keys::text(key).into(),
            values: first.map(|value| quoted(&job.spec().app, value)).collect(),
            count: values.len() as u64,
            lines: Vec::new(),
            line_count: 0,
            logs: Vec::new(),
            problem: None,
        }
    }

    fn take_output(&mut self, text: &str) {
        self.lines = text.lines().take(LINES_SHOWN).map(cut).collect();
        self.line_count = text.lines().count() as u64;
    }
}
