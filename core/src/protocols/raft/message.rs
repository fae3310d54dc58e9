//! The messages between Raft servers (Figure 2). Messages are one-way. A reply repeats the parts of its
//! request that the reader needs, so the reader can use it without remembering the request.

pub use super::guest_call::{Call, RpcKind};
use super::log::{Command, Index, Log, Term};
use super::members::{Members, if_changed};
use crate::base::bytes::Bytes;
use crate::node;
use alloc::rc::Rc;
use serde::{Deserialize, Serialize};

/// A message between Raft servers. Each carries its sender's term.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(bound = "C: Command")]
pub enum Message<C: Command> {
    /// A candidate asks another server for its vote (§5.2).
    RequestVote {
        /// The candidate's term.
        term: Term,
        /// Index of the candidate's last log entry (§5.4.1).
        last_log_index: Index,
        /// Term of the candidate's last log entry (§5.4.1).
        last_log_term: Term,
        /// True if the current leader told the candidate to stand for election. A voter then does not refuse
        /// for the sake of that leader's lease.
        transfer: bool,
    },
    /// The answer to [`Message::RequestVote`].
    VoteReply {
        /// The voter's term.
        term: Term,
        /// True if the voter votes for the candidate in this term.
        granted: bool,
    },
    /// A leader sends new log entries, or none as a heartbeat (§5.3).
    AppendEntries {
        /// The leader's term.
        term: Term,
        /// Index of the entry just before the new ones.
        prev_log_index: Index,
        /// Term of that entry.
        prev_log_term: Term,
        /// The leader's log up to the last entry sent: the new entries are those after `prev_log_index`.
        entries: Log<C>,
        /// The leader's commit index.
        leader_commit: Index,
        /// The number of the leader's latest heartbeat round. Each reply repeats it. Replies from a majority
        /// prove that the sender was still the leader when it began this round (§8).
        round: u64,
    },
    /// The answer to [`Message::AppendEntries`].
    AppendReply {
        /// The follower's term.
        term: Term,
        /// The `prev_log_index` of the request that this answers.
        prev_log_index: Index,
        /// What the follower did with the entries.
        outcome: Appended,
        /// The `round` of the request that this answers.
        round: u64,
    },
    /// A leader sends a snapshot, or one chunk of it, because it no longer has the entries that the follower
    /// needs (§7, Figure 13).
    InstallSnapshot {
        /// The leader's term.
        term: Term,
        /// The index of the last entry that the snapshot replaces.
        last_included_index: Index,
        /// The term of that entry.
        last_included_term: Term,
        /// The chain hash of the log up to that entry.
        last_included_chain: u64,
        /// The members after that entry; none if the cluster still has its first ones.
        #[serde(serialize_with = "if_changed")]
        members: Option<Rc<Members>>,
        /// The position of the chunk in the snapshot, in bytes.
        offset: u64,
        /// The chunk.
        data: Bytes,
        /// True if this is the last chunk.
        done: bool,
        /// The number of the leader's latest heartbeat round, as in [`Message::AppendEntries`].
        round: u64,
    },
    /// The answer to [`Message::InstallSnapshot`].
    SnapshotReply {
        /// The follower's term.
        term: Term,
        /// The `last_included_index` of the request that this answers.
        last_included_index: Index,
        /// The `offset` of the request that this answers.
        offset: u64,
        /// What the follower did with the chunk.
        outcome: Received,
        /// The `round` of the request that this answers.
        round: u64,
    },
    /// A server asks whether it would get a vote in the next term (dissertation §9.6).
    RequestPreVote {
        /// The sender's term, which it has not raised yet.
        term: Term,
        /// Index of the sender's last log entry.
        last_log_index: Index,
        /// Term of the sender's last log entry.
        last_log_term: Term,
    },
    /// The answer to [`Message::RequestPreVote`].
    PreVoteReply {
        /// The voter's term.
        term: Term,
        /// The `term` of the request that this answers.
        asked_in: Term,
        /// True if the voter would vote for the server that asked.
        granted: bool,
    },
    /// A leader tells a follower to start an election at once, to hand over leadership (dissertation §3.10).
    TimeoutNow {
        /// The leader's term.
        term: Term,
    },
    /// A call between two servers that run a user's own Raft, or its reply.
    Guest(Rc<Call>),
}

/// What a follower did with a chunk of a snapshot.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Received {
    /// The follower has the whole state of the snapshot: it installed this snapshot, or it had these entries
    /// committed already.
    Installed,
    /// The follower holds this many bytes from the start of the snapshot, and waits for more.
    Upto(u64),
    /// The follower refused the request because it came from an earlier term.
    Stale,
}

