//! "Play this here": the elections of a log as a story, which our Raft has played before it is handed out.

use crate::addons::server_logs::ServerLogs;
use crate::to_js;
use splitbrain::scenario::Scenario;
use splitbrain_logs::play::play;
use splitbrain_web::javascript::error::Code;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen]
impl ServerLogs {
    /// Writes the elections of the chosen part as a story, and runs it. The story ends at the first line at
    /// which the servers did what our Raft would not.
    ///
    /// # Errors
    /// If the logs name more servers than a cluster can have.
    #[wasm_bindgen(unchecked_return_type = "LogPlay")]
    pub fn play(&self) -> Result<JsValue, JsError> {
        let played = play(self.logs.part(), &self.logs.report()).map_err(|why| Code::Refused.error(why))?;
        let ours = |why: String| {
            Code::Refused.error(format!(
                "The story of these logs does not run. That is a mistake of Splitbrain, not of your servers ({why})."
            ))
        };
        Scenario::parse(&played.story)
            .map_err(|why| ours(why.to_string()))?
            .run()
            .map_err(|why| ours(why.to_string()))?;
        to_js(&played)
    }
}
