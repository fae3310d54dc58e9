//! What each server did with the entries that it applied, and where its snapshots came from.

use crate::base::tree::Tree;
use crate::check::StepTime;
use crate::cluster::nodes::AnyNode;
use crate::cluster::quorum::{durable, durable_state};
use crate::cluster::roster::server;
use crate::node::NodeId;
use crate::protocols::kv::state_machine::{Executed, StateMachine};
use crate::protocols::kv::{self, Command, Note, Op, Reply, ServerView, Service, snapshot};
use crate::protocols::raft::log::{Index, Log};
use crate::protocols::raft::snapshot::Snapshot;
use crate::protocols::raft::{Message as RaftMessage, Note as RaftNote};
use crate::sim::{Step, World};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::OnceCell;
use serde::Serialize;

/// What applying a command did on one server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum ApplyResult {
    /// The server executed it.
    Executed,
    /// The server skipped it as a duplicate (§8).
    Skipped,
    /// It changed nothing, because the key had another value or version than it expects.
    Refused,
}

/// A command that a server applied in a step.
#[derive(Clone, Copy)]
pub(crate) struct Applied<'a> {
    pub(crate) index: Index,
    pub(crate) command: &'a Command,
    pub(crate) result: ApplyResult,
}

/// A snapshot of a server, with its origin.
#[derive(Debug)]
pub struct SnapshotRecord {
    /// The snapshot.
    pub snapshot: Rc<Snapshot>,
    /// The leader that sent it; none if the server took it itself.
    pub from: Option<NodeId>,
    /// The step in which the server took or installed it.
    pub moment: StepTime,
    state: OnceCell<StateMachine>,
}

impl SnapshotRecord {
    /// Returns the state that the snapshot holds. Only the first call decodes it.
    pub fn state(&self) -> &StateMachine {
        self.state.get_or_init(|| snapshot::decode(&self.snapshot.data).unwrap_or_default())
    }
}

/// A snapshot that a server ignored, because it had applied all of its entries (§7).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct StaleSnapshot {
    /// The server that ignored it.
    pub server: NodeId,
    /// The leader that sent it.
    pub from: NodeId,
    /// The index of its last entry.
    pub index: Index,
    /// The highest index that the server had applied.
    pub applied: Index,
    /// The step in which it arrived.
    pub moment: StepTime,
}

impl StaleSnapshot {
    /// Returns the snapshot that was ignored in the world's last step.
    pub(crate) fn of(world: &World<AnyNode>) -> Option<StaleSnapshot> {
        let step = world.last_step();
        let (from, &RaftMessage::InstallSnapshot { last_included_index: index, .. }) = step.raft_arrival()?
        else {
            return None;
        };
        let node = step.node().filter(|_| step.has_note(Note::Raft(RaftNote::SnapshotAlreadyHeld)))?;
        let applied = server(world, node)?.raft.last_applied;
        let moment = StepTime { step: step.number, at: step.at };
        Some(StaleSnapshot { server: node, from, index, applied, moment })
    }
}

/// The step in which a server applied the beginning of its log, all of which was applied before. Without
/// snapshots that is the whole history, so the results are found only if they are asked for.
#[derive(Debug)]
struct Reapplied {
    step: Rc<Step<AnyNode>>,
    service: Service,
    last: Index,
    exceptions: OnceCell<Tree<Index, ApplyResult>>,
}

impl Reapplied {
    /// Returns none for any other step. `known` is the highest index that any server had applied before it.
    fn of(step: &Rc<Step<AnyNode>>, service: Service, known: Index) -> Option<Reapplied> {
        let (_, before, after) = step.change_of::<kv::Server>()?;
        let (first, last) = (before.last_applied + 1, after.last_applied);
        let is_reapplied = own_log(after).base_index() + 1 == first
            && (first..=known).contains(&last)
            && new_snapshot(before, after).is_none();
        is_reapplied.then(|| Reapplied { step: step.clone(), service, last, exceptions: OnceCell::new() })
    }

    /// Returns the result at an index; none unless it is an exception.
    fn exception(&self, index: Index) -> Option<ApplyResult> {
        let (.., after) = self.step.change_of::<kv::Server>().filter(|_| index <= self.last)?;
        let find = || exceptions(&applied(&self.step, self.service, |_| own_log(after))).collect();
        self.exceptions.get_or_init(find).get(&index).copied()
    }
}

