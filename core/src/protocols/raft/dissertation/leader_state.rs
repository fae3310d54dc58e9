//! The state that a leader keeps beyond Figure 2, and its heartbeat rounds.
//!
//! A *round* is one AppendEntries request to every follower. Rounds are numbered, and each reply repeats the
//! number. If a majority answers a round, no other server had been elected when the round was sent. Reads,
//! leases and the quorum check all rest on that.

use super::catch_up::RequestedChange;
use super::read::PendingRead;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::raft::host::{Output, Timer};
use crate::protocols::raft::log::{Command, Index};
use crate::protocols::raft::node::Raft;
use alloc::vec::Vec;

/// A leader's answered rounds, its waiting reads, its lease, and a transfer or membership change that the
/// host has requested. All of it is reset at the beginning and at the end of each leadership.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::protocols::raft) struct LeaderState {
    /// The time at which this leadership began.
    pub(super) elected_at: Time,
    /// The last index of the log at that time.
    pub(in crate::protocols::raft) elected_with: Index,
    /// The reply of each follower to the latest round that it has answered.
    replies: Vec<RoundReply>,
    /// The send times of the latest rounds that no majority has answered yet. Only leases need them.
    send_times: Vec<(u64, Time)>,
    /// The last round that a majority has answered.
    pub(super) confirmed_round: u64,
    pub(super) reads: Vec<PendingRead>,
    /// The earliest round that a read waits for. It spares each new read a look at all the others.
    pub(super) awaited_round: Option<u64>,
    /// The end of the lease, on this server's clock.
    pub(in crate::protocols::raft) lease_end: Option<Time>,
    /// The latest round at the time of the last quorum check.
    pub(super) checked_round: u64,
    /// The change of the members that begins as soon as its new servers have caught up.
    pub(in crate::protocols::raft) requested_change: Option<RequestedChange>,
    /// The server that this leader is handing leadership to.
    pub(in crate::protocols::raft) transfer_target: Option<NodeId>,
    /// True if this leader has told another server to take over. That message may arrive late, so the other
    /// server may win an election at any time from then on.
    pub(super) sent_timeout_now: bool,
}

/// A follower's reply to a round, and the time at which it arrived.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(in crate::protocols::raft) struct RoundReply {
    follower: NodeId,
    pub(in crate::protocols::raft) round: u64,
    pub(in crate::protocols::raft) at: Time,
}

/// The number of unanswered rounds whose send times are kept. An older round would give a lease that has
/// already ended.
const MAX_UNANSWERED_ROUNDS: usize = 64;

impl<C: Command> Raft<C> {
    /// Resets the leader's state after an election. Replies to rounds of earlier terms do not count.
    pub(in crate::protocols::raft) fn reset_leader_state(&mut self, out: &mut impl Outbox<Self>) {
        self.leader_state = LeaderState {
            elected_at: self.now,
            elected_with: self.persistent.log.last_index(),
            confirmed_round: self.round,
            checked_round: self.round,
            ..LeaderState::default()
        };
        self.set_quorum_timer(out);
    }

    /// Gives up everything that depends on leadership when this server stops leading: waiting reads, the
    /// lease, a transfer, a requested membership change, and their timers.
    pub(in crate::protocols::raft) fn clear_leader_state(&mut self, out: &mut impl Outbox<Self>) {
        for read in &self.leader_state.reads {
            out.output(Output::ReadLost { read: read.id });
        }
        if self.config.check_quorum {
            out.cancel_timer(Timer::Quorum);
        }
        if self.leader_state.transfer_target.is_some() {
            out.cancel_timer(Timer::Transfer);
        }
        self.leader_state = LeaderState::default();
    }

    /// Advances the number of the round and, with leases, records when the round began. The caller sends the
    /// heartbeats.
    pub(in crate::protocols::raft) fn begin_round(&mut self) {
        self.round = self.round.saturating_add(1);

        if self.config.uses_leases() {
            let send_times = &mut self.leader_state.send_times;
            if send_times.len() == MAX_UNANSWERED_ROUNDS {
                send_times.remove(0);
            }
            send_times.push((self.round, self.now));
        }
    }

    /// Records that a follower has answered a message of this round in the current term, so it had adopted no
    /// higher term by then.
    pub(in crate::protocols::raft) fn record_round_reply(
        &mut self,
        follower: NodeId,
        round: u64,
        out: &mut impl Outbox<Self>,
    ) {
        let reply = RoundReply { follower, round, at: self.now };
        let replies = &mut self.leader_state.replies;
        match replies.iter_mut().find(|earlier| earlier.follower == follower) {
            Some(earlier) if earlier.round >= round => return,
            Some(earlier) => *earlier = reply,
            None => replies.push(reply),
        }

        // Only leases and waiting reads need to know which round a majority has answered.
        if self.config.uses_leases() || !self.leader_state.reads.is_empty() {
            self.advance_confirmed_round(out);
        }
    }

    /// Returns a follower's reply to the latest round that it has answered in this term.
    pub(in crate::protocols::raft) fn latest_reply(&self, follower: NodeId) -> Option<&RoundReply> {
        self.leader_state.replies.iter().find(|reply| reply.follower == follower)
    }

    /// Finds the latest round that a majority has answered. Then renews the lease and answers the reads that
    /// waited for that round. Sends a new round if reads wait for one and no round is under way.
    pub(super) fn advance_confirmed_round(&mut self, out: &mut impl Outbox<Self>) {
        if let Some(round) = self.latest_majority_round()
            && round > self.leader_state.confirmed_round
        {
            self.confirm_round(round);
        }
        self.serve_reads(out);

        let is_round_under_way = self.round > self.leader_state.confirmed_round;
        if !is_round_under_way && self.leader_state.reads.iter().any(|read| read.round > self.round) {
            self.broadcast_for_reads(out);
        }
    }

    /// Returns the latest round that a majority has answered, this server included.
    fn latest_majority_round(&self) -> Option<u64> {
        let answered_rounds = self.leader_state.replies.iter().map(|reply| reply.round);
        // The only member of a cluster confirms its latest round itself.
        let own_round = self.is_only_member().then_some(self.round);
        let has_majority = |&round: &u64| self.majority_replied(|reply| reply.round >= round);
        answered_rounds.chain(own_round).filter(has_majority).max()
    }

    /// Records that a majority has answered this round, and renews the lease from the round's send time.
    fn confirm_round(&mut self, round: u64) {
        self.leader_state.confirmed_round = round;

        let send_times = &mut self.leader_state.send_times;
        let latest_confirmed = send_times.iter().rfind(|&&(sent, _)| sent <= round).copied();
        send_times.retain(|&(sent, _)| sent > round);
        if let Some((_, sent_at)) = latest_confirmed {
            self.renew_lease(sent_at);
        }
    }

    /// Returns true if this leader and the followers whose latest reply `counts` are a majority.
    pub(super) fn majority_replied(&self, counts: impl Fn(&RoundReply) -> bool) -> bool {
        let replies = self.leader_state.replies.iter().filter(|reply| counts(reply));
        self.is_majority_with(replies.map(|reply| reply.follower))
    }
}
