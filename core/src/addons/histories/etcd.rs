//! The files `operations.json` of etcd's robustness tests. A report has one for each client; they are read
//! joined.

use super::datum::{Datum, ParseError};
use super::fields::Role;
use super::guesses::{Alternative, Scope};
use super::malformed::without_type_names;
use super::reading::Reading;
use super::syntax::Reader;
use super::{Doubt, Malformed};
use crate::base::json;
use crate::check::linearizable::etcd::{Request, Response};
use crate::check::linearizable::{Call, Model, Operation, Reply};
use alloc::format;
use alloc::rc::Rc;
use serde::de::DeserializeOwned;
use serde_json::Value;

/// Returns true if `text` looks like etcd's `operations.json`: its first record has the fields `Input` and
/// `Call`.
pub(super) fn is_this_format(text: &str) -> bool {
    let first = Reader::of_records(text).and_then(|mut reader| reader.record("").ok()?);
    first.is_some_and(|first| first.datum.field("Input").is_some() && first.datum.field("Call").is_some())
}

/// Parses the text of `reading` as etcd's operations, and adds them to `reading`, with a warning if all are
/// of one client. Fails if the chosen model is not etcd, or at the first record that is not a valid
/// operation.
pub(super) fn read_into(reading: &mut Reading<'_>) -> Result<(), Malformed> {
    if reading.model != Model::Etcd {
        return Err(Malformed::at(
            reading.text,
            0,
            "a history for the chosen model",
            "etcd's operations.json: choose the model etcd",
        ));
    }
    reading.records("an operation of etcd as JSON", &mut |reading, record, offset| {
        // Any other field is ignored, with a warning.
        reading.ignore_unknown_fields(
            record,
            &["ClientId", "Input", "Call", "Output", "Return", "Metadata"],
            Role::Other,
            offset,
        );
        // A field that the record must have.
        let field = |name: &str| {
            record.field(name).ok_or_else(|| record.type_error(format!("an operation with `{name}`")))
        };
        // A field that must be a whole number.
        let number = |name: &str| {
            field(name).and_then(|found| {
                found.as_u64().ok_or_else(|| found.type_error(format!("a whole number as `{name}`")))
            })
        };
        let (call, called) = (call(field("Input")?)?, number("Call")?);
        let returned = match reply(field("Output")?)? {
            Some(_) if number("Return")? < called => {
                return Err(record.type_error("an answer that comes after the call"));
            }
            Some(reply) => Some((number("Return")?, reply)),
            None => None,
        };
        reading
            .add(Operation { process: number("ClientId")?, key: None, call, called, returned }, offset)
            .map(drop)
    })?;
    if reading.operations.windows(2).all(|two| two[0].0.process == two[1].0.process) {
        reading.note("These are the operations of one client.");
        reading.guess(Doubt::about_other_clients(), Alternative::Unknown, Scope::NotLinearizable);
    }
    Ok(())
}

/// Parses the `Input` of an operation into a call. Fails if it is not a complete request of a known kind.
pub(super) fn call(input: &Datum<'_>) -> Result<Call, ParseError> {
    let request: Request = deserialize(input, "a request to etcd")?;
    let expected = "a request to etcd: range, txn, leaseGrant, leaseRevoke, compact or defragment";
    request.is_whole().then(|| Call::Etcd(Rc::new(request))).ok_or_else(|| input.type_error(expected))
}

/// Parses the `Output` of an operation. Returns none if the client did not learn the outcome.
/// Fails if it is no response of etcd, or one that etcd's checker made up from the servers' logs.
pub(super) fn reply(output: &Datum<'_>) -> Result<Option<Reply>, ParseError> {
    let response: Response = deserialize(output, "a response of etcd")?;
    if response.is_patched() {
        return Err((
            "a response that a client saw".into(),
            "one that etcd's checker has patched: take the clients' own files".into(),
        ));
    }
    Ok((!response.is_unknown()).then(|| Reply::Etcd(Rc::new(response))))
}

/// Deserializes a datum. `expected` is what an error calls a `T`.
fn deserialize<T: DeserializeOwned>(datum: &Datum<'_>, expected: &str) -> Result<T, ParseError> {
    json::understand(to_json(datum))
        .map_err(|error| (expected.into(), without_type_names(&format!("{error:#}"))))
}

/// Converts a datum to a JSON value. Fields that are null are left out, since Go writes that for what is
/// absent.
fn to_json(datum: &Datum<'_>) -> Value {
    match datum {
        Datum::Nil => Value::Null,
        Datum::Text(text) => (&**text).into(),
        Datum::Word(word) => {
            let number = super::number::plain(word).and_then(|plain| plain.parse::<i64>().ok());
            number
                .map(Value::from)
                .or_else(|| datum.as_bool().map(Value::from))
                .unwrap_or_else(|| (*word).into())
        }
        Datum::List(items) | Datum::Set(items) => items.iter().map(to_json).collect(),
        Datum::Map(fields) => {
            let present = fields.iter().filter(|(_, value)| *value != Datum::Nil);
            present.map(|(name, value)| (name.name().unwrap_or("?"), to_json(value))).collect()
        }
    }
}
