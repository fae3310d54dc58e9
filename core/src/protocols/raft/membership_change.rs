//! Changes of the members (§6; dissertation §4): how a cluster gets other servers while it goes on working.
//!
//! If each server simply switched to the new members at its own time, the old ones and the new ones could each elect a leader for one
//! term. Joint consensus prevents this. The leader first adds an entry with both sets of voters. From then on each decision needs a
//! majority of the old and one of the new. When that entry is committed, the leader adds a second one with the new voters alone.
//!
//! If the change adds or removes one server only, every old majority shares a server with every new one, so a single entry is enough
//! (dissertation §4.1).
//!
//! New servers have empty logs. They first receive the log and do not vote, so that commands need not wait for them (dissertation §4.2.1).

use super::host::Output;
use super::log::{Command, Content, Entry};
use super::members::{Members, merged};
use super::node::Raft;
use super::note::Note;
use super::rules::Rule;
use super::view::{Progress, Role, Sending};
use crate::node::{NodeId, Outbox};
use alloc::rc::Rc;
use alloc::vec::Vec;

impl<C: Command> Raft<C> {
    /// Handles the host's request to replace the voters, by joint consensus if `joint` is true. A leader records the change and begins to
    /// send its log to the new servers; the entry is appended at a later heartbeat. A refused request leaves a note with the reason.
    pub(super) fn change_membership(&mut self, voters: &[NodeId], joint: bool, out: &mut impl Outbox<Self>) {
        let Role::Leader { .. } = self.role else {
            out.note(Note::ChangeWithoutLeading);
            return out.output(Output::NotLeader { leader: self.leader });
        };
        let old = &self.members.voters;
        let differ = old.iter().filter(|server| !voters.contains(server)).count()
            + voters.iter().filter(|server| !old.contains(server)).count();
        if voters.is_empty() || differ == 0 {
            return out.note(Note::ChangeOfNothing);
        }
        // "At most one change at a time" (dissertation §4.1).
        if !self.is_membership_settled() && self.obeys(Rule::OneChangeAtATime) {
            return out.note(Note::ChangeUnderWay);
        }
        if !joint && differ > 1 {
            return out.note(Note::ChangeTooLarge);
        }
        if self.must_commit_own_entry_first() {
            out.note(Note::ChangeWaitsForCommit);
        }
        // An earlier change that still waits for its new servers gives way to this one.
        let voters = voters.iter().copied();
        let joint = joint && self.obeys(Rule::BothMajorities);
        self.leader_state.change =
            Some(if joint { self.members.joint(voters) } else { Members::new(voters) });
        self.rebuild_progress();
        // Sends every follower, and so each new server, an AppendEntries request at once.
        self.broadcast_append(out);
    }

    /// Returns true if the latest members are committed and no joint change is left to finish.
    pub(super) fn is_membership_settled(&self) -> bool {
        let log = &self.persistent.log;
        log.members_at(self.commit_index) == log.members() && self.members.next.is_none()
    }

    /// Returns true if this server knows that it is no member. As long as its removal may not be committed, it stands for election like a
    /// member, because its vote may be needed (dissertation §4.2.2).
    pub(super) fn is_non_member(&self) -> bool {
        !self.members.contains(self.config.id) && self.is_membership_settled()
    }

    /// Returns true if a change must wait because this leader has committed nothing in its term, and so may not know of a change that is
    /// under way. The published algorithm lacked this rule (Ongaro, raft-dev, 2015).
    fn must_commit_own_entry_first(&self) -> bool {
        let committed = self.persistent.log.term_at(self.commit_index);
        committed != Some(self.persistent.current_term) && self.obeys(Rule::ChangeAfterOwnCommit)
    }

    /// Appends and saves the next membership entry of a change, if everything is ready for it. A leader does this before each heartbeat.
    pub(super) fn advance_membership_change(&mut self, out: &mut impl Outbox<Self>) {
        let log = &self.persistent.log;
        let is_committed = log.members_at(self.commit_index) == log.members();
        let next = match (&self.leader_state.change, &self.members.next) {
            // The joint entry is committed, so the entry with the new voters alone follows.
            (None, Some(next)) if is_committed && self.obeys(Rule::JointChangeEnds) => {
                Members::new(next.iter().copied())
            }
            // No change is requested or under way.
            (None, _) if is_committed => return,
            // A requested change gets its first entry, as soon as the new servers hold the log.
            (Some(new), _) if !self.must_commit_own_entry_first() => {
                if !self.new_servers_caught_up(new) && self.obeys(Rule::NewcomersCatchUp) {
                    return;
                }
                let new = new.clone();
                self.leader_state.change = None;
                new
            }
            // A requested change waits for a commit, or the last membership entry is uncommitted, and the log has no entry of this term.
            // Something of this term must be committed first. Clients may have no command for it, so it is an entry with the same members.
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

    /// If a change is committed, stops sending the log to the removed servers, and steps down if this server is one of them. A leader does
    /// this after each heartbeat, so the removed servers have just been told, unless the network lost the message.
    pub(super) fn finish_membership_change(&mut self, out: &mut impl Outbox<Self>) {
        // `log.members()` is none if the members have never changed.
        if self.persistent.log.members().is_none() || !self.is_membership_settled() {
            return;
        }
        self.rebuild_progress();
        if !self.members.contains(self.config.id) {
            // "The leader steps down (returns to follower state) once it has committed the C-new log entry" (§6).
            out.note(Note::RemovedFromCluster);
            self.leader = None;
            self.become_follower(out);
        }
    }

    /// Returns true if each server that the new members add holds everything that is committed.
    fn new_servers_caught_up(&self, new: &Members) -> bool {
        let Role::Leader { progress } = &self.role else { return false };
        // True if this server is known to have every committed entry.
        let holds = |&server: &NodeId| {
            let found = progress.iter().find(|(peer, _)| *peer == server);
            found.is_some_and(|(_, known)| known.match_index >= self.commit_index)
        };
        new.all()
            .iter()
            .filter(|&&server| !self.members.contains(server) && server != self.config.id)
            .all(holds)
    }

    /// On a leader, rebuilds `progress`, the list of servers that get its log: every member, the servers that a change is about to add, and
    /// removed servers until their removal is committed. Does nothing on other servers.
    pub(super) fn rebuild_progress(&mut self) {
        let mut servers = self.replication_targets();
        let itself = self.config.id;
        // Adds these servers, except this one, to `servers`.
        let mut add = |more: Vec<NodeId>| {
            let others = more.into_iter().filter(|&server| server != itself);
            servers = merged(core::mem::take(&mut servers), others);
        };
        add(self.leader_state.change.as_ref().map(Members::all).unwrap_or_default());
        let next_index = self.persistent.log.last_index() + 1;
        let settled = self.is_membership_settled();
        let Role::Leader { progress } = &mut self.role else { return };
        if !settled {
            add(progress.iter().map(|&(peer, _)| peer).collect());
        }
        // The server's present entry in `progress`; none if it is new.
        let known = |server: NodeId| progress.iter().find(|&&(peer, _)| peer == server).copied();
        // As after an election, a new server is first assumed to hold the whole log. Its refusal corrects that.
        let new = Progress { next_index, match_index: 0, sending: Sending::Replicating };
        let all: Vec<_> = servers.into_iter().map(|server| known(server).unwrap_or((server, new))).collect();
        *progress = Rc::new(all);
    }
}
