//! Checks of the servers' disks: a restart finds a state that can be there, and committed entries are on the
//! disks of a majority.
//!
//! A disk does one write after the other. A crash loses the writes that had not begun, and the write in
//! progress is done completely or not at all. So a restart finds the state of the last completed write or of
//! the one after it.

use super::super::{Property, Server, Verdicts};
use super::past::Past;
use super::{Durable, is_majority, logs};
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Index, Term};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::view::View;
use alloc::collections::VecDeque;
use alloc::format;
use alloc::vec::Vec;

/// The disks of all servers in a group.
#[derive(Clone, Copy)]
pub struct Disks<'a, C> {
    /// The members of the cluster at its beginning.
    pub first: &'a Members,
    /// Returns what is on a server's disk now.
    pub on: &'a dyn Fn(NodeId) -> Durable<'a, C>,
}

impl<'a, C> Disks<'a, C> {
    /// Returns what is on this server's disk.
    pub(super) fn of(&self, server: NodeId) -> Durable<'a, C> {
        (self.on)(server)
    }
}

/// The parts of a saved state that are compared.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Summary {
    term: Term,
    vote: Option<NodeId>,
    base_index: Index,
    last_index: Index,
    chain: u64,
}

impl Summary {
    /// Summarises a server's persistent state: its term, its vote, and the bounds and hash of its log.
    fn of<C>(saved: &Durable<'_, C>) -> Summary {
        Summary {
            term: saved.current_term,
            vote: saved.voted_for,
            base_index: saved.log.base_index(),
            last_index: saved.log.last_index(),
            chain: saved.log.chain(),
        }
    }
}

#[derive(Clone, Debug, Default)]
struct Disk {
    /// The state in the last completed write.
    saved: Summary,
    /// The states in the writes that are not complete.
    waiting: VecDeque<Summary>,
    /// True if its server has started its election timer since it booted. Its first message may come before
    /// that.
    started: bool,
}

/// The writes to every disk.
#[derive(Clone, Debug)]
pub(super) struct Written {
    disks: Vec<Disk>,
    /// The highest index that is known to be on a majority of disks.
    majority_at: Index,
}

impl Written {
    /// Creates a record in which no server has written anything.
    pub(super) fn new() -> Written {
        Written { disks: Vec::new(), majority_at: 0 }
    }

    /// Returns the record of a server's disk, which is created if there is none.
    fn disk_mut(&mut self, server: NodeId) -> &mut Disk {
        if self.disks.len() <= server.index() {
            self.disks.resize_with(server.index() + 1, Disk::default);
        }
        &mut self.disks[server.index()]
    }

    /// Records that a server has begun to write `state` to its disk. The write is pending until `completed`
    /// is called for it.
    pub(super) fn wrote<C>(&mut self, server: NodeId, state: &Durable<'_, C>) {
        let state = Summary::of(state);
        self.disk_mut(server).waiting.push_back(state);
    }

    /// Records that a server's oldest pending write is durable.
    pub(super) fn completed(&mut self, server: NodeId) {
        let disk = self.disk_mut(server);
        if let Some(state) = disk.waiting.pop_front() {
            disk.saved = state;
        }
    }

    /// Records that a server starts its election timer. Returns true if it is the first time since it booted.
    pub(super) fn starts(&mut self, server: NodeId) -> bool {
        !core::mem::replace(&mut self.disk_mut(server).started, true)
    }

    /// Checks a restart: the state `found` on the disk must be that of the last completed write or of the
    /// next one, and the server's `view` must equal it. Then resets the record of this disk to `found`,
    /// without pending writes.
    pub(super) fn booted<C: Command>(
        &mut self,
        server: NodeId,
        found: &Durable<'_, C>,
        view: &View<C>,
        verdicts: &mut Verdicts,
    ) {
        let found = Summary::of(found);
        let loaded = Durable { current_term: view.current_term, voted_for: view.voted_for, log: &view.log };
        let loaded = Summary::of(&loaded);
        let disk = self.disk_mut(server);
        let possible = found == disk.saved || disk.waiting.front() == Some(&found);
        *disk = Disk { saved: found, ..Disk::default() };
        if !possible || loaded != found {
            verdicts.broken(Property::RestartsFromDisk, &[server], || {
                let what = if possible { "what is on its disk" } else { "anything it could have saved" };
                format!(
                    "{} restarts in term {} with a log up to index {}, which is not {what}.",
                    Server(server),
                    loaded.term,
                    loaded.last_index
                )
            });
        }
    }

    /// Checks that a majority of `members` has on disk the entries up to the commit index in `after`, the
    /// server's view after its step (§5.3). Remembers the highest index checked, and skips any that is not
    /// higher.
    pub(super) fn committed<C: Command>(
        &mut self,
        server: NodeId,
        after: &View<C>,
        members: &Members,
        disks: &Disks<'_, C>,
        past: &Past<C>,
        verdicts: &mut Verdicts,
    ) {
        let index = after.commit_index;
        if index <= self.majority_at {
            return;
        }
        self.majority_at = index;
        let chain = logs::chain_at(past, &after.log, index);
        // True if this server's disk has the same entries up to `index`.
        let holds = |&server: &NodeId| logs::chain_at(past, disks.of(server).log, index) == chain;
        // During a change of members, this has the old and the new voters, and `is_majority` needs a majority
        // of each.
        let mut holders = members.all();
        let count = holders.len();
        holders.retain(holds);
        if !is_majority(members, &holders) {
            verdicts.broken(Property::DurableMajority, &[server], || {
                format!(
                    "{} counts entries up to index {index} as committed, but that is on the disks of {} of \
                     {count} servers only.",
                    Server(server),
                    holders.len()
                )
            });
        }
    }
}
