//! Two ways to wait less for the disk (dissertation §10.2). Both need to know when a write is done: the timer `Saved` says so.
//!
//! With `batching`, a server has one write of entries under way at a time. Entries that arrive meanwhile go into the log at once, and
//! share the next write. A leader then sends them in one message, and a follower acknowledges them in one. No timer delays a batch,
//! so an idle server is as quick as without the setting. A new term, a vote and a leader's snapshot are rare, and are never put off.
//!
//! With `parallel_write`, a leader sends entries while it writes them. A follower's answer then says nothing about the leader's
//! disk, so the leader has a `match_index` for itself, which rises when its write is done (dissertation §10.2.1).

#[cfg(splitbrain_unstable)]
use crate::base::time::Span;
use crate::node::{NodeId, Outbox};
use crate::protocols::raft::host::Config;
use crate::protocols::raft::log::{Command, Index};
use crate::protocols::raft::message::{Appended, Message};
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::view::Role;
#[cfg(splitbrain_unstable)]
use crate::protocols::raft::{Note, Rule, Timer};
use alloc::collections::VecDeque;

/// The writes that a server waits for. It stays empty while both settings are off.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::protocols::raft) struct Writes<C: Command> {
    /// The last log index in each write that is under way, oldest first.
    under_way: VecDeque<Index>,
    /// True if the log has changed since the latest write began.
    pub(in crate::protocols::raft) has_batch: bool,
    /// On a follower: the acknowledgement that waits for the write of that batch, and its addressee.
    answer: Option<(NodeId, Message<C>)>,
}

impl<C: Command> Writes<C> {
    pub(in crate::protocols::raft) fn new() -> Writes<C> {
        Writes { under_way: VecDeque::new(), has_batch: false, answer: None }
    }

    /// Records that the whole log, which ends at `last_index`, is durable. An older write may have held a longer log, whose end was
    /// removed since. Its timer must not count for new entries at those indexes.
    pub(in crate::protocols::raft) fn all_durable(&mut self, last_index: Index) {
        self.under_way.iter_mut().for_each(|index| *index = last_index);
    }
}

impl Config {
    /// Returns the setting `batching`, which is off without the switch.
    pub(in crate::protocols::raft) fn batches(&self) -> bool {
        #[cfg(splitbrain_unstable)]
        if self.batching {
            return true;
        }
        false
    }

    /// Returns the setting `parallel_write`, which is off without the switch.
    pub(crate) fn writes_in_parallel(&self) -> bool {
        #[cfg(splitbrain_unstable)]
        if self.parallel_write {
            return true;
        }
        false
    }
}

impl<C: Command> Raft<C> {
    /// Saves the log now or, with batching, when the write that is under way is done.
    pub(in crate::protocols::raft) fn persist_in_batch(&mut self, out: &mut impl Outbox<Self>) {
        if self.config.batches() && !self.writes.under_way.is_empty() {
            self.writes.has_batch = true;
        } else {
            self.persist(out);
        }
    }

    /// Returns true if this server needs to know when its writes are done.
    pub(in crate::protocols::raft) fn tracks_writes(&self) -> bool {
        self.config.batches() || self.config.writes_in_parallel() && self.leads().is_some()
    }

    /// Records that the whole state has been given to the disk, and asks to be told when it is durable. From now on the host holds
    /// back the acknowledgement of the batch.
    pub(in crate::protocols::raft) fn track_write(&mut self, out: &mut impl Outbox<Self>) {
        self.writes.under_way.push_back(self.persistent.log.last_index());
        self.writes.has_batch = false;
        #[cfg(splitbrain_unstable)]
        out.set_timer(Timer::Saved, (Span::ZERO, Span::ZERO));
        // A later leader may have replaced the entries before they were ever written.
        if let Some((leader, answer)) = self.writes.answer.take()
            && answer.term() == self.persistent.current_term
        {
            out.send(leader, answer);
        }
    }

    /// Handles the end of the oldest write: a leader counts its own copy, and the next batch is saved and sent.
    #[cfg(splitbrain_unstable)]
    pub(in crate::protocols::raft) fn handle_write_done(&mut self, out: &mut impl Outbox<Self>) {
        let Some(index) = self.writes.under_way.pop_front() else { return out.note(Note::TimerOutOfPlace) };
        if let Role::Leader { progress } = &self.role
            && let Some(own) = progress.iter().position(|&(server, _)| server == self.config.id)
        {
            self.advance_match_index(own, index, out);
        }
        if self.writes.has_batch && self.writes.under_way.is_empty() {
            self.persist(out);
        }
        let Role::Leader { progress } = &self.role else { return };
        for (position, (_, known)) in progress.clone().iter().enumerate() {
            if known.next_index <= self.last_to_send() {
                self.send_unless_probing(position, out);
            }
        }
    }

    /// Returns true if this server, when it leads, is in its own `progress` list and counts itself only through that.
    pub(in crate::protocols::raft) fn has_own_match_index(&self) -> bool {
        #[cfg(splitbrain_unstable)]
        if self.config.parallel_write && self.obeys(Rule::OwnEntryDurable) {
            return true;
        }
        self.is_only_member()
    }

    /// Lets a leader's own `match_index` catch up if no write will raise it, as after an election.
    pub(in crate::protocols::raft) fn confirm_own_log(
        &mut self,
        match_index: Index,
        out: &mut impl Outbox<Self>,
    ) {
        if match_index < self.persistent.log.last_index()
            && self.writes.under_way.is_empty()
            && !self.writes.has_batch
        {
            self.track_write(out);
        }
    }

    /// Returns the index of the last entry that a leader may send. Unless it writes in parallel, the write must come first.
    pub(in crate::protocols::raft) fn last_to_send(&self) -> Index {
        if self.writes.has_batch && !self.config.writes_in_parallel() {
            self.writes.under_way.back().copied().unwrap_or(0)
        } else {
            self.persistent.log.last_index()
        }
    }

    /// Sends the waiting entries to a follower that has acknowledged all others, so that it need not wait for the leader's disk.
    pub(in crate::protocols::raft) fn send_if_idle(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &self.role else { return };
        let known = progress[position].1;
        if known.match_index + 1 == known.next_index && known.next_index <= self.last_to_send() {
            self.send_unless_probing(position, out);
        }
    }

    /// Sends a follower's answer to AppendEntries. While a batch waits for its write, the acknowledgements wait too, and merge into one.
    pub(in crate::protocols::raft) fn send_answer(
        &mut self,
        leader: NodeId,
        answer: Message<C>,
        out: &mut impl Outbox<Self>,
    ) {
        let waits = self.writes.has_batch;
        #[cfg(splitbrain_unstable)]
        let waits = waits && self.obeys(Rule::BatchAnswerDurable);
        let (true, &Message::AppendReply { outcome: Appended::Match(index), round, .. }) = (waits, &answer)
        else {
            return out.send(leader, answer);
        };
        match &mut self.writes.answer {
            Some((_, Message::AppendReply { outcome: Appended::Match(upto), round: latest, .. })) => {
                (*upto, *latest) = (index.max(*upto), round.max(*latest));
            }
            none => *none = Some((leader, answer)),
        }
    }
}
