//! Guided search: extends the runs that came closest to a violation.

use super::protocol::FaultCount;
use super::{Search, export_advance};
use crate::seed_of;
use serde::Serialize;
use splitbrain::search::fault_model::FaultModel;
use splitbrain::search::guided;
use splitbrain::search::protocol::confirm;
use splitbrain::search::random::{FaultCategory, StartState};
use splitbrain::search::searchable::Searchable as _;
use splitbrain_web::Playground;
use tsify::Tsify;
use wasm_bindgen::JsError;
use wasm_bindgen::prelude::wasm_bindgen;

/// The progress of a guided search.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct GuidedSearchProgress {
    /// The number of runs that were tried.
    tried: u32,
    /// How many of them exceeded the step limit, so that their liveness properties were not checked.
    given_up: u32,
    /// How many broke an assumption, and were checked only up to there. Present only for a user's protocol,
    /// as is `faults`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    discarded: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    faults: Option<Vec<FaultCount>>,
    /// The best counterexample so far.
    found: Option<GuidedCounterexample>,
    /// Whether the violation is visible outside the servers, which ends the search.
    done: bool,
}

/// A counterexample: the violated property, the reason, and the saved run as JSON.
#[derive(Serialize, Tsify)]
struct GuidedCounterexample {
    property: &'static str,
    why: String,
    script: String,
}

/// A guided search for a counterexample.
#[wasm_bindgen]
pub struct GuidedSearch(guided::GuidedSearch, FaultModel);

#[wasm_bindgen]
impl GuidedSearch {
    /// Starts a search from the current moment of `run`. `seed` determines which runs it tries.
    ///
    /// # Errors
    /// If the seed is not a whole number from 0 to 2^53 - 1.
    #[wasm_bindgen(constructor)]
    pub fn new(run: &Playground, seed: f64) -> Result<GuidedSearch, JsError> {
        let run = run.run().timeline();
        Ok(GuidedSearch(
            guided::GuidedSearch::from(&StartState::at(run), seed_of(seed)?),
            run.system().fault_model(),
        ))
    }
}

export_advance!(GuidedSearch, "GuidedSearchProgress");

impl Search for GuidedSearch {
    fn step(&mut self) -> bool {
        self.0.advance()
    }

    fn progress(&self, done: bool) -> Result<impl Serialize, JsError> {
        let mut found = None;
        if let Some((violation, run)) = self.0.found().zip(self.0.saved_run()) {
            if done {
                confirm(&run)?;
            }
            found = Some(GuidedCounterexample {
                property: violation.name(),
                why: violation.why.clone(),
                script: run.to_json()?,
            });
        }
        Ok(GuidedSearchProgress {
            tried: self.0.tried(),
            given_up: self.0.given_up(),
            discarded: self.0.totals().map(|totals| totals.discarded.values().sum()),
            faults: self.0.totals().map(|totals| FaultCount::all(totals, &self.1, &FaultCategory::ALL)),
            found,
            done,
        })
    }
}
