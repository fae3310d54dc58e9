//! The search for a run that breaks a property, from the moment at which a run stands.
//!
//! A *property* is something that must always hold, such as one leader per term. A *script* is a recorded run that the page can open.

use crate::{give, seed_of, work_for};
use serde::Serialize;
use splitbrain::search::futures::Here;
use splitbrain::search::hunt;
use splitbrain::search::protocol::confirm;
use splitbrain_web::Playground;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// How far the search for a run that breaks a property has come.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct HuntProgress {
    /// The number of runs that were tried.
    tried: u32,
    /// How many of them had too many steps and were given up, so that not all their claims were judged.
    given_up: u32,
    /// What breaks in the run that was found, and that run.
    found: Option<HuntFind>,
    /// Whether the property matters outside the servers, which ends the search.
    done: bool,
}

/// A run that breaks a property.
#[derive(Serialize, Tsify)]
struct HuntFind {
    property: &'static str,
    why: String,
    script: String,
}

/// The search for a run that breaks a property.
#[wasm_bindgen]
pub struct Hunt(hunt::Hunt);

#[wasm_bindgen]
impl Hunt {
    /// Creates a search for a run that breaks a property, which starts from the current moment of `run`. `seed` determines which runs it
    /// tries.
    ///
    /// # Errors
    /// If the seed is not a whole number from 0 to 2^53 - 1.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Playground, seed: f64) -> Result<Hunt, JsError> {
        Ok(Hunt(hunt::Hunt::from(&Here::at(run.run().timeline()), seed_of(seed)?)))
    }

    /// Continues the search for about `milliseconds` of real time, and returns its progress and what it has found.
    ///
    /// # Errors
    /// If the run that was found cannot be written as a script, or its protocol hides state.
    #[wasm_bindgen(unchecked_return_type = "HuntProgress")]
    pub fn advance(&mut self, milliseconds: f64) -> Result<JsValue, JsError> {
        let done = work_for(milliseconds, || self.0.advance());
        // `confirm` replays the run, and fails if a user's protocol keeps state that the engine cannot see.
        if let Some(script) = self.0.script().filter(|_| done) {
            confirm(&script)?;
        }
        let found = match (self.0.found(), self.0.script()) {
            (Some(broken), Some(script)) => {
                Some(HuntFind { property: broken.name(), why: broken.why.clone(), script: script.to_json()? })
            }
            _ => None,
        };
        give(&HuntProgress { tried: self.0.tried(), given_up: self.0.given_up(), found, done })
    }
}
