//! What queues, stacks and priority queues share: each value is added once, and taken at most once.
//!
//! Times are replaced by their ranks, called *points*. Operations at one point may be in any order. A value
//! is *surely inside* at the points after the answer to its addition and before the call that takes it.
//!
//! The answer “empty” needs a point at which no value is surely inside. Any such point will do: each value
//! can lie wholly before it or wholly after it, and a part of the values has an order if all of them have
//! one.

use super::{NoOrder, lost, queues, stack};
use crate::check::linearizable::addons::collection::priority;
use crate::check::linearizable::{Call, Model, Operation, Reply, Value};
use alloc::vec::Vec;

/// Stands for the place of the taking operation if no operation takes the value. Such a value is *lost*.
const NEVER_TAKEN: u32 = u32::MAX;

/// An operation: its place in the history, and the first and last point at which it can take effect.
#[derive(Clone, Copy)]
pub(super) struct Span {
    pub(super) index: u32,
    pub(super) first: u32,
    pub(super) last: u32,
}

/// The two operations of a value.
#[derive(Clone, Copy)]
pub(super) struct Item {
    pub(super) add: Span,
    pub(super) take: Span,
}

impl Item {
    /// Pairs the two operations, and narrows their spans: a value cannot be taken before it is added.
    fn new(add: Span, take: Span) -> Item {
        Item {
            add: Span { last: add.last.min(take.last), ..add },
            take: Span { first: take.first.max(add.first), ..take },
        }
    }

    /// Returns true if no answer shows that the value was taken.
    pub(super) fn is_lost(&self) -> bool {
        self.take.index == NEVER_TAKEN
    }
}

/// An operation in an order: at `point`, the item with the index `item` is added, or taken if `takes` is
/// true.
#[derive(Clone, Copy)]
pub(super) struct Step {
    pub(super) point: u32,
    pub(super) item: usize,
    pub(super) takes: bool,
}

/// The operations on a collection, by value.
pub(super) struct Values {
    model: Model,
    /// The time of each point. One more point, the end, comes after all of them.
    times: Vec<u64>,
    /// For each value, by priority: its addition, and the operations that returned it in the order of their
    /// calls.
    values: Vec<(Option<Span>, Vec<Span>)>,
    /// The operations that found the collection empty.
    empty: Vec<Span>,
    /// The operations that take a value and have no answer, in the order of their calls.
    unanswered: Vec<Span>,
}

impl Values {
    /// Groups the operations in `indexes`, which must be sorted by the time of the call, by their values.
    /// Returns none if this check does not apply: a value is added twice, nil is added, there is a peek, or
    /// an answer is of the wrong kind or precedes its call.
    pub(super) fn new(history: &[Operation], indexes: &[u32], model: Model) -> Option<Values> {
        let operations = || indexes.iter().map(|&index| (index, &history[index as usize]));
        let mut times: Vec<u64> = operations().flat_map(|(_, one)| [one.called, one.returned_at()]).collect();
        times.sort_unstable();
        times.dedup();
        // The rank of a time among all times of these operations.
        let point = |time: u64| times.partition_point(|&other| other < time) as u32;
        // Each operation that names a value: the value, true if the operation adds it, and its span.
        let mut with_value: Vec<(&Value, bool, Span)> = Vec::new();
        let (mut empty, mut unanswered) = (Vec::new(), Vec::new());
        for (index, operation) in operations() {
            let last = operation.returned.as_ref().map_or(times.len() as u32, |&(at, _)| point(at));
            let span = Span { index, first: point(operation.called), last };
            match (&operation.call, operation.reply()) {
                _ if span.last < span.first => return None,
                (Call::Enqueue(None) | Call::Push(None) | Call::Insert(None) | Call::Peek, _) => return None,
                (Call::Enqueue(value) | Call::Push(value) | Call::Insert(value), _) => {
                    with_value.push((value, true, span))
                }
                (_, Some(Reply::Value(None))) => empty.push(span),
                (_, Some(Reply::Value(value))) => with_value.push((value, false, span)),
                (_, None) => unanswered.push(span),
                _ => return None,
            }
        }
        // Only priority queues support `Poll`. `priority` sorts their values in the order in which they come
        // out.
        let has_priorities = model.has(&Call::Poll);
        with_value.sort_by(
            |one, other| if has_priorities { priority(model, one.0, other.0) } else { one.0.cmp(other.0) },
        );
        let mut values = Vec::new();
        for same_value in with_value.chunk_by(|one, other| one.0 == other.0) {
            // The operations that add this value, or, if `adds` is false, those that returned it.
            let spans = |adds: bool| {
                same_value.iter().filter(move |&&(_, is_add, _)| is_add == adds).map(|&(_, _, span)| span)
            };
            if spans(true).count() > 1 {
                return None;
            }
            values.push((spans(true).next(), spans(false).collect()));
        }
        Some(Values { model, times, values, empty, unanswered })
    }

