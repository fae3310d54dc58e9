//! Groups the pairs of a task by key. Sorting all pairs would give the same groups, but most keys come many
//! times, so a hash table finds each pair's group and only the keys are sorted.

use super::program::ihash;
use alloc::boxed::Box;
use alloc::vec;
use alloc::vec::Vec;
use core::iter::repeat_n;

/// A key with its values, in the order in which they came.
pub(crate) type Group<'a> = (&'a str, Vec<&'a str>);

/// The values of a task, grouped by key. It is filled either with `add` or with `add_to_last`, never with
/// both.
#[derive(Clone, Default)]
pub(crate) struct Groups {
    entries: Vec<Entry>,
    /// Indexes into `entries`, placed by linear probing. The length is zero or a power of two, and at least
    /// half are `FREE`.
    slots: Vec<usize>,
}

#[derive(Clone)]
struct Entry {
    key: Box<str>,
    /// Each value, and how many times in a row it came. So the million ones of a word take the room of one.
    runs: Vec<(Box<str>, usize)>,
}

const FREE: usize = usize::MAX;

impl Groups {
    /// Adds a value to the group of its key.
    pub(crate) fn add(&mut self, key: &str, value: &str) {
        if self.entries.len() >= self.slots.len() / 2 {
            self.grow();
        }
        let slot = self.slot(key);
        match self.entries.get_mut(self.slots[slot]) {
            Some(entry) => entry.push(value),
            None => {
                self.slots[slot] = self.entries.len();
                self.entries.push(Entry::new(key, value));
            }
        }
    }

    /// Adds a value to the last group if that has its key, and begins a new group otherwise.
    pub(crate) fn add_to_last(&mut self, key: &str, value: &str) {
        match self.entries.last_mut().filter(|last| *last.key == *key) {
            Some(last) => last.push(value),
            None => self.entries.push(Entry::new(key, value)),
        }
    }

    /// Returns the groups in increasing order of their keys; those of `add_to_last` in the order in which
    /// they began.
    pub(crate) fn list(&self) -> Vec<Group<'_>> {
        let mut groups: Vec<Group<'_>> = self.entries.iter().map(Entry::group).collect();
        if !self.slots.is_empty() {
            groups.sort_unstable_by_key(|&(key, _)| key);
        }
        groups
    }

    /// Returns the slot that has this key, or else the free slot in which it belongs.
    fn slot(&self, key: &str) -> usize {
        // The keys of one partition agree in the hash's remainder, so the slot comes from the high bits of a
        // product.
        let mixed = u64::from(ihash(key).wrapping_mul(0x9e37_79b9));
        let mut slot = (mixed.wrapping_mul(self.slots.len() as u64) >> 32) as usize;
        while self.entries.get(self.slots[slot]).is_some_and(|entry| *entry.key != *key) {
            slot = (slot + 1) & (self.slots.len() - 1);
        }
        slot
    }

    #[cold]
    fn grow(&mut self) {
        self.slots = vec![FREE; (self.slots.len() * 4).max(16)];
        for (index, entry) in self.entries.iter().enumerate() {
            let slot = self.slot(&entry.key);
            self.slots[slot] = index;
        }
    }
}

impl Entry {
    fn new(key: &str, value: &str) -> Entry {
        Entry { key: key.into(), runs: vec![(value.into(), 1)] }
    }

    fn push(&mut self, value: &str) {
        match self.runs.last_mut() {
            Some((last, times)) if **last == *value => *times += 1,
            _ => self.runs.push((value.into(), 1)),
        }
    }

    fn group(&self) -> Group<'_> {
        let mut values = Vec::new();
        self.runs.iter().for_each(|(value, times)| values.extend(repeat_n(&**value, *times)));
        (&self.key, values)
    }
}
