//! The failures of a job's program, each with the record that caused it. A failure in a run has only the
//! record's index, because its message is part of the run's fingerprint.

use super::advice::{self, Reducer};
use super::files::{self, RawGroup, borrowed, cut, shown, skipped_records, text_of};
use super::left_out::LeftOut;
use super::records::VALUES_SHOWN;
use super::snapshot::Snapshot;
use super::tasks::TaskRef;
use crate::mapreduce::job::Counter;
use serde::Serialize;
use splitbrain::base::sort;
use splitbrain::protocols::mapreduce::script::{Call, Failure, FailureKind};
use splitbrain::protocols::mapreduce::user_program::Language;
use splitbrain::protocols::mapreduce::{
    Counters, Engine, Input, Job, Phase, Records, Rules, Spec, TaskId, chain, inspect, keys,
};
use tsify::Tsify;

const SKIPPED_SHOWN: usize = 20;

/// A failure of a job's program.
#[derive(Clone, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct JobProblem {
    message: String,
    #[tsify(type = "Failure[\"kind\"]")]
    kind: FailureKind,
    /// The line of the program, from 1.
    line: Option<u32>,
    column: Option<u32>,
    task: Option<TaskRef>,
    /// What the program was working on.
    record: Option<QuotedRecord>,
    /// For a failure on a file's first line or on a key: true if the function succeeds on the next record, so
    /// that a header may be the cause. It is absent if that was not tried.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    next_passes: Option<bool>,
}

/// A record of `map`, or a group of `combine`, `partition` or `reduce`.
#[derive(Clone, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub(super) enum QuotedRecord {
    /// `line` is null if the record is a whole split.
    Input { file: String, line: Option<u64>, text: String },
    /// `values` are the first of `count`.
    Group {
        key: String,
        values: Vec<String>,
        /// `values` with quotes around each text that looks like a number, if there is one.
        #[serde(rename = "quotedValues", skip_serializing_if = "Option::is_none")]
        #[tsify(optional)]
        quoted_values: Option<Vec<String>>,
        count: u64,
    },
}

/// The failure of a job, and the records that it has skipped.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct JobProblems {
    version: String,
    failure: Option<JobProblem>,
    /// The first 20.
    skipped: Vec<JobProblem>,
    skipped_count: u64,
    /// What the whole chain has left out. It is absent if that is nothing, and until the job is done.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    left_out: Option<LeftOut>,
}

/// What a task has counted and skipped. Both are empty until the task is completed.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct TaskReport {
    version: String,
    counters: Vec<Counter>,
    /// The first 20.
    skipped: Vec<JobProblem>,
    skipped_count: u64,
}

impl JobProblem {
    pub(super) fn new(failure: Failure, task: Option<TaskId>, record: Option<QuotedRecord>) -> JobProblem {
        let Failure { message, kind, line, column, .. } = failure;
        JobProblem { message, kind, line, column, task: task.map(TaskRef::from), record, next_passes: None }
    }

    /// Notes whether the next record passes, if the record that has failed can come from a header.
    pub(super) fn compare_with_next(&mut self, next_passes: impl FnOnce() -> Option<bool>) {
        let can_be_header = matches!(
            self.record,
            Some(QuotedRecord::Input { line: Some(1), .. } | QuotedRecord::Group { .. })
        );
        if can_be_header && !self.ends_the_task() {
            self.next_passes = next_passes();
        }
    }

    /// Adds the right form of a function that seems to have a wrong one, since that is the likely cause.
    fn with_advice(mut self, advice: &[String]) -> JobProblem {
        if !advice.is_empty() {
            let advice = advice.join(" ");
            self.message =
                format!("{}. {}", self.message.trim_end_matches('.'), advice.trim_end_matches('.'));
        }
        self
    }

    /// Returns true if skipping the record would not help.
    pub(super) fn ends_the_task(&self) -> bool {
        !self.kind.is_of_a_record()
    }
}

/// Quotes the record with this index in a split.
pub(super) fn quote_input(records: Records, input: &Input, index: u32) -> Option<QuotedRecord> {
    let (file, text) = (String::from(&*input.name), text_of(input));
    Some(match records {
        Records::Whole => QuotedRecord::Input { file, line: None, text: cut(&text) },
        Records::Lines => {
            let line = u64::from(input.first_line.get()) + u64::from(index);
            QuotedRecord::Input { file, line: Some(line), text: cut(text.lines().nth(index as usize)?) }
        }
    })
}

