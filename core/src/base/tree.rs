//! A persistent ordered map: a clone copies one pointer, and the two maps share all entries until one of them
//! is changed.
//!
//! It is a weight-balanced tree (Nievergelt and Reingold, "Binary search trees of bounded balance", 1973): no
//! subtree is more than three times as large as its neighbour. Each node knows the size of its subtree, so
//! entries are also found by their place, which is all that walking needs. The engine has some thirty kinds
//! of map, so the code of each must be small.

use alloc::rc::Rc;
use core::cmp::Ordering;
use core::fmt::{self, Debug};
use core::mem;
use core::ops::{Bound, Index, RangeBounds};

/// A persistent ordered map from `K` to `V`.
pub struct Tree<K, V>(Link<K, V>);

type Link<K, V> = Option<Rc<Node<K, V>>>;

struct Node<K, V> {
    entry: Rc<(K, V)>,
    left: Link<K, V>,
    right: Link<K, V>,
    /// The number of entries in this node and below it.
    size: usize,
}

impl<K, V> Clone for Node<K, V> {
    fn clone(&self) -> Self {
        let Node { entry, left, right, size } = self;
        Node { entry: entry.clone(), left: left.clone(), right: right.clone(), size: *size }
    }
}

fn size<K, V>(link: &Link<K, V>) -> usize {
    link.as_ref().map_or(0, |node| node.size)
}

/// Returns a node that may be changed, after copying it if another map shares it. It is not inlined, to keep
/// the code small.
#[inline(never)]
fn unshared<K, V>(node: &mut Rc<Node<K, V>>) -> &mut Node<K, V> {
    Rc::make_mut(node)
}

impl<K, V> Node<K, V> {
    /// Restores the node's balance and size after one of its subtrees has gained or lost one entry.
    fn settle(&mut self) {
        let (left, right) = (size(&self.left), size(&self.right));
        if left + right > 1 {
            if right > 3 * left {
                self.lift_right();
            } else if left > 3 * right {
                self.lift_left();
            }
        }
        self.count();
    }

    /// Updates the node's `size` from the sizes of its subtrees.
    fn count(&mut self) {
        self.size = size(&self.left) + size(&self.right) + 1;
    }

    /// Rotates left, so that the right child takes the place of this node. If the child's inner subtree is
    /// heavy, rotates the child first.
    fn lift_right(&mut self) {
        let Some(mut child) = self.right.take() else { return };
        let node = unshared(&mut child);
        if size(&node.left) >= 2 * size(&node.right) {
            node.lift_left();
        }
        self.right = node.left.take();
        self.count();
        mem::swap(self, node);
        self.left = Some(child);
        self.count();
    }

    /// Rotates right, so that the left child takes the place of this node. If the child's inner subtree is
    /// heavy, rotates the child first.
    fn lift_left(&mut self) {
        let Some(mut child) = self.left.take() else { return };
        let node = unshared(&mut child);
        if size(&node.right) >= 2 * size(&node.left) {
            node.lift_right();
        }
        self.left = node.right.take();
        self.count();
        mem::swap(self, node);
        self.right = Some(child);
        self.count();
    }
}

/// Inserts an entry, and returns the one that had the same key.
fn insert<K: Ord, V>(link: &mut Link<K, V>, entry: Rc<(K, V)>) -> Option<Rc<(K, V)>> {
    let Some(node) = link else {
        *link = Some(Rc::new(Node { entry, left: None, right: None, size: 1 }));
        return None;
    };
    let node = Rc::make_mut(node);
    let old = match entry.0.cmp(&node.entry.0) {
        Ordering::Less => insert(&mut node.left, entry),
        Ordering::Greater => insert(&mut node.right, entry),
        Ordering::Equal => return Some(mem::replace(&mut node.entry, entry)),
    };
    // A tree that holds as many entries as before is still balanced.
    if old.is_none() {
        node.settle();
    }
    old
}

