//! A story: a scenario that was run, with its texts and questions and the moment of each. If it ends with a
//! goal, the user goes on from there, and the checker says how far that run has come.

pub mod homework;
pub mod jobs;
pub mod outline;
mod stops;

use crate::addons::protocol::runtime;
use crate::engine;
use crate::javascript::convert::to_js;
use crate::javascript::error::{Code, with_field};
use crate::javascript::files::read_saved_run;
use crate::raft::logs::{self, LogExtent};
use crate::run::resolve_texts;
use js_sys::Function;
use serde::Serialize;
use splitbrain::addons::workshop::scripted::Protocol;
use splitbrain::cluster::Monitor;
use splitbrain::scenario::{
    self, Answered, Budget, FailedRun, Failure, Goal as ScenarioGoal, GoalChecker, GoalState, Head, Linter,
    Marks, Played, Scenario, ScenarioError, SecondRun, Shown, Source, Subject, Transcript, Warning,
};
use splitbrain::search::story::trial_of_story;
use splitbrain::sim::timeline::{RunPosition, SavedPosition, SavedRun};
use std::cell::RefCell;
use stops::StoryStop;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// One paragraph of a story. The paragraphs that have the same moment are one stop.
#[derive(Serialize, Tsify)]
struct Paragraph {
    at: u64,
    step: u64,
    text: String,
    /// What the `show` lines before it have named. Left out if it has none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[tsify(optional, type = "StorySubject[]")]
    subjects: Vec<Subject>,
}

/// A question, to which the run gives the answer.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct Question {
    /// When it is asked.
    at: u64,
    step: u64,
    text: String,
    /// The possible answers. Exactly one is right.
    choices: Vec<Choice>,
    /// When the run has given the answer.
    answered_at: u64,
    answered_step: u64,
    /// The step that decided it: from this step until the answer, what the right answer says was true.
    decided_step: u64,
    /// How many of the story's paragraphs are written before it. A later one may have the same moment.
    #[tsify(optional)]
    beats_before: Option<u32>,
    /// How many of those have the moment of its answer. The others of that stop tell the answer.
    #[tsify(optional)]
    paragraphs_before: Option<u32>,
}

/// A possible answer to a question.
#[derive(Serialize, Tsify)]
struct Choice {
    text: String,
    right: bool,
    /// Why it is right, or why a user would choose it and what is wrong with that.
    why: Option<String>,
}

/// What the user is to do from the end of a story.
#[derive(Serialize, Tsify)]
struct Goal {
    at: u64,
    step: u64,
    task: String,
    /// What helps, from little to much.
    hints: Vec<String>,
    /// The number of actions that the solution needs; 0 if it is withheld.
    par: u32,
    /// The virtual time that the user has, in microseconds.
    within: u64,
    /// The actions that are allowed, by the name of the action in a saved run. Some actions have several
    /// names: `cut`, `open` and `hold` for a link, `links` for the quality of links, `drop`, `duplicate`,
    /// `corrupt`, `deliver`, `hold`, `release` and `delay` for a message. `anything` stands for each action
    /// that the list does not name. If `most` is null, there is no limit, and the action is not counted.
    allowance: Vec<Allowed>,
    /// A run that reaches the goal, as a `Playground` opens it; empty if the solution is withheld.
    solution: String,
    /// What is done in it, in words: a sentence for each action.
    actions: Vec<String>,
}

/// An action that a goal allows, and how often.
#[derive(Serialize, Tsify)]
struct Allowed {
    what: String,
    most: Option<u32>,
}

/// The moment at which a story ends.
#[derive(Serialize, Tsify)]
struct StoryEnd {
    at: u64,
    step: u64,
}

