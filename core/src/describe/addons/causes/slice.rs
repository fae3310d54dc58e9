//! Chooses the turns of a causal chain: a shortest-path search backwards from the violation, in which a weak
//! cause is a long edge.

use super::last_steps::Ending;
use super::trace::{MessageId, Outcome, Trigger, Turn};
use super::what_if::{Dependency, dependencies, effect_of_order};
use super::{Case, groups};
use crate::addons::workshop::scripted::interpreter::ASKED;
use crate::node::NodeId;
use alloc::collections::{BTreeMap, BTreeSet};
use core::cmp::Reverse;

/// The distances from a turn to a cause: one that needs no line of its own, one that has decided what
/// happened, and any other.
const MINOR: u32 = 1;
const DIRECT: u32 = 4;
const WEAK: u32 = 14;

/// Causes that are further from the violation are left out, even if there is room.
const MAX_DISTANCE: u32 = 28;

/// Limits the turns that are looked at, and the overtakings, since each calls handlers.
const MAX_TRIED: usize = 200;

/// The chosen turns by their steps.
pub(super) type Slice = BTreeMap<u64, Part>;

/// Why a turn is in the chain.
#[derive(Clone, Copy)]
pub(super) struct Part {
    /// The fields that it changed, and on which the property or a later turn depends.
    pub(super) fields: u64,
    /// A message that its own has overtaken, if the order matters.
    pub(super) overtook: Option<MessageId>,
    /// True if it is the last step or the last change of its node.
    pub(super) is_ending: bool,
}

/// The turns to look at, each with its distance and its fields. The nearest comes first, and of those the
/// latest.
#[derive(Default)]
struct Queue(BTreeSet<(u32, Reverse<u64>, u64)>);

impl Queue {
    fn add(&mut self, distance: u32, step: u64, fields: u64) {
        if distance <= MAX_DISTANCE {
            self.0.insert((distance, Reverse(step), fields));
        }
    }
}

/// Returns the nearest causes of the violation, as many as fit into `room` lines. The `endings` get up
/// to half of the lines first.
pub(super) fn of(case: Case<'_>, endings: &[Ending<'_>], room: usize) -> Slice {
    let mut slice = of_endings(case, endings, room.div_ceil(2));
    let mut queue = Queue::default();
    for &step in slice.keys() {
        queue.add(WEAK, step, 0);
    }
    add_what_was_read(case, &mut queue);
    add_disturbed_turns(case, &mut queue);
    let mut followed = BTreeSet::new();
    let mut tried = 0;
    while tried < MAX_TRIED
        && let Some((distance, Reverse(step), fields)) = queue.0.pop_first()
    {
        let Some(turn) = case.trace.turns.get(&step) else { continue };
        let known = slice.get(&step).map(|part| part.fields);
        let fields = (fields | case.read | known.unwrap_or(0)) & turn.changed;
        if known == Some(fields) && followed.contains(&step) {
            continue;
        }
        tried += 1;
        let is_ending = endings.iter().flat_map(Ending::turns).any(|turn| turn.step.number == step);
        let part = Part { fields, overtook: overtaking(case, turn).map(|(id, _)| id), is_ending };
        let mut larger = slice.clone();
        larger.insert(step, part);
        if groups::of(case, &larger).len() <= room {
            followed.insert(step);
            slice = larger;
            add_causes(case, turn, part, distance, &mut queue);
        }
    }
    slice
}

/// Returns the turns of as many endings as fit into `room` lines.
fn of_endings(case: Case<'_>, endings: &[Ending<'_>], room: usize) -> Slice {
    let mut slice = Slice::new();
    for ending in endings {
        let mut larger = slice.clone();
        for turn in ending.turns() {
            larger.insert(turn.step.number, Part { fields: turn.changed, overtook: None, is_ending: true });
        }
        if groups::of(case, &larger).len() <= room {
            slice = larger;
        }
    }
    slice
}

