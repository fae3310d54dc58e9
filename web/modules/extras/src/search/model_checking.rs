//! Bounded model checking: tries every order of events from a moment of a run.

use super::{Search, export_advance, refused};
use serde::Serialize;
use splitbrain::base::time::Span;
use splitbrain::cluster::Monitor;
use splitbrain::search::model_checking::{self, Counterexample, Limits, Progress};
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain_web::addons::protocol::runtime;
use splitbrain_web::javascript::error::Code;
use splitbrain_web::saved_run::read;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The number of states between two readings of the clock.
const STATES_PER_STEP: u32 = 500;

/// The longest time to wait for a moment at which no message is in flight. Under load there may be no such
/// moment.
const QUIET_WITHIN: Span = Span::millis(200);

/// A bounded model checker. It tries every order of events from the moment at which a run was saved.
#[wasm_bindgen]
pub struct ModelChecker {
    from: u64,
    search: model_checking::Search,
}

/// The progress of the model checker.
#[derive(Serialize, Tsify)]
struct ModelCheckerProgress {
    /// The moment at which the search starts, in microseconds.
    from: u64,
    /// The number of different states so far.
    states: u32,
    /// Every order of this many events has been tried.
    depth: u32,
    done: bool,
    /// Whether no state within the limits was left out.
    complete: bool,
    /// The shortest counterexample; null if there is none so far.
    found: Option<ModelCheckerCounterexample>,
}

/// A counterexample: an order of events that violates a property.
#[derive(Serialize, Tsify)]
struct ModelCheckerCounterexample {
    property: &'static str,
    why: String,
    /// The number of its events.
    events: usize,
    /// A saved run with exactly these events. It opens at the violation.
    script: String,
}

#[wasm_bindgen]
impl ModelChecker {
    /// Starts a search from the moment at which the run in `script` was saved. If `quiet` is true, the run
    /// first goes on until no message is in flight: each of them could arrive at any time, which multiplies
    /// the states. If the saved run contains only the hash of a text, the text is taken from `texts`.
    ///
    /// # Errors
    /// If the text is not a saved run, or if its cluster cannot be searched. The error says why.
    #[wasm_bindgen(constructor)]
    pub fn new(
        script: &str,
        texts: Vec<String>,
        quiet: bool,
        #[wasm_bindgen(unchecked_param_type = "OrderLimits")] limits: JsValue,
    ) -> Result<ModelChecker, JsError> {
        let limits: Limits = serde_wasm_bindgen::from_value(limits)
            .map_err(|error| Code::InvalidArgument.error(error.to_string()))?;
        let mut script = read(script, &texts, false)?;
        script.config.runtime = runtime();
        let saved = Target { at: script.saved.at, step: Some(script.saved.step) };
        let mut run: Timeline<Monitor> = Timeline::from_saved_run(script).map_err(refused)?;
        run.seek(saved, &mut || true);
        if quiet {
            let latest = run.now().at + QUIET_WITHIN;
            // True if a message is on its way. A held message does not count, because it has no time of
            // arrival.
            let has_message_in_flight =
                |run: &Timeline<Monitor>| run.world().flights().any(|flight| flight.arrives_at.is_some());
            while has_message_in_flight(&run) && run.step(latest) {}
        }
        let from = run.now().at.0;
        let search = model_checking::Search::open(run, limits).map_err(refused)?;
        Ok(ModelChecker { from, search })
    }
}

export_advance!(ModelChecker, "ModelCheckerProgress");

impl Search for ModelChecker {
    fn step(&mut self) -> bool {
        !self.search.advance(STATES_PER_STEP)
    }

    fn progress(&self, _: bool) -> Result<impl Serialize, JsError> {
        let Progress { states, depth, done, complete, .. } = self.search.progress();
        let mut found = None;
        if let Some(Counterexample { violation, events, script }) = self.search.found().map_err(refused)? {
            let script = script.to_json().map_err(|error| refused(error.0))?;
            found = Some(ModelCheckerCounterexample {
                property: violation.name(),
                why: violation.why,
                events: events.len(),
                script,
            });
        }
        Ok(ModelCheckerProgress { from: self.from, states, depth, done, complete, found })
    }
}
