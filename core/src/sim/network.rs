//! The simulated network: links and the messages on them. Each direction between two nodes is a separate
//! link.
//!
//! The delay and the loss of a message are drawn when it is sent, so that the page can draw its whole flight.
//! Whether the link is cut is checked again when the message arrives.

use crate::base::rng::{KeyedRng, Ratio};
use crate::base::time::{Span, Time};
use crate::node::{Message, Node, NodeId};
use alloc::vec;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// Messages are counted in this many classes; see [`Kind::class`](crate::node::Kind::class).
const CLASSES: usize = 32;

/// The number of a message in flight, from 1, in the order in which messages left.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(transparent)]
pub struct FlightId(pub u64);

/// The state of a link.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum LinkState {
    /// Messages pass.
    #[default]
    Open,
    /// Messages that are sent or that arrive are lost.
    Cut,
    /// Messages that are sent are held until they are released or the link is opened.
    Hold,
}

/// The quality of a link: its delays and how often messages are lost, copied or reordered.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quality {
    /// The shortest and the longest latency.
    pub latency: (Span, Span),
    /// The share of messages that are lost.
    pub loss: Ratio,
    /// The share of messages that arrive twice.
    pub duplication: Ratio,
    /// The share of messages that get an extra delay, `long_delay`, so that later ones overtake them.
    pub reordering: Ratio,
    /// The shortest and the longest extra delay of a reordered message.
    pub long_delay: (Span, Span),
    /// A different quality for replies; none if they travel as requests do.
    pub replies: Option<Replies>,
}

/// The quality of a link for replies, if it differs from that for requests. The course's network delays
/// requests a little and some replies for a long time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Replies {
    /// The shortest and the longest latency.
    pub latency: (Span, Span),
    /// The share of replies that get an extra delay.
    pub reordering: Ratio,
    /// The range of the extra delay of a reordered reply. First an upper limit is drawn from this range, then
    /// the delay up to that limit, so short delays are more likely.
    pub long_delay: (Span, Span),
}

impl Quality {
    /// A link that neither loses, copies nor reorders anything, with its shortest and its longest latency.
    pub fn perfect(latency: (Span, Span)) -> Quality {
        Quality {
            latency,
            loss: Ratio::NEVER,
            duplication: Ratio::NEVER,
            reordering: Ratio::NEVER,
            long_delay: (Span::ZERO, Span::ZERO),
            replies: None,
        }
    }

    /// Returns the shortest and the longest latency of this message without an extra delay.
    pub(super) fn latency_of(&self, body: &impl Message) -> (Span, Span) {
        self.replies.filter(|_| body.kind().is_reply).map_or(self.latency, |replies| replies.latency)
    }
}

/// A message in flight.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Envelope<N: Node> {
    /// Its number.
    pub id: FlightId,
    /// Its sender.
    pub from: NodeId,
    /// Its addressee.
    pub to: NodeId,
    /// Its contents.
    pub body: N::Message,
    /// When it left.
    pub sent_at: Time,
    /// The step in which it left.
    pub sent_in: u64,
    /// When it arrives, or would arrive if it were not lost; none while it is held.
    pub arrives_at: Option<Time>,
    /// Where it is on its way.
    pub leg: Leg,
    /// True if it will be lost on the way.
    pub lost: bool,
    /// True if its contents were damaged. The receiver will notice by the checksum.
    pub corrupt: bool,
    /// When its last byte leaves. With limited bandwidth that is after `sent_at`.
    pub(super) sent_by: Time,
    /// True if its sender crashed before `sent_by`.
    pub(super) incomplete: bool,
    /// True if the delay of a slow receiver has already been added.
    pub(super) slowed: bool,
    pub(super) processing: Processing,
    /// True if this message alone is held, not its link.
    pub(super) held_alone: bool,
    /// Its number among the messages of its class on its link, which is the key for its random draws.
    pub(super) rng_key: u64,
    /// The number of latencies drawn for it after it left.
    pub(super) draws: u32,
    /// The ticket of its event in the event queue.
    pub(super) ticket: u64,
    /// Its neighbours in the queue of an ordered link.
    pub(super) neighbours: Option<Neighbours>,
}

