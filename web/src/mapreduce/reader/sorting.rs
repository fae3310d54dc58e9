//! One sort for all lists of the reader. The standard library compiles several kilobytes for each type and
//! comparator, which would all be a part of the first load.

use std::cmp::Ordering;
use std::collections::BTreeMap;

/// Returns the items in the order of `compare`. Equal items keep their order.
pub(super) fn sorted<T>(items: &[T], compare: impl Fn(&T, &T) -> Ordering) -> impl Iterator<Item = &T> {
    let indexes = sorted_indexes(items.len(), &|one, other| compare(&items[one], &items[other]));
    indexes.into_iter().map(|index| &items[index])
}

fn sorted_indexes(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut indexes: Vec<usize> = (0..count).collect();
    indexes.sort_by(|&one, &other| compare(one, other));
    indexes
}

/// Like `collect`, which sorts the entries first.
pub(super) fn map_of<K: Ord, V>(entries: impl Iterator<Item = (K, V)>) -> BTreeMap<K, V> {
    let mut map = BTreeMap::new();
    map.extend(entries);
    map
}
