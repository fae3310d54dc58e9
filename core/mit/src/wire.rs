//! The size of messages in this project's encoding: one byte for a kind or a flag, two for a node, four for
//! the length of a text, and eight for a number. An entry has the same size as in a log.

use splitbrain::cluster::nodes::Message;
use splitbrain::protocols::kv::message::Outcome;
use splitbrain::protocols::kv::{self, Reply};
use splitbrain::protocols::raft::log::{Index, Log};
use splitbrain::protocols::raft::{self, Command as _};

const KIND: u64 = 1;
const NODE: u64 = 2;
const LENGTH: u64 = 4;
const NUMBER: u64 = 8;

/// A client's node and its incarnation.
const SESSION: u64 = NODE + NUMBER;

/// Returns the size of a message in bytes. Messages of lab 1 count as zero, because its tester does not
/// report bytes.
pub(super) fn size(message: &Message) -> u64 {
    let Message::Kv(message) = message else { return 0 };
    KIND + match message {
        kv::Message::Raft(message) => raft_message_size(message),
        // A request has the size of the command that it becomes in the log.
        kv::Message::Request { session, number, op } => {
            kv::Command { session: *session, number: *number, op: op.clone() }.size()
        }
        kv::Message::Reply { outcome, .. } => SESSION + NUMBER + KIND + outcome_size(outcome),
    }
}

/// Returns the size of a reply's outcome in bytes.
fn outcome_size(outcome: &Outcome) -> u64 {
    match outcome {
        Outcome::Done(Reply::Value(Some(value))) => KIND + LENGTH + value.len(),
        Outcome::Done(Reply::Versioned(value, _)) => KIND + LENGTH + value.len() + NUMBER,
        Outcome::Done(Reply::Value(None) | Reply::Done | Reply::NotEqual | Reply::TooLong | Reply::Maybe) => {
            KIND
        }
        Outcome::NotLeader { leader } => KIND + leader.map_or(0, |_| NODE),
    }
}

/// Returns the size of a Raft message in bytes.
fn raft_message_size(message: &raft::Message<kv::Command>) -> u64 {
    match message {
        raft::Message::RequestVote { .. } => 3 * NUMBER + KIND,
        raft::Message::RequestPreVote { .. } => 3 * NUMBER,
        raft::Message::PreVoteReply { .. } => 2 * NUMBER + KIND,
        raft::Message::TimeoutNow { .. } => NUMBER,
        raft::Message::VoteReply { .. } => NUMBER + KIND,
        raft::Message::AppendEntries { prev_log_index, entries, .. } => {
            5 * NUMBER + entries_size(entries, *prev_log_index)
        }
        raft::Message::AppendReply { .. } => 5 * NUMBER + KIND,
        raft::Message::InstallSnapshot { data, .. } => 6 * NUMBER + KIND + data.len(),
        raft::Message::SnapshotReply { .. } => 5 * NUMBER + KIND,
        // A message of a user's own Raft, as that program encoded it.
        raft::Message::Guest(call) => call.body.len(),
    }
}

/// Returns the size of the entries after `prev`.
fn entries_size(entries: &Log<kv::Command>, prev: Index) -> u64 {
    // `entries` is the sender's log, and also contains entries up to `prev`, which a real message would not
    // carry.
    if entries.last_index() > prev { entries.bytes() - entries.bytes_upto(prev) } else { 0 }
}

/// Returns which log entries a message contains: those after the first index, up to and including the second.
pub(super) fn carried(message: &Message) -> Option<(Index, Index)> {
    match message {
        Message::Kv(kv::Message::Raft(raft::Message::AppendEntries { prev_log_index, entries, .. })) => {
            Some((*prev_log_index, entries.last_index())).filter(|(prev, last)| prev < last)
        }
        _ => None,
    }
}
