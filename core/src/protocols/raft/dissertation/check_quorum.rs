//! The quorum check (dissertation §6.2): a leader that is cut off from the majority steps down, so that its
//! clients look for another leader.

use crate::node::Outbox;
use crate::protocols::raft::host::Timer;
use crate::protocols::raft::log::Command;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::view::Role;

impl<C: Command> Raft<C> {
    /// Checks that a majority has answered this leader since the last check, one election timeout ago, and
    /// steps down if not.
    pub(in crate::protocols::raft) fn check_quorum(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            return out.note(Note::TimerOutOfPlace);
        };

        let last_checked = core::mem::replace(&mut self.leader_state.checked_round, self.round);
        if self.majority_replied(|reply| reply.round > last_checked) {
            return self.set_quorum_timer(out);
        }

        out.note(Note::NoQuorum);
        self.leader = None;
        self.become_follower(out);
    }

    /// Sets the timer for the next check, if the setting `check_quorum` is on.
    pub(in crate::protocols::raft) fn set_quorum_timer(&self, out: &mut impl Outbox<Self>) {
        if self.config.check_quorum {
            let (_, longest) = self.config.election_timeout;
            out.set_timer(Timer::Quorum, (longest, longest));
        }
    }

    /// Returns true if a majority has answered this leader within the shortest election timeout, or if the
    /// leader is so new that its followers have not had time to answer.
    pub(in crate::protocols::raft) fn has_recent_quorum(&self) -> bool {
        self.is_recent(self.leader_state.elected_at)
            || self.majority_replied(|reply| self.is_recent(reply.at))
    }
}