/// Removes and returns the entry at index `position` of this subtree, counted from the smallest key.
fn remove<K, V>(link: &mut Link<K, V>, position: usize) -> Option<Rc<(K, V)>> {
    let node = unshared(link.as_mut()?);
    let before = size(&node.left);
    let removed = match position.cmp(&before) {
        Ordering::Less => remove(&mut node.left, position),
        Ordering::Greater => remove(&mut node.right, position - before - 1),
        // The next entry takes its place, if there is one below.
        Ordering::Equal => match remove(&mut node.right, 0) {
            Some(next) => Some(mem::replace(&mut node.entry, next)),
            None => {
                let (entry, left) = (node.entry.clone(), node.left.take());
                *link = left;
                return Some(entry);
            }
        },
    };
    node.settle();
    removed
}

impl<K, V> Tree<K, V> {
    /// Creates a map without entries.
    pub const fn new() -> Tree<K, V> {
        Tree(None)
    }

    /// Returns the number of entries.
    pub fn len(&self) -> u64 {
        size(&self.0) as u64
    }

    /// Returns true if the map has no entries.
    pub fn is_empty(&self) -> bool {
        self.0.is_none()
    }

    /// Removes every entry.
    pub(crate) fn clear(&mut self) {
        *self = Tree::new();
    }

    /// Returns the entry at the index `position` in the order of the keys; none if there are not that many.
    fn at(&self, mut position: usize) -> Option<(&K, &V)> {
        let mut link = &self.0;
        while let Some(node) = link {
            let before = size(&node.left);
            link = match position.cmp(&before) {
                Ordering::Less => &node.left,
                Ordering::Equal => return Some((&node.entry.0, &node.entry.1)),
                Ordering::Greater => {
                    position -= before + 1;
                    &node.right
                }
            };
        }
        None
    }

    /// Returns the entry with the smallest key.
    pub fn first(&self) -> Option<(&K, &V)> {
        self.at(0)
    }

    /// Returns the entry with the largest key.
    pub fn last(&self) -> Option<(&K, &V)> {
        self.at(size(&self.0).checked_sub(1)?)
    }

    /// Returns all entries, smallest key first.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        (0..size(&self.0)).filter_map(|position| self.at(position))
    }
}

impl<K: Ord, V> Tree<K, V> {
    /// Returns the index of a key in sorted order, or as an error the index at which it would be inserted.
    fn find(&self, key: &K) -> Result<usize, usize> {
        let (mut link, mut position) = (&self.0, 0);
        while let Some(node) = link {
            let before = size(&node.left);
            link = match key.cmp(&node.entry.0) {
                Ordering::Less => &node.left,
                Ordering::Equal => return Ok(position + before),
                Ordering::Greater => {
                    position += before + 1;
                    &node.right
                }
            };
        }
        Err(position)
    }

    /// Returns the value under a key.
    pub fn get(&self, key: &K) -> Option<&V> {
        let mut link = &self.0;
        while let Some(node) = link {
            link = match key.cmp(&node.entry.0) {
                Ordering::Less => &node.left,
                Ordering::Equal => return Some(&node.entry.1),
                Ordering::Greater => &node.right,
            };
        }
        None
    }

    /// Returns true if there is a value under the key.
    pub(crate) fn contains_key(&self, key: &K) -> bool {
        self.get(key).is_some()
    }

    /// Returns the entries whose keys lie in a range, smallest key first. A range that ends before it starts
    /// has none.
    pub(crate) fn range(&self, range: impl RangeBounds<K>) -> impl DoubleEndedIterator<Item = (&K, &V)> {
        // The index of the first entry with a larger key.
        let after = |key| self.find(key).map_or_else(|position| position, |position| position + 1);
        // The index of the first entry with this key or a larger one.
        let before = |key| self.find(key).unwrap_or_else(|position| position);
        let from = match range.start_bound() {
            Bound::Included(key) => before(key),
            Bound::Excluded(key) => after(key),
            Bound::Unbounded => 0,
        };
        let upto = match range.end_bound() {
            Bound::Included(key) => after(key),
            Bound::Excluded(key) => before(key),
            Bound::Unbounded => size(&self.0),
        };
        (from..upto).filter_map(|position| self.at(position))
    }

