//! Recognises the no-op entry of a new leader (§8), which a replica skips.

use super::message::Command;
use crate::protocols::raft::{Index, Output};

/// Returns the index of the no-op entry that this output applies; none for any other output.
pub(super) fn applied_index(output: &Output<Command>) -> Option<Index> {
    if let Output::NoOp { index } = output { Some(*index) } else { None }
}
