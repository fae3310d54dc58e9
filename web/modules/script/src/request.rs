//! Calls and answers as JSON, for the exchange between the page's engine and this module.

use std::borrow::Cow;

use serde::{Deserialize, Serialize};
use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure, FailureKind, Printed};
use splitbrain::protocols::mapreduce::user_program::{Details, Module};

use crate::calls::{Errors, Outcome, run_quickly};
use crate::failure::failure;

/// A request: a program and a call of it.
#[derive(Deserialize)]
#[serde(deny_unknown_fields)]
struct Request<'a> {
    code: String,
    /// The module whose code that is; none for a script.
    module: Option<Module>,
    #[serde(borrow)]
    call: ReadCall<'a>,
    #[serde(default)]
    errors: Errors,
    /// True if the response is to say what the program printed.
    #[serde(default)]
    console: bool,
}

/// A [`Call`] as it was read from a request.
#[derive(Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields, bound(deserialize = "'de: 'a"))]
enum ReadCall<'a> {
    Check,
    Map { records: Vec<(String, String)>, skipping: bool },
    Partition { keys: Vec<String>, reduces: u32 },
    Combine { groups: Vec<(String, Vec<Text<'a>>)> },
    Reduce { groups: Vec<(String, Vec<Text<'a>>)>, skipping: bool },
}

/// A value. It is borrowed from the request unless it has an escape.
#[derive(Deserialize)]
#[serde(transparent)]
struct Text<'a>(#[serde(borrow)] Cow<'a, str>);

/// The response to a request.
#[derive(Serialize)]
struct Response {
    #[serde(skip_serializing_if = "Option::is_none")]
    ok: Option<Answer>,
    #[serde(skip_serializing_if = "Option::is_none")]
    failed: Option<Failure>,
    #[serde(skip_serializing_if = "Option::is_none")]
    printed: Option<Printed>,
    #[serde(skip_serializing_if = "Option::is_none")]
    details: Option<Details>,
}

/// Runs one call of a user's MapReduce program, with request and response as JSON. `{"code": …, "call": …}`
/// with a [`Call`] gives `{"ok": …}` with an [`Answer`], or `{"failed": …}` with a [`Failure`]. An invalid
/// request also gives a failure. If the request has `"console": true`, the response also has `"printed"` with
/// a [`Printed`]. If it has a `"module"`, the response has [`Details`]. With
/// `"errors": "explained"`, the failure of a module also names its cause.
pub fn answer(request: &str) -> String {
    let (outcome, printed, details) = match serde_json::from_str(request) {
        Ok(request) => {
            let Outcome { answer, printed, details, .. } = run(&request);
            (answer, request.console.then_some(printed), request.module.map(|_| details))
        }
        Err(error) => {
            (Err(failure(FailureKind::Unavailable, format!("this is no request: {error}"))), None, None)
        }
    };
    let response = Response { failed: outcome.as_ref().err().cloned(), ok: outcome.ok(), printed, details };
    serde_json::to_string(&response).expect("texts and numbers are always JSON")
}

/// Converts a request into a [`Call`] that borrows its texts, and runs it.
fn run(Request { code, module, call, errors, .. }: &Request<'_>) -> Outcome {
    /// Borrows each key and its values, in the form that a `Call` takes.
    fn borrow_groups<'a>(groups: &'a [(String, Vec<Text<'_>>)]) -> Vec<(&'a str, Vec<&'a str>)> {
        groups
            .iter()
            .map(|(key, values)| (key.as_str(), values.iter().map(|value| &*value.0).collect()))
            .collect()
    }
    let run = |call: &Call<'_>| run_quickly(code, module.as_ref(), call, *errors);
    match call {
        ReadCall::Check => run(&Call::Check),
        ReadCall::Map { records, skipping } => {
            let records: Vec<_> = records.iter().map(|(key, value)| (key.as_str(), value.as_str())).collect();
            run(&Call::Map { records: &records, skipping: *skipping })
        }
        ReadCall::Partition { keys, reduces } => {
            let keys: Vec<_> = keys.iter().map(String::as_str).collect();
            run(&Call::Partition { keys: &keys, reduces: *reduces })
        }
        ReadCall::Combine { groups } => run(&Call::Combine { groups: &borrow_groups(groups) }),
        ReadCall::Reduce { groups, skipping } => {
            run(&Call::Reduce { groups: &borrow_groups(groups), skipping: *skipping })
        }
    }
}
