//! Log compaction (§7): a snapshot of the state machine replaces the first part of the log.
//!
//! Every server compacts its own log independently. Its host takes the snapshot and says up to which index it
//! goes. The server then drops the entries up to that index, which are committed and applied. If a follower
//! needs entries that its leader has dropped, the leader sends the snapshot instead (Figure 13), whole or in
//! chunks. It sends the next chunk only after the answer to the one before. The module `resending` decides when
//! an unanswered chunk is sent again.
//!
//! A parameter `position` is the index of a follower in the leader's `progress` list.

use super::host::Output;
use super::log::{Command, Index, Log, MAX_INDEX, Term};
use super::members::{Members, if_changed};
use super::message::{Message, Received};
use super::node::Raft;
use super::note::Note;
use super::rules::Rule;
use super::view::{Progress, Receiving, Role, Sending};
use crate::base::bytes::Bytes;
use crate::node::{NodeId, Outbox};
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// A snapshot: the state machine after all entries up to an index, and the facts that the log still needs
/// about the last of these entries.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Snapshot {
    /// The index of the last entry that it includes.
    pub index: Index,
    /// The term of that entry.
    pub term: Term,
    /// The chain hash of the log up to that entry.
    pub chain: u64,
    /// The members after that entry; none if the cluster still has its first ones.
    #[serde(serialize_with = "if_changed")]
    pub members: Option<Rc<Members>>,
    /// The state machine, in the host's own encoding.
    pub data: Bytes,
}

/// A snapshot that is arriving in chunks. It is not saved: after a crash of the follower the leader starts
/// again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct IncomingSnapshot {
    from: NodeId,
    index: Index,
    chain: u64,
    members: Option<Rc<Members>>,
    data: Rc<Vec<u8>>,
}

impl IncomingSnapshot {
    /// Returns the snapshot's index and the number of bytes that have arrived.
    pub(super) fn progress(&self) -> Receiving {
        Receiving { index: self.index, bytes: self.data.len() as u64 }
    }

    /// Returns true if the snapshot has a change of members that leaves this server out.
    pub(super) fn excludes(&self, server: NodeId) -> bool {
        self.members.as_ref().is_some_and(|members| !members.contains(server))
    }
}

/// A snapshot that a leader is sending to one follower.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct OutgoingSnapshot {
    pub(super) to: NodeId,
    pub(super) snapshot: Rc<Snapshot>,
    /// The round in which the last chunk was sent.
    pub(super) round: u64,
    /// The number of heartbeats since then.
    pub(super) heartbeats: u32,
}

/// Snapshots that the host takes.
impl<C: Command> Raft<C> {
    /// Handles a snapshot that the host has taken after `index`. The server ignores it if it goes beyond the
    /// applied entries, or if the current snapshot is at least as recent.
    pub(super) fn take_snapshot(&mut self, index: Index, data: Bytes, out: &mut impl Outbox<Self>) {
        let log = &self.persistent.log;
        // The log's base is the last entry that the current snapshot replaces.
        if index <= log.base_index() {
            return out.note(Note::SnapshotOutdated);
        }

        // With this rule off, the server wrongly drops its whole log, although the snapshot ends at `index`.
        let upto = if self.obeys(Rule::SnapshotOnlyApplied) { index } else { log.last_index() };
        let (Some(term), Some(chain)) = (log.term_at(upto), log.chain_at(upto)) else {
            return out.note(Note::SnapshotOfUnapplied);
        };
        if upto > self.last_applied && self.obeys(Rule::SnapshotOnlyApplied) {
            return out.note(Note::SnapshotOfUnapplied);
        }

        let members = log.members_at(upto).cloned();
        // `cond_install_snapshot` uses this to refuse snapshots that the host's state has passed.
        self.host_applied = index;
        self.persistent.log.compact(upto);
        self.replace_snapshot(Snapshot { index: upto, term, chain, members, data }, out);
    }

