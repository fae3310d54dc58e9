//! Reads a saved run that a search or an add-on replays.

use crate::addons::protocol::runtime;
use crate::engine;
use crate::javascript::files::read_saved_run;
use splitbrain::cluster::{Act, Monitor};
use splitbrain::protocols::mapreduce::Bytes;
use splitbrain::sim::timeline::SavedRun;
use wasm_bindgen::JsError;

/// Parses a saved run. `texts` are the job inputs that it names by hash. Programs that users have written run
/// only if `programs` is true.
pub fn read(script: &str, texts: &[String], programs: bool) -> Result<SavedRun<Monitor>, JsError> {
    let mut script = read_saved_run(script)?;
    let texts: Vec<Bytes> = texts.iter().map(|text| Bytes::from(text.as_str())).collect();
    for recorded in &mut script.acts {
        if let Act::Submit { job } = &mut recorded.act {
            *job = job.resolved(|_, hash| texts.iter().find(|text| text.hash() == hash).cloned());
        }
    }
    if programs {
        // `engine` runs users' MapReduce programs, and `runtime` runs users' protocols.
        script.config.engine = engine();
        script.config.runtime = runtime();
    }
    Ok(script)
}
