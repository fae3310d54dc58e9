//! The class that the page's JavaScript uses. Each method checks its arguments, calls a method of [`Run`],
//! and returns plain objects.
//!
//! No argument can make the engine trap or damage the instance. Arguments of any type are accepted and
//! checked here. A wrong one causes an `Error`, and the playground stays as it was.

use crate::frame;
use crate::javascript::action;
use crate::javascript::clock::Deadline;
use crate::javascript::convert::{
    budget, from_js, optional_from_js, optional_whole_number, text, time, to_js, whole_number,
};
use crate::javascript::error::Code;
use crate::javascript::names_and_times::Names;
use crate::kv::{history, latency, operations, replies, state_machines};
use crate::raft::logs;
use crate::run::{Run, achievements, checks, explanation, marks, moment, rules, step_result, steps};
use serde::Deserialize;
use splitbrain::base::time::Span;
use splitbrain::cluster::Config;
use splitbrain::cluster::topology::Topology;
use splitbrain::sim::timeline::Target;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

pub(crate) type JsResult = Result<JsValue, JsError>;

/// The time limit for finding the causes of a step, in milliseconds.
const WHY_BUDGET_MS: f64 = 250.0;

/// A run of a simulated cluster. It can be stepped forward and back, changed by actions, inspected and
/// branched.
///
/// Times are in microseconds, and fractions are rounded. Call `free()` when you are done with a run, or
/// declare it with `using`.
#[wasm_bindgen]
pub struct Playground {
    pub(crate) run: Run,
}

impl Playground {
    /// Returns the run inside, for Rust code such as the extras module. JavaScript cannot call this.
    #[must_use]
    pub fn run(&self) -> &Run {
        &self.run
    }

    /// Like [`Playground::run`], to move the run.
    pub fn run_mut(&mut self) -> &mut Run {
        &mut self.run
    }

    pub(crate) fn names(&self) -> Names<'_> {
        let timeline = self.run.bare_timeline();
        Names { roster: timeline.system().roster(), world: Some(timeline.world()), keeps_others: false }
    }
}

/// A text that a saved run may refer to by its hash.
#[derive(Deserialize)]
struct KnownText {
    text: String,
}

/// Reads the list of job inputs that a saved run may refer to by their hashes; `undefined` gives an empty
/// list.
fn known_texts(texts: &JsValue) -> Result<Vec<String>, JsError> {
    if texts.is_undefined() {
        return Ok(Vec::new());
    }
    let texts: Vec<KnownText> = from_js("a list of texts", texts)?;
    Ok(texts.into_iter().map(|known| known.text).collect())
}

#[wasm_bindgen]
impl Playground {
    /// Creates a new run. Missing fields of the config get their default values.
    pub fn open(
        #[wasm_bindgen(unchecked_param_type = "WithNames<Partial<Config>>")] config: &JsValue,
    ) -> Result<Playground, JsError> {
        // A config names only servers, and their numbers are the same in every cluster.
        let servers = Config { servers: 101, clients: 0, workers: 0, ..Config::default() }.roster();
        let config = Names { roster: servers, world: None, keeps_others: false }.read("a config", config)?;
        Ok(Playground { run: Run::open(config)? })
    }

    /// Opens a run from its saved run, which is JSON text. The run is at its beginning; call `seek` with the
    /// saved run's `saved` next. If the saved run contains only the hash of a text, the text is taken from
    /// `texts`. Programs in the saved run run only if `programs` is true.
    #[wasm_bindgen(js_name = fromScript)]
    pub fn from_script(
        #[wasm_bindgen(unchecked_param_type = "string")] json: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "{ name: string; text: string }[]")] texts: &JsValue,
        programs: bool,
    ) -> Result<Playground, JsError> {
        let json = text("a saved run", json)?;
        Ok(Playground { run: Run::from_saved_run(&json, known_texts(texts)?, programs)? })
    }

    /// Returns the default config.
    #[wasm_bindgen(js_name = defaultConfig, unchecked_return_type = "Config")]
    pub fn default_config() -> JsResult {
        to_js(&Config::default())
    }

