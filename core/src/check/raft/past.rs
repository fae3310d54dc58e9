//! The longest log that any server has applied, and how the checker forgets parts of it.

use super::Checker;
use crate::check::archive::{Archive, Indexes};
use crate::protocols::raft::log::{Command, Index, Log};

/// The longest log that any server has applied.
#[derive(Clone, Debug)]
pub(super) struct Past<C> {
    /// The entries after those of the archive. In a run that forgets nothing, these are all.
    pub(super) latest: Log<C>,
    archive: Archive<Log<C>>,
}

impl<C: Command> Past<C> {
    pub(super) fn new() -> Past<C> {
        Past { latest: Log::new(), archive: Archive::new() }
    }

    /// Returns the part of the log in which to look for `index`.
    pub(super) fn at(&self, index: Index) -> &Log<C> {
        if index >= self.archive.end() {
            return &self.latest;
        }
        self.archive.get(index).map_or(&self.latest, |(_, log)| log)
    }

    /// Returns the first index that a snapshot has not replaced in both logs. Before it, both take their
    /// hashes from this log, so they agree even where it is forgotten.
    pub(super) fn first_comparable(&self, one: &Log<C>, other: &Log<C>) -> Index {
        // A log that ends at a forgotten index may have lost its entries to `reduce`, and not to a snapshot.
        for last in [one.last_index(), other.last_index()] {
            self.archive.require(last..last + 1);
        }
        one.base_index().min(other.base_index())
    }

    /// Drops the entries of a log and returns true, if all its indexes are forgotten. A question about one of
    /// them then reaches the archive, which records it.
    fn reduce(&self, log: &mut Log<C>) -> bool {
        let is_forgotten = self.archive.has_forgotten_all(&(log.base_index()..log.last_index() + 1));
        if is_forgotten {
            log.compact(log.last_index());
        } else {
            self.drop_forgotten_prefix(log);
        }
        is_forgotten
    }

    /// Drops the archived entries of a log, as a snapshot would, if they are the applied ones and forgotten.
    fn drop_forgotten_prefix(&self, log: &mut Log<C>) {
        let last = self.latest.base_index();
        let is_applied = log.chain_at(last) == Some(self.latest.base_chain());
        if is_applied && self.archive.has_forgotten_all(&(log.base_index()..last + 1)) {
            log.compact(last);
        }
    }
}

impl<C: Command> Checker<C> {
    /// Moves the applied entries before `end` to the archive.
    pub(crate) fn archive(&mut self, end: Index) {
        let past = &mut self.applied;
        past.archive.push(past.latest.prefix(end - 1), end);
        past.latest.compact(end - 1);
    }

    /// Forgets the archived parts without a `needed` index. Leaders and votes stay, because they are small,
    /// and a wiped server can return to any term.
    pub(crate) fn forget(&mut self, needed: &[Indexes]) {
        let past = &mut self.applied;
        past.archive.retain(needed);
        self.terms.reduce(|term, log| {
            let is_committed_reduced = self.committed.earlier_mut(term).is_none_or(|log| past.reduce(log));
            past.reduce(log) && is_committed_reduced
        });
    }

    /// Returns the part of the longest applied log in which to look for `index`.
    pub(crate) fn applied_log_at(&self, index: Index) -> &Log<C> {
        self.applied.at(index)
    }

    /// Records a question if any of these indexes is forgotten.
    pub(crate) fn require(&self, indexes: Indexes) {
        self.applied.archive.require(indexes);
    }

    /// Returns the highest forgotten index that was asked about. If there is one, the verdicts are invalid.
    pub(crate) fn missed(&self) -> Option<Index> {
        self.applied.archive.missed()
    }
}
