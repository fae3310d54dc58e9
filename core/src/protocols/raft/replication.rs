//! Log replication (§5.3): the AppendEntries RPC of Figure 2, first at its receiver and then at the leader.
//!
//! A leader sends each new entry at once. In Figure 2, `next_index` rises only on success, so each request
//! repeats all entries that are not acknowledged.
//!
//! With the setting `pipelining`, the leader advances `next_index` without waiting for the reply. If a
//! follower refuses a request, the leader *probes* that follower: it sends one request at a time, and without
//! entries, until it knows up to which index the logs agree (dissertation §3.5). After that it sends entries
//! without waiting, as before.
//!
//! If the entries that a follower lacks do not fit into one message (`entries_per_message`, `message_size`),
//! the leader also sends one request at a time: each reply asks for the next entries.
//!
//! A lost message needs no special treatment. The next request repeats its entries or, with pipelining,
//! fails the consistency check, and the leader then sends the missing entries.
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

/// The arguments of AppendEntries (Figure 2). [`Message::AppendEntries`] describes the fields.
pub(super) struct AppendEntriesArgs<C: Command> {
    pub(super) term: Term,
    pub(super) prev_log_index: Index,
    pub(super) prev_log_term: Term,
    /// The leader's log up to the last entry sent, shared and not copied. Figure 2's `entries[]` is the part
    /// after `prev_log_index`.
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
    /// Handles an AppendEntries request. The numbers are the steps of the "Receiver implementation" in
    /// Figure 2. `term_changed` is true if this server has just adopted the leader's term and has not saved
    /// it.
    pub(super) fn handle_append_entries(
        &mut self,
        leader: NodeId,
        request: &AppendEntriesArgs<C>,
        term_changed: bool,
        out: &mut impl Outbox<Self>,
    ) {
        // 1. Refuse a request of an earlier term (§5.1).
        if request.term < self.persistent.current_term && self.obeys(Rule::StaleRequestsRefused) {
            out.note(Note::EntriesRefusedStaleTerm);
            return self.reply_to_append(leader, request, Appended::Stale, out);
        }

        // In a correct run no leader gets here: it takes two leaders in one term, or a leader that did not
        // step down for a later term.
        if let Role::Leader { .. } = self.role {
            if term_changed {
                self.persist(out);
            }
            return out.note(Note::EntriesFromSecondLeader);
        }
        self.accept_leader(leader, out);

        // 2. Refuse the request if the log lacks the entry just before the new ones (§5.3).
        if let Some((refusal, reason)) = self.check_consistency(request) {
            out.note(reason);
            if term_changed {
                self.persist(out);
            }
            return self.reply_to_append(leader, request, refusal, out);
        }

        // 3. and 4. Delete the conflicting entries, and append the new ones.
        let log_changed = self.append_new_entries(request);
        if !log_changed && !request.is_heartbeat() {
            out.note(Note::EntriesAlreadyHeld);
        }

        // The persistent state is "updated on stable storage before responding to RPCs".
        if term_changed {
            self.persist(out);
        } else if log_changed {
            self.persist_entries(out);
        }
        self.reply_to_append(leader, request, Appended::Match(request.last_index()), out);

        // 5. Commit what the leader has committed.
        self.advance_follower_commit(request, out);
    }

    /// Accepts the sender as the leader of this term. A candidate has then lost the election and becomes a
    /// follower (§5.2).
    pub(super) fn accept_leader(&mut self, leader: NodeId, out: &mut impl Outbox<Self>) {
        self.become_follower(out);
        self.leader = Some(leader);
        self.leader_heard_at = Some(self.now);
        self.reset_election_timer(out);
    }

    /// "Reply false if log doesn't contain an entry at prevLogIndex whose term matches prevLogTerm"
    /// (Figure 2). Returns the refusal and its reason, or none if the logs agree.
    fn check_consistency(&self, request: &AppendEntriesArgs<C>) -> Option<(Appended, Note)> {
        let skips_heartbeat = request.is_heartbeat() && !self.obeys(Rule::HeartbeatsChecked);
        if skips_heartbeat || !self.obeys(Rule::LogConsistencyCheck) {
            return None;
        }

        // Entries that a snapshot has replaced are committed, so all servers have equal ones (§5.4.3).
        let log = &self.persistent.log;
        if request.prev_log_index < log.base_index() {
            return None;
        }

        let Some(term) = log.term_at(request.prev_log_index) else {
            return Some((Appended::TooShort { last_index: log.last_index() }, Note::EntriesRefusedTooShort));
        };
        if term != request.prev_log_term {
            let first_index = log.last_before_term(term, request.prev_log_index) + 1;
            return Some((Appended::Conflict { term, first_index }, Note::EntriesRefusedConflict));
        }
        None
    }

