//! What can be done to a cluster from outside: a fault, or what its host asks of it.

use super::network::{FlightId, Quality};
use super::world::Fault;
use crate::base::spelling::{nearest, offer};
use crate::base::time::{Span, Time};
use crate::node::{Node, NodeId};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;
use serde::{Serialize, Serializer};

/// An action on the world from outside. Each action becomes a step.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[serde(bound = "")]
pub enum Action<N: Node> {
    /// Something goes wrong, or is put right again.
    Fault(Fault),
    /// One direction of a link, or every link, works exactly like this from now on.
    Quality(Option<(NodeId, NodeId)>, Quality),
    /// The node's host asks it for something.
    Call(NodeId, N::Request),
    /// The node gets a new configuration: at once if it runs, else at its next boot.
    Configure(NodeId, N::Config),
    /// The node's clock is set to true time plus so many microseconds, whether the node is up or not. The clock
    /// keeps its rate, and timers do not move.
    #[serde(untagged, serialize_with = "serialize_set_clock")]
    SetClock(NodeId, i64),
}

/// The most that a clock is set ahead of true time, or behind it.
pub(crate) const MAX_CLOCK_OFFSET: Span = Span::secs(3_600);

/// Writes the setting of a clock as the fingerprints of saved runs have it: as a call with a request to the
/// client of a protocol. The constants are the indexes of those two variants.
fn serialize_set_clock<S: Serializer>(node: &NodeId, offset: &i64, serializer: S) -> Result<S::Ok, S::Error> {
    const CALL: u32 = 2;
    const TO_CLIENT: u32 = 8;
    (CALL, node, TO_CLIENT, node, "clock offset", format!("{offset}")).serialize(serializer)
}

impl<N: Node> From<Fault> for Action<N> {
    fn from(fault: Fault) -> Action<N> {
        Action::Fault(fault)
    }
}

/// Why an action is refused. A refused action changes nothing.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ActionError {
    /// There is no such node.
    NoSuchNode {
        /// The node in the action.
        node: NodeId,
        /// The number of nodes. Their ids start at 0.
        nodes: u16,
    },
    /// The node is already up.
    AlreadyUp(NodeId),
    /// The node is down.
    Down(NodeId),
    /// The node is paused, so it cannot handle a request.
    Paused(NodeId),
    /// The node is not paused.
    NotPaused(NodeId),
    /// The node is already paused.
    AlreadyPaused(NodeId),
    /// No such timer is running on this node.
    NotArmed {
        /// The node.
        node: NodeId,
        /// The timer that was named.
        timer: String,
        /// The names of those that are running.
        running: String,
    },
    /// No such message is in flight at this moment.
    NoSuchFlight(FlightId, Time),
    /// The message is not held.
    NotHeld(FlightId),
    /// The message travels over a connection, which drops copies.
    NeverCopied(FlightId),
    /// A node is in two groups of a partition.
    TwoGroups(NodeId),
    /// A ratio is above one, or a range ends before it begins or reaches beyond an hour.
    BadRange,
    /// The clock cannot run that fast or slow.
    BadDrift(i32),
    /// JSON cannot hold a seed this large exactly.
    BadSeed(u64),
}

impl ActionError {
    /// Describes why the action is not possible, as part of a sentence. `name` returns a node's name for
    /// display.
    pub fn describe(&self, name: &dyn Fn(NodeId) -> String) -> String {
        match self {
            Self::NoSuchNode { node, nodes } => {
                format!("there is no node {}: the cluster has nodes 0 to {}", node.0, nodes.saturating_sub(1))
            }
            Self::AlreadyUp(node) => format!("{} is already running: crash it before you restart it", name(*node)),
            Self::Down(node) => format!("{} is crashed: restart it first", name(*node)),
            Self::Paused(node) => format!("{} is paused: resume it before you ask it for something", name(*node)),
            Self::NotPaused(node) => format!("{} is not paused, so there is nothing to resume", name(*node)),
            Self::AlreadyPaused(node) => format!("{} is already paused", name(*node)),
            Self::NotArmed { node, timer, running } => {
                let name = name(*node);
                let problem = format!("{name} has no timer `{timer}` running at this moment");
                let timers: Vec<&str> = running.split(", ").collect();
                match &nearest(timer, &timers)[..] {
                    [] if running.is_empty() => format!("{problem}, nor any other"),
                    [] => format!("{problem}; running are: {running}"),
                    near => offer(&problem, near),
                }
            }
            Self::NoSuchFlight(flight, at) => {
                format!("no message {} is in flight at {at}: it has arrived, was lost, or was never sent", flight.0)
            }
            Self::NeverCopied(flight) => {
                format!("message {} travels over a connection, which drops copies: hold or delay it instead", flight.0)
            }
            Self::NotHeld(flight) => format!("message {} is not held, so there is nothing to release", flight.0),
            Self::TwoGroups(node) => format!("{} stands in two groups: put each node in one group only", name(*node)),
            Self::BadRange => {
                "a range must not end before it begins nor be longer than an hour, and a ratio must not exceed 1000 per mille".into()
            }
            Self::BadDrift(ppm) => {
                format!("a clock cannot drift by {ppm} parts in a million: use -500000 to 1000000")
            }
            Self::BadSeed(seed) => format!("the seed {seed} is too large: use 0 to {}", (1u64 << 53) - 1),
        }
    }
}

impl fmt::Display for ActionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.describe(&|node| format!("node {}", node.0)))
    }
}

impl core::error::Error for ActionError {}