/// The state of a message with respect to its receiver's processor. It matters only with a service time.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Processing {
    /// It joins the queue when it arrives.
    Needed,
    /// It is in the queue, and is handled at its `arrives_at`.
    Queued,
    /// An action has delivered it, or taken it out of the queue. It is handled as soon as it arrives.
    Skipped,
    /// It was in the queue when its receiver crashed.
    Lost,
}

/// The place of a message in the queue of its link: the slots of its neighbours.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Neighbours {
    pub(super) ahead: Option<u32>,
    pub(super) behind: Option<u32>,
    pub(super) may_overtake: bool,
}

/// The rest of a message's way, which it travels at one pace. It says where the message is, and decides
/// nothing.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Leg {
    /// When this leg began.
    pub since: Time,
    /// Where it began, in thousandths of the whole way.
    pub from: u16,
}

/// Where a message waits for a receiver that is slow or busy, in thousandths of its way.
pub(super) const WAITING_POINT: u16 = 980;

impl<N: Node> Envelope<N> {
    /// Takes the message out of the queue of its receiver's processor. The time that it reserved stays used.
    pub(super) fn leave_processor(&mut self) {
        if self.processing == Processing::Queued {
            self.processing = Processing::Skipped;
        }
    }

    /// Stops the message where it is.
    pub(super) fn stop(&mut self, now: Time) {
        self.leave_processor();
        self.leg.from = self.travelled(now);
        self.arrives_at = None;
        // No event has the ticket 0, so the scheduled arrival becomes void.
        self.ticket = 0;
    }

    /// Returns how far the message has travelled at `now`, in thousandths of its way.
    pub fn travelled(&self, now: Time) -> u16 {
        // A held message stays where it is.
        let Some(at) = self.arrives_at else { return self.leg.from };
        let (gone, whole) = (now.since(self.leg.since).0, at.since(self.leg.since).0.max(1));
        let left = u64::from(1_000 - self.leg.from);
        self.leg.from + (left * gone.min(whole) / whole) as u16
    }

