//! The queue of future events. The earliest comes first; of events at the same time, the one with the smaller
//! ticket.

use crate::base::time::Time;
use crate::node::NodeId;
use alloc::collections::BinaryHeap;
use alloc::vec::Vec;
use core::cmp::{Ordering, Reverse};

/// A future event. It may have become void since it was added: the world checks that before it acts on it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Event {
    pub(super) at: Time,
    pub(super) ticket: u64,
    pub(super) kind: EventKind,
}

/// No two events have the same ticket, so the order never depends on what happens.
impl Ord for Event {
    fn cmp(&self, other: &Self) -> Ordering {
        // One wide number is compared without a branch, which the processor could not predict.
        let order = |event: &Event| u128::from(event.at.0) << u64::BITS | u128::from(event.ticket);
        order(self).cmp(&order(other))
    }
}

impl PartialOrd for Event {
    fn partial_cmp(&self, other: &Self) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum EventKind {
    /// A message arrives. Holds the slot of its flight.
    Arrival(u32),
    /// A timer may have run out. Holds its place among its node's timers.
    Timeout(NodeId, u16),
    /// A write completes. Holds its number on its node's disk.
    Durable(NodeId, u64),
    /// A booted node handles its first input. Holds its incarnation.
    Start(NodeId, u64),
    /// A running node gets its new configuration. Holds its incarnation.
    Configure(NodeId, u64),
}

/// Up to this length a sorted list is faster than a heap. A small cluster has no more events than this.
const MAX_SORTED: usize = 48;

/// The future events. The earliest one can be in either collection.
#[derive(Clone, Debug, Default)]
pub(super) struct EventQueue {
    /// The latest event is first.
    sorted: Vec<Event>,
    /// The events that were added while the list was full.
    heap: BinaryHeap<Reverse<Event>>,
    tickets: u64,
}

impl EventQueue {
    /// Returns a new ticket. Of two events at the same time, the one with the smaller ticket happens first.
    pub(super) fn ticket(&mut self) -> u64 {
        self.tickets += 1;
        self.tickets
    }

    pub(super) fn schedule(&mut self, at: Time, kind: EventKind) -> u64 {
        let ticket = self.ticket();
        self.push(Event { at, ticket, kind });
        ticket
    }

    /// Adds an event that already has its ticket.
    pub(super) fn push(&mut self, event: Event) {
        let mut index = self.sorted.len();
        if index == MAX_SORTED {
            self.heap.push(Reverse(event));
            return;
        }

        // `Vec::insert` would use `memory.copy`, which is a slow call in V8.
        self.sorted.push(event);
        let events = self.sorted.as_mut_slice();
        while index > 0 && events[index - 1] < event {
            events[index] = events[index - 1];
            index -= 1;
        }
        events[index] = event;
    }

    /// Returns the heap's earliest event, if the list has no earlier one.
    fn earliest_in_heap(&self) -> Option<&Event> {
        let Reverse(event) = self.heap.peek()?;
        self.sorted.last().is_none_or(|listed| event < listed).then_some(event)
    }

    /// Returns the time of the earliest event.
    pub(super) fn earliest(&self) -> Option<Time> {
        self.earliest_in_heap().or(self.sorted.last()).map(|event| event.at)
    }

    /// Removes and returns the earliest event if it is not after `limit`.
    pub(super) fn pop_until(&mut self, limit: Time) -> Option<Event> {
        match self.earliest_in_heap() {
            None => self.sorted.pop_if(|event| event.at <= limit),
            Some(event) if event.at <= limit => self.heap.pop().map(|Reverse(event)| event),
            Some(_) => None,
        }
    }

    /// Returns all events, the latest first.
    fn in_order(&self) -> Vec<Reverse<Event>> {
        let mut all = self.heap.clone();
        all.extend(self.sorted.iter().copied().map(Reverse));
        all.into_sorted_vec()
    }
}

/// Two queues are equal if they hold the same events, wherever they store them.
impl PartialEq for EventQueue {
    fn eq(&self, other: &Self) -> bool {
        self.tickets == other.tickets && self.in_order() == other.in_order()
    }
}

impl Eq for EventQueue {}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::base::rng::KeyedRng;

    #[test]
    fn events_come_in_the_order_of_time_and_then_of_their_tickets_whatever_else_comes_and_goes() {
        let mut queue = EventQueue::default();
        let mut expected: Vec<(Time, u64)> = Vec::new();
        for n in 0..5_000u64 {
            let draw = KeyedRng::new(1).key(n);
            if draw.below(5) < 3 {
                let at = Time(u64::from(draw.key(1).below(200)));
                let ticket = queue.schedule(at, EventKind::Arrival(0));
                expected.push((at, ticket));
            } else {
                expected.sort_unstable();
                assert_eq!(queue.earliest(), expected.first().map(|&(at, _)| at));
                let limit = Time(u64::from(draw.key(2).below(150)));
                let due = expected.first().copied().filter(|&(at, _)| at <= limit);
                assert_eq!(queue.pop_until(limit).map(|event| (event.at, event.ticket)), due);
                if due.is_some() {
                    expected.remove(0);
                }
            }
        }
        assert!(expected.len() > 100, "it was well filled");
    }

    #[test]
    fn queues_with_the_same_events_are_equal_whichever_came_first() {
        let event = |at, ticket| Event { at: Time(at), ticket, kind: EventKind::Arrival(ticket as u32) };
        let (mut one, mut other) = (EventQueue::default(), EventQueue::default());
        for n in 0..100 {
            one.push(event(n, n));
            other.push(event(99 - n, 99 - n));
        }
        assert_eq!(one, other);
        one.pop_until(Time(0));
        assert_ne!(one, other);
    }
}
