//! A list that drops its oldest item when it is full.

use alloc::rc::Rc;
use alloc::vec::Vec;

/// The number of items in a block.
const BLOCK: usize = 32;

/// The last `KEPT` items that were pushed. Clones share them in blocks, so a checkpoint copies few pointers,
/// and a push seldom allocates.
#[derive(Clone, Debug)]
pub(super) struct Ring<T, const KEPT: usize> {
    blocks: Vec<Rc<Vec<T>>>,
    /// The number of items at the start of the first block that have been dropped.
    dropped: usize,
    len: usize,
}

impl<T, const KEPT: usize> Default for Ring<T, KEPT> {
    fn default() -> Self {
        Ring { blocks: Vec::new(), dropped: 0, len: 0 }
    }
}

impl<T: Clone, const KEPT: usize> Ring<T, KEPT> {
    /// Returns the items, oldest first.
    pub(super) fn iter(&self) -> impl DoubleEndedIterator<Item = &T> + ExactSizeIterator {
        (self.dropped..self.dropped + self.len).map(|place| &self.blocks[place / BLOCK][place % BLOCK])
    }

    /// Returns the item that the next push will drop; none if there is room.
    pub(super) fn next_to_drop(&self) -> Option<&T> {
        self.iter().next().filter(|_| self.len == KEPT)
    }

    pub(super) fn last(&self) -> Option<&T> {
        self.blocks.last()?.last()
    }

    pub(super) fn last_mut(&mut self) -> Option<&mut T> {
        Rc::make_mut(self.blocks.last_mut()?).last_mut()
    }

    /// Returns the item at this position of [`Ring::iter`].
    pub(super) fn at_mut(&mut self, position: usize) -> &mut T {
        let place = self.dropped + position;
        &mut Rc::make_mut(&mut self.blocks[place / BLOCK])[place % BLOCK]
    }

    pub(super) fn push(&mut self, item: T) {
        let place = self.dropped + self.len;
        if place.is_multiple_of(BLOCK) {
            self.blocks.push(Rc::new(Vec::with_capacity(BLOCK)));
        }
        Rc::make_mut(&mut self.blocks[place / BLOCK]).push(item);

        if self.len < KEPT {
            self.len += 1;
        } else {
            self.dropped += 1;
        }
        if self.dropped == BLOCK {
            self.blocks.remove(0);
            self.dropped = 0;
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn it_keeps_the_last_items_and_leaves_its_clones_alone() {
        const KEPT: usize = BLOCK + 5;
        let mut ring = Ring::<usize, KEPT>::default();
        let mut list = Vec::new();
        let mut past = Vec::new();
        for item in 0..4 * BLOCK {
            let dropped = (list.len() == KEPT).then(|| list.remove(0));
            assert_eq!(ring.next_to_drop().copied(), dropped);
            ring.push(item);
            list.push(item);

            let middle = list.len() / 2;
            *ring.at_mut(middle) += 1_000;
            list[middle] += 1_000;
            assert_eq!(ring.last(), list.last());
            past.push((ring.clone(), list.clone()));
        }
        assert!(ring.blocks.len() <= 3);
        assert!(past.iter().all(|(ring, list)| ring.iter().eq(list)));
    }
}