    /// Returns the places of the operations in an order that explains all answers up to the time `until`.
    /// Fails with `Impossible` if no order does, and with `Unknown` if that depends on which unanswered
    /// operation took which value.
    pub(super) fn order(&self, until: u64) -> Result<Vec<u32>, NoOrder> {
        let end = self.times.partition_point(|&time| time <= until) as u32;
        let items = self.items_before(end).ok_or(NoOrder::Impossible)?;
        let empty: Vec<Span> = self.empty.iter().copied().filter(|span| span.last < end).collect();
        let removals: Vec<Span> = self.unanswered.iter().filter_map(|span| clip(span, end)).collect();
        if removals.is_empty() {
            return self.linearize(&items, &empty, end).ok_or(NoOrder::Impossible);
        }
        // Each lost item as its deadline (the point by which it must be gone) and its index, most urgent
        // first. None means that no order exists, whichever operations take the lost items.
        let lost = lost::by_deadline(self.model, &items, &empty, end).ok_or(NoOrder::Impossible)?;
        // Tries to linearize with these unanswered operations taking the lost values, one each, the most
        // urgent value first.
        let linearize_with = |removals: &mut dyn Iterator<Item = &Span>| {
            let mut items = items.clone();
            lost.iter()
                .zip(removals)
                .for_each(|(&(_, item), &take)| items[item] = Item::new(items[item].add, take));
            self.linearize(&items, &empty, end)
        };
        linearize_with(&mut removals.iter()).ok_or_else(|| {
            // True if the n-th lost value must be gone before the n-th unanswered operation is called.
            let is_late = |(n, &(deadline, _)): (usize, &(u32, usize))| {
                deadline < removals.get(n).map_or(end, |take| take.first)
            };
            // No choice of removals can do better than if the earliest of them took every lost value.
            let is_certain = self.model == Model::Queue
                || lost.iter().enumerate().any(is_late)
                || linearize_with(&mut core::iter::repeat(&removals[0])).is_none();
            if is_certain { NoOrder::Impossible } else { NoOrder::Unknown }
        })
    }

    /// Returns an item for each value whose addition or removal was answered before the point `end`. If the
    /// operation that will return the value is still under way at `end`, the item names it as the taker.
    /// Returns none if a value is taken twice, or is taken without having been added by then.
    fn items_before(&self, end: u32) -> Option<Vec<Item>> {
        let mut items = Vec::new();
        for (add, takes) in &self.values {
            let mut answered = takes.iter().filter(|take| take.last < end);
            let take = answered.next().or(takes.first()).and_then(|take| clip(take, end));
            let take = take.unwrap_or(Span { index: NEVER_TAKEN, first: end, last: end });
            if take.last < end || add.is_some_and(|add| add.last < end) {
                let add = add.filter(|add| add.first <= take.last && answered.next().is_none())?;
                items.push(Item::new(add, take));
            }
        }
        Some(items)
    }

    /// Linearizes the operations of `items` and those in `empty`, which found the collection empty, and
    /// returns their places in order. Each value is taken by the operation that its item names. Returns none
    /// if no such order exists.
    fn linearize(&self, items: &[Item], empty: &[Span], end: u32) -> Option<Vec<u32>> {
        let mut free = Free::new(end);
        items.iter().for_each(|item| free.block(item.add.last, item.take.first, |_| {}));
        // For each answer "empty": its first point at which no value is surely inside, and its place.
        let mut empty_answers: Vec<(u32, u32)> =
            empty.iter().map(|span| Some((free.first_in(span)?, span.index))).collect::<Option<_>>()?;
        empty_answers.sort_unstable();
        let steps = match self.model {
            Model::Queue => queues::first_in_first_out(items)?,
            Model::Stack => stack::order(items)?,
            _ => queues::by_priority(items, end)?,
        };
        // Returns how many answers "empty" come before the step's value, and the place of the step's
        // operation.
        let position_of = |step: &Step| {
            let Item { add, take } = items[step.item];
            (
                empty_answers.partition_point(|&(point, _)| point <= add.last),
                if step.takes { take.index } else { add.index },
            )
        };
        let mut order: Vec<(usize, u32)> = steps.iter().map(position_of).collect();
        order.extend(empty_answers.iter().map(|&(_, index)| index).enumerate());
        order.sort_by_key(|&(empties_before, _)| empties_before);
        // Lost values are taken at the point `end` by no real operation, so the order stops at the first such
        // step.
        Some(order.into_iter().map(|(_, index)| index).take_while(|&index| index != NEVER_TAKEN).collect())
    }
}

/// Clips a span at the point `end`; none if it does not begin before that point.
fn clip(span: &Span, end: u32) -> Option<Span> {
    (span.first < end).then_some(Span { last: span.last.min(end), ..*span })
}

/// The points that are not blocked, as a union-find structure: a blocked point leads to a later one.
pub(super) struct Free(Vec<u32>);

impl Free {
    /// Creates the points up to `end`, all of them free. Callers block the points at which a value is surely
    /// inside.
    pub(super) fn new(end: u32) -> Free {
        Free((0..=end + 1).collect())
    }

    /// Returns the first point of `span` that is not blocked; none if all its points are blocked.
    pub(super) fn first_in(&mut self, span: &Span) -> Option<u32> {
        Some(self.next_free(span.first)).filter(|&point| point <= span.last)
    }

    /// Blocks the points strictly between `after` and `before`, and calls `on_blocked` with each that was
    /// free until now.
    pub(super) fn block(&mut self, after: u32, before: u32, mut on_blocked: impl FnMut(u32)) {
        let mut point = self.next_free(after + 1);
        while point < before {
            on_blocked(point);
            self.0[point as usize] = point + 1;
            point = self.next_free(point);
        }
    }

    /// Returns the first free point from this one on, and shortens the path to it.
    fn next_free(&mut self, mut point: u32) -> u32 {
        while self.0[point as usize] != point {
            let further = self.0[self.0[point as usize] as usize];
            self.0[point as usize] = further;
            point = further;
        }
        point
    }
}

/// Returns a pair for each item, sorted: the point that the function `point` selects from the item, and the
/// item's index.
pub(super) fn sorted(items: &[Item], point: fn(&Item) -> u32) -> Vec<(u32, usize)> {
    let mut sorted: Vec<(u32, usize)> = items.iter().map(point).zip(0..).collect();
    sorted.sort_unstable();
    sorted
}
