//! The shared file system of MapReduce in a cluster: its configuration, and the descriptions of its steps and
//! disk writes.

use super::job;
use super::node_kind::{Naming, NodeKind, Setup, describe_routine};
use super::phrases::{Names, Sentence};
use super::turn::Turn;
use crate::cluster::config::Config;
use crate::node::{FileOp, Input, NodeId};
use crate::protocols::mapreduce::{self, Bytes, Chunk, Message, Store};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for Store {
    const NAMING: Naming = Naming::Names(&["store"]);
    type Checker = ();

    /// Returns 1 if the cluster has workers, because MapReduce needs one store; otherwise 0.
    fn count(config: &Config) -> u16 {
        u16::from(config.workers > 0)
    }

    fn config(id: NodeId, setup: &Setup<'_>) -> mapreduce::Config {
        job::config(id, setup)
    }

    fn rules_off(config: &mapreduce::Config) -> Vec<&'static str> {
        config.rules.names_off().collect()
    }

    fn written(write: &FileOp<Chunk, Bytes>, _: Names<'_>) -> String {
        written(write)
    }

    /// Describes in one sentence what the store did with its input, which is usually a file request.
    fn describe_turn(turn: &Turn<'_, Store>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        match &turn.input {
            Input::Message { from, body: Message::File { request, .. } } => {
                job::describe_file_request(&names.of(*from), &name, request, &turn.notes)
            }
            Input::Message { from, .. } => describe_routine(turn, names, *from),
            Input::Timer(_) => job::describe_retry(&name, &turn.sent),
            Input::Start | Input::Configure(_) | Input::Call { .. } => Sentence::quiet(String::new()),
        }
    }
}

pub(super) fn written(write: &FileOp<Chunk, Bytes>) -> String {
    match write {
        FileOp::Put(chunk, bytes) => {
            format!("{}, piece {}, {} bytes", chunk.file, chunk.index + 1, bytes.len())
        }
        FileOp::Rename(_, to) => format!("rename to {}", to.file),
        FileOp::Remove(chunk) => format!("remove {}", chunk.file),
    }
}
