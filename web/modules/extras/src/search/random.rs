//! Random search: continues a run from its current moment, under the faults that a seed draws.

use super::protocol::FaultCount;
use crate::{seed_of, to_js};
use serde::Serialize;
use splitbrain::check::Violation;
use splitbrain::search::odds;
use splitbrain::search::random::{Costs, Options, StartState};
use splitbrain::search::searchable::Searchable as _;
use splitbrain_web::Playground;
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The result of one random run.
#[derive(Serialize, Tsify)]
struct RandomRun {
    seed: u64,
    /// The server that leads at its end.
    leader: Option<u16>,
    /// The number of operations that were answered.
    answers: u32,
    /// The longest time that a client waited, or still waits, for an answer, in microseconds.
    waited: u64,
    /// The violation, if any. The run ends there.
    broken: Option<RandomRunViolation>,
    /// Present only for a user's protocol.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    costs: Option<RandomRunCosts>,
    /// The injected faults. Present only for a user's protocol.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    faults: Option<Vec<FaultCount>>,
}

/// The costs of a user's protocol in one random run. After the faults, the run continues until its liveness
/// properties are checked.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct RandomRunCosts {
    requests: u32,
    /// The number of messages between the nodes during the run, without the recovery phase.
    messages: u64,
    /// The time within which half of the requests were answered, in microseconds.
    median: u64,
    steps: u64,
    /// True if the run exceeded the step limit, so that its liveness properties were not checked.
    given_up: bool,
    /// True if the run broke an assumption, and was checked only up to there.
    discarded: bool,
}

/// The violation that ended a random run.
#[derive(Serialize, Tsify)]
struct RandomRunViolation {
    property: &'static str,
    sentence: &'static str,
    why: String,
    at: u64,
    step: u64,
}

impl RandomRunViolation {
    fn of(violation: Violation) -> RandomRunViolation {
        RandomRunViolation {
            property: violation.name(),
            sentence: violation.sentence(),
            why: violation.why,
            at: violation.moment.at.0,
            step: violation.moment.step,
        }
    }
}

/// Simulates one random run from the current moment of `run` for each of `count` seeds, starting with `from`.
/// `run` does not change.
///
/// # Errors
/// If the options are malformed, or a seed is not a whole number from 0 to 2^53 - 1.
#[wasm_bindgen(js_name = randomRuns, unchecked_return_type = "RandomRun[]")]
pub fn random_runs(
    run: &Playground,
    #[wasm_bindgen(unchecked_param_type = "RandomRunOptions")] options: JsValue,
    from: f64,
    count: u32,
) -> Result<JsValue, JsError> {
    let (options, from, start) =
        (parse_options(options)?, seed_of(from)?, StartState::at(run.run().timeline()));
    let model = run.run().timeline().system().fault_model();
    let runs = (from..from + u64::from(count)).map(|seed| {
        let (run, totals) = start.counted_run(&options, seed);
        RandomRun {
            seed,
            leader: run.leader.map(|leader| leader.0),
            answers: run.answers,
            waited: run.waited.0,
            broken: run.broken.map(RandomRunViolation::of),
            costs: run.costs.map(|Costs { requests, messages, median, steps, given_up }| RandomRunCosts {
                requests,
                messages,
                median: median.0,
                steps,
                given_up,
                discarded: totals.as_ref().is_some_and(|totals| !totals.discarded.is_empty()),
            }),
            faults: totals.map(|totals| FaultCount::all(&totals, &model, &options.fault_categories)),
        }
    });
    to_js(&runs.collect::<Vec<_>>())
}

/// Simulates the random run of one seed, and returns it as a saved run that opens at its end.
///
/// # Errors
/// If the options are malformed, or the seed is not a whole number from 0 to 2^53 - 1.
#[wasm_bindgen(js_name = savedRandomRun)]
pub fn saved_random_run(
    run: &Playground,
    #[wasm_bindgen(unchecked_param_type = "RandomRunOptions")] options: JsValue,
    seed: f64,
) -> Result<String, JsError> {
    Ok(StartState::at(run.run().timeline()).saved_run(&parse_options(options)?, seed_of(seed)?).to_json()?)
}

/// Estimates the probability of each outcome, with its bounds. `hits` has each outcome's count among a total
/// of `of` runs.
///
/// # Errors
/// None that a caller could cause.
#[wasm_bindgen(unchecked_return_type = "Share[]")]
pub fn shares(hits: Vec<u32>, of: u32) -> Result<JsValue, JsError> {
    to_js(&hits.into_iter().map(|hits| odds::share(hits, of)).collect::<Vec<_>>())
}

fn parse_options(options: JsValue) -> Result<Options, JsError> {
    serde_wasm_bindgen::from_value(options)
        .map_err(|error| Code::InvalidArgument.error(format!("invalid search options: {error}")))
}
