//! Log replication (§5.3): how a leader copies its log to its followers.
//!
//! A leader sends each new entry at once and advances `next_index` without waiting for the answer. If a follower
//! refuses a request, the leader *probes* that follower: it sends one request at a time, and without entries, until it
//! knows up to which index the logs agree (dissertation §3.5). After that it sends entries without waiting, as before.
//!
//! If the entries that a follower lacks do not fit into one message (`entries_per_message`), the leader also sends one request at a time:
//! each answer asks for the next batch.
//!
//! A lost message needs no special treatment. The follower refuses the next heartbeat or entry, because both include
//! the consistency check, and the leader then sends the missing entries.
//!
//! A parameter `position` is the index of a follower in the leader's `progress` list.

use super::host::{Output, Timer};
use super::log::{Command, Entry, Index, Log, Term};
use super::message::{Appended, Message};
use super::node::Raft;
use super::note::Note;
use super::rules::Rule;
use super::view::{Progress, Role, Sending};
use crate::node::{NodeId, Outbox};
use alloc::rc::Rc;

/// The leader's side of log replication.
impl<C: Command> Raft<C> {
    /// Handles a command from the host: a leader appends it to its log (Figure 2), answers `Accepted`, and sends the entry at once. A
    /// server that does not lead, or is handing over leadership, answers `NotLeader`.
    pub(super) fn propose(&mut self, command: C, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            out.note(Note::ProposalWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };
        // During a transfer the log must not grow, so that the chosen server can catch up (dissertation §3.10).
        if self.leader_state.transfer.is_some() {
            out.note(Note::ProposalWhileHandingOver);
            return out.output(Output::NotLeader { leader: None });
        }
        let term = self.persistent.current_term;
        let index = self.persistent.log.push(Entry::of(term, command));
        out.output(Output::Accepted { index, term });
        self.replicate(out);
    }

    /// Saves the entry that the leader has just added to its log, sends it to the followers, and commits what a majority holds.
    pub(super) fn replicate(&mut self, out: &mut impl Outbox<Self>) {
        self.persist_entries(out);
        let Role::Leader { progress } = &self.role else { return };
        for position in 0..progress.len() {
            if self.writes.has_batch {
                self.send_if_idle(position, out);
            } else {
                self.send_unless_probing(position, out);
            }
        }
        self.advance_commit(out);
    }

    /// Saves the log after entries were added to it.
    pub(super) fn persist_entries(&mut self, out: &mut impl Outbox<Self>) {
        if self.obeys(Rule::EntriesPersisted) {
            self.persist_in_batch(out);
        }
    }

    /// Sends a heartbeat to every follower, so that an idle leader keeps its leadership (§5.2). The heartbeat also repeats what may have
    /// been lost (§5.3): an unanswered probe, or the entries from `next_index` on. A change of the cluster's members that is under way also
    /// takes its next step here.
    pub(super) fn send_heartbeats(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = &self.role else {
            return out.note(Note::TimerOutOfPlace);
        };
        self.advance_membership_change(out);
        self.broadcast_append(out);
        out.set_timer(Timer::Heartbeat, (self.config.heartbeat, self.config.heartbeat));
        // If a change of members is committed, this stops sending to the removed servers, and a removed leader steps down.
        self.finish_membership_change(out);
    }

    /// Starts a new round: sends each follower its next entries, or an empty heartbeat. An answer proves that the
    /// follower knew no newer leader when the round was sent.
    pub(super) fn broadcast_append(&mut self, out: &mut impl Outbox<Self>) {
        self.begin_round();
        let Role::Leader { progress } = &self.role else { return };
        for position in 0..progress.len() {
            if self.obeys(Rule::Retry) {
                self.send_append_entries(position, out);
            } else {
                self.send_empty_heartbeat(position, out);
            }
        }
    }

