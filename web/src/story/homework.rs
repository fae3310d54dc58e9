//! A story's task as homework: its text for students, and the verdict on a student's run.

use super::{budget, parse_task, run_error, supplied_protocol, syntax_error};
use crate::javascript::convert::to_js;
use crate::javascript::files::read_saved_run;
use crate::run::resolve_texts;
use js_sys::Function;
use serde::Serialize;
use splitbrain::scenario::Homework;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The verdict on a run that is meant to solve a task.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct CheckedSolution {
    solved: bool,
    /// True if the replay has exhausted its budget. The run is then not solved, and has no `deeds`.
    given_up: bool,
    /// When this was decided.
    at: u64,
    step: u64,
    /// The number of actions until then that count against a limit.
    spent: u32,
    /// Why it is no solution, as sentences; empty if it is one.
    why: String,
    /// A sentence for each action until then.
    deeds: Vec<String>,
    /// The lines `reach`, `allow` and `within` against which it was checked.
    conditions: Vec<String>,
}

/// Returns the text of a story without its solution and its comments. It runs nothing.
///
/// # Errors
/// If the story has no task.
#[wasm_bindgen(js_name = storyAsHomework)]
pub fn story_as_homework(text: &str) -> Result<String, JsError> {
    Homework::handout(text).map_err(syntax_error)
}

/// Checks whether the saved run `script` solves the task of the story `text`, as `storyAsHomework` sets it.
/// `task` is the copy of the story that came with the run, if any. The other arguments are those of `judge` and
/// `story`.
///
/// # Errors
/// If the text is not a story with a task, or the saved run is not a run.
#[expect(clippy::too_many_arguments, reason = "JavaScript passes them by position, as it does to `judge`")]
#[wasm_bindgen(js_name = checkSolution, unchecked_return_type = "CheckedSolution")]
pub fn check_solution(
    text: &str,
    script: &str,
    task: Option<String>,
    programs: Option<bool>,
    code: Option<String>,
    nodes: Option<u16>,
    texts: Option<Vec<String>>,
    progress: Option<Function>,
) -> Result<JsValue, JsError> {
    let mut script = read_saved_run(script)?;
    resolve_texts(&mut script, texts.unwrap_or_default())?;
    let handout = Homework::handout_for(text, &script).map_err(syntax_error)?;
    let mut scenario = parse_task(&handout, &script, programs, supplied_protocol(code, nodes).as_ref())?;
    scenario.budget = budget(progress);
    let homework = Homework::new(&handout, &scenario).map_err(run_error)?;

    let checked = homework.check(&script, task.as_deref());
    to_js(&CheckedSolution {
        solved: checked.is_solved,
        given_up: checked.is_given_up,
        at: checked.at.at.0,
        step: checked.at.step,
        spent: checked.spent,
        why: checked.why,
        deeds: checked.actions,
        conditions: homework.conditions().map(String::from).collect(),
    })
}
