//! The twin of `no_op.rs` for a build without the switch, which has no no-op entries.

use super::message::Command;
use crate::protocols::raft::{Index, Output};

pub(super) fn applied_index(_: &Output<Command>) -> Option<Index> {
    None
}