/// A scenario that was run to its end, or to the moment at which its goal begins.
#[derive(Serialize, Tsify)]
struct Story {
    title: String,
    /// Where in the papers its subject is described.
    paper: String,
    /// The address of the bug report that it reproduces. It begins with `https://`.
    report: Option<String>,
    /// The panel that opens beside it, such as `logs`.
    panel: Option<&'static str>,
    /// The picture that it asks for, with `picture` or with `panel kv`.
    #[tsify(type = "StoryPicture | null")]
    picture: Option<String>,
    /// What is selected, such as `S2`.
    select: Option<String>,
    /// The job's key or the client's operation that is highlighted.
    follow: Option<String>,
    beats: Vec<Paragraph>,
    stops: Vec<StoryStop>,
    /// Whether the rows of the logs mark nextIndex, and the entries that are not on a disk.
    marks: Marks,
    end: StoryEnd,
    /// How much room its logs need until then.
    logs: LogExtent,
    /// The run, as a `Playground` opens it.
    script: String,
    questions: Vec<Question>,
    /// The sentence to take along.
    take: Option<String>,
    /// The index of the stop after whose paragraphs `take` is shown; null if it belongs to the end.
    #[serde(rename = "takeawayStop")]
    takeaway_stop: Option<u32>,
    goal: Option<Goal>,
    /// What runs differently than in an earlier release because a bug was fixed, as a sentence.
    corrected: Option<String>,
    /// The second run, if the story has a line `again with RULE`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    again: Option<StorySecondRun>,
    /// For the author: the lines of both runs that are valid but probably wrong. Left out if there are none.
    #[serde(skip_serializing_if = "Vec::is_empty")]
    #[tsify(optional)]
    warnings: Vec<Warning>,
    /// If a story may fail, as in the editor: the line at which this run has ended early.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    failure: Option<StoryFailure>,
}

/// A line that has failed while its story ran.
#[derive(Serialize, Tsify)]
struct StoryFailure {
    line: u32,
    /// The line as it is written.
    text: String,
    /// What was wrong, with the state of the cluster.
    reason: String,
}

/// The second run of a story. Its paragraphs begin at the story's checkpoint.
#[derive(Serialize, Tsify)]
struct StorySecondRun {
    /// The name of the rule that is off in the first run, and on in this one.
    rule: &'static str,
    story: Box<Story>,
}

/// How far a user has come with the goal of a story.
#[derive(Serialize, Tsify)]
struct TaskVerdict {
    #[tsify(type = r#""open" | "solved" | "failed""#)]
    state: &'static str,
    /// When this was decided; the run's end while the goal is open.
    at: u64,
    step: u64,
    /// The number of actions that count until then.
    spent: u32,
    /// How many of them belong to each item of the allowance.
    done: Vec<u32>,
    /// What is missing or what was not allowed, as a sentence; empty if the goal is reached.
    why: String,
    /// When the goal will be reached if the user only waits. It is null unless what the goal wants is true, and
    /// will last long enough.
    due: Option<u64>,
}

/// The protocol that the nodes of a story run.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct StoryProgram {
    /// Its text, after the story's changes.
    code: String,
    nodes: u16,
    /// The name of the example protocol that the story's head gives; null if it gives none.
    example: Option<&'static str>,
    /// True if the text is that of an example protocol. Any other text runs only with `programs`.
    is_ours: bool,
}

/// Returns the settings in a story's head, unchecked and without its protocol. It runs nothing.
///
/// # Errors
/// If a text or a program in the story has no end.
#[wasm_bindgen(js_name = storyConfig, unchecked_return_type = "Config")]
pub fn story_config(text: &str) -> Result<JsValue, JsValue> {
    let Head { config, .. } = Head::read(text).map_err(syntax_error)?;
    // `to_js` would make a `Map` of `config.others`.
    js_sys::JSON::parse(&serde_json::to_string(&config).map_err(JsError::from)?)
}

