//! The values that a sequential run has gathered under their keys. The workers group pairs with code of their
//! own, so that a mistake in either shows as a difference.

use alloc::string::String;
use alloc::vec::Vec;
use core::iter::repeat_n;
use core::mem::take;

/// A hash table with a list in each bucket.
pub(super) struct Gathered {
    /// Their number is a power of two, and at least that of the keys.
    buckets: Vec<Vec<Key>>,
    keys: usize,
    /// The number of the input that is being mapped, from 1.
    input: u32,
    tally: Tally,
}

/// What was emitted for one input.
#[derive(Default)]
pub(super) struct Tally {
    pub(super) pairs: u64,
    /// The distinct keys.
    pub(super) keys: u64,
}

struct Key {
    text: String,
    last_input: u32,
    /// Each value, and how many times in a row it was emitted.
    values: Vec<(String, usize)>,
}

impl Default for Gathered {
    fn default() -> Gathered {
        Gathered { buckets: Vec::from([Vec::new()]), keys: 0, input: 1, tally: Tally::default() }
    }
}

impl Gathered {
    pub(super) fn add(&mut self, key: &str, value: &str) {
        if self.keys == self.buckets.len() {
            self.grow();
        }
        let number = self.bucket_of(key);
        let bucket = &mut self.buckets[number];
        let place = bucket.iter().position(|known| known.text == key).unwrap_or_else(|| {
            self.keys += 1;
            bucket.reserve_exact(1);
            bucket.push(Key { text: key.into(), last_input: 0, values: Vec::with_capacity(1) });
            bucket.len() - 1
        });
        let Key { last_input, values, .. } = &mut bucket[place];
        self.tally.pairs += 1;
        self.tally.keys += u64::from(*last_input != self.input);
        *last_input = self.input;
        match values.last_mut() {
            Some((last, times)) if last == value => *times += 1,
            _ => values.push((value.into(), 1)),
        }
    }

    /// Returns what was added since the last call.
    pub(super) fn end_input(&mut self) -> Tally {
        self.input += 1;
        take(&mut self.tally)
    }

    pub(super) fn sorted_keys(&self) -> Vec<&str> {
        let mut keys: Vec<&str> = self.buckets.iter().flatten().map(|key| &*key.text).collect();
        keys.sort_unstable();
        keys
    }

    /// Returns the values of a key, in the order in which they were added.
    pub(super) fn values(&self, key: &str) -> Vec<&str> {
        let mut all = Vec::new();
        if let Some(key) = self.buckets[self.bucket_of(key)].iter().find(|known| known.text == key) {
            key.values.iter().for_each(|(value, times)| all.extend(repeat_n(&**value, *times)));
        }
        all
    }

    fn bucket_of(&self, key: &str) -> usize {
        let mix = |hash: u64, byte| (hash ^ u64::from(byte)).wrapping_mul(0x9e37_79b9_7f4a_7c15);
        (key.bytes().fold(1, mix) >> 32) as usize & (self.buckets.len() - 1)
    }

    #[cold]
    fn grow(&mut self) {
        let old = take(&mut self.buckets);
        self.buckets.resize_with(old.len() * 4, Vec::new);
        for bucket in old {
            for key in bucket {
                let number = self.bucket_of(&key.text);
                self.buckets[number].reserve_exact(1);
                self.buckets[number].push(key);
            }
        }
    }
}
