//! Catching up new servers (dissertation §4.2.1): a server gets the log before it gets a vote, so that commands
//! need not wait for it.
//!
//! Under load, a server that is slower than the majority never holds everything that is committed. So the leader
//! also counts *rounds of catching up*. A round ends when the new servers hold the entries that the leader had at
//! its beginning. After ten rounds, one that is shorter than an election timeout shows that they keep up.
//!
//! The dissertation aborts the change if the tenth round is longer. Here the change waits for a shorter one.

use crate::base::time::{Span, Time};
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Index};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::view::{Progress, Role};

/// The number that the dissertation suggests. Most servers hold all that is committed much earlier.
const MIN_ROUNDS: u32 = 10;

/// A change of the members that has no entry in the log yet, and the rounds of its new servers.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::protocols::raft) struct RequestedChange {
    pub(in crate::protocols::raft) members: Members,
    finished_rounds: u32,
    /// The duration of the last finished round.
    last_round: Span,
    round_began_at: Time,
    /// The index that the new servers must reach in the present round.
    round_ends_with: Index,
}

/// The reason why a requested change of the members has not begun.
#[derive(Clone, Copy)]
pub(crate) enum ChangeWait {
    /// The leader has committed nothing in its term.
    OwnCommit,
    /// This new server lacks committed entries.
    Entries(NodeId, Progress),
    /// This new server has had enough rounds, and the last one took this long.
    ShorterRound(NodeId, Span),
}

impl<C: Command> Raft<C> {
    /// Records a change that is to begin, and begins its first round.
    pub(in crate::protocols::raft) fn request_change(&mut self, members: Members) {
        self.leader_state.requested_change = Some(RequestedChange {
            members,
            finished_rounds: 0,
            last_round: Span::ZERO,
            round_began_at: self.now,
            round_ends_with: self.persistent.log.last_index(),
        });
    }

    /// Returns true if the new servers of the requested change may vote. If their round has ended, begins the
    /// next one. A leader calls this once for each heartbeat.
    pub(in crate::protocols::raft) fn advance_catch_up(&mut self) -> bool {
        let Some((_, slowest)) = self.slowest_new_server() else { return true };
        if slowest.match_index >= self.commit_index {
            return true;
        }

        let Some(change) = &mut self.leader_state.requested_change else { return true };
        if slowest.match_index < change.round_ends_with {
            return false;
        }
        change.finished_rounds = change.finished_rounds.saturating_add(1);
        change.last_round = self.now.since(change.round_began_at);
        change.round_began_at = self.now;
        change.round_ends_with = self.persistent.log.last_index();

        let (_, election_timeout) = self.config.election_timeout;
        change.finished_rounds >= MIN_ROUNDS && change.last_round < election_timeout
    }

    /// Returns the members of a requested change that has no entry yet.
    pub(crate) fn requested_members(&self) -> Option<&Members> {
        Some(&self.leader_state.requested_change.as_ref()?.members)
    }

    /// Returns what a requested change waits for; none if there is none, or only the next heartbeat is missing.
    pub(crate) fn change_wait(&self) -> Option<ChangeWait> {
        let change = self.leader_state.requested_change.as_ref()?;
        if self.must_commit_own_entry_first() {
            return Some(ChangeWait::OwnCommit);
        }

        let (server, progress) = self.slowest_new_server()?;
        if progress.match_index >= self.commit_index {
            None
        } else if change.finished_rounds >= MIN_ROUNDS {
            Some(ChangeWait::ShorterRound(server, change.last_round))
        } else {
            Some(ChangeWait::Entries(server, progress))
        }
    }

    /// Returns the server with the fewest entries among those that the requested change adds.
    fn slowest_new_server(&self) -> Option<(NodeId, Progress)> {
        let Role::Leader { progress } = &self.role else { return None };
        let requested = self.requested_members()?;
        let is_new =
            |server| requested.contains(server) && !self.members.contains(server) && server != self.config.id;
        let new_servers = progress.iter().filter(|&&(server, _)| is_new(server));
        new_servers.min_by_key(|(_, known)| known.match_index).copied()
    }
}
