//! What the text of a story says before it runs. These calls run no code, and accept any text.

use crate::javascript::convert::to_js;
use splitbrain::scenario::{Outline, first_run, line_kinds};
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// Returns the outline of a story.
#[wasm_bindgen(js_name = storyOutline, unchecked_return_type = "StoryOutline")]
pub fn story_outline(text: &str) -> Result<JsValue, JsError> {
    to_js(&Outline::read(text))
}

/// Returns the kind of each line of a story.
#[wasm_bindgen(js_name = storyLineKinds, unchecked_return_type = "StoryLineKind[]")]
pub fn story_line_kinds(text: &str) -> Result<JsValue, JsError> {
    to_js(&line_kinds(text))
}

/// Returns the text of a story without its second run.
#[wasm_bindgen(js_name = storyFirstRun)]
#[must_use]
pub fn story_first_run(text: &str) -> String {
    first_run(text)
}
