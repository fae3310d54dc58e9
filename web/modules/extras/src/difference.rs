//! The first difference between two branches of a run.

use crate::to_js;
use splitbrain::cluster::difference::difference as first_difference;
use splitbrain_web::addons::guest::guests;
use splitbrain_web::javascript::error::Code;
use splitbrain_web::saved_run::read;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// Returns the first difference between the runs in the saved runs `here` and `there`; null if they are
/// equal. Both are followed for a minute beyond the moments at which they were saved. `texts` are the job
/// inputs that the saved runs name by hash. Programs that users have written run only if `programs` is true.
///
/// # Errors
/// If a text is not a saved run, or if the runs began with different configurations.
#[wasm_bindgen(unchecked_return_type = "Difference | null")]
pub fn difference(here: &str, there: &str, texts: Vec<String>, programs: bool) -> Result<JsValue, JsError> {
    let (mut here, mut there) = (read(here, &texts, programs)?, read(there, &texts, programs)?);
    // Both runs share the runner of a user's own Raft (`guests`) and the interpreter of MapReduce programs
    // (`engine`).
    let rewinds = true;
    here.config.guests = here.config.program.as_ref().and_then(|_| guests(rewinds));
    (there.config.engine, there.config.guests) = (here.config.engine.clone(), here.config.guests.clone());
    to_js(&first_difference(here, there).map_err(|why| Code::InvalidSavedRun.error(why))?)
}
