//! The action that makes a protocol's client send a request without retries.

use super::Act;
use crate::addons::workshop::scripted::client::{asked_once, name_once};
use crate::node::NodeId;

impl Act {
    /// Returns the action that makes the client ask `node` for `what`, and never ask again. `value` is
    /// written as in JavaScript.
    pub fn request_once(node: NodeId, what: &str, value: &str) -> Act {
        Act::Request { node, what: name_once(what), value: value.into() }
    }

    /// Returns the arguments of [`Act::request_once`]; none for any other action.
    pub fn as_request_once(&self) -> Option<(NodeId, &str, &str)> {
        match self {
            Act::Request { node, what, value } => Some((*node, asked_once(what)?, value)),
            _ => None,
        }
    }
}
