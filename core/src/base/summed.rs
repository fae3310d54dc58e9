//! A persistent ordered map that keeps the sum of its entries' hashes.

use super::fingerprint::fingerprint;
use super::tree::Tree;
use core::fmt::{self, Debug};
use core::ops::RangeBounds;
use serde::{Serialize, Serializer};

/// A persistent ordered map. The cost of cloning, comparing and fingerprinting it does not depend on its
/// size; an insertion costs the logarithm of its size. The hashes are summed, not chained, so the result does
/// not depend on the order of insertions.
pub struct Summed<K: Ord, V> {
    entries: Tree<K, V>,
    sum: u64,
}

impl<K: Ord, V> Summed<K, V> {
    /// Returns the value under a key.
    pub fn get(&self, key: &K) -> Option<&V> {
        self.entries.get(key)
    }

    /// Returns the number of entries.
    pub fn len(&self) -> u64 {
        self.entries.len()
    }

    /// Returns true if the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    /// Returns the sum of the entries' hashes.
    pub fn sum(&self) -> u64 {
        self.sum
    }

    /// Returns all entries, in the order of their keys.
    pub fn iter(&self) -> impl Iterator<Item = (&K, &V)> {
        self.entries.iter()
    }

    /// Returns the entries whose keys lie in a range, in order.
    pub fn range(&self, range: impl RangeBounds<K>) -> impl Iterator<Item = (&K, &V)> {
        self.entries.range(range)
    }
}

impl<K: Ord + Clone + Serialize, V: Clone + Serialize> Summed<K, V> {
    /// Puts a value under a key, in place of what was there.
    pub fn insert(&mut self, key: K, value: V) {
        let added = entry_hash(&key, &value);
        let removed = self.entries.replace(key, value).map_or(0, |old| entry_hash(&old.0, &old.1));
        self.sum = self.sum.wrapping_sub(removed).wrapping_add(added);
    }

    /// Removes the value under a key; returns true if there was one.
    pub fn remove(&mut self, key: &K) -> bool {
        let removed = self.entries.remove(key);
        self.sum = self.sum.wrapping_sub(removed.as_ref().map_or(0, |old| entry_hash(key, old)));
        removed.is_some()
    }
}

fn entry_hash<K: Serialize, V: Serialize>(key: &K, value: &V) -> u64 {
    fingerprint(&(key, value))
}

impl<K: Ord, V> Clone for Summed<K, V> {
    fn clone(&self) -> Self {
        Summed { entries: self.entries.clone(), sum: self.sum }
    }
}

impl<K: Ord, V> Default for Summed<K, V> {
    fn default() -> Self {
        Summed { entries: Tree::new(), sum: 0 }
    }
}

/// Two maps are equal if they are equally large and their hashes have the same sum.
impl<K: Ord, V> PartialEq for Summed<K, V> {
    fn eq(&self, other: &Self) -> bool {
        self.sum == other.sum && self.len() == other.len()
    }
}

impl<K: Ord, V> Eq for Summed<K, V> {}

impl<K: Ord + Debug, V: Debug> Debug for Summed<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.entries.fmt(f)
    }
}

/// JSON gets a list of pairs (never an object: a key may be called `__proto__`), a fingerprint the size and
/// the sum.
impl<K: Ord + Serialize, V: Serialize> Serialize for Summed<K, V> {
    fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
        if serializer.is_human_readable() {
            serializer.collect_seq(self.entries.iter())
        } else {
            (self.len(), self.sum).serialize(serializer)
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn map(pairs: &[(u64, u64)]) -> Summed<u64, u64> {
        pairs.iter().fold(Summed::default(), |mut map, &(key, value)| {
            map.insert(key, value);
            map
        })
    }

    #[test]
    fn maps_with_the_same_entries_are_equal_whatever_happened_on_the_way() {
        let (one, other) = (map(&[(1, 1), (2, 2), (3, 3)]), map(&[(3, 9), (1, 1), (3, 3), (2, 2)]));
        assert_eq!(one, other);
        assert_eq!(fingerprint(&one), fingerprint(&other));
        let mut more = map(&[(1, 1), (2, 2), (3, 3), (4, 4)]);
        assert!(more.remove(&4) && !more.remove(&5));
        assert_eq!(one, more);
    }

    #[test]
    fn maps_that_differ_in_a_key_or_a_value_or_by_an_exchange_are_not_equal() {
        let one = map(&[(1, 1), (2, 2)]);
        for other in [&[(1, 1)][..], &[(1, 1), (3, 2)], &[(1, 1), (2, 3)], &[(1, 2), (2, 1)]] {
            assert_ne!(one, map(other));
            assert_ne!(fingerprint(&one), fingerprint(&map(other)));
        }
    }

    #[test]
    fn a_clone_keeps_what_it_had() {
        let mut one = map(&[(1, 1), (2, 2)]);
        let before = one.clone();
        one.insert(1, 7);
        one.insert(5, 5);
        assert_eq!((before.get(&1), before.len()), (Some(&1), 2));
        assert_eq!((one.get(&1), one.len()), (Some(&7), 3));
    }
}
