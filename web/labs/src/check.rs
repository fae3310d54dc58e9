//! The verdict on a history file as the command `splitbrain check` prints it.

use crate::give;
use crate::history::{advance, model_named, verdict};
use js_sys::Function;
use serde::Serialize;
use splitbrain::check::history::{File, porcupine};
use splitbrain::check::linearizable::Judge;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** The verdict on a history file. */
export interface HistoryReport {
    verdict: "yes" | "no" | "undecided";
    /** The verdict and its reasons, as lines of text. */
    text: string;
    /** What Porcupine's page draws, if it was asked for. */
    drawing: string | null;
}
"#;

#[derive(Serialize)]
struct Report {
    verdict: &'static str,
    text: String,
    drawing: Option<String>,
}

/// Reads a history file and judges it in at most `steps` steps.
///
/// # Errors
/// If there is no history to judge, or any exception that `progress` throws.
#[wasm_bindgen(js_name = checkHistory, unchecked_return_type = "HistoryReport")]
pub fn check_history(
    bytes: &[u8],
    model: &str,
    steps: f64,
    draws: bool,
    #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
) -> Result<JsValue, JsValue> {
    let file = File::read(bytes, model_named(model)?).map_err(|why| JsError::new(&why))?;
    let mut judge = Judge::new(&file.history.operations, file.model);
    advance(&mut judge, steps, progress)?;
    let drawing = draws.then(|| porcupine::write(&file.history.operations, &judge));
    Ok(give(&Report { verdict: verdict(&judge), text: file.report(&judge), drawing })?)
}