    /// Returns the settings of a typical deployment, to be spread into a config.
    #[wasm_bindgen(unchecked_return_type = "Preset")]
    pub fn preset(#[wasm_bindgen(unchecked_param_type = "PresetName")] name: &JsValue) -> JsResult {
        #[derive(serde::Serialize)]
        #[serde(rename_all = "camelCase")]
        struct Preset {
            latency: (Span, Span),
            disk_latency: (Span, Span),
            election_timeout: (Span, Span),
            bandwidth: Option<u64>,
            disk_bandwidth: Option<u64>,
            topology: Option<Topology>,
        }
        let name = text("the name of a preset", name)?;
        let Config { latency, disk_latency, election_timeout, bandwidth, disk_bandwidth, topology, .. } =
            Config::default().with_preset(&name).map_err(|why| Code::InvalidArgument.because(why))?;
        to_js(&Preset { latency, disk_latency, election_timeout, bandwidth, disk_bandwidth, topology })
    }

    /// Returns the config of this run.
    #[wasm_bindgen(unchecked_return_type = "Config")]
    pub fn config(&self) -> JsResult {
        to_js(self.run.bare_timeline().config())
    }

    /// Takes one step forward, and returns the new moment with what has happened.
    #[wasm_bindgen(unchecked_return_type = "StepResult")]
    pub fn step(&mut self) -> JsResult {
        to_js(&step_result::step(&mut self.run))
    }

    /// Goes back by exactly one step. At the beginning this does nothing.
    #[wasm_bindgen(js_name = stepBack, unchecked_return_type = "Moment")]
    pub fn step_back(&mut self) -> JsResult {
        to_js(&self.run.step_back())
    }

    /// Runs forward to a time, or until the optional budget in real milliseconds is used up. Each call makes
    /// some progress, even with a budget of zero. Until it is `done`, a long run may go back to check its past.
    #[wasm_bindgen(js_name = runUntil, unchecked_return_type = "Progress")]
    pub fn run_until(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Micros")] at: &JsValue,
        #[wasm_bindgen(js_name = budgetMs, unchecked_optional_param_type = "number")] budget_ms: &JsValue,
    ) -> JsResult {
        let at = time(at)?;
        let deadline = Deadline::after(budget(budget_ms)?);
        to_js(&self.run.run_until(at, || deadline.has_time_left())?)
    }

