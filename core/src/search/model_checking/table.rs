//! Hash tables for a search that looks up some values for every state.
//!
//! A table cannot be walked through, so the order of its entries cannot influence a run.

use alloc::vec;
use alloc::vec::Vec;

/// A key that is in no table. It marks an empty slot.
const EMPTY: u64 = 0;

/// A map from 64-bit keys, with open addressing. It takes 11 to 22 bytes for a key without a value.
#[derive(Clone, Debug)]
pub(super) struct Table<V> {
    keys: Vec<u64>,
    values: Vec<V>,
    len: usize,
}

impl<V: Copy + Default> Table<V> {
    pub(super) fn new() -> Table<V> {
        Table { keys: vec![EMPTY; 64], values: vec![V::default(); 64], len: 0 }
    }

    /// Returns the value under a key; none if it has none. In this and all other methods, the key must not
    /// be 0.
    #[inline]
    pub(super) fn get(&self, key: u64) -> Option<V> {
        let slot = self.find_slot(key);
        (self.keys[slot] == key).then(|| self.values[slot])
    }

    /// Puts a value under a key that has none. Returns false, and changes nothing, if the key has a value.
    #[inline]
    pub(super) fn add(&mut self, key: u64, value: V) -> bool {
        debug_assert_ne!(key, EMPTY, "the key 0 marks an empty place");
        let slot = self.find_slot(key);
        if self.keys[slot] == key {
            return false;
        }
        self.keys[slot] = key;
        self.values[slot] = value;
        self.len += 1;
        if self.len * 4 > self.keys.len() * 3 {
            self.grow();
        }
        true
    }

    /// Puts a value under a key, in place of what was there.
    pub(super) fn put(&mut self, key: u64, value: V) {
        if !self.add(key, value) {
            let slot = self.find_slot(key);
            self.values[slot] = value;
        }
    }

    /// Returns the memory that this table takes, in bytes.
    pub(super) fn bytes(&self) -> u64 {
        (self.keys.len() * (size_of::<u64>() + size_of::<V>())) as u64
    }

    /// Returns the index of the slot that holds `key`, or of the empty slot in which it would be stored.
    #[inline]
    fn find_slot(&self, key: u64) -> usize {
        let mask = self.keys.len() - 1;
        // The upper half of the product depends on every bit of the key.
        let mut slot = (key.wrapping_mul(0x9e37_79b9_7f4a_7c15) >> 32) as usize & mask;
        while self.keys[slot] != key && self.keys[slot] != EMPTY {
            slot = (slot + 1) & mask;
        }
        slot
    }

    /// Doubles the number of slots, and inserts all entries again.
    #[cold]
    fn grow(&mut self) {
        let size = self.keys.len() * 2;
        let keys = core::mem::replace(&mut self.keys, vec![EMPTY; size]);
        let values = core::mem::replace(&mut self.values, vec![V::default(); size]);
        for (key, value) in keys.into_iter().zip(values).filter(|&(key, _)| key != EMPTY) {
            let slot = self.find_slot(key);
            self.keys[slot] = key;
            self.values[slot] = value;
        }
    }
}

/// Values that have numbers, so that a search can pass a number around in place of a value. Equal values have
/// one number.
#[derive(Clone, Debug)]
pub(super) struct Numbered<T> {
    values: Vec<T>,
    /// The number of the last value with this hash.
    last: Table<u32>,
    /// For each value, the number of an earlier one with the same hash.
    earlier: Vec<Option<u32>>,
}

impl<T: PartialEq> Numbered<T> {
    pub(super) fn new() -> Numbered<T> {
        Numbered { values: Vec::new(), last: Table::new(), earlier: Vec::new() }
    }

    /// Returns the stored value that has this number. Panics if no value has it.
    pub(super) fn get(&self, number: u32) -> &T {
        &self.values[number as usize]
    }

    /// Interns `value`, whose hash is `hash`: returns the number of an equal stored value, or stores it under
    /// the next number.
    pub(super) fn intern(&mut self, hash: u64, value: T) -> u32 {
        // The key 0 marks an empty slot.
        let hash = hash.max(1);
        let mut same_hash = self.last.get(hash);
        let last = same_hash;
        while let Some(number) = same_hash {
            if *self.get(number) == value {
                return number;
            }
            same_hash = self.earlier[number as usize];
        }
        let number = self.values.len() as u32;
        self.values.push(value);
        self.earlier.push(last);
        self.last.put(hash, number);
        number
    }
}
