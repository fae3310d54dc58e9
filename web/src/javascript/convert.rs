//! Converts values between JavaScript and Rust, with `serde-wasm-bindgen`.
//!
//! A foreign value may be an object whose getter throws, or a proxy. An exception that unwinds through a call
//! of ours would leave the playground borrowed for ever. So a function in JavaScript makes plain
//! data of the value first, and its exception is caught. The copy may still be a cycle or a million levels
//! deep: it is read as plain data within limits, and then as its type.

use crate::javascript::boundary::copy_as_plain_data;
use crate::javascript::error::{CallError, Code};
use js_sys::JsString;
use serde::Serialize;
use serde::de::DeserializeOwned;
use serde_json::Value;
use splitbrain::base::json::{self, Limits};
use splitbrain::base::time::Time;
use wasm_bindgen::{JsCast, JsError, JsValue};

/// The longest incoming value that is read, in UTF-16 units.
const MAX_LENGTH: u32 = 64 << 20;

/// The largest number of values in an incoming value, including nested ones.
const MAX_VALUES: u32 = 1_000_000;

/// The most levels of nesting.
const MAX_DEPTH: u32 = 64;

/// The largest integer up to which JavaScript numbers are exact.
const MAX_SAFE_INTEGER: f64 = 9_007_199_254_740_991.0;

/// Converts a JavaScript value to a `T`. Fails if it is not plain data of that type, or is too large or too
/// deeply nested. `what` names the value in the error, for example "an action".
pub fn from_js<T: DeserializeOwned>(what: &str, value: &JsValue) -> Result<T, CallError> {
    parse_plain_data(what, to_plain_data(what, value)?)
}

/// The first half of `from_js`: copies a JavaScript value as plain data.
pub(crate) fn to_plain_data(what: &str, value: &JsValue) -> Result<Value, CallError> {
    let copy = copy_as_plain_data(value).map_err(|_| invalid(what, "it cannot be copied as plain data"))?;
    // TypeScript's optional fields may be `undefined` or `null`: both are taken as left out.
    let limits = Limits { levels: MAX_DEPTH, values: MAX_VALUES, nulls: false };
    json::plain(serde_wasm_bindgen::Deserializer::from(copy), limits)
        .map_err(|error| invalid(what, error.to_string().trim_start_matches("Error: ")))
}

/// The second half of `from_js`: reads plain data as a `T`.
pub(crate) fn parse_plain_data<T: DeserializeOwned>(what: &str, value: Value) -> Result<T, CallError> {
    json::understand(value).map_err(|error| invalid(what, &error.to_string()))
}

fn invalid(what: &str, why: &str) -> CallError {
    Code::InvalidArgument.because(format!("this is not {what}: {why}"))
}

/// Like `from_js`, but returns none for `undefined` and `null`.
pub(crate) fn optional_from_js<T: DeserializeOwned>(
    what: &str,
    value: &JsValue,
) -> Result<Option<T>, CallError> {
    if value.is_undefined() || value.is_null() { Ok(None) } else { from_js(what, value).map(Some) }
}

/// Converts a value into a JavaScript value. `None` becomes `null`. A map becomes a `Map`, because a key such
/// as `__proto__` would do harm in an object.
pub fn to_js<T: Serialize + ?Sized>(value: &T) -> Result<JsValue, JsError> {
    let serializer = serde_wasm_bindgen::Serializer::new().serialize_missing_as_null(true);
    value
        .serialize(&serializer)
        .map_err(|error| Code::InvalidArgument.error(format!("this cannot be shown: {error}")))
}

/// Reads a string from JavaScript. Fails for another type, or if it is longer than `MAX_LENGTH`. `what` names
/// the value in the error.
pub fn text(what: &str, value: &JsValue) -> Result<String, CallError> {
    let text: &JsString = value.dyn_ref().ok_or_else(|| {
        Code::InvalidArgument.because(format!("{what} must be a string, and is {}", describe_value(value)))
    })?;
    if text.length() > MAX_LENGTH {
        return Err(Code::InvalidArgument
            .because(format!("{what} is {} characters long: at most {MAX_LENGTH} are read", text.length())));
    }
    Ok(String::from(text))
}

/// Reads a whole number from 0 to 2^53 - 1, such as a step number. Fails for any other value, which the error
/// calls `what`.
pub fn whole_number(what: &str, value: &JsValue) -> Result<u64, CallError> {
    match value.as_f64() {
        Some(number) if (0.0..=MAX_SAFE_INTEGER).contains(&number) && number.trunc() == number => {
            Ok(number as u64)
        }
        _ => Err(Code::InvalidArgument.because(format!(
            "{what} must be a whole number from 0 to 2^53 - 1, and is {}",
            describe_value(value)
        ))),
    }
}

/// Like `whole_number`, but returns none for `undefined` and `null`.
pub(crate) fn optional_whole_number(what: &str, value: &JsValue) -> Result<Option<u64>, CallError> {
    if value.is_undefined() || value.is_null() { Ok(None) } else { whole_number(what, value).map(Some) }
}

/// Reads a time, and rounds it to a microsecond.
pub(crate) fn time(value: &JsValue) -> Result<Time, CallError> {
    value.as_f64().and_then(rounded).map(Time).ok_or_else(|| {
        Code::InvalidArgument.because(format!(
            "a time must be from 0 to 2^53 - 1 microseconds, and is {}",
            describe_value(value)
        ))
    })
}

/// Returns the nearest whole number; none unless the number is from 0 to 2^53 - 1.
pub(crate) fn rounded(number: f64) -> Option<u64> {
    (0.0..=MAX_SAFE_INTEGER).contains(&number).then(|| number.round_ties_even() as u64)
}

/// Reads how long a call may work, in milliseconds of real time: at most ten minutes, or without a limit for
/// `undefined` and `Infinity`.
pub fn budget(value: &JsValue) -> Result<f64, CallError> {
    match value.as_f64() {
        None if value.is_undefined() => Ok(f64::INFINITY),
        Some(ms) if (0.0..=600_000.0).contains(&ms) || ms == f64::INFINITY => Ok(ms),
        _ => Err(Code::InvalidArgument.because(format!(
            "a budget must be left out or from 0 to 600000 milliseconds, and is {}",
            describe_value(value)
        ))),
    }
}

/// Describes a value for an error message: a number as JavaScript writes it, otherwise the type.
fn describe_value(value: &JsValue) -> String {
    if value.is_null() {
        "null".to_owned()
    } else if let Some(number) = value.dyn_ref::<js_sys::Number>() {
        number.to_string_with_radix(10).map_or_else(|_| "a number".to_owned(), String::from)
    } else {
        value.js_typeof().as_string().unwrap_or_default()
    }
}
