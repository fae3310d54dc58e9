//! Puts the turns of a causal chain that are alike into one line, and leaves out those that other lines
//! imply.

use super::slice::{Part, Slice};
use super::trace::{Outcome, Trigger, Turn};
use super::{Case, sentences};
use crate::addons::workshop::scripted::Message;
use crate::base::sort;
use crate::node::NodeId;
use alloc::vec::Vec;

/// More turns make a line too long to read.
const MAX_TURNS: usize = 6;

/// What one line tells.
pub(super) struct Group<'a> {
    /// Turns of one node with the same handler, oldest first. There is at least one.
    pub(super) turns: Vec<&'a Turn>,
    /// That node, and others of which the same words are true.
    pub(super) nodes: Vec<NodeId>,
    /// The turn after which the line is told.
    pub(super) anchor: &'a Turn,
}

pub(super) fn of<'a>(case: Case<'a>, slice: &Slice) -> Vec<Group<'a>> {
    let mut groups: Vec<Group<'a>> = Vec::new();
    for (step, &part) in slice {
        let turn = &case.trace.turns[step];
        if is_implied(case, turn, part) {
            continue;
        }
        match groups.iter_mut().rfind(|group| group.anchor.node == turn.node) {
            Some(group) if continues(case, slice, group, turn) => {
                group.turns.push(turn);
                // What a timer sends is told before it arrives, and a quorum when it is complete.
                if matches!(turn.trigger, Trigger::Message { .. }) {
                    group.anchor = turn;
                }
            }
            _ => groups.push(Group { turns: [turn].into(), nodes: [turn.node].into(), anchor: turn }),
        }
    }
    sort::by_key(&mut groups, |group| group.anchor.step.number);
    groups.dedup_by(|next, group| {
        let is_same = matches!(next.anchor.trigger, Trigger::Message { .. })
            && next.anchor.has_handler_of(group.anchor)
            && !group.nodes.contains(&next.anchor.node)
            && !is_parted_by_fault(case, group.anchor, next.anchor)
            && sentences::clauses(case, slice, &next.turns) == sentences::clauses(case, slice, &group.turns);
        if is_same {
            group.nodes.push(next.anchor.node);
            group.anchor = next.anchor;
        }
        is_same
    });
    groups
}

/// Returns true if a turn has only replied to a message. The line about the reply's arrival has its sender
/// and its contents.
pub(super) fn is_implied(case: Case<'_>, turn: &Turn, part: Part) -> bool {
    let (Trigger::Message { from, body: Message::Own { .. }, .. }, [reply]) = (&turn.trigger, &turn.sent[..])
    else {
        return false;
    };
    reply.to == *from
        && matches!(reply.outcome, Outcome::Received(_))
        && turn.changed == 0
        && !part.is_ending
        && case.last != Some(turn.step.number)
        && !is_remarkable(case, turn, part)
}

/// Returns true if `turn` can be told together with the turns of its node's latest group.
fn continues(case: Case<'_>, slice: &Slice, group: &Group<'_>, turn: &Turn) -> bool {
    let previous = group.turns[group.turns.len() - 1];
    let is_plain = |turn: &Turn| !is_remarkable(case, turn, slice[&turn.step.number]);
    let keeps_order = match turn.trigger {
        // A shared line counts the ticks, so it must not skip one.
        Trigger::Timer { .. } if has_tick_between(case, previous, turn) => false,
        Trigger::Timer { .. } => {
            (turn.changed | previous.changed) & case.read == 0 && case.last != Some(turn.step.number)
        }
        _ => previous.sent.is_empty(),
    };
    keeps_order
        && group.turns.len() < MAX_TURNS
        && previous.has_handler_of(turn)
        && is_plain(previous)
        && is_plain(turn)
        && !is_parted_by_fault(case, previous, turn)
}

/// Returns true if the timer of `second` also ran out between two turns of its node.
fn has_tick_between(case: Case<'_>, first: &Turn, second: &Turn) -> bool {
    let mut between = case.trace.turns.range(first.step.number + 1..second.step.number);
    between.any(|(_, turn)| turn.node == second.node && turn.has_handler_of(second))
}

fn is_remarkable(case: Case<'_>, turn: &Turn, part: Part) -> bool {
    part.overtook.is_some()
        || turn.early.is_some()
        || sentences::long_flight(case, turn).is_some()
        || matches!(turn.trigger, Trigger::Message { is_repeat: true, .. })
        || turn.notes().next().is_some()
}

/// Returns true if a fault met the node of `first` between two turns.
fn is_parted_by_fault(case: Case<'_>, first: &Turn, second: &Turn) -> bool {
    let between = first.step.number..second.step.number;
    case.trace
        .faults
        .iter()
        .any(|one| between.contains(&one.step.number) && one.step.node() == Some(first.node))
}
