//! Commitment: when an entry is committed (§5.3), which entries a leader may commit (§5.4.2), and how committed entries
//! are handed to the host.

use super::host::Output;
use super::log::{Command, Content, Index};
use super::node::Raft;
use super::replication::AppendEntriesArgs;
use super::rules::Rule;
use super::view::Role;
use crate::node::Outbox;
use core::iter::once;

impl<C: Command> Raft<C> {
    /// On a leader, commits the entries that a majority now holds, and answers the reads that waited for them.
    ///
    /// "If there exists an N such that N > commitIndex, a majority of matchIndex[i] ≥ N, and log[N].term ==
    /// currentTerm: set commitIndex = N" (Figure 2). The condition on the term prevents the loss that Figure 8 shows.
    /// Terms never decrease along a log, so it is enough to check the highest N.
    ///
    /// The leader counts itself even while its own write is under way. A follower can hold an entry only if the leader
    /// sent it, and the message left the leader after that write was done. A leader that writes in parallel or has no
    /// followers cannot rely on that. It counts itself through `progress`, once its write is done.
    pub(super) fn advance_commit(&mut self, out: &mut impl Outbox<Self>) {
        let Role::Leader { progress } = &self.role else { return };
        let needs_all = self.obeys(Rule::MajorityToCommit);
        let itself = (!self.has_own_match_index()).then_some(self.config.id);
        // The servers that hold the entry `n`.
        let holders = |n: Index| {
            let followers = progress.iter().filter(move |(_, follower)| follower.match_index >= n);
            itself.into_iter().chain(followers.map(|&(server, _)| server))
        };
        // True if enough servers hold the entry `n` to commit it: a majority, or any one while that rule is off.
        let is_held =
            |n: Index| self.members.is_majority(&mut holders(n)) || !needs_all && holders(n).next().is_some();
        // The candidates for N: the last index that each follower, or the leader itself, holds.
        let held = progress
            .iter()
            .map(|(_, follower)| follower.match_index)
            .chain(once(self.persistent.log.last_index()));
        let Some(n) = held.filter(|&n| n > self.commit_index && is_held(n)).max() else { return };
        if self.persistent.log.term_at(n) == Some(self.persistent.current_term)
            || !self.obeys(Rule::CurrentTermCommit)
        {
            self.commit_and_apply(n, out);
            self.serve_reads(out);
        }
    }

    /// On a follower, commits the entries that the leader's AppendEntries `request` reports as committed.
    ///
    /// "If leaderCommit > commitIndex, set commitIndex = min(leaderCommit, index of last new entry)" (Figure 2). The
    /// follower may hold more entries after that index, but they can differ from those that the leader has committed.
    pub(super) fn advance_follower_commit(
        &mut self,
        request: &AppendEntriesArgs<C>,
        out: &mut impl Outbox<Self>,
    ) {
        let held = self.persistent.log.last_index();
        let verified =
            if self.obeys(Rule::CommitOnlyVerified) { request.last_index().min(held) } else { held };
        self.commit_and_apply(request.leader_commit.min(verified), out);
    }

    /// Raises `commit_index` to at least `index`, and hands the newly committed entries to the host. "If commitIndex > lastApplied:
    /// increment lastApplied, apply log[lastApplied] to state machine" (Figure 2).
    pub(super) fn commit_and_apply(&mut self, index: Index, out: &mut impl Outbox<Self>) {
        self.commit_index = self.commit_index.max(index);
        // With this rule off, the whole log is applied, committed or not.
        let ready = if self.obeys(Rule::ApplyOnlyCommitted) { self.commit_index } else { Index::MAX };
        while self.last_applied < ready {
            // With a rule switched off, the log may have lost a committed entry. Then there is nothing to apply.
            let Some(entry) = self.persistent.log.entry(self.last_applied + 1) else { return };
            self.last_applied += 1;
            let (index, term) = (self.last_applied, entry.term);
            out.output(match &entry.content {
                Content::Command(command) => Output::Apply { index, term, command: command.clone() },
                Content::Members(members) => Output::Members { index, members: members.clone() },
                #[cfg(splitbrain_unstable)]
                Content::NoOp => Output::NoOp { index },
            });
        }
    }
}
