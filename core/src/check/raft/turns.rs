//! Checks of one turn, that is, of what a server does in answer to one input: how its role changes (Figure
//! 4), why its election timer restarts, whether it may give a vote, remove entries or commit, and that old
//! messages change nothing (§5.1).

use super::super::{Property, Server, Verdicts};
use super::past::Past;
use super::promises::Promises;
use super::{Disks, leads, logs};
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Term};
use crate::protocols::raft::members::Members;
use crate::protocols::raft::message::Message;
use crate::protocols::raft::view::{Role, View};
use alloc::format;
use alloc::string::String;

/// The cause of a turn.
#[derive(Debug)]
pub enum Cause<'a, C: Command> {
    /// A message arrived.
    Received(NodeId, &'a Message<C>),
    /// Its election timer ran out.
    ElectionTimer,
    /// As a leader, it checked whether a majority still answers it (dissertation §6.2).
    QuorumTimer,
    /// Another input.
    Other,
}

impl<C: Command> Clone for Cause<'_, C> {
    fn clone(&self) -> Self {
        *self
    }
}

impl<C: Command> Copy for Cause<'_, C> {}

/// One step of one server, which is running after it.
#[derive(Debug)]
pub struct Turn<'a, C: Command> {
    /// The server.
    pub server: NodeId,
    /// The cause of the step.
    pub cause: Cause<'a, C>,
    /// Its view before; none if it booted.
    pub before: Option<&'a View<C>>,
    /// Its view after.
    pub after: &'a View<C>,
    /// True if the server started its election timer.
    pub timer_reset: bool,
    /// True if the server voted for the sender of the message.
    pub granted: bool,
}

/// The checker of one turn: it holds the turn, what the checks need to know besides, and the verdicts to
/// which they report.
pub(super) struct TurnChecker<'a, 'b, C: Command> {
    pub(super) turn: &'b Turn<'a, C>,
    /// The longest log that any server has applied.
    pub(super) past: &'b Past<C>,
    /// True if the server has started its election timer for the first time since it booted.
    pub(super) fresh: bool,
    /// True if leaders hold leases, so that a server may ignore a request for its vote. It may also do so
    /// once members have changed (§6).
    pub(super) leases: bool,
    pub(super) verdicts: &'b mut Verdicts,
}

impl<C: Command> TurnChecker<'_, '_, C> {
    /// Runs all checks of this turn that need no other server's disk, and records their violations in
    /// `verdicts`.
    pub(super) fn check(&mut self, promises: &Promises, members: &Members) {
        self.check_role_change(promises, members);
        self.check_adopts_later_term(members);
        self.check_election_timer();
        self.check_granted_vote();
        let Some(before) = self.turn.before else { return };
        // The other checks are about changes of the view. Comparing addresses first saves comparing a view
        // with itself.
        if !core::ptr::eq(before, self.turn.after) && before != self.turn.after {
            self.check_stale_message(before);
            self.check_truncation(before);
            self.check_commits_own_term(before);
        }
    }

    /// Reports a violation by the server of this turn. `why` continues a sentence that begins with the
    /// server's name.
    fn broken(&mut self, property: Property, why: impl FnOnce() -> String) {
        let server = self.turn.server;
        self.verdicts.broken(property, &[server], || format!("{} {}.", Server(server), why()));
    }

    fn message_term(&self) -> Option<Term> {
        if let Cause::Received(_, message) = self.turn.cause { Some(message.term()) } else { None }
    }

    /// Returns true if the message is from the leader of the server's own term.
    fn hears_leader(&self) -> bool {
        match self.turn.cause {
            Cause::Received(_, message) => {
                is_sent_by_leader(message) && message.term() == self.turn.after.current_term
            }
            _ => false,
        }
    }

