//! Decides which advice on a function's form holds for a whole job.
//!
//! An interpreter advises on a call in which the function has given nothing, or has not read its input. But
//! a right function may give nothing for a part of the input, as a filter does.

use super::files::{self, RawGroup, borrowed, borrowed_groups, text_of};
use crate::run_with_console;
use splitbrain::protocols::mapreduce::script::{Call, Failure};
use splitbrain::protocols::mapreduce::{Engine, Job, TaskId};

/// After a failure, a function is tried on this many records or groups of its task.
const MAX_TRIED: usize = 1_000;

/// The advice that every call of a function has given so far.
#[derive(Default)]
pub(super) struct CommonAdvice(Option<Vec<String>>);

impl CommonAdvice {
    /// Counts a call that had some input.
    pub(super) fn add(&mut self, advice: &[String]) {
        self.0.get_or_insert_with(|| advice.to_vec()).retain(|known| advice.contains(known));
    }

    pub(super) fn sentences(&self) -> &[String] {
        self.0.as_deref().unwrap_or_default()
    }
}

/// Returns the advice for the failure of a map task, which may be that of its combiner.
pub(super) fn on_failed_map(job: &Job, map: u32, failure: &Failure, engine: &Engine) -> Vec<String> {
    let program = job.program_for(TaskId::map(map));
    let advise = |call: &Call<'_>| run_with_console(&program, call).1.advice;
    on_failure(job, failure, engine, || {
        let Some(index) = failure.record else {
            let gathered = files::emitted_by_key(job, map, engine).filter(|_| job.spec().combine)?;
            let (key, values) = gathered.first_key_value()?;
            return Some(advise(&Call::Combine {
                groups: &[(key, values.iter().map(String::as_str).collect())],
            }));
        };
        let input = job.input(map)?;
        let text = text_of(input);
        let records = job.spec().records.of(input, &text);
        confirmed(&borrowed(&records), index, |records| advise(&Call::Map { records, skipping: true }))
    })
}

/// Returns the advice for the failure of a reduce task that has these groups.
pub(super) fn on_failed_reduce(
    job: &Job,
    reduce: u32,
    failure: &Failure,
    groups: &[RawGroup<'_>],
    engine: &Engine,
) -> Vec<String> {
    let program = job.program_for(TaskId::reduce(reduce));
    on_failure(job, failure, engine, || {
        confirmed(&borrowed_groups(groups), failure.record?, |groups| {
            run_with_console(&program, &Call::Reduce { groups, skipping: true }).1.advice
        })
    })
}

/// Returns the advice of a module's check, and then that on the function which has failed.
fn on_failure(
    job: &Job,
    failure: &Failure,
    engine: &Engine,
    on_function: impl FnOnce() -> Option<Vec<String>>,
) -> Vec<String> {
    let program = &job.spec().app;
    let Some(checked) = program.module().and_then(|_| engine.details(program, &Call::Check).ok()) else {
        return Vec::new();
    };
    // It would take long to reach a limit again.
    let on_function = failure.kind.is_of_a_record().then(on_function).flatten();
    [checked.advice.clone(), on_function.unwrap_or_default()].concat()
}

/// Returns the advice for the item that has failed, if the function gives nothing for the others either.
fn confirmed<T>(items: &[T], failed: u32, advise: impl Fn(&[T]) -> Vec<String>) -> Option<Vec<String>> {
    let alone = advise(items.get(failed as usize..=failed as usize)?);
    (!alone.is_empty()).then(|| advise(files::first(items, MAX_TRIED)))
}
