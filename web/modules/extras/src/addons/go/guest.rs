//! What the lab tests need of a guest, a user's own Raft, besides running it.

use splitbrain::cluster::config;
use splitbrain::protocols::kv::Guests;
use splitbrain::protocols::kv::guest::GuestOptions;
use splitbrain_course::own_service::ServiceVariant;
use splitbrain_course::{Failure, Finding};
use splitbrain_web::addons::guest::{guests, registered_program};
use splitbrain_web::javascript::error::Code;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsCast, JsError, JsValue};

#[wasm_bindgen]
extern "C" {
    /// The members of a `GuestProgram` that only the tests call.
    type TestedProgram;

    /// Returns the variant of the key/value service that the program is; none if it is only a Raft.
    #[wasm_bindgen(method, getter)]
    fn service(this: &TestedProgram) -> Option<String>;

    /// Returns and clears the limit at which the host has stopped a process. Fails if the program has no such
    /// method.
    #[wasm_bindgen(method, catch, js_name = takeLimit)]
    fn take_limit(this: &TestedProgram) -> Result<Option<GuestLimit>, JsValue>;

    /// Describes the race behind a failure. Fails if the program has no such method.
    #[wasm_bindgen(method, catch, js_name = explainRace)]
    fn explain_race(
        this: &TestedProgram,
        at: f64,
        servers: Vec<u16>,
        fails_again: &dyn Fn() -> bool,
    ) -> Result<String, JsValue>;

    type GuestLimit;
    #[wasm_bindgen(method, getter)]
    fn cause(this: &GuestLimit) -> String;
    #[wasm_bindgen(method, getter)]
    fn why(this: &GuestLimit) -> String;
}

fn tested_program() -> Option<TestedProgram> {
    registered_program().map(JsCast::unchecked_into)
}

/// Returns what a new run needs to use the registered program: its entry for the configuration (`name` and
/// the file's hash), and a runner for runs that only go forward.
///
/// # Errors
/// If no program is set.
pub(crate) fn named_guest(name: String) -> Result<(config::Program, Guests), JsError> {
    let guests = guests(false).ok_or_else(|| Code::Refused.error("no program was opened here yet"))?;
    let guests =
        if service_form().is_some() { guests.with_options(GuestOptions::of_service()) } else { guests };
    Ok((config::Program { name, hash: guests.program().to_owned() }, guests))
}

/// Returns the variant of the key/value service that the registered program is; none if it is only a Raft, or
/// if there is no program.
pub(crate) fn service_form() -> Option<ServiceVariant> {
    match tested_program()?.service()?.as_str() {
        "sessions" => Some(ServiceVariant::Sessions),
        "versions" => Some(ServiceVariant::Versions),
        "single" => Some(ServiceVariant::Single),
        _ => None,
    }
}

/// Returns the limit at which the host has stopped a process of the registered program since the last call.
pub(crate) fn take_limit() -> Option<Finding> {
    let limit = tested_program()?.take_limit().ok()??;
    Some(Finding::limit(limit.cause(), limit.why()))
}

/// Returns the host's description of the race behind a failure of the registered program, if it finds one.
/// `fails_again` repeats the run.
pub(crate) fn explain_race(failure: &Failure, fails_again: impl Fn() -> bool) -> Option<String> {
    let program = tested_program()?;
    let nodes = failure.violation.iter().flat_map(|violation| &violation.nodes);
    let servers = nodes.map(|node| node.0).collect();
    program.explain_race(failure.at.0 as f64, servers, &fails_again).ok().filter(|race| !race.is_empty())
}