    /// Checks the change of role and term against Figure 4, and that the server does not change its vote
    /// within a term. A server's term rises to the term in a message, or by one if the server stands for
    /// election.
    fn check_role_change(&mut self, promises: &Promises, members: &Members) {
        let Turn { before, after, server, .. } = *self.turn;
        let Some(before) = before else {
            if !matches!(after.role, Role::Follower) {
                self.broken(Property::RoleChanges, || "did not boot as a follower".into());
            }
            return;
        };
        let (old_term, new_term) = (before.current_term, after.current_term);
        let highest_known_term = self.message_term().map_or(old_term, |term| term.max(old_term));
        let starts_election =
            new_term.0 == highest_known_term.0.saturating_add(1) && after.voted_for == Some(server);
        let has_message_term = self.message_term() == Some(new_term);
        let allowed = match (&before.role, &after.role) {
            (Role::Follower, Role::Follower) => new_term == old_term || has_message_term,
            (Role::Follower, Role::Candidate { .. }) => starts_election,
            (Role::Candidate { .. }, Role::Candidate { .. }) => new_term == old_term || starts_election,
            (Role::Candidate { .. }, Role::Follower) => {
                has_message_term && (new_term > old_term || self.hears_leader())
            }
            (Role::Candidate { .. }, Role::Leader { .. }) => {
                new_term == old_term && promises.elect(server, new_term, members)
            }
            (Role::Leader { .. }, Role::Leader { .. }) => new_term == old_term,
            // A leader steps down within its term only if no majority answers it, or if it was removed from
            // the cluster.
            (Role::Leader { .. }, Role::Follower) if new_term == old_term => {
                matches!(self.turn.cause, Cause::QuorumTimer) || is_removed(server, after)
            }
            (Role::Leader { .. }, Role::Follower) => has_message_term && new_term > old_term,
            // The take-over message of a later leader can overtake that leader's heartbeat. The server then
            // steps down and stands for election in the same turn.
            (Role::Leader { .. }, Role::Candidate { .. }) => {
                starts_election
                    && highest_known_term > old_term
                    && matches!(self.turn.cause, Cause::Received(_, Message::TimeoutNow { .. }))
            }
            _ => false,
        };
        if !allowed {
            self.broken(Property::RoleChanges, || {
                if matches!(before.role, Role::Candidate { .. }) && leads(after) && new_term == old_term {
                    return format!(
                        "leads term {new_term} without a majority: {}",
                        promises.ballot(server, new_term, members)
                    );
                }
                let (old_role, new_role) = (role_name(&before.role), role_name(&after.role));
                format!(
                    "went from {old_role} in term {old_term} to {new_role} in term {new_term}, which Figure 4 does not allow"
                )
            });
        }
        let revoted =
            new_term == old_term && before.voted_for.is_some_and(|vote| after.voted_for != Some(vote));
        if revoted {
            self.broken(Property::SingleVote, || format!("changed its vote in term {new_term}"));
        }
    }

    /// Checks that the server adopts the later term in a message (§5.1). Pre-vote requests are exempt
    /// (dissertation §9.6). So are vote requests outside a transfer of leadership, if leaders hold leases,
    /// the log has a change of members, a snapshot is arriving, or the sender is no member.
    fn check_adopts_later_term(&mut self, members: &Members) {
        let Cause::Received(from, message) = self.turn.cause else { return };
        let may_ignore = match message {
            Message::RequestPreVote { .. } => true,
            Message::RequestVote { transfer, .. } => {
                // A log names members only after a change of members. A removed server may then still ask for
                // votes (§6).
                let may_be_outside = self.turn.after.log.members().is_some() || !members.contains(from);
                // A server that needs a snapshot cannot know whether the members have changed since.
                let may_receive_change = self.turn.after.receiving.is_some();
                (self.leases || may_be_outside || may_receive_change) && !transfer
            }
            _ => false,
        };
        let (message_term, own_term) = (message.term(), self.turn.after.current_term);
        if !may_ignore && message_term > own_term {
            self.broken(Property::RoleChanges, || {
                format!("heard of term {message_term} and stayed in term {own_term}")
            });
        }
    }

