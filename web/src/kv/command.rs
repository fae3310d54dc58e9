//! A command as data, so that a drawing can shorten it without parsing its text.

use crate::raft::server::abbreviate;
use serde::Serialize;
use splitbrain::cluster::nodes::client::short;
use splitbrain::protocols::kv::{Op, Text};
use tsify::Tsify;

/// What a log entry holds, or what a client asks for. Long keys and values are cut, and end in "…".
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(tag = "kind", rename_all = "kebab-case")]
pub enum Command {
    /// Reads a key.
    Get {
        /// The key.
        key: String,
    },
    /// Replaces the value of a key.
    Put {
        /// The key.
        key: String,
        /// Its new value.
        value: String,
        /// The version that the key must have; null in a service without versions.
        version: Option<u64>,
    },
    /// Appends to the value of a key.
    Append {
        /// The key.
        key: String,
        /// The text to append.
        value: String,
    },
    /// Replaces the value of a key if it has the expected value.
    Cas {
        /// The key.
        key: String,
        /// The expected value; null if the key must not exist.
        expected: Option<String>,
        /// Its new value.
        value: String,
    },
    /// Removes a key.
    Delete {
        /// The key.
        key: String,
    },
    /// A command that is no operation of the store: a tester's, one given by hand, or a user's own.
    Opaque {
        /// The whole command.
        value: String,
    },
    /// Changes the members of the cluster (§6).
    Members {
        /// The names of the voters.
        voters: Vec<String>,
        /// During a joint change, the names of those that vote after it.
        next: Option<Vec<String>>,
    },
    /// The empty entry of a new leader (§8).
    NoOp,
}

impl From<&Op> for Command {
    fn from(op: &Op) -> Command {
        let cut = |text: &Text| short(text.as_str());
        let key = cut(op.key());
        match op {
            // A struct of a user's program often begins with long ids, so more of it is kept.
            Op::Put { value, .. } if key.is_empty() && value.as_str().starts_with('{') => {
                Command::Opaque { value: abbreviate(value.as_str()) }
            }
            Op::Put { value, .. } if key.is_empty() => Command::Opaque { value: cut(value) },
            Op::Get { .. } => Command::Get { key },
            Op::Put { value, .. } => Command::Put { key, value: cut(value), version: None },
            Op::PutAt { value, version, .. } => {
                Command::Put { key, value: cut(value), version: Some(*version) }
            }
            Op::Append { value, .. } => Command::Append { key, value: cut(value) },
            Op::Cas { expected, value, .. } => {
                Command::Cas { key, expected: expected.as_ref().map(cut), value: cut(value) }
            }
            Op::Delete { .. } => Command::Delete { key },
        }
    }
}