/// Returns the protocol of a story without running any of it; null if the story has none. `code` and `nodes`
/// are as for `story`.
///
/// # Errors
/// If a line of the head that describes the protocol is wrong.
#[wasm_bindgen(js_name = storyProgram, unchecked_return_type = "StoryProgram | null")]
pub fn story_program(text: &str, code: Option<String>, nodes: Option<u16>) -> Result<JsValue, JsError> {
    let source = Source::read(text, supplied_protocol(code, nodes).as_ref()).map_err(syntax_error)?;
    to_js(&source.map(|source| StoryProgram {
        code: source.protocol.script.code.to_string(),
        nodes: source.protocol.nodes,
        example: source.example.map(|example| example.name),
        is_ours: source.is_ours(),
    }))
}

/// Converts a mistake in the text of a story to the error `invalid-story`.
pub fn syntax_error(error: ScenarioError) -> JsError {
    let thrown = with_field(Code::InvalidStory.error(error.to_string()), "line", error.line.into());
    with_field(thrown, "reason", error.why.into())
}

/// Converts a failed line of a story to the error `invalid-story`.
pub fn run_error(Failure { line, why }: Failure) -> JsError {
    syntax_error(ScenarioError { line, why })
}

/// Builds the protocol that a caller supplies for a story, on `nodes` nodes or the usual number; none if the
/// caller gave no `code`.
fn supplied_protocol(code: Option<String>, nodes: Option<u16>) -> Option<Protocol> {
    code.map(|code| Protocol::new(&code, nodes.unwrap_or(Source::DEFAULT_NODES)))
}

/// Parses a scenario, and checks in short runs that its protocol hides no state. `supplied` is a
/// protocol that the caller supplies. A protocol that is not ours is refused unless `programs` is true.
pub fn parse(text: &str, programs: Option<bool>, supplied: Option<&Protocol>) -> Result<Scenario, JsError> {
    if programs != Some(true)
        && Source::read(text, supplied).map_err(syntax_error)?.is_some_and(|source| !source.is_ours())
    {
        return Err(program_refused());
    }
    let mut scenario = Scenario::parse_with(text, &runtime(), supplied).map_err(syntax_error)?;
    attach_job_interpreter(&mut scenario, programs)?;
    trial_of_story(&scenario).map_err(syntax_error)?;
    Ok(scenario)
}

/// Gives a scenario the interpreter, if its jobs need one. Its own programs are refused without `programs`.
fn attach_job_interpreter(scenario: &mut Scenario, programs: Option<bool>) -> Result<(), JsError> {
    match scenario.own_job_programs() {
        Some(own) if !own.is_empty() && programs != Some(true) => return Err(program_refused()),
        Some(_) => scenario.config.engine = engine(),
        None => {}
    }
    Ok(())
}

fn program_refused() -> JsError {
    Code::Refused.error("this story has a program of its own, which was not allowed to run")
}

/// Parses the saved run of a run that the page already has open, and attaches the interpreter of protocols.
/// It asks for no permission: a protocol was allowed to run when the run was opened. MapReduce programs run
/// only with `programs`.
pub fn parse_script(script: &str, programs: Option<bool>) -> Result<SavedRun<Monitor>, JsError> {
    let mut script = read_saved_run(script)?;
    script.config.runtime = runtime();
    if programs == Some(true) {
        script.config.engine = engine();
    }
    Ok(script)
}

/// Runs the scenario in `text`, and returns the story for the page: its texts, questions and goal, and the
/// recorded run. A second run is played and checked too, and returned in `again`.
///
/// A story whose nodes run a protocol needs `setProtocolInterpreter` first. Unless that protocol is an
/// unchanged example, it runs only if `programs` is true. `code` is a program from outside: for a story
/// without one, or in the place of the story's own with its changes. `nodes` run it, unless the story says
/// how many. `progress` gets the percentage of the budget that a run has spent.
///
/// # Errors
/// If the text is not a valid scenario, if the run differs from what the scenario expects, or if it exhausts
/// its budget. The error gives the line and what is wrong there.
#[wasm_bindgen(unchecked_return_type = "Story")]
pub fn story(
    text: &str,
    programs: Option<bool>,
    code: Option<String>,
    nodes: Option<u16>,
    progress: Option<Function>,
) -> Result<JsValue, JsError> {
    let story = attempt(text, programs, supplied_protocol(code, nodes).as_ref(), budget(progress))?;
    match story.failure {
        Some(StoryFailure { line, reason, .. }) => {
            Err(failure_with_warnings(Failure { line, why: reason }, &story.warnings))
        }
        None => to_js(&story),
    }
}

