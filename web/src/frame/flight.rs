//! The messages that are on their way.

use super::rpc::{Rpc, rpc};
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::addons::workshop::scripted;
use splitbrain::cluster::Config;
use splitbrain::cluster::nodes::phrases::upper;
use splitbrain::cluster::nodes::{AnyNode, Message};
use splitbrain::cluster::operations::has_concurrent_requests;
use splitbrain::describe::explain::name_and_fields;
use splitbrain::node::{Message as _, NodeId};
use splitbrain::protocols::{kv, shards};
use splitbrain::sim::World;
use tsify::Tsify;

/// The number of streams of a concurrent load whose requests and replies are shown.
const MAX_STREAMS: u16 = 16;

/// The number of Raft messages that are shown on each link under such a load.
const MAX_ON_LINK: u32 = 32;

/// A message that is on its way.
#[derive(Clone, Debug, PartialEq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Flight {
    /// Its number.
    pub id: u64,
    /// Its sender.
    pub from: NodeId,
    /// Its receiver.
    pub to: NodeId,
    /// The time at which it was sent.
    pub sent_at: Micros,
    /// The time at which it arrives, or would arrive if it were not lost; null while it is held.
    pub arrives_at: Option<Micros>,
    /// How far it has come at the moment of the frame, from 0 at its sender to 1 at its receiver.
    pub progress: f64,
    /// The time since which it has moved at its present speed.
    pub leg_since: Micros,
    /// Its position at that time, in thousandths of its way. A held message stays there.
    pub leg_from: u16,
    /// True if it will be lost on the way.
    pub lost: bool,
    /// The kind of message, such as `vote request`.
    #[tsify(type = "MessageKind")]
    pub kind: &'static str,
    /// The letter on its mark. A heartbeat has none.
    pub letter: &'static str,
    /// True if it is a reply to another message.
    pub reply: bool,
    /// The outline of its mark: a box between servers, a disc to and from their clients, a sheet for
    /// MapReduce.
    #[tsify(type = "\"box\" | \"disc\" | \"sheet\"")]
    pub shape: &'static str,
    /// The sender's term, for messages between Raft servers.
    pub term: Option<u64>,
    /// Its contents in one line.
    pub text: String,
    /// For a message of a user's protocol, its name with its first number or text: `accept 5`.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub label: Option<String>,
    /// The step in which it was sent.
    pub sent_in: u64,
    /// Its RPC's name and fields; null for a message that neither a paper nor a lab defines, such as a read of a
    /// file, or any message of a user's program.
    pub rpc: Option<Rpc>,
    /// Its name and fields as text, while the cluster is driven by hand.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub notation: Option<Notation>,
}

/// A message as an explanation writes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Notation {
    /// Its name, such as `AppendEntries reply`.
    pub name: String,
    /// Its fields, each like `prevLogIndex 2`. A message that the Raft paper lacks has one line of text.
    pub fields: Vec<String>,
}

impl Notation {
    fn of(message: &Message) -> Notation {
        if let Message::Kv(kv::Message::Raft(message)) = message
            && let Some((name, fields)) = name_and_fields(message)
        {
            return Notation { name: name.into(), fields: fields.iter().map(ToString::to_string).collect() };
        }
        Notation { name: upper(message.kind().name), fields: vec![message.describe()] }
    }
}

#[expect(clippy::float_arithmetic, reason = "only a drawing uses the result")]
fn fraction(thousandths: u16) -> f64 {
    f64::from(thousandths) / 1_000.0
}

/// Returns all messages that are on their way, oldest first. Under a concurrent load it returns a sample of
/// them, unless the run is driven by hand.
pub(crate) fn flights(world: &World<AnyNode>, config: &Config) -> Vec<Flight> {
    let nodes = if has_concurrent_requests(world) { world.ids().count() } else { 0 };
    let mut on_link = vec![0; nodes * nodes];
    world
        .flights_in_order()
        .filter(|flight| match &flight.body {
            // A message that is left out could not be delivered or dropped by itself.
            _ if world.is_by_hand() => true,
            Message::Kv(kv::Message::Request { session, .. } | kv::Message::Reply { session, .. }) => {
                session.stream <= MAX_STREAMS
            }
            Message::Kv(_)
                if let Some(count) = on_link.get_mut(flight.from.index() * nodes + flight.to.index()) =>
            {
                *count += 1;
                *count <= MAX_ON_LINK
            }
            _ => true,
        })
        .map(|flight| {
            let kind = flight.body.kind();
            let text = flight.body.describe();
            let (shape, term) = match &flight.body {
                Message::Kv(kv::Message::Raft(message)) => ("box", Some(message.term().0)),
                Message::Kv(_)
                | Message::Scripted(scripted::Message::Request { .. } | scripted::Message::Answer { .. }) => {
                    ("disc", None)
                }
                Message::Shards(shards::Message::Request(_) | shards::Message::Answer(_)) => ("disc", None),
                Message::MapReduce(_) => ("sheet", None),
                _ => ("box", None),
            };
            Flight {
                id: flight.id.0,
                from: flight.from,
                to: flight.to,
                sent_at: flight.sent_at.0,
                arrives_at: flight.arrives_at.map(|at| at.0),
                progress: fraction(flight.travelled(world.now())),
                leg_since: flight.leg.since.0,
                leg_from: flight.leg.from,
                lost: flight.lost,
                kind: kind.name,
                letter: kind.letter,
                reply: kind.is_reply,
                shape,
                term,
                text: if flight.corrupt { format!("{text} (damaged)") } else { text },
                label: match &flight.body {
                    Message::Scripted(message) => Some(message.label()),
                    _ => None,
                },
                sent_in: flight.sent_in,
                rpc: rpc(flight.from, &flight.body, config),
                notation: world.is_by_hand().then(|| Notation::of(&flight.body)),
            }
        })
        .collect()
}
