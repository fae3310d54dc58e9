//! The nodes of the sharded key/value service as parts of a cluster: how many there are, their configuration,
//! and their words.
//!
//! `Config::others` has the numbers of the kinds `replica`, `controller` and `user`. The cluster's servers
//! are the store of configurations.

mod controller;
mod replica;
mod user;

use super::node_kind::{NodeKind, Setup};
use super::phrases::{Phrase, one};
use super::{Message as AnyMessage, Misdirected, client};
use crate::base::counted;
use crate::base::time::Span;
use crate::node::NodeId;
use crate::protocols::kv::Clerk;
use crate::protocols::shards::{ClientMessage, Config, Message, Order, Outcome, Replica};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// The part of the course that the sentences cite.
const SECTION: &str = "6.5840 Lab 5";

impl From<ClientMessage> for AnyMessage {
    fn from(client_message: ClientMessage) -> AnyMessage {
        match client_message {
            ClientMessage::Group(message) => AnyMessage::Shards(message),
            ClientMessage::Store(message) => AnyMessage::Kv(message),
        }
    }
}

impl TryFrom<AnyMessage> for ClientMessage {
    type Error = Misdirected;

    fn try_from(message: AnyMessage) -> Result<ClientMessage, Misdirected> {
        match message {
            AnyMessage::Shards(message) => Ok(ClientMessage::Group(message)),
            AnyMessage::Kv(message) => Ok(ClientMessage::Store(message)),
            _ => Err(Misdirected),
        }
    }
}

impl Phrase for Message {
    /// Formats the message in one line, with its order or its outcome.
    fn describe(&self) -> String {
        match self {
            Message::Raft(message) => format!("{}, term {}", one(self), message.term()),
            Message::Request(command) => order(&command.order),
            Message::Answer(answer) => match &answer.outcome {
                Outcome::Reply(reply) => client::reply(reply),
                Outcome::WrongGroup => "wrong group".into(),
                Outcome::Frozen(keys) => format!("frozen, with {}", counted(keys.count(), "key")),
                Outcome::Done => "done".into(),
                Outcome::DoneBefore => "done before".into(),
                Outcome::Outdated => "refused: there is a later configuration".into(),
                Outcome::NotLeader(_) => "not the leader".into(),
                Outcome::Unknown => "no longer the leader; the request may still be executed".into(),
            },
        }
    }
}

/// Formats an order: `get x`, `freeze shard 3 for configuration 2`.
fn order(order: &Order) -> String {
    let (verb, shard, number) = match order {
        Order::Do(op) => return client::op(op),
        Order::Freeze { shard, number } => ("freeze", shard, number),
        Order::Install { shard, number, .. } => ("install", shard, number),
        Order::Delete { shard, number } => ("delete", shard, number),
    };
    format!("{verb} shard {shard} for configuration {number}")
}

fn requester_config(id: NodeId, setup: &Setup<'_>) -> Rc<Config> {
    let mut clerk = <Clerk as NodeKind>::config(id, setup);
    // A change takes dozens of requests in a row, so each waits only half as long as a client of the plain
    // service.
    clerk.retry = (Span(clerk.retry.0.0 / 2), clerk.retry.0);
    Rc::new(Config { clerk, replicas: setup.all::<Replica>(), rules: setup.rules() })
}

fn requester_rules_off(config: &Config) -> Vec<&'static str> {
    config.clerk.rules.names_off().chain(config.rules.names_off()).collect()
}
