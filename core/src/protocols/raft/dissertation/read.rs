//! Reads that do not go through the log (§8; dissertation §6.4): ReadIndex, and leader leases.
//!
//! A leader may answer a read from its own state machine if it was still the leader when the read arrived. To check
//! this, it sends a *round* of heartbeats after the read has arrived. If a majority answers, no other server had been
//! elected when the round was sent. One round serves all reads that arrived before it.
//!
//! With a lease the leader need not send a round for each read. Every server refuses to elect another leader for some
//! time after it has heard one. So an answered round guarantees the leadership for that time too, if the servers'
//! clocks run at nearly equal rates.
//!
//! The leader must also know which entries are committed. A new leader does not know this until it has committed an
//! entry of its own term (§5.4.2). With the setting `no_op` it appends one as soon as it is elected. Otherwise reads wait
//! for the first command, or the host sends the first read through the log as a command ([`Raft::can_read`]).

use crate::base::time::{Span, Time};
use crate::node::{NodeId, Outbox};
use crate::protocols::raft::host::{Output, Timer};
use crate::protocols::raft::log::{Command, Index};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Role;
use alloc::vec::Vec;

/// The leader's evidence that it still leads: answered rounds, waiting reads, the lease and a running transfer. It is
/// reset at the beginning and at the end of each leadership.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::protocols::raft) struct LeaderState {
    /// When this leadership began.
    since: Time,
    /// The last round that each follower has answered, and when the answer came.
    answered: Vec<(NodeId, u64, Time)>,
    /// The send times of the latest rounds that no majority has answered yet. Recorded only if leases are on.
    sent: Vec<(u64, Time)>,
    /// The last round that a majority has answered.
    confirmed: u64,
    reads: Vec<Read>,
    /// The earliest round that a read waits for. It spares each new read a look at all the others.
    awaited: Option<u64>,
    /// The end of the lease, on this server's clock.
    pub(in crate::protocols::raft) lease: Option<Time>,
    /// The latest round at the time of the last quorum check.
    checked: u64,
    /// The change of members that begins as soon as the new servers hold the log.
    pub(in crate::protocols::raft) change: Option<Members>,
    /// The server that this leader is handing leadership to.
    pub(in crate::protocols::raft) transfer: Option<NodeId>,
    /// True if this leader has told another server to take over. That message may arrive late, so the other server may
    /// win an election at any time from then on.
    pub(in crate::protocols::raft) sent_timeout_now: bool,
}

/// A read that waits until a majority has answered this round and the leader has committed an entry of its own term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Read {
    read: u64,
    round: u64,
}

/// The number of unanswered rounds whose send times are kept. An older round would give a lease that has already ended.
const MAX_UNANSWERED_ROUNDS: usize = 64;

impl<C: Command> Raft<C> {
    /// Returns true if this server leads and has committed an entry of its own term, so that it knows every committed
    /// entry. A leader that has not done so makes reads wait for its next command.
    pub fn can_read(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
            && (self.persistent.log.term_at(self.commit_index) == Some(self.persistent.current_term)
                || !self.obeys(Rule::ReadAfterOwnCommit))
    }

    /// Handles the host's request to read its state machine. A leader queues the read until a heartbeat round or its lease confirms it;
    /// other servers answer `NotLeader`. `read` is the host's number for the request, which the answer repeats.
    pub(in crate::protocols::raft) fn handle_read(&mut self, read: u64, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            out.note(Note::ReadWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };
        let confirmed = self.leader_state.confirmed;
        // The round that a majority must answer before this read is served. Under a lease, the round that is already confirmed will do.
        let round = match self.leader_state.reads.iter().any(|read| read.round > confirmed) {
            _ if self.holds_lease() || !self.obeys(Rule::ReadsConfirmed) => confirmed,
            // An earlier round is still unanswered. It began before this read arrived, so its answers do not prove
            // enough. The read waits for the next round.
            true if self.obeys(Rule::ReadNeedsOwnRound) => self.round.saturating_add(1),
            // With this rule off, the read joins the oldest one that waits.
            true => self
                .leader_state
                .reads
                .iter()
                .map(|read| read.round)
                .find(|&round| round > confirmed)
                .unwrap_or(self.round),
            false => {
                self.broadcast_append(out);
                self.round
            }
        };
        self.leader_state.reads.push(Read { read, round });
        self.leader_state.awaited = Some(self.leader_state.awaited.map_or(round, |other| other.min(round)));
        self.advance_confirmed_round(out);
    }

    /// Advances the number of the heartbeat round and, with leases, records when the round began. The caller sends the heartbeats.
    pub(in crate::protocols::raft) fn begin_round(&mut self) {
        self.round = self.round.saturating_add(1);
        // `lease_drift`, the bound on clock drift, is set only if leases are on.
        if self.config.lease_drift.is_some() {
            if self.leader_state.sent.len() == MAX_UNANSWERED_ROUNDS {
                self.leader_state.sent.remove(0);
            }
            self.leader_state.sent.push((self.round, self.now));
        }
    }