    /// Sends the host `Output::CondInstall`, which says whether it may still install a snapshot that waits in
    /// its queue. The 2020 and 2021 editions of MIT's course have this call (`CondInstallSnapshot`). This
    /// server hands out snapshots in order, so the answer is yes, unless the host has since taken a snapshot
    /// at that index or a later one.
    pub(super) fn cond_install_snapshot(&self, term: Term, index: Index, out: &mut impl Outbox<Self>) {
        let log = &self.persistent.log;
        // True if the snapshot is this server's current one, which ends at the log's base, or an older one.
        let handed_out = index < log.base_index() || (index, term) == (log.base_index(), log.base_term());
        out.output(Output::CondInstall { index, install: handed_out && index > self.host_applied });
    }

    /// Stores a new snapshot after the log has been shortened to match it. Both are saved in one write
    /// (Figure 13).
    fn replace_snapshot(&mut self, snapshot: Snapshot, out: &mut impl Outbox<Self>) {
        self.commit_index = self.commit_index.max(snapshot.index);
        self.last_applied = self.last_applied.max(snapshot.index);
        self.persistent.snapshot = Some(Rc::new(snapshot));

        if self.obeys(Rule::SnapshotWithState) {
            self.persist_or_batch(out);
        } else {
            self.persist(out);
            self.persist_snapshot_separately(out);
        }
    }
}

/// The leader's side of sending a snapshot.
impl<C: Command> Raft<C> {
    /// Sends the next chunk of a snapshot to a follower that needs entries that the log no longer has. A
    /// transfer continues with the snapshot with which it began, even if this server has taken a newer one
    /// since.
    pub(super) fn send_snapshot(&mut self, position: usize, out: &mut impl Outbox<Self>) {
        let max_bytes = self.max_message_bytes();
        let (Role::Leader { progress }, Some(latest)) = (&mut self.role, &self.persistent.snapshot) else {
            return;
        };
        let (follower, Progress { sending, .. }) = progress[position];

        // If no byte has arrived yet, the latest snapshot replaces the one with which the transfer began.
        let begun = self.outgoing_snapshots.iter().find(|outgoing| outgoing.to == follower);
        let (snapshot, offset) = match (sending, begun) {
            (Sending::Installing { offset }, Some(begun)) if offset > 0 => (begun.snapshot.clone(), offset),
            _ => (latest.clone(), 0),
        };
        let outgoing =
            OutgoingSnapshot { to: follower, snapshot: snapshot.clone(), round: self.round, heartbeats: 0 };
        self.outgoing_snapshots.retain(|earlier| earlier.to != follower);
        self.outgoing_snapshots.push(outgoing);
        if sending != (Sending::Installing { offset }) {
            Rc::make_mut(progress)[position].1.sending = Sending::Installing { offset };
        }

        let len = snapshot.data.len();
        // Without either limit, the snapshot is sent whole.
        let chosen_size = self.config.snapshot_chunk.map(|size| u64::from(size.max(1)));
        let chunk_size = chosen_size.into_iter().chain(max_bytes).fold(len, u64::min);
        let end = offset.saturating_add(chunk_size).min(len);
        out.send(
            follower,
            Message::InstallSnapshot {
                term: self.persistent.current_term,
                last_included_index: snapshot.index,
                last_included_term: snapshot.term,
                last_included_chain: snapshot.chain,
                members: snapshot.members.clone(),
                offset,
                data: snapshot.data.slice(offset, end),
                done: end == len,
                round: self.round,
            },
        );
    }

