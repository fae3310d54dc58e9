//! Finds out what a turn depended on, by calling its handler again with an older value of a field, or with
//! two messages swapped.

use super::trace::{Trace, Trigger, Turn};
use crate::addons::workshop::scripted::{Message, Scripted, State, node};
use crate::node::{Effect, Files, Input, Node as _};
use alloc::rc::Rc;
use alloc::vec::Vec;

/// The number of changes of a field that are undone to find one that matters.
const MAX_UNDONE: usize = 6;

/// An earlier turn of the same node, without which a turn would have gone differently.
pub(super) struct Dependency<'a> {
    pub(super) writer: &'a Turn,
    /// The bit of the field that links the two.
    pub(super) field: u64,
    /// True if the later turn has only built on the field's value, as with a sum or a list, and has decided
    /// nothing by it.
    pub(super) is_carried: bool,
}

/// Returns the turns on which the effects of `turn` depend, or its new values of the fields `wanted`.
pub(super) fn dependencies<'a>(trace: &'a Trace, turn: &Turn, wanted: u64) -> Vec<Dependency<'a>> {
    let Some((state, _)) = &turn.states else { return Vec::new() };
    let (real_state, real_effects) = call(trace, turn, state, &[input(turn)]);
    let of_field = |index: usize| {
        let field = 1 << index;
        let mut other = state.clone();
        trace.writers(turn.node, field, turn.step.number).take(MAX_UNDONE).find_map(|writer| {
            let (before, after) = writer.states.as_ref()?;
            // If a crash has undone the change, the question is what would have happened with it.
            let source = if other.0[index] == after.0[index] { before } else { after };
            Rc::make_mut(&mut other.0)[index] = source.0[index].clone();
            let (state, effects) = call(trace, turn, &other, &[input(turn)]);
            let differs = state.difference(&real_state) & wanted & turn.changed;
            let is_carried = differs == field && effects == real_effects;
            (differs != 0 || effects != real_effects).then_some(Dependency { writer, field, is_carried })
        })
    };
    (0..state.0.len()).filter_map(of_field).collect()
}

/// Compares both orders of the message of `turn` and one that it has overtaken. Returns the fields that end
/// up different, or none if the order changes neither a field nor an effect.
pub(super) fn effect_of_order(trace: &Trace, turn: &Turn, overtaken: &Message) -> Option<u64> {
    let (Trigger::Message { from, .. }, Some((state, _))) = (&turn.trigger, &turn.states) else {
        return None;
    };
    let earlier = Input::Message { from: *from, body: overtaken.clone() };
    let (swapped, effects) = call(trace, turn, state, &[input(turn), earlier.clone()]);
    let (ordered, others) = call(trace, turn, state, &[earlier, input(turn)]);
    let has_same_effects = effects.len() == others.len() && effects.iter().all(|one| others.contains(one));
    Some(swapped.difference(&ordered)).filter(|&fields| fields != 0 || !has_same_effects)
}

fn input(turn: &Turn) -> Input<Scripted> {
    match &turn.trigger {
        Trigger::Timer { name, .. } => Input::Timer(*name),
        Trigger::Message { from, body, .. } => Input::Message { from: *from, body: body.clone() },
        _ => Input::Start,
    }
}

/// Gives inputs to a new node with this state. Returns its state afterwards and its effects other than
/// writes. Its random numbers are not those of the run, so a result is only compared with other results of
/// this function.
fn call(
    trace: &Trace,
    turn: &Turn,
    state: &State,
    inputs: &[Input<Scripted>],
) -> (State, Vec<Effect<Scripted>>) {
    let mut files = Files::<Scripted>::default();
    files.insert((), state.clone());
    let mut node =
        Scripted::boot(&node::Config { program: trace.program.clone(), id: turn.node, seed: 0 }, &files);
    let mut effects = Vec::new();
    for input in inputs {
        node.handle(turn.clock, input.clone(), &mut effects);
    }
    effects.retain(|effect| !matches!(effect, Effect::Write(_)));
    (node.view().state, effects)
}
