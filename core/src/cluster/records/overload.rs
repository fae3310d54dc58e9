//! Recognises an election that a concurrent load has caused.
//!
//! 1. Without batching, the leader makes one disk write for each request, so the writes queue up.
//! 2. A message leaves only after its sender's earlier writes, so heartbeats wait in that queue too.
//! 3. A follower that is being probed gets nothing between two heartbeats, and its election timer runs out.

use super::operations::has_concurrent_requests;
use crate::cluster::nodes::{AnyNode, AnyNodeConfig};
use crate::cluster::roster::leader;
use crate::node::NodeId;
use crate::protocols::raft::Role;
use crate::sim::{Cause, LinkState, Status, World};

/// With fewer waiting writes, a long wait is the fault of a slow disk, and batching would not help.
const MIN_BACKLOG: u64 = 10;

/// A follower's election timeout while the messages of its leader wait for the leader's disk.
#[derive(Clone, Copy, Debug)]
pub(crate) struct Overload {
    pub(crate) follower: NodeId,
    pub(crate) leader: NodeId,
    pub(crate) writes: u64,
}

impl Overload {
    /// Returns the overload that has caused the world's last step.
    pub(super) fn of(world: &World<AnyNode>) -> Option<Overload> {
        let step = world.last_step();
        let Cause::Timeout { .. } = step.cause else { return None };
        let (follower, before, after) = step.raft_change()?;
        let has_timed_out = after.current_term > before.current_term || after.pre_votes.is_some();
        if !has_timed_out || !matches!(before.role, Role::Follower) {
            return None;
        }

        let leader = leader(world).filter(|&leader| before.leader == Some(leader))?;
        let writes =
            backlog(world, leader).filter(|_| world.link_state(leader, follower) == LinkState::Open)?;
        Some(Overload { follower, leader, writes })
    }
}

/// Returns the number of a leader's waiting writes, if they hold its heartbeats back for an election timeout.
pub(crate) fn backlog(world: &World<AnyNode>, leader: NodeId) -> Option<u64> {
    let AnyNodeConfig::Server(config) = world.config(leader)? else { return None };
    let pending = &world.disk(leader)?.pending;
    let last = pending.back()?;
    let wait = last.done_at?.since(last.issued_at);
    let writes = pending.len() as u64;

    let holds_heartbeats = writes >= MIN_BACKLOG
        && wait >= config.raft.election_timeout.0
        && !config.raft.parallel_write
        && world.status(leader) == Status::Up
        && has_concurrent_requests(world);
    holds_heartbeats.then_some(writes)
}
