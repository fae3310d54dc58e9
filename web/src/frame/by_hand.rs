//! What a frame adds while the cluster is driven by hand.

use crate::run::moment::Moment;
use serde::Serialize;
use splitbrain::cluster::Act;
use splitbrain::describe::{self, LastMove};
use splitbrain::node::NodeId;
use tsify::Tsify;

/// The last move. The frame's headline describes it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ByHand {
    /// The number of moves since `by-hand` was switched on.
    pub moves: u32,
    /// The moment before the last move; null before the first one.
    pub undo: Option<Moment>,
    /// The moment after the next move of this branch; null if there is none.
    pub redo: Option<Moment>,
    /// The nodes that the last move has changed.
    pub changed: Vec<ChangedNode>,
    /// The moves of a job that can do what they say now; absent if there are none.
    #[serde(rename = "jobMoves", skip_serializing_if = "Vec::is_empty")]
    #[tsify(optional, type = "JobMove[]")]
    pub job_moves: Vec<Act>,
}

/// What a move has changed at one node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ChangedNode {
    /// The node.
    pub node: NodeId,
    /// Its changed fields, each like `currentTerm 1 → 2`. A crash and a restart list none.
    pub fields: Vec<String>,
    /// The index of the first entry that the move has written to its log.
    pub first_new_index: Option<u64>,
}

impl ByHand {
    pub(super) fn new(last: LastMove, job_moves: Vec<Act>) -> ByHand {
        let convert = |describe::Changed { node, fields, first_new_index, .. }| ChangedNode {
            node,
            fields,
            first_new_index,
        };
        ByHand {
            moves: last.number,
            undo: last.undo.map(Moment::from),
            redo: last.redo.map(Moment::from),
            changed: last.changed.into_iter().map(convert).collect(),
            job_moves,
        }
    }
}