    /// Goes to any moment of this branch. Stops early when the optional budget in real milliseconds is used
    /// up: then call it again until the result says `done`. If `step` is given, goes to the moment directly
    /// after that step.
    #[wasm_bindgen(unchecked_return_type = "Progress")]
    pub fn seek(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "Micros")] at: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number | undefined")] step: &JsValue,
        #[wasm_bindgen(js_name = budgetMs, unchecked_optional_param_type = "number")] budget_ms: &JsValue,
    ) -> JsResult {
        let to = Target { at: time(at)?, step: optional_whole_number("a step", step)? };
        let deadline = Deadline::after(budget(budget_ms)?);
        to_js(&self.run.seek(to, || deadline.has_time_left())?)
    }

    /// Does an action, such as a crash or a client's put, at the present moment. In the past, this creates a
    /// new branch and switches to it. `leader` and `others` name nodes as in a story. A partition that cuts
    /// nothing is done, with a warning on the console. Returns the new moment with what has happened, and with
    /// the handle of a client's operation.
    #[wasm_bindgen(unchecked_return_type = "StepResult")]
    pub fn act(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "WithNames<Action>")] action: &JsValue,
    ) -> JsResult {
        let (acts, warning) = action::from_js(action, self.names())?;
        let result = step_result::act(&mut self.run, acts)?;
        if let Some(warning) = warning {
            action::warn(warning);
        }
        to_js(&result)
    }

    /// Returns how far an operation has come, with its reply once it has returned. The handle is the
    /// `operation` of the result of `act`. Returns null if the run has gone back before that action, or is on a
    /// branch without it.
    #[wasm_bindgen(unchecked_return_type = "OperationStatus | null")]
    pub fn operation(
        &self,
        #[wasm_bindgen(unchecked_param_type = "OperationHandle")] handle: &JsValue,
    ) -> JsResult {
        to_js(&replies::status(&self.run, from_js("the handle of an operation", handle)?))
    }

    /// Has the next answer to a client dropped as soon as it is in flight, which is recorded as an ordinary
    /// action. `null` withdraws the request, and so does going back in time.
    #[wasm_bindgen(js_name = dropNextReply)]
    pub fn drop_next_reply(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "WithNames<ReplyDrop> | null")] how: &JsValue,
    ) -> Result<(), JsError> {
        let how = self.names().read("a way to drop a reply", how)?;
        Ok(self.run.drop_next_reply(how)?)
    }

    /// Creates a branch named `label` with the actions of a saved run, and goes to the moment at which it
    /// leaves the present branch. Call `seek` next. The saved run must have the same config as this run.
    /// `texts` are as in `fromScript`.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = branchAs, unchecked_return_type = "Moment")]
    pub fn branch_as(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "string")] json: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "{ name: string; text: string }[]")] texts: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "string")] label: &JsValue,
    ) -> JsResult {
        let (json, label) = (text("a saved run", json)?, text("a label", label)?);
        to_js(&self.run.branch(&json, known_texts(texts)?, label)?)
    }

    /// Returns all branches, oldest first.
    #[wasm_bindgen(unchecked_return_type = "Branch[]")]
    pub fn branches(&self) -> JsResult {
        to_js(&moment::branches(&self.run))
    }

    /// Switches to the beginning of another branch. Call `seek` to go on from there.
    #[wasm_bindgen(js_name = switchBranch)]
    pub fn switch_branch(
        &mut self,
        #[wasm_bindgen(unchecked_param_type = "number")] id: &JsValue,
    ) -> Result<(), JsError> {
        let branch = whole_number("a branch", id)?;
        Ok(self.run.switch(branch)?)
    }

    /// Returns everything that the page draws of the present moment.
    #[wasm_bindgen(unchecked_return_type = "Frame")]
    pub fn frame(&self) -> JsResult {
        to_js(&frame::frame(&self.run, None))
    }

    /// Like `frame`, with a hint that suits the system that the user looks at.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = frameFor, unchecked_return_type = "Frame")]
    pub fn frame_for(
        &self,
        #[wasm_bindgen(unchecked_param_type = "\"raft\" | \"kv\" | \"mapreduce\" | null")] focus: &JsValue,
    ) -> JsResult {
        to_js(&frame::frame(&self.run, optional_from_js("the name of a system", focus)?))
    }

    /// Returns up to `count` entries of every server's log, starting with index `from` (the first index is
    /// 1). More than 1,000 entries of a server are never returned.
    #[wasm_bindgen(unchecked_return_type = "LogRow[]")]
    pub fn logs(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] from: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] count: &JsValue,
    ) -> JsResult {
        let (from, count) = (whole_number("an index", from)?, whole_number("a number of entries", count)?);
        to_js(&logs::logs(&self.run, from, count))
    }

    /// Returns the latest operations of clients, newest first, each with its path through the cluster.
    /// Returns at most `count`, and never more than 256.
    #[wasm_bindgen(unchecked_return_type = "ClientOperation[]")]
    pub fn operations(&self, #[wasm_bindgen(unchecked_param_type = "number")] count: &JsValue) -> JsResult {
        let count = whole_number("a number of operations", count)?;
        to_js(&operations::operations(&self.run, count))
    }

    /// Like `operations`, with further ones that a steady load would push out of that list.
    #[wasm_bindgen(js_name = operationsWith, unchecked_return_type = "ClientOperation[]")]
    pub fn operations_with(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] count: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "WithNames<FurtherOperations>")] further: &JsValue,
    ) -> JsResult {
        let count = whole_number("a number of operations", count)?;
        let further = self.names().read("a choice of operations", further)?;
        to_js(&operations::operations_with(&self.run, count, further))
    }

    /// Returns the operations that overlap the time from `from` to `to`, with their linearization points, up
    /// to the present moment. If there are more than `limit` or 2,000, returns only the latest of them.
    /// `shorten` is as in `FurtherOperations`.
    #[wasm_bindgen(js_name = clientHistory, unchecked_return_type = "ClientHistory")]
    pub fn client_history(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Micros")] from: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "Micros")] to: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "number")] limit: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "boolean")] shorten: &JsValue,
    ) -> JsResult {
        let (from, to) = (time(from)?, time(to)?);
        let limit = whole_number("a number of operations", limit)?;
        to_js(&history::between(self.run.timeline().system(), from, to, limit, shorten.is_truthy()))
    }

    /// Returns the snapshot, some keys and the session table of every server.
    #[wasm_bindgen(js_name = stateMachines, unchecked_return_type = "StateMachine[]")]
    pub fn state_machines(
        &self,
        #[wasm_bindgen(unchecked_param_type = "MachineQuery")] query: &JsValue,
    ) -> JsResult {
        to_js(&state_machines::state_machines(&self.run, &from_js("a choice of keys", query)?))
    }

    /// Returns how many answers clients received over time, and how long they had waited, up to the present
    /// moment.
    #[wasm_bindgen(unchecked_return_type = "Service")]
    pub fn service(&self) -> JsResult {
        to_js(&latency::service(&self.run))
    }

    /// Returns the throughput and the latencies in the periods of `service` that begin at `from` or later and
    /// before `to`, up to the present moment. If no period begins there, it counts the one around `from`.
    #[wasm_bindgen(js_name = serviceBetween, unchecked_return_type = "ServiceSummary")]
    pub fn service_between(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Micros")] from: &JsValue,
        #[wasm_bindgen(unchecked_param_type = "Micros")] to: &JsValue,
    ) -> JsResult {
        to_js(&latency::service_between(&self.run, time(from)?, time(to)?))
    }

    /// Splits the latency of the operation that returned in this step into network, disk and waiting. Returns
    /// null if `clientHistory` has no such operation, or if the servers run a user's Raft. This replays the
    /// operation, so do not call it for every frame.
    #[wasm_bindgen(js_name = operationTime, unchecked_return_type = "OperationTime | null")]
    pub fn operation_time(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] step: &JsValue,
    ) -> JsResult {
        to_js(&latency::operation_time(&self.run, whole_number("a step", step)?))
    }

    /// Returns the steps of this branch after step `step`, up to the present moment, oldest first. If there
    /// are more than `limit` or 500, returns only the newest of them.
    #[wasm_bindgen(js_name = stepsSince, unchecked_return_type = "Step[]")]
    pub fn steps_since(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] step: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] limit: &JsValue,
    ) -> JsResult {
        let step = whole_number("a step", step)?;
        let limit = optional_whole_number("a number of steps", limit)?;
        to_js(&steps::since(&self.run, step, limit))
    }

    /// Returns a step, then the step that caused it, then the cause of that one, and so on: at most 64 steps.
    #[wasm_bindgen(unchecked_return_type = "Step[]")]
    pub fn why(&self, #[wasm_bindgen(unchecked_param_type = "number")] step: &JsValue) -> JsResult {
        let step = whole_number("a step", step)?;
        let deadline = Deadline::after(WHY_BUDGET_MS);
        to_js(&steps::why(&self.run, step, || deadline.has_time_left())?)
    }

    /// Explains a step: what arrived or fired, the checks that the node made, and what it then did.
    #[wasm_bindgen(unchecked_return_type = "Explanation")]
    pub fn explain(&self, #[wasm_bindgen(unchecked_param_type = "number")] step: &JsValue) -> JsResult {
        to_js(&explanation::one(&self.run, whole_number("a step", step)?)?)
    }

    /// Explains the steps from `first` to `last`, or up to the present moment, oldest first. If there are more
    /// than 500, returns only the oldest of them.
    #[wasm_bindgen(js_name = explainSteps, unchecked_return_type = "Explanation[]")]
    pub fn explain_steps(
        &self,
        #[wasm_bindgen(unchecked_param_type = "number")] first: &JsValue,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] last: &JsValue,
    ) -> JsResult {
        let first = whole_number("a step", first)?;
        let last = optional_whole_number("a step", last)?;
        to_js(&explanation::several(&self.run, first, last))
    }

    /// Returns all checked properties with their present state.
    #[wasm_bindgen(unchecked_return_type = "Check[]")]
    pub fn checks(&self) -> JsResult {
        to_js(&checks::checks(&self.run))
    }

    /// Returns all achievements, the instructive events that a user can cause in free play, with their
    /// occurrences in this run.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "Achievement[]")]
    pub fn achievements(&self) -> JsResult {
        to_js(&achievements::achievements(&self.run))
    }

    /// Returns the timeline marks of this branch, starting with number `since` (the first number is 0). The
    /// list of a branch only grows.
    #[wasm_bindgen(unchecked_return_type = "Mark[]")]
    pub fn marks(&self, #[wasm_bindgen(unchecked_param_type = "number")] since: &JsValue) -> JsResult {
        let since = whole_number("a number of marks", since)?;
        to_js(&marks::marks(&self.run, since))
    }

    /// Returns the time of the next event or recorded action. Before it no step is taken, unless the user
    /// acts, so the present frame can be drawn for any earlier time.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = nextEventAt, unchecked_return_type = "Micros")]
    pub fn next_event_at(&self) -> JsResult {
        to_js(&self.run.next_event_at().0)
    }

    /// Returns the timeline marks that will follow up to the time `at` if the user does not act before. Looks
    /// less far if the budget in real milliseconds is used up. The run stays where it is.
    #[cfg(feature = "page")]
    #[wasm_bindgen(unchecked_return_type = "Ahead")]
    pub fn ahead(
        &self,
        #[wasm_bindgen(unchecked_param_type = "Micros")] at: &JsValue,
        #[wasm_bindgen(js_name = budgetMs, unchecked_optional_param_type = "number")] budget_ms: &JsValue,
    ) -> JsResult {
        let at = time(at)?;
        let deadline = Deadline::after(budget(budget_ms)?);
        to_js(&marks::forecast(&self.run, at, || deadline.has_time_left()))
    }

    /// Returns all rules of the protocols that a user can switch off, and whether each is on.
    #[wasm_bindgen(unchecked_return_type = "Rule[]")]
    pub fn rules(&self) -> JsResult {
        to_js(&rules::rules(&self.run))
    }

    /// Returns this branch of the run as a saved run: versioned JSON with the present moment as `saved`.
    pub fn script(&self) -> Result<String, JsError> {
        Ok(self.run.saved_run()?)
    }

    /// Returns any branch of the run as a saved run, with the furthest moment of the branch as `saved`.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = scriptOf)]
    pub fn script_of(&self, branch: u32) -> Result<String, JsError> {
        Ok(self.run.saved_run_of(branch)?)
    }

    /// Returns a hash of all steps up to the present moment, as 16 hexadecimal digits. It shows whether two
    /// runs took the same steps.
    #[must_use]
    pub fn fingerprint(&self) -> String {
        format!("{:016x}", self.run.bare_timeline().world().fingerprint())
    }

    /// Makes the engine trap, as a bug in it would. Only tests use this.
    #[cfg(feature = "page")]
    #[wasm_bindgen(js_name = provokeTrap)]
    pub fn provoke_trap(&mut self) {
        panic!("a test asked for it");
    }
}

/// Returns a random seed from 0 to 2^53 - 1.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = freshSeed)]
pub fn fresh_seed() -> Result<f64, JsError> {
    match random() {
        Some(bits) => Ok((bits >> 11) as f64),
        None => Err(Code::Refused.because("this browser gives no random numbers: type a seed").into()),
    }
}

/// Returns 64 random bits from the browser; none if it provides none.
#[cfg(target_arch = "wasm32")]
fn random() -> Option<u64> {
    getrandom::u64().ok()
}

/// Returns none: outside a browser, no random seed is ever needed.
#[cfg(not(target_arch = "wasm32"))]
fn random() -> Option<u64> {
    None
}
