//! This project's own format for histories: a line of JSON for each operation.
//!
//! ```text
//! {"process":0,"key":"x","call":{"write":"1"},"called":0,"returned":[7,"done"]}
//! {"process":1,"key":"x","call":"read","called":3,"returned":[9,{"value":"1"}]}
//! {"process":2,"key":"x","call":{"append":"2"},"called":4,"returned":null}
//! ```
//!
//! The lines may also be the items of an array. Times are numbers in any unit. `returned` is null if the
//! client never learned the outcome.

use super::datum::{Datum, ParseError};
use super::fields::Role;
use super::guesses::{Alternative, Scope};
use super::reading::Reading;
use super::{Doubt, History, Malformed, arguments, etcd, models, number, timestamp};
use crate::check::linearizable::{Call, Model, Operation, Reply};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Parses a history of operations on an object of the kind `model`, such as a register or a queue.
///
/// # Errors
/// The first line that is not a valid operation, and why.
pub fn read(text: &str, model: Model) -> Result<History, Malformed> {
    Reading::strictly(text, model, read_into)
}

/// A time: its whole part, and the digits after its point without zeros at their end.
type Time = (u64, String);

/// Parses the text of `reading` as one JSON object for each operation, and adds the operations to `reading`.
pub(super) fn read_into(reading: &mut Reading<'_>) -> Result<(), Malformed> {
    let mut times: Vec<Time> = Vec::new();
    let mut are_rounded = true;
    reading.records("an operation as a line of JSON", &mut |reading, record, offset| {
        // Any other field is ignored, with a warning.
        reading.ignore_unknown_fields(
            record,
            &["process", "call", "called", "returned"],
            Role::Operation,
            offset,
        );
        are_rounded &= record.field("called").and_then(Datum::name).is_some_and(timestamp::seems_rounded);
        let (operation, [called, returned]) = parse_operation(reading, record)?;
        if record.field("returned").is_none() {
            reading.note_at(offset, "there is no field `returned`, so the call is taken as unanswered.");
        }
        let in_order =
            if returned < called { Err("an answer that comes after the call".into()) } else { Ok(()) };
        in_order
            .and_then(|()| check_reply_kind(&operation, reading.model))
            .map_err(|expected| (expected, format!("`{operation}`")))?;
        // `add` returns false if it leaves the operation out, as it may do with a read of nil.
        if reading.add(operation, offset)? {
            times.extend([called, returned]);
        }
        Ok(())
    })?;
    reading.is_parsed = true;
    // Refuse a history whose answers seem to be in an ignored field. Without answers it would always pass.
    if let Some(other) = reading.ignored_field()
        && reading.operations.iter().all(|(one, _)| one.returned.is_none())
    {
        return Err(Malformed::at(
            reading.text,
            0,
            "operations with `returned`",
            format!("none: if `{other}` or another field has the answers, rename it"),
        ));
    }
    if are_rounded && timestamp::has_ties(times.iter().collect()) {
        reading.guess(Doubt::about_rounding(None), Alternative::Unknown, Scope::Linearizable);
    }
    if times.iter().any(|(_, fraction)| !fraction.is_empty()) {
        reading.note("Times with a decimal point are replaced by their ranks, which keeps their order.");
        replace_times_by_ranks(&mut reading.operations, &times);
    }
    Ok(())
}

/// Replaces each time of the operations by its rank. `times` has two entries for each operation, in the same
/// order: the time of its call and that of its answer.
fn replace_times_by_ranks(operations: &mut [(Operation, usize)], times: &[Time]) {
    let mut sorted: Vec<&Time> = times.iter().collect();
    sorted.sort_unstable();
    // The number of times in the file that are earlier than this one.
    let rank = |time: &Time| sorted.partition_point(|&other| other < time) as u64;
    for ((operation, _), both) in operations.iter_mut().zip(times.chunks(2)) {
        operation.called = rank(&both[0]);
        operation.returned.iter_mut().for_each(|(at, _)| *at = rank(&both[1]));
    }
}

/// Parses one line. Returns the operation, and the times of its call and its answer with their fractions.
/// If `returned` is missing or null, both times are that of the call.
fn parse_operation(
    reading: &mut Reading<'_>,
    record: &Datum<'_>,
) -> Result<(Operation, [Time; 2]), ParseError> {
    let field = |name: &str| {
        record.field(name).ok_or_else(|| record.type_error(format!("an operation with `{name}`")))
    };
    let process = field("process")?;
    let process = process.as_u64().ok_or_else(|| process.type_error("a whole number as `process`"))?;
    let key = record.field(reading.options.key_field()).map_or(Ok(None), Datum::key)?;
    let call = field("call")?;
    let is_cas = call.field("cas").or(call.field("compare-and-set")).is_some();
    let respelled = reading.spellings.respell(call, !is_cas);
    let call = parse_call(reading.model, respelled.as_ref().unwrap_or(call))?;
    let called = parse_time(field("called")?)?;
    let (end, reply) = match record.field("returned") {
        None | Some(Datum::Nil) => (called.clone(), None),
        Some(returned) => {
            let [at, answer] =
                returned.pair().ok_or_else(|| returned.type_error("[time, answer] or null as `returned`"))?;
            let respelled = reading.spellings.respell(answer, false);
            (parse_time(at)?, parse_reply(reading.model, respelled.as_ref().unwrap_or(answer))?)
        }
    };
    Ok((
        Operation { process, key, call, called: called.0, returned: reply.map(|reply| (end.0, reply)) },
        [called, end],
    ))
}

