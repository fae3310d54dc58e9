//! Cluster membership changes (§6; dissertation §4): how a cluster gets other servers while it goes on
//! working.
//!
//! If each server simply switched to the new members at its own time, the old ones and the new ones could
//! each elect a leader for one term. Joint consensus prevents this. The leader first adds an entry with both
//! sets of voters. From then on each decision needs a majority of the old and one of the new. When that entry
//! is committed, the leader adds a second one with the new voters alone.
//!
//! If the change adds or removes one server only, every old majority shares a server with every new one, so a
//! single entry is enough (dissertation §4.1).
//!
//! New servers have empty logs. They first receive the log and do not vote, so that commands need not wait
//! for them. `dissertation::catch_up` decides when they are ready.

use super::host::Output;
use super::log::{Command, Content, Entry};
use super::members::{Members, merged};
use super::node::Raft;
use super::note::Note;
use super::rules::Rule;
use super::view::{Progress, Role, Sending};
use crate::node::{NodeId, Outbox};
use alloc::rc::Rc;

impl<C: Command> Raft<C> {
    /// Handles the host's request to replace the voters, by joint consensus if `joint` is true. A leader
    /// records the change and begins to send its log to the new servers; the entry is appended at a later
    /// heartbeat. A refused request leaves a note with the reason.
    pub(super) fn change_membership(&mut self, voters: &[NodeId], joint: bool, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            out.note(Note::ChangeWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };

        let old = &self.members.voters;
        let removed = old.iter().filter(|server| !voters.contains(server)).count();
        let added = voters.iter().filter(|server| !old.contains(server)).count();
        if voters.is_empty() || removed + added == 0 {
            return out.note(Note::ChangeOfNothing);
        }
        // "At most one change at a time" (dissertation §4.1).
        if !self.is_membership_settled() && self.obeys(Rule::OneChangeAtATime) {
            return out.note(Note::ChangeUnderWay);
        }
        if !joint && removed + added > 1 {
            return out.note(Note::ChangeTooLarge);
        }
        if self.must_commit_own_entry_first() {
            out.note(Note::ChangeWaitsForCommit);
        }

        let voters = voters.iter().copied();
        let members = if joint && self.obeys(Rule::BothMajorities) {
            self.members.joint(voters)
        } else {
            Members::new(voters)
        };
        // An earlier change that still waits for its new servers gives way to this one.
        self.request_change(members);
        self.rebuild_progress();
        // Sends every follower, and so each new server, an AppendEntries request at once.
        self.broadcast_append(out);
    }

    /// Returns true if the latest members are committed and no joint change is left to finish.
    pub(super) fn is_membership_settled(&self) -> bool {
        let log = &self.persistent.log;
        log.members_at(self.commit_index) == log.members() && self.members.next.is_none()
    }

    /// Returns true if this server knows that it is no member. As long as its removal may not be committed,
    /// it stands for election like a member, because its vote may be needed (dissertation §4.2.2).
    pub(super) fn is_non_member(&self) -> bool {
        !self.members.contains(self.config.id) && self.is_membership_settled()
    }

    /// Returns true if a change must wait because this leader has committed nothing in its term, and so may
    /// not know of a change that is under way. The published algorithm lacked this rule (Ongaro, raft-dev,
    /// 2015).
    pub(super) fn must_commit_own_entry_first(&self) -> bool {
        !self.has_committed_in_current_term() && self.obeys(Rule::ChangeAfterOwnCommit)
    }

