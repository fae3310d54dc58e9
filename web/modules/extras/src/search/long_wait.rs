//! The search for the shortest run in which a client waits longer than a limit.

use super::{Search, export_advance, refused};
use serde::Serialize;
use splitbrain::base::time::Span;
use splitbrain::cluster::Roster;
use splitbrain::search::long_wait;
use splitbrain::search::random::StartState;
use splitbrain_web::Playground;
use tsify::Tsify;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// The progress of the search for a long wait.
#[derive(Serialize, Tsify)]
struct WaitProgress {
    /// The number of runs that were tried.
    tried: u32,
    /// The name of the client that waits.
    client: String,
    /// The shortest counterexample so far, as a saved run.
    script: Option<String>,
    /// A description of each fault of that run.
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
    /// Creates a search that starts from the run's present moment and tries up to `runs` runs. `limit` is the
    /// wait to exceed, in microseconds of virtual time.
    ///
    /// # Errors
    /// If the limit is not between 1 ms and a minute, or no client is running.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Playground, limit: f64, runs: u32) -> Result<LongWait, JsError> {
        let timeline = run.run().timeline();
        let search =
            long_wait::LongWait::new(&StartState::at(timeline), Span(limit as u64)).map_err(refused)?;
        Ok(LongWait { search, roster: timeline.system().roster(), tried: 0, runs })
    }
}

export_advance!(LongWait, "WaitProgress");

impl Search for LongWait {
    fn step(&mut self) -> bool {
        self.tried += 1;
        self.search.advance() && self.tried < self.runs
    }

    fn progress(&self, done: bool) -> Result<impl Serialize, JsError> {
        let name = |node| self.roster.name(node);
        Ok(WaitProgress {
            tried: self.tried,
            client: name(self.search.client()),
            script: self.search.saved_run().map(|run| run.to_json()).transpose()?,
            faults: self
                .search
                .faults()
                .unwrap_or_default()
                .iter()
                .map(|fault| fault.describe(&name))
                .collect(),
            done,
        })
    }
}
