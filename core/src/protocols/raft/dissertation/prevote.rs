//! Pre-votes (dissertation §9.6): a server asks whether it would win an election before it raises its term.
//!
//! A server that is cut off from the cluster cannot win an election, but it would raise its term at each timeout. When
//! it comes back, its higher term would depose a leader that works well for all other servers. A pre-vote prevents
//! this. It costs one more round of messages and changes no server's term or vote. The other servers agree only if they
//! hear no leader themselves.

use crate::node::{NodeId, Outbox};
use crate::protocols::raft::log::{Command, Index, Term};
use crate::protocols::raft::message::Message;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Vote;
use alloc::rc::Rc;

impl<C: Command> Raft<C> {
    /// Starts a pre-vote because the election timer ran out: asks every other server whether it would vote for this
    /// one.
    pub(in crate::protocols::raft) fn start_pre_vote(&mut self, out: &mut impl Outbox<Self>) {
        self.leader = None;
        self.pre_votes = Some(Rc::new(self.initial_votes()));
        self.reset_election_timer(out);
        let term = self.persistent.current_term;
        let (last_log_index, last_log_term) =
            (self.persistent.log.last_index(), self.persistent.log.last_term());
        for peer in self.other_members() {
            out.send(peer, Message::RequestPreVote { term, last_log_index, last_log_term });
        }
    }

    /// Answers a pre-vote request: would this server vote for `candidate` in the term after `term`? The answer changes
    /// no state, so it does not bind this server later.
    /// `last` is the term and the index of the candidate's last entry.
    pub(in crate::protocols::raft) fn handle_request_pre_vote(
        &self,
        candidate: NodeId,
        term: Term,
        last: (Term, Index),
        out: &mut impl Outbox<Self>,
    ) {
        // A follower `heard_leader_recently` for the shortest election timeout after a leader's message. A leader hears itself; with leases,
        // only while its lease lasts.
        let refusal = if term < self.persistent.current_term {
            Some(Note::PreVoteRefusedStaleTerm)
        } else if self.heard_leader_recently() && self.obeys(Rule::PreVoteNeedsSilence) {
            Some(Note::PreVoteRefusedLeaderHeard)
        } else if last < (self.persistent.log.last_term(), self.persistent.log.last_index()) {
            Some(Note::PreVoteRefusedLogBehind)
        } else {
            None
        };
        if let Some(why) = refusal {
            out.note(why);
        }
        let granted = refusal.is_none();
        out.send(
            candidate,
            Message::PreVoteReply { term: self.persistent.current_term, asked_in: term, granted },
        );
    }

    /// Handles the reply to a pre-vote request that was sent in the term `asked_in`. Starts the election once a majority agrees.
    pub(in crate::protocols::raft) fn handle_pre_vote_reply(
        &mut self,
        voter: NodeId,
        asked_in: Term,
        granted: bool,
        out: &mut impl Outbox<Self>,
    ) {
        let Some(votes) = self.pre_votes.as_mut().filter(|_| asked_in == self.persistent.current_term) else {
            return out.note(Note::PreVoteReplyOutlived);
        };
        let Some(index) = votes.iter().position(|&(peer, _)| peer == voter) else {
            return out.note(Note::VoteReplyFromStranger);
        };
        // A granted pre-vote stays granted, whatever arrives later.
        if votes[index].1 == Vote::Granted {
            return;
        }
        Rc::make_mut(votes)[index].1 = if granted { Vote::Granted } else { Vote::Refused };
        let mut granted = votes.iter().filter(|&&(_, vote)| vote == Vote::Granted).map(|&(peer, _)| peer);
        // `decide` is true for a majority. The `false` below says that the election is no leadership transfer.
        if self.members.is_majority(&mut granted)
            && let Some(next) = self.persistent.current_term.0.checked_add(1)
        {
            self.become_candidate(Term(next), false, out);
        }
    }
}
