//! The content of frames and files, as JSON: Raft's messages between servers, and the requests and answers
//! between clients and servers.
//!
//! In the simulator, an AppendEntries message shares its sender's whole log. Here it carries only the new
//! entries, with the index, term and hash of the entry just before them.

use crate::store::{Put, Store};
use serde::de::{DeserializeOwned, Error};
use serde::{Deserialize, Serialize};
use splitbrain::node::NodeId;
use splitbrain::protocols::raft::{Index, Message, Term};

/// The first frame of a connection. It says who has opened the connection.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Hello {
    Peer(NodeId),
    Client,
}

/// A request from a client.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum ClientRequest {
    /// Replicate this command.
    Put(Put),
    Status,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) enum Answer {
    /// The command is committed at this index, and will never be lost.
    Done(Index),
    /// This server does not lead. The leader is named if the server knows it.
    NotLeader(Option<NodeId>),
    /// This server cannot tell whether the command will be committed. The client should send it again.
    Lost,
    Status(Status),
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Status {
    pub(crate) leads: bool,
    pub(crate) term: Term,
    pub(crate) applied: Index,
    /// The hash of all log entries up to `applied`.
    pub(crate) chain: u64,
    /// The last index that the snapshot replaces.
    pub(crate) base: Index,
    /// The number of snapshots that the server has received since it started.
    pub(crate) installed: u64,
    pub(crate) store: Store,
}

pub(crate) fn encode(value: &impl Serialize) -> Vec<u8> {
    serde_json::to_vec(value).expect("plain data can be written as JSON")
}

/// Decodes bytes that may come from an unknown sender or from a damaged disk. The decoder reserves no more
/// memory than the bytes can fill.
pub(crate) fn decode<T: DeserializeOwned>(bytes: &[u8]) -> serde_json::Result<T> {
    serde_json::from_slice(bytes)
}

pub(crate) fn encode_message(mut message: Message<Put>) -> Vec<u8> {
    // `entries` is the sender's log from its beginning. Drop the entries up to `prev_log_index`, so that only
    // the new ones are sent.
    if let Message::AppendEntries { prev_log_index, entries, .. } = &mut message {
        entries.compact(*prev_log_index);
    }
    encode(&message)
}

/// Decodes a message from a peer. The sender is not verified. Entries must continue after the previous one
/// that the message names, and none may be from a later term than the message itself.
pub(crate) fn decode_message(bytes: &[u8]) -> serde_json::Result<Message<Put>> {
    let message = decode(bytes)?;
    if let Message::AppendEntries { term, prev_log_index, prev_log_term, entries, .. } = &message
        && ((entries.base_index(), entries.base_term()) != (*prev_log_index, *prev_log_term)
            || entries.last_term() > *term)
    {
        return Err(serde_json::Error::custom("these entries cannot follow the previous one in this term"));
    }
    Ok(message)
}

#[cfg(test)]
mod tests;
