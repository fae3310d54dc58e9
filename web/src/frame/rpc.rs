//! A message as typed data, with the names that the papers and the labs give to the RPC and its fields.

use crate::kv::command::Command;
use crate::raft::logs::{self, Entry};
use crate::raft::server::{abbreviate, describe_reply};
use serde::Serialize;
use splitbrain::cluster::Config;
use splitbrain::cluster::nodes::Message;
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::message::Outcome;
use splitbrain::protocols::mapreduce::{Answer, AttemptOutcome, Phase, TaskId};
use splitbrain::protocols::raft::{Appended, Received};
use splitbrain::protocols::{kv, mapreduce, raft};
use tsify::Tsify;

/// The most entries that an AppendEntries lists. Under a load, each of a frame's messages can carry a thousand.
const MAX_ENTRIES: u64 = 10;

/// A request or a reply. Raft's names are those of Figures 2 and 13 of its paper, and a client's those of
/// Figure 6.1 of the dissertation. Test `name` to get the type of the other fields.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(tag = "name")]
#[allow(missing_docs, reason = "the papers define the fields that have no comment")]
pub enum Rpc {
    #[serde(rename_all = "camelCase")]
    RequestVote {
        term: u64,
        candidate_id: NodeId,
        last_log_index: u64,
        last_log_term: u64,
    },
    #[serde(rename_all = "camelCase")]
    RequestVoteReply {
        term: u64,
        vote_granted: bool,
    },
    #[serde(rename_all = "camelCase")]
    AppendEntries {
        term: u64,
        leader_id: NodeId,
        prev_log_index: u64,
        prev_log_term: u64,
        /// The first ten entries. A heartbeat has none.
        entries: Vec<Entry>,
        /// The number of all entries.
        entry_count: u64,
        leader_commit: u64,
    },
    #[serde(rename_all = "camelCase")]
    AppendEntriesReply {
        term: u64,
        success: bool,
        /// After a success, the index up to which the follower's log matches the leader's.
        match_index: Option<u64>,
        /// The term of the follower's conflicting entry: `XTerm` in the labs.
        conflict_term: Option<u64>,
        /// The first index of that term, or the index after the end of a log that is too short.
        conflict_index: Option<u64>,
    },
    #[serde(rename_all = "camelCase")]
    InstallSnapshot {
        term: u64,
        leader_id: NodeId,
        last_included_index: u64,
        last_included_term: u64,
        offset: u64,
        /// The length of `data`.
        bytes: u64,
        done: bool,
    },
    #[serde(rename_all = "camelCase")]
    InstallSnapshotReply {
        term: u64,
        last_included_index: u64,
        /// True if the follower now has the whole state of the snapshot.
        installed: bool,
    },
    #[serde(rename_all = "camelCase")]
    PreVote {
        /// The sender's term, which it has not raised yet.
        term: u64,
        candidate_id: NodeId,
        last_log_index: u64,
        last_log_term: u64,
    },
    #[serde(rename_all = "camelCase")]
    PreVoteReply {
        term: u64,
        vote_granted: bool,
    },
    TimeoutNow {
        term: u64,
    },
    #[serde(rename_all = "camelCase")]
    ClientRequest {
        client_id: NodeId,
        incarnation: u64,
        sequence_num: u64,
        command: Command,
    },
    #[serde(rename_all = "camelCase")]
    ClientRequestReply {
        client_id: NodeId,
        incarnation: u64,
        sequence_num: u64,
        /// True if the server does not lead: `ErrWrongLeader` in the labs.
        wrong_leader: bool,
        leader_hint: Option<NodeId>,
        /// The result as text, such as `ok`; null with `wrongLeader`.
        response: Option<String>,
        /// The value that a get has read, cut after 120 characters.
        value: Option<String>,
    },
    RequestTask,
    #[serde(rename_all = "camelCase")]
    RequestTaskReply {
        /// Null if the worker must wait.
        task: Option<TaskAttempt>,
    },
    ReportTask {
        task: TaskAttempt,
        success: bool,
    },
    ReportTaskReply,
    Ping,
    PingReply,
}

/// One attempt at a map or reduce task.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct TaskAttempt {
    /// The task's phase.
    #[tsify(type = "\"map\" | \"reduce\"")]
    pub phase: Phase,
    /// The task's number in its phase, from 0.
    pub number: u32,
    /// The number of the attempt, from 1.
    pub attempt: u32,
}

impl TaskAttempt {
    fn new(TaskId { phase, number }: TaskId, attempt: u32) -> TaskAttempt {
        TaskAttempt { phase, number, attempt }
    }
}

