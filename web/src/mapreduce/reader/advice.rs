//! Finds the cause of a failure, and decides which advice on a function's form holds for a whole job.
//!
//! An interpreter advises on a call in which the function has given nothing, or has not read its input. But
//! a right function may give nothing for a part of the input, as a filter does.

use super::files::{self, RawGroup, borrowed, borrowed_groups, is_python, number_in_text, text_of};
use crate::run_with_console;
use serde_json::Value;
use splitbrain::protocols::mapreduce::script::{Call, Failure};
use splitbrain::protocols::mapreduce::{Engine, Job, Program, TaskId};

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

/// A function of a program that gets a key with its values.
#[derive(Clone, Copy)]
pub(super) enum Reducer {
    Combine,
    Reduce,
}

impl Reducer {
    fn name(self) -> &'static str {
        match self {
            Reducer::Combine => "combine",
            Reducer::Reduce => "reduce",
        }
    }

    fn call<'a>(self, groups: &'a [(&'a str, Vec<&'a str>)]) -> Call<'a> {
        match self {
            Reducer::Combine => Call::Combine { groups },
            Reducer::Reduce => Call::Reduce { groups, skipping: false },
        }
    }
}

/// Returns the failure of `map` on a record, with its cause and the place of that cause if they are known.
pub(super) fn explained_on_record(program: &Program, record: (&str, &str), failure: Failure) -> Failure {
    repeated(program, &Call::Map { records: &[record], skipping: false }, &failure).unwrap_or(failure)
}

/// Returns the failure on a group, with its cause and the place of that cause if they are known. It also
/// tries whether numbers in place of texts are the remedy.
pub(super) fn explained_on_group(
    program: &Program,
    reducer: Reducer,
    (key, values): (&str, &[impl AsRef<str>]),
    failure: Failure,
) -> Failure {
    let texts: Vec<&str> = values.iter().map(AsRef::as_ref).collect();
    let Some(mut explained) = repeated(program, &reducer.call(&[(key, texts.clone())]), &failure) else {
        return failure;
    };

    let converted: Vec<Option<String>> = texts.iter().map(|text| with_numbers(program, text)).collect();
    let numbers = converted.iter().zip(&texts).map(|(number, text)| number.as_deref().unwrap_or(text));
    let numbers: Vec<&str> = numbers.collect();
    if numbers != texts && run_with_console(program, &reducer.call(&[(key, numbers)])).0.is_ok() {
        explained.message = format!(
            "{}. The values have texts in place of numbers. With numbers, {} does not fail: emit Number(…) in map",
            explained.message.trim_end_matches('.'),
            reducer.name()
        );
    }
    explained
}

/// Makes a call of a module in JavaScript on the one item that has failed. Returns its explained failure;
/// none if the item alone does not fail in the same way.
fn repeated(program: &Program, call: &Call<'_>, failure: &Failure) -> Option<Failure> {
    // It would take long to reach a limit again.
    program.module().filter(|_| !is_python(program) && failure.kind.is_of_a_record())?;
    let again = run_with_console(program, call).0.err()?;
    let is_same = again.message.starts_with(failure.message.trim_end_matches('.'));
    is_same.then_some(Failure { record: failure.record, ..again })
}

/// Returns a value of an intermediate file with a number for each text that looks like one, also inside an
/// array or an object; none if it has no such text.
fn with_numbers(program: &Program, value: &str) -> Option<String> {
    if let Some(number) = number_in_text(program, value) {
        return Some(number.to_string());
    }
    let mut parts: Value = serde_json::from_str(value).ok()?;
    convert_texts(&mut parts).then(|| parts.to_string())
}

/// Returns true if it has converted a text.
fn convert_texts(value: &mut Value) -> bool {
    let convert_next = |has_converted: bool, part: &mut Value| convert_texts(part) | has_converted;
    match value {
        Value::Array(items) => items.iter_mut().fold(false, convert_next),
        Value::Object(fields) => fields.values_mut().fold(false, convert_next),
        Value::String(text) => {
            let Some(number) = text.trim().parse().ok().and_then(serde_json::Number::from_f64) else {
                return false;
            };
            *value = Value::Number(number);
            true
        }
        _ => false,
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
