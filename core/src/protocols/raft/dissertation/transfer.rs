//! Leadership transfer (dissertation §3.10): a leader hands leadership to a server that the host chooses.
//!
//! The leader refuses new commands and sends the chosen server all missing entries. Then it tells that server
//! to start an election at once. If the server has not taken over within an election timeout, the leader
//! accepts commands again.
//!
//! A parameter `position` is the index of a follower in the leader's `progress` list.

use crate::node::{NodeId, Outbox};
use crate::protocols::raft::election::Cause;
use crate::protocols::raft::host::{Output, Timer};
use crate::protocols::raft::log::{Command, Term};
use crate::protocols::raft::message::Message;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Role;

impl<C: Command> Raft<C> {
    /// Begins to hand leadership to the server `to`, at the host's request: sends it the missing entries, and
    /// limits the time for this. A server that does not lead answers `NotLeader`.
    pub(in crate::protocols::raft) fn transfer_leadership(
        &mut self,
        to: NodeId,
        out: &mut impl Outbox<Self>,
    ) {
        let Role::Leader { progress } = &self.role else {
            out.note(Note::TransferWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };
        let Some(position) = progress.iter().position(|&(peer, _)| peer == to && peer != self.config.id)
        else {
            return out.note(Note::TransferToNobody);
        };

        self.leader_state.transfer_target = Some(to);
        let (_, longest) = self.config.election_timeout;
        if self.obeys(Rule::HandOverEnds) {
            out.set_timer(Timer::Transfer, (longest, longest));
        }

        // Sends the missing entries, unless the leader is still looking for the point where the logs agree,
        // or is sending a snapshot.
        self.send_unless_probing(position, out);
        self.send_timeout_now_if_ready(position, out);
    }

    /// Tells the chosen server to start an election once it holds the leader's whole log. Before that it
    /// could lose the election, because its log must be at least as up to date as those of its voters
    /// (§5.4.1).
    pub(in crate::protocols::raft) fn send_timeout_now_if_ready(
        &mut self,
        position: usize,
        out: &mut impl Outbox<Self>,
    ) {
        let Role::Leader { progress } = &self.role else { return };
        let (follower, known) = progress[position];
        if self.leader_state.transfer_target == Some(follower)
            && known.match_index == self.persistent.log.last_index()
        {
            // From now on this leader trusts no read lease, even if the transfer times out: the message may
            // still arrive.
            self.leader_state.sent_timeout_now = true;
            out.send(follower, Message::TimeoutNow { term: self.persistent.current_term });
        }
    }

    /// Ends a transfer that took too long, so that this leader accepts commands again.
    pub(in crate::protocols::raft) fn handle_transfer_timeout(&mut self, out: &mut impl Outbox<Self>) {
        match self.leader_state.transfer_target.take() {
            Some(_) => out.note(Note::TransferAbandoned),
            None => out.note(Note::TimerOutOfPlace),
        }
    }

    /// Handles the leader's TimeoutNow message: starts an election at once, without waiting for the election
    /// timer. `term_changed` is true if this server has just adopted the message's term and has not saved it
    /// yet.
    pub(in crate::protocols::raft) fn handle_timeout_now(
        &mut self,
        term: Term,
        term_changed: bool,
        out: &mut impl Outbox<Self>,
    ) {
        if term_changed {
            self.persist(out);
        }

        if term < self.persistent.current_term || matches!(self.role, Role::Leader { .. }) {
            return out.note(Note::TimeoutNowOutlived);
        }
        if self.is_non_member() {
            return out.note(Note::StandsNotOutside);
        }
        let Some(next_term) = self.next_term() else {
            return out.note(Note::NoTermLeft);
        };

        self.become_candidate(next_term, Cause::Transfer, out);
    }
}