fn quote_group(job: &Job, key: &str, values: &[impl AsRef<str>]) -> QuotedRecord {
    let program = &job.spec().app;
    let first = files::first(values, VALUES_SHOWN);
    QuotedRecord::Group {
        key: keys::text(key).to_owned(),
        values: first.iter().map(|value| shown(program, value.as_ref())).collect(),
        quoted_values: files::all_quoted_if_needed(program, first),
        count: values.len() as u64,
    }
}

fn map_problem(job: &Job, map: u32, failure: Failure, engine: &Engine) -> JobProblem {
    let task = TaskId::map(map);
    let program = job.program_for(task);
    if let Some((index, input)) = failure.record.zip(job.input(map)) {
        let text = text_of(input);
        let failure = match job.spec().records.of(input, &text).get(index as usize) {
            Some((key, value)) => advice::explained_on_record(&program, (key, value), failure),
            None => failure,
        };
        return JobProblem::new(failure, Some(task), quote_input(job.spec().records, input, index));
    }

    let Some((key, values)) = failing_group(job, map, engine) else {
        return JobProblem::new(failure, Some(task), None);
    };
    let failure = advice::explained_on_group(&program, Reducer::Combine, (&key, &values), failure);
    JobProblem::new(failure, Some(task), Some(quote_group(job, &key, &values)))
}

/// Returns the problem of the map task that makes a job fail.
fn failed_map(job: &Job, map: u32, failure: Failure, engine: &Engine) -> JobProblem {
    let advice = advice::on_failed_map(job, map, &failure, engine);
    let index = failure.record;
    let mut problem = map_problem(job, map, failure, engine).with_advice(&advice);
    problem.compare_with_next(|| maps_next_record(job, map, index?, engine));
    problem
}

/// Returns true if `map` succeeds on the record after this one; none if there is no such record.
fn maps_next_record(job: &Job, map: u32, index: u32, engine: &Engine) -> Option<bool> {
    (map..job.map_tasks()).find_map(|number| {
        let input = job.input(number)?;
        let text = text_of(input);
        let records = job.spec().records.of(input, &text);
        let (key, value) = records.get(if number == map { index as usize + 1 } else { 0 })?;
        let program = job.program_for(TaskId::map(number));
        Some(inspect::map_records(&program, &[(key, value)], false, engine, &mut |_, _| {}).is_ok())
    })
}

/// Returns the group of a map's pairs on which the user's `partition` or `combine` fails. Such a failure
/// names no record.
fn failing_group(job: &Job, map: u32, engine: &Engine) -> Option<(String, Vec<String>)> {
    job.spec().app.code().filter(|_| !job.is_map_only())?;
    let gathered = files::emitted_by_key(job, map, engine)?;
    let keys: Vec<&str> = gathered.keys().map(String::as_str).collect();
    let mut groups: Vec<(&str, Vec<&str>)> =
        gathered.iter().map(|(key, values)| (&**key, values.iter().map(String::as_str).collect())).collect();
    let failure = match inspect::partitions(&job.spec().app, &keys, job.reduce_tasks(), engine) {
        Err(failure) => failure,
        Ok(partitions) => {
            // A worker combines one partition after another.
            let mut numbered: Vec<_> = partitions.into_iter().zip(groups).collect();
            sort::by_key(&mut numbered, |&(partition, _)| partition);
            groups = numbered.into_iter().map(|(_, group)| group).collect();
            engine
                .ask_program(&job.program_for(TaskId::map(map)), &Call::Combine { groups: &groups })
                .err()?
        }
    };
    let (key, _) = groups.get(failure.record? as usize)?;
    Some((key.to_string(), gathered.get(*key)?.clone()))
}

