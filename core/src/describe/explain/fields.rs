//! The messages of Raft, with the names that Figures 2 and 13 of the paper give to them and their fields.

use super::explanation::Field;
use crate::protocols::kv::Command;
use crate::protocols::raft::{Appended, Log, Message, Received};
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

/// The most entries of an AppendEntries that are listed with their terms.
const MAX_LISTED_ENTRIES: u64 = 6;

/// Returns a message's name, such as `AppendEntries`, and its fields; none for a message that the paper lacks.
pub fn name_and_fields(message: &Message<Command>) -> Option<(&'static str, Vec<Field>)> {
    let (name, mut fields) = match message {
        Message::RequestVote { last_log_index, last_log_term, .. } => (
            "RequestVote",
            vec![Field::new("lastLogIndex", *last_log_index), Field::new("lastLogTerm", *last_log_term)],
        ),
        Message::VoteReply { granted, .. } => {
            ("RequestVote reply", vec![Field::new("voteGranted", *granted)])
        }
        Message::AppendEntries { prev_log_index, prev_log_term, entries, leader_commit, .. } => (
            "AppendEntries",
            vec![
                Field::new("prevLogIndex", *prev_log_index),
                Field::new("prevLogTerm", *prev_log_term),
                Field::new("entries", format!("[{}]", list_entries(entries, *prev_log_index))),
                Field::new("leaderCommit", *leader_commit),
            ],
        ),
        Message::AppendReply { outcome: Appended::Match(index), .. } => {
            ("AppendEntries reply", vec![Field::new("success", true), Field::new("up to index", *index)])
        }
        Message::AppendReply { .. } => ("AppendEntries reply", vec![Field::new("success", false)]),
        Message::InstallSnapshot { last_included_index, last_included_term, offset, done, .. } => (
            "InstallSnapshot",
            vec![
                Field::new("lastIncludedIndex", *last_included_index),
                Field::new("lastIncludedTerm", *last_included_term),
                Field::new("offset", *offset),
                Field::new("done", *done),
            ],
        ),
        Message::SnapshotReply { last_included_index, outcome, .. } => (
            "InstallSnapshot reply",
            vec![
                Field::new("lastIncludedIndex", *last_included_index),
                Field::new("installed", *outcome == Received::Installed),
            ],
        ),
        _ => return None,
    };
    fields.insert(0, Field::new("term", message.term()));
    Some((name, fields))
}

/// Lists the entries after an index: `2: term 1, 3: term 4`.
fn list_entries(log: &Log<Command>, after: u64) -> String {
    let last = log.last_index();
    if last > after + MAX_LISTED_ENTRIES {
        return format!("{} to {last}", after + 1);
    }
    let entries =
        (after + 1..=last).filter_map(|index| Some(format!("{index}: term {}", log.term_at(index)?)));
    entries.collect::<Vec<_>>().join(", ")
}