    /// Records that a follower has answered a message of this round in the current term, so it had adopted no higher term by then. If that
    /// completes a majority, renews the lease and answers the reads that waited for the round.
    pub(in crate::protocols::raft) fn record_round_reply(
        &mut self,
        follower: NodeId,
        round: u64,
        out: &mut impl Outbox<Self>,
    ) {
        let answered = &mut self.leader_state.answered;
        match answered.iter_mut().find(|(peer, ..)| *peer == follower) {
            Some((_, last, _)) if *last >= round => return,
            Some((_, last, at)) => (*last, *at) = (round, self.now),
            None => answered.push((follower, round, self.now)),
        }
        // Only leases (on if `lease_drift` is set) and waiting reads need to know which round a majority has answered.
        if self.config.lease_drift.is_some() || !self.leader_state.reads.is_empty() {
            self.advance_confirmed_round(out);
        }
    }

    /// Finds the latest round that a majority has answered, this server included. Then renews the lease and answers the reads that waited
    /// for that round. Sends a new round if reads wait for one and no round is under way.
    fn advance_confirmed_round(&mut self, out: &mut impl Outbox<Self>) {
        let answered = &self.leader_state.answered;
        // Returns the followers that have answered this round or a later one.
        let heard =
            |round: u64| answered.iter().filter(move |(_, last, _)| *last >= round).map(|&(peer, ..)| peer);
        let rounds = answered.iter().map(|&(_, round, _)| round);
        // `is_majority_with` is true if these followers and this server are a majority. A server that is alone confirms its latest round itself.
        let last = rounds
            .chain(self.is_only_member().then_some(self.round))
            .filter(|&round| self.is_majority_with(heard(round)))
            .max();
        let state = &mut self.leader_state;
        if let Some(last) = last.filter(|&last| last > state.confirmed) {
            state.confirmed = last;
            let sent_at = state.sent.iter().rev().find(|(round, _)| *round <= last).map(|&(_, at)| at);
            state.sent.retain(|&(round, _)| round > last);
            self.renew_lease(sent_at);
        }
        self.serve_reads(out);
        let confirmed = self.leader_state.confirmed;
        if self.round <= confirmed && self.leader_state.reads.iter().any(|read| read.round > self.round) {
            self.broadcast_append(out);
        }
    }

    /// Extends the lease, given the time `sent_at` of a round that a majority has answered. Does nothing without that time, or without
    /// leases.
    ///
    /// "The leader's lease would extend from the start of the round, by the election timeout over the bound on clock drift" (dissertation
    /// §6.4.1). Each follower refuses to elect another leader for an election timeout after it heard this leader, measured on its own
    /// clock. It heard the leader after the round was sent, so a lease that starts at the send time ends early enough.
    fn renew_lease(&mut self, sent_at: Option<Time>) {
        let (Some(drift), Some(sent_at)) = (self.config.lease_drift, sent_at) else { return };
        let from = if self.obeys(Rule::LeaseFromSendTime) { sent_at } else { self.now };
        // The shortest election timeout, in microseconds. `drift` is in parts per million.
        let shortest = u128::from(self.config.election_timeout.0.0);
        let safe = shortest * 1_000_000 / (1_000_000 + u128::from(drift));
        let until = from + Span(u64::try_from(safe).unwrap_or(u64::MAX));
        self.leader_state.lease = Some(self.leader_state.lease.map_or(until, |lease| lease.max(until)));
    }

    /// Returns true if this leader's lease guarantees that no other server can be elected now.
    pub(in crate::protocols::raft) fn holds_lease(&self) -> bool {
        let LeaderState { lease, transfer, sent_timeout_now, .. } = &self.leader_state;
        // Servers vote in a transfer's election in spite of the lease, so the lease guarantees nothing once a transfer has begun.
        let given_up = (transfer.is_some() || *sent_timeout_now) && self.obeys(Rule::LeaseEndsAtTransfer);
        self.config.lease_drift.is_some()
            && !given_up
            && lease.is_some_and(|until| self.lease_checked_at() < until)
    }

    /// Returns the time with which the end of the lease is compared: now, unless the leader looks at its lease only at intervals, counted
    /// from its election. What it finds at one look must then stay true until the next.
    fn lease_checked_at(&self) -> Time {
        let Some(every) = self.config.lease_look.filter(|every| every.0 > 0) else { return self.now };
        let last_look = Time(self.now.0 - self.now.since(self.leader_state.since).0 % every.0);
        if self.obeys(Rule::LeaseLastsToNextLook) { last_look + every } else { last_look }
    }

