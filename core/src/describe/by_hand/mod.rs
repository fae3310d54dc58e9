//! The last move of a run that is driven by hand: its sentence, and what it has changed.

mod headline;
mod results;
mod elections;
mod job;

use super::{Headline, HeadlineKind};
use crate::cluster::Monitor;
use crate::cluster::nodes::phrases::Names;
use crate::cluster::nodes::{AnyNode, View, changes};
use crate::node::NodeId;
use crate::protocols::kv;
use crate::sim::Step;
use crate::sim::timeline::{RunPosition, Timeline};
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;

/// The last action, with all steps that have followed by themselves.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct LastMove {
    /// Its number. The action that has switched to driving by hand has 0.
    pub number: u32,
    /// Its net result, with the check or the count of replicas that explains it.
    pub headline: Headline,
    /// Whether that result is a violation.
    pub kind: HeadlineKind,
    /// The nodes that it has changed, in order.
    pub changed: Vec<Changed>,
    /// The moment before it; none before the first move.
    pub undo: Option<RunPosition>,
    /// The moment after the next move of this branch, if there is one.
    pub redo: Option<RunPosition>,
}

/// What a move has changed at one node.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Changed {
    /// The node.
    pub node: NodeId,
    /// Its changed fields, each like `currentTerm 1 → 2`. A crash and a restart list none.
    pub fields: Vec<String>,
    /// The index of the first entry that the move has written to its log.
    pub first_new_index: Option<u64>,
}

/// Describes the last move; none unless the run is driven by hand.
pub fn last_move(run: &Timeline<Monitor>) -> Option<LastMove> {
    let (last, earlier) = run.moves().split_last()?;
    let mut steps = Vec::new();
    run.visit_steps_after(last.after, |step| steps.push(step.clone()));

    let (headline, kind) = headline::headline(run, &last.act, &steps)?;
    let before = RunPosition { at: last.at, step: last.after, ..run.now() };
    Some(LastMove {
        number: earlier.len() as u32,
        headline,
        kind,
        changed: changed(run, &steps),
        undo: (!earlier.is_empty()).then_some(before),
        redo: run.end_of_next_move(),
    })
}

fn changed(run: &Timeline<Monitor>, steps: &[Step<AnyNode>]) -> Vec<Changed> {
    let mut views_before = BTreeMap::new();
    for change in steps.iter().filter_map(|step| step.change.as_ref()) {
        views_before.entry(change.node).or_insert(change.before.as_deref());
    }

    let name = |node| run.system().roster().name(node);
    let compare = |(node, before): (NodeId, Option<&View>)| match before.zip(run.world().view(node)) {
        Some((before, after)) => Changed {
            node,
            fields: changes(before, after, Names(&name)),
            first_new_index: first_new_index(before, after),
        },
        None => Changed { node, fields: Vec::new(), first_new_index: None },
    };
    views_before.into_iter().map(compare).collect()
}

fn first_new_index(before: &View, after: &View) -> Option<u64> {
    let old = &before.of::<kv::Server>()?.raft.log;
    let new = &after.of::<kv::Server>()?.raft.log;
    let last_kept = old.last_common_index(new).max(new.base_index());
    (last_kept < new.last_index()).then_some(last_kept + 1)
}
