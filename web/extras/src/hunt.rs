//! The search for a run that breaks a property, from the moment at which a run stands.

use crate::give;
use crate::suite::whole;
use js_sys::Date;
use serde::Serialize;
use splitbrain::search::futures::Here;
use splitbrain::search::hunt;
use splitbrain_web::Playground;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** How far the search for a run that breaks a property has come. */
export interface HuntProgress {
    /** The number of runs that were tried. */
    tried: number;
    /** What breaks in the run that was found, and that run. */
    found: { property: string; why: string; script: string } | null;
    /** Whether the property matters outside the servers, which ends the search. */
    done: boolean;
}
"#;

#[derive(Serialize)]
struct Progress {
    tried: u32,
    found: Option<Find>,
    done: bool,
}

#[derive(Serialize)]
struct Find {
    property: &'static str,
    why: String,
    script: String,
}

/// The search for a run that breaks a property.
#[wasm_bindgen]
pub struct Hunt(hunt::Hunt);

#[wasm_bindgen]
impl Hunt {
    /// Begins at the moment at which the run stands. Another seed looks elsewhere.
    ///
    /// # Errors
    /// If the seed is not a whole number from 0 to 2^53 - 1.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Playground, seed: f64) -> Result<Hunt, JsError> {
        Ok(Hunt(hunt::Hunt::from(&Here::at(run.run().timeline()), whole(seed)?)))
    }

    /// Goes on for about this many milliseconds, and returns how far it has come.
    ///
    /// # Errors
    /// If the run that was found cannot be written as a script.
    #[expect(clippy::float_arithmetic, reason = "real time decides how far a call gets, never what is found")]
    #[wasm_bindgen(unchecked_return_type = "HuntProgress")]
    pub fn advance(&mut self, milliseconds: f64) -> Result<JsValue, JsError> {
        let end = Date::now() + milliseconds;
        let mut goes_on = true;
        while goes_on && Date::now() < end {
            goes_on = self.0.advance();
        }
        let found = match (self.0.found(), self.0.script()) {
            (Some(broken), Some(script)) => Some(Find {
                property: broken.property.name(),
                why: broken.why.clone(),
                script: script.to_json()?,
            }),
            _ => None,
        };
        give(&Progress { tried: self.0.tried(), found, done: !goes_on })
    }
}