/// The records of all servers.
#[derive(Clone, Debug, Default)]
pub struct Replicas {
    /// The entries in the log of a running server that it applied, but did not execute.
    exceptions: Tree<(NodeId, Index), ApplyResult>,
    /// Each server's entries that `exceptions` leaves out.
    reapplied: Tree<NodeId, Rc<Reapplied>>,
    /// The snapshots of each server by their steps, from the one on its disk to the one in its memory.
    snapshots: Tree<(NodeId, u64), Rc<SnapshotRecord>>,
    stale_snapshots: Tree<NodeId, StaleSnapshot>,
}

impl Replicas {
    /// Returns what applying the entry at `index` did. The server must have applied it since it started, and
    /// still have it in its log.
    pub fn result(&self, server: NodeId, index: Index) -> ApplyResult {
        let exception = self.exceptions.get(&(server, index)).copied();
        exception.or_else(|| self.reapplied.get(&server)?.exception(index)).unwrap_or(ApplyResult::Executed)
    }

    /// Returns the record of the snapshot up to `index` that a server has in memory or on its disk.
    pub fn snapshot(&self, server: NodeId, index: Index) -> Option<&SnapshotRecord> {
        let all = self.snapshots.range((server, 0)..=(server, u64::MAX));
        all.rev().map(|(_, record)| &**record).find(|record| record.snapshot.index == index)
    }

    /// Returns the last snapshot that a server ignored, unless it has crashed or got a new snapshot since.
    pub fn stale_snapshot(&self, server: NodeId) -> Option<&StaleSnapshot> {
        self.stale_snapshots.get(&server)
    }

    /// Returns true if a server has only applied the beginning of its log again in this step, and keeps the step
    /// for later questions. `known` is the highest index that any server had applied before it.
    pub(crate) fn defer(&mut self, step: &Rc<Step<AnyNode>>, service: Service, known: Index) -> bool {
        let Some((reapplied, server)) = Reapplied::of(step, service, known).zip(step.node()) else {
            return false;
        };
        self.reapplied.insert(server, Rc::new(reapplied));
        true
    }

