//! Applies the cost model to the messages of a world.

use super::{Status, World};
use crate::base::time::{Span, Time};
use crate::node::{Message as _, Node, NodeId};
use crate::sim::costs::Transfer;
use crate::sim::network::{Envelope, Processing};

impl<N: Node> World<N> {
    /// Returns true if the time of a message depends on bandwidths or sites.
    pub(crate) fn has_network_costs(&self) -> bool {
        self.traffic.is_some()
    }

    /// Returns half of the round trip between the sites of two nodes. A message takes that long in addition
    /// to its link's latency.
    pub fn distance(&self, from: NodeId, to: NodeId) -> Span {
        self.traffic.as_ref().map_or(Span::ZERO, |traffic| traffic.distance(from, to))
    }

    /// Returns the time that a message takes apart from bandwidth, distance and its receiver's queue; none
    /// while it is held.
    pub(crate) fn latency_of(&self, flight: &Envelope<N>) -> Option<Span> {
        let arrival = match flight.processing {
            // Its last leg began when it joined the queue.
            Processing::Queued => flight.leg.since,
            _ => flight.arrives_at?,
        };
        Some(arrival.since(flight.sent_by + self.distance(flight.from, flight.to)))
    }

    /// Starts to transmit a message that has drawn this latency. Returns when its last byte leaves, and when
    /// it arrives.
    #[inline(never)] // Most runs have no costs, and `send` is their hottest function.
    pub(super) fn transmit(
        &mut self,
        from: NodeId,
        to: NodeId,
        body: &N::Message,
        latency: Span,
    ) -> (Time, Time) {
        // A node that is down accepts no connection, so the data for it uses no bandwidth.
        let is_down = self.status(to) == Status::Down;
        let Some(traffic) = &mut self.traffic else { return (self.now, self.now + latency) };

        let kind = body.kind();
        let transfer = Transfer {
            from,
            to,
            is_reply: kind.is_reply,
            payload: if is_down { 0 } else { body.payload_bytes() },
            position: N::payload_position(body).map(|position| (kind.class, position)),
            latency,
            max_latency: self.network.quality(from, to).latency_of(body).1,
        };
        traffic.reserve(self.now, &transfer, body)
    }

    /// Loses the messages that a crashing node has not transmitted completely.
    pub(super) fn stop_transmitting(&mut self, node: NodeId) {
        let Some(traffic) = &mut self.traffic else { return };
        traffic.clear_outgoing(node);
        for slot in self.network.in_order(&|flight| flight.from == node && flight.sent_by > self.now) {
            if let Some(flight) = self.network.flight_mut(slot) {
                flight.incomplete = true;
            }
        }
    }
}
