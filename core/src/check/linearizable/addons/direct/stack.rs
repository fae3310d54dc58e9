//! The order of a stack.
//!
//! While one value or another is surely inside, the stack is never empty. So one value is at its bottom all
//! that time: it can be pushed at the beginning of this stretch and popped at its end. Any such value will
//! do. Without it, the stretch falls into smaller ones, which are ordered in the same way, from left to
//! right.
//!
//! The module `values` explains items, points and “surely inside”. An edge is either end of the time in which
//! a value is surely inside.

use super::values::{Item, Step, sorted};
use alloc::vec;
use alloc::vec::Vec;

/// Returns the pushes and pops of `items` in an order that fits a stack, each with its point; none if no
/// order does.
pub(super) fn order(items: &[Item]) -> Option<Vec<Step>> {
    // True if the value is surely inside for some time: its push was answered before its pop was called.
    // `add` is the push and `take` the pop. `first` is the point of an operation's call, and `last` that of
    // its answer.
    let stays = |item: usize| items[item].add.last < items[item].take.first;
    // An edge is its point, true if the value begins (false if it ceases) to be surely inside, and the item.
    let edges_of = |item: usize| [(items[item].add.last, true, item), (items[item].take.first, false, item)];
    let mut edges: Vec<(u32, bool, usize)> =
        (0..items.len()).filter(|&item| stays(item)).flat_map(edges_of).collect();
    edges.sort_unstable();
    // For each item, the indexes of its two edges: where it ceases, and where it begins.
    let mut edge_indexes = vec![[0; 2]; items.len()];
    for (index, &(_, begins, item)) in edges.iter().enumerate() {
        edge_indexes[item][usize::from(begins)] = index;
    }
    let mut tree =
        Tree::new(edges.iter().map(|&(_, begins, _)| if begins { OPENING_EDGE } else { CLOSING_EDGE }));
    let mut calls =
        sorted(items, |item| item.add.first).into_iter().filter(|&(_, item)| stays(item)).peekable();
    let mut is_placed = vec![false; items.len()];
    let (mut steps, mut pops) = (Vec::new(), Vec::<Step>::new());
    for &(stretch_start, _, leftmost_item) in &edges {
        while !is_placed[leftmost_item] {
            // Each value whose push was called by the start of the stretch is a candidate for its bottom.
            while let Some((_, item)) = calls.next_if(|&(point, _)| point <= stretch_start) {
                let [_, begin_edge] = edge_indexes[item];
                tree.set(
                    begin_edge,
                    Summary { bottom: (items[item].take.last, item as u32), ..OPENING_EDGE },
                );
            }
            let (end_edge, (latest_pop, item)) = tree.first_stretch();
            let (stretch_end, item) = (edges[end_edge].0, item as usize);
            // No candidate can stay at the bottom until the stretch ends.
            if latest_pop < stretch_end {
                return None;
            }
            is_placed[item] = true;
            edge_indexes[item].into_iter().for_each(|leaf| tree.set(leaf, REMOVED));
            // The pops of the stretches that have ended come before this push.
            steps.extend(core::iter::from_fn(|| pops.pop_if(|pop| pop.point <= stretch_start)));
            steps.push(Step { point: stretch_start, item, takes: false });
            pops.push(Step { point: stretch_end, item, takes: true });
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

#[derive(Clone, Copy)]
struct Summary {
    /// The change in the number of values inside, over all these edges.
    change: i32,
    /// The lowest running total of that change, after any of these edges.
    lowest: i32,
    /// The best candidate for the bottom among the values that begin here: the last point at which it can be
    /// popped, and its item.
    bottom: (u32, u32),
}

const OPENING_EDGE: Summary = Summary { change: 1, lowest: 1, bottom: (0, 0) };
const CLOSING_EDGE: Summary = Summary { change: -1, lowest: -1, ..OPENING_EDGE };
const REMOVED: Summary = Summary { change: 0, lowest: i32::MAX / 2, ..OPENING_EDGE };

impl Summary {
    /// Returns the summary of these edges followed by those of `next`.
    fn followed_by(self, next: Summary) -> Summary {
        Summary {
            change: self.change + next.change,
            lowest: self.lowest.min(self.change + next.lowest),
            bottom: self.bottom.max(next.bottom),
        }
    }
}

/// A segment tree over the edges. Node n has the children 2n and 2n + 1.
struct Tree(Vec<Summary>);

impl Tree {
    /// Builds a segment tree over `leaves`: each inner node summarises its two children.
    fn new(leaves: impl ExactSizeIterator<Item = Summary>) -> Tree {
        let width = leaves.len().next_power_of_two();
        let mut nodes = vec![REMOVED; 2 * width];
        nodes[width..].iter_mut().zip(leaves).for_each(|(node, leaf)| *node = leaf);
        (1..width).rev().for_each(|index| nodes[index] = nodes[2 * index].followed_by(nodes[2 * index + 1]));
        Tree(nodes)
    }

    /// Replaces the leaf with the index `leaf`, and updates the summaries above it.
    fn set(&mut self, leaf: usize, node: Summary) {
        let mut index = self.0.len() / 2 + leaf;
        self.0[index] = node;
        while index > 1 {
            index /= 2;
            self.0[index] = self.0[2 * index].followed_by(self.0[2 * index + 1]);
        }
    }

    /// Finds the end of the first stretch in which the stack is never empty. Returns the index of that edge,
    /// and the best value for the stretch's bottom: the last point at which the value can be popped, and the
    /// index of its item.
    fn first_stretch(&self) -> (usize, (u32, u32)) {
        let (width, mut index, mut before) = (self.0.len() / 2, 1, REMOVED);
        while index < width {
            index *= 2;
            let with_left = before.followed_by(self.0[index]);
            // The stack is never empty within the left child, so the stretch ends in the right child.
            if with_left.lowest > 0 {
                (before, index) = (with_left, index + 1);
            }
        }
        (index - width, before.bottom)
    }
}
