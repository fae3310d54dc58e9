//! A story's task as homework: its text for students, and the verdict on a student's run.

use super::{budget, parse, parse_task, run_error, supplied_protocol, syntax_error};
use crate::javascript::convert::to_js;
use crate::javascript::files::read_saved_run;
use crate::run::resolve_texts;
use js_sys::Function;
use serde::Serialize;
use splitbrain::scenario::{Homework, NeedlessAction, Trial};
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// The verdict on a run that is meant to solve a task.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct CheckedSolution {
    solved: bool,
    /// True if the replay has exhausted its budget. The run is then not solved, and has no `actions`.
    given_up: bool,
    /// True if the run has come with another task, and so was not replayed.
    other_task: bool,
    /// When this was decided.
    at: u64,
    step: u64,
    /// The number of actions until then that count against a limit.
    spent: u32,
    /// Why it is no solution, as sentences; empty if it is one.
    why: String,
    /// A sentence for each action until then.
    actions: Vec<String>,
    /// The lines `reach`, `then`, `allow` and `within` against which it was checked.
    conditions: Vec<String>,
}

/// A task that has been tried, and can be handed out.
#[derive(Serialize, Tsify)]
struct Handout {
    /// The story as `storyAsHomework` returns it.
    text: String,
    /// The actions without which the solution still solves the task.
    needless: Vec<Needless>,
    /// The number of actions that were not left out, because that would take too much work.
    untried: u32,
}

/// An action of a solution that the task does not need.
#[derive(Serialize, Tsify)]
struct Needless {
    line: u32,
    /// The action, as a sentence.
    action: String,
    /// The saved run that solves the task without it.
    run: String,
}

/// Tries the task of a story without any action, and without each action of its solution. The other arguments are
/// those of `story`.
///
/// # Errors
/// If the story fails, has no task or no solution, or if waiting alone solves the task.
#[wasm_bindgen(js_name = handOut, unchecked_return_type = "Handout")]
pub fn hand_out(
    text: &str,
    programs: Option<bool>,
    code: Option<String>,
    nodes: Option<u16>,
    progress: Option<Function>,
) -> Result<JsValue, JsError> {
    let handout = story_as_homework(text)?;
    let mut scenario = parse(text, programs, supplied_protocol(code, nodes).as_ref())?;
    scenario.budget = budget(progress);
    let trial = Trial::of(text, &scenario).map_err(run_error)?;

    let for_page =
        |NeedlessAction { line, action, run, .. }| Ok(Needless { line, action, run: run.to_json()? });
    let needless = trial.needless.into_iter().map(for_page).collect::<Result<_, JsError>>()?;
    to_js(&Handout { text: handout, needless, untried: trial.untried })
}

/// Returns the text of a story without its solution, its comments and its second run. It runs nothing.
///
/// # Errors
/// If the story has no task.
#[wasm_bindgen(js_name = storyAsHomework)]
pub fn story_as_homework(text: &str) -> Result<String, JsError> {
    Homework::handout(text).map_err(syntax_error)
}

/// Checks whether the saved run `script` solves the task of the story `text`, as `storyAsHomework` sets it.
/// `task` is the copy of the story that came with the run, if any. The other arguments are those of `checkTask` and
/// `story`.
///
/// # Errors
/// If the text is not a story with a task, or the saved run is not a run.
#[expect(
    clippy::too_many_arguments,
    reason = "JavaScript passes them by position, as it does to `checkTask`"
)]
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
    let text = Homework::version_for(text, task.as_deref());
    let handout = Homework::handout_for(text, &script).map_err(syntax_error)?;
    let mut scenario = parse_task(&handout, &script, programs, supplied_protocol(code, nodes).as_ref())?;
    scenario.budget = budget(progress);
    let homework = Homework::new(&handout, &scenario).map_err(run_error)?;

    let checked = homework.check(&script, task.as_deref());
    to_js(&CheckedSolution {
        solved: checked.is_solved,
        given_up: checked.is_given_up,
        other_task: checked.is_for_other_task,
        at: checked.at.at.0,
        step: checked.at.step,
        spent: checked.spent,
        why: checked.why,
        actions: checked.actions,
        conditions: homework.conditions().map(String::from).collect(),
    })
}