    /// Checks that the election timer restarts on a message from the leader and on giving a vote (§5.2).
    /// Otherwise it may start only at boot, when it runs out, on standing for election, or on a server that
    /// was the leader before the turn.
    fn check_election_timer(&mut self) {
        if !self.turn.timer_reset {
            if self.hears_leader() || self.turn.granted {
                let term = self.turn.after.current_term;
                self.broken(Property::TimerResets, || {
                    format!(
                        "heard from its leader or voted in term {term}, but did not reset its election timer"
                    )
                });
            }
            return;
        }
        let stepped_down = self.turn.before.is_some_and(leads);
        // With pre-votes a server stands for election on a reply, and it also does if its leader tells it to.
        let stood = matches!(self.turn.after.role, Role::Candidate { .. })
            && self.turn.before.is_some_and(|before| before.current_term < self.turn.after.current_term);
        let allowed = matches!(self.turn.cause, Cause::ElectionTimer)
            || self.fresh
            || stepped_down
            || stood
            || self.turn.granted
            || self.hears_leader();
        if !allowed {
            self.broken(Property::TimerResets, || {
                let term = self.turn.after.current_term;
                format!("reset its election timer in term {term} without hearing from its leader or voting")
            });
        }
    }

    /// Checks a vote: it must be for the voter's own term, and for a log at least as up to date as the
    /// voter's (§5.4.1).
    fn check_granted_vote(&mut self) {
        let Cause::Received(candidate, &Message::RequestVote { term, last_log_index, last_log_term, .. }) =
            self.turn.cause
        else {
            return;
        };
        let after = self.turn.after;
        let own = (after.log.last_term(), after.log.last_index());
        if self.turn.granted && (term != after.current_term || (last_log_term, last_log_index) < own) {
            self.broken(Property::UpToDateVotes, || {
                format!(
                    "is in term {} with a log that ends at index {} in term {}, but votes for {} of term {term}, \
                     whose log ends at index {last_log_index} in term {last_log_term}",
                    after.current_term,
                    own.1,
                    own.0,
                    Server(candidate)
                )
            });
        }
    }

    /// Checks that a message with an old term changes nothing: "If a server receives a request with a stale
    /// term number, it rejects the request" (§5.1). An old reply has no effect either.
    fn check_stale_message(&mut self, before: &View<C>) {
        let effective_term = match self.turn.cause {
            // A pre-vote reply counts for the term in which it was requested, although its sender may still
            // be in an earlier term. If the sender is in a later term, the reply is not old.
            Cause::Received(_, &Message::PreVoteReply { term, asked_in, .. }) => Some(asked_in.max(term)),
            _ => self.message_term(),
        };
        if effective_term.is_some_and(|term| term < before.current_term) && !self.only_compacted(before) {
            self.broken(Property::StaleChangesNothing, || {
                format!(
                    "is in term {}, but a message from an earlier term changed its state",
                    before.current_term
                )
            });
        }
    }

    /// Returns true if the only change in this turn is that the server took its own snapshot of the applied
    /// entries, which it may do after any input. Returns false if it installed the snapshot in the message.
    fn only_compacted(&self, before: &View<C>) -> bool {
        let View { log, snapshot, .. } = self.turn.after;
        let is_from_message = match self.turn.cause {
            Cause::Received(_, &Message::InstallSnapshot { last_included_index, .. }) => {
                last_included_index == log.base_index()
            }
            _ => false,
        };
        // `base_index` is the last index that the snapshot replaces. `chain` is the hash of all entries that
        // the log ever had, replaced ones included, so an equal hash means that no entry was added or
        // changed.
        !is_from_message
            && log.base_index() == before.last_applied
            && log.chain() == before.log.chain()
            && *self.turn.after == View { log: log.clone(), snapshot: snapshot.clone(), ..before.clone() }
    }

    /// Checks a removal of entries: "If an existing entry conflicts with a new one (same index but different
    /// terms), delete the existing entry and all that follow it" (Figure 2). A follower may remove entries
    /// for no other reason.
    fn check_truncation(&mut self, before: &View<C>) {
        let after = self.turn.after;
        // Nothing was removed if the new log begins with the old one. Entries that a snapshot has replaced
        // count as kept.
        if after.log == before.log || logs::holds(self.past, &after.log, &before.log) {
            return;
        }
        let index = logs::first_difference(self.past, &before.log, &after.log);
        let conflict = match self.turn.cause {
            Cause::Received(_, Message::AppendEntries { entries, .. }) => {
                let sent = entries.term_at(index);
                sent.is_some() && sent != before.log.term_at(index)
            }
            // "If existing log entry has same index and term as snapshot's last included entry, retain log
            // entries following it" (Figure 13); otherwise discard them all.
            Cause::Received(_, &Message::InstallSnapshot { last_included_index, last_included_term, .. }) => {
                before.log.term_at(last_included_index) != Some(last_included_term)
            }
            _ => false,
        };
        if !conflict {
            self.broken(Property::RemovedOnConflict, || {
                format!(
                    "held entries up to index {} and removed all from index {index} on, though nothing it was sent \
                     conflicts with them there",
                    before.log.last_index()
                )
            });
        }
    }

