//! Builds a guest's view from its answers to `GetState`, from its messages, and from the fields of its
//! memory.

use super::WasmGuest;
use super::record::{Record, report};
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Entry, Index, Log, Term};
use crate::protocols::raft::message::{Call, RpcKind};
use crate::protocols::raft::snapshot::Snapshot;
use crate::protocols::raft::view::{Progress, Role, Sending, Vote};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl RpcKind {
    /// Returns true if such a message answers a call.
    pub fn is_reply(self) -> bool {
        use RpcKind::{Acknowledgement, Refusal, RefusedVote, Reply, SnapshotReply, Vote};
        matches!(self, Vote | RefusedVote | Acknowledgement | Refusal | SnapshotReply | Reply)
    }

    /// Returns true if only a leader sends such a message.
    fn is_from_leader(self) -> bool {
        matches!(self, RpcKind::Heartbeat | RpcKind::Entries | RpcKind::Snapshot)
    }
}

impl<C: Command> WasmGuest<C> {
    /// Updates the leader and the votes in the view from a message that arrived.
    pub(super) fn update_view_on_receive(&mut self, from: NodeId, call: &Call) {
        if call.kind.is_from_leader() && call.term >= self.view.current_term {
            self.view.leader = Some(from);
            if !matches!(self.view.role, Role::Leader { .. }) {
                self.view.role = Role::Follower;
            }
        }
        let answer = match call.kind {
            RpcKind::Vote => Vote::Granted,
            RpcKind::RefusedVote => Vote::Refused,
            _ => return,
        };
        // A vote counts only if it answers a call made since the last boot.
        if let Role::Candidate { votes } = &mut self.view.role
            && call.caller == self.boot_id
            && let Some((_, vote)) = Rc::make_mut(votes).iter_mut().find(|(voter, _)| *voter == from)
        {
            *vote = answer;
        }
    }

    /// Updates the view from a call that the guest sends. A request for a vote shows that it is a candidate.
    pub(super) fn update_view_on_send(&mut self, to: NodeId, call: &Call) {
        if call.kind != RpcKind::VoteRequest || matches!(self.view.role, Role::Leader { .. }) {
            return;
        }
        if !matches!(self.view.role, Role::Candidate { .. }) {
            let votes = Rc::new(Vec::from([(self.id, Vote::Granted)]));
            self.view.role = Role::Candidate { votes };
            self.view.leader = None;
        }
        if let Role::Candidate { votes } = &mut self.view.role
            && !votes.iter().any(|(voter, _)| *voter == to)
        {
            Rc::make_mut(votes).push((to, Vote::Asked));
        }
    }

    /// Updates the view from a record about the guest's state, its log, or a delivered command or snapshot.
    /// Ignores other records.
    pub(super) fn update_view(&mut self, record: &Record) {
        match record.op {
            report::STATE => self.update_state(record),
            report::LOG => self.update_log(record),
            // The guest delivered the command in the data at the index `a`. `view.delivered` lists such
            // commands, without terms.
            report::APPLIED => {
                let index = record.a.unsigned_abs();
                let delivered = self.view.delivered.get_or_insert_default();
                // A command out of order is not added, so `last_applied` then differs from the end of
                // `delivered`.
                if index == delivered.last_index() + 1
                    && let Some(command) = C::of_text(&record.data.text())
                {
                    let log = &mut self.view.log;
                    // If the guest's own log cannot be read from its memory, the view shows the delivered
                    // commands in its place.
                    if !self.is_log_readable && log.last_index() + 1 == index {
                        log.push(Entry::of(self.view.current_term, command.clone()));
                    }
                    delivered.push(Entry::of(Term(0), command));
                }
                self.mark_applied(index);
            }
            // The guest delivered a snapshot, so the list of delivered commands begins again after the
            // snapshot's index.
            report::INSTALLED => {
                if let Some(snapshot) = super::decode_snapshot(&record.data) {
                    self.view.delivered = Some(Log::starting_after(snapshot.index, Term(0), 0));
                    self.mark_applied(snapshot.index);
                    self.view.snapshot = Some(Rc::new(snapshot));
                }
            }
            _ => {}
        }
    }

    /// Records that the entries up to `index` are applied, and so committed.
    fn mark_applied(&mut self, index: Index) {
        self.view.last_applied = index;
        self.view.commit_index = self.view.commit_index.max(index);
    }

