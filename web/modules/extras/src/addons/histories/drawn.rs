//! Histories that are drawn as bars.

use super::HistoryOperation;
use crate::{seed_of, to_js};
use serde::Serialize;
use splitbrain::addons::histories::drawn::{Answers, Conflict, Drawing, Outcome, is_drawing};
use splitbrain_web::javascript::convert::from_js;
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The answers about a drawn history. Bars are named by their indexes.
#[derive(Serialize, Tsify)]
pub(super) struct DrawnHistoryAnswers {
    #[tsify(type = "DrawnHistory")]
    drawing: Drawing,
    /// The name of each bar in sentences: its label, made unique.
    names: Vec<String>,
    /// How each bar was read.
    operations: Vec<HistoryOperation>,
    /// What was assumed or left out. Show it with the verdict.
    notes: Vec<String>,
    /// The bars whose results are asked for.
    unknown: Vec<u32>,
    /// Each possible combination of those results, with an order of the bars that gives it. The list is empty
    /// if the history is not linearizable.
    outcomes: Vec<Outcome>,
    conflict: Option<Conflict>,
}

impl From<Answers> for DrawnHistoryAnswers {
    fn from(answers: Answers) -> DrawnHistoryAnswers {
        let Answers { drawing, operations, notes, unknown, outcomes, conflict, .. } = answers;
        let operations = (drawing.bars.iter().zip(&operations))
            .map(|(bar, operation)| HistoryOperation { returned: bar.end.map(f64::from), ..operation.into() })
            .collect();
        let names = (0..drawing.bars.len() as u32).map(|bar| drawing.name_of(bar)).collect();
        DrawnHistoryAnswers { drawing, names, operations, notes, unknown, outcomes, conflict }
    }
}

/// Returns true if a text is meant as a drawn history. It may still be malformed.
#[wasm_bindgen(js_name = isDrawnHistory)]
pub fn is_drawn_history(text: &str) -> bool {
    is_drawing(text)
}

/// Reads bars such as `C1: |--Wx1--|`, and returns a valid order, the conflict, or the possible results of
/// each `?`. Throws if it cannot read them.
#[wasm_bindgen(js_name = askAboutHistory, unchecked_return_type = "DrawnHistoryAnswers")]
pub fn ask_about_history(text: &str) -> Result<JsValue, JsError> {
    let answers = Drawing::parse(text).and_then(|drawing| drawing.answers());
    to_js(&DrawnHistoryAnswers::from(answers.map_err(|why| Code::InvalidArgument.error(why))?))
}

/// Formats a drawn history, and inserts columns where a label does not fit. Throws if a client's bars overlap.
#[wasm_bindgen(js_name = textOfHistory)]
pub fn text_of_history(
    #[wasm_bindgen(unchecked_param_type = "DrawnHistory")] drawing: &JsValue,
) -> Result<String, JsError> {
    text_of(&from_js("a drawn history", drawing)?)
}

/// Returns the bars of a generated exercise.
#[wasm_bindgen(js_name = textOfHistoryExercise)]
pub fn text_of_history_exercise(seed: f64) -> Result<String, JsError> {
    text_of(&Drawing::exercise(seed_of(seed)?))
}

fn text_of(drawing: &Drawing) -> Result<String, JsError> {
    drawing.to_text().map_err(|why| Code::InvalidArgument.error(why))
}
