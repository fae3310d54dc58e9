//! The memory of a search: the pairs that it has tried, each a set of executed operations with the state that
//! they led to.
//!
//! Pairs are compared completely; the hash is only used to find them. A set is stored from its first gap to
//! its last member, so its size depends on how many operations overlap, not on how many there are.

use alloc::vec;
use alloc::vec::Vec;

/// The set of pairs that were tried, as a hash table.
pub(super) struct Memo<S> {
    /// The hash table: one more than the index of a pair in `pairs`, or 0 for an empty slot. Its size is a
    /// power of two and at least twice the number of pairs.
    slots: Vec<u32>,
    pairs: Vec<Pair<S>>,
    /// The words of all sets, one set after the other.
    words: Vec<u64>,
}

struct Pair<S> {
    hash: u64,
    /// The number of the first operation that is not executed. All operations before it are in the set.
    low: u32,
    /// The range of its words in [`Memo::words`].
    from: usize,
    to: usize,
    state: S,
}

const INITIAL_SLOTS: usize = 64;

/// The most bytes of `slots` for each pair. While the table grows, the old one has 2 slots a pair and the new
/// one 8, of 4 bytes each.
const SLOT_BYTES_PER_PAIR: usize = 40;

impl<S: Eq> Memo<S> {
    pub(super) fn new() -> Memo<S> {
        Memo { slots: vec![0; INITIAL_SLOTS], pairs: Vec::new(), words: Vec::new() }
    }

    /// Adds a pair of a set of executed operations and the `state` that they led to. Returns false if the
    /// pair was already there. The set has all operations below `low`, and those in the bitmap `words`, which
    /// starts at the word that has bit `low`. `hash` is the caller's hash of the whole pair.
    pub(super) fn insert(&mut self, hash: u64, low: u32, words: &[u64], state: S) -> bool {
        let mut slot = self.first_slot(hash);
        while let Some(index) = self.slots[slot].checked_sub(1) {
            let pair = &self.pairs[index as usize];
            if pair.hash == hash
                && pair.low == low
                && self.words[pair.from..pair.to] == *words
                && pair.state == state
            {
                return false;
            }
            slot = (slot + 1) & (self.slots.len() - 1);
        }
        let from = self.words.len();
        self.words.extend_from_slice(words);
        self.pairs.push(Pair { hash, low, from, to: self.words.len(), state });
        self.slots[slot] = self.pairs.len() as u32;
        if self.pairs.len() * 2 > self.slots.len() {
            self.grow();
        }
        true
    }

    /// Returns the bytes that the table takes at most, also while it grows. What the states allocate is not
    /// included.
    pub(super) fn bytes(&self) -> usize {
        // A vector may have twice as much capacity as it uses.
        2 * (size_of_val(&self.pairs[..]) + size_of_val(&self.words[..]))
            + SLOT_BYTES_PER_PAIR * self.pairs.len()
    }

    /// Returns the slot of the hash table at which the linear probing for `hash` begins.
    fn first_slot(&self, hash: u64) -> usize {
        (hash ^ hash >> 32) as usize & (self.slots.len() - 1)
    }

    /// Makes the hash table four times as large, and inserts all pairs again.
    fn grow(&mut self) {
        self.slots = vec![0; self.slots.len() * 4];
        for index in 0..self.pairs.len() {
            let mut slot = self.first_slot(self.pairs[index].hash);
            while self.slots[slot] != 0 {
                slot = (slot + 1) & (self.slots.len() - 1);
            }
            self.slots[slot] = index as u32 + 1;
        }
    }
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