    /// Puts a value under a key, in place of what was there.
    pub fn insert(&mut self, key: K, value: V) {
        self.replace(key, value);
    }

    /// Puts a value under a key, and returns the entry that it replaces.
    pub(super) fn replace(&mut self, key: K, value: V) -> Option<Rc<(K, V)>> {
        insert(&mut self.0, Rc::new((key, value)))
    }
}

impl<K: Ord + Clone, V: Clone> Tree<K, V> {
    /// Returns the value under a key, to be changed.
    pub fn get_mut(&mut self, key: &K) -> Option<&mut V> {
        // A missing key must not copy the nodes on the way to it.
        if !self.contains_key(key) {
            return None;
        }
        let mut link = &mut self.0;
        while let Some(node) = link {
            let node = Rc::make_mut(node);
            link = match key.cmp(&node.entry.0) {
                Ordering::Less => &mut node.left,
                Ordering::Equal => return Some(&mut Rc::make_mut(&mut node.entry).1),
                Ordering::Greater => &mut node.right,
            };
        }
        None
    }

    /// Calls a function with every entry, smallest key first, so that it can change the values.
    pub(crate) fn each_mut(&mut self, mut change: impl FnMut(&K, &mut V)) {
        /// Calls `change` with each entry of a subtree in order. Nodes that another map shares are copied
        /// first.
        fn each<K: Clone, V: Clone>(link: &mut Link<K, V>, change: &mut impl FnMut(&K, &mut V)) {
            if let Some(node) = link {
                let node = Rc::make_mut(node);
                each(&mut node.left, change);
                let (key, value) = Rc::make_mut(&mut node.entry);
                change(key, value);
                each(&mut node.right, change);
            }
        }
        each(&mut self.0, &mut change);
    }

    /// Removes the value under a key and returns it.
    pub fn remove(&mut self, key: &K) -> Option<V> {
        let position = self.find(key).ok()?;
        Some(Rc::unwrap_or_clone(remove(&mut self.0, position)?).1)
    }
}

impl<K, V> Clone for Tree<K, V> {
    fn clone(&self) -> Self {
        Tree(self.0.clone())
    }
}

impl<K, V> Default for Tree<K, V> {
    fn default() -> Self {
        Tree::new()
    }
}

impl<K: Ord, V> FromIterator<(K, V)> for Tree<K, V> {
    fn from_iter<I: IntoIterator<Item = (K, V)>>(entries: I) -> Self {
        let mut tree = Tree::new();
        entries.into_iter().for_each(|(key, value)| tree.insert(key, value));
        tree
    }
}

impl<K: Ord, V, const N: usize> From<[(K, V); N]> for Tree<K, V> {
    fn from(entries: [(K, V); N]) -> Self {
        entries.into_iter().collect()
    }
}

/// Panics if there is no value under the key.
impl<K: Ord, V> Index<&K> for Tree<K, V> {
    type Output = V;

    fn index(&self, key: &K) -> &V {
        self.get(key).expect("the key has a value")
    }
}

impl<K: PartialEq, V: PartialEq> PartialEq for Tree<K, V> {
    fn eq(&self, other: &Self) -> bool {
        let same = match (&self.0, &other.0) {
            (Some(one), Some(another)) => Rc::ptr_eq(one, another),
            _ => false,
        };
        same || self.len() == other.len() && self.iter().eq(other.iter())
    }
}

impl<K: Eq, V: Eq> Eq for Tree<K, V> {}

