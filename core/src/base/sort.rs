//! Stable sorts that add almost no code, for lists that are sorted seldom.
//!
//! The standard sort is compiled anew for each type of item and each comparison, which adds 5 KB to the engine
//! every time. These functions share one copy of it, which sorts positions. That is about half as fast, so the
//! pairs of a job and the steps of a run use the standard sort.

use alloc::vec::Vec;
use core::cmp::Ordering;

/// Sorts the items in ascending order.
pub fn ascending<T: Ord>(items: &mut [T]) {
    by(items, T::cmp);
}

/// Sorts the items by their keys. It computes each key once.
pub fn by_key<T, K: Ord>(items: &mut [T], key: impl FnMut(&T) -> K) {
    let keys: Vec<K> = items.iter().map(key).collect();
    let order = order(items.len(), &|one, other| keys[one].cmp(&keys[other]));
    arrange(order, &mut |one, other| items.swap(one, other));
}

/// Sorts the items with a comparison.
pub fn by<T>(items: &mut [T], compare: impl Fn(&T, &T) -> Ordering) {
    let order = order(items.len(), &|one, other| compare(&items[one], &items[other]));
    arrange(order, &mut |one, other| items.swap(one, other));
}

/// Collects the items into an ordered set or map by inserting each. `collect` would sort them first.
pub fn inserted<C: Default + Extend<T>, T>(items: impl IntoIterator<Item = T>) -> C {
    let mut collection = C::default();
    collection.extend(items);
    collection
}

/// Returns, for each position of the sorted list, the position that its item has now.
#[inline(never)]
fn order(count: usize, compare: &dyn Fn(usize, usize) -> Ordering) -> Vec<usize> {
    let mut order: Vec<usize> = (0..count).collect();
    order.sort_by(|&one, &other| compare(one, other));
    order
}

/// Moves the items to their positions, one cycle of the permutation after another.
#[inline(never)]
fn arrange(mut order: Vec<usize>, swap: &mut dyn FnMut(usize, usize)) {
    for start in 0..order.len() {
        let mut position = start;
        while order[position] != start {
            let source = order[position];
            swap(position, source);
            order[position] = position;
            position = source;
        }
        order[position] = position;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_short_list_is_sorted_like_by_the_standard_stable_sort() {
        for length in 0..=6 {
            for digits in 0..4_u32.pow(length) {
                let list: Vec<(u32, u32)> = (0..length).map(|at| (digits / 4_u32.pow(at) % 4, at)).collect();
                let mut expected = list.clone();
                expected.sort_by_key(|&(key, _)| key);

                let mut with_keys = list.clone();
                by_key(&mut with_keys, |&(key, _)| key);
                assert_eq!(with_keys, expected);

                let mut compared = list;
                by(&mut compared, |one, other| one.0.cmp(&other.0));
                assert_eq!(compared, expected);
            }
        }
    }
}
