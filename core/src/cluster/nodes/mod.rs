//! The nodes of the playground: Raft servers and their clients, the nodes of MapReduce and of two-phase
//! commit, and those that users write.
//!
//! A world has one type of node, [`AnyNode`], which is generated from the list of kinds below. To add a kind,
//! write a file with its node, implement [`node_kind::NodeKind`] for it, and add a line at the end of that list.
//! A new protocol also needs such a line in the second list.

pub mod node_kind;
pub mod turn;
pub mod phrases;
pub mod server;
pub mod client;
pub mod coordinator;
pub mod store;
pub mod worker;
pub mod job;
mod scheduling;
pub(super) mod transactions;
pub mod shards;
mod scripted;
mod wrap;

use crate::addons::workshop::scripted::{
    Client as Caller, Message as ScriptedMessage, Note as ScriptedNote, Scripted,
};
use crate::base::time::Time;
use crate::check::Verdicts;
use crate::cluster::config::Config;
use crate::node::{self, Effect, FileOp, Files, Input, Node, NodeId, Outbox};
use crate::protocols::shards::{Controller, Message as ShardsMessage, Note as ShardsNote, Replica, User};
use crate::protocols::two_phase_commit::{
    Manager, Message as TransactionMessage, Note as TransactionNote, Participant,
};
use crate::protocols::{kv, mapreduce};
use crate::sim::{Change, Step};
use alloc::string::String;
use alloc::vec::Vec;
use node_kind::{GenericView, NamedRequest, Naming, NodeKind, Setup};
use phrases::{Names, Phrase as _, Sentence};
use serde::{Deserialize, Serialize};
pub use wrap::Wrapped;
use wrap::{kinds, protocols};

kinds! {
    /// A Raft server with its key/value store.
    Server "server" (kv::Server);
    /// A client of the key/value service.
    Client "client" (kv::Clerk);
    /// The MapReduce coordinator.
    Coordinator "coordinator" (coordinator::Coordinator);
    /// The shared file system of MapReduce.
    Store "store" (mapreduce::Store);
    /// A MapReduce worker.
    Worker "worker" (mapreduce::Worker);
    /// The manager of two-phase commit.
    Manager "manager" (Manager);
    /// A participant of two-phase commit.
    Participant "participant" (Participant);
    /// A node that runs a protocol which a user has written.
    Scripted "node" (Scripted);
    /// The client of such nodes.
    Caller "caller" (Caller);
    /// A Raft server in a group of the sharded key/value service.
    Replica "replica" (Replica);
    /// A controller, which moves shards between these groups.
    Controller "controller" (Controller);
    /// A client of the sharded service.
    User "user" (User);
}

protocols! {
    /// The protocol of the Raft servers and their clients.
    Kv(kv::Message, kv::Note);
    /// The protocol of MapReduce's coordinator, store and workers.
    MapReduce(mapreduce::Message, mapreduce::Note);
    /// The protocol of the manager and the participants of two-phase commit.
    TwoPhaseCommit(TransactionMessage, TransactionNote);
    /// A protocol that a user has written.
    Scripted(ScriptedMessage, ScriptedNote);
    /// The protocol of the sharded key/value service.
    Shards(ShardsMessage, ShardsNote);
}

/// Returns the labels that [`NodeKind::show`] gives to a kind of node, without a number at their end; none if a
/// label can be any text.
pub(crate) fn labels(kind: Kind) -> Option<&'static [&'static str]> {
    Some(match kind {
        Kind::Server | Kind::Client | Kind::Coordinator | Kind::Store | Kind::Worker => &[],
        Kind::Manager => &["idle", "voting", "commits", "aborts"],
        Kind::Participant => &["idle", "prepared", "committed", "aborted"],
        Kind::Replica => &["follower", "candidate", "leader"],
        Kind::Controller => &[
            "idle",
            "pausing",
            "reading",
            "saving current",
            "saving next",
            "freezing shard ",
            "installing shard ",
            "deleting shard ",
        ],
        Kind::Scripted | Kind::Caller | Kind::User => return None,
    })
}

/// The error for an input that is meant for another kind of node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize)]
pub struct Misdirected;

impl AnyNodeConfig {
    /// Returns the node's computing speed, in per cent of the usual speed.
    pub fn speed(&self) -> u32 {
        if let AnyNodeConfig::Worker(config) = self { config.speed } else { 100 }
    }

    /// Returns this configuration with another maxraftstate. Only a server's configuration changes.
    pub(super) fn with_max_raft_state(mut self, bytes: Option<u64>) -> AnyNodeConfig {
        if let AnyNodeConfig::Server(config) = &mut self {
            config.max_raft_state = bytes;
        }
        self
    }

    /// Returns this configuration with another computing speed. Only a worker's configuration changes.
    #[must_use]
    pub(crate) fn at_speed(self, speed: u32) -> AnyNodeConfig {
        match self {
            AnyNodeConfig::Worker(config) => AnyNodeConfig::Worker(mapreduce::Config { speed, ..config }),
            other => other,
        }
    }
}
