//! Decides which entries of the log the checkers of a long run forget.
//!
//! They keep the indexes that a server, a disk or a message refers to. That is only a prediction: wiped
//! servers can elect a leader and use every index again. So the checkers record any question about a
//! forgotten index, and the timeline then replays the run with checkers that keep it. The rule in this file
//! thus affects memory and time, but never a verdict.

use super::Monitor;
use super::checkers::Checkers;
use super::records::Records;
use super::step::views;
use crate::base::tree::Tree;
use crate::check::archive::Indexes;
use crate::cluster::nodes::{AnyNode, Message, View};
use crate::cluster::quorum::durable_state;
use crate::cluster::roster::server;
use crate::node::NodeId;
use crate::protocols::kv::server::Host;
use crate::protocols::raft::log::{Index, Log};
use crate::protocols::raft::view::{Role, Sending};
use crate::protocols::{kv, raft};
use crate::sim::timeline::{Target, Timeline};
use crate::sim::{LinkState, World, WorldEvent};
use alloc::vec::Vec;

/// The world is searched for needed indexes each time that this many margins of entries have been applied.
const MARGINS_PER_SEARCH: u64 = 16;

/// A replay keeps all up to this multiple of the missed index, because questions about the next indexes are
/// likely to follow.
const REPLAY_FACTOR: u64 = 8;

#[derive(Clone, Debug, Default)]
pub(super) struct Forgetting {
    /// The number of entries that are kept before each snapshot.
    margin: u64,
    /// No index up to this one is forgotten. Index 0 always stays, for servers that are new or wiped.
    kept_upto: Index,
    /// The applied index after which the next search is due.
    due: Index,
    /// The index of the last snapshot that was sent to each server. A leader can resume that transfer long
    /// after it has taken newer snapshots.
    transfers: Tree<NodeId, Index>,
}

impl Monitor {
    /// Returns the same checkers, which forget the entries that no server or message refers to, except for
    /// `margin` entries before each snapshot. [`Monitor::applied_log`] then has only the latest entries.
    ///
    /// Call this only in the function for [`Timeline::open_with`] or [`Timeline::from_saved_run_with`]. The
    /// verdicts stay the same because the timeline replays the run if a forgotten entry is needed.
    #[must_use]
    pub fn forgetting(mut self, margin: u16) -> Monitor {
        let has_our_service = self.config.program.is_none() && self.config.host == Host::Service;
        self.forgetting =
            has_our_service.then(|| Forgetting { margin: margin.into(), ..Forgetting::default() });
        self
    }

    /// Returns the checkers of a run with nothing forgotten, for a search that continues without the timeline.
    pub(crate) fn complete(run: &Timeline<Monitor>) -> Monitor {
        if is_complete(&run.system().checkers) {
            return Monitor { forgetting: None, ..run.system().clone() };
        }
        let mut replay = Timeline::from_saved_run_with(run.saved_run(), Monitor::only_checks)
            .expect("a run has been opened with this config");
        let now = run.now();
        replay.seek(Target { at: now.at, step: Some(now.step) }, &mut || true);
        replay.system().clone()
    }
}

/// Returns true if the checkers have archived nothing, and so have forgotten nothing.
fn is_complete(checkers: &Checkers) -> bool {
    checkers.raft.applied_log().base_index() == 0
}

impl Forgetting {
    /// Makes sure that an index which was missed is never forgotten.
    pub(super) fn keep(&mut self, missed: Index) {
        self.kept_upto = missed.saturating_mul(REPLAY_FACTOR);
    }

    /// Follows the world's last step, which the checkers and the records have seen.
    pub(super) fn observe(&mut self, world: &World<AnyNode>, checkers: &mut Checkers, records: &mut Records) {
        let step = world.last_step();
        for event in &step.events {
            if let WorldEvent::Departed { to, body: Message::Kv(kv::Message::Raft(message)), .. } = event
                && let raft::Message::InstallSnapshot { last_included_index, .. } = message
            {
                self.transfers.insert(*to, *last_included_index);
            }
        }

        let Some(change) = &step.change else { return };
        let Some((_, after)) = views::<kv::Server>(change) else { return };
        // Frames ask about a server's indexes between two steps, when it is too late for a replay.
        let shown = after.map_or_else(|| self.on_disk(world, change.node), |view| self.in_memory(view));
        checkers.raft.require(shown);

        let applied = checkers.raft.applied_log().last_index();
        if applied > self.due {
            self.due = applied + MARGINS_PER_SEARCH * self.margin;
            self.archive(world, checkers);
            self.forget(world, checkers);
            records.replicas.forget_replaced_snapshots(world);
            records.news.forget_expired(world.now());
        }
    }