    /// Sends an empty heartbeat that repeats no lost entry or probe. Used only while the rule `retry` is off.
    fn send_empty_heartbeat(&self, position: usize, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &self.role else { return };
        let (follower, log) = (progress[position].0, &self.persistent.log);
        out.send(
            follower,
            Message::AppendEntries {
                term: self.persistent.current_term,
                // The base is the last entry that a snapshot has replaced, or index 0. The prefix up to it has no entries.
                prev_log_index: log.base_index(),
                prev_log_term: log.base_term(),
                entries: log.prefix(log.base_index()),
                leader_commit: self.commit_index,
                round: self.round,
            },
        );
    }

    /// Sends new entries to the follower at index `position`, unless it is being probed or is receiving a snapshot.
    pub(super) fn send_unless_probing(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        if let Role::Leader { progress } = &self.role
            && progress[position].1.sending == Sending::Replicating
        {
            self.send_append_entries(position, out);
        }
    }

    /// Sends one follower its next entries. If the log no longer has them, sends the snapshot instead.
    fn send_append_entries(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        let last = self.last_to_send();
        let Role::Leader { progress } = &mut self.role else { return };
        let (follower, Progress { next_index, match_index, sending }) = progress[position];
        let (term, log) = (self.persistent.current_term, &self.persistent.log);
        if follower == self.config.id {
            if self.tracks_writes() {
                return self.confirm_own_log(match_index, out);
            }
            return acknowledge_self(follower, term, match_index, log.last_index(), out);
        }
        let prev_log_index = next_index - 1;
        let Some(prev_log_term) = log.term_at(prev_log_index) else {
            // The log no longer has the next entry, nor the term of the entry before it, so only a snapshot helps (§7).
            return self.send_snapshot(position, out);
        };
        let probing = sending == Sending::Probing;
        // "Once the matchIndex immediately precedes the nextIndex, the leader should begin to send the actual
        // entries" (dissertation §3.5).
        let searching = probing && prev_log_index != match_index;
        // A message carries a cheap copy of the log, of which only the part after `prev_log_index` counts. So the prefix sends nothing.
        let max = if searching { Some(0) } else { self.config.entries_per_message };
        let entries = log.prefix(max.map_or(last, |max| last.min(prev_log_index + u64::from(max))));
        if !probing && max.is_some() && entries.last_index() < last {
            // More is missing than fits into this message. The rest follows when it is answered.
            Rc::make_mut(progress)[position].1.sending = Sending::Probing;
        } else if !probing && next_index <= last {
            Rc::make_mut(progress)[position].1.next_index = last + 1;
        }
        let (leader_commit, round) = (self.commit_index, self.round);
        out.send(
            follower,
            Message::AppendEntries { term, prev_log_index, prev_log_term, entries, leader_commit, round },
        );
    }

    /// Handles a reply to AppendEntries: advances the follower's progress, or steps back after a refusal.
    /// `prev_log_index` and `round`, the number of the heartbeat round, are repeated from the request.
    pub(super) fn handle_append_reply(
        &mut self,
        follower: NodeId,
        term: Term,
        prev_log_index: Index,
        outcome: Appended,
        round: u64,
        out: &mut impl Outbox<Self>,
    ) {
        if term != self.persistent.current_term && self.obeys(Rule::StaleRepliesIgnored) {
            return out.note(Note::AppendReplyOfOtherTerm);
        }
        let Role::Leader { progress } = &self.role else {
            return out.note(Note::AppendReplyAfterLeading);
        };
        let Some(position) = progress.iter().position(|&(peer, _)| peer == follower) else {
            return out.note(Note::AppendReplyFromStranger);
        };
        match outcome {
            Appended::Match(index) if self.obeys(Rule::MatchFromRequest) => {
                self.advance_match_index(position, index, out)
            }
            // With this rule off, the leader wrongly assumes that the follower holds its whole current log.
            Appended::Match(_) => self.advance_match_index(position, self.persistent.log.last_index(), out),
            Appended::TooShort { .. } | Appended::Conflict { .. } => {
                self.back_up_next_index(position, prev_log_index, &outcome, out);
            }
            // A follower answers `Stale` only to a request of an earlier term, even if this server leads again by now.
            Appended::Stale => return out.note(Note::AppendReplyOfOtherTerm),
        }
        // A refusal too shows that the follower accepts this leader, so it counts for reads, leases and the quorum check.
        self.record_round_reply(follower, round, out);
    }