fn reduce_problem(job: &Job, reduce: u32, failure: Failure, groups: &[RawGroup<'_>]) -> JobProblem {
    let task = TaskId::reduce(reduce);
    let Some((key, values)) = failure.record.and_then(|index| groups.get(index as usize)) else {
        return JobProblem::new(failure, Some(task), None);
    };
    let failure = advice::explained_on_group(&job.program_for(task), Reducer::Reduce, (key, values), failure);
    JobProblem::new(failure, Some(task), Some(quote_group(job, key, values)))
}

/// Returns the problem of the reduce task that makes a job fail. It says so if the cause is that the keys are
/// spread over several tasks.
fn failed_reduce(
    job: &Job,
    reduce: u32,
    failure: Failure,
    groups: &[RawGroup<'_>],
    engine: &Engine,
) -> JobProblem {
    // The failure of a chain's `until` is also reported for a reduce task.
    let is_in_reduce = || matches!(call_reduce(job, reduce, groups, false, engine), Some(Err(_)));
    let tasks = job.reduce_tasks();
    let mut advice = Vec::new();
    if tasks > 1 && failure.kind.is_of_a_record() && is_in_reduce() && works_in_one_task(job, engine) {
        let partitioner = match job.spec().app.module().and_then(|module| module.language) {
            Some(Language::Python) => "mapreduce.partition.keypartitioner.options",
            _ => "partition(key, n)",
        };
        advice.push(format!(
            "This works with one reduce task, but each of the {tasks} tasks gets only some of the keys. \
             Use one task, or keep related keys together with {partitioner}."
        ));
    }
    advice.extend(advice::on_failed_reduce(job, reduce, &failure, groups, engine));
    let index = failure.record;
    let mut problem = reduce_problem(job, reduce, failure, groups).with_advice(&advice);
    problem.compare_with_next(|| {
        let next = index? as usize + 1;
        match groups.get(next..=next) {
            Some(group) => Some(call_reduce(job, reduce, group, false, engine)?.is_ok()),
            // The last key has no next one, but those before it have passed.
            None => (next > 1).then_some(true),
        }
    });
    problem
}

/// Returns true if a single reduce task can process all that the job's maps have written.
fn works_in_one_task(job: &Job, engine: &Engine) -> bool {
    let written: Vec<String> =
        (0..job.map_tasks()).flat_map(|map| files::written_by(job, map, engine)).collect();
    let with_one_task = Job::from(Spec { reduce_tasks: 1, ..job.spec().clone() });
    matches!(call_reduce(&with_one_task, 0, &files::groups(&written, true), false, engine), Some(Ok(_)))
}

/// Calls the user's `reduce`; none for a built-in program, whose `reduce` does not fail on the pairs of its
/// own `map`.
fn call_reduce(
    job: &Job,
    reduce: u32,
    groups: &[RawGroup<'_>],
    skipping: bool,
    engine: &Engine,
) -> Option<Result<Vec<u32>, Failure>> {
    job.spec().app.code()?;
    let program = job.program_for(TaskId::reduce(reduce));
    let answer =
        engine.ask_program(&program, &Call::Reduce { groups: &files::borrowed_groups(groups), skipping });
    Some(answer.map(|answer| answer.skipped.clone()))
}

/// Runs a job without a cluster, and returns the problem that would make it fail.
pub(super) fn first_of(job: &Job, engine: &Engine) -> Option<JobProblem> {
    if let Some(Err(failure)) =
        job.spec().app.code().map(|_| engine.ask_program(&job.spec().app, &Call::Check))
    {
        return Some(JobProblem::new(failure, None, None));
    }
    let job = &*chain::with_stated_reduce_tasks(job, engine);
    let mut written = Vec::new();
    for map in 0..job.map_tasks() {
        let skip = skipped_records(job, map, engine);
        match skip.and_then(|skip| inspect::map_task(job, map, &skip, engine, Rules::ALL)) {
            Ok(result) => written.push(result.files),
            Err(failure) => return Some(failed_map(job, map, failure, engine)),
        }
    }
    job.spec().app.code()?;
    (0..job.reduce_tasks()).find_map(|reduce| {
        let texts: Vec<String> =
            written.iter().map(|files| files[reduce as usize].text().into_owned()).collect();
        let groups = files::groups(&texts, true);
        let failure = call_reduce(job, reduce, &groups, job.spec().skip_bad_records, engine)?.err()?;
        Some(failed_reduce(job, reduce, failure, &groups, engine))
    })
}

/// The indexes of the records that a task has skipped, and the problems of the first of them. An answer of the
/// interpreter lists only the indexes, so each of these records is run alone to get its message.
type Skipped = (Vec<u32>, Vec<JobProblem>);

/// Returns what a completed task has skipped, with at most `limit` problems.
fn skipped_by(snapshot: &Snapshot, task: TaskId, limit: usize) -> Skipped {
    let (job, engine) = (&snapshot.view.job, snapshot.engine());
    if !job.spec().skip_bad_records || snapshot.counted(task).is_none() {
        return Skipped::default();
    }
    if task.phase == Phase::Map {
        return skipped_by_map(job, task.number, limit, engine);
    }
    let texts = snapshot.fetched_files(task.number).unwrap_or_default();
    skipped_by_reduce(job, task.number, &snapshot.groups(&texts), limit, engine)
}

pub(super) fn skipped_by_map(job: &Job, map: u32, limit: usize, engine: &Engine) -> Skipped {
    let Some(input) = job.input(map) else { return Skipped::default() };
    let indexes = skipped_records(job, map, engine).unwrap_or_default();
    let text = text_of(input);
    let records = job.spec().records.of(input, &text);
    let program = job.program_for(TaskId::map(map));
    let problem = |&index: &u32| {
        let record = borrowed(records.get(index as usize..=index as usize)?);
        let failure = inspect::map_records(&program, &record, false, engine, &mut |_, _| {}).err()?;
        Some(map_problem(job, map, Failure { record: Some(index), ..failure }, engine))
    };
    let problems = indexes.iter().take(limit).filter_map(problem).collect();
    (indexes, problems)
}

pub(super) fn skipped_by_reduce(
    job: &Job,
    reduce: u32,
    groups: &[RawGroup<'_>],
    limit: usize,
    engine: &Engine,
) -> Skipped {
    let indexes = call_reduce(job, reduce, groups, true, engine).and_then(Result::ok).unwrap_or_default();
    let problem = |&index: &u32| {
        let group = groups.get(index as usize..=index as usize)?;
        let failure = call_reduce(job, reduce, group, false, engine)?.err()?;
        Some(reduce_problem(job, reduce, failure, group))
    };
    let problems = indexes.iter().take(limit).filter_map(problem).collect();
    (indexes, problems)
}

pub(super) fn of_job(snapshot: &Snapshot) -> JobProblems {
    let view = &snapshot.view;
    let failure = view.failure.as_deref().map(|failed| match failed.task {
        TaskId { phase: Phase::Map, number } => {
            failed_map(&view.job, number, failed.failure.clone(), snapshot.engine())
        }
        TaskId { phase: Phase::Reduce, number } => {
            let texts = snapshot.fetched_files(number).unwrap_or_default();
            let groups = snapshot.groups(&texts);
            failed_reduce(&view.job, number, failed.failure.clone(), &groups, snapshot.engine())
        }
    });
    let skipped_count = view.counters.get(Counters::SKIPPED);
    let wanted = skipped_count.min(SKIPPED_SHOWN as u64) as usize;
    let mut skipped = Vec::new();
    for task in (0..snapshot.maps()).map(TaskId::map).chain((0..snapshot.reduces()).map(TaskId::reduce)) {
        if skipped.len() < wanted {
            skipped.extend(skipped_by(snapshot, task, wanted - skipped.len()).1);
        }
    }
    let left_out = LeftOut::of(snapshot, &skipped);
    JobProblems { version: snapshot.version(), failure, skipped, skipped_count, left_out }
}

pub(super) fn of_task(snapshot: &Snapshot, task: TaskId) -> TaskReport {
    let (job, engine, rules) = (&snapshot.view.job, snapshot.engine(), snapshot.rules());
    let (indexes, skipped) = skipped_by(snapshot, task, SKIPPED_SHOWN);
    // The coordinator keeps only the sums of all tasks' counters, so the task is run again.
    let result = snapshot.counted(task).and_then(|_| match task.phase {
        Phase::Map => inspect::map_task(job, task.number, &indexes, engine, rules).ok(),
        Phase::Reduce => {
            let files: Vec<Vec<u8>> =
                snapshot.fetched_files(task.number)?.into_iter().map(String::into_bytes).collect();
            inspect::reduce_task(job, task.number, &files, &indexes, engine, rules).ok()
        }
    });
    let counters = result.iter().flat_map(|result| result.counters.iter());
    TaskReport {
        version: snapshot.version(),
        counters: counters.map(|(name, value)| Counter { name: name.to_owned(), value }).collect(),
        skipped,
        skipped_count: indexes.len() as u64,
    }
}
