//! The replicated state machine: a map from keys to values.

use serde::{Deserialize, Serialize};
use splitbrain::protocols::raft::Command;
use std::collections::BTreeMap;

/// The only command: set the value of a key. A client that got no answer may send it again. As long as no
/// other client writes to the key, a second execution changes nothing.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Put {
    pub(crate) key: String,
    pub(crate) value: String,
}

/// The size of two texts, each with its length in eight bytes.
impl Command for Put {
    fn size(&self) -> u64 {
        16 + self.key.len() as u64 + self.value.len() as u64
    }
}

/// The map from keys to values. It is equal on all servers that have applied equal commands.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub(crate) struct Store(pub(crate) BTreeMap<String, String>);

impl Store {
    pub(crate) fn apply(&mut self, Put { key, value }: Put) {
        self.0.insert(key, value);
    }
}