    /// Records that a follower's log matches up to `index`, ends its probing or snapshot transfer if that is finished, and commits what a
    /// majority now holds. "If successful: update nextIndex and matchIndex for follower" (Figure 2). The new `match_index` is the one in
    /// the reply, even if the leader has sent more entries since. It never decreases.
    pub(super) fn advance_match_index(&mut self, position: usize, index: Index, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &mut self.role else { return };
        let last_index = self.persistent.log.last_index();
        if index > last_index {
            return out.note(Note::MatchBeyondLog);
        }
        let Progress { next_index, match_index, sending } = progress[position].1;
        // True if this reply ends a probe or a snapshot transfer, so that normal replication resumes.
        let found = match sending {
            Sending::Replicating => false,
            // Each heartbeat repeats the batch that is under way. If the answers to the copies counted too, the batches would multiply.
            Sending::Probing if self.config.entries_per_message.is_some() && index <= match_index => false,
            Sending::Probing => index + 1 >= next_index,
            // The follower has the whole snapshot that was sent. The log may have dropped more entries since then. In
            // that case another snapshot follows.
            Sending::Installing { .. } => {
                let follower = progress[position].0;
                let sent = self.outgoing_snapshots.iter().find(|&&(to, _)| to == follower);
                index >= sent.map_or(0, |(_, sent)| sent.index).min(self.persistent.log.base_index())
            }
        };
        if index <= match_index && !found {
            return;
        }
        let match_index = match_index.max(index);
        let next_index = if found { match_index + 1 } else { next_index.max(match_index + 1) };
        let sending = if found { Sending::Replicating } else { sending };
        Rc::make_mut(progress)[position].1 = Progress { next_index, match_index, sending };
        if found {
            let follower = progress[position].0;
            self.outgoing_snapshots.retain(|&(to, _)| to != follower);
            if next_index <= last_index {
                self.send_append_entries(position, out);
            }
        } else if self.writes.has_batch {
            self.send_if_idle(position, out);
        }
        self.advance_commit(out);
        // If leadership is being handed to this follower and it now has the whole log, tell it to start its election.
        self.send_timeout_now_if_ready(position, out);
    }

    /// Handles a follower's refusal of the request whose `prev_log_index` was `prev`: lowers `next_index` and sends a probe. "If
    /// AppendEntries fails because of log inconsistency: decrement nextIndex and retry" (Figure 2). Here the leader steps back by terms,
    /// not by single entries. While it probes, only the answer to the last probe counts: refusals of earlier requests say nothing new.
    fn back_up_next_index(
        &mut self,
        position: usize,
        prev: Index,
        outcome: &Appended,
        out: &mut impl Outbox<Self>,
    ) {
        let Role::Leader { progress } = &mut self.role else { return };
        let Progress { next_index, match_index, sending } = progress[position].1;
        // True if the refusal answers a request that the leader has not given up yet.
        let outstanding = match sending {
            Sending::Replicating => prev < next_index,
            Sending::Probing => prev == next_index - 1,
            Sending::Installing { .. } => false,
        };
        if prev <= match_index || !outstanding {
            return out.note(Note::RefusalSettled);
        }
        let guess = if self.config.rules.has(Rule::FastBackup) {
            fast_backup_index(&self.persistent.log, prev, outcome)
        } else {
            prev
        };
        // The new `next_index` is above the proved `match_index` and at most the refused `prev`. So every probe steps
        // back by at least one entry, even if the reply is wrong.
        let next_index = guess.clamp(match_index + 1, prev);
        Rc::make_mut(progress)[position].1 = Progress { next_index, match_index, sending: Sending::Probing };
        self.send_append_entries(position, out);
    }
}

