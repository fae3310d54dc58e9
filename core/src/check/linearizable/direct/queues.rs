//! The orders of a queue and of a priority queue.
//!
//! An *order* is a linearization: a sequence of the operations that respects their times and explains their answers.
//! An *item* is a value with the operations that add and take it. A *point* is the rank of a time; `end` is the point after all others.
//! A `Step` says at which point an item is added or taken.

use super::values::{Free, Item, Step, sorted};
use alloc::collections::VecDeque;
use alloc::vec;
use alloc::vec::Vec;

/// Returns the enqueues and dequeues of `items` in an order that fits a queue; none if no order does.
/// A value can be the next if no remaining value must be added before it or taken before it.
pub(super) fn first_in_first_out(items: &[Item]) -> Option<Vec<Step>> {
    // The items' indexes, each with the point that `point` selects, sorted by that point.
    let by = |point| sorted(items, point).into_iter().peekable();
    let mut sides = [
        (by(|item| item.add.first), by(|item| item.add.last)),
        (by(|item| item.take.first), by(|item| item.take.last)),
    ];
    let (mut ready_sides, mut is_placed) = (vec![0u8; items.len()], vec![false; items.len()]);
    let (mut ready, mut steps) = (VecDeque::new(), Vec::new());
    let (mut added, mut taken) = (0, 0);
    for _ in items {
        for (calls, answers) in &mut sides {
            while answers.next_if(|&(_, item)| is_placed[item]).is_some() {}
            let &(deadline, _) = answers.peek()?;
            while let Some((_, item)) = calls.next_if(|&(point, _)| point <= deadline) {
                ready_sides[item] += 1;
                ready.extend((ready_sides[item] == 2).then_some(item));
            }
        }
        let item = ready.pop_front()?;
        is_placed[item] = true;
        (added, taken) = (items[item].add.first.max(added), items[item].take.first.max(taken));
        steps.extend([Step { point: added, item, takes: false }, Step { point: taken, item, takes: true }]);
    }
    steps.sort_by_key(|step| step.point);
    Some(steps)
}

/// Returns the inserts and polls of `items` in an order that fits a priority queue; none if no order does. `items` must be sorted by
/// priority. Each value is taken at the first point at which no more urgent value is in the queue, and is added as late as possible. So it
/// hinders the less urgent values no more than it must.
pub(super) fn by_priority(items: &[Item], end: u32) -> Option<Vec<Step>> {
    let mut free = Free::new(end);
    let (mut steps, mut staying) = (Vec::new(), Vec::new());
    for (item, Item { add, take }) in items.iter().enumerate() {
        let point = free.first_in(take)?;
        free.block(add.last, point, |_| {});
        // A value that stays is added after everything else at its point.
        let list = if add.last < point { &mut staying } else { &mut steps };
        list.push(Step { point: add.last.min(point), item, takes: false });
        steps.push(Step { point, item, takes: true });
    }
    steps.append(&mut staying);
    steps.sort_by_key(|step| step.point);
    Some(steps)
}