    /// Records the world's last step, in which a server applied the commands `applied`. Returns the snapshot
    /// that it took or installed.
    pub(crate) fn observe(
        &mut self,
        world: &World<AnyNode>,
        applied: &[Applied<'_>],
    ) -> Option<Rc<SnapshotRecord>> {
        let step = world.last_step();
        if let Some(stale) = StaleSnapshot::of(world) {
            self.stale_snapshots.insert(stale.server, stale);
        }
        let Some((server, before, after)) = step.change_of::<kv::Server>() else {
            let node = step.change.as_ref()?.node;
            self.stale_snapshots.remove(&node);
            // A server that crashes applies its log again, perhaps under other rules.
            self.forget_results(node, Index::MAX);
            return None;
        };
        for (index, result) in exceptions(applied) {
            self.exceptions.insert((server, index), result);
        }
        let snapshot = new_snapshot(before, after)?.clone();
        self.stale_snapshots.remove(&server);
        let is_rewound = after.last_applied < before.last_applied;
        self.forget_results(server, if is_rewound { Index::MAX } else { snapshot.index });
        let on_disk = durable(world, server).log.base_index();
        let all = self.snapshots.range((server, 0)..=(server, u64::MAX));
        let outdated: Vec<_> =
            all.take_while(|(_, record)| record.snapshot.index < on_disk).map(|(key, _)| *key).collect();
        for key in &outdated {
            self.snapshots.remove(key);
        }
        let (from, moment) = (snapshot_sender(step), StepTime { step: step.number, at: step.at });
        let record = Rc::new(SnapshotRecord { snapshot, from, moment, state: OnceCell::new() });
        self.snapshots.insert((server, step.number), record.clone());
        Some(record)
    }

    /// Drops the records of snapshots that no server can return to. Otherwise each stays until its server's
    /// next snapshot, and every checkpoint keeps two for each server.
    pub(crate) fn forget_replaced_snapshots(&mut self, world: &World<AnyNode>) {
        for (&(node, step), record) in self.snapshots.clone().iter() {
            if world.disk(node).is_some_and(|disk| !disk.is_lying())
                && let Some(saved) = durable_state(world, node).and_then(|state| state.snapshot.as_ref())
                && record.snapshot.index < saved.index
                && self.snapshot(node, saved.index).is_some_and(|on_disk| step < on_disk.moment.step)
            {
                self.snapshots.remove(&(node, step));
            }
        }
    }

    fn forget_results(&mut self, server: NodeId, upto: Index) {
        if self.reapplied.get(&server).is_some_and(|reapplied| reapplied.last <= upto) {
            self.reapplied.remove(&server);
        }
        loop {
            let Some((&key, _)) = self.exceptions.range((server, 0)..=(server, upto)).next() else { return };
            self.exceptions.remove(&key);
        }
    }
}

/// Returns the commands that a server applied in this step. `log_at` looks in the longest log that was
/// applied: it has the entries that a server received, applied and replaced by a snapshot all in this step.
pub(crate) fn applied<'a>(
    step: &'a Step<AnyNode>,
    service: Service,
    log_at: impl Fn(Index) -> &'a Log<Command>,
) -> Vec<Applied<'a>> {
    let Some((_, before, after)) = step.change_of::<kv::Server>() else { return Vec::new() };
    if after.last_applied <= before.last_applied || snapshot_sender(step).is_some() {
        return Vec::new();
    }
    let own_log = own_log(after);
    let mut applied: Vec<Applied<'_>> = (before.last_applied + 1..=after.last_applied)
        .filter_map(|index| {
            let command = own_log.entry(index).or_else(|| log_at(index).entry(index))?.command()?;
            Some(Applied { index, command, result: ApplyResult::Executed })
        })
        .collect();
    // A note does not say which entry was skipped, and a refusal leaves none. So the server's own code runs
    // again on its earlier state.
    let is_conditional =
        |applied: &Applied<'_>| matches!(applied.command.op, Op::Cas { .. } | Op::PutAt { .. });
    if step.has_note(Note::SkippedDuplicate) || applied.iter().any(is_conditional) {
        let mut machine = StateMachine { store: before.store.clone(), sessions: before.sessions.clone() };
        for Applied { index, command, result } in &mut applied {
            let request = (*index, command.session, command.number);
            let awaited = before.waiting.iter().any(|one| (one.index, one.session, one.number) == request);
            *result = match machine.apply(command, awaited, service, before.rules) {
                Executed::Now(reply) if command.op.is_read() || reply == Reply::Done => ApplyResult::Executed,
                Executed::Now(_) => ApplyResult::Refused,
                Executed::Before(_) | Executed::LongBefore => ApplyResult::Skipped,
            };
        }
    }
    applied
}

/// Returns the entries that were not simply executed.
fn exceptions(applied: &[Applied<'_>]) -> impl Iterator<Item = (Index, ApplyResult)> {
    let results = applied.iter().map(|applied| (applied.index, applied.result));
    results.filter(|&(_, result)| result != ApplyResult::Executed)
}

/// Returns a server's log; for a guest, whose log is not known, the entries that it has delivered.
fn own_log(view: &ServerView) -> &Log<Command> {
    view.raft.delivered.as_ref().unwrap_or(&view.raft.log)
}

fn new_snapshot<'a>(before: &ServerView, after: &'a ServerView) -> Option<&'a Rc<Snapshot>> {
    let old = before.raft.snapshot.as_ref().map(|old| old.index);
    after.raft.snapshot.as_ref().filter(|new| Some(new.index) != old)
}

/// Returns the leader whose snapshot a server installed in this step.
fn snapshot_sender(step: &Step<AnyNode>) -> Option<NodeId> {
    let (_, before, after) = step.change_of::<kv::Server>()?;
    let snapshot = new_snapshot(before, after)?;
    match step.raft_arrival()? {
        (from, RaftMessage::InstallSnapshot { .. }) => Some(from),
        // A guest's messages have no known meaning, but it cannot take a snapshot of entries that it never
        // had.
        (from, RaftMessage::Guest(_)) if snapshot.index > before.raft.log.last_index() => Some(from),
        _ => None,
    }
}