/// Like `story`, but if a line fails in either run, it returns that run up to the line, with `failure`.
///
/// # Errors
/// If the text is not a valid scenario, or its run cannot begin or exhausts its budget.
#[wasm_bindgen(js_name = attemptStory, unchecked_return_type = "Story")]
pub fn attempt_story(
    text: &str,
    programs: Option<bool>,
    code: Option<String>,
    nodes: Option<u16>,
    progress: Option<Function>,
) -> Result<JsValue, JsError> {
    to_js(&attempt(text, programs, supplied_protocol(code, nodes).as_ref(), budget(progress))?)
}

/// Returns the default budget, which reports to `progress`.
fn budget(progress: Option<Function>) -> Budget {
    let Some(progress) = progress else { return Budget::default() };
    // An error in the display of the progress must not change the result.
    Budget::default().reporting(move |percent| drop(progress.call1(&JsValue::NULL, &percent.into())))
}

fn attempt(
    text: &str,
    programs: Option<bool>,
    supplied: Option<&Protocol>,
    budget: Budget,
) -> Result<Story, JsError> {
    let scenario = Scenario { budget: budget.clone(), ..parse(text, programs, supplied)? };
    let shown = Head::read(text).map_err(syntax_error)?.shown;
    let mut linter = Linter::new(text);
    let mut first = match linter.attempt(&scenario) {
        Ok(telling) => story_for_page(scenario, telling, shown.clone())?,
        Err(failed) => return failed_story(text, scenario, failed, shown, &linter),
    };

    if let Some(mut second) = SecondRun::parse(text).map_err(syntax_error)? {
        attach_job_interpreter(&mut second.scenario, programs)?;
        second.scenario.budget = budget;
        let story = match linter.attempt_second(&second) {
            Ok(telling) => Box::new(story_for_page(second.scenario, telling, shown)?),
            Err(failed) => return failed_story(text, second.scenario, failed, shown, &linter),
        };
        first.again = Some(StorySecondRun { rule: second.rule.name(), story });
    }
    Ok(Story { warnings: linter.warnings(), ..first })
}

/// Converts the run up to a failed line for the page. It has no task and no takeaway.
fn failed_story(
    text: &str,
    mut scenario: Scenario,
    FailedRun { failure, so_far, .. }: FailedRun,
    shown: Shown,
    linter: &Linter,
) -> Result<Story, JsError> {
    scenario.goal = None;
    scenario.take = None;
    // The failure matters more than a run that is too large to be saved.
    let Some(story) = so_far.and_then(|telling| story_for_page(scenario, *telling, shown).ok()) else {
        return Err(error_with_warnings(failure, linter));
    };

    let written = text.lines().nth(failure.line as usize - 1).unwrap_or_default();
    let failure = StoryFailure { line: failure.line, text: written.trim().into(), reason: failure.why };
    Ok(Story { failure: Some(failure), warnings: linter.warnings(), ..story })
}

/// Like [`run_error`], with the field `warnings`.
pub fn error_with_warnings(failure: Failure, linter: &Linter) -> JsError {
    failure_with_warnings(failure, &linter.warnings())
}

fn failure_with_warnings(failure: Failure, warnings: &[Warning]) -> JsError {
    with_field(run_error(failure), "warnings", to_js(&warnings).unwrap_or_default())
}