    /// Adds the request's entries to the follower's log, and returns true if the log changed. "If an existing
    /// entry conflicts with a new one, delete the existing entry and all that follow it. Append any new
    /// entries not already in the log" (Figure 2).
    fn append_new_entries(&mut self, request: &AppendEntriesArgs<C>) -> bool {
        let only_on_conflict = self.obeys(Rule::TruncateOnlyOnConflict);
        let log = &mut self.persistent.log;
        let entries = &request.entries;
        let prev_index = request.prev_log_index.max(log.base_index());
        // `chain` is a hash of all entries, so this pair changes whenever the log does.
        let before = (log.last_index(), log.chain());

        if prev_index <= log.last_index() {
            let last_kept = match first_conflict(log, entries, prev_index) {
                Some(conflict) => conflict - 1,
                None => log.last_index(),
            };
            log.truncate(if only_on_conflict { last_kept } else { prev_index });
            // `extend` adds only the entries after this log's end.
            log.extend(entries);
        } else {
            // Only without the consistency check can entries arrive although earlier ones are missing. A log
            // has no gaps, so these entries get lower indexes here than on the leader.
            for link in entries.range(prev_index, entries.last_index()) {
                log.push(link.entry.clone());
            }
        }
        let log_changed = before != (log.last_index(), log.chain());

        // The added or removed entries may have changed the cluster's members (§6).
        self.update_members();
        log_changed
    }

    /// Sends the result of an AppendEntries request to the leader.
    fn reply_to_append(
        &mut self,
        leader: NodeId,
        request: &AppendEntriesArgs<C>,
        mut outcome: Appended,
        out: &mut impl Outbox<Self>,
    ) {
        let &AppendEntriesArgs { prev_log_index, round, .. } = request;
        if !self.obeys(Rule::BatchesMoveOn) {
            outcome = self.hide_progress(prev_log_index, outcome);
        }

        // Only with the setting `batching` can a reply be delayed, until the next write begins.
        if let Appended::Match(match_index) = outcome
            && self.must_delay_reply()
        {
            return self.delay_reply(leader, request, match_index);
        }

        let term = self.persistent.current_term;
        out.send(leader, Message::AppendReply { term, prev_log_index, outcome, round });
    }

    /// Returns the reply of a follower that does not say how far the logs agree while its own ends in an
    /// entry of an earlier leader. It sends the leader back to what is committed, and confirms none of the
    /// entries that it held already. Only a message that reaches the conflicting entry ends this. Used only
    /// while the rule `batches-move-on` is off.
    fn hide_progress(&self, prev_log_index: Index, outcome: Appended) -> Appended {
        let log = &self.persistent.log;
        let ends_in_earlier_term = log.last_term() < self.persistent.current_term;
        match outcome {
            Appended::Conflict { .. } => Appended::TooShort { last_index: self.commit_index },
            Appended::Match(index) if index < log.last_index() && ends_in_earlier_term => {
                Appended::Match(prev_log_index)
            }
            other => other,
        }
    }

    /// Saves the log after entries were added to it, on a follower or a leader.
    pub(super) fn persist_entries(&mut self, out: &mut impl Outbox<Self>) {
        if self.obeys(Rule::EntriesPersisted) {
            self.persist_or_batch(out);
        }
    }
}

/// Returns the first index after `prev_index` at which the two logs hold different terms; none if they agree
/// as far as both go.
fn first_conflict<C: Command>(ours: &Log<C>, theirs: &Log<C>, prev_index: Index) -> Option<Index> {
    // `chain_at` is a hash of all entries up to an index. Equal hashes mean that the logs agree, without a
    // look at each entry.
    let end = ours.last_index().min(theirs.last_index());
    if end <= prev_index || ours.chain_at(end) == theirs.chain_at(end) {
        return None;
    }

    let mut pairs = ours.range(prev_index, end).into_iter().zip(theirs.range(prev_index, end));
    let (conflict, _) = pairs.find(|(our, their)| our.entry.term != their.entry.term)?;
    Some(conflict.index)
}

/// The leader's side of log replication.
impl<C: Command> Raft<C> {
    /// Handles a command from the host: a leader appends it to its log (Figure 2), answers `Accepted`, and
    /// sends the entry at once. A server that does not lead, or is handing over leadership, answers
    /// `NotLeader`.
    pub(super) fn propose(&mut self, command: C, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            out.note(Note::ProposalWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };
        // During a transfer the log must not grow, so that the chosen server can catch up
        // (dissertation §3.10).
        if self.leader_state.transfer_target.is_some() {
            out.note(Note::ProposalWhileHandingOver);
            return out.output(Output::NotLeader { leader: None });
        }

        let term = self.persistent.current_term;
        let index = self.persistent.log.push(Entry::of(term, command));
        out.output(Output::Accepted { index, term });
        self.replicate(out);
    }