    /// Handles a reply to InstallSnapshot: records that the follower has installed the snapshot, or continues
    /// with the next chunk. `last_included_index`, the byte `offset` and `round`, the number of the heartbeat
    /// round, are repeated from the request.
    pub(super) fn handle_snapshot_reply(
        &mut self,
        follower: NodeId,
        term: Term,
        (last_included_index, offset): (Index, u64),
        outcome: Received,
        round: u64,
        out: &mut impl Outbox<Self>,
    ) {
        if term != self.persistent.current_term && self.obeys(Rule::StaleRepliesIgnored) {
            return out.note(Note::SnapshotReplyOfOtherTerm);
        }
        let Role::Leader { progress } = &mut self.role else {
            return out.note(Note::SnapshotReplyAfterLeading);
        };
        let Some(position) = progress.iter().position(|&(peer, _)| peer == follower) else {
            return out.note(Note::SnapshotReplyFromStranger);
        };

        match outcome {
            // The follower holds the leader's log up to this index, even if the leader has sent more since
            // (§7).
            Received::Installed => self.advance_match_index(position, last_included_index, out),
            // The follower has the first `held` bytes. The reply counts only if it is about the snapshot and
            // the chunk that were sent last.
            Received::Upto(held) => {
                let sent = self.outgoing_snapshots.iter().find(|outgoing| outgoing.to == follower);
                let is_same_snapshot = sent.is_some_and(|OutgoingSnapshot { snapshot, .. }| {
                    snapshot.index == last_included_index && held <= snapshot.data.len()
                });
                let is_last_chunk_sent = progress[position].1.sending == Sending::Installing { offset };
                if !is_same_snapshot || !is_last_chunk_sent {
                    return out.note(Note::SnapshotReplySettled);
                }
                // If the follower has made no progress, the chunk is sent again after its timeout. An
                // immediate answer to each answer could go on for ever.
                if held != offset {
                    Rc::make_mut(progress)[position].1.sending = Sending::Installing { offset: held };
                    self.send_snapshot(position, out);
                }
            }
            Received::Stale => return out.note(Note::SnapshotReplyOfOtherTerm),
        }

        // The reply shows that the follower accepts this leader, so it counts for reads, leases and the
        // quorum check.
        self.record_round_reply(follower, round, out);
    }
}

/// The arguments of InstallSnapshot (Figure 13). [`Message::InstallSnapshot`] describes the fields.
pub(super) struct InstallSnapshotArgs {
    pub(super) term: Term,
    pub(super) last_included_index: Index,
    pub(super) last_included_term: Term,
    pub(super) last_included_chain: u64,
    pub(super) members: Option<Rc<Members>>,
    pub(super) offset: u64,
    pub(super) data: Bytes,
    pub(super) done: bool,
    pub(super) round: u64,
}

/// The follower's side of receiving a snapshot.
impl<C: Command> Raft<C> {
    /// Handles an InstallSnapshot request. The numbers are the steps of the "Receiver implementation" in
    /// Figure 13. `term_changed` is true if this server has just adopted the leader's term and has not saved
    /// it.
    pub(super) fn handle_install_snapshot(
        &mut self,
        leader: NodeId,
        chunk: &InstallSnapshotArgs,
        term_changed: bool,
        out: &mut impl Outbox<Self>,
    ) {
        // 1. Refuse a request of an earlier term.
        if chunk.term < self.persistent.current_term && self.obeys(Rule::StaleRequestsRefused) {
            out.note(Note::SnapshotRefusedStaleTerm);
            return self.reply_to_snapshot(leader, chunk, Received::Stale, out);
        }

        if term_changed {
            self.persist(out);
        }
        // In a correct run no leader gets here: it takes two leaders in one term, or a leader that did not
        // step down for a later term.
        if let Role::Leader { .. } = self.role {
            return out.note(Note::EntriesFromSecondLeader);
        }
        self.accept_leader(leader, out);

        // An index above `MAX_INDEX` could overflow when entries are added after it.
        let index = chunk.last_included_index;
        if index > MAX_INDEX {
            return out.note(Note::SnapshotBeyondCounting);
        }
        // The follower knows already that these entries are committed, so the snapshot is old or arrived
        // twice.
        if index <= self.commit_index && self.obeys(Rule::SnapshotMonotone) {
            out.note(Note::SnapshotAlreadyHeld);
            return self.reply_to_snapshot(leader, chunk, Received::Installed, out);
        }

        // 2. to 4. Write the chunk at its offset, and wait for more unless it is the last one.
        let is_written = self.write_chunk(leader, chunk, out);
        if !is_written || !chunk.done {
            let bytes = self.incoming_snapshot.as_ref().map_or(0, |incoming| incoming.progress().bytes);
            return self.reply_to_snapshot(leader, chunk, Received::Upto(bytes), out);
        }

        // 5. to 7. Save the snapshot, and discard the entries that it replaces.
        let complete = self.incoming_snapshot.take();
        let data = complete.map_or_else(Bytes::default, |incoming| Bytes::new(&incoming.data));
        let snapshot = Snapshot {
            index,
            term: chunk.last_included_term,
            chain: chunk.last_included_chain,
            members: chunk.members.clone(),
            data: data.clone(),
        };
        self.install_snapshot(snapshot, out);
        self.reply_to_snapshot(leader, chunk, Received::Installed, out);

        // 8. Reset the state machine, which the host has.
        out.output(Output::Snapshot { index, term: chunk.last_included_term, data });
    }

