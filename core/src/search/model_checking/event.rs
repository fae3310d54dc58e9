//! The events whose orders are searched, and how many of each kind there may be.

use crate::node::{Node, NodeId};
use serde::{Deserialize, Serialize};

/// One thing that happens to a cluster.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(bound = "")]
pub enum Event<N: Node> {
    /// A message arrives.
    Delivery {
        /// Its sender.
        from: NodeId,
        /// Its addressee.
        to: NodeId,
        /// Its contents.
        body: N::Message,
    },
    /// A message is lost.
    Loss {
        /// Its sender.
        from: NodeId,
        /// Its addressee.
        to: NodeId,
        /// Its contents.
        body: N::Message,
    },
    /// A running timer runs out.
    Timeout {
        /// Whose.
        node: NodeId,
        /// Which.
        timer: N::Timer,
    },
    /// A node crashes.
    Crash(NodeId),
    /// A crashed node restarts.
    Restart(NodeId),
}

/// How far a search goes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "OrderLimits"))]
#[serde(deny_unknown_fields)]
pub struct Limits {
    /// The most events in a row.
    pub depth: u32,
    /// The most states. It bounds the memory.
    pub states: u32,
    /// The most timers that run out in one order of events; none for any number.
    pub timeouts: Option<u8>,
    /// The most messages that are lost.
    pub losses: Option<u8>,
    /// The most crashes. If it is not 0, nodes that are down can restart.
    pub crashes: Option<u8>,
}

impl Default for Limits {
    /// Returns limits that allow no losses and no crashes, so that only the order of messages and timeouts is
    /// searched.
    fn default() -> Limits {
        Limits { depth: 8, states: 4_000_000, timeouts: None, losses: Some(0), crashes: Some(0) }
    }
}

/// The number of timers, losses and crashes so far, as far as they are limited: 8 bits for each.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub(super) struct EventCounts(pub(super) u32);

impl EventCounts {
    /// Returns these counts with one added to the counter in byte number `byte`; none if that counter has
    /// reached its limit `max`. If `max` is none, there is no limit, and nothing is counted.
    fn increment(self, byte: u32, max: Option<u8>) -> Option<EventCounts> {
        let count = self.0 >> (8 * byte) & 0xff;
        match max {
            None => Some(self),
            Some(max) if count < u32::from(max) => Some(EventCounts(self.0 + (1 << (8 * byte)))),
            Some(_) => None,
        }
    }

    /// Counts one more timer that runs out; none if `limits` allows no more.
    pub(super) fn timeout(self, limits: &Limits) -> Option<EventCounts> {
        self.increment(0, limits.timeouts)
    }

    /// Counts one more lost message; none if `limits` allows no more.
    pub(super) fn loss(self, limits: &Limits) -> Option<EventCounts> {
        self.increment(1, limits.losses)
    }

    /// Counts one more crash; none if `limits` allows no more.
    pub(super) fn crash(self, limits: &Limits) -> Option<EventCounts> {
        self.increment(2, limits.crashes)
    }
}
