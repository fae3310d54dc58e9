//! Whether work gets done: when each client last got an answer, each leader last committed, and each
//! coordinator last heard that an input file was loaded.
//!
//! Open links and running servers do not prove progress, because messages can be lost or late. So the
//! headline claims progress only from this record.

use crate::base::time::{Span, Time};
use crate::cluster::nodes::{AnyNode, Output, View};
use crate::node::{Effect, NodeId};
use crate::protocols::kv::{ClerkView, Command, clerk};
use crate::protocols::mapreduce::{CoordinatorView, Stage};
use crate::protocols::raft::{self, Role};
use crate::sim::Step;
use alloc::vec::Vec;

/// The backlog of each node, by its index.
#[derive(Clone, Debug, Default)]
pub(crate) struct Backlogs(Vec<Backlog>);

/// The progress of one node's work. A client's work is its open requests, a leader's is the uncommitted
/// entries of its term, and a coordinator's is the input files that the storage has yet to load.
#[derive(Clone, Copy, Debug, Default)]
struct Backlog {
    /// The time of the last answer or commit.
    last_progress: Option<Time>,
    /// The time since which the node has had work and has finished none; none while it has no work.
    waiting_since: Option<Time>,
}

impl Backlogs {
    /// Updates the backlog of the node that a step has changed.
    pub(crate) fn observe(&mut self, step: &Step<AnyNode>) {
        let Some(change) = &step.change else { return };
        let (has_work, has_progressed) = match change.views() {
            (_, Some(View::Client(after))) => (has_open_requests(after), gets_answer(step)),
            (Some(View::Server(before)), Some(View::Server(after))) => {
                (has_own_uncommitted_entries(&after.raft), after.raft.commit_index > before.raft.commit_index)
            }
            (Some(View::Coordinator(before)), Some(View::Coordinator(after))) => {
                (loaded_files(after).is_some(), loaded_files(after) != loaded_files(before))
            }
            // A crash ends all waiting.
            (_, None) => (false, false),
            _ => return,
        };

        let index = change.node.index();
        if self.0.len() <= index {
            self.0.resize(index + 1, Backlog::default());
        }
        let backlog = &mut self.0[index];
        if has_progressed {
            backlog.last_progress = Some(step.at);
            backlog.waiting_since = None;
        }
        backlog.waiting_since = has_work.then_some(backlog.waiting_since.unwrap_or(step.at));
    }

    /// Returns for how long a node has had work without finishing any; none if it has no work.
    pub(crate) fn wait(&self, node: NodeId, now: Time) -> Option<Span> {
        Some(now.since(self.0.get(node.index())?.waiting_since?))
    }

    /// Returns how long ago a client got its last answer; none before its first.
    pub(crate) fn since_progress(&self, node: NodeId, now: Time) -> Option<Span> {
        Some(now.since(self.0.get(node.index())?.last_progress?))
    }
}

fn has_open_requests(client: &ClerkView) -> bool {
    client.pending.is_some() || client.open_requests() > 0
}

fn gets_answer(step: &Step<AnyNode>) -> bool {
    let is_answer = |effect: &Effect<AnyNode>| {
        matches!(effect, Effect::Output(Output::Client(clerk::Output::Returned { .. })))
    };
    step.effects.iter().any(is_answer)
}

/// Returns how many input files of the job are loaded; none unless a job is loading.
fn loaded_files(coordinator: &CoordinatorView) -> Option<u32> {
    coordinator.job.as_ref().filter(|job| job.stage == Stage::Loading).map(|job| job.loaded)
}

/// Entries of earlier terms do not count: a correct leader commits them only with one of its own (§5.4.2).
fn has_own_uncommitted_entries(server: &raft::View<Command>) -> bool {
    matches!(server.role, Role::Leader { .. })
        && server.commit_index < server.log.last_index()
        && server.log.last_term() == server.current_term
}
