//! Tells a host which interpreters the jobs of a story need.

use crate::javascript::convert::to_js;
use serde::Serialize;
use splitbrain::protocols::mapreduce::Program;
use splitbrain::protocols::mapreduce::user_program::Language;
use splitbrain::scenario::{Scenario, SecondRun};
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// A MapReduce program that a story contains.
#[derive(Serialize, Tsify)]
struct StoryModule {
    code: String,
    /// The language, if the story states it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional, type = "\"javascript\" | \"python\"")]
    language: Option<Language>,
}

/// Returns undefined unless a story's jobs need `setInterpreter`. Otherwise returns its own MapReduce
/// programs, which run only with `programs`.
#[wasm_bindgen(js_name = storyJobPrograms)]
#[must_use]
pub fn story_job_programs(text: &str) -> Option<Vec<String>> {
    with_jobs_of_both_runs(text)?.own_job_programs()
}

/// Returns true if a story is valid and submits only built-in programs.
#[wasm_bindgen(js_name = storyJobsAreBuiltIn)]
#[must_use]
pub fn story_jobs_are_built_in(text: &str) -> bool {
    let Some(scenario) = with_jobs_of_both_runs(text) else { return false };
    scenario.job_programs().iter().all(|program| program.code().is_none())
}

/// Like `storyJobPrograms`, but returns each program with its language.
#[wasm_bindgen(js_name = storyJobModules, unchecked_return_type = "StoryModule[] | undefined")]
pub fn story_job_modules(text: &str) -> Result<JsValue, JsError> {
    own_modules(text).map_or(Ok(JsValue::UNDEFINED), |modules| to_js(&modules))
}

fn own_modules(text: &str) -> Option<Vec<StoryModule>> {
    let scenario = with_jobs_of_both_runs(text)?;
    let own_codes = scenario.own_job_programs()?;
    let if_own = |program: &Program| {
        let code = program.code()?.text().into_owned();
        let language = program.module().and_then(|module| module.language);
        own_codes.contains(&code).then_some(StoryModule { code, language })
    };
    Some(scenario.job_programs().into_iter().filter_map(if_own).collect())
}

/// Parses a story, and appends the ending of its second run, so that all its jobs can be listed. The result
/// is not meant to be run. Returns none if the story is invalid or has a protocol.
fn with_jobs_of_both_runs(text: &str) -> Option<Scenario> {
    let mut scenario = Scenario::parse(text).ok()?;
    if let Some(second) = SecondRun::parse(text).ok()? {
        scenario.lines.extend(second.scenario.lines.into_iter().filter(|line| line.number > second.line));
    }
    Some(scenario)
}
