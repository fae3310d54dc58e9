//! The errors that JavaScript gets. A program reads their `code` and fields; the message is for people, and
//! may be reworded.

use crate::javascript::boundary::make_engine_error;
use js_sys::Reflect;
use serde::Serialize;
use splitbrain::sim::timeline::SavedRunError;
use tsify::Tsify;
use wasm_bindgen::{JsError, JsValue};

/// Why a call has failed.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
#[tsify(rename = "EngineErrorCode")]
pub enum Code {
    /// An argument has the wrong type or value.
    InvalidArgument,
    /// A text is not a saved run, or is one that cannot be replayed.
    InvalidSavedRun,
    /// A story has a syntax error, or its run does not meet an expectation.
    InvalidStory,
    /// A history, a log or a file of log patterns cannot be read.
    InvalidFile,
    /// The arguments are well-formed, but the request is not possible or not allowed in this state.
    Refused,
}

impl Code {
    /// Creates the `EngineError` with this code.
    pub fn error(self, message: impl AsRef<str>) -> JsError {
        let name = serde_wasm_bindgen::to_value(&self).expect("a variant without fields is a string");
        let error = JsError::new(message.as_ref());
        drop(make_engine_error(&error.clone().into()));
        with_field(error, "code", name)
    }

    /// Like [`Code::error`], but without JavaScript, so that it also works in native tests.
    pub(crate) fn because(self, message: impl Into<String>) -> CallError {
        CallError { code: self, message: message.into() }
    }
}

/// Sets a property of the error's JavaScript object.
pub fn with_field(error: JsError, name: &str, value: JsValue) -> JsError {
    // The clone refers to the same object, and a new `Error` accepts any property.
    let _ = Reflect::set(&error.clone().into(), &name.into(), &value);
    error
}

/// A failed call of a [`Run`](crate::run::Run). The run is not changed.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct CallError {
    pub(crate) code: Code,
    pub(crate) message: String,
}

impl From<SavedRunError> for CallError {
    fn from(error: SavedRunError) -> CallError {
        Code::InvalidSavedRun.because(error.0)
    }
}

impl From<CallError> for JsError {
    fn from(error: CallError) -> JsError {
        error.code.error(shorten(&error.message))
    }
}

/// Cuts the middle out of a sentence of more than 400 characters. The page shows the sentence, and it may
/// quote an input of several megabytes.
fn shorten(sentence: &str) -> String {
    const FIRST: usize = 300;
    const LAST: usize = 100;
    // Returns the byte offset of each character.
    let char_offsets = || sentence.char_indices().map(|(place, _)| place);
    match (char_offsets().nth(FIRST), char_offsets().rev().nth(LAST - 1)) {
        (Some(end), Some(start)) if end < start => format!("{}…{}", &sentence[..end], &sentence[start..]),
        _ => sentence.to_owned(),
    }
}

#[cfg(test)]
mod tests {
    use super::shorten;

    #[test]
    fn a_sentence_does_not_repeat_a_long_input() {
        let message = shorten(&format!("there is no key `{}`: put it first", "é".repeat(4_000_000)));
        assert_eq!(message.chars().count(), 401);
        assert!(message.starts_with("there is no key `é") && message.ends_with("`: put it first"));
        assert_eq!(shorten("there is no key `x`"), "there is no key `x`");
    }
}
