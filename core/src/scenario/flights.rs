//! Selects messages in flight for a scenario: by kind, sender and receiver.

use super::NodeName;
use crate::addons::workshop::scripted::interpreter::Event;
use crate::addons::workshop::scripted::{Program, message};
use crate::cluster::nodes::{AnyNode, Message};
use crate::cluster::roster::Roster;
use crate::node::{Message as _, NodeId};
use crate::sim::{Envelope, FlightId, World};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

/// A selection of messages in flight, such as `the last vote from S3 to S1`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Flights {
    /// The choice among the messages that match.
    pub which: Which,
    /// The kind of message, one of [`kinds`] or of the protocol that the nodes run.
    pub kind: &'static str,
    /// The sender; none matches every sender.
    pub from: Option<NodeName>,
    /// The receiver; none matches every receiver.
    pub to: Option<NodeName>,
}

/// A choice among several matching messages.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Which {
    /// The one that left first.
    First,
    /// The one that left last.
    Last,
    /// All of them.
    Every,
}

/// The name that matches every kind of message.
pub(super) const ANY: &str = "message";

/// Returns the names of the kinds of message that a scenario can select.
pub fn kinds() -> Vec<&'static str> {
    let mut names = alloc::vec![ANY];
    for kind in Message::kinds() {
        if !names.contains(&kind.name) {
            names.push(kind.name);
        }
    }
    names
}

/// Returns the names of the kinds of message in a cluster: those of `program`, a user's protocol, if it runs
/// one, or else [`kinds`].
pub(super) fn kinds_of(program: Option<&Program>) -> Vec<&'static str> {
    let Some(program) = program else { return kinds() };
    // The program has one handler for each of its own kinds of message, under that kind's name.
    let own = program.handlers(Event::Message).map(|(_, name)| name.0);
    // Every protocol also has two built-in kinds: the client's `request` to a node, and the `answer` to it.
    [ANY].into_iter().chain(own).chain([message::REQUEST.name, message::ANSWER.name]).collect()
}

/// The ids of a sender and a receiver. None matches every node.
pub(super) type Between = (Option<NodeId>, Option<NodeId>);

impl Flights {
    /// Returns the selected messages, oldest first. `between` holds `self.from` and `self.to`, resolved to
    /// ids. Messages that will be lost are left out.
    pub(super) fn find(&self, between: Between, world: &World<AnyNode>) -> Vec<FlightId> {
        let fits = |flight: &&Envelope<AnyNode>| self.fits(between, flight);
        let mut found: Vec<FlightId> =
            world.flights_in_order().filter(fits).map(|flight| flight.id).collect();
        match self.which {
            Which::First => found.truncate(1),
            Which::Last => found.drain(..found.len().saturating_sub(1)).for_each(drop),
            Which::Every => {}
        }
        found
    }

    /// Returns true if a message has the right kind, sender and receiver, and will not be lost. `which` is
    /// ignored.
    pub(super) fn fits(&self, (from, to): Between, flight: &Envelope<AnyNode>) -> bool {
        (self.kind == ANY || self.kind == flight.body.kind().name)
            && from.is_none_or(|from| from == flight.from)
            && to.is_none_or(|to| to == flight.to)
            && !flight.lost
    }
}

/// Writes the selection in the scenario language.
impl fmt::Display for Flights {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let which = match self.which {
            Which::First => "the",
            Which::Last => "the last",
            Which::Every => "every",
        };
        write!(f, "{which} {}", self.kind)?;
        if let Some(from) = &self.from {
            write!(f, " from {}", from.0)?;
        }
        if let Some(to) = &self.to {
            write!(f, " to {}", to.0)?;
        }
        Ok(())
    }
}

pub(super) fn in_flight(world: &World<AnyNode>, roster: Roster) -> String {
    // Describes one message: `vote from S3 to S1`.
    let describe = |flight: &Envelope<AnyNode>| {
        // A message has no arrival time while it is held.
        let held = if flight.arrives_at.is_none() { " (held)" } else { "" };
        format!(
            "{} from {} to {}{held}",
            flight.body.kind().name,
            roster.name(flight.from),
            roster.name(flight.to)
        )
    };
    let texts: Vec<String> = world.flights_in_order().filter(|flight| !flight.lost).map(describe).collect();
    if texts.is_empty() { "nothing".into() } else { texts.join(", ") }
}
