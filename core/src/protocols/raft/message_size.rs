//! The size of a leader's messages on a network with limited bandwidth.
//!
//! A follower hears nothing while a message is being transmitted, because heartbeats queue behind it. If that
//! takes an election timeout, the follower deposes the leader and refuses the message, and the next leader
//! sends it again. So if the followers that are far behind lack more than a budget of bytes, they get it in
//! parts, each after their reply to the one before.
//!
//! A fast majority lets the log grow faster than a slow follower's link can carry it. So a pipelining leader also
//! stops at a window of unacknowledged bytes, or the queue on that link would hold up all other messages.

use super::log::{Command, Index};
use super::node::Raft;
use super::view::{Progress, Role};

impl<C: Command> Raft<C> {
    /// Returns the most bytes of entries or of a snapshot in one message; none for no limit.
    pub(super) fn max_message_bytes(&self) -> Option<u64> {
        let budget = self.config.replication_budget?;
        let Role::Leader { progress } = &self.role else { return None };

        let log = &self.persistent.log;
        let snapshot_bytes = self.persistent.snapshot.as_ref().map_or(0, |snapshot| snapshot.data.len());
        let missing_bytes = |match_index| {
            let replaced = if match_index < log.base_index() { snapshot_bytes } else { 0 };
            replaced + log.bytes_after(match_index)
        };
        let followers = progress.iter().filter(|(server, _)| *server != self.config.id);
        let missing = followers.map(|(_, progress)| missing_bytes(progress.match_index));
        if missing.clone().sum::<u64>() <= budget {
            return None;
        }

        // Half of the budget is left for the copies that heartbeats send, and for other traffic.
        let round = budget / 2;
        let far_behind = missing.filter(|&bytes| bytes > round / progress.len() as u64).count();
        Some((round / far_behind.max(1) as u64).max(1))
    }

    /// Returns true if the entries that were sent to a follower, and are not acknowledged, exceed the window.
    pub(super) fn is_window_full(&self, Progress { next_index, match_index, .. }: Progress) -> bool {
        let Some(window) = self.config.replication_window else { return false };
        // A new leader's `match_index` is 0, but it has not sent the entries that it was elected with.
        let settled_index = match_index.max(self.leader_state.elected_with);
        let unacknowledged = next_index.saturating_sub(settled_index + 1);

        // A snapshot may have replaced some of these entries, so their size is estimated from the others.
        let log = &self.persistent.log;
        let kept_entries = log.last_index().saturating_sub(settled_index.max(log.base_index()));
        let entry_bytes = log.bytes_after(settled_index) / kept_entries.max(1);
        unacknowledged.saturating_mul(entry_bytes) > window
    }

    /// Returns the last index that a message after `prev_log_index` may carry; none if the rest of the log is
    /// small enough. An entry is never split.
    pub(super) fn last_index_that_fits(&self, prev_log_index: Index) -> Option<Index> {
        let max_bytes = self.max_message_bytes()?;
        let log = &self.persistent.log;
        if log.bytes_after(prev_log_index) <= max_bytes {
            return None;
        }

        let limit = log.bytes_upto(prev_log_index) + max_bytes;
        let (mut fits, mut too_far) = (prev_log_index + 1, log.last_index());
        while too_far > fits + 1 {
            let middle = fits + (too_far - fits) / 2;
            if log.bytes_upto(middle) <= limit { fits = middle } else { too_far = middle }
        }
        Some(fits)
    }
}
