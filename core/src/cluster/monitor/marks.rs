//! The marks on the timeline: which steps get one, and what it says.

use super::step::{is_fault, views};
use crate::addons::workshop::scripted;
use crate::base::time::Time;
use crate::check::Violation;
use crate::cluster::description::describe_step;
use crate::cluster::nodes::AnyNode;
use crate::cluster::nodes::coordinator::Coordinator;
use crate::cluster::roster::Roster;
use crate::node::NodeId;
use crate::protocols::raft::{Role as RaftRole, Term};
use crate::protocols::{kv, mapreduce};
use crate::sim::{Action, Cause, Change, Fault, Step};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A notable event. A timeline keeps its marks for the whole run.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Mark {
    /// The time of the event.
    pub at: Time,
    /// The number of its step.
    pub step: u64,
    /// The node, if it happened at one.
    pub node: Option<NodeId>,
    /// The event.
    pub kind: MarkKind,
}

/// The event that a mark stands for.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum MarkKind {
    /// A server has another role or another term. A node of a user's protocol is down, or a follower in term
    /// 0 while it is up.
    Role(Lane, Term),
    /// A leader committed up to this index.
    Commit(u64),
    /// An action was done to the cluster. Holds a sentence about it.
    Act(String),
    /// A property was violated. Holds its name.
    Violation(&'static str),
    /// A job changed its stage.
    Job(mapreduce::Stage),
    /// The visitor caused something instructive, such as a split vote. Holds a sentence about it.
    Achievement(&'static str),
    /// A service or a job coped with a fault.
    Highlight(super::Highlight),
    /// A step broke this assumption of a user's protocol.
    Breach(scripted::AssumptionId),
}

/// A server's state, as its lane on the timeline shows it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Lane {
    /// It follows.
    Follower,
    /// It stands for election.
    Candidate,
    /// It leads.
    Leader,
    /// It is down.
    Down,
}

/// Appends the marks of a step, which has caused `violations`. Achievements add their own marks.
pub(super) fn append(
    step: &Step<AnyNode>,
    roster: Roster,
    violations: &[Rc<Violation>],
    marks: &mut Vec<Mark>,
) {
    let mut mark = |node, kind| marks.push(Mark { at: step.at, step: step.number, node, kind });
    if let Some(change) = &step.change {
        mark_change(change, |kind| mark(Some(change.node), kind));
    }
    if is_fault(step) && !only_drives_by_hand(step) {
        mark(step.node(), MarkKind::Act(describe_step(step, roster).text));
    }
    for violation in violations {
        mark(violation.nodes.first().copied(), MarkKind::Violation(violation.name()));
    }
}

/// Returns true for a delivery by hand, and for the change of pipelining that comes with `by-hand`.
fn only_drives_by_hand(step: &Step<AnyNode>) -> bool {
    match &step.cause {
        Cause::Action(Action::Fault(Fault::DeliverAll { .. })) => true,
        Cause::Action(Action::Configure(..)) => step.new_pipelining().is_some(),
        _ => false,
    }
}

/// Calls `mark` for each notable difference between a node's views.
fn mark_change(change: &Change<AnyNode>, mut mark: impl FnMut(MarkKind)) {
    if let Some((before, after)) = views::<kv::Server>(change) {
        let (lane, term) = lane_and_term(after);
        if lane_and_term(before) != (lane, term) {
            mark(MarkKind::Role(lane, term));
        }
        if let (Some(before), Some(after)) = (before, after)
            && lane == Lane::Leader
            && after.raft.commit_index > before.raft.commit_index
        {
            mark(MarkKind::Commit(after.raft.commit_index));
        }
    } else if let Some((before, after)) = views::<Coordinator>(change)
        && job_stage(before) != job_stage(after)
        && let Some((_, stage)) = job_stage(after)
    {
        mark(MarkKind::Job(stage));
    } else if let Some((before, after)) = views::<scripted::Scripted>(change)
        && before.is_some() != after.is_some()
    {
        let lane = if after.is_some() { Lane::Follower } else { Lane::Down };
        mark(MarkKind::Role(lane, Term(0)));
    }
}

/// Returns the id and the stage of the coordinator's job; none if the coordinator is down or has no job.
fn job_stage(view: Option<&mapreduce::CoordinatorView>) -> Option<(mapreduce::JobId, mapreduce::Stage)> {
    view?.job.as_ref().map(|job| (job.id, job.stage))
}

/// Returns a server's role, as the timeline shows it, and its term. A server without a view is down, with
/// term 0.
pub(super) fn lane_and_term(view: Option<&kv::ServerView>) -> (Lane, Term) {
    let Some(view) = view else { return (Lane::Down, Term(0)) };
    let lane = match view.raft.role {
        RaftRole::Follower => Lane::Follower,
        RaftRole::Candidate { .. } => Lane::Candidate,
        RaftRole::Leader { .. } => Lane::Leader,
    };
    (lane, view.raft.current_term)
}
