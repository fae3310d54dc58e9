//! Explains a step: what arrived or fired, the checks that the node made, and what it then did.
//!
//! An explanation is computed on demand from the recorded step, so a run pays nothing for it and the protocols
//! need no tracing code. A check has failed if the node left the note of that refusal, or if its state shows it.
//! The values beside a check come from the input and the node's view. They do not decide its outcome, so a bug in
//! a handler shows as an outcome that does not fit its values. The exception is a leader that does not commit: it
//! leaves no note, so its `matchIndex` values say which condition has failed.

mod explanation;
mod draft;
mod fields;
mod raft;
mod kv;
mod client;
mod coordinator;
mod files;
#[cfg(test)]
mod tests;

pub use explanation::{Check, CheckCode, Explanation, Field, Outcome, Reaction, ReactionCode, Value};
pub use fields::name_and_fields;
pub(super) use raft::deleted_entries;

use crate::cluster::nodes::{AnyNode, AnyNodeConfig, View};
use crate::cluster::{Act, Monitor};
use crate::sim::timeline::Timeline;
use crate::sim::{Cause, Fault, FlightAction, FlightId, Found, Step};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::ops::RangeInclusive;
use draft::Draft;

/// Explains the step with this number in the current branch; none if there is no such step.
pub fn explain_step(run: &Timeline<Monitor>, number: u64) -> Option<Explanation> {
    explain_steps(run, number..=number).pop()
}

/// Explains those of these steps that the current branch has, oldest first. A step that repeats an earlier one
/// of them and changes nothing is marked as routine, unless it delivers a message that a move has duplicated.
pub fn explain_steps(run: &Timeline<Monitor>, numbers: RangeInclusive<u64>) -> Vec<Explanation> {
    let (steps, world) = run.steps_and_world(&numbers);

    // A step records a view only if it changes it, and never the configuration that it ran with. Both are found
    // by undoing the later steps.
    let mut views = BTreeMap::new();
    let mut configs = BTreeMap::new();
    let mut explained = Vec::new();
    for step in steps.iter().rev() {
        if numbers.contains(&step.number) {
            let node = step.node();
            let view = node.and_then(|node| views.get(&node).copied().unwrap_or_else(|| world.view(node)));
            let config = node.and_then(|node| configs.get(&node).copied().or_else(|| world.config(node)));
            explained.push((step, explain(step, view, config, run.system())));
        }
        if let Some(change) = &step.change {
            views.insert(change.node, change.before.as_deref());
        }
        if let (Some(node), Some(Found::Config(old))) = (step.node(), &step.found) {
            configs.insert(node, &**old);
        }
    }

    explained.reverse();
    let duplicates = Duplicates::of(run);
    let mut seen = BTreeSet::new();
    for (step, explanation) in &mut explained {
        let fields: Vec<String> = explanation.fields.iter().map(ToString::to_string).collect();
        let is_new = seen.insert((explanation.title.clone(), fields, explanation.summary.clone()));
        explanation.is_routine |= !is_new && step.change.is_none() && !matches!(step.cause, Cause::Action(_));
        // A user duplicates a message to see that the copy changes nothing.
        explanation.is_routine &= !duplicates.are_delivered_in(step);
    }
    explained.into_iter().map(|(_, explanation)| explanation).collect()
}

/// The messages that were duplicated by hand.
#[derive(Default)]
struct Duplicates {
    originals: BTreeSet<FlightId>,
    /// The steps that made the copies.
    copied_in: BTreeSet<u64>,
}

impl Duplicates {
    fn of(run: &Timeline<Monitor>) -> Duplicates {
        let mut duplicates = Duplicates::default();
        for recorded in run.moves() {
            if let Act::Fault(Fault::Flight { flight, fate: FlightAction::Duplicate }) = recorded.act {
                duplicates.originals.insert(flight);
                duplicates.copied_in.insert(recorded.after + 1);
            }
        }
        duplicates
    }

    /// Returns true if the step delivers an original or its copy. Either may come second.
    fn are_delivered_in(&self, step: &Step<AnyNode>) -> bool {
        let Cause::Arrival { flight, sent_in, .. } = step.cause else { return false };
        self.originals.contains(&flight) || self.copied_in.contains(&sent_in)
    }
}

/// `view` and `config` are those of the step's node after the step.
fn explain(
    step: &Step<AnyNode>,
    view: Option<&View>,
    config: Option<&AnyNodeConfig>,
    monitor: &Monitor,
) -> Explanation {
    let mut draft = Draft::new(step, monitor, config);
    let before = step.change.as_ref().map_or(view, |change| change.before.as_deref());

    match (before, view, config) {
        // A user's own Raft or client has handlers of its own.
        (_, _, Some(AnyNodeConfig::GuestClient(..))) => {}
        (_, _, Some(AnyNodeConfig::Server(config))) if config.guests.is_some() => {}
        (None, Some(View::Server(after)), _) => raft::explain_restart(&mut draft, &after.raft),
        (Some(View::Server(before)), Some(View::Server(after)), Some(AnyNodeConfig::Server(config))) => {
            kv::explain(&mut draft, before, after, config);
        }
        (Some(View::Client(before)), Some(View::Client(after)), _) => {
            client::explain(&mut draft, before, after)
        }
        (
            Some(View::Coordinator(before)),
            Some(View::Coordinator(after)),
            Some(AnyNodeConfig::Coordinator(config)),
        ) => {
            coordinator::explain(&mut draft, before.job.as_ref(), after.job.as_ref(), &config.coordinator);
        }
        (Some(View::Store(before)), Some(View::Store(_)), _) => files::explain(&mut draft, before),
        (Some(View::Worker(before)), Some(View::Worker(_)), _) => files::explain(&mut draft, &before.disk),
        _ => {}
    }
    draft.finish()
}
