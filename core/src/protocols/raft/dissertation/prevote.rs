//! Pre-votes (dissertation §9.6): a server asks whether it would win an election before it raises its term.
//!
//! A server that is cut off from the cluster cannot win an election, but it would raise its term at each
//! timeout. When it comes back, its higher term would depose a leader that works well for all other servers.
//! A pre-vote prevents this. It costs one more round of messages and changes no server's term or vote. The
//! other servers agree only if they hear no leader themselves.

use crate::node::{NodeId, Outbox};
use crate::protocols::raft::election::{Cause, LogEnd, supporters};
use crate::protocols::raft::log::{Command, Term};
use crate::protocols::raft::message::Message;
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Vote;
use alloc::rc::Rc;

impl<C: Command> Raft<C> {
    /// Starts a pre-vote because the election timer ran out: asks every other server whether it would vote
    /// for this one.
    pub(in crate::protocols::raft) fn start_pre_vote(&mut self, out: &mut impl Outbox<Self>) {
        self.leader = None;
        self.pre_votes = Some(Rc::new(self.initial_votes()));
        self.reset_election_timer(out);

        let term = self.persistent.current_term;
        let LogEnd { term: last_log_term, index: last_log_index } = self.log_end();
        for peer in self.other_members() {
            out.send(peer, Message::RequestPreVote { term, last_log_index, last_log_term });
        }
    }

    /// Answers a pre-vote request: would this server vote for `candidate` in the term after `term`? The
    /// answer changes no state, so it does not bind this server later.
    pub(in crate::protocols::raft) fn handle_request_pre_vote(
        &self,
        candidate: NodeId,
        term: Term,
        candidate_log: LogEnd,
        out: &mut impl Outbox<Self>,
    ) {
        let refusal = self.reason_to_refuse_pre_vote(term, candidate_log);
        if let Some(reason) = refusal {
            out.note(reason);
        }

        let granted = refusal.is_none();
        let reply = Message::PreVoteReply { term: self.persistent.current_term, asked_in: term, granted };
        out.send(candidate, reply);
    }

    /// Returns why a pre-vote is refused; none if it is granted.
    fn reason_to_refuse_pre_vote(&self, term: Term, candidate_log: LogEnd) -> Option<Note> {
        if term < self.persistent.current_term {
            return Some(Note::PreVoteRefusedStaleTerm);
        }
        if self.heard_leader_recently() && self.obeys(Rule::PreVoteNeedsSilence) {
            return Some(Note::PreVoteRefusedLeaderHeard);
        }
        if candidate_log < self.log_end() {
            return Some(Note::PreVoteRefusedLogBehind);
        }
        None
    }

    /// Handles the reply to a pre-vote request that was sent in the term `asked_in`. Starts the election once
    /// a majority agrees.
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

        if self.members.is_majority(&mut supporters(votes))
            && let Some(next_term) = self.next_term()
        {
            self.become_candidate(next_term, Cause::Timeout, out);
        }
    }
}
