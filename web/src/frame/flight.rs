//! The messages that are on their way.

use super::rpc::{Rpc, rpc};
use crate::kv::operations::OperationId;
use crate::raft::server::describe_reply;
use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::addons::workshop::scripted;
use splitbrain::cluster::member::{Member, Message};
use splitbrain::cluster::operations::has_concurrent_requests;
use splitbrain::node::{Message as _, NodeId};
use splitbrain::protocols::kv::message::Outcome;
use splitbrain::protocols::raft::Message::{AppendEntries, InstallSnapshot};
use splitbrain::protocols::{kv, shards};
use splitbrain::sim::World;
use tsify::Tsify;

/// The number of streams of a concurrent load whose requests and replies are shown.
const MAX_STREAMS: u16 = 16;

/// The number of Raft messages that are shown on each link under such a load.
const MAX_ON_LINK: u32 = 32;

/// A message that is on its way.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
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
    /// For a client's request and a server's reply to it, the operation.
    pub operation: Option<OperationId>,
    /// For a server's reply, the result of the operation; null for a redirect.
    pub answer: Option<String>,
    /// For an AppendEntries that is no heartbeat, the first and the last index of its entries.
    pub entries: Option<(u64, u64)>,
    /// For an InstallSnapshot, the last index that the snapshot replaces.
    pub snapshot: Option<u64>,
    /// Its fields, while the cluster is driven by hand.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub rpc: Option<Rpc>,
}

/// Returns all messages that are on their way, oldest first. Under a concurrent load it returns a sample of
/// them, unless the run is driven by hand.
pub(crate) fn flights(world: &World<Member>) -> Vec<Flight> {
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
            let of_service = if let Message::Kv(message) = &flight.body { Some(message) } else { None };
            Flight {
                id: flight.id.0,
                from: flight.from,
                to: flight.to,
                sent_at: flight.sent_at.0,
                arrives_at: flight.arrives_at.map(|at| at.0),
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
                rpc: world.is_by_hand().then(|| rpc(&flight.body)),
                operation: match of_service {
                    Some(
                        kv::Message::Request { session, number, .. }
                        | kv::Message::Reply { session, number, .. },
                    ) => Some(OperationId::new(*session, *number)),
                    _ => None,
                },
                answer: match of_service {
                    Some(kv::Message::Reply { outcome: Outcome::Done(answer), .. }) => {
                        Some(describe_reply(answer, None))
                    }
                    _ => None,
                },
                entries: match of_service {
                    Some(kv::Message::Raft(AppendEntries { prev_log_index, entries, .. })) => {
                        Some((prev_log_index + 1, entries.last_index())).filter(|(first, last)| first <= last)
                    }
                    _ => None,
                },
                snapshot: match of_service {
                    Some(kv::Message::Raft(InstallSnapshot { last_included_index, .. })) => {
                        Some(*last_included_index)
                    }
                    _ => None,
                },
            }
        })
        .collect()
}
