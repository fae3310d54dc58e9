//! Two ways to wait less for the disk (dissertation §10.2). Both need to know when a write is done: the timer
//! `Saved` says so.
//!
//! With `batching`, a server has one write of entries under way at a time. Entries that arrive meanwhile go
//! into the log at once, and form a *batch* that shares the next write. A leader then sends them in one
//! message, and a follower acknowledges them in one. No timer delays a batch, so an idle server is as quick
//! as without the setting. A new term, a vote and a leader's snapshot are rare, and are never delayed.
//!
//! With `parallel_write`, a leader sends entries while it writes them. A follower's reply then says nothing
//! about the leader's disk, so the leader has a `match_index` for itself, which rises when its write is done
//! (dissertation §10.2.1).

use crate::base::time::Span;
use crate::node::{NodeId, Outbox};
use crate::protocols::raft::host::Timer;
use crate::protocols::raft::log::{Command, Index, Term};
use crate::protocols::raft::message::{Appended, Message};
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::note::Note;
use crate::protocols::raft::replication::AppendEntriesArgs;
use crate::protocols::raft::rules::Rule;
use crate::protocols::raft::view::Role;
use alloc::collections::VecDeque;

/// The writes that a server waits for. It stays empty while both settings are off.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(in crate::protocols::raft) struct Writes {
    /// The last log index in each write that is under way, oldest first.
    under_way: VecDeque<Index>,
    /// True if the log has changed since the latest write began.
    pub(in crate::protocols::raft) has_batch: bool,
    /// On a follower: the acknowledgement that waits for the write of the batch.
    delayed_reply: Option<DelayedReply>,
}

/// One successful reply to all AppendEntries requests of a batch.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct DelayedReply {
    leader: NodeId,
    term: Term,
    /// The `prev_log_index` of the first request.
    prev_log_index: Index,
    /// The highest last index of the requests.
    match_index: Index,
    /// The latest round of the requests.
    round: u64,
}

impl Writes {
    /// Records that the whole log, which ends at `last_index`, is durable. An older write may have held a
    /// longer log, whose end was removed since. Its timer must not count for new entries at those indexes.
    pub(in crate::protocols::raft) fn mark_all_durable(&mut self, last_index: Index) {
        for index in &mut self.under_way {
            *index = last_index;
        }
    }
}

/// The beginning and the end of a write.
impl<C: Command> Raft<C> {
    /// Returns true if a change of the log must join the batch, because a write is under way.
    pub(in crate::protocols::raft) fn must_batch(&self) -> bool {
        self.config.batching && !self.writes.under_way.is_empty()
    }

    /// Returns true if this server needs to know when its writes are done.
    pub(in crate::protocols::raft) fn tracks_writes(&self) -> bool {
        self.config.batching || (self.config.parallel_write && self.leads().is_some())
    }

    /// Records that the whole state has been given to the disk, and asks to be told when it is durable. The
    /// delayed reply is sent now, because the host holds it back until the write is done.
    pub(in crate::protocols::raft) fn track_write(&mut self, out: &mut impl Outbox<Self>) {
        self.writes.under_way.push_back(self.persistent.log.last_index());
        self.writes.has_batch = false;
        out.set_timer(Timer::Saved, (Span::ZERO, Span::ZERO));

        let Some(reply) = self.writes.delayed_reply.take() else { return };
        let DelayedReply { leader, term, prev_log_index, match_index, round } = reply;
        // The leader of a later term may have replaced the entries before they were ever written.
        if term == self.persistent.current_term {
            let outcome = Appended::Match(match_index);
            out.send(leader, Message::AppendReply { term, prev_log_index, outcome, round });
        }
    }

    /// Handles the end of the oldest write: a leader counts its own copy, and the next batch is saved and
    /// sent.
    pub(in crate::protocols::raft) fn handle_write_done(&mut self, out: &mut impl Outbox<Self>) {
        let Some(durable_index) = self.writes.under_way.pop_front() else {
            return out.note(Note::TimerOutOfPlace);
        };

        if let Role::Leader { progress } = &self.role
            && let Some(own_position) = progress.iter().position(|&(server, _)| server == self.config.id)
        {
            self.advance_match_index(own_position, durable_index, out);
        }

        if self.writes.has_batch && self.writes.under_way.is_empty() {
            self.persist(out);
        }

        let Role::Leader { progress } = &self.role else { return };
        let progress = progress.clone();
        for (position, (_, follower)) in progress.iter().enumerate() {
            if follower.next_index <= self.last_index_to_send() {
                self.send_unless_probing(position, out);
            }
        }
    }
}

/// The leader's side.
impl<C: Command> Raft<C> {
    /// Sets the timer of a write if no write is under way or waiting, as after an election. Otherwise nothing
    /// would raise the leader's own `match_index`.
    pub(in crate::protocols::raft) fn ensure_write_is_tracked(&mut self, out: &mut impl Outbox<Self>) {
        if self.writes.under_way.is_empty() && !self.writes.has_batch {
            self.track_write(out);
        }
    }

    /// Returns the index of the last entry that a leader may send. Unless it writes in parallel, the write of
    /// an entry must begin first.
    pub(in crate::protocols::raft) fn last_index_to_send(&self) -> Index {
        if self.writes.has_batch && !self.config.parallel_write {
            self.writes.under_way.back().copied().unwrap_or(0)
        } else {
            self.persistent.log.last_index()
        }
    }

    /// Sends the waiting entries to a follower that has acknowledged all others, so that it need not wait for
    /// the leader's disk. `position` is the follower's index in the leader's `progress` list.
    pub(in crate::protocols::raft) fn send_batch_if_idle(
        &mut self,
        position: usize,
        out: &mut impl Outbox<Self>,
    ) {
        let Role::Leader { progress } = &self.role else { return };
        let (_, follower) = progress[position];

        let is_idle = follower.match_index + 1 == follower.next_index;
        if is_idle && follower.next_index <= self.last_index_to_send() {
            self.send_unless_probing(position, out);
        }
    }
}

/// The follower's side.
impl<C: Command> Raft<C> {
    /// Returns true if a successful reply to AppendEntries must wait, because a batch waits for its write.
    pub(in crate::protocols::raft) fn must_delay_reply(&self) -> bool {
        self.writes.has_batch && self.obeys(Rule::BatchAnswerDurable)
    }

    /// Keeps the successful reply to `request` until the write of the batch begins. All such replies merge
    /// into one.
    pub(in crate::protocols::raft) fn delay_reply(
        &mut self,
        leader: NodeId,
        request: &AppendEntriesArgs<C>,
        match_index: Index,
    ) {
        let &AppendEntriesArgs { prev_log_index, round, .. } = request;
        let term = self.persistent.current_term;
        let new = DelayedReply { leader, term, prev_log_index, match_index, round };

        let merged = self.writes.delayed_reply.get_or_insert(new);
        merged.match_index = merged.match_index.max(match_index);
        merged.round = merged.round.max(round);
    }
}