/// Returns a message as an RPC; none if neither a paper nor a lab defines it.
pub(crate) fn rpc(sender: NodeId, message: &Message, config: &Config) -> Option<Rpc> {
    match message {
        Message::Kv(kv::Message::Raft(message)) => of_raft(sender, message, config),
        Message::Kv(kv::Message::Request { session, number, op }) => Some(Rpc::ClientRequest {
            client_id: session.client,
            incarnation: session.incarnation,
            sequence_num: *number,
            command: op.into(),
        }),
        Message::Kv(kv::Message::Reply { session, number, outcome }) => {
            Some(client_reply(*session, *number, outcome))
        }
        Message::MapReduce(message) => of_mapreduce(message),
        _ => None,
    }
}

fn of_raft(sender: NodeId, message: &raft::Message<kv::Command>, config: &Config) -> Option<Rpc> {
    let term = message.term().0;
    Some(match *message {
        raft::Message::RequestVote { last_log_index, last_log_term, .. } => {
            Rpc::RequestVote { term, candidate_id: sender, last_log_index, last_log_term: last_log_term.0 }
        }
        raft::Message::VoteReply { granted, .. } => Rpc::RequestVoteReply { term, vote_granted: granted },
        raft::Message::AppendEntries {
            prev_log_index, prev_log_term, ref entries, leader_commit, ..
        } => {
            let listed = entries.range(prev_log_index, prev_log_index + MAX_ENTRIES);
            Rpc::AppendEntries {
                term,
                leader_id: sender,
                prev_log_index,
                prev_log_term: prev_log_term.0,
                entries: listed.into_iter().map(|link| logs::entry(link, None, config)).collect(),
                entry_count: entries.last_index().saturating_sub(prev_log_index),
                leader_commit,
            }
        }
        raft::Message::AppendReply { ref outcome, .. } => append_entries_reply(term, outcome),
        raft::Message::InstallSnapshot {
            last_included_index,
            last_included_term,
            offset,
            ref data,
            done,
            ..
        } => Rpc::InstallSnapshot {
            term,
            leader_id: sender,
            last_included_index,
            last_included_term: last_included_term.0,
            offset,
            bytes: data.len(),
            done,
        },
        raft::Message::SnapshotReply { last_included_index, outcome, .. } => {
            Rpc::InstallSnapshotReply { term, last_included_index, installed: outcome == Received::Installed }
        }
        raft::Message::RequestPreVote { last_log_index, last_log_term, .. } => {
            Rpc::PreVote { term, candidate_id: sender, last_log_index, last_log_term: last_log_term.0 }
        }
        raft::Message::PreVoteReply { granted, .. } => Rpc::PreVoteReply { term, vote_granted: granted },
        raft::Message::TimeoutNow { .. } => Rpc::TimeoutNow { term },
        // A user's own Raft names its RPCs and their fields as it likes.
        raft::Message::Guest(_) => return None,
    })
}

fn append_entries_reply(term: u64, outcome: &Appended) -> Rpc {
    let (match_index, conflict_term, conflict_index) = match *outcome {
        Appended::Match(index) => (Some(index), None, None),
        Appended::TooShort { last_index } => (None, None, Some(last_index + 1)),
        Appended::Conflict { term, first_index } => (None, Some(term.0), Some(first_index)),
        Appended::Stale => (None, None, None),
    };
    Rpc::AppendEntriesReply {
        term,
        success: match_index.is_some(),
        match_index,
        conflict_term,
        conflict_index,
    }
}

fn client_reply(session: kv::Session, number: u64, outcome: &Outcome) -> Rpc {
    let (reply, leader_hint) = match outcome {
        Outcome::Done(reply) => (Some(reply), None),
        Outcome::NotLeader { leader } => (None, *leader),
    };
    let value = match reply {
        Some(kv::Reply::Value(Some(value)) | kv::Reply::Versioned(value, _)) => {
            Some(abbreviate(value.as_str()))
        }
        _ => None,
    };
    Rpc::ClientRequestReply {
        client_id: session.client,
        incarnation: session.incarnation,
        sequence_num: number,
        wrong_leader: reply.is_none(),
        leader_hint,
        response: reply.map(|reply| describe_reply(reply, None)),
        value,
    }
}

fn of_mapreduce(message: &mapreduce::Message) -> Option<Rpc> {
    Some(match message {
        mapreduce::Message::Ask { .. } | mapreduce::Message::AskForReduce { .. } => Rpc::RequestTask,
        mapreduce::Message::Answer { answer: Answer::Run(assignment), .. } => {
            Rpc::RequestTaskReply { task: Some(TaskAttempt::new(assignment.task, assignment.attempt)) }
        }
        mapreduce::Message::Answer { .. } => Rpc::RequestTaskReply { task: None },
        mapreduce::Message::Report { task, attempt, ending, .. } => Rpc::ReportTask {
            task: TaskAttempt::new(*task, *attempt),
            success: matches!(ending, AttemptOutcome::Completed(_)),
        },
        mapreduce::Message::Reported { .. } => Rpc::ReportTaskReply,
        mapreduce::Message::Ping(_) => Rpc::Ping,
        mapreduce::Message::Pong { .. } => Rpc::PingReply,
        _ => return None,
    })
}