/// Converts one run of a story for the page.
fn story_for_page(scenario: Scenario, telling: Transcript, shown: Shown) -> Result<Story, JsError> {
    let RunPosition { at, step, .. } = telling.timeline.now();
    // Converts one text of the story, with the moment at which it is said, for the page.
    let paragraph = |((moment, text), subjects): ((RunPosition, String), _)| Paragraph {
        at: moment.at.0,
        step: moment.step,
        text,
        subjects,
    };
    let questions = telling.questions.iter().map(|one| question_for_page(one.clone(), &telling)).collect();
    let stops = telling.stops();
    let takeaway_stop = scenario.take.as_ref().and_then(|_| telling.takeaway_stop(&stops));
    let stops = stops.into_iter().map(|stop| StoryStop::new(stop, &scenario.config));
    let takeaway = scenario.take.map(|text| telling.resolve_names(&text));
    let goal = scenario.goal.map(|goal| ScenarioGoal {
        task: telling.resolve_names(&goal.task),
        hints: goal.hints.iter().map(|hint| telling.resolve_names(hint)).collect(),
        ..goal
    });
    Ok(Story {
        title: scenario.title,
        paper: scenario.paper,
        report: scenario.report,
        panel: scenario.panel,
        picture: shown.picture,
        select: shown.select,
        follow: shown.follow,
        stops: stops.collect::<Result<_, _>>()?,
        marks: telling.marks(),
        beats: telling.narration.into_iter().zip(telling.subjects).map(paragraph).collect(),
        end: StoryEnd { at: at.0, step },
        logs: logs::extent(telling.timeline.world(), telling.timeline.system()),
        script: telling.timeline.saved_run().to_json()?,
        questions,
        take: takeaway,
        takeaway_stop: takeaway_stop.map(|index| index as u32),
        corrected: telling.corrected.map(|line| {
            format!("Line {line} of this story waits for a new answer. An earlier answer does not count.")
        }),
        goal: goal
            .map(|asked| goal_for_page(StoryEnd { at: at.0, step }, asked, telling.solution.as_ref()))
            .transpose()?,
        again: None,
        warnings: Vec::new(),
        failure: None,
    })
}

/// Translates one line of a scenario, such as `crash leader`, to actions for the moment at which `script` was
/// saved.
///
/// # Errors
/// If the saved run is not a run, or the line is not an action that can be done at that moment.
#[wasm_bindgen(unchecked_return_type = "Action[]")]
pub fn acts(script: &str, line: &str, programs: Option<bool>) -> Result<JsValue, JsError> {
    to_js(&scenario::acts(parse_script(script, programs)?, line).map_err(|why| Code::Refused.error(why))?)
}

/// Returns every kind of line that a scenario can have, with examples, as a reference for authors.
#[wasm_bindgen(unchecked_return_type = "Forms[]")]
pub fn language() -> Result<JsValue, JsError> {
    to_js(&scenario::language())
}

/// Converts a story's multiple-choice question for the page, with the right choice and the moments of
/// question and answer.
fn question_for_page(answered: Answered, telling: &Transcript) -> Question {
    let before = &telling.narration[..answered.paragraphs_before as usize];
    let at_answer = before.iter().filter(|(moment, _)| *moment == answered.answered);
    let choices = answered.question.choices.into_iter().enumerate();
    Question {
        at: answered.asked.at.0,
        step: answered.asked.step,
        text: answered.question.text,
        choices: choices
            .map(|(i, choice)| Choice {
                text: choice.text,
                right: i == answered.right as usize,
                why: choice.why,
            })
            .collect(),
        answered_at: answered.answered.at.0,
        answered_step: answered.answered.step,
        decided_step: answered.decided,
        beats_before: Some(answered.paragraphs_before),
        paragraphs_before: Some(at_answer.count() as u32),
    }
}