/// Adds the last step, the turns that gave the property's fields their values, and the latest requests and
/// answers.
fn add_what_was_read(Case { trace, read, last, .. }: Case<'_>, queue: &mut Queue) {
    if let Some(step) = last {
        queue.add(0, step, 0);
    }
    let fields = (0..trace.program.outline().fields.len()).map(|index| 1 << index);
    for field in fields.filter(|field| read & field != 0) {
        for node in (0..trace.program.nodes()).map(NodeId) {
            if let Some(writer) = trace.writers(node, field, u64::MAX).next() {
                queue.add(DIRECT, writer.step.number, field);
            }
        }
    }
    let of_client = trace.writers(trace.program.client(), ASKED, u64::MAX);
    let relevant = of_client.filter(|turn| read & ASKED != 0 || matches!(turn.trigger, Trigger::Request));
    for (age, turn) in (0..).zip(relevant) {
        let distance = DIRECT + 2 * age * MINOR;
        queue.add(distance, turn.step.number, 0);
        // No chain leads back to a request that has come to nothing.
        if let (None, Some(Outcome::Received(step))) = (last, turn.sent.first().map(|sent| sent.outcome)) {
            queue.add(distance + DIRECT, step, 0);
        }
    }
}

/// Adds the turns that a fault has met, and those in which an overtaking changed what the property reads.
fn add_disturbed_turns(case: Case<'_>, queue: &mut Queue) {
    let turns = || case.trace.turns.values().rev();
    for turn in turns() {
        if turn.early.is_some() && !matches!(turn.trigger, Trigger::Request) {
            queue.add(DIRECT, turn.step.number, 0);
        }
        let is_target = case.trace.received(turn).is_some_and(|sent| sent.is_target);
        if is_target || turn.sent.iter().any(|sent| sent.is_target) {
            queue.add(WEAK, turn.step.number, 0);
        }
    }
    let overtakes =
        |turn: &&Turn| matches!(&turn.trigger, Trigger::Message { overtaken, .. } if !overtaken.is_empty());
    let decisive = |turn: &&Turn| overtaking(case, turn).is_some_and(|(_, is_decisive)| is_decisive);
    for (age, turn) in (0..).zip(turns().filter(overtakes).take(MAX_TRIED).filter(decisive)) {
        queue.add(MINOR + age * DIRECT, turn.step.number, 0);
    }
}

/// Returns the message whose overtaking by that of `turn` matters most, and whether the order changes a field
/// of the property.
fn overtaking(Case { trace, read, .. }: Case<'_>, turn: &Turn) -> Option<(MessageId, bool)> {
    let Trigger::Message { overtaken, body, .. } = &turn.trigger else { return None };
    let was_moved = trace.received(turn).is_some_and(|sent| sent.is_target);
    let relevant = overtaken.iter().filter_map(|&id| {
        let sent = trace.sent(id).filter(|sent| !sent.is_lost() && sent.body != *body)?;
        let fields = effect_of_order(trace, turn, &sent.body).or(was_moved.then_some(0))?;
        Some((id, fields & read != 0))
    });
    relevant.min_by_key(|&(_, is_decisive)| !is_decisive)
}

fn add_causes(case: Case<'_>, turn: &Turn, part: Part, distance: u32, queue: &mut Queue) {
    let trace = case.trace;
    let direct = distance + if groups::is_implied(case, turn, part) { MINOR } else { DIRECT };
    match turn.trigger {
        Trigger::Message { id: (sender, _), .. } => queue.add(direct, sender, 0),
        Trigger::Timer { set_in, .. } => {
            // That a periodic timer was set explains nothing.
            let explains =
                |setter: &Turn| !setter.has_handler_of(turn) && !matches!(setter.trigger, Trigger::Start);
            if trace.turns.get(&set_in).is_some_and(explains) {
                queue.add(direct, set_in, 0);
            }
        }
        Trigger::Start | Trigger::Request | Trigger::Retry => {}
    }
    if let Some(id) = part.overtook {
        queue.add(direct, id.0, 0);
        if let Some(Outcome::Received(step)) = trace.sent(id).map(|sent| sent.outcome) {
            queue.add(distance + MINOR, step, 0);
        }
    }
    for Dependency { writer, field, is_carried } in dependencies(trace, turn, part.fields) {
        let distance = match is_carried {
            // Such turns gather a quorum, and share a line.
            _ if writer.sent.is_empty() && writer.has_handler_of(turn) => distance + MINOR,
            true if field & case.read == 0 => distance + 2 * WEAK,
            _ => direct,
        };
        queue.add(distance, writer.step.number, field);
    }
}
