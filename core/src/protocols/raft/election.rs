//! Leader election (§5.2), with the rule that only a server with an up-to-date log can win (§5.4.1).
//!
//! A server that is alone in its cluster sends its vote to itself as a message, so that the vote counts only when it is on disk.

use super::host::Timer;
use super::log::{Command, Index, Term};
use super::message::Message;
use super::node::Raft;
use super::note::Note;
use super::rules::Rule;
use super::view::{Progress, Role, Sending, Vote};
use crate::node::{NodeId, Outbox};
use alloc::rc::Rc;
use alloc::vec::Vec;

impl<C: Command> Raft<C> {
    /// Restarts the election timer with a new random timeout (§5.2). A server restarts it when it hears the current
    /// leader, when it starts an election and when it grants a vote. A vote request that it refuses must not restart
    /// the timer, because that would delay this server's own election.
    pub(super) fn reset_election_timer(&self, out: &mut impl Outbox<Self>) {
        let (shortest, longest) = self.config.election_timeout;
        let longest = if self.obeys(Rule::RandomElectionTimeout) { longest } else { shortest };
        out.set_timer(Timer::Election, (shortest, longest));
    }

    /// Handles the election timer on a follower or candidate: starts an election, or a pre-vote if `pre_vote` is on. A server that is no
    /// member, or that must still support a leader, starts neither.
    pub(super) fn handle_election_timeout(&mut self, out: &mut impl Outbox<Self>) {
        if let Role::Leader { .. } = self.role {
            return out.note(Note::TimerOutOfPlace);
        }
        if self.is_non_member() {
            // Clients must not be sent to a leader of the past.
            self.leader = None;
            return out.note(Note::StandsNotOutside);
        }
        if self.must_ignore_candidate(self.config.id) {
            // This server still hears a leader whose lease depends on it. The timer is normally longer than that, so it
            // ran out early, for example because a user of the simulator fired it by hand.
            out.note(Note::StandsNotYet);
            return self.reset_election_timer(out);
        }
        match self.persistent.current_term.0.checked_add(1) {
            Some(_) if self.config.pre_vote && !self.is_only_member() => self.start_pre_vote(out),
            // `false`: this election is no leadership transfer.
            Some(next) => self.become_candidate(Term(next), false, out),
            None => {
                out.note(Note::NoTermLeft);
                self.reset_election_timer(out);
            }
        }
    }

    /// Becomes a candidate in `term` and asks the other servers for their votes. `transfer` is true if the leader told
    /// this server to do so.
    pub(super) fn become_candidate(&mut self, term: Term, transfer: bool, out: &mut impl Outbox<Self>) {
        self.persistent.current_term = term;
        self.persistent.voted_for = Some(self.config.id);
        self.leader = None;
        self.pre_votes = None;
        self.role = Role::Candidate { votes: Rc::new(self.initial_votes()) };
        self.persist(out);
        if self.obeys(Rule::StandAgain) {
            self.reset_election_timer(out);
        }
        self.broadcast_request_vote(transfer, out);
        self.count_votes(out);
    }

    /// Returns the list of votes at the start of an election. The candidate's own vote counts at once: the requests
    /// leave only when that vote is durable, so every answer proves that it is.
    pub(super) fn initial_votes(&self) -> Vec<(NodeId, Vote)> {
        let own = if self.is_only_member() { Vote::Asked } else { Vote::Granted };
        let vote = |peer| (peer, if peer == self.config.id { own } else { Vote::Asked });
        self.members.all().into_iter().map(vote).collect()
    }

    /// Sends RequestVote to all other members. `transfer` is true if the leader told this server to start the election.
    fn broadcast_request_vote(&self, transfer: bool, out: &mut impl Outbox<Self>) {
        let term = self.persistent.current_term;
        let (last_log_index, last_log_term) =
            (self.persistent.log.last_index(), self.persistent.log.last_term());
        for peer in self.other_members() {
            out.send(peer, Message::RequestVote { term, last_log_index, last_log_term, transfer });
        }
        if self.is_only_member() {
            out.send(self.config.id, Message::VoteReply { term, granted: true });
        }
    }

    /// Handles a RequestVote request (Figure 2): grants or refuses the vote, saves what changed, and replies. `last` is the term and the
    /// index of the candidate's last entry. `term_changed` is true if this server has just adopted the candidate's term and has not saved it yet.
    pub(super) fn handle_request_vote(
        &mut self,
        candidate: NodeId,
        term: Term,
        last: (Term, Index),
        term_changed: bool,
        out: &mut impl Outbox<Self>,
    ) {
        let refusal = self.reason_to_refuse_vote(candidate, term, last);
        match refusal {
            Some(why) => out.note(why),
            None => self.reset_election_timer(out),
        }
        let voted = refusal.is_none() && self.persistent.voted_for != Some(candidate);
        if voted {
            self.persistent.voted_for = Some(candidate);
        }
        if term_changed || voted {
            self.persist(out);
        }
        out.send(
            candidate,
            Message::VoteReply { term: self.persistent.current_term, granted: refusal.is_none() },
        );
    }