/// Converts a story's final task for the page. `asked` has the task and its limits, and `played` is the run
/// of the sample solution, unless that is withheld.
fn goal_for_page(
    StoryEnd { at, step }: StoryEnd,
    asked: ScenarioGoal,
    played: Option<&Played>,
) -> Result<Goal, JsError> {
    let allowance = asked.allowance.into_iter();
    let mut goal = Goal {
        at,
        step,
        task: asked.task,
        hints: asked.hints,
        par: 0,
        within: asked.within.0,
        allowance: allowance.map(|one| Allowed { what: one.what, most: one.most }).collect(),
        solution: String::new(),
        actions: Vec::new(),
    };
    if let Some(played) = played {
        goal.par = played.status.spent.iter().sum();
        goal.solution = played.timeline.saved_run().to_json()?;
        goal.actions = played.describe_actions(step).map_err(|why| Code::Refused.error(why))?;
    }
    Ok(goal)
}

/// The arguments that decide which scenario is checked: its text, whether programs may run, the protocol from
/// outside, and whether the fingerprint is stable.
type CheckerKey = (String, Option<bool>, Option<Protocol>, bool);

thread_local! {
    /// The goal checker of the scenario that was asked about last. A run that has only grown since then costs
    /// it only the new steps.
    static CHECKER: RefCell<Option<(CheckerKey, GoalChecker)>> = const { RefCell::new(None) };
}

/// Parses the story against whose goal `run` is checked.
fn parse_task(
    text: &str,
    run: &SavedRun<Monitor>,
    programs: Option<bool>,
    supplied: Option<&Protocol>,
) -> Result<Scenario, JsError> {
    let mut scenario = parse(text, programs, supplied)?;
    // A solution that was saved in format 2 may have this off.
    scenario.config.stable_fingerprint = run.config.stable_fingerprint;
    // A reader may submit a program although the story has none.
    if programs == Some(true) {
        scenario.config.engine = engine();
    }
    Ok(scenario)
}

/// Checks how far a run has come with the goal of a scenario. `text` is the scenario, and `script` the run,
/// which must begin as the scenario's own does. `texts` are the inputs that the run names by their hashes.
/// The other arguments are those that `story` got, but `programs` also lets the run's own programs run.
///
/// # Errors
/// If the text is not a scenario with a goal, or the saved run is not a run.
#[wasm_bindgen(js_name = checkTask, unchecked_return_type = "TaskVerdict")]
pub fn check_task(
    text: &str,
    script: &str,
    programs: Option<bool>,
    code: Option<String>,
    nodes: Option<u16>,
    texts: Option<Vec<String>>,
) -> Result<JsValue, JsError> {
    let mut script = read_saved_run(script)?;
    if let Some(texts) = texts {
        resolve_texts(&mut script, texts)?;
    }
    let key: CheckerKey =
        (text.into(), programs, supplied_protocol(code, nodes), script.config.stable_fingerprint);
    CHECKER.with_borrow_mut(|cached| {
        if cached.as_ref().is_none_or(|(cached_key, _)| *cached_key != key) {
            let scenario = parse_task(text, &script, programs, key.2.as_ref())?;
            let checker = GoalChecker::new(&scenario).map_err(run_error)?;
            *cached = Some((key, checker));
        }
        let Some((_, checker)) = cached else { return Err(JsError::new("the goal checker is missing")) };
        let verdict = checker.check(&script);
        let SavedPosition { at, step } = verdict.at;
        let state = match verdict.state {
            GoalState::Open => "open",
            GoalState::Solved => "solved",
            GoalState::Failed | GoalState::GivenUp => "failed",
        };
        let spent = verdict.spent.iter().sum();
        let due = verdict.due.map(|due| due.0);
        to_js(&TaskVerdict { state, at: at.0, step, spent, done: verdict.spent, why: verdict.why, due })
    })
}

/// Returns the error message for a `word` that is not `what`, such as “a story”. It offers the nearest of the
/// `valid` words.
#[wasm_bindgen(js_name = unknownWord)]
#[must_use]
pub fn unknown_word(what: &str, word: &str, valid: Vec<String>) -> String {
    splitbrain::base::unknown_word(what, word, &valid)
}
