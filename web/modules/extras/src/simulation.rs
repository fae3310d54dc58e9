//! The calls with which `splitbrain/simulation` reads and writes the scenario language.

use crate::to_js;
use crate::write_story::refuse_scripts;
use serde::Serialize;
use splitbrain::scenario::{Head, Linter, PlayError, PlayErrorKind, SecondRun};
use splitbrain_web::Playground;
use splitbrain_web::story::{error_with_warnings, parse, syntax_error};
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// A line that could not be played.
#[derive(Serialize, Tsify)]
struct FailedLine {
    #[tsify(type = r#""invalid-argument" | "refused" | "timeout" | "expectation-failed""#)]
    code: &'static str,
    /// The line, from 1.
    line: u32,
    reason: String,
}

impl From<PlayError> for FailedLine {
    fn from(error: PlayError) -> FailedLine {
        let code = match error.kind {
            PlayErrorKind::Syntax => "invalid-argument",
            PlayErrorKind::Timeout => "timeout",
            PlayErrorKind::Expectation => "expectation-failed",
            _ => "refused",
        };
        FailedLine { code, line: error.line, reason: error.why }
    }
}

/// Plays a story with its programs, and returns the run at its end, or where its goal begins. With
/// `again`, plays its second run if it has one.
#[wasm_bindgen(js_name = openStory)]
pub fn open_story(text: &str, again: bool) -> Result<Playground, JsError> {
    let (story, first_narrated_line) = match SecondRun::parse(text).map_err(syntax_error)? {
        Some(second) if again => (second.scenario, second.line),
        _ => (parse(text, Some(true), None)?, 1),
    };
    let head = Head::read(text).map_err(syntax_error)?;
    let mut linter = Linter::new(text);
    Playground::from_story(&story, head.shown, first_narrated_line, &mut linter)
        .map_err(|failure| error_with_warnings(failure, &linter))
}

/// Plays lines of a story on a run, and returns the one that has failed, if any.
#[wasm_bindgen(js_name = playLines, unchecked_return_type = "FailedLine | null")]
pub fn play_lines(run: &mut Playground, lines: &str) -> Result<JsValue, JsError> {
    to_js(&run.play(lines)?.map(FailedLine::from))
}

/// Writes a run as a story, with the narration that `openStory` and `playLines` got.
#[wasm_bindgen(js_name = storyOfRun)]
pub fn story_of_run(run: &mut Playground, title: Option<String>) -> Result<String, JsError> {
    refuse_scripts(run.run().timeline().done())?;
    Ok(run.story(title.as_deref())?)
}
