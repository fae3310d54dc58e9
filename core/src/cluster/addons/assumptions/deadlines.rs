//! The assumption `delay`: each message has a deadline.
//!
//! A message is late in the first step after its deadline, whether it has arrived or not, because a node can
//! time out while it waits. Assumptions are independent, so a message has no deadline while a partition holds
//! it or its receiver is paused or slow. It gets a new one when that ends.

use super::Observation;
use super::messages::Sent;
use crate::addons::workshop::scripted::AssumptionId;
use crate::base::time::{Span, Time};
use crate::base::tree::Tree;
use crate::cluster::nodes::AnyNode;
use crate::node::NodeId;
use crate::sim::{Cause, Fate, FlightId, LinkState, Status, World};
use alloc::vec::Vec;
use alloc::{format, vec};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Deadline {
    At(Time),
    /// None until its link opens.
    HeldByLink,
    /// None until its receiver works at its normal pace.
    HeldByReceiver,
}

/// What a slow node does to the messages that it receives.
#[derive(Clone, Copy, Debug, Default)]
struct Receiver {
    slowness: Span,
    /// Until then it may be busy with a message that came while it was slow.
    busy_until: Time,
}

#[derive(Clone, Debug)]
pub(super) struct Deadlines {
    bound: Span,
    /// The messages in flight that are not late yet.
    by_flight: Tree<FlightId, Deadline>,
    by_time: Tree<(Time, FlightId), ()>,
    receivers: Vec<Receiver>,
}

impl Deadlines {
    pub(super) fn new(bound: Span, nodes: usize) -> Deadlines {
        let receivers = vec![Receiver::default(); nodes];
        Deadlines { bound, by_flight: Tree::new(), by_time: Tree::new(), receivers }
    }

    /// Gives a deadline to a message that has just departed. A copy gets that of its original.
    pub(super) fn add(&mut self, sent: &Sent, copy_of: Option<FlightId>, fate: Fate, world: &World<AnyNode>) {
        let deadline = match copy_of.and_then(|original| self.by_flight.get(&original)) {
            Some(&deadline) => deadline,
            None if fate == Fate::Held => Deadline::HeldByLink,
            None => self.counted_from_now(sent.to, world),
        };
        self.set(sent.id, deadline);
    }

    pub(super) fn remove(&mut self, flight: FlightId) {
        if let Some(Deadline::At(at)) = self.by_flight.remove(&flight) {
            self.by_time.remove(&(at, flight));
        }
    }

    /// Reports the messages that have become late. `in_flight` has the messages from before the step.
    pub(super) fn observe(&mut self, in_flight: &Tree<FlightId, Sent>, seen: &mut Observation<'_>) {
        while let Some((&(at, flight), ())) = self.by_time.first()
            && at < seen.step.at
        {
            self.remove(flight);
            if let Some(sent) = in_flight.get(&flight) {
                self.report(sent, seen);
            }
        }
        if seen.is_action() {
            self.revise(in_flight, seen.world);
        }
    }

    fn report(&self, sent: &Sent, seen: &mut Observation<'_>) {
        seen.report(AssumptionId::Delay, Some(sent.to), &[sent.id], |seen| {
            let (now, so_far) = (seen.step.at, seen.step.at.since(sent.at));
            let due = || seen.world.flights().find(|flight| flight.id == sent.id)?.arrives_at;
            let takes = match seen.step.cause {
                Cause::Arrival { flight, .. } if flight == sent.id => format!("took {so_far}"),
                _ if let Some(at) = due().filter(|&at| at >= now) => format!("takes {}", at.since(sent.at)),
                _ => format!("has been in flight for {so_far}"),
            };
            format!("{} {takes}, which is more than {}", sent.phrase(seen), self.bound)
        });
    }

    /// Suspends and renews deadlines after an action, which may have changed links and nodes.
    fn revise(&mut self, in_flight: &Tree<FlightId, Sent>, world: &World<AnyNode>) {
        for (node, receiver) in world.ids().zip(&mut self.receivers) {
            receiver.busy_until = receiver.busy_until.max(world.now() + receiver.slowness);
            receiver.slowness = world.slowness(node);
        }
        for (id, &old) in self.by_flight.clone().iter() {
            let Some(&Sent { from, to, .. }) = in_flight.get(id) else { continue };
            let new = match (old, self.counted_from_now(to, world)) {
                (Deadline::HeldByLink, _) if world.link_state(from, to) != LinkState::Open => old,
                (Deadline::At(_), Deadline::At(_)) => old,
                (_, new) => new,
            };
            if new != old {
                self.set(*id, new);
            }
        }
    }

    fn counted_from_now(&self, to: NodeId, world: &World<AnyNode>) -> Deadline {
        let Receiver { slowness, busy_until } = self.receivers[to.index()];
        match world.status(to) == Status::Paused || slowness > Span::ZERO {
            true => Deadline::HeldByReceiver,
            false => Deadline::At(world.now().max(busy_until) + self.bound),
        }
    }

    fn set(&mut self, flight: FlightId, deadline: Deadline) {
        self.remove(flight);
        self.by_flight.insert(flight, deadline);
        if let Deadline::At(at) = deadline {
            self.by_time.insert((at, flight), ());
        }
    }
}
