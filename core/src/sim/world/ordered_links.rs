//! Ordered links: each link is a queue, and a message is received only when all that are ahead of it have
//! left the link.
//!
//! The queue is a doubly linked list of the flights' slots, so a message costs the same however many are in
//! flight. A delayed or held message holds up those behind it. Only a message that an action delivers or
//! hurries leaves its place, and one that the link's quality reorders never gets a place.

use super::World;
use crate::base::time::Time;
use crate::node::{Node, NodeId};
use crate::sim::network::{Envelope, Neighbours};

impl<N: Node> World<N> {
    /// Returns the same world with links that deliver in the order of sending. Call it before the first step.
    #[must_use]
    pub(crate) fn with_ordered_links(mut self) -> World<N> {
        self.network.is_ordered = true;
        self
    }

    /// Returns true if links deliver in the order of sending.
    #[inline]
    pub(crate) fn has_ordered_links(&self) -> bool {
        self.network.is_ordered
    }

    /// Returns when a message arrives that has drawn the time `drawn` and travels behind the message in the
    /// slot `ahead`. It travels for no longer than its link's latency, because an action may yet take a
    /// delayed message out of its way.
    pub(super) fn arrival_behind(&self, ahead: Option<u32>, drawn: Time) -> Time {
        let Some(ahead) = ahead.and_then(|slot| self.network.flight(slot)) else { return drawn };
        let latest = self.now + self.network.quality(ahead.from, ahead.to).latency.1;
        ahead.arrives_at.map_or(drawn, |at| at.min(latest).max(drawn))
    }

    /// Puts the message in `slot` into its link's queue, right behind the message in the slot `ahead`; none
    /// if the queue is empty.
    pub(super) fn enqueue(&mut self, slot: u32, link: (NodeId, NodeId), ahead: Option<u32>) {
        let behind = self.neighbours(ahead).and_then(|neighbours| neighbours.behind.replace(slot));
        if let Some(flight) = self.network.flight_mut(slot) {
            flight.neighbours = Some(Neighbours { ahead, behind, may_overtake: false });
        }
        match self.neighbours(behind) {
            Some(neighbours) => neighbours.ahead = Some(slot),
            None => *self.network.last_in_queue(link) = Some(slot),
        }
    }

    /// Removes and returns the message in `slot`. A message that has waited only for this one then arrives at
    /// once.
    #[inline(always)] // A message is large, and each call would copy it.
    pub(super) fn remove_flight(&mut self, slot: u32) -> Option<Envelope<N>> {
        if self.has_ordered_links() {
            self.dequeue(slot);
        }
        self.network.remove(slot)
    }

    fn dequeue(&mut self, slot: u32) {
        let Some(&Envelope { from, to, neighbours: Some(Neighbours { ahead, behind, .. }), .. }) =
            self.network.flight(slot)
        else {
            return;
        };
        if let Some(neighbours) = self.neighbours(ahead) {
            neighbours.behind = behind;
        }
        match self.neighbours(behind) {
            Some(neighbours) => neighbours.ahead = ahead,
            None => *self.network.last_in_queue((from, to)) = ahead,
        }
        if let (None, Some(next)) = (ahead, behind)
            && self.network.flight(next).is_some_and(Envelope::is_waiting_in_queue)
        {
            self.reschedule(next, self.now);
        }
    }

    fn neighbours(&mut self, slot: Option<u32>) -> Option<&mut Neighbours> {
        self.network.flight_mut(slot?)?.neighbours.as_mut()
    }
}

impl<N: Node> Envelope<N> {
    /// Returns true if an earlier message of its link must be received first.
    pub(super) fn is_behind_another(&self) -> bool {
        self.neighbours.is_some_and(|neighbours| neighbours.ahead.is_some() && !neighbours.may_overtake)
    }

    /// Stops the message at the end of its link, without an event, until it is the first of the queue.
    pub(super) fn wait_in_queue(&mut self, now: Time) {
        (self.arrives_at, self.ticket) = (Some(now), 0);
    }

    /// Lets the message be received before those that are ahead of it.
    pub(super) fn let_overtake(&mut self) {
        if let Some(neighbours) = &mut self.neighbours {
            neighbours.may_overtake = true;
        }
    }

    fn is_waiting_in_queue(&self) -> bool {
        self.ticket == 0 && self.arrives_at.is_some()
    }
}
