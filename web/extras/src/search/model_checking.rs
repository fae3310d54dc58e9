//! The search through every order of events from a moment of a run.
//!
//! A *script* is a recorded run as JSON.

use crate::run::read;
use crate::{give, work_for};
use serde::Serialize;
use splitbrain::base::time::Span;
use splitbrain::cluster::Watch;
use splitbrain::search::orders::{Found, Limits, Search};
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain_web::protocol::runtime;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** How far a search through orders of events goes. */
export interface OrderLimits {
    /** The most events in a row. */
    depth: number;
    /** The most states. A million take about 100 MB. */
    states: number;
    /** The most timers that run out, the most messages that are lost and the most servers that crash in one order; null for any number. */
    alarms: number | null;
    losses: number | null;
    crashes: number | null;
}
"#;

/// The number of states between two looks at the clock.
const STATES_PER_SLICE: u32 = 500;

/// The longest time to wait for a moment at which no message is in flight. Under load there may be no such moment.
const QUIET_WITHIN: Span = Span::millis(200);

/// A search through every order of events from the moment at which a run was saved.
#[wasm_bindgen]
pub struct Orders {
    from: u64,
    search: Search,
}

/// How far a search through orders of events has come.
#[derive(Serialize, Tsify)]
struct OrdersProgress {
    /// The moment from which the search goes, in microseconds.
    from: u64,
    /// The number of different states so far.
    states: u32,
    /// Every order of so many events has been tried.
    depth: u32,
    done: bool,
    /// Whether no state within the limits was left out.
    complete: bool,
    /// The shortest order that breaks a property; null if there is none so far.
    found: Option<OrdersFind>,
}

/// An order of events that breaks a property.
#[derive(Serialize, Tsify)]
struct OrdersFind {
    property: &'static str,
    why: String,
    /// The number of its events.
    events: usize,
    /// A run in which exactly these events happen. It opens where the property is broken.
    script: String,
}

#[wasm_bindgen]
impl Orders {
    /// Begins a search from the moment at which the script was saved. If `quiet` is true, the run first goes on until no message is
    /// in flight: each of them could arrive at any time, which multiplies the states. If the script contains only the hash of a
    /// text, the text is taken from `texts`.
    ///
    /// # Errors
    /// If the text is not a script, or if its cluster cannot be searched. The error says why.
    #[wasm_bindgen(constructor)]
    pub fn new(
        script: &str,
        texts: Vec<String>,
        quiet: bool,
        #[wasm_bindgen(unchecked_param_type = "OrderLimits")] limits: JsValue,
    ) -> Result<Orders, JsError> {
        let limits: Limits =
            serde_wasm_bindgen::from_value(limits).map_err(|error| JsError::new(&error.to_string()))?;
        // With `false`, users' MapReduce programs get no interpreter. `runtime` is the interpreter of users' protocols.
        let mut script = read(script, &texts, false)?;
        script.config.runtime = runtime();
        let saved = Target { at: script.saved.at, step: Some(script.saved.step) };
        let mut run: Timeline<Watch> = Timeline::from_script(script).map_err(|why| JsError::new(&why))?;
        run.seek(saved, &mut || true);
        if quiet {
            let latest = run.now().at + QUIET_WITHIN;
            // True if a message is on its way. A held message does not count, because it has no time of arrival.
            let has_message_in_flight =
                |run: &Timeline<Watch>| run.world().flights().any(|flight| flight.arrives_at.is_some());
            while has_message_in_flight(&run) && run.step(latest) {}
        }
        let from = run.now().at.0;
        let search = Search::open(run, limits).map_err(|why| JsError::new(&why))?;
        Ok(Orders { from, search })
    }

    /// Continues the search for about `milliseconds` of real time, and returns its progress and what it has found.
    ///
    /// # Errors
    /// If the run of a violation cannot be made.
    #[wasm_bindgen(unchecked_return_type = "OrdersProgress")]
    pub fn advance(&mut self, milliseconds: f64) -> Result<JsValue, JsError> {
        // `advance` returns true when the search is over, and `work_for` goes on while its closure returns true.
        work_for(milliseconds, || !self.search.advance(STATES_PER_SLICE));
        let progress = self.search.progress();
        let found = self.search.found().map_err(|why| JsError::new(&why))?.map(OrdersFind::of).transpose()?;
        let (states, depth, done, complete) =
            (progress.states, progress.depth, progress.done, progress.complete);
        give(&OrdersProgress { from: self.from, states, depth, done, complete, found })
    }
}

impl OrdersFind {
    /// Converts a violation that the search found to the form that the page shows, with its run as a JSON script.
    fn of(found: Found) -> Result<OrdersFind, JsError> {
        let Found { violation, events, script } = found;
        let script = script.to_json().map_err(|error| JsError::new(&error.0))?;
        Ok(OrdersFind { property: violation.name(), why: violation.why, events: events.len(), script })
    }
}
