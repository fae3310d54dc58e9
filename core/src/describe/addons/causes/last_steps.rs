//! Finds where each running node stopped, for the chain of a liveness property.
//!
//! Such a property fails by what did not happen, so the values that it read may not lead to the step after
//! which a node waits. It does not tell which nodes are stuck either, so no sentence calls a node stuck.

use super::slice::Slice;
use super::trace::{Trigger, Turn};
use super::{Case, sentences};
use crate::addons::workshop::checker::ProtocolChecker;
use crate::base::join_with_and;
use crate::base::sort;
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// What happens in both of the last two periods before the check is routine, like a heartbeat or a retry.
/// Two periods are shorter than `RECOVERY_TIME`, so that they leave out the reaction to the last fault.
const PERIOD: Span = Span::secs(4);

/// The most timers and messages that the summary names.
const MAX_NAMES: usize = 6;

/// How the run ended for a node that is up.
pub(super) struct Ending<'a> {
    node: NodeId,
    /// Its last turn that was not routine.
    last_step: Option<&'a Turn>,
    /// Its last turn that changed a field other than those which its routine keeps changing.
    last_change: Option<&'a Turn>,
    /// The names of the timers and messages that it kept handling.
    routine: BTreeSet<&'a str>,
}

/// The names of the inputs that some turns handled, and the fields that they changed.
#[derive(Default)]
struct Activity<'a> {
    inputs: BTreeSet<&'a str>,
    fields: u64,
}

impl<'a> Ending<'a> {
    /// Returns the turns that the chain should have.
    pub(super) fn turns(&self) -> impl Iterator<Item = &'a Turn> {
        self.last_change.into_iter().chain(self.last_step)
    }
}

/// Returns the endings of the nodes that are up at the time of the check. A chain may not have room for all,
/// so the nodes that are least like the others come first.
pub(super) fn of<'a>(case: Case<'a>, checker: &ProtocolChecker, check: Time) -> Vec<Ending<'a>> {
    let earlier = case.trace.turns.values().filter(|turn| turn.at + PERIOD < check);
    let previous = activity(earlier.filter(|turn| turn.at + PERIOD + PERIOD >= check));
    let running = (0..case.trace.program.nodes()).map(NodeId).filter(|&node| checker.is_up(node));
    let endings: Vec<Ending<'a>> = running.map(|node| ending(case, node, &previous, check)).collect();

    let state = |ending: &Ending<'_>| &checker.states()[ending.node.index()];
    let are_alike = |one: &Ending<'a>, other: &Ending<'a>| {
        state(one).difference(state(other)) & case.read == 0
            && one.last_step.and_then(input_name) == other.last_step.and_then(input_name)
    };
    let count_alike = |one| endings.iter().filter(|other| are_alike(one, other)).count();
    let counts: Vec<usize> = endings.iter().map(count_alike).collect();
    let mut ranked: Vec<(usize, Ending<'a>)> = counts.into_iter().zip(endings).collect();
    sort::by_key(&mut ranked, |(alike, ending)| (*alike, !ending.routine.is_empty()));
    ranked.into_iter().map(|(_, ending)| ending).collect()
}

/// Describes what the nodes did after their steps in `slice`; none if all nodes are down.
pub(super) fn summary(case: Case<'_>, slice: &Slice, endings: &[Ending<'_>]) -> Option<String> {
    let (mut silent, mut busy, mut left_out) = (Vec::new(), Vec::new(), Vec::new());
    for ending in endings {
        let is_listed = |turn: &Turn| slice.contains_key(&turn.step.number);
        match (ending.last_step.map(is_listed), ending.routine.is_empty()) {
            (Some(true), true) => silent.push(ending.node),
            (Some(true) | None, false) => busy.push(ending),
            // The chain has no room for the step, or the trace has forgotten it.
            (Some(false), _) | (None, true) => left_out.push(ending.node),
        }
    }

    let mut parts = Vec::new();
    if !silent.is_empty() {
        parts.push(format!("{} took no further step before the check.", sentences::names(case, &silent)));
    }
    if !busy.is_empty() {
        parts.push(describe_routine(case, &busy));
    }
    match left_out[..] {
        [] => {}
        [node] => parts.push(format!("The last step of {} is left out here.", case.name(node))),
        _ => parts.push(format!("The last steps of {} nodes are left out here.", left_out.len())),
    }
    (!parts.is_empty()).then(|| parts.join(" "))
}

fn describe_routine(case: Case<'_>, endings: &[&Ending<'_>]) -> String {
    let nodes: Vec<NodeId> = endings.iter().map(|ending| ending.node).collect();
    let inputs: BTreeSet<&str> = sort::inserted(endings.iter().flat_map(|ending| &ending.routine).copied());
    let mut names: Vec<String> = inputs.iter().take(MAX_NAMES).map(|name| format!("“{name}”")).collect();
    if inputs.len() > MAX_NAMES {
        names.push(format!("{} more", inputs.len() - MAX_NAMES));
    }
    let is_shared = endings.iter().all(|ending| ending.routine == inputs);
    let lead = if is_shared { "" } else { "Between them, " };
    format!("{lead}{} went on handling {}.", sentences::names(case, &nodes), join_with_and(&names))
}

/// `previous` is what all nodes did in the last period but one, since retries move from node to node.
fn ending<'a>(case: Case<'a>, node: NodeId, previous: &Activity<'a>, check: Time) -> Ending<'a> {
    let latest_first = || case.trace.turns.values().rev().filter(|turn| turn.node == node);
    let recent = activity(latest_first().take_while(|turn| turn.at + PERIOD >= check));
    let routine = &recent.inputs & &previous.inputs;
    let routine_fields = recent.fields & previous.fields;

    let is_change = |turn: &&Turn| turn.changed & !routine_fields != 0;
    // That a node started says nothing if it is still busy.
    let is_routine =
        |turn: &Turn| input_name(turn).map_or(!routine.is_empty(), |name| routine.contains(name));
    let last_step = latest_first().find(|turn| is_change(turn) || !is_routine(turn));
    // A crash may have undone what the node changed before its latest start.
    let change_or_start =
        latest_first().find(|turn| is_change(turn) || matches!(turn.trigger, Trigger::Start));
    Ending { node, last_step, last_change: change_or_start.filter(is_change), routine }
}

fn activity<'a>(turns: impl Iterator<Item = &'a Turn>) -> Activity<'a> {
    let mut activity = Activity::default();
    for turn in turns {
        activity.inputs.extend(input_name(turn));
        activity.fields |= turn.changed;
    }
    activity
}

/// Returns the name of the timer, the message or the request that a turn has handled.
fn input_name(turn: &Turn) -> Option<&str> {
    match &turn.trigger {
        Trigger::Timer { name, .. } => Some(name.0),
        Trigger::Message { body, .. } => Some(body.name_and_value().0),
        Trigger::Start | Trigger::Request | Trigger::Retry => None,
    }
}
