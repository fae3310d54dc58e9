//! The messages between clients and servers of the key/value service. The messages between the servers' Rafts
//! travel inside them.

use super::session::{Command, Session};
use super::store::{Op, Reply};
use crate::node::{self, NodeId};
use crate::protocols::raft;
use serde::Serialize;

/// A message of the key/value service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Message {
    /// A Raft message between two servers.
    Raft(raft::Message<Command>),
    /// A client asks a server to execute an operation.
    Request {
        /// The client's session.
        session: Session,
        /// The number of the operation. A retry repeats the number.
        number: u64,
        /// The operation.
        op: Op,
    },
    /// A server answers a client's request.
    Reply {
        /// The session of the client that this answers.
        session: Session,
        /// The number of the request that it answers.
        number: u64,
        /// The result of the request.
        outcome: Outcome,
    },
}

/// The result of a client's request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub enum Outcome {
    /// The operation took effect and gave this reply.
    Done(Reply),
    /// This server cannot answer, because it does not lead or no longer leads. The operation may still take
    /// effect.
    NotLeader {
        /// The server that this server believes to be the leader.
        leader: Option<NodeId>,
    },
}

/// Each kind of message has a class (a number for the network's random draws), a name, and a letter for the
/// page. Raft's messages have the lowest classes, and some numbers after them are free for new ones.
impl node::Message for Message {
    node::kinds! {
        + Raft(raft::Message<Command>);
        Message::Request { .. } => request(14, "request", "K");
        Message::Reply { outcome: Outcome::Done(_), .. } => reply(15, "answer", "+");
        Message::Reply { .. } => reply(15, "answer", "–");
    }

    fn payload_bytes(&self) -> u64 {
        match self {
            Message::Raft(message) => message.payload_bytes(),
            Message::Request { op, .. } => op.payload_bytes(),
            Message::Reply {
                outcome: Outcome::Done(Reply::Value(Some(value)) | Reply::Versioned(value, _)),
                ..
            } => value.len(),
            Message::Reply { .. } => 0,
        }
    }

    /// Returns false for a put with a version, which the network must not duplicate. The server would execute
    /// one copy and refuse the other. If that refusal arrived first, the client would believe that its put
    /// had failed.
    fn can_be_copied(&self) -> bool {
        !matches!(self, Message::Request { op: Op::PutAt { .. }, .. })
    }
}
