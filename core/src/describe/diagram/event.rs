//! The events of a diagram: a row for each step, and one for each message that did not arrive.

use crate::base::time::Time;
use crate::cluster::nodes::{AnyNode, Message};
use crate::node::{Kind, Message as _, NodeId};
use crate::protocols::kv;
use crate::sim::{Action, Cause, Envelope, Fate, Fault, FlightAction, FlightId, World, WorldEvent};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// Declares the kinds of event, with the names that the page uses.
macro_rules! events {
    ($($(#[$doc:meta])* $what:ident $name:literal;)+) => {
        /// The kind of an event.
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        pub enum EventKind { $($(#[$doc])* $what,)+ }

        impl EventKind {
            /// The names of the kinds, in the order of the variants.
            pub const NAMES: &'static [&'static str] = &[$($name),+];
        }
    };
}

events! {
    /// A node started, for the first time or after a crash.
    Start "start";
    /// A node received a message.
    Receive "receive";
    /// A message reached its receiver's end of the link and was not received.
    Miss "miss";
    /// A timer ran out.
    Timeout "timeout";
    /// A write became durable.
    Write "write";
    /// A running node got a new configuration.
    Configure "configure";
    /// A node got a request from outside the cluster.
    Ask "ask";
    /// A fault was injected or repaired.
    Fault "fault";
    /// A node crashed.
    Crash "crash";
    /// A message was lost on the way. This event is not a step.
    Lose "lose";
    /// A message is in flight. This event is not a step.
    Fly "fly";
}

/// An event of a diagram.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Event {
    /// The number of the step. For a message that did not arrive, this is the step that sent it.
    pub step: u64,
    /// The time of the event.
    pub at: Time,
    /// The step that caused it.
    pub cause: Option<u64>,
    /// The kind of event.
    pub what: EventKind,
    /// The node; none if the event concerns several nodes. A message that did not arrive belongs to its
    /// sender.
    pub node: Option<NodeId>,
    /// The message that it is about.
    pub message: Option<MessagePath>,
}

/// The path of a message from one node to another.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MessagePath {
    /// The node at the other end.
    pub other: NodeId,
    /// The time at which the message was sent.
    pub sent: Time,
    /// The time at which it arrives, or would arrive if it were not lost; none if its link was cut or holds
    /// it.
    pub due: Option<Time>,
    /// The index of its kind in [`Diagram::own_kinds`](super::Diagram::own_kinds).
    pub kind: u8,
    /// The sender's term, for a message between Raft servers.
    pub term: Option<u64>,
}

/// Turns the steps of a run into events.
#[derive(Clone, Debug)]
pub(super) struct Observer {
    kinds: Vec<&'static Kind>,
    /// For each message in flight: the time at which it was sent, and the event to record if it is dropped.
    in_flight: BTreeMap<FlightId, (Time, Event)>,
}

impl Observer {
    /// Creates an observer that begins at the world's present moment. It records the messages in flight, so
    /// that their later events have the time of sending.
    pub(super) fn new(world: &World<AnyNode>) -> Observer {
        let mut observer =
            Observer { kinds: crate::cluster::protocol::kinds(world), in_flight: BTreeMap::new() };
        for flight in world.flights() {
            let event = observer.in_flight_event(flight, flight.sent_at);
            observer.in_flight.insert(flight.id, (flight.sent_at, event));
        }
        observer
    }

    /// Appends the events of the world's last step to `events`: one for the step, and one for each message
    /// that was lost in it. Keeps `in_flight` up to date.
    pub(super) fn observe(&mut self, world: &World<AnyNode>, events: &mut Vec<Event>) {
        let step = world.last_step();
        let crashed = step.change.as_ref().is_some_and(|change| change.after.is_none());
        let mut event = Event {
            step: step.number,
            at: step.at,
            cause: step.caused_by(),
            what: EventKind::Fault,
            node: step.node(),
            message: None,
        };
        event.what = match &step.cause {
            Cause::Start { .. } => EventKind::Start,
            Cause::Timeout { .. } => EventKind::Timeout,
            Cause::Durable { .. } => EventKind::Write,
            Cause::Configured { .. } => EventKind::Configure,
            Cause::Action(Action::Call(..)) => EventKind::Ask,
            Cause::Action(_) if crashed => EventKind::Crash,
            // A user dropped a message in flight. Its `Lose` event was prepared when it was sent.
            Cause::Action(Action::Fault(Fault::Flight { flight, fate: FlightAction::Drop })) => {
                if let Some((_, lost)) = self.in_flight.remove(flight) {
                    events.push(Event { at: step.at, what: EventKind::Lose, ..lost });
                }
                EventKind::Fault
            }
            Cause::Action(_) => EventKind::Fault,
            Cause::Arrival { flight, from, body, .. } | Cause::Missed { flight, from, body, .. } => {
                let sent = self.in_flight.remove(flight).map_or(step.at, |(sent, _)| sent);
                event.message = Some(self.message_path(*from, body, sent, Some(step.at)));
                if matches!(step.cause, Cause::Arrival { .. }) { EventKind::Receive } else { EventKind::Miss }
            }
        };
        events.push(event);
        for world_event in &step.events {
            let WorldEvent::Departed { flight, from, to, body, fate } = world_event else { continue };
            let due = match fate {
                Fate::Arrives(at) | Fate::Copy(at) => Some(*at),
                // A lost message stays in the world's list of flights, with the time at which it would have
                // arrived.
                Fate::Lost => {
                    world.flights().find(|known| known.id == *flight).and_then(|known| known.arrives_at)
                }
                Fate::Cut | Fate::Held => None,
            };
            // The event of this message's loss. It is recorded now, or kept in case a user drops the message
            // later.
            let lost = Event {
                cause: Some(step.number),
                what: EventKind::Lose,
                node: Some(*from),
                message: Some(self.message_path(*to, body, step.at, due)),
                ..event
            };
            if matches!(fate, Fate::Lost | Fate::Cut) {
                events.push(lost);
            } else {
                self.in_flight.insert(*flight, (step.at, lost));
            }
        }
    }

    /// Returns an event for each message in flight that is not lost.
    pub(super) fn in_flight<'a>(&'a self, world: &'a World<AnyNode>) -> impl Iterator<Item = Event> + 'a {
        world
            .flights_in_order()
            .filter(|flight| !flight.lost)
            .map(|flight| self.in_flight_event(flight, world.now()))
    }

    fn in_flight_event(&self, flight: &Envelope<AnyNode>, at: Time) -> Event {
        Event {
            step: flight.sent_in,
            at,
            cause: Some(flight.sent_in),
            what: EventKind::Fly,
            node: Some(flight.from),
            message: Some(self.message_path(flight.to, &flight.body, flight.sent_at, flight.arrives_at)),
        }
    }

    /// Returns the path of a message to or from the node `other`. `due` is its time of arrival; none if its
    /// link is cut or holds it.
    fn message_path(&self, other: NodeId, body: &Message, sent: Time, due: Option<Time>) -> MessagePath {
        let kind = body.kind();
        let index = self.kinds.iter().position(|known| known.class == kind.class && *known == kind);
        let term = match body {
            Message::Kv(kv::Message::Raft(message)) => Some(message.term().0),
            _ => None,
        };
        // `u8::MAX` stands for a kind that is not in the list.
        MessagePath { other, sent, due, kind: index.map_or(u8::MAX, |index| index as u8), term }
    }
}