    /// Puts a snapshot that the host gives to the guest into the view, and drops the delivered commands that
    /// the previous snapshot covers. Later commands stay, so that checkers also see those that were delivered
    /// in the same step.
    pub(super) fn compact(&mut self, snapshot: Snapshot) {
        if let (Some(delivered), Some(last)) = (&mut self.view.delivered, &self.view.snapshot) {
            delivered.compact(last.index);
        }
        self.view.snapshot = Some(Rc::new(snapshot));
    }

    /// Updates the term, role, vote and indexes in the view from a `STATE` record. Its `a` is the term, its
    /// `b` is 1 if the guest leads, and its data has a line `name=value` for each field that could be read
    /// from the guest's memory.
    fn update_state(&mut self, record: &Record) {
        let term = Term(record.a.unsigned_abs());
        if term != self.view.current_term {
            self.view.current_term = term;
            self.view.role = Role::Follower;
            self.view.voted_for = None;
            self.view.leader = None;
        }
        let text = record.data.text();
        // Returns the value in the record's line `name=value`; none if the guest has not reported that field.
        let value = |name: &str| text.lines().find_map(|line| line.strip_prefix(name)?.strip_prefix('='));
        // Returns a field that holds one log index for each server; empty if the guest has not reported it.
        let list = |name: &str| -> Vec<Index> {
            value(name)
                .into_iter()
                .flat_map(|all| all.split(','))
                .filter_map(|one| one.parse().ok())
                .collect()
        };
        self.view.voted_for = value("vote").and_then(|vote| vote.parse().ok()).map(NodeId);
        // A number that is no server's id stands for "no vote".
        self.view.voted_for = self.view.voted_for.filter(|vote| self.peers.contains(vote));
        if let Some(commit) = value("commit").and_then(|index| index.parse().ok()) {
            self.view.commit_index = commit;
        }
        // A service's own code takes the deliveries, so only its Raft's field tells how far they are.
        if let Some(applied) =
            value("applied").and_then(|index| index.parse().ok()).filter(|_| self.options.service)
        {
            self.view.last_applied = applied;
        }
        let leads = record.b == 1;
        if leads {
            // The guest's `nextIndex` and `matchIndex` (Figure 2).
            let (next, matched) = (list("next"), list("match"));
            let progress = self.peers.iter().map(|&peer| {
                // Returns this peer's index from such a list; 0 if the list has none.
                let at = |all: &[Index]| all.get(peer.index()).copied().unwrap_or_default();
                let known = Progress {
                    next_index: at(&next),
                    match_index: at(&matched),
                    sending: Sending::Replicating,
                };
                (peer, known)
            });
            let progress = Rc::new(progress.collect::<Vec<_>>());
            self.view.role = Role::Leader { progress };
            self.view.leader = Some(self.id);
        } else if matches!(self.view.role, Role::Leader { .. }) {
            self.view.role = Role::Follower;
            self.view.leader = None;
        }
    }

    /// Updates the log in the view from a `LOG` record: replaces the entries from index `a` on, and drops
    /// those up to index `b`. If `a` is 0, the guest's log cannot be read, and the view shows the delivered
    /// commands instead.
    fn update_log(&mut self, record: &Record) {
        let (first, base) = (record.a.unsigned_abs(), record.b.unsigned_abs());
        self.is_log_readable = first > 0;
        let log = &mut self.view.log;
        if first == 0 {
            *log = self.view.delivered.clone().unwrap_or_default();
            return;
        }
        // If the new entries do not connect to the view's log, it begins again just before them, with an
        // unknown term and hash.
        if (log.base_index()..=log.last_index()).contains(&(first - 1)) {
            log.truncate(first - 1);
        } else {
            *log = Log::starting_after(first - 1, Term(0), 0);
        }
        // Each entry is its term in eight bytes, the length of its command in four bytes, and the command.
        let mut rest = record.data.as_slice();
        while let Some((term, tail)) = rest.split_first_chunk()
            && let Some((length, tail)) = tail.split_first_chunk()
            && let Some((text, tail)) = tail.split_at_checked(u32::from_le_bytes(*length) as usize)
        {
            let Some(command) = C::of_text(&String::from_utf8_lossy(text)) else { return };
            log.push(Entry::of(Term(u64::from_le_bytes(*term)), command));
            rest = tail;
        }
        if base > log.base_index() && base <= log.last_index() {
            log.compact(base);
        }
    }
}
