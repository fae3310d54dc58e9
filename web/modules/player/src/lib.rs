//! The player: the first module with the stories and the diagram. An embedded cluster loads it in place of
//! the first module, so a figure of Raft or of the key/value service needs no other. The laboratory loads it
//! for a lesson or the diagram. It runs built-in jobs, but has no `JobReader`. The extras export all of it too.

pub mod story;
pub mod diagram;

use serde::Serialize;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// Converts a value into a JavaScript value. `None` becomes `null`, and a map becomes a `Map`.
pub fn to_js<T: Serialize + ?Sized>(value: &T) -> Result<JsValue, JsError> {
    let serializer = serde_wasm_bindgen::Serializer::new().serialize_missing_as_null(true);
    value.serialize(&serializer).map_err(|error| JsError::new(&error.to_string()))
}

/// Returns the error message for a `word` that is not `what`, such as “a story”. It offers the nearest of the
/// `valid` words.
#[wasm_bindgen(js_name = unknownWord)]
#[must_use]
pub fn unknown_word(what: &str, word: &str, valid: Vec<String>) -> String {
    splitbrain::base::unknown_word(what, word, &valid)
}
