//! Highlights: the events of a service or a job that the page slows down for, and the breaches of a
//! protocol's assumptions.

use super::marks::{Mark, MarkKind};
use crate::addons::workshop::breaches::{Breach, Breaches};
use crate::cluster::nodes::{AnyNode, Note};
use crate::cluster::service::events::{PathEvent, PathEventKind, RequestId};
use crate::cluster::service::replicas::SnapshotRecord;
use crate::node::NodeId;
use crate::protocols::{kv, mapreduce, raft};
use crate::sim::{Cause, Step};
use alloc::vec::Vec;
use serde::Serialize;

/// An event that shows how a service or a job copes with faults.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub enum Highlight {
    /// A server skipped a duplicate in its log.
    DuplicateSkipped,
    /// A server answered a retry from its session table.
    RetryRemembered,
    /// A server took a snapshot.
    SnapshotTaken,
    /// A server installed the leader's snapshot.
    SnapshotInstalled,
    /// The reply to a client was lost.
    ReplyLost,
    /// A client's request timed out.
    RequestTimedOut,
    /// A task timed out.
    TaskTimedOut,
    /// The coordinator marked a worker as failed.
    WorkerFailed,
    /// A server ignored a stale snapshot.
    SnapshotIgnored,
}

/// Returns the marks of the breaches in a step: the first of each assumption, and all that an action makes. A
/// lossy link would fill the timeline with the others.
pub(super) fn breach_marks(step: &Step<AnyNode>, breaches: &Breaches) -> impl Iterator<Item = Mark> {
    let is_first = |breach: &Breach| breaches.of(breach.id) == Some(breach);
    let is_action = matches!(step.cause, Cause::Action(_));
    breaches.after(step.number - 1).filter(move |breach| is_action || is_first(breach)).map(|breach| Mark {
        at: step.at,
        step: step.number,
        node: breach.node,
        kind: MarkKind::Breach(breach.id),
    })
}

/// A highlight of one step.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Highlighted {
    pub(crate) what: Highlight,
    /// The server or the coordinator; for a lost reply and a timeout, the client.
    pub(crate) node: NodeId,
    /// The request that it is about, with the event on its path.
    pub(crate) request: Option<(RequestId, PathEvent)>,
}

impl Highlighted {
    pub(super) fn mark(&self, step: &Step<AnyNode>) -> Mark {
        let kind = MarkKind::Highlight(self.what);
        Mark { at: step.at, step: step.number, node: Some(self.node), kind }
    }
}

/// Returns the highlights of a step, which has these events and in which a server may have got a new
/// snapshot.
pub(super) fn find(
    step: &Step<AnyNode>,
    events: &[(RequestId, PathEvent)],
    snapshot: Option<&SnapshotRecord>,
) -> Vec<Highlighted> {
    let of_requests = events.iter().filter_map(|&(request, event)| {
        let (what, node) = match event.kind {
            PathEventKind::Skipped => (Highlight::DuplicateSkipped, event.node),
            PathEventKind::Remembered => (Highlight::RetryRemembered, event.node),
            PathEventKind::ReplyLost => (Highlight::ReplyLost, request.0.client),
            PathEventKind::TimedOut => (Highlight::RequestTimedOut, request.0.client),
            _ => return None,
        };
        Some(Highlighted { what, node, request: Some((request, event)) })
    });
    let of_node = match snapshot {
        Some(SnapshotRecord { from: Some(_), .. }) => Some(Highlight::SnapshotInstalled),
        Some(_) => Some(Highlight::SnapshotTaken),
        None => step.notes().find_map(|note| match note {
            Note::Kv(kv::Note::Raft(raft::Note::SnapshotAlreadyHeld)) => Some(Highlight::SnapshotIgnored),
            Note::MapReduce(mapreduce::Note::Overdue) => Some(Highlight::TaskTimedOut),
            Note::MapReduce(mapreduce::Note::WorkerDead | mapreduce::Note::WorkerRestarted) => {
                Some(Highlight::WorkerFailed)
            }
            _ => None,
        }),
    };
    let of_node = of_node.zip(step.node()).map(|(what, node)| Highlighted { what, node, request: None });
    of_requests.chain(of_node).collect()
}