impl<K: Debug, V: Debug> Debug for Tree<K, V> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_map().entries(self.iter()).finish()
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::KeyedRng;
    use alloc::collections::BTreeMap;
    use alloc::vec::Vec;
    use core::ops::Bound;

    fn entries(tree: &Tree<u32, u64>) -> Vec<(u32, u64)> {
        tree.iter().map(|(&key, &value)| (key, value)).collect()
    }

    /// Checks the sizes and the balance of all nodes.
    fn is_right(link: &Link<u32, u64>) -> bool {
        link.as_ref().is_none_or(|node| {
            let (left, right) = (size(&node.left), size(&node.right));
            let balanced = left + right <= 1 || left <= 3 * right && right <= 3 * left;
            balanced && node.size == left + right + 1 && is_right(&node.left) && is_right(&node.right)
        })
    }

    #[test]
    fn it_does_what_a_map_does_and_leaves_its_clones_alone() {
        let (mut tree, mut map) = (Tree::new(), BTreeMap::new());
        let mut past: Vec<(Tree<u32, u64>, BTreeMap<u32, u64>)> = Vec::new();
        for n in 0..6_000u64 {
            let draw = KeyedRng::new(5).key(n);
            let key = draw.key(0).below(300);
            // It grows at first, then shrinks.
            let growth = if n < 3_000 { 7 } else { 3 };
            match draw.key(1).below(10) {
                choice if choice < growth => {
                    tree.insert(key, n);
                    map.insert(key, n);
                }
                9 => {
                    let changed = tree.get_mut(&key).map(|value| *value += 1);
                    assert_eq!(changed, map.get_mut(&key).map(|value| *value += 1));
                }
                _ => assert_eq!(tree.remove(&key), map.remove(&key)),
            }
            assert_eq!(tree.get(&key), map.get(&key));
            assert_eq!(tree.len(), map.len() as u64);
            assert!(is_right(&tree.0));
            if n % 500 == 0 {
                past.push((tree.clone(), map.clone()));
            }
        }
        past.push((tree, map));
        for (tree, map) in past {
            assert_eq!(entries(&tree), map.into_iter().collect::<Vec<_>>());
        }
    }

    #[test]
    fn keys_that_come_in_order_make_no_long_branch() {
        for backwards in [false, true] {
            let mut tree: Tree<u32, u64> = Tree::new();
            for key in 0..1_000 {
                tree.insert(if backwards { 1_000 - key } else { key }, 0);
            }
            assert!(is_right(&tree.0));
            while let Some(&first) = tree.first().map(|(key, _)| key) {
                tree.remove(&first);
                assert!(is_right(&tree.0));
            }
        }
    }

    #[test]
    fn a_range_is_walked_both_ways() {
        let mut tree = Tree::new();
        let mut map = BTreeMap::new();
        for key in (0..100).step_by(3) {
            tree.insert(key, u64::from(key));
            map.insert(key, u64::from(key));
        }
        for from in 0..=30u32 {
            for to in from + 1..=32 {
                for bounds in [
                    (Bound::Included(from), Bound::Excluded(to)),
                    (Bound::Excluded(from), Bound::Included(to)),
                    (Bound::Unbounded, Bound::Included(to)),
                    (Bound::Included(from), Bound::Unbounded),
                ] {
                    assert!(tree.range(bounds).eq(map.range(bounds)), "{bounds:?}");
                    assert!(tree.range(bounds).rev().eq(map.range(bounds).rev()), "{bounds:?} backwards");
                }
            }
        }
    }

    #[test]
    fn every_value_can_be_changed_at_once() {
        let mut tree: Tree<u32, u64> = (0..50).map(|key| (key, 0)).collect();
        let before = tree.clone();
        let mut keys = Vec::new();
        tree.each_mut(|&key, value| {
            keys.push(key);
            *value = u64::from(key) + 1;
        });
        assert_eq!(keys, (0..50).collect::<Vec<_>>());
        assert!(tree.iter().all(|(&key, &value)| value == u64::from(key) + 1));
        assert!(before.iter().all(|(_, &value)| value == 0));
        tree.clear();
        assert_eq!((tree.len(), tree.iter().count(), before.len()), (0, 0, 50));
    }

    #[test]
    fn maps_are_equal_if_their_entries_are_whatever_their_shape() {
        let (mut one, mut other) = (Tree::new(), Tree::new());
        for key in 0..20 {
            one.insert(key, key);
            other.insert(19 - key, 19 - key);
        }
        assert_eq!(one, other);
        other.insert(3, 4);
        assert_ne!(one, other);
    }
}
