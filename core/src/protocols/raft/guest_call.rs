//! The contents of [`Message::Guest`](super::Message::Guest): a call between two servers that run a user's
//! own Raft, or its reply.
//!
//! Our Raft neither sends nor reads these messages. The add-on `go` creates them.

use super::log::Term;
use crate::base::bytes::Bytes;
use alloc::rc::Rc;
use alloc::string::String;
use serde::{Deserialize, Serialize};

/// A call of a method of another server, or its reply.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Call {
    /// Identifies the calling process, so that a restarted server ignores replies to its calls from before
    /// the crash.
    pub caller: u64,
    /// The number of the call in that process.
    pub number: u64,
    /// The name of the method, such as `Raft.AppendEntries`.
    pub method: Rc<str>,
    /// The arguments, or what the method returned.
    pub body: Bytes,
    /// The kind of message.
    pub kind: RpcKind,
    /// The term in it; 0 if none was found.
    pub term: Term,
    /// In a reply: the term in the call that it answers.
    pub asked_in: Term,
    /// The name and the value of each field in the body, in the program's own names.
    #[serde(skip)]
    pub(crate) fields: Rc<[(String, String)]>,
}

/// The kind of a message between guests, guessed from the names of its method and its fields.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RpcKind {
    /// A candidate asks for a vote.
    VoteRequest,
    /// A server grants its vote.
    Vote,
    /// A server refuses its vote.
    RefusedVote,
    /// A leader sends an AppendEntries without entries.
    Heartbeat,
    /// A leader sends entries.
    Entries,
    /// A follower accepts an AppendEntries.
    Acknowledgement,
    /// A follower refuses an AppendEntries.
    Refusal,
    /// A leader sends a snapshot.
    Snapshot,
    /// A follower replies to a snapshot.
    SnapshotReply,
    /// A call of any other method.
    Call,
    /// The reply of any other method.
    Reply,
}
