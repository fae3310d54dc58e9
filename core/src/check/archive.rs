//! The older parts of what a checker knows about each index of the log. Parts that nothing refers to are
//! forgotten, and a question about one is recorded, so that it never passes in silence.

use crate::protocols::raft::log::Index;
use alloc::vec::Vec;
use core::cell::Cell;
use core::ops::Range;

pub(crate) type Indexes = Range<Index>;

#[derive(Clone, Debug)]
pub(super) struct Archive<T> {
    /// The parts that are not forgotten, oldest first.
    parts: Vec<(Indexes, T)>,
    /// The first index that was never archived. The checker itself has all from there on.
    end: Index,
    /// The highest forgotten index that was asked about.
    missed: Cell<Option<Index>>,
}

fn overlap(one: &Indexes, other: &Indexes) -> bool {
    one.start < other.end && other.start < one.end
}

impl<T> Archive<T> {
    pub(super) fn new() -> Archive<T> {
        Archive { parts: Vec::new(), end: 0, missed: Cell::new(None) }
    }

    pub(super) fn end(&self) -> Index {
        self.end
    }

    pub(super) fn missed(&self) -> Option<Index> {
        self.missed.get()
    }

    /// Adds the part that covers the next indexes before `end`.
    pub(super) fn push(&mut self, part: T, end: Index) {
        self.parts.push((self.end..end, part));
        self.end = end;
    }

    /// Forgets each part that has none of the `needed` indexes.
    pub(super) fn retain(&mut self, needed: &[Indexes]) {
        self.parts.retain(|(indexes, _)| needed.iter().any(|needed| overlap(indexes, needed)));
    }

    /// Returns the part with an archived index. If it is forgotten, records the question and returns none.
    pub(super) fn get(&self, index: Index) -> Option<&(Indexes, T)> {
        self.parts.get(self.position(index)?)
    }

    /// Does what [`Archive::get`] does, for a part that is to be changed.
    pub(super) fn get_mut(&mut self, index: Index) -> Option<&mut (Indexes, T)> {
        let position = self.position(index)?;
        self.parts.get_mut(position)
    }

    /// Records a question if any of these indexes is forgotten.
    pub(super) fn require(&self, mut indexes: Indexes) {
        while indexes.start < indexes.end.min(self.end)
            && let Some((known, _)) = self.get(indexes.start)
        {
            indexes.start = known.end;
        }
    }

    pub(super) fn has_forgotten_all(&self, indexes: &Indexes) -> bool {
        indexes.end <= self.end && !self.parts.iter().any(|(known, _)| overlap(known, indexes))
    }

    fn position(&self, index: Index) -> Option<usize> {
        let position = self.parts.iter().rposition(|(indexes, _)| indexes.contains(&index));
        if position.is_none() {
            self.missed.set(self.missed().max(Some(index)));
        }
        position
    }
}