    /// Checks that a leader commits by counting copies only of entries of its own term: an older entry on a
    /// majority can still be replaced, as Figure 8 shows (§5.4.2).
    fn check_commits_own_term(&mut self, before: &View<C>) {
        let after = self.turn.after;
        let term = after.log.term_at(after.commit_index);
        if leads(after) && after.commit_index > before.commit_index && term != Some(after.current_term) {
            self.broken(Property::CommitsOwnTerm, || {
                let (own, commit) = (after.current_term, after.commit_index);
                format!(
                    "leads term {own} and committed up to index {commit}, whose entry is from a different term"
                )
            });
        }
    }

    /// Checks a leader's match index for the follower that sent the message: it starts at 0, never falls, and
    /// covers only entries on that follower's disk. A disk that is in a later term is not compared, because
    /// it may have lost entries since.
    pub(super) fn progress(&mut self, disks: &Disks<'_, C>) {
        let after = self.turn.after;
        let (Cause::Received(follower, _), Role::Leader { progress }) = (self.turn.cause, &after.role) else {
            return;
        };
        // The leader's match index for this follower; 0 if the role is not leader, or the follower is
        // unknown.
        let match_index_in = |role: &Role| match role {
            Role::Leader { progress } => progress
                .iter()
                .find(|(peer, _)| *peer == follower)
                .map_or(0, |(_, progress)| progress.match_index),
            _ => 0,
        };
        let before_in_term = self.turn.before.filter(|before| before.current_term == after.current_term);
        let old_match = before_in_term.map_or(0, |before| match_index_in(&before.role));
        if before_in_term.is_none_or(|before| !leads(before)) {
            // The leader has just been elected, so it knows nothing about its followers yet (Figure 2,
            // "initialized to 0").
            if progress.iter().any(|(_, progress)| progress.match_index > 0) {
                self.broken(Property::TrueProgress, || {
                    "was elected, and counts entries as replicated that no follower acknowledged to it".into()
                });
            }
            return;
        }
        let new_match = match_index_in(&after.role);
        if new_match < old_match {
            return self.broken(Property::TrueProgress, || {
                format!(
                    "knew {} to hold entries up to {old_match}, and now only up to {new_match}",
                    Server(follower)
                )
            });
        }
        // A server without others sends its messages to itself.
        if new_match == old_match || follower == self.turn.server {
            return;
        }
        let disk = disks.of(follower);
        let holds = logs::agree_at(self.past, disk.log, &after.log, new_match);
        if disk.current_term <= after.current_term && !holds {
            self.broken(Property::TrueProgress, || {
                format!(
                    "assumes that {} holds its entries up to {new_match}, but they are not on that disk",
                    Server(follower)
                )
            });
        }
    }
}

/// Returns true if the latest list of members in the server's log is committed and does not include the
/// server (§6).
fn is_removed<C: Command>(server: NodeId, view: &View<C>) -> bool {
    let latest = view.log.members();
    latest == view.log.members_at(view.commit_index)
        && latest.is_some_and(|members| !members.contains(server))
}

/// Returns true if only a leader sends this message.
fn is_sent_by_leader<C: Command>(message: &Message<C>) -> bool {
    matches!(message, Message::AppendEntries { .. } | Message::InstallSnapshot { .. })
}

/// Returns the role as a word for the message of a violation.
fn role_name(role: &Role) -> &'static str {
    match role {
        Role::Follower => "follower",
        Role::Candidate { .. } => "candidate",
        Role::Leader { .. } => "leader",
    }
}