    /// Returns where the message must be now, in thousandths of its way, to arrive at `arrives_at` at its
    /// current speed. The page draws a delayed or hurried message from there.
    pub(super) fn travelled_if(&self, now: Time, arrives_at: Time) -> u16 {
        let left = self.arrives_at.map_or(0, |at| at.since(now).0).max(1);
        // The rest of the way, which takes the time `left`. It is never 0, so that a message that has almost
        // arrived can be moved back.
        let part = u64::from(1_000 - self.travelled(now).min(WAITING_POINT));
        1_000 - (part * arrives_at.since(now).0 / left).min(1_000) as u16
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
struct Link {
    link_state: LinkState,
    quality: Option<Quality>,
    /// The slot of the last message in the queue of an ordered link.
    last: Option<u32>,
}

/// The random draws for one message.
pub(super) struct Draw {
    pub(super) latency: Span,
    pub(super) lost: bool,
    /// True if it takes a place in the queue of its link: links are ordered, and it was not drawn to be
    /// reordered.
    pub(super) is_queued: bool,
    /// The latency of a second copy, if there is one.
    pub(super) copy: Option<Span>,
    /// Its number among the messages of its class on its link.
    pub(super) rng_key: u64,
}

/// Returns the source of all random draws for one message.
fn message_rng(rng: KeyedRng, from: NodeId, to: NodeId, rng_key: u64) -> KeyedRng {
    rng.key(u64::from(from.0) << 16 | u64::from(to.0)).key(rng_key)
}

/// Derives an RNG key for duplicate number `copy` of the message with this key, so that the duplicate has its
/// own random draws.
pub(super) fn duplicate_key(rng_key: u64, copy: u32) -> u64 {
    KeyedRng::new(rng_key).key(u64::from(copy)).draw()
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Network<N: Node> {
    nodes: usize,
    links: Vec<Link>,
    /// The number of messages sent so far, for each link and class.
    sent: Vec<u32>,
    quality: Quality,
    flights: Vec<Option<Envelope<N>>>,
    free: Vec<u32>,
    last_id: u64,
    pub(super) is_ordered: bool,
    /// The state that a partition gives to the links between its groups.
    pub(super) partition_link_state: LinkState,
}

impl<N: Node> Network<N> {
    /// Creates a network of `nodes` nodes in which every link is open and has this quality.
    pub(super) fn new(nodes: usize, quality: Quality) -> Self {
        Network {
            nodes,
            links: vec![Link::default(); nodes * nodes],
            sent: vec![0; nodes * nodes * CLASSES],
            quality,
            flights: Vec::new(),
            free: Vec::new(),
            last_id: 0,
            is_ordered: false,
            partition_link_state: LinkState::Cut,
        }
    }

    fn link(&self, from: NodeId, to: NodeId) -> usize {
        from.index() * self.nodes + to.index()
    }

    /// Returns true if both are nodes of this world.
    fn knows(&self, from: NodeId, to: NodeId) -> bool {
        from.index().max(to.index()) < self.nodes
    }

    /// Returns the state of a link: open, cut or holding. A link of an unknown node counts as cut.
    pub(super) fn link_state(&self, from: NodeId, to: NodeId) -> LinkState {
        if self.knows(from, to) { self.links[self.link(from, to)].link_state } else { LinkState::Cut }
    }

    /// Opens, cuts or holds one direction of a link. This does not release held messages.
    pub(super) fn set_link_state(&mut self, from: NodeId, to: NodeId, link_state: LinkState) {
        let link = self.link(from, to);
        self.links[link].link_state = link_state;
    }

    /// Returns the slot of the last message in the queue of an ordered link, to be read or changed.
    pub(super) fn last_in_queue(&mut self, (from, to): (NodeId, NodeId)) -> &mut Option<u32> {
        let link = self.link(from, to);
        &mut self.links[link].last
    }

    /// Returns the link's own quality, or else the default of the network.
    pub(super) fn quality(&self, from: NodeId, to: NodeId) -> Quality {
        let own = if self.knows(from, to) { self.links[self.link(from, to)].quality } else { None };
        own.unwrap_or(self.quality)
    }

    /// Sets the quality of the link `(from, to)`. If `link` is none, sets that of every link and drops their
    /// own settings.
    pub(super) fn set_quality(&mut self, link: Option<(NodeId, NodeId)>, quality: Quality) {
        match link {
            Some((from, to)) => {
                let link = self.link(from, to);
                self.links[link].quality = Some(quality);
            }
            None => {
                self.quality = quality;
                self.links.iter_mut().for_each(|link| link.quality = None);
            }
        }
    }

    /// Draws the delay, the loss and the duplication of the next message of its class on its link. Messages
    /// on a cut link are counted too, so that cutting a link does not change the draws for later messages.
    pub(super) fn draw(&mut self, rng: KeyedRng, from: NodeId, to: NodeId, body: &N::Message) -> Draw {
        let link = self.link(from, to);
        let kind = body.kind();
        let class = usize::from(kind.class) % CLASSES;
        let sent = &mut self.sent[link * CLASSES + class];
        *sent += 1;
        // Each `key.key(n)` below is an independent draw: 1 for loss, 2 for duplication, 3 for reordering, 4
        // and 7 for the extra delay, and 5 for the duplicate's latency. `of > 0` only skips a draw that
        // cannot succeed.
        let rng_key = (class as u64) << 32 | u64::from(*sent);
        let key = message_rng(rng, from, to, rng_key);
        let quality = self.links[link].quality.as_ref().unwrap_or(&self.quality);
        let replies = quality.replies.as_ref().filter(|_| kind.is_reply);
        let reordering = replies.map_or(quality.reordering, |replies| replies.reordering);
        let is_late = |key: KeyedRng| reordering.of > 0 && key.key(3).happens(reordering);
        // Draws the travel time of the message or of its duplicate, with the extra delay if it is reordered.
        let latency = |key: KeyedRng| {
            let extra = match replies {
                _ if !is_late(key) => Span::ZERO,
                None => key.key(4).within(quality.long_delay),
                Some(Replies { long_delay: (from, to), .. }) => {
                    key.key(4).within((*from, key.key(7).within((*from, *to))))
                }
            };
            key.within(quality.latency_of(body)) + extra
        };
        Draw {
            latency: latency(key),
            lost: quality.loss.of > 0 && key.key(1).happens(quality.loss),
            is_queued: self.is_ordered && !is_late(key),
            copy: (quality.duplication.of > 0 && key.key(2).happens(quality.duplication))
                .then(|| latency(key.key(5))),
            rng_key,
        }
    }

    /// Draws a new latency for the message in `slot`, which is being released or copied. Returns it with an
    /// RNG key for the copy; none if the slot is free. Each call counts as a draw, so the next one gives
    /// other values.
    pub(super) fn draw_again(&mut self, rng: KeyedRng, slot: u32) -> Option<(Span, u64)> {
        let flight = self.flights.get_mut(slot as usize)?.as_mut()?;
        flight.draws += 1;
        let (from, to, rng_key, draws) = (flight.from, flight.to, flight.rng_key, flight.draws);
        let own = self.links.get(from.index() * self.nodes + to.index()).and_then(|link| link.quality);
        let latency = own.unwrap_or(self.quality).latency_of(&flight.body);
        // Key 6 keeps these draws apart from those that `draw` made for the same message.
        let key = message_rng(rng, from, to, rng_key).key(6).key(u64::from(draws));
        Some((key.within(latency), duplicate_key(rng_key, draws)))
    }

    pub(super) fn new_id(&mut self) -> FlightId {
        self.last_id += 1;
        FlightId(self.last_id)
    }

    /// Stores a flight and returns its slot.
    pub(super) fn insert(&mut self, flight: Envelope<N>) -> u32 {
        match self.free.pop() {
            Some(slot) => {
                self.flights[slot as usize] = Some(flight);
                slot
            }
            None => {
                self.flights.push(Some(flight));
                self.flights.len() as u32 - 1
            }
        }
    }

    /// Returns the message in `slot`, to be changed; none if the slot is free.
    pub(super) fn flight_mut(&mut self, slot: u32) -> Option<&mut Envelope<N>> {
        self.flights.get_mut(slot as usize)?.as_mut()
    }

    /// Removes and returns the message in `slot`, and frees the slot.
    pub(super) fn remove(&mut self, slot: u32) -> Option<Envelope<N>> {
        let flight = self.flights.get_mut(slot as usize)?.take()?;
        self.free.push(slot);
        Some(flight)
    }

    /// Returns the slot of the message with this id; none if it is no longer in flight.
    pub(super) fn slot_of(&self, id: FlightId) -> Option<u32> {
        self.flights().position(|flight| flight.is_some_and(|flight| flight.id == id)).map(|slot| slot as u32)
    }

    /// Returns the slots of all messages that a link holds, oldest first.
    pub(super) fn held(&self, from: NodeId, to: NodeId) -> Vec<u32> {
        self.in_order(&|flight| {
            flight.from == from && flight.to == to && flight.arrives_at.is_none() && !flight.held_alone
        })
    }

    /// Returns the slots of the messages that satisfy a condition, oldest first.
    pub(super) fn in_order(&self, wanted: &dyn Fn(&Envelope<N>) -> bool) -> Vec<u32> {
        let slots = (0u32..).zip(&self.flights);
        let mut found: Vec<(FlightId, u32)> = slots
            .filter_map(|(slot, flight)| {
                flight.as_ref().filter(|flight| wanted(flight)).map(|flight| (flight.id, slot))
            })
            .collect();
        found.sort_unstable();
        found.into_iter().map(|(_, slot)| slot).collect()
    }

    /// Returns the message in `slot`; none if the slot is free.
    pub(super) fn flight(&self, slot: u32) -> Option<&Envelope<N>> {
        self.flights.get(slot as usize)?.as_ref()
    }

    /// Returns the contents of all slots in order: a message, or none for a free slot.
    pub(super) fn flights(&self) -> impl Iterator<Item = Option<&Envelope<N>>> {
        self.flights.iter().map(Option::as_ref)
    }
}
