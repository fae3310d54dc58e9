//! The futures of a run from the moment at which it stands.
//!
//! A *future* is one way in which the run could continue, under faults drawn from a seed.
//! `terms` gives its duration and the allowed faults. `Here` is the moment at which all futures begin. `give` converts a Rust value to a
//! JavaScript value.

use crate::{give, seed_of};
use serde::Serialize;
use splitbrain::check::Violation;
use splitbrain::search::futures::{Costs, Here, Terms};
use splitbrain::search::odds;
use splitbrain_web::Playground;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen(typescript_custom_section)]
const TYPES: &str = r#"
/** What the futures of one search have in common. */
export interface Terms {
    /** How long each lasts, in microseconds of virtual time. */
    lasts: number;
    /** What may go wrong. If this is empty, the futures differ only by chance. */
    troubles: ("crashes" | "partitions" | "messages" | "timers" | "disks")[];
    /** Whether every client sends one operation after another. Otherwise clients go on as they do now. */
    busy: boolean;
}

/** A share of all futures, estimated from those that were run, in thousandths. `least` and `most` hold in 95 of 100 searches. */
export interface Share {
    seen: number;
    least: number;
    most: number;
}
"#;

/// How a future ended.
#[derive(Serialize, Tsify)]
struct Future {
    seed: u64,
    /// The server that leads at its end.
    leader: Option<u16>,
    /// The number of operations that were answered.
    answers: u32,
    /// The longest time that a client waited, or still waits, for an answer, in microseconds.
    waited: u64,
    /// The property that was broken. The future ends there.
    broken: Option<FutureViolation>,
    /// What a user's protocol has spent.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    costs: Option<FutureCosts>,
}

/// What a user's protocol has spent in a future. After its faults such a future goes on until its `eventually` claims are judged.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FutureCosts {
    requests: u32,
    /// The number of messages between the nodes while the future lasted, without the calm after it.
    messages: u64,
    /// The time within which half of the requests were answered, in microseconds.
    median: u64,
    steps: u64,
    /// True if the future had too many steps and was given up, so that not all its claims were judged.
    given_up: bool,
}

/// The violation with which a future ended.
#[derive(Serialize, Tsify)]
struct FutureViolation {
    property: &'static str,
    sentence: &'static str,
    why: String,
    at: u64,
    step: u64,
}

impl FutureViolation {
    /// Converts a violation to the form that the page shows.
    fn of(violation: Violation) -> FutureViolation {
        FutureViolation {
            property: violation.name(),
            sentence: violation.sentence(),
            why: violation.why,
            at: violation.moment.at.0,
            step: violation.moment.step,
        }
    }
}

/// Runs the futures of `count` seeds, from `from` on, beginning at the moment at which the run stands. The run does not change.
///
/// # Errors
/// If the terms are malformed, or a seed is not a whole number from 0 to 2^53 - 1.
#[wasm_bindgen(unchecked_return_type = "Future[]")]
pub fn futures(
    run: &Playground,
    #[wasm_bindgen(unchecked_param_type = "Terms")] terms: JsValue,
    from: f64,
    count: u32,
) -> Result<JsValue, JsError> {
    let (terms, from, here) = (parse_terms(terms)?, seed_of(from)?, Here::at(run.run().timeline()));
    let futures =
        (from..from + u64::from(count)).map(|seed| {
            let future = here.future(&terms, seed);
            Future {
                seed,
                leader: future.leader.map(|leader| leader.0),
                answers: future.answers,
                waited: future.waited.0,
                broken: future.broken.map(FutureViolation::of),
                costs: future.costs.map(|Costs { requests, messages, median, steps, given_up }| {
                    FutureCosts { requests, messages, median: median.0, steps, given_up }
                }),
            }
        });
    give(&futures.collect::<Vec<_>>())
}

/// Runs the future of one seed and returns it as a JSON script, a recorded run that the page can open at the future's end.
///
/// # Errors
/// If the terms are malformed, or the seed is not a whole number from 0 to 2^53 - 1.
#[wasm_bindgen]
pub fn future(
    run: &Playground,
    #[wasm_bindgen(unchecked_param_type = "Terms")] terms: JsValue,
    seed: f64,
) -> Result<String, JsError> {
    Ok(Here::at(run.run().timeline()).script(&parse_terms(terms)?, seed_of(seed)?).to_json()?)
}

/// Estimates the probability of each outcome, with its bounds. `hits` has each outcome's count among a total of `of` futures.
///
/// # Errors
/// None that a caller could cause.
#[wasm_bindgen(unchecked_return_type = "Share[]")]
pub fn shares(hits: Vec<u32>, of: u32) -> Result<JsValue, JsError> {
    give(&hits.into_iter().map(|hits| odds::share(hits, of)).collect::<Vec<_>>())
}

/// Parses the settings of the futures from a JavaScript object.
fn parse_terms(terms: JsValue) -> Result<Terms, JsError> {
    serde_wasm_bindgen::from_value(terms)
        .map_err(|error| JsError::new(&format!("these are no terms of a search: {error}")))
}
