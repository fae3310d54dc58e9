//! When a heartbeat repeats an unanswered snapshot or probe, and when it is empty instead.
//!
//! Both can be large. A copy in every heartbeat would fill the leader's network card, and so slow down the
//! followers that do answer. As in etcd, a follower that does not answer gets only empty heartbeats.
//!
//! A parameter `position` is the index of a follower in the leader's `progress` list.

use super::log::Command;
use super::node::Raft;
use super::view::{Role, Sending};
use crate::base::time::Span;
use crate::node::NodeId;

/// The number of heartbeats after which an answer is overdue. With the default times, they take the shortest
/// election timeout.
const TIMEOUT_HEARTBEATS: u32 = 3;

impl<C: Command> Raft<C> {
    /// Counts a heartbeat towards the timeout of the chunk that a follower was sent last.
    pub(super) fn count_heartbeat(&mut self, position: usize) {
        let Role::Leader { progress } = &self.role else { return };
        let (follower, _) = progress[position];
        if let Some(outgoing) = self.outgoing_snapshots.iter_mut().find(|outgoing| outgoing.to == follower) {
            outgoing.heartbeats = outgoing.heartbeats.saturating_add(1);
        }
    }

    /// Returns true if a heartbeat must not repeat the data that a follower has not acknowledged.
    pub(super) fn is_resend_wasted(&self, position: usize) -> bool {
        let Role::Leader { progress } = &self.role else { return false };
        let (follower, known) = progress[position];
        if !self.config.limits_resends {
            return false;
        }

        match known.sending {
            Sending::Replicating => false,
            // Without pipelining, every request has the unacknowledged entries, as in Figure 2.
            Sending::Probing => self.config.pipelining && self.is_silent(follower),
            Sending::Installing { .. } => self.awaits_chunk_reply(follower),
        }
    }

    /// Returns true if a follower has answered none of the last heartbeats. Distance does not matter: the
    /// answers of a distant follower are late, but as frequent.
    fn is_silent(&self, follower: NodeId) -> bool {
        let timeout = Span(self.config.heartbeat.0.saturating_mul(TIMEOUT_HEARTBEATS.into()));
        self.latest_reply(follower).is_none_or(|reply| self.now.since(reply.at) > timeout)
    }

    /// Returns true unless the chunk that a follower was sent last counts as lost: its timeout has passed, and
    /// the follower has answered a later round. The timeout alone would not tell a lost chunk from a slow link.
    fn awaits_chunk_reply(&self, follower: NodeId) -> bool {
        let Some(sent) = self.outgoing_snapshots.iter().find(|outgoing| outgoing.to == follower) else {
            return false;
        };
        let is_overtaken = self.latest_reply(follower).is_some_and(|reply| reply.round > sent.round);
        sent.heartbeats < TIMEOUT_HEARTBEATS || !is_overtaken
    }
}