    /// Appends and saves the next membership entry of a change, if everything is ready for it. A leader does
    /// this before each heartbeat.
    pub(super) fn advance_membership_change(&mut self, out: &mut impl Outbox<Self>) {
        let log = &self.persistent.log;
        let is_committed = log.members_at(self.commit_index) == log.members();
        let next = match (&self.leader_state.requested_change, &self.members.next) {
            // The joint entry is committed, so the entry with the new voters alone follows.
            (None, Some(next)) if is_committed && self.obeys(Rule::JointChangeEnds) => {
                Members::new(next.iter().copied())
            }
            // No change is requested or under way.
            (None, _) if is_committed => return,
            // A requested change gets its first entry, as soon as the new servers have caught up.
            (Some(change), _) if !self.must_commit_own_entry_first() => {
                let new = change.members.clone();
                if !self.advance_catch_up() && self.obeys(Rule::NewcomersCatchUp) {
                    return;
                }
                self.leader_state.requested_change = None;
                new
            }
            // A requested change waits for a commit, or the last membership entry is uncommitted, and the log
            // has no entry of this term. Something of this term must be committed first. Clients may have no
            // command for it, so it is an entry with the same members.
            _ if log.last_term() < self.persistent.current_term => (*self.members).clone(),
            // The log has an entry of this term, and the leader waits until it is committed.
            _ => return,
        };

        let term = self.persistent.current_term;
        self.persistent.log.push(Entry { term, content: Content::Members(Rc::new(next)) });
        // A membership entry takes effect as soon as it is in the log, before it is committed (§6).
        self.update_members();
        self.persist_entries(out);
    }

    /// If a change is committed, stops sending the log to the removed servers, and steps down if this server
    /// is one of them. A leader does this after each heartbeat, so the removed servers have just been told,
    /// unless the network lost the message.
    pub(super) fn finish_membership_change(&mut self, out: &mut impl Outbox<Self>) {
        // `log.members()` is none if the members have never changed.
        if self.persistent.log.members().is_none() || !self.is_membership_settled() {
            return;
        }
        self.rebuild_progress();
        if !self.members.contains(self.config.id) {
            // "The leader steps down (returns to follower state) once it has committed the C-new log entry"
            // (§6).
            out.note(Note::RemovedFromCluster);
            self.leader = None;
            self.become_follower(out);
        }
    }

    /// On a leader, rebuilds `progress`, the list of servers that get its log: every member, the servers that
    /// a change is about to add, and removed servers until their removal is committed. Does nothing on other
    /// servers.
    pub(super) fn rebuild_progress(&mut self) {
        let Role::Leader { progress } = &self.role else { return };

        let is_other = |server: &NodeId| *server != self.config.id;
        let mut servers = self.replication_targets();
        if let Some(change) = &self.leader_state.requested_change {
            servers = merged(servers, change.members.all().into_iter().filter(is_other));
        }
        if !self.is_membership_settled() {
            servers = merged(servers, progress.iter().map(|&(server, _)| server).filter(is_other));
        }

        // As after an election, a new server is first assumed to hold the whole log. Its refusal corrects
        // that.
        let next_index = self.persistent.log.last_index() + 1;
        let initial = Progress { next_index, match_index: 0, sending: Sending::Replicating };
        let with_progress = |server| (server, progress_of(progress, server).unwrap_or(initial));
        let progress = Rc::new(servers.into_iter().map(with_progress).collect());
        self.role = Role::Leader { progress };
    }

    /// Returns true if `candidate` may not be a member, and a leader was active recently. A removed server
    /// may not know of its removal, and a new one may not know that its change was never committed. Both keep
    /// starting elections, which must not depose a leader that a majority hears (§6).
    pub(super) fn could_disrupt_leader(&self, candidate: NodeId) -> bool {
        // While the members have never changed, every one of them is known to all.
        let is_certainly_member = self.persistent.log.members().is_none()
            && self.members.contains(candidate)
            && !self.may_have_missed_removal(candidate);
        if is_certainly_member || !self.obeys(Rule::RemovedDisturbNobody) {
            return false;
        }

        match self.role {
            Role::Leader { .. } => self.has_recent_quorum(),
            _ => self.leader_heard_at.is_some_and(|at| self.is_recent(at)),
        }
    }

    /// Returns true if this server is receiving a snapshot, in or after which `candidate` may have been removed.
    /// It cannot wait to find out, because each new leader would begin the transfer again.
    fn may_have_missed_removal(&self, candidate: NodeId) -> bool {
        self.incoming_snapshot.as_ref().is_some_and(|snapshot| {
            let is_needed = snapshot.progress().index > self.commit_index;
            snapshot.excludes(candidate) || is_needed && self.config.protects_snapshots
        })
    }
}

/// Returns the entry of `server` in a leader's `progress` list; none if it has none.
fn progress_of(progress: &[(NodeId, Progress)], server: NodeId) -> Option<Progress> {
    progress.iter().find(|&&(peer, _)| peer == server).map(|&(_, known)| known)
}
