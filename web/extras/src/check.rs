//! The verdict on a history file as the command `splitbrain check` prints it.

use crate::give;
use crate::history::{History, verdict};
use js_sys::Function;
use serde::Serialize;
use splitbrain::check::history::porcupine;
use wasm_bindgen::JsValue;
use wasm_bindgen::prelude::wasm_bindgen;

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

#[wasm_bindgen]
impl History {
    /// Judges the history in at most `steps` steps, and tells the verdict as text.
    ///
    /// # Errors
    /// If there is no history to judge, or any exception that `progress` throws.
    #[wasm_bindgen(unchecked_return_type = "HistoryReport")]
    pub fn report(
        &self,
        steps: f64,
        draws: bool,
        #[wasm_bindgen(unchecked_param_type = "HistoryProgress")] progress: &Function,
    ) -> Result<JsValue, JsValue> {
        let (file, judge) = (&self.file, self.judged(steps, progress)?);
        let drawing = draws.then(|| porcupine::write(&file.history.operations, &judge));
        Ok(give(&Report { verdict: verdict(&judge), text: file.report(&judge), drawing })?)
    }
}