    /// Tells the host which waiting reads it may answer now. This server has applied all entries that it knows to be
    /// committed. They include every entry that was committed when these reads arrived.
    pub(in crate::protocols::raft) fn serve_reads(&mut self, out: &mut impl Outbox<Self>) {
        if self.leader_state.awaited.is_none_or(|round| round > self.leader_state.confirmed)
            || !self.can_read()
        {
            return;
        }
        let (confirmed, index) = (self.leader_state.confirmed, self.last_applied);
        for &Read { read, .. } in self.leader_state.reads.iter().filter(|read| read.round <= confirmed) {
            out.output(Output::Read { read, index });
        }
        self.leader_state.reads.retain(|read| read.round > confirmed);
        self.leader_state.awaited = self.leader_state.reads.iter().map(|read| read.round).min();
    }

    /// Gives up everything that depends on leadership when this server stops leading: waiting reads, the lease, a
    /// transfer and their timers.
    pub(in crate::protocols::raft) fn clear_leader_state(&mut self, out: &mut impl Outbox<Self>) {
        for &Read { read, .. } in &self.leader_state.reads {
            out.output(Output::ReadLost { read });
        }
        if self.config.check_quorum {
            out.cancel_timer(Timer::Quorum);
        }
        if self.leader_state.transfer.is_some() {
            out.cancel_timer(Timer::Transfer);
        }
        self.leader_state = LeaderState::default();
    }

    /// Returns true if this server has reason to believe that there is a leader. A follower or candidate believes it
    /// for the shortest election timeout after it heard a leader, by its own clock. A leader believes it of itself; if
    /// leases are on, only while its lease lasts.
    pub(in crate::protocols::raft) fn heard_leader_recently(&self) -> bool {
        match self.role {
            Role::Leader { .. } => self.config.lease_drift.is_none() || self.holds_lease(),
            _ => self
                .leader_heard_at
                .is_some_and(|heard| self.now.since(heard) < self.config.election_timeout.0),
        }
    }

    /// Returns true if this server must not support an election of `candidate` now. Either a leader's lease, possibly its own, depends on
    /// that (dissertation §6.4.1), or the candidate may not be a member and there is a working leader (`ignores_possible_non_member`).
    pub(in crate::protocols::raft) fn must_ignore_candidate(&self, candidate: NodeId) -> bool {
        let lends = self.config.lease_drift.is_some() && self.obeys(Rule::LeaseRefusesVotes);
        lends && self.heard_leader_recently() || self.ignores_possible_non_member(candidate)
    }

    /// Returns true if this server must ignore a candidate that may not be a member, because a leader was active recently. A removed server
    /// may not know of its removal, and a new one may not know that its change was never committed. Both keep starting elections, which
    /// must not depose a leader that a majority hears (§6).
    fn ignores_possible_non_member(&self, candidate: NodeId) -> bool {
        // True if `at` is less than the shortest election timeout ago.
        let recently = |at: Time| self.now.since(at) < self.config.election_timeout.0;
        // True if the cluster has a working leader: this server has recently heard one, or leads and is heard by a majority.
        let is_led = || match self.role {
            // The followers have not had time to answer a new leader.
            Role::Leader { .. } if recently(self.leader_state.since) => true,
            Role::Leader { .. } => {
                let answered = self.leader_state.answered.iter().filter(|&&(.., at)| recently(at));
                self.is_majority_with(answered.map(|&(peer, ..)| peer))
            }
            _ => self.leader_heard_at.is_some_and(recently),
        };
        // While the members have never changed, every one of them is known to all.
        let is_certain = self.persistent.log.members().is_none() && self.members.contains(candidate);
        !is_certain && self.obeys(Rule::RemovedDisturbNobody) && is_led()
    }

    /// Checks that a majority has answered this leader since the last check, one election timeout ago. If not, the
    /// leader steps down, so that its clients look for another leader (dissertation §6.2).
    pub(in crate::protocols::raft) fn check_quorum(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            return out.note(Note::TimerOutOfPlace);
        };
        let checked = core::mem::replace(&mut self.leader_state.checked, self.round);
        let answered = self.leader_state.answered.iter().filter(|(_, round, _)| *round > checked);
        if self.is_majority_with(answered.map(|&(peer, ..)| peer)) {
            return self.set_quorum_timer(out);
        }
        out.note(Note::NoQuorum);
        self.leader = None;
        self.become_follower(out);
    }

    /// With `check_quorum` on, sets the timer after which the leader checks that a majority still answers it.
    pub(in crate::protocols::raft) fn set_quorum_timer(&self, out: &mut impl Outbox<Self>) {
        if self.config.check_quorum {
            let (_, longest) = self.config.election_timeout;
            out.set_timer(Timer::Quorum, (longest, longest));
        }
    }

    /// Resets the evidence of leadership at the start of a term. Answers to rounds of earlier terms do not count.
    pub(in crate::protocols::raft) fn reset_leader_state(&mut self, out: &mut impl Outbox<Self>) {
        let (since, round) = (self.now, self.round);
        self.leader_state = LeaderState { since, confirmed: round, checked: round, ..LeaderState::default() };
        self.set_quorum_timer(out);
    }

    /// Returns the index of the last entry that this server has applied, for a host that reads its state machine
    /// without asking Raft.
    pub fn applied_index(&self) -> Index {
        self.last_applied
    }
}