    /// Saves the entry that the leader has just added to its log, sends it to the followers, and commits what
    /// a majority holds.
    fn replicate(&mut self, out: &mut impl Outbox<Self>) {
        self.persist_entries(out);

        let Role::Leader { progress } = &self.role else { return };
        for position in 0..progress.len() {
            // Only with the setting `batching` can the entry still wait for its write to begin.
            if self.writes.has_batch {
                self.send_batch_if_idle(position, out);
            } else {
                self.send_unless_probing(position, out);
            }
        }

        self.advance_commit(out);
    }

    /// Sends a heartbeat to every follower, so that an idle leader keeps its leadership (§5.2). The heartbeat
    /// also repeats what may have been lost (§5.3): an unanswered probe, or the entries from `next_index` on.
    /// The module `resending` has the exceptions. A membership change that is under way also takes its next
    /// step here (§6).
    pub(super) fn send_heartbeats(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = &self.role else {
            return out.note(Note::TimerOutOfPlace);
        };

        self.advance_membership_change(out);
        self.broadcast_append(out);
        out.set_timer(Timer::Heartbeat, (self.config.heartbeat, self.config.heartbeat));
        self.finish_membership_change(out);
        self.confirm_reads_alone(out);
    }

    /// Sends each follower its next entries, or an empty heartbeat. These requests are one *round*, and carry
    /// its number. A reply proves that the follower knew no newer leader when the round was sent.
    pub(super) fn broadcast_append(&mut self, out: &mut impl Outbox<Self>) {
        self.begin_round();

        let Role::Leader { progress } = &self.role else { return };
        for position in 0..progress.len() {
            self.count_heartbeat(position);
            if self.obeys(Rule::Retry) && !self.is_resend_wasted(position) {
                self.send_append_entries(position, out);
            } else {
                self.send_empty_heartbeat(position, out);
            }
        }
    }

    /// Sends a round that only confirms the leadership, for reads. It carries no data, because such rounds
    /// follow each other as fast as the nearest majority answers.
    pub(super) fn broadcast_for_reads(&mut self, out: &mut impl Outbox<Self>) {
        if !self.config.limits_resends {
            return self.broadcast_append(out);
        }
        self.begin_round();

        let Role::Leader { progress } = &self.role else { return };
        for position in 0..progress.len() {
            self.send_empty_heartbeat(position, out);
        }
    }

    /// Sends new entries to a follower, unless it is being probed or is receiving a snapshot.
    pub(super) fn send_unless_probing(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &self.role else { return };
        let (_, known) = progress[position];
        if known.sending != Sending::Replicating {
            return;
        }
        // Only with limited bandwidth can a window be full. The rest follows when all is acknowledged.
        if self.is_window_full(known) {
            return self.set_progress(position, Progress { sending: Sending::Probing, ..known });
        }
        self.send_append_entries(position, out);
    }

    /// Sends one follower its next entries, or the snapshot if the log no longer has them. "If last log index
    /// ≥ nextIndex for a follower: send AppendEntries RPC with log entries starting at nextIndex" (Figure 2).
    fn send_append_entries(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        // This is the end of the log, unless the setting `batching` holds back the last entries.
        let last_index = self.last_index_to_send();
        let Role::Leader { progress } = &self.role else { return };
        let (follower, old) = progress[position];
        let Progress { next_index, match_index, sending } = old;
        if follower == self.config.id {
            return self.acknowledge_own_log(match_index, out);
        }

        let log = &self.persistent.log;
        let prev_log_index = next_index - 1;
        let Some(prev_log_term) = log.term_at(prev_log_index) else {
            // The log no longer has the next entry, nor the term of the entry before it, so only a snapshot
            // helps (§7).
            return self.send_snapshot(position, out);
        };

        // "Once the matchIndex immediately precedes the nextIndex, the leader should begin to send the actual
        // entries" (dissertation §3.5).
        let is_probing = sending == Sending::Probing;
        let is_empty_probe = is_probing && prev_log_index != match_index && self.config.pipelining;
        let max_entries = if is_empty_probe { Some(0) } else { self.config.entries_per_message };
        let by_count = max_entries.map(|max| prev_log_index + u64::from(max));
        let by_size = self.last_index_that_fits(prev_log_index);
        let last_sent = by_count.into_iter().chain(by_size).fold(last_index, Index::min);
        // A message carries a cheap copy of the log, of which only the part after `prev_log_index` counts.
        let entries = log.prefix(last_sent);

        if !is_probing {
            if last_sent < last_index {
                // More is missing than fits into this message. The rest follows after the reply.
                self.set_progress(position, Progress { sending: Sending::Probing, ..old });
            } else if next_index <= last_index && self.config.pipelining {
                self.set_progress(position, Progress { next_index: last_index + 1, ..old });
            }
        }

        let request = Message::AppendEntries {
            term: self.persistent.current_term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit: self.commit_index,
            round: self.round,
        };
        out.send(follower, request);
    }

