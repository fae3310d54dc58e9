//! Asks advice.js about a call that has its answer. The advisor calls the program again for one record or
//! group, which this module chooses.

use rquickjs::{IntoJs, Object, Result, Value};
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure};

use crate::program::Program;

/// A `reduce` that works is called again with only so many values, because every reduce task pays for that.
const MAX_WATCHED_VALUES: usize = 100;

/// Returns a sentence about the mistake that a call shows, with its line.
pub(crate) fn on_call(
    program: &Program<'_, '_>,
    call: &Call<'_>,
    answer: &std::result::Result<Answer, Failure>,
) -> Option<String> {
    let (index, has_given) = match answer {
        Err(failure) if failure.record == Some(0) => (0, false),
        Ok(answer) if has_given_nothing(answer) => (0, false),
        // A skipped group has no text, so the indexes of the later texts are not those of their groups.
        Ok(answer) if matches!(call, Call::Reduce { .. }) && answer.skipped.is_empty() => {
            (answer.texts.iter().position(|text| !text.is_empty())?, true)
        }
        _ => return None,
    };
    ask(program, "advise", call, index, has_given)?.as_string()?.to_string().ok()
}

/// Returns the failure of a call with its cause and the place of that cause, as far as they are known.
pub(crate) fn explained(program: &Program<'_, '_>, call: &Call<'_>, failure: Failure) -> Failure {
    let index = failure.record.filter(|_| failure.kind.is_of_a_record());
    let answer = index.and_then(|index| ask(program, "explain", call, index as usize, false));
    let cause = answer.and_then(|answer| program.settle(Cause::read(answer.as_object()?)).ok());
    match cause {
        Some(Cause { line, column, text: Some(text) }) => {
            let message = format!("{}. {text}", failure.message.trim_end_matches('.'));
            Failure { message, line, column, ..failure }
        }
        Some(Cause { line, column, .. }) if failure.line.is_none() => Failure { line, column, ..failure },
        _ => failure,
    }
}

/// The object that `host.d.ts` calls `Cause`.
struct Cause {
    line: Option<u32>,
    column: Option<u32>,
    text: Option<String>,
}

impl Cause {
    fn read(object: &Object<'_>) -> Result<Cause> {
        Ok(Cause { line: object.get("line")?, column: object.get("column")?, text: object.get("text")? })
    }
}

fn has_given_nothing(Answer { pairs, texts, counters, skipped, .. }: &Answer) -> bool {
    let only_counts = !counters.is_empty() && skipped.is_empty();
    pairs.is_empty() && texts.iter().all(String::is_empty) && !only_counts
}

/// Passes the record or group with this index to a method of the module's step, as the object that
/// `host.d.ts` calls `Call`. Returns none for a script, and if the method fails.
fn ask<'js>(
    program: &Program<'_, 'js>,
    method: &str,
    call: &Call<'_>,
    index: usize,
    has_given: bool,
) -> Option<Value<'js>> {
    let step = program.step()?;
    let ctx = step.ctx();
    let text = |text: &str| program.settle(text.into_js(ctx)).ok();
    let group = |groups: &[(&str, Vec<&str>)]| {
        let (key, values) = groups.get(index)?;
        let count = if has_given { values.len().min(MAX_WATCHED_VALUES) } else { values.len() };
        Some((program.key(key).ok()?, program.list(&values[..count]).ok()?))
    };
    let (name, (key, data)) = match call {
        Call::Map { records, .. } => {
            let (key, record) = records.get(index)?;
            ("map", (text(key)?, text(record)?))
        }
        Call::Combine { groups } => ("combine", group(groups)?),
        Call::Reduce { groups, .. } => ("reduce", group(groups)?),
        Call::Check | Call::Partition { .. } => return None,
    };

    let argument = Object::new(ctx.clone()).and_then(|argument| {
        argument.set("name", name)?;
        argument.set("key", key)?;
        argument.set("data", data)?;
        argument.set("emit", step.get::<_, Value>("emit")?)?;
        argument.set("hasGiven", has_given)?;
        Ok(argument)
    });
    let argument = program.settle(argument).ok()?;
    let function = program.settle(step.get(method)).ok()?;
    program.call(method, &function, (argument,)).ok()
}
