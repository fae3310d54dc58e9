//! A run that breaks a property, made as small as it can be.
//!
//! A *script* is a recorded run as JSON. An *act* is something done to the cluster in it, such as a crash. A *claim* is a property that a
//! user's protocol states itself.

use crate::{give, work_for};
use serde::Serialize;
use splitbrain::check::Property;
use splitbrain::search::protocol::confirm;
use splitbrain::search::shrink::Shrink;
use splitbrain_web::files::read_saved_run;
use splitbrain_web::protocol::runtime;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// A run that was made smaller.
#[derive(Serialize, Tsify)]
struct SmallRun {
    acts: usize,
    servers: u16,
    clients: u16,
    /// The run, which opens where the property breaks.
    script: String,
    /// What happens in it, in words.
    beats: Vec<String>,
    /// The run as a scenario: a test that fails if the property holds.
    test: String,
}

/// The search for the smallest run that breaks a property.
#[wasm_bindgen]
pub struct Smaller(Shrink);

#[wasm_bindgen]
impl Smaller {
    /// Begins to shrink the run in `script`. It must have been saved at or after the moment at which it breaks the named property or claim.
    ///
    /// # Errors
    /// If the script is not a run, or if the property holds in it.
    #[wasm_bindgen(constructor)]
    pub fn new(script: &str, property: &str) -> Result<Smaller, JsError> {
        let mut script = read_saved_run(script)?;
        // A user's protocol names its own claims, so the name is checked only in a run without a protocol.
        if script.config.protocol.is_none() && Property::ALL.iter().all(|known| known.name() != property) {
            return Err(JsError::new(&format!("there is no property `{property}`")));
        }
        // Attaches the interpreter of users' protocols. `confirm` then fails if a protocol keeps state that the engine cannot see.
        script.config.runtime = runtime();
        confirm(&script)?;
        Shrink::named(&script, property).map(Smaller).map_err(|why| JsError::new(&why))
    }

    /// Tries one smaller run. Returns false if no smaller run is left to try.
    pub fn advance(&mut self) -> bool {
        self.0.advance()
    }

    /// Tries smaller runs for about this many milliseconds of real time. Returns false if no smaller run is left to try.
    #[wasm_bindgen(js_name = advanceFor)]
    pub fn advance_for(&mut self, milliseconds: f64) -> bool {
        !work_for(milliseconds, || self.0.advance())
    }

    /// The number of acts in the smallest run so far.
    #[wasm_bindgen(getter)]
    pub fn acts(&self) -> usize {
        self.0.acts()
    }

    /// The number of runs that were tried.
    #[wasm_bindgen(getter)]
    pub fn tried(&self) -> u32 {
        self.0.tried()
    }

    /// Returns the smallest run so far: its size, its script, its story in words, and a test that repeats it.
    ///
    /// # Errors
    /// If the run cannot be written as a script or as a scenario.
    #[wasm_bindgen(unchecked_return_type = "SmallRun")]
    pub fn result(&self) -> Result<JsValue, JsError> {
        let script = self.0.script();
        let failed = |why: String| JsError::new(&why);
        give(&SmallRun {
            acts: script.acts.len(),
            servers: script.config.servers,
            clients: script.config.clients,
            beats: self.0.story().map_err(failed)?.into_iter().map(|said| said.text).collect(),
            test: self.0.test().map_err(failed)?,
            script: script.to_json()?,
        })
    }
}