    /// Lets a leader that is in its own `progress` list raise its `match_index` once its log is durable. The
    /// only member of a cluster sends itself a reply, which waits for its writes like any other message.
    fn acknowledge_own_log(&mut self, match_index: Index, out: &mut impl Outbox<Self>) {
        let last_index = self.persistent.log.last_index();
        if match_index >= last_index {
            return;
        }
        // With `batching` or `parallel_write`, a timer reports the end of each write instead.
        if self.tracks_writes() {
            return self.ensure_write_is_tracked(out);
        }

        let term = self.persistent.current_term;
        let outcome = Appended::Match(last_index);
        let reply = Message::AppendReply { term, prev_log_index: match_index, outcome, round: 0 };
        out.send(self.config.id, reply);
    }

    /// Sends a heartbeat without entries, whatever the follower lacks.
    fn send_empty_heartbeat(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &self.role else { return };
        let (follower, Progress { next_index, match_index, .. }) = progress[position];
        let retries = self.obeys(Rule::Retry);
        if follower == self.config.id && retries {
            return self.acknowledge_own_log(match_index, out);
        }

        // A follower that needs a snapshot is asked for the log's base, so its answer shows whether the
        // snapshot has arrived. With the rule `retry` off, every follower is, so no answer reveals a lost entry.
        let log = &self.persistent.log;
        let (prev_log_index, prev_log_term) = match log.term_at(next_index - 1) {
            Some(term) if retries => (next_index - 1, term),
            _ => (log.base_index(), log.base_term()),
        };
        // A new server is assumed to hold the whole log, even the entries that still wait for their write.
        let entries = log.prefix(prev_log_index.min(self.last_index_to_send()));
        let heartbeat = Message::AppendEntries {
            term: self.persistent.current_term,
            prev_log_index,
            prev_log_term,
            entries,
            leader_commit: self.commit_index,
            round: self.round,
        };
        out.send(follower, heartbeat);
    }