/// Sends the server `id`, which has no peers, an acknowledgement from itself, unless `match_index` has reached `last_index`. The message
/// waits for the server's writes, so its arrival proves that the log up to `last_index` is durable.
fn acknowledge_self<C: Command>(
    id: NodeId,
    term: Term,
    match_index: Index,
    last_index: Index,
    out: &mut impl Outbox<Raft<C>>,
) {
    if match_index < last_index {
        let outcome = Appended::Match(last_index);
        out.send(id, Message::AppendReply { term, prev_log_index: match_index, outcome, round: 0 });
    }
}

/// Returns the next index to try after a follower has refused the request whose `prev_log_index` was `prev` (§5.3). If the follower's log
/// is too short, try just after its end. If the leader's `log` has the conflicting term too, try just after its last entry of that term.
/// Otherwise try the follower's first entry of that term.
fn fast_backup_index<C: Command>(log: &Log<C>, prev: Index, outcome: &Appended) -> Index {
    match *outcome {
        Appended::TooShort { last_index } => last_index.saturating_add(1),
        Appended::Conflict { term, first_index } => {
            log.last_of_term(term, prev).map_or(first_index, |last| last + 1)
        }
        Appended::Match(_) | Appended::Stale => prev,
    }
}

/// The content of an AppendEntries request, without the leader's term.
pub(super) struct AppendEntriesArgs<C: Command> {
    pub(super) prev_log_index: Index,
    pub(super) prev_log_term: Term,
    pub(super) entries: Log<C>,
    pub(super) leader_commit: Index,
    pub(super) round: u64,
}

impl<C: Command> AppendEntriesArgs<C> {
    /// Returns true if the request carries no entries.
    fn is_heartbeat(&self) -> bool {
        self.entries.last_index() <= self.prev_log_index
    }

    /// Returns the index of the last new entry, or `prev_log_index` if the request has no entries.
    pub(super) fn last_index(&self) -> Index {
        self.prev_log_index.max(self.entries.last_index())
    }
}

/// The follower's side of log replication.
impl<C: Command> Raft<C> {
    /// Handles an AppendEntries request (Figure 2). `term_changed` is true if this server has just adopted the leader's term
    /// and has not saved it yet.
    pub(super) fn handle_append_entries(
        &mut self,
        leader: NodeId,
        term: Term,
        request: &AppendEntriesArgs<C>,
        term_changed: bool,
        out: &mut impl Outbox<Self>,
    ) {
        if term < self.persistent.current_term && self.obeys(Rule::StaleRequestsRefused) {
            out.note(Note::EntriesRefusedStaleTerm);
            return self.reply_to_append(leader, request, Appended::Stale, out);
        }
        // In a correct run no leader gets here: it takes two leaders in one term, or a leader that did not step down for a later term.
        if let Role::Leader { .. } = self.role {
            if term_changed {
                self.persist(out);
            }
            return out.note(Note::EntriesFromSecondLeader);
        }
        self.accept_leader(leader, out);
        if let Some((outcome, why)) = self.check_consistency(request) {
            out.note(why);
            if term_changed {
                self.persist(out);
            }
            return self.reply_to_append(leader, request, outcome, out);
        }
        let appended = self.append_new_entries(request);
        if !appended && request.prev_log_index < request.last_index() {
            out.note(Note::EntriesAlreadyHeld);
        }
        if term_changed {
            self.persist(out);
        } else if appended {
            self.persist_entries(out);
        }
        self.reply_to_append(leader, request, Appended::Match(request.last_index()), out);
        self.advance_follower_commit(request, out);
    }

    /// Accepts the sender as the leader of this term. A candidate has then lost the election and becomes a follower
    /// (§5.2).
    pub(super) fn accept_leader(&mut self, leader: NodeId, out: &mut impl Outbox<Self>) {
        self.become_follower(out);
        self.leader = Some(leader);
        self.leader_heard_at = Some(self.now);
        self.reset_election_timer(out);
    }

    fn reply_to_append(
        &mut self,
        leader: NodeId,
        request: &AppendEntriesArgs<C>,
        outcome: Appended,
        out: &mut impl Outbox<Self>,
    ) {
        let (term, prev_log_index, round) =
            (self.persistent.current_term, request.prev_log_index, request.round);
        let outcome = if self.obeys(Rule::BatchesMoveOn) {
            outcome
        } else {
            self.hide_progress(prev_log_index, outcome)
        };
        self.send_answer(leader, Message::AppendReply { term, prev_log_index, outcome, round }, out);
    }

