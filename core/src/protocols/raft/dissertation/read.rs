//! Reads that do not go through the log (§8; dissertation §6.4): ReadIndex.
//!
//! A leader may answer a read from its own state machine if it was still the leader when the read arrived. To
//! check this, it sends a round of empty heartbeats after the read has arrived, and waits until a majority has
//! answered. One round serves all reads that arrived before it. A leader with a `lease` needs no such round.
//!
//! The leader must also know which entries are committed. A new leader does not know this until it has
//! committed an entry of its own term (§5.4.2). With the setting `no_op` it appends one as soon as it is
//! elected. Otherwise reads wait for the first command, or the host sends the first read through the log as a
//! command ([`Raft::can_read`]).

use crate::node::Outbox;
use crate::protocols::raft::host::Output;
use crate::protocols::raft::log::{Command, Index};
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Role;

/// A read that waits until a majority has answered `round` and the leader has committed an entry of its own
/// term.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct PendingRead {
    /// The host's number for the read, which the answer repeats.
    pub(super) id: u64,
    pub(super) round: u64,
}

impl<C: Command> Raft<C> {
    /// Returns true if this server leads and has committed an entry of its own term, so that it knows every
    /// committed entry. A leader that has not done so makes reads wait for its next command.
    pub fn can_read(&self) -> bool {
        matches!(self.role, Role::Leader { .. })
            && (self.has_committed_in_current_term() || !self.obeys(Rule::ReadAfterOwnCommit))
    }

    /// Returns the index of the last entry that this server has applied, for a host that reads its state
    /// machine without asking Raft.
    pub fn applied_index(&self) -> Index {
        self.last_applied
    }

    /// Handles the host's request to read its state machine. A leader queues the read until a heartbeat round
    /// or its lease confirms it; other servers answer `NotLeader`.
    pub(in crate::protocols::raft) fn handle_read(&mut self, id: u64, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            out.note(Note::ReadWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };

        let round = self.choose_round_for_read(out);
        let state = &mut self.leader_state;
        state.reads.push(PendingRead { id, round });
        state.awaited_round = Some(state.awaited_round.map_or(round, |awaited| awaited.min(round)));

        self.advance_confirmed_round(out);
    }

    /// Returns the round that a majority must answer before a new read is served. Sends that round now,
    /// unless other reads wait for an earlier one.
    fn choose_round_for_read(&mut self, out: &mut impl Outbox<Self>) -> u64 {
        // Under a lease, the round that is already confirmed will do.
        let confirmed = self.leader_state.confirmed_round;
        if self.holds_lease() || !self.obeys(Rule::ReadsConfirmed) {
            return confirmed;
        }

        match self.leader_state.reads.iter().find(|read| read.round > confirmed) {
            // An earlier round is still unanswered. It began before this read arrived, so its replies do not
            // prove enough. The read waits for the next round.
            Some(_) if self.obeys(Rule::ReadNeedsOwnRound) => self.round.saturating_add(1),
            // With this rule off, the read joins the oldest one that waits.
            Some(oldest) => oldest.round,
            None => {
                self.broadcast_for_reads(out);
                self.round
            }
        }
    }

    /// Confirms the reads that still wait from the time before this leader became the only member. No reply
    /// will come to do that.
    pub(in crate::protocols::raft) fn confirm_reads_alone(&mut self, out: &mut impl Outbox<Self>) {
        if self.config.confirms_reads_alone && !self.leader_state.reads.is_empty() && self.is_only_member() {
            self.advance_confirmed_round(out);
        }
    }

    /// Tells the host which waiting reads it may answer now. This server has applied all entries that it
    /// knows to be committed. They include every entry that was committed when these reads arrived.
    pub(in crate::protocols::raft) fn serve_reads(&mut self, out: &mut impl Outbox<Self>) {
        let confirmed = self.leader_state.confirmed_round;
        let is_any_confirmed = self.leader_state.awaited_round.is_some_and(|round| round <= confirmed);
        if !is_any_confirmed || !self.can_read() {
            return;
        }

        let state = &mut self.leader_state;
        for read in state.reads.iter().filter(|read| read.round <= confirmed) {
            out.output(Output::Read { read: read.id, index: self.last_applied });
        }
        state.reads.retain(|read| read.round > confirmed);
        state.awaited_round = state.reads.iter().map(|read| read.round).min();
    }
}
