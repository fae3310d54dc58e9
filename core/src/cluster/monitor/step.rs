//! Queries about one step of a cluster, for checkers and records.

use crate::cluster::nodes::{AnyNode, File, Message, Note, View, Wrapped};
use crate::node::{Effect, FileOp, Node, NodeId};
use crate::protocols::raft::{Message as RaftMessage, Role as RaftRole, Term, View as RaftView};
use crate::protocols::{kv, mapreduce};
use crate::sim::{Action, Cause, Change, Step};

/// The state of a node before and after a change, if it was up.
type Views<'a, P> = (Option<&'a <P as Node>::View>, Option<&'a <P as Node>::View>);

/// The views of one kind of node before and after a change; none if the change is another kind's.
pub fn views<P: Wrapped>(change: &Change<AnyNode>) -> Option<Views<'_, P>> {
    let (before, after) = change.views();
    let (before, after) = (before.and_then(View::of::<P>), after.and_then(View::of::<P>));
    (before.is_some() || after.is_some()).then_some((before, after))
}

impl Step<AnyNode> {
    /// Returns the node of the kind `P` that this step changed, with its views before and after; none if it
    /// was down at either time.
    pub(crate) fn change_of<P: Wrapped>(&self) -> Option<(NodeId, &P::View, &P::View)> {
        let change = self.change.as_ref()?;
        let (before, after) = change.views();
        Some((change.node, before?.of::<P>()?, after?.of::<P>()?))
    }

    /// Returns the server that this step changed, with its views of Raft before and after; none if it was
    /// down at either time.
    pub(crate) fn raft_change(&self) -> Option<(NodeId, &RaftView<kv::Command>, &RaftView<kv::Command>)> {
        self.change_of::<kv::Server>().map(|(node, before, after)| (node, &before.raft, &after.raft))
    }

    /// Returns true if a server or a client gave this reason in this step.
    pub(crate) fn has_note(&self, note: kv::Note) -> bool {
        self.notes().any(|given| *given == Note::Kv(note))
    }

    /// Returns the term that the server which this step changed led before the step; none if it was no
    /// leader.
    pub(crate) fn term_led_before(&self) -> Option<Term> {
        let raft = &self.change.as_ref()?.before.as_deref()?.of::<kv::Server>()?.raft;
        matches!(raft.role, RaftRole::Leader { .. }).then_some(raft.current_term)
    }

    /// Returns the sender and the Raft message that arrived in this step; none if the step had another cause.
    pub(crate) fn raft_arrival(&self) -> Option<(NodeId, &RaftMessage<kv::Command>)> {
        match &self.cause {
            Cause::Arrival { from, body: Message::Kv(kv::Message::Raft(message)), .. } => {
                Some((*from, message))
            }
            _ => None,
        }
    }
}

/// Returns the MapReduce message that arrived in a step; none if the step had another cause.
pub(crate) fn heard(step: &Step<AnyNode>) -> Option<&mapreduce::Message> {
    match &step.cause {
        Cause::Arrival { body: Message::MapReduce(message), .. } => Some(message),
        _ => None,
    }
}

/// Returns the files of MapReduce's shared file system that a step writes, removes or renames. A rename gives
/// both names, and a name can occur more than once.
pub fn touched(step: &Step<AnyNode>) -> impl Iterator<Item = mapreduce::FileName> {
    let batches = step.effects.iter().filter_map(|effect| match effect {
        Effect::Write(batch) => Some(batch),
        _ => None,
    });
    let names = batches.flatten().flat_map(|op| match op {
        FileOp::Put(name, _) | FileOp::Remove(name) => [Some(name), None],
        FileOp::Rename(old, new) => [Some(old), Some(new)],
    });
    // The shared file system keeps each chunk of a file as a separate file on its own disk.
    names.flatten().filter_map(|name| if let File::Store(chunk) = name { Some(chunk.file) } else { None })
}

/// Returns true if the step is an intervention from outside, such as a crash, a repair or a new setting. A
/// request to a node is none.
pub(crate) fn is_fault(step: &Step<AnyNode>) -> bool {
    matches!(&step.cause, Cause::Action(action) if !matches!(action, Action::Call(..)))
}
