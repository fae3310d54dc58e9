//! The order of a stack.
//!
//! While one value or another is surely inside, the stack is never empty. So one value is at its bottom all that time: it can
//! be pushed at the beginning of this stretch and popped at its end. Any such value will do. Without it, the stretch falls into
//! smaller ones, which are ordered in the same way, from left to right.
//!
//! An *order* is a linearization: a sequence of the operations that respects their times and explains their answers.
//! An *item* is a value with the operations that add and take it. A *point* is the rank of a time; `end` is the point after all others.
//! A value is *surely inside* after the answer to its push and before the call of its pop. An *edge* is either end of that time.

use super::values::{Item, Step, sorted};
use alloc::vec;
use alloc::vec::Vec;

/// Returns the pushes and pops of `items` in an order that fits a stack, each with its point; none if no order does.
pub(super) fn order(items: &[Item]) -> Option<Vec<Step>> {
    // True if the value is surely inside for some time: its push was answered before its pop was called.
    let stays = |item: usize| items[item].add.last < items[item].take.first;
    // The points at which values begin and cease to be surely inside.
    let ends = |item: usize| [(items[item].add.last, true, item), (items[item].take.first, false, item)];
    let mut edges: Vec<(u32, bool, usize)> =
        (0..items.len()).filter(|&item| stays(item)).flat_map(ends).collect();
    edges.sort_unstable();
    let mut leaves = vec![[0; 2]; items.len()];
    edges.iter().enumerate().for_each(|(leaf, &(_, begins, item))| leaves[item][usize::from(begins)] = leaf);
    let mut tree = Tree::new(edges.iter().map(|&(_, begins, _)| if begins { BEGINS } else { CEASES }));
    let mut calls =
        sorted(items, |item| item.add.first).into_iter().filter(|&(_, item)| stays(item)).peekable();
    let mut is_placed = vec![false; items.len()];
    let (mut steps, mut pops) = (Vec::new(), Vec::<Step>::new());
    for &(left, _, first) in &edges {
        while !is_placed[first] {
            while let Some((_, item)) = calls.next_if(|&(point, _)| point <= left) {
                tree.set(leaves[item][1], Node { bottom: (items[item].take.last, item as u32), ..BEGINS });
            }
            let (leaf, (last, item)) = tree.first_stretch();
            let (right, item) = (edges[leaf].0, item as usize);
            if last < right {
                return None;
            }
            is_placed[item] = true;
            leaves[item].into_iter().for_each(|leaf| tree.set(leaf, GONE));
            steps.extend(core::iter::from_fn(|| pops.pop_if(|pop| pop.point <= left)));
            steps.push(Step { point: left, item, takes: false });
            pops.push(Step { point: right, item, takes: true });
        }
    }
    steps.extend(pops.into_iter().rev());
    // A value whose push and pop overlap is popped right after its push.
    for item in (0..items.len()).filter(|&item| !stays(item)) {
        steps.extend([false, true].map(|takes| Step { point: items[item].take.first, item, takes }));
    }
    steps.sort_by_key(|step| step.point);
    Some(steps)
}

/// A summary of neighbouring edges.
#[derive(Clone, Copy)]
struct Node {
    /// The change in the number of values inside, after all these edges, and at its lowest after any of them.
    change: i32,
    lowest: i32,
    /// Of the values that begin here and can be pushed by now, the one that can be popped latest, with that point.
    bottom: (u32, u32),
}

const BEGINS: Node = Node { change: 1, lowest: 1, bottom: (0, 0) };
const CEASES: Node = Node { change: -1, lowest: -1, ..BEGINS };
const GONE: Node = Node { change: 0, lowest: i32::MAX / 2, ..BEGINS };

impl Node {
    /// Returns the summary of these edges followed by those of `next`.
    fn then(self, next: Node) -> Node {
        Node {
            change: self.change + next.change,
            lowest: self.lowest.min(self.change + next.lowest),
            bottom: self.bottom.max(next.bottom),
        }
    }
}

/// A segment tree over the edges. Node n has the children 2n and 2n + 1.
struct Tree(Vec<Node>);

impl Tree {
    /// Builds a segment tree over `leaves`: each inner node summarises its two children.
    fn new(leaves: impl ExactSizeIterator<Item = Node>) -> Tree {
        let width = leaves.len().next_power_of_two();
        let mut nodes = vec![GONE; 2 * width];
        nodes[width..].iter_mut().zip(leaves).for_each(|(node, leaf)| *node = leaf);
        (1..width).rev().for_each(|at| nodes[at] = nodes[2 * at].then(nodes[2 * at + 1]));
        Tree(nodes)
    }

    /// Replaces the leaf with the index `leaf`, and updates the summaries above it.
    fn set(&mut self, leaf: usize, node: Node) {
        let mut at = self.0.len() / 2 + leaf;
        self.0[at] = node;
        while at > 1 {
            at /= 2;
            self.0[at] = self.0[2 * at].then(self.0[2 * at + 1]);
        }
    }

    /// Finds the end of the first stretch in which the stack is never empty. Returns the index of that edge, and the best value for the
    /// stretch's bottom: the last point at which the value can be popped, and the index of its item.
    fn first_stretch(&self) -> (usize, (u32, u32)) {
        let (width, mut at, mut before) = (self.0.len() / 2, 1, GONE);
        while at < width {
            at *= 2;
            let with_left = before.then(self.0[at]);
            if with_left.lowest > 0 {
                (before, at) = (with_left, at + 1);
            }
        }
        (at - width, before.bottom)
    }
}