/// What a follower did with the entries of an AppendEntries request.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Appended {
    /// The follower's log now matches the leader's up to this index.
    Match(Index),
    /// The follower has no entry at `prev_log_index`, because its log ends earlier.
    TooShort {
        /// The follower's last index.
        last_index: Index,
    },
    /// The follower's entry at `prev_log_index` has another term. The leader uses the details to skip that
    /// whole term (§5.3).
    Conflict {
        /// The term of the follower's entry.
        term: Term,
        /// The first index at which the follower's log has that term.
        first_index: Index,
    },
    /// The follower refused the request because it came from an earlier term.
    Stale,
}

impl<C: Command> Message<C> {
    /// Returns the sender's term.
    pub fn term(&self) -> Term {
        match self {
            Message::RequestVote { term, .. }
            | Message::VoteReply { term, .. }
            | Message::AppendEntries { term, .. }
            | Message::AppendReply { term, .. }
            | Message::InstallSnapshot { term, .. }
            | Message::SnapshotReply { term, .. }
            | Message::RequestPreVote { term, .. }
            | Message::PreVoteReply { term, .. }
            | Message::TimeoutNow { term } => *term,
            Message::Guest(call) => call.term,
        }
    }
}

/// A heartbeat is an AppendEntries request without entries. The page draws a heartbeat and its
/// acknowledgement without a letter.
impl<C: Command> node::Message for Message<C> {
    fn payload_bytes(&self) -> u64 {
        match self {
            Message::AppendEntries { prev_log_index, entries, .. } => entries.bytes_after(*prev_log_index),
            Message::InstallSnapshot { data, .. } => data.len(),
            _ => 0,
        }
    }

    // Each row gives a class, a name and the letter that the page draws on the message. The network draws
    // random delays and losses for each class separately.
    node::kinds! {
        Message::RequestVote { .. } => request(0, "vote request", "V");
        Message::VoteReply { granted: true, .. } => reply(1, "vote", "+");
        Message::VoteReply { .. } => reply(1, "refused vote", "–");
        Message::AppendEntries { prev_log_index, entries, .. } if entries.last_index() <= *prev_log_index
            => request(2, "heartbeat", "");
        Message::AppendEntries { .. } => request(2, "entries", "A").plural();
        Message::AppendReply { prev_log_index, outcome: Appended::Match(index), .. } if index <= prev_log_index
            => reply(3, "acknowledgement", "");
        Message::AppendReply { outcome: Appended::Match(_), .. } => reply(3, "acknowledgement", "+");
        Message::AppendReply { .. } => reply(3, "refusal", "–");
        Message::InstallSnapshot { .. } => request(4, "snapshot", "S");
        Message::SnapshotReply { outcome: Received::Stale, .. } => reply(5, "snapshot reply", "–");
        Message::SnapshotReply { .. } => reply(5, "snapshot reply", "+");
        Message::RequestPreVote { .. } => request(6, "pre-vote request", "V");
        Message::PreVoteReply { granted: true, .. } => reply(7, "pre-vote", "+");
        Message::PreVoteReply { .. } => reply(7, "refused pre-vote", "–");
        Message::TimeoutNow { .. } => request(8, "take-over", "V");
        // A guest is a user's own Raft program. The kind of its message is guessed from the names of
        // the method and the fields.
        Message::Guest(call) if call.kind == RpcKind::VoteRequest => request(0, "vote request", "V");
        Message::Guest(call) if call.kind == RpcKind::Vote => reply(1, "vote", "+");
        Message::Guest(call) if call.kind == RpcKind::RefusedVote => reply(1, "refused vote", "–");
        Message::Guest(call) if call.kind == RpcKind::Heartbeat => request(2, "heartbeat", "");
        Message::Guest(call) if call.kind == RpcKind::Entries => request(2, "entries", "A").plural();
        Message::Guest(call) if call.kind == RpcKind::Acknowledgement => reply(3, "acknowledgement", "+");
        Message::Guest(call) if call.kind == RpcKind::Refusal => reply(3, "refusal", "–");
        Message::Guest(call) if call.kind == RpcKind::Snapshot => request(4, "snapshot", "S");
        Message::Guest(call) if call.kind == RpcKind::SnapshotReply => reply(5, "snapshot reply", "+");
        Message::Guest(call) if call.kind == RpcKind::Call => request(6, "call", "?");
        Message::Guest(_) => reply(7, "reply", "!");
    }
}