    /// Sends the result of an InstallSnapshot request to the leader.
    fn reply_to_snapshot(
        &mut self,
        leader: NodeId,
        chunk: &InstallSnapshotArgs,
        outcome: Received,
        out: &mut impl Outbox<Self>,
    ) {
        // The leader counts this reply as an acknowledgement, so with `batching` the write must begin now.
        if outcome == Received::Installed && self.writes.has_batch {
            self.persist(out);
        }
        out.send(
            leader,
            Message::SnapshotReply {
                term: self.persistent.current_term,
                last_included_index: chunk.last_included_index,
                offset: chunk.offset,
                outcome,
                round: chunk.round,
            },
        );
    }

    /// Adds a chunk from the leader `from` to the snapshot that is arriving, or begins a new snapshot
    /// (Figure 13). Returns true if the chunk was added. If it does not start where the received bytes end,
    /// it is dropped, and the reply tells the leader where to continue.
    fn write_chunk(
        &mut self,
        from: NodeId,
        chunk: &InstallSnapshotArgs,
        out: &mut impl Outbox<Self>,
    ) -> bool {
        let &InstallSnapshotArgs { last_included_index: index, last_included_chain: chain, .. } = chunk;
        // True if the chunks received so far belong to the same snapshot from the same leader.
        let same = |known: &IncomingSnapshot| (known.from, known.index, known.chain) == (from, index, chain);
        let incoming = match &mut self.incoming_snapshot {
            Some(known) if same(known) => known,
            other => {
                let members = chunk.members.clone();
                other.insert(IncomingSnapshot { from, index, chain, members, data: Rc::default() })
            }
        };

        if chunk.offset != incoming.data.len() as u64 && self.config.rules.obeys(Rule::ChunkAtItsOffset) {
            out.note(Note::ChunkOutOfPlace);
            return false;
        }
        Rc::make_mut(&mut incoming.data).extend_from_slice(chunk.data.as_slice());
        true
    }

    /// Makes a fully received snapshot this follower's own, and saves it. If the log holds the snapshot's
    /// last entry, the entries after it stay; otherwise the whole log is discarded (Figure 13). They must
    /// stay because the follower may have acknowledged them, and the leader may have counted them towards a
    /// majority.
    fn install_snapshot(&mut self, snapshot: Snapshot, out: &mut impl Outbox<Self>) {
        let members = self.members_after_snapshot(&snapshot);
        let log = &mut self.persistent.log;
        let has_last_entry = log.term_at(snapshot.index) == Some(snapshot.term);
        if has_last_entry && self.config.rules.obeys(Rule::KeepTailAfterSnapshot) {
            log.compact(snapshot.index);
        } else {
            *log = Log::starting_after(snapshot.index, snapshot.term, snapshot.chain).with_members(members);
        }
        // The cluster's members come from the log, which has just changed.
        self.update_members();

        self.commit_index = snapshot.index;
        self.last_applied = snapshot.index;
        self.replace_snapshot(snapshot, out);
    }

    /// Returns the members with which a log begins anew after this snapshot; none for those that the cluster
    /// began with.
    fn members_after_snapshot(&self, snapshot: &Snapshot) -> Option<Rc<Members>> {
        let log = &self.persistent.log;
        // With this rule off, a change that was never committed outlives the entry that made it.
        if !self.obeys(Rule::MembersAfterSnapshot) && log.members() != log.members_at(self.commit_index) {
            return log.members().cloned();
        }
        snapshot.members.clone().filter(|_| self.obeys(Rule::MembersInSnapshot))
    }
}