fn parse_time(datum: &Datum<'_>) -> Result<Time, ParseError> {
    let written = datum.name().unwrap_or_default();
    // `plain` writes the number in decimal digits, without an exponent or zeros at the end of the fraction.
    let plain = number::plain(written).unwrap_or_default();
    let (whole, fraction) = plain.split_once('.').unwrap_or((&plain, ""));
    Ok((
        whole.parse().map_err(|_| datum.type_error("a time from 0 to 2^64, such as 1200 or 1.25"))?,
        fraction.into(),
    ))
}

/// Splits `{"name": content}` into the name and the content. The content of a plain `"name"` is nil. None for
/// any other shape.
fn split_variant<'a>(datum: &'a Datum<'a>) -> Option<(&'a str, &'a Datum<'a>)> {
    match datum.fields() {
        [(name, content)] => Some((name.name()?, content)),
        _ => Some((datum.name()?, &Datum::Nil)),
    }
}

/// Parses the field `call`, such as `"read"` or `{"write": 1}`. Fails if `model` has no such call.
fn parse_call(model: Model, datum: &Datum<'_>) -> Result<Call, ParseError> {
    let (name, argument) =
        split_variant(datum).ok_or_else(|| datum.type_error("a call such as \"read\" or {\"write\": 1}"))?;
    match (name, model, argument.pair()) {
        ("etcd", Model::Etcd, _) => etcd::call(argument),
        // The format in which `write` saves a call of a user's model:
        // `{"own": [name, argument as a JSON text]}`.
        ("own", Model::Own, Some([Datum::Text(name), Datum::Text(json)])) => {
            Ok(Call::Own((&**name).into(), (&**json).into()))
        }
        _ => {
            let mut call = models::call(model, name, argument)?;
            if datum.name().is_some() && arguments::argument(&mut call).is_some() {
                return Err(datum.type_error(format!("a call with its value, such as {{\"{name}\": 1}}")));
            }
            Ok(call)
        }
    }
}

/// Parses the answer in the field `returned`; none if it is a response of etcd that leaves the outcome
/// unknown.
fn parse_reply(model: Model, datum: &Datum<'_>) -> Result<Option<Reply>, ParseError> {
    let wrong = || datum.type_error("an answer such as \"done\", \"refused\" or {\"value\": 1}");
    Ok(Some(match (split_variant(datum), model) {
        // A user's model gets its answer as JSON. `write` saves it as `{"own": text}`; users write
        // `{"value": answer}` or the answer alone.
        (Some(("own", Datum::Text(json))), Model::Own) => Reply::Own((&**json).into()),
        (Some(("value", value)), Model::Own) => Reply::Own(value.json().into()),
        (_, Model::Own) => Reply::Own(datum.json().into()),
        (Some(("etcd", response)), _) => return etcd::reply(response),
        (Some(("done", Datum::Nil)), _) => Reply::Done,
        (Some(("refused", Datum::Nil)), _) => Reply::Refused,
        (Some(("maybe", Datum::Nil)), _) => Reply::Maybe,
        (Some(("value", value)), _) => Reply::Value(value.scalar()?),
        (Some(("values", values)), _) => Reply::Values(values.scalars()?),
        (Some(("whether", flag)), _) => Reply::Whether(flag.as_bool().ok_or_else(wrong)?),
        (Some(("versioned", both)), _) => {
            let [value, version] = both.pair().ok_or_else(wrong)?;
            Reply::Versioned(value.scalar()?.ok_or_else(wrong)?, version.as_u64().ok_or_else(wrong)?)
        }
        _ => return Err(wrong()),
    }))
}

/// Formats a history as one line of JSON for each operation.
pub fn write(operations: &[Operation]) -> String {
    let mut text = String::new();
    for operation in operations {
        // Every operation can be written as JSON.
        text.push_str(&serde_json::to_string(operation).unwrap_or_default());
        text.push('\n');
    }
    text
}

/// Checks that the operation's answer, if it has one, is of a kind that its call can get. The error describes
/// the expected kind.
fn check_reply_kind(operation: &Operation, model: Model) -> Result<(), String> {
    let Some(reply) = operation.reply() else { return Ok(()) };
    let (fits, expected) = match &operation.call {
        Call::Read if model == Model::Versions => {
            (matches!(reply, Reply::Versioned(..) | Reply::Value(None)), "a value with its version, or null,")
        }
        Call::Read if model == Model::Set => (matches!(reply, Reply::Values(_)), "{\"values\": […]}"),
        Call::Read | Call::Dequeue | Call::Pop | Call::Poll | Call::Peek => {
            (matches!(reply, Reply::Value(_)), "a value")
        }
        Call::Put(..) => (
            matches!(reply, Reply::Done | Reply::Refused | Reply::Maybe | Reply::Value(None)),
            "`done`, `refused`, `maybe` or {\"value\":null}",
        ),
        Call::CompareAndSet(..) | Call::Acquire | Call::Release => {
            (matches!(reply, Reply::Done | Reply::Refused), "`done` or `refused`")
        }
        Call::Add(_) | Call::Remove(_) => {
            (matches!(reply, Reply::Done | Reply::Whether(_)), "`done` or {\"whether\": …}")
        }
        Call::Contains(_) => (matches!(reply, Reply::Whether(_)), "{\"whether\": …}"),
        Call::Etcd(_) => (matches!(reply, Reply::Etcd(_)), "a response of etcd"),
        Call::Own(..) => return Ok(()),
        _ => (*reply == Reply::Done, "`done`"),
    };
    if fits { Ok(()) } else { Err(format!("{expected} as the answer")) }
}
