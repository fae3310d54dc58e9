//! One step as a single node saw it, in that node's own types.

use crate::node::{Input, Node, NodeId};
use alloc::vec::Vec;

/// One input of a node, with the node's reaction to it.
#[derive(Clone, Debug)]
pub struct Turn<'a, N: Node> {
    /// The node.
    pub node: NodeId,
    /// The input.
    pub input: Input<N>,
    /// The node's view before, if the step changed it.
    pub before: Option<&'a N::View>,
    /// The node's view after, if the step changed it.
    pub after: Option<&'a N::View>,
    /// The reasons that the node gave.
    pub notes: Vec<N::Note>,
    /// The messages that the node sent, with their addressees.
    pub sent: Vec<(NodeId, N::Message)>,
}

impl<'a, N: Node> Turn<'a, N> {
    /// Returns the views before and after the step, if the step changed them.
    pub fn both(&self) -> Option<(&'a N::View, &'a N::View)> {
        self.before.zip(self.after)
    }

    /// Returns true if the node left this note in the step. A note is a reason for a decision, such as for
    /// ignoring a message.
    pub(crate) fn noted(&self, note: N::Note) -> bool {
        self.notes.contains(&note)
    }
}
