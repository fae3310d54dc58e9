//! Leader leases (dissertation §6.4.1): a leader answers reads without sending a round for each.
//!
//! Every server refuses to elect another leader for some time after it has heard one. So an answered round
//! guarantees the leadership for that time too, if the servers' clocks run at nearly equal rates.

use crate::base::time::{Span, Time};
use crate::protocols::raft::host::Config;
use crate::protocols::raft::log::Command;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Role;

/// The bound on clock drift is given in parts of this many.
const MILLION: u128 = 1_000_000;

impl Config {
    /// Returns true if leases are on. Setting a bound on clock drift turns them on.
    pub(in crate::protocols::raft) fn uses_leases(&self) -> bool {
        self.lease_drift.is_some()
    }
}

impl<C: Command> Raft<C> {
    /// Extends the lease, given the time `sent_at` of a round that a majority has answered. Does nothing
    /// without leases.
    ///
    /// "The leader's lease would extend from the start of the round, by the election timeout over the bound
    /// on clock drift" (dissertation §6.4.1). Each follower refuses to elect another leader for an election
    /// timeout after it heard this leader, measured on its own clock. It heard the leader after the round was
    /// sent, so a lease that starts at the send time ends early enough.
    pub(super) fn renew_lease(&mut self, sent_at: Time) {
        let Some(drift) = self.config.lease_drift else { return };
        let (Span(shortest_timeout), _) = self.config.election_timeout;
        let micros = u128::from(shortest_timeout) * MILLION / (MILLION + u128::from(drift));
        let duration = Span(u64::try_from(micros).unwrap_or(u64::MAX));

        let start = if self.obeys(Rule::LeaseFromSendTime) { sent_at } else { self.now };
        let end = start + duration;
        self.leader_state.lease_end = Some(self.leader_state.lease_end.map_or(end, |old| old.max(end)));
    }

    /// Returns true if this leader's lease guarantees that no other server can be elected now.
    pub(super) fn holds_lease(&self) -> bool {
        // Servers vote in a transfer's election in spite of the lease, so the lease guarantees nothing once a
        // transfer has begun.
        let state = &self.leader_state;
        let has_begun_transfer = state.transfer_target.is_some() || state.sent_timeout_now;
        if has_begun_transfer && self.obeys(Rule::LeaseEndsAtTransfer) {
            return false;
        }

        self.config.uses_leases() && state.lease_end.is_some_and(|end| self.lease_checked_at() < end)
    }

    /// Returns the time with which the end of the lease is compared: now, unless the leader checks its lease
    /// only at intervals, counted from its election. The result of one check must then hold until the next.
    fn lease_checked_at(&self) -> Time {
        let Some(interval) = self.config.lease_check_interval.filter(|interval| interval.0 > 0) else {
            return self.now;
        };

        let since_election = self.now.since(self.leader_state.elected_at);
        let last_check = Time(self.now.0 - since_election.0 % interval.0);
        if self.obeys(Rule::LeaseLastsToNextLook) { last_check + interval } else { last_check }
    }

    /// Returns true if this server must not support an election now, because a leader's lease depends on
    /// that. The lease may be its own.
    pub(in crate::protocols::raft) fn is_bound_by_lease(&self) -> bool {
        self.config.uses_leases() && self.obeys(Rule::LeaseRefusesVotes) && self.heard_leader_recently()
    }

    /// Returns true if this server has reason to believe that there is a leader. A follower or candidate
    /// believes it for the shortest election timeout after it heard a leader. A leader believes it of itself;
    /// if leases are on, only while its lease lasts.
    pub(super) fn heard_leader_recently(&self) -> bool {
        match self.role {
            Role::Leader { .. } => !self.config.uses_leases() || self.holds_lease(),
            _ => self.leader_heard_at.is_some_and(|at| self.is_recent(at)),
        }
    }
}
