//! The search for the shortest run in which a client waits longer than a limit.

use crate::{give, work_for};
use serde::Serialize;
use splitbrain::base::time::Span;
use splitbrain::cluster::Roster;
use splitbrain::search::futures::Here;
use splitbrain::search::long_wait;
use splitbrain_web::Playground;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The progress of the search for a long wait.
#[derive(Serialize, Tsify)]
struct WaitProgress {
    /// The number of runs that were tried.
    tried: u32,
    /// The name of the client that waits.
    client: String,
    /// The shortest run so far, if there is one.
    script: Option<String>,
    /// The faults of that run, in words.
    faults: Vec<String>,
    /// True if all runs were tried, or no run can be shorter.
    done: bool,
}

/// The search for the shortest run in which a client waits longer than a limit.
#[wasm_bindgen]
pub struct LongWait {
    search: long_wait::LongWait,
    roster: Roster,
    tried: u32,
    runs: u32,
}

#[wasm_bindgen]
impl LongWait {
    /// Creates a search that starts from the run's present moment and tries up to `runs` runs. `limit` is the wait to exceed, in
    /// microseconds of virtual time.
    ///
    /// # Errors
    /// If the limit is not between 1 ms and a minute, or no client is running.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Playground, limit: f64, runs: u32) -> Result<LongWait, JsError> {
        let timeline = run.run().timeline();
        let search = long_wait::LongWait::new(&Here::at(timeline), Span(limit as u64));
        let search = search.map_err(|why| JsError::new(&why))?;
        Ok(LongWait { search, roster: timeline.subject().roster(), tried: 0, runs })
    }

    /// Continues the search for about `milliseconds` of real time, and returns its progress and what it has found.
    ///
    /// # Errors
    /// If the run that was found cannot be written as a script.
    #[wasm_bindgen(unchecked_return_type = "WaitProgress")]
    pub fn advance(&mut self, milliseconds: f64) -> Result<JsValue, JsError> {
        let done = work_for(milliseconds, || {
            self.tried += 1;
            self.search.advance() && self.tried < self.runs
        });
        let name = |node| self.roster.name(node);
        give(&WaitProgress {
            tried: self.tried,
            client: name(self.search.client()),
            script: self.search.script().map(|script| script.to_json()).transpose()?,
            faults: self.search.faults().unwrap_or_default().iter().map(|fault| fault.told(&name)).collect(),
            done,
        })
    }
}