    /// Archives the entries before the oldest of the servers' recent snapshots. If the part ended at a newer
    /// one, another server would need its last entries, and so keep all of it in memory.
    #[cold]
    fn archive(&self, world: &World<AnyNode>, checkers: &mut Checkers) {
        let applied = checkers.raft.applied_log();
        let running = checkers.roster.servers().filter_map(|node| server(world, node));
        let ends = running.map(|view| self.in_memory(view).start.min(applied.last_index()));

        // The remaining entries are copied, which is worth it only if more are archived.
        let is_recent =
            |end: &Index| end.saturating_sub(applied.base_index() + 1) > applied.last_index() - end;
        if let Some(end) = ends.filter(is_recent).min() {
            checkers.raft.archive(end);
            checkers.service.archive(end);
        }
    }

    #[cold]
    fn forget(&self, world: &World<AnyNode>, checkers: &mut Checkers) {
        if is_complete(checkers) {
            return;
        }
        let mut needed = self.needed(world, checkers);
        needed.push(0..self.kept_upto + 1);
        checkers.raft.forget(&needed);
        checkers.service.forget(&needed);
        for node in checkers.roster.clients() {
            if let Some(View::Client(client)) = world.view(node) {
                checkers.service.forget_finished_read(node, client);
            }
        }
    }

    /// Returns the indexes that servers, disks and messages refer to.
    fn needed(&self, world: &World<AnyNode>, checkers: &Checkers) -> Vec<Indexes> {
        let mut needed = Vec::new();
        for node in checkers.roster.servers() {
            // A crash can take a lying disk back to a much older log.
            if world.disk(node).is_some_and(|disk| disk.is_lying()) {
                needed.push(0..Index::MAX);
            }
            // Pending writes lie between the log on disk and the log in memory.
            let saved = self.on_disk(world, node);
            let current = server(world, node).map_or(saved.clone(), |view| self.in_memory(view));
            needed.push(saved.start.min(current.start)..saved.end.max(current.end));

            let Some(Role::Leader { progress }) = server(world, node).map(|view| &view.raft.role) else {
                continue;
            };
            // A deposed leader that still gets requests appends them at indexes that the others have passed.
            if checkers.roster.clients().any(|client| world.link_state(client, node) == LinkState::Open) {
                needed.push(current.end..Index::MAX);
            }
            for (follower, progress) in progress.iter() {
                if let (Sending::Installing { .. }, Some(&index)) =
                    (progress.sending, self.transfers.get(follower))
                {
                    needed.push(self.with_margin(index, index));
                }
            }
        }

        for flight in world.flights() {
            let Message::Kv(kv::Message::Raft(message)) = &flight.body else { continue };
            let indexes = match *message {
                raft::Message::AppendEntries { prev_log_index, ref entries, .. } => {
                    self.with_margin(prev_log_index, entries.last_index())
                }
                raft::Message::InstallSnapshot { last_included_index: index, .. } => {
                    self.with_margin(index, index)
                }
                _ => continue,
            };
            // A paused server collects messages without end, and most are about the same indexes.
            match needed.last_mut() {
                Some(last) if last.contains(&indexes.start) => last.end = last.end.max(indexes.end),
                _ => needed.push(indexes),
            }
        }
        needed
    }

    fn in_memory(&self, view: &kv::ServerView) -> Indexes {
        self.indexes_of(&view.raft.log, view.last_applied)
    }

    fn on_disk(&self, world: &World<AnyNode>, node: NodeId) -> Indexes {
        let Some(state) = durable_state(world, node) else { return 0..1 };
        self.indexes_of(&state.log, state.snapshot.as_ref().map_or(0, |snapshot| snapshot.index))
    }

    /// Returns the indexes of a log and of a state machine, which can lie outside the log if a rule is off.
    fn indexes_of(&self, log: &Log<kv::Command>, applied: Index) -> Indexes {
        let first = if applied == 0 { log.base_index() } else { log.base_index().min(applied) };
        self.with_margin(first, log.last_index().max(applied))
    }

    fn with_margin(&self, first: Index, last: Index) -> Indexes {
        first.saturating_sub(self.margin)..last + 1
    }
}
