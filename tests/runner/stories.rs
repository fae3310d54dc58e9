//! Reads stories natively, also those whose nodes run a protocol in JavaScript.

use splitbrain::addons::workshop::scripted::Runtime;
use splitbrain::protocols::mapreduce::Engine;
use splitbrain::scenario::{Scenario, ScenarioError};
use std::rc::Rc;

thread_local! {
    static RUNTIME: Runtime = Runtime::new(Rc::new(splitbrain_script::Protocols::default()));
}

/// Returns this thread's runtime for protocols.
pub fn runtime() -> Runtime {
    RUNTIME.with(Runtime::clone)
}

/// Parses a story, and loads its protocol if it has one.
///
/// # Errors
/// If a line of the story or of its program is wrong.
pub fn parse(text: &str) -> Result<Scenario, ScenarioError> {
    let mut scenario = Scenario::parse_with(text, &runtime(), None)?;
    scenario.config.engine = Engine::new(Rc::new(splitbrain_script::QuickJs));
    Ok(scenario)
}
