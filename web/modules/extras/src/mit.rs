//! The tests of MIT's course on distributed systems: the list of all tests, and running one of them.

use crate::addons::go::guest::{named_guest, service_form};
use crate::{seed_of, to_js};
use serde::Serialize;
use splitbrain_course::{self as mit, Figures, Options, Outcome, Report, Verdict};
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// A test of the course.
#[derive(Serialize, Tsify)]
struct LabTest {
    /// The lab or the part of one: 1, 2A to 2D, 3A and 3B.
    suite: &'static str,
    /// What the course prints before it runs.
    name: &'static str,
    /// Its function in the course's code. One function of lab 3 is three tests.
    function: &'static str,
    /// What the handout prints behind it; null if its year did not have the test.
    handout: Option<Figures>,
}

/// A test that was run: what is said of it, and the run as a saved run that a `Playground` opens.
#[derive(Serialize, Tsify)]
struct LabOutcome {
    #[tsify(type = "LabReport")]
    report: Report,
    /// The name of the property that a failed test violated, such as `election-safety` or `linearizability`;
    /// null if another condition of the test did not hold.
    property: Option<&'static str>,
    script: String,
}

/// Returns all tests in the course's order.
///
/// # Errors
/// None that a caller could cause.
#[wasm_bindgen(unchecked_return_type = "LabTest[]")]
pub fn tests() -> Result<JsValue, JsError> {
    list(mit::all())
}

/// Returns the tests for the key/value service that was passed to `setGuestProgram`; none if that program is
/// only a Raft.
///
/// # Errors
/// None that a caller could cause.
#[wasm_bindgen(js_name = serviceTests, unchecked_return_type = "LabTest[]")]
pub fn service_tests() -> Result<JsValue, JsError> {
    list(service_form().into_iter().flat_map(mit::own_service::ServiceVariant::tests))
}

fn list(tests: impl Iterator<Item = &'static mit::Test>) -> Result<JsValue, JsError> {
    let entry = |test: &'static mit::Test| LabTest {
        suite: test.suite,
        name: test.name,
        function: test.function,
        handout: test.handout,
    };
    to_js(&tests.map(entry).collect::<Vec<_>>())
}

/// Runs the test called `name` with this seed, and returns its report and the recorded run. The rules of the
/// protocols that `without` names are switched off. `chapters` are the input texts of MapReduce, which only
/// the tests of lab 1 need. If `program` gives a name, the servers run the user's Raft that was passed to
/// `setGuestProgram`; otherwise they run ours.
///
/// # Errors
/// If the test or a rule does not exist, if a test of lab 1 has no chapters, or if the seed is not a whole
/// number from 0 to 2^53 - 1.
#[wasm_bindgen(unchecked_return_type = "LabOutcome")]
pub fn run(
    name: &str,
    seed: f64,
    without: Vec<String>,
    chapters: Vec<String>,
    program: Option<String>,
) -> Result<JsValue, JsError> {
    let seed = seed_of(seed)?;
    let test = test_named(name)?;
    let options = Options { without, chapters, ..Options::default() };
    let outcome = match program {
        Some(name) => test.run_program(seed, &options, &named_guest(name)?),
        None => test.run(seed, &options),
    };
    let outcome = outcome.map_err(|why| Code::InvalidArgument.error(why))?;
    let script = script_of(&outcome)?;
    to_js(&LabOutcome { property: outcome.violated_property(), report: outcome.report, script })
}

pub(crate) fn test_named(name: &str) -> Result<&'static mit::Test, JsError> {
    mit::all()
        .find(|test| test.name == name)
        .ok_or_else(|| Code::InvalidArgument.error(format!("there is no test called {name}")))
}

/// Returns the run of a test as a saved run. If a user's program failed the test, the saved run also has the
/// reason and the trace.
pub(crate) fn script_of(Outcome { report, script, trace, .. }: &Outcome) -> Result<String, JsError> {
    Ok(match &report.verdict {
        Verdict::Failed(failure) if script.config.program.is_some() => {
            script.to_json_failed(&failure.why, trace)?
        }
        _ => script.to_json()?,
    })
}