    /// Sends all unacknowledged entries with the term that has just deposed this leader. A real server does
    /// that if it releases its lock between checking its role and reading its term. Used only while the rule
    /// `send-only-as-leader` is off.
    pub(super) fn send_as_deposed_leader(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &mut self.role else { return };
        for (_, follower) in Rc::make_mut(progress) {
            follower.next_index = follower.next_index.min(follower.match_index + 1);
        }
        self.persist(out);
        self.broadcast_append(out);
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
                self.advance_match_index(position, index, out);
            }
            // With this rule off, the leader wrongly assumes that the follower holds its whole current log.
            Appended::Match(_) => self.advance_match_index(position, self.persistent.log.last_index(), out),
            Appended::TooShort { .. } | Appended::Conflict { .. } => {
                self.back_up_next_index(position, prev_log_index, &outcome, out);
            }
            // A follower replies `Stale` only to a request of an earlier term, even if this server leads
            // again by now.
            Appended::Stale => return out.note(Note::AppendReplyOfOtherTerm),
        }

        // A refusal too shows that the follower accepts this leader, so it counts for reads, leases and the
        // quorum check.
        self.record_round_reply(follower, round, out);
    }

    /// Records that a follower's log matches up to `index`, and commits what a majority now holds. "If
    /// successful: update nextIndex and matchIndex for follower" (Figure 2). The new `match_index` is the one
    /// in the reply, even if the leader has sent more entries since. It never decreases.
    pub(super) fn advance_match_index(&mut self, position: usize, index: Index, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &self.role else { return };
        let (follower, old) = progress[position];
        let last_index = self.persistent.log.last_index();
        if index > last_index {
            return out.note(Note::MatchBeyondLog);
        }

        if self.resumes_replication(follower, old, index) {
            let match_index = old.match_index.max(index);
            let next_index = match_index + 1;
            self.set_progress(position, Progress { next_index, match_index, sending: Sending::Replicating });
            self.outgoing_snapshots.retain(|outgoing| outgoing.to != follower);
            if next_index <= last_index {
                self.send_append_entries(position, out);
            }
        } else if index > old.match_index {
            let next_index = old.next_index.max(index + 1);
            self.set_progress(position, Progress { next_index, match_index: index, ..old });
            if self.writes.has_batch {
                self.send_batch_if_idle(position, out);
            }
        } else {
            // The reply is late or a duplicate, and says nothing new.
            return;
        }

        self.advance_commit(out);
        // A follower to which leadership is being transferred may now have the whole log.
        self.send_timeout_now_if_ready(position, out);
    }

    /// Returns true if a match up to `index` ends the probing of a follower, or the transfer of its snapshot.
    fn resumes_replication(&self, follower: NodeId, progress: Progress, index: Index) -> bool {
        match progress.sending {
            Sending::Replicating => false,
            Sending::Probing => {
                // If the entries take several messages, each heartbeat repeats the one that is under way. If
                // the replies to the copies counted too, the messages would multiply.
                let is_split = self.config.entries_per_message.is_some()
                    || self.last_index_that_fits(progress.match_index).is_some();
                let is_duplicate = is_split && index <= progress.match_index;
                !is_duplicate && index + 1 >= progress.next_index
            }
            Sending::Installing { .. } => {
                // The follower must have the whole snapshot that was sent. The log may have dropped more
                // entries since then. In that case another snapshot follows.
                let sent = self.outgoing_snapshots.iter().find(|outgoing| outgoing.to == follower);
                let sent_index = sent.map_or(0, |sent| sent.snapshot.index);
                index >= sent_index.min(self.persistent.log.base_index())
            }
        }
    }

    /// Handles a follower's refusal of the request with this `prev_log_index`: lowers `next_index` and sends
    /// again. "If AppendEntries fails because of log inconsistency: decrement nextIndex and retry"
    /// (Figure 2). Here the leader steps back by terms, not by single entries. While it probes, only the
    /// reply to the last probe counts: refusals of earlier requests say nothing new.
    fn back_up_next_index(
        &mut self,
        position: usize,
        prev_log_index: Index,
        refusal: &Appended,
        out: &mut impl Outbox<Self>,
    ) {
        let Role::Leader { progress } = &self.role else { return };
        let Progress { next_index, match_index, sending } = progress[position].1;
        // The empty heartbeats during the transfer of a snapshot ask for the log's base.
        let is_installing = matches!(sending, Sending::Installing { .. });
        if is_installing && prev_log_index == self.persistent.log.base_index() && self.config.limits_resends {
            return out.note(Note::SnapshotStillMissing);
        }

        // True if the refusal answers a request that the leader has not given up yet.
        let is_outstanding = match sending {
            Sending::Replicating => prev_log_index < next_index,
            Sending::Probing => prev_log_index == next_index - 1,
            Sending::Installing { .. } => false,
        };
        // A follower keeps what it has acknowledged, so a refusal up to `match_index` must be an old one. This
        // is why a leader does not refill a follower whose disk was wiped.
        if prev_log_index <= match_index || !is_outstanding {
            return out.note(Note::RefusalSettled);
        }

        let guess = if self.obeys(Rule::FastBackup) {
            fast_backup_index(&self.persistent.log, prev_log_index, refusal)
        } else {
            prev_log_index
        };
        // The new `next_index` is above the proved `match_index` and at most the refused index. So every
        // probe steps back by at least one entry, even if the reply is wrong.
        let next_index = guess.clamp(match_index + 1, prev_log_index);
        let sending = if self.config.pipelining { Sending::Probing } else { Sending::Replicating };
        self.set_progress(position, Progress { next_index, match_index, sending });
        self.send_append_entries(position, out);
    }

    fn set_progress(&mut self, position: usize, new: Progress) {
        if let Role::Leader { progress } = &mut self.role {
            Rc::make_mut(progress)[position].1 = new;
        }
    }
}

/// Returns the next index to try after a follower has refused the request with this `prev_log_index` (§5.3).
/// If the follower's log is too short, try just after its end. If the leader's `log` has the conflicting term
/// too, try just after its last entry of that term. Otherwise try the follower's first entry of that term.
fn fast_backup_index<C: Command>(log: &Log<C>, prev_log_index: Index, refusal: &Appended) -> Index {
    match *refusal {
        Appended::TooShort { last_index } => last_index.saturating_add(1),
        Appended::Conflict { term, first_index } => {
            log.last_of_term(term, prev_log_index).map_or(first_index, |last| last + 1)
        }
        Appended::Match(_) | Appended::Stale => prev_log_index,
    }
}