    /// Returns the answer of a follower that does not say how far the logs agree while its own ends in an entry of an earlier leader. It
    /// sends the leader back to what is committed, and confirms none of the entries that it held already. Only a message that reaches the
    /// conflicting entry ends this. Used only while the rule `batches-move-on` is off.
    fn hide_progress(&self, prev_log_index: Index, outcome: Appended) -> Appended {
        let log = &self.persistent.log;
        match outcome {
            Appended::Conflict { .. } => Appended::TooShort { last_index: self.commit_index },
            Appended::Match(index)
                if index < log.last_index() && log.last_term() < self.persistent.current_term =>
            {
                Appended::Match(prev_log_index)
            }
            other => other,
        }
    }

    /// "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm" (Figure 2). Returns
    /// the refusal and its reason, or none if the logs agree.
    fn check_consistency(&self, request: &AppendEntriesArgs<C>) -> Option<(Appended, Note)> {
        let log = &self.persistent.log;
        match log.term_at(request.prev_log_index) {
            _ if !self.obeys(Rule::LogConsistencyCheck) => None,
            // Entries that a snapshot has replaced are committed, so all servers have equal ones (§5.4.3).
            _ if request.prev_log_index < log.base_index() => None,
            _ if request.is_heartbeat() && !self.obeys(Rule::HeartbeatsChecked) => None,
            None => Some((Appended::TooShort { last_index: log.last_index() }, Note::EntriesRefusedTooShort)),
            Some(term) if term != request.prev_log_term => {
                let first_index = log.last_before_term(term, request.prev_log_index) + 1;
                Some((Appended::Conflict { term, first_index }, Note::EntriesRefusedConflict))
            }
            Some(_) => None,
        }
    }

    /// Adds the request's entries to the follower's log, and returns true if the log changed. "If an existing entry conflicts with a new
    /// one, delete the existing entry and all that follow it. Append any new entries not already in the log" (Figure 2).
    fn append_new_entries(&mut self, request: &AppendEntriesArgs<C>) -> bool {
        let only_on_conflict = self.obeys(Rule::TruncateOnlyOnConflict);
        let (log, new) = (&mut self.persistent.log, &request.entries);
        let prev = request.prev_log_index.max(log.base_index());
        // `chain` is a hash of all entries, so this pair changes whenever the log does.
        let before = (log.last_index(), log.chain());
        if prev > log.last_index() {
            // Without the consistency check, entries can arrive although earlier ones are missing. A log has no gaps,
            // so these entries get lower indexes here than on the leader.
            for link in new.range(prev, new.last_index()) {
                log.push(link.entry.clone());
            }
        } else {
            log.truncate(match first_conflict(log, new, prev) {
                _ if !only_on_conflict => prev,
                Some(conflict) => conflict - 1,
                None => log.last_index(),
            });
            // `new` is the leader's log up to the last entry sent. `extend` adds only the entries after this log's end.
            log.extend(new);
        }
        // The added or removed entries may have changed the cluster's members.
        self.update_members();
        let log = &self.persistent.log;
        before != (log.last_index(), log.chain())
    }
}

/// Returns the first index after `prev` at which the two logs hold different terms; none if they agree as far as both go.
fn first_conflict<C: Command>(log: &Log<C>, new: &Log<C>, prev: Index) -> Option<Index> {
    // `chain_at` is a hash of all entries up to an index. Equal hashes mean that the logs agree, without a look at each entry.
    let both = log.last_index().min(new.last_index());
    if both <= prev || log.chain_at(both) == new.chain_at(both) {
        return None;
    }
    let pairs = log.range(prev, both).into_iter().zip(new.range(prev, both));
    pairs.into_iter().find(|(ours, theirs)| ours.entry.term != theirs.entry.term).map(|(ours, _)| ours.index)
}
