//! Steps as sentences, and the search for the causes of a step.

use crate::javascript::error::{CallError, Code};
use crate::run::Run;
use crate::run::moment::Micros;
use crate::run::step_messages::{self, StepMessage};
use serde::Serialize;
use splitbrain::cluster::{AnyNode, Monitor};
use splitbrain::describe::{Topic, blame, describe_step};
use splitbrain::node::NodeId;
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{self, Cause};
use tsify::Tsify;

/// The largest number of steps that are returned at once.
pub(super) const MAX_STEPS: u64 = 500;

/// The largest number of steps in a chain of causes.
const MAX_CAUSES: usize = 64;

/// A step: one event with everything that it caused.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Step {
    /// The number of the step.
    pub number: u64,
    /// The time of the step.
    pub at: Micros,
    /// The node, if the step concerns a single node.
    pub node: Option<NodeId>,
    /// The sentence that describes the step.
    pub text: String,
    /// The topic of the step.
    #[tsify(
        type = "\"election\" | \"replication\" | \"client\" | \"mapreduce\" | \"disk\" | \"fault\" | \"quiet\""
    )]
    pub kind: Topic,
    /// The section of the paper that has the relevant rule.
    pub section: Option<&'static str>,
    /// The kind of event that the step handles. `write` is the completion of a disk write.
    #[tsify(
        type = r#""start" | "message" | "lost-message" | "timer" | "write" | "configuration" | "action""#
    )]
    pub event: &'static str,
    /// The step that caused it.
    pub cause: Option<u64>,
    /// The name of the timer that has fired.
    pub timer: Option<String>,
    /// The message that has arrived.
    pub received: Option<StepMessage>,
    /// The messages that have left the node. Those that wait for a disk write leave in the step of that write.
    pub sent: Vec<StepMessage>,
    /// The messages that this step loses. One that is lost as it leaves is also in `sent`.
    pub lost: Vec<StepMessage>,
    /// The changes in the state of the node, with the names that the papers use.
    pub changes: Vec<String>,
    /// The reasons that the node gave for its decisions.
    pub notes: Vec<String>,
    /// The fault behind a timeout or a lost message. Only `why` sets it, on the first step that has one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub fault: Option<BlamedFault>,
}

/// A fault that led to a step without being among its causes, such as the crash before an election timeout.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct BlamedFault {
    /// The number of the fault's own step.
    pub number: u64,
    /// The time of the fault.
    pub at: Micros,
    /// A sentence that names the fault and its effect.
    pub text: String,
}

/// Returns the steps after step `step`, oldest first. If there are more than `limit`, returns only the
/// newest.
pub(crate) fn since(run: &Run, step: u64, limit: Option<u64>) -> Vec<Step> {
    let limit = limit.unwrap_or(MAX_STEPS).min(MAX_STEPS) as usize;
    let newest = run.timeline().trace().rev().take_while(|traced| traced.number > step).take(limit);
    let mut steps: Vec<Step> = newest.map(|step| convert_step(step, run.timeline())).collect();
    steps.reverse();
    steps
}

/// Returns a step, then the step that caused it, then the cause of that one, and so on. Stops when
/// `keep_going` returns false, because old steps are computed again by replay and that takes time.
pub(crate) fn why(
    run: &Run,
    step: u64,
    mut keep_going: impl FnMut() -> bool,
) -> Result<Vec<Step>, CallError> {
    let timeline = run.timeline();
    let mut step = timeline.step_at(step).ok_or_else(|| no_such_step(run, step))?;
    let (mut steps, mut is_blamed) = (vec![convert_step(&step, timeline)], false);
    while let Some(cause) = step.caused_by().and_then(|cause| timeline.step_at(cause))
        && steps.len() < MAX_CAUSES
    {
        if !is_blamed
            && let Some((fault, text)) = blame(timeline, &step, &cause)
            && let Some(last) = steps.last_mut()
        {
            last.fault = Some(BlamedFault { number: fault.after + 1, at: fault.at.0, text });
            is_blamed = true;
        }
        steps.push(convert_step(&cause, timeline));
        step = cause;
        if !keep_going() {
            break;
        }
    }
    Ok(steps)
}

pub(super) fn no_such_step(run: &Run, step: u64) -> CallError {
    let last = run.bare_timeline().end().step;
    Code::InvalidArgument.because(format!("there is no step {step} in this branch: it has 1 to {last}"))
}

pub(super) fn convert_step(step: &sim::Step<AnyNode>, timeline: &Timeline<Monitor>) -> Step {
    let config = timeline.config();
    let description = describe_step(step, timeline.system().roster());
    let sent = step_messages::sent(step, config);
    let lost_at_once = sent.iter().filter(|message| message.loss.is_some()).cloned();
    let lost = step_messages::lost_in_flight(step, config).into_iter().chain(lost_at_once).collect();
    Step {
        number: step.number,
        at: step.at.0,
        node: step.node(),
        text: description.text,
        kind: description.topic,
        section: description.section,
        event: event_name(&step.cause),
        cause: step.caused_by(),
        timer: if let Cause::Timeout { timer, .. } = step.cause { Some(timer.name()) } else { None },
        received: step_messages::received(step, config),
        sent,
        lost,
        changes: description.changes,
        notes: description.notes,
        fault: None,
    }
}

fn event_name(cause: &Cause<AnyNode>) -> &'static str {
    match cause {
        Cause::Start { .. } => "start",
        Cause::Arrival { .. } => "message",
        Cause::Missed { .. } => "lost-message",
        Cause::Timeout { .. } => "timer",
        Cause::Durable { .. } => "write",
        Cause::Configured { .. } => "configuration",
        Cause::Action(_) => "action",
    }
}