    /// Returns why a vote is refused; none if it is granted. `last` is the term and the index of the candidate's last entry.
    fn reason_to_refuse_vote(&self, candidate: NodeId, term: Term, last: (Term, Index)) -> Option<Note> {
        if term < self.persistent.current_term && self.obeys(Rule::StaleRequestsRefused) {
            return Some(Note::VoteRefusedStaleTerm);
        }
        let free = self.persistent.voted_for.is_none_or(|voted_for| voted_for == candidate);
        if !free && self.obeys(Rule::OneVoteATerm) {
            return Some(Note::VoteRefusedAlreadyVoted);
        }
        // "The log with the later term is more up-to-date. If the logs end with the same term, then whichever log is
        // longer" (§5.4.1). Comparing (term, index) pairs does exactly this.
        let up_to_date = last >= (self.persistent.log.last_term(), self.persistent.log.last_index());
        if !up_to_date && self.obeys(Rule::ElectionRestriction) {
            return Some(Note::VoteRefusedLogBehind);
        }
        None
    }

    /// Handles a reply to RequestVote: records the vote and checks for a majority. A reply of another term is ignored.
    pub(super) fn handle_vote_reply(
        &mut self,
        voter: NodeId,
        term: Term,
        granted: bool,
        out: &mut impl Outbox<Self>,
    ) {
        if term != self.persistent.current_term && self.obeys(Rule::StaleRepliesIgnored) {
            return out.note(Note::VoteReplyOfOtherTerm);
        }
        let Role::Candidate { votes } = &mut self.role else {
            return out.note(Note::VoteReplyAfterElection);
        };
        let Some(mut index) = votes.iter().position(|&(peer, _)| peer == voter) else {
            return out.note(Note::VoteReplyFromStranger);
        };
        // With this rule off, a repeated vote counts again: it is credited to a server that has not answered.
        if votes[index].1 == Vote::Granted && granted && !self.config.rules.has(Rule::CountEachVoterOnce) {
            index = votes.iter().position(|&(_, vote)| vote == Vote::Asked).unwrap_or(index);
        }
        // A granted vote stays granted. A refusal that arrives after it answered an earlier request.
        let vote = if granted { Vote::Granted } else { Vote::Refused };
        if votes[index].1 != vote && votes[index].1 != Vote::Granted {
            Rc::make_mut(votes)[index].1 = vote;
            self.count_votes(out);
        }
    }

    /// Makes this candidate the leader if a majority has granted its vote (§5.2).
    fn count_votes(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Candidate { votes } = &self.role else { return };
        let mut granted = votes.iter().filter(|&&(_, vote)| vote == Vote::Granted).map(|&(peer, _)| peer);
        // `decide` is true for a majority; during joint consensus, of both the old and the new voters. With the rule off, one vote wins.
        if self.members.is_majority(&mut granted.clone())
            || granted.next().is_some() && !self.obeys(Rule::MajorityToWin)
        {
            self.become_leader(out);
        }
    }

    /// Makes this server the leader of its term.
    ///
    /// "When a leader first comes to power, it initializes all nextIndex values to the index just after the last one in
    /// its log" (§5.3). It then sends a heartbeat to every server at once, to prevent new elections (§5.2).
    pub(super) fn become_leader(&mut self, out: &mut impl Outbox<Self>) {
        let next_index = self.persistent.log.last_index() + 1;
        let progress = Progress { next_index, match_index: 0, sending: Sending::Replicating };
        let mut progress =
            Rc::new(self.replication_targets().into_iter().map(|peer| (peer, progress)).collect());
        // With this rule off, the leader reuses what it knew of its followers when it last led.
        if let Some(past) =
            self.previous_progress.take().filter(|_| !self.obeys(Rule::ProgressResetAtElection))
        {
            progress = reuse_progress(next_index, past);
        }
        self.role = Role::Leader { progress };
        // The vote requests left only after the log was written.
        self.writes.all_durable(next_index - 1);
        // Resets the state for reads, leases and quorum checks, which must not carry over from an earlier term.
        self.reset_leader_state(out);
        self.leader = Some(self.config.id);
        // A pre-vote for the next term may still be running. The new leader does not need it any more.
        self.pre_votes = None;
        out.cancel_timer(Timer::Election);
        #[cfg(splitbrain_unstable)]
        self.append_no_op(out);
        self.send_heartbeats(out);
    }

    /// Appends a no-op entry if the setting is on; the first heartbeat carries it. A leader counts replicas only for entries of its own
    /// term (§5.4.2), so without this entry the older ones wait for a client's command (§8).
    #[cfg(splitbrain_unstable)]
    fn append_no_op(&mut self, out: &mut impl Outbox<Self>) {
        if self.config.no_op {
            self.persistent
                .log
                .push(super::Entry { term: self.persistent.current_term, content: super::Content::NoOp });
            self.persist_entries(out);
        }
    }
}

/// Returns the progress of the followers from an earlier term as if it were still valid. No `next_index` exceeds `next`, the index after
/// the end of the log. Used only while the rule `progress-reset-at-election` is off.
fn reuse_progress(next: Index, mut past: Rc<Vec<(NodeId, Progress)>>) -> Rc<Vec<(NodeId, Progress)>> {
    for (_, progress) in Rc::make_mut(&mut past) {
        let next_index = progress.next_index.min(next);
        *progress = Progress { next_index, sending: Sending::Replicating, ..*progress };
    }
    past
}
