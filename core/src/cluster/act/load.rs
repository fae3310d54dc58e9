//! The settings of a load with readable keys and values, which a story writes as JSON.

use super::Act;
use crate::base::json;
use crate::base::time::Span;
use crate::cluster::config::is_default;
use crate::node::NodeId;
use alloc::format;
use alloc::string::String;
use serde::{Deserialize, Serialize};

/// The fields of a readable [`Act::Load`] without its client.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct ReadableLoad {
    pub(crate) every: Span,
    pub(crate) keys: u32,
    pub(crate) writes: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) hot: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) cas: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) deletes: u32,
    #[serde(default, skip_serializing_if = "is_default")]
    pub(crate) locks: u32,
}

impl ReadableLoad {
    /// Parses the settings. The error has an example.
    pub(crate) fn parse(text: &str) -> Result<ReadableLoad, String> {
        json::read(text).map_err(|error| {
            format!(r#"this is not a load: {error}. Write one like {{"every":60000,"keys":5,"writes":600}}"#)
        })
    }

    /// Returns the action that puts a client under this load.
    pub(crate) fn on(self, client: NodeId) -> Act {
        let ReadableLoad { every, keys, writes, hot, cas, deletes, locks } = self;
        Act::Load { client, every, keys, writes, hot, cas, deletes, locks, readable: true }
    }
}
