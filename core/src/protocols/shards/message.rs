//! The messages of the sharded service: orders to a group, their answers, and Raft's messages within a group.

use super::configuration::Shard;
use super::store::Keys;
use crate::node::{self, Kind, NodeId};
use crate::protocols::kv::{self, Op, Reply, Session};
use crate::protocols::raft;
use alloc::rc::Rc;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// What a user or a controller asks of a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Order {
    /// Execute a get, or a put that names a version.
    Do(Op),
    /// `FreezeShard`: stop serving a shard, and return its keys.
    Freeze {
        /// The shard.
        shard: Shard,
        /// The number of the configuration for which it moves.
        number: u64,
    },
    /// `InstallShard`: take a shard, and serve it.
    Install {
        /// The shard.
        shard: Shard,
        /// The number of the configuration for which it moves.
        number: u64,
        /// Its keys.
        keys: Keys,
    },
    /// `DeleteShard`: drop the keys of a frozen shard.
    Delete {
        /// The shard.
        shard: Shard,
        /// The number of the configuration for which it has moved.
        number: u64,
    },
}

/// A request to a group, and the command in its log.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Command {
    /// The sender, in one of its lives.
    pub session: Session,
    /// The number of the request in that session. A retry has a new number, because groups remember no
    /// senders.
    pub request: u64,
    /// The order.
    pub order: Order,
}

impl raft::Command for Command {
    fn size(&self) -> u64 {
        // The session, the request's number, the kind of order, and a version or the number of a
        // configuration.
        const HEADER: u64 = 10 + 8 + 1 + 8;
        HEADER
            + match &self.order {
                Order::Do(op) => 4 + op.key().len() + op.value().map_or(0, |value| 4 + value.len()),
                Order::Install { keys, .. } => 1 + keys.size(),
                Order::Freeze { .. } | Order::Delete { .. } => 1,
            }
    }
}

/// The result of a request to a group.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Outcome {
    /// The get or the put was executed, with this reply.
    Reply(Reply),
    /// The group does not serve the key's shard, and did nothing (`ErrWrongGroup`).
    WrongGroup,
    /// The shard is frozen, with these keys.
    Frozen(Keys),
    /// The shard is installed, or deleted.
    Done,
    /// The shard was installed or deleted for this configuration before, and nothing was done now.
    DoneBefore,
    /// The group has seen a later configuration for this shard, and did nothing.
    Outdated,
    /// This replica does not lead, and did nothing. It names the leader if it knows one.
    NotLeader(Option<NodeId>),
    /// This replica has put the command into its log, but cannot tell whether it will be executed.
    Unknown,
}

/// A replica's answer to a request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Answer {
    /// The session of the request.
    pub session: Session,
    /// The number of the request.
    pub request: u64,
    /// The result.
    pub outcome: Outcome,
}

/// A message to or from a replica. The contents are shared, so that the messages of other protocols need no
/// more room.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    /// A message between two replicas of a group.
    Raft(Rc<raft::Message<Command>>),
    /// A request to a replica.
    Request(Rc<Command>),
    /// Its answer.
    Answer(Rc<Answer>),
}

// The arguments are a kind's class for random draws, its name, and the letter on its mark on the page.
const FREEZE: &Kind = &Kind::request(16, "freeze order", "F");
const INSTALL: &Kind = &Kind::request(17, "install order", "I");
const DELETE: &Kind = &Kind::request(18, "delete order", "D");

impl node::Message for Message {
    /// Returns the message's kind. Gets, puts and answers have the same kinds as in the plain key/value
    /// service.
    fn kind(&self) -> &'static Kind {
        match self {
            Message::Raft(message) => message.kind(),
            Message::Request(command) => match command.order {
                Order::Do(_) => const { &Kind::request(14, "request", "K") },
                Order::Freeze { .. } => FREEZE,
                Order::Install { .. } => INSTALL,
                Order::Delete { .. } => DELETE,
            },
            Message::Answer(answer) if answer.outcome.is_refusal() => {
                const { &Kind::reply(15, "answer", "–") }
            }
            Message::Answer(_) => const { &Kind::reply(15, "answer", "+") },
        }
    }

    /// Returns the kinds that the plain key/value service does not have.
    fn kinds() -> Vec<&'static Kind> {
        [FREEZE, INSTALL, DELETE].into()
    }

    /// Returns false for a put. A group would execute one copy and refuse the other, and the user might hear
    /// only the refusal.
    fn can_be_copied(&self) -> bool {
        !matches!(self, Message::Request(command) if matches!(command.order, Order::Do(Op::PutAt { .. })))
    }
}

impl Outcome {
    /// Returns true if the sender must turn to another replica, group or configuration.
    fn is_refusal(&self) -> bool {
        matches!(self, Outcome::WrongGroup | Outcome::Outdated | Outcome::NotLeader(_) | Outcome::Unknown)
    }
}

/// A message of a user or a controller, which talk to the groups and to the store of configurations.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum ClientMessage {
    /// A message to or from a replica.
    Group(Message),
    /// A message to or from a server of the store of configurations.
    Store(kv::Message),
}

impl node::Message for ClientMessage {
    fn kind(&self) -> &'static Kind {
        match self {
            ClientMessage::Group(message) => message.kind(),
            ClientMessage::Store(message) => message.kind(),
        }
    }
}
