//! The memory of a search: the pairs that it has tried, each a set of executed operations with the state that
//! they led to.
//!
//! Pairs are compared completely; the hash is only used to find them. A set is stored from its first gap to
//! its last member, so its size depends on how many operations overlap, not on how many there are.

use alloc::vec::Vec;
use hashbrown::HashTable;

/// The set of pairs that were tried.
pub(super) struct Memo<S> {
    /// It is never iterated, because its order differs between targets.
    slots: HashTable<Slot>,
    pairs: Vec<Pair<S>>,
    /// The words of all sets, one set after the other.
    words: Vec<u64>,
}

/// The place of a pair in [`Memo::pairs`]. It has the pair's hash, so that the table grows without reading pairs.
struct Slot {
    hash: u32,
    index: u32,
}

struct Pair<S> {
    /// The number of the first operation that is not executed. All operations before it are in the set.
    low: u32,
    /// The range of its words in [`Memo::words`].
    from: usize,
    to: usize,
    state: S,
}

/// The most bytes of [`Memo::slots`] for each pair. A bucket takes 9 bytes, and the table doubles when 7 of 8
/// are full. Meanwhile both tables exist.
const SLOT_BYTES_PER_PAIR: usize = 31;

impl<S: Eq> Memo<S> {
    pub(super) fn new() -> Memo<S> {
        Memo { slots: HashTable::new(), pairs: Vec::new(), words: Vec::new() }
    }

    /// Adds a pair of a set of executed operations and the `state` that they led to. Returns false if the
    /// pair was already there. The set has all operations below `low`, and those in the bitmap `words`, which
    /// starts at the word that has bit `low`. `hash` is the caller's hash of the whole pair.
    pub(super) fn insert(&mut self, hash: u64, low: u32, words: &[u64], state: S) -> bool {
        let hash = (hash ^ hash >> 32) as u32;
        let is_same = |pair: &Pair<S>| {
            pair.low == low && self.words[pair.from..pair.to] == *words && pair.state == state
        };
        let has_pair = |slot: &Slot| slot.hash == hash && is_same(&self.pairs[slot.index as usize]);
        if self.slots.find(widened(hash), has_pair).is_some() {
            return false;
        }

        let (index, from) = (self.pairs.len() as u32, self.words.len());
        self.words.extend_from_slice(words);
        self.pairs.push(Pair { low, from, to: self.words.len(), state });
        self.slots.insert_unique(widened(hash), Slot { hash, index }, |slot| widened(slot.hash));
        true
    }

    /// Returns the bytes that the table takes at most, also while it grows. What the states allocate is not
    /// included.
    pub(super) fn bytes(&self) -> usize {
        // A vector may have twice as much capacity as it uses.
        2 * (size_of_val(&self.pairs[..]) + size_of_val(&self.words[..]))
            + SLOT_BYTES_PER_PAIR * self.pairs.len()
    }
}

/// Repeats a hash in both halves, because the table reads the highest and the lowest bits of a `usize`.
fn widened(hash: u32) -> u64 {
    u64::from(hash) << 32 | u64::from(hash)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_pair_is_new_once_whatever_shares_its_hash() {
        let mut memo = Memo::new();
        for state in 0..500u64 {
            assert!(memo.insert(7, 3, &[1, 2], state), "another state");
            assert!(memo.insert(7, 4, &[1, 2], state), "another beginning");
            assert!(memo.insert(7, 3, &[1, 3], state) && memo.insert(7, 3, &[1], state), "another set");
            assert!(memo.insert(state.wrapping_mul(0x9e37_79b9_7f4a_7c15), 3, &[], state), "another hash");
        }
        for state in 0..500u64 {
            assert!(!memo.insert(7, 3, &[1, 2], state) && !memo.insert(7, 3, &[1], state));
        }
    }
}
