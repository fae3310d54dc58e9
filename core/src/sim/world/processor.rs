//! The processor of a server, which handles the messages that arrive one at a time, first in, first out.
//!
//! A message reserves its time when it arrives, and not when it leaves, because a later one may overtake it.
//! It stays in flight until that time is over, so the queue needs no list of its own.

use super::World;
use crate::base::sort;
use crate::base::time::{Span, Time};
use crate::node::{Node, NodeId};
use crate::sim::event_queue::EventKind;
use crate::sim::network::{Leg, LinkState, Processing, WAITING_POINT};
use alloc::vec::Vec;

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct Processor {
    /// The time for each message. With zero there is no queue.
    pub(super) service_time: Span,
    free_at: Time,
}

impl<N: Node> World<N> {
    /// Returns true if the message in `slot` must still pass its receiver's queue. A message that the
    /// receiver will miss takes none of its time.
    #[inline(never)] // Most runs have no service time, and `on_arrival` is hot.
    pub(super) fn needs_processor(&self, slot: u32) -> bool {
        let Some(flight) = self.network.flight(slot) else { return false };
        let is_intact = !flight.corrupt && !flight.incomplete;
        let is_reachable =
            self.node(flight.to).is_some() && self.link_state(flight.from, flight.to) != LinkState::Cut;
        flight.processing == Processing::Needed && is_intact && is_reachable
    }

    /// Puts the message in `slot` at the end of its receiver's queue.
    #[inline(never)]
    pub(super) fn reserve_processor(&mut self, slot: u32) {
        let Some(flight) = self.network.flight_mut(slot) else { return };
        let processor = &mut self.nodes[flight.to.index()].processor;
        processor.free_at = processor.free_at.max(self.now) + processor.service_time;

        flight.processing = Processing::Queued;
        // A slow receiver delays a message before the queue, and never inside it.
        flight.slowed = true;
        flight.leg = Leg { since: self.now, from: WAITING_POINT };
        flight.arrives_at = Some(processor.free_at);
        flight.ticket = self.queue.schedule(processor.free_at, EventKind::Arrival(slot));
    }

    /// Reserves new times for the queue of a node that resumes, because it did no work during its pause.
    pub(super) fn resume_processor(&mut self, node: NodeId) {
        for slot in self.cancel_reservations(node) {
            self.reserve_processor(slot);
        }
    }

    /// Loses the queue of a node that crashes, even if it restarts at once.
    pub(super) fn stop_processor(&mut self, node: NodeId) {
        for slot in self.cancel_reservations(node) {
            self.reschedule(slot, self.now);
            if let Some(flight) = self.network.flight_mut(slot) {
                flight.processing = Processing::Lost;
            }
        }
    }

    /// Frees a node's processor, and returns the slots of the messages in its queue, from first to last.
    fn cancel_reservations(&mut self, node: NodeId) -> Vec<u32> {
        let processor = &mut self.nodes[node.index()].processor;
        if processor.service_time == Span::ZERO {
            return Vec::new();
        }
        processor.free_at = self.now;

        let mut by_ticket = Vec::new();
        for (slot, flight) in (0u32..).zip(self.network.flights()) {
            let queued = flight.filter(|flight| flight.to == node && flight.processing == Processing::Queued);
            if let Some(flight) = queued {
                by_ticket.push((flight.ticket, slot));
            }
        }
        sort::ascending(&mut by_ticket);
        by_ticket.into_iter().map(|(_, slot)| slot).collect()
    }
}
