//! Shrinks a counterexample.

use super::{refused, work_for};
use crate::to_js;
use serde::Serialize;
use splitbrain::check::Property;
use splitbrain::search::protocol::confirm;
use splitbrain::search::shrink::Shrink;
use splitbrain_web::addons::protocol::runtime;
use splitbrain_web::javascript::error::Code;
use splitbrain_web::javascript::files::read_saved_run;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// A counterexample after shrinking.
#[derive(Serialize, Tsify)]
struct SmallRun {
    acts: usize,
    servers: u16,
    clients: u16,
    /// The saved run, which opens at the violation.
    script: String,
    /// A description of each event.
    beats: Vec<String>,
    /// The ids of the protocol's assumptions that the run breaks.
    breached: Vec<String>,
    /// The run as a scenario: a test that fails if the property holds.
    test: String,
    /// A story with `protocol given` that fails while the bug is there, and passes after the fix. Empty if
    /// the nodes run no protocol.
    regression: String,
}

/// The shrinker: it searches for the smallest run that violates the same property.
#[wasm_bindgen]
pub struct Shrinker(Shrink);

#[wasm_bindgen]
impl Shrinker {
    /// Starts to shrink the run in `script`. The run must have been saved at or after the violation of the
    /// named property.
    ///
    /// # Errors
    /// If the text is not a saved run, or if the property holds in it.
    #[wasm_bindgen(constructor)]
    pub fn new(script: &str, property: &str) -> Result<Shrinker, JsError> {
        let mut script = read_saved_run(script)?;
        // A user's protocol names its own properties, so the name is checked only in a run without a
        // protocol.
        if script.config.protocol.is_none() && Property::ALL.iter().all(|known| known.name() != property) {
            return Err(Code::InvalidArgument.error(format!("there is no property `{property}`")));
        }
        // Attaches the interpreter of users' protocols. `confirm` then fails if a protocol keeps state that
        // the engine cannot see.
        script.config.runtime = runtime();
        confirm(&script)?;
        Shrink::named(&script, property).map(Shrinker).map_err(refused)
    }

    /// Tries one smaller run. Returns false if no smaller run is left to try.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// Tries smaller runs for about this many milliseconds of real time. Returns false if no smaller run is
    /// left to try.
    #[wasm_bindgen(js_name = advanceFor)]
    pub fn advance_for(&mut self, milliseconds: f64) -> bool {
        !work_for(milliseconds, || self.0.advance())
    }

    /// The number of actions in the smallest run so far.
    #[wasm_bindgen(getter)]
    pub fn acts(&self) -> usize {
        self.0.acts()
    }

    /// The number of runs that were tried.
    #[wasm_bindgen(getter)]
    pub fn tried(&self) -> u32 {
        self.0.tried()
    }

    /// Returns the smallest run so far: its size, the saved run, a description, and a test that replays it.
    ///
    /// # Errors
    /// If the run cannot be saved, or written as a scenario.
    #[wasm_bindgen(unchecked_return_type = "SmallRun")]
    pub fn result(&self) -> Result<JsValue, JsError> {
        let script = self.0.saved_run();
        to_js(&SmallRun {
            acts: script.acts.len(),
            servers: script.config.servers,
            clients: script.config.clients,
            beats: self.0.story().map_err(refused)?.into_iter().map(|narration| narration.text).collect(),
            breached: self.0.breaches().first().map(|breach| breach.id.to_string()).collect(),
            test: self.0.test().map_err(refused)?,
            regression: match script.config.protocol {
                Some(_) => self.0.regression_test().map_err(refused)?,
                None => String::new(),
            },
            script: script.to_json()?,
        })
    }
}
