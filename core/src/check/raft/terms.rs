//! The leader of every term, and the one log on which all entries of the term must be.

use super::logs;
use super::past::Past;
use crate::base::tree::Tree;
use crate::node::NodeId;
use crate::protocols::raft::log::{Command, Log, Term};
use crate::protocols::raft::view::View;
use alloc::vec::Vec;
use core::mem;
use core::ops::Bound;

#[derive(Clone, Debug)]
pub(super) struct Record<C> {
    pub(super) term: Term,
    /// The leader of the term, once it is known.
    pub(super) leader: Option<NodeId>,
    /// The longest log of its leader: the log it was elected with, and everything that it appended.
    pub(super) log: Log<C>,
}

impl<C> Record<C> {
    /// Creates the record of a term that has no leader and no entries yet.
    fn new(term: Term) -> Record<C> {
        Record { term, leader: None, log: Log::new() }
    }
}

/// The records of all terms that had a leader or an entry. Nearly every step is about the latest term, so its
/// record is a field and the others are in a persistent map.
#[derive(Clone, Debug)]
pub(super) struct Terms<C: 'static> {
    latest: Record<C>,
    earlier: Tree<Term, Record<C>>,
    /// The first term that `reduce` has not visited, and the earlier ones that it must visit again.
    unvisited: Term,
    unreduced: Vec<Term>,
}

impl<C: Command> Terms<C> {
    /// Creates the records of a new cluster: only term 0, without a leader.
    pub(super) fn new() -> Terms<C> {
        Terms {
            latest: Record::new(Term(0)),
            earlier: Tree::new(),
            unvisited: Term(0),
            unreduced: Vec::new(),
        }
    }

    /// Returns the record of a term; none if no leader and no entry of that term has been seen. Term 0 always
    /// has a record.
    pub(super) fn of(&self, term: Term) -> Option<&Record<C>> {
        if term == self.latest.term { Some(&self.latest) } else { self.earlier.get(&term) }
    }

    pub(super) fn all(&self) -> impl Iterator<Item = &Record<C>> {
        self.earlier.iter().map(|(_, record)| record).chain([&self.latest])
    }

    /// Returns the records of the later terms that had a leader, latest first.
    pub(super) fn time_to_leader(&self, term: Term) -> impl Iterator<Item = &Record<C>> {
        let latest = Some(&self.latest).filter(|record| record.term > term);
        // Most leaders are leaders of the latest term. Then the search in the map is skipped.
        let between = latest.map(|_| {
            self.earlier.range((Bound::Excluded(term), Bound::Unbounded)).rev().map(|(_, record)| record)
        });
        latest.into_iter().chain(between.into_iter().flatten()).filter(|record| record.leader.is_some())
    }

    /// Records `server` as the leader of the term in `view`, its state after the election. Its log becomes
    /// the term's log if it contains all that was recorded for the term.
    pub(super) fn elected(&mut self, past: &Past<C>, server: NodeId, view: &View<C>) {
        let record = self.of_mut(view.current_term);
        record.leader = Some(server);
        // The recorded log is usually still empty. If a server was already seen with entries of this term,
        // the record must keep them: replacing it would hide a later conflict with those entries from the
        // check of Log Matching.
        if logs::holds(past, &view.log, &record.log) {
            record.log = view.log.clone();
        }
    }

    /// Calls `reduce` with the log of each term before the latest, unless it has returned true for that term
    /// before. So the cost does not grow with the number of terms.
    pub(super) fn reduce(&mut self, mut reduce: impl FnMut(Term, &mut Log<C>) -> bool) {
        for (&term, _) in self.earlier.range((Bound::Included(self.unvisited), Bound::Unbounded)) {
            self.unreduced.push(term);
        }
        self.unvisited = self.latest.term;
        self.unreduced
            .retain(|term| self.earlier.get_mut(term).is_some_and(|record| !reduce(*term, &mut record.log)));
    }

    /// Returns the record of a term, which is created if there is none.
    pub(super) fn of_mut(&mut self, term: Term) -> &mut Record<C> {
        if term == self.latest.term {
            return &mut self.latest;
        }
        if term > self.latest.term {
            let old = mem::replace(&mut self.latest, Record::new(term));
            self.earlier.insert(old.term, old);
            return &mut self.latest;
        }
        if !self.earlier.contains_key(&term) {
            self.earlier.insert(term, Record::new(term));
        }
        self.earlier.get_mut(&term).expect("it was just put there")
    }
}
