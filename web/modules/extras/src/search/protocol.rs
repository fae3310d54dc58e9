//! Random search of a protocol from its beginning, under its assumptions or under all but one.

use super::work_for;
use crate::{seed_of, to_js};
use serde::{Deserialize, Serialize};
use splitbrain::addons::workshop::scripted::{AssumptionId, Protocol};
use splitbrain::cluster::Config;
use splitbrain::search::fault_model::{Exclusion, FaultModel};
use splitbrain::search::protocol::{ProtocolSearch, Totals, confirm};
use splitbrain::search::random::FaultCategory;
use splitbrain_web::addons::protocol::runtime;
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The runs of one call of `searchProtocol`.
#[derive(Deserialize, Tsify)]
struct SearchOptions {
    /// The first seed.
    from: f64,
    /// The most runs.
    count: u32,
    /// The distance from one seed to the next; 1 by default.
    #[tsify(optional)]
    step: Option<u32>,
    /// No further run begins after this much real time.
    #[tsify(optional)]
    milliseconds: Option<f64>,
    /// The id of an assumption to drop.
    #[tsify(optional, type = "string | null")]
    without: Option<AssumptionId>,
}

/// What one batch of a search has tried and found.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct SearchBatch {
    /// The number of all runs, with a failing one.
    runs: u32,
    /// How many of them exceeded the step limit.
    given_up: u32,
    /// The runs that broke an assumption, and were checked only up to there.
    discarded_by: Vec<DiscardedRuns>,
    /// How many runs broke the dropped assumption; null if none was dropped.
    outside: Option<u32>,
    faults: Vec<FaultCount>,
    found: Option<SearchFind>,
}

/// The number of runs that were discarded because of one assumption.
#[derive(Serialize, Tsify)]
struct DiscardedRuns {
    id: String,
    title: String,
    count: u32,
}

/// How often a search has injected one kind of fault.
#[derive(Serialize, Tsify)]
pub(super) struct FaultCount {
    id: &'static str,
    label: &'static str,
    count: u64,
    /// Why the search leaves this kind out; null if it does not.
    excluded: Option<&'static str>,
}

impl FaultCount {
    pub(super) fn all(totals: &Totals, model: &FaultModel, categories: &[FaultCategory]) -> Vec<FaultCount> {
        let counts = model.kinds(categories).into_iter().map(|(kind, exclusion)| FaultCount {
            id: kind.id(),
            label: kind.label(),
            count: totals.faults.of(kind),
            excluded: exclusion.map(Exclusion::reason),
        });
        counts.collect()
    }
}

/// A counterexample: its seed, the violated property, the reason, and the saved run as JSON.
#[derive(Serialize, Tsify)]
struct SearchFind {
    seed: u64,
    property: &'static str,
    why: String,
    script: String,
}

/// Runs the protocol `code` on so many nodes under the faults of one seed after the other, and stops at the
/// first violation. A seed always gives the same run, so callers can divide the seeds among workers.
///
/// # Errors
/// If the options are malformed, or the protocol does not load, lacks the dropped assumption, or hides state
/// from the engine.
#[wasm_bindgen(js_name = searchProtocol, unchecked_return_type = "SearchBatch")]
pub fn search_protocol(
    code: &str,
    nodes: u16,
    #[wasm_bindgen(unchecked_param_type = "SearchOptions")] options: JsValue,
) -> Result<JsValue, JsError> {
    let invalid = |why: String| Code::InvalidArgument.error(why);
    let SearchOptions { from, count, step, milliseconds, without } = serde_wasm_bindgen::from_value(options)
        .map_err(|error| invalid(format!("invalid search options: {error}")))?;
    let step = Some(step.unwrap_or(1))
        .filter(|&step| step > 0)
        .ok_or_else(|| invalid("`step` must be at least 1".into()))?;
    let config = Config::of_protocol(Protocol::new(code, nodes), &runtime());
    let mut search = ProtocolSearch::new(&config, without).map_err(invalid)?;
    let mut seeds = (seed_of(from)?..).step_by(step as usize).take(count as usize);
    let mut last = None;
    work_for(milliseconds.unwrap_or(f64::INFINITY), || {
        last = seeds.next().map(|seed| search.run(seed));
        matches!(&last, Some(Ok(run)) if run.broken().is_none())
    });
    let mut found = None;
    if let Some(run) = last.transpose().map_err(invalid)?
        && let Some(violation) = run.broken()
    {
        let saved = run.saved_run();
        confirm(&saved)?;
        let (property, why) = (violation.name(), violation.why.clone());
        found = Some(SearchFind { seed: saved.config.seed, property, why, script: saved.to_json()? });
    }
    let (totals, model) = (search.totals(), search.model());
    let discarded_by = model.in_force().iter().filter_map(|assumption| {
        let count = *totals.discarded.get(&assumption.id)?;
        Some(DiscardedRuns { id: assumption.id.to_string(), title: assumption.title.clone(), count })
    });
    to_js(&SearchBatch {
        runs: totals.runs,
        given_up: totals.given_up,
        discarded_by: discarded_by.collect(),
        outside: without.map(|_| totals.outside),
        faults: FaultCount::all(totals, model, &FaultCategory::ALL),
        found,
    })
}
