//! The words for nodes that stories and the binding share: a node's own name, `leader` and `others`.

use super::nodes::{AnyNode, Kind};
use super::roster::{Roster, leader};
use crate::base::unknown_word;
use crate::node::NodeId;
use crate::sim::World;
use alloc::string::String;
use alloc::vec::Vec;

/// The word for the server that leads the highest term at the moment.
pub const LEADER: &str = "leader";

/// The word for all nodes that a partition or a link does not name.
pub const OTHERS: &str = "others";

/// Returns the node that a word means. `leader` needs a `world`. The error may also offer one of
/// `further_words`, which the caller resolves itself.
pub fn node(
    word: &str,
    roster: Roster,
    world: Option<&World<AnyNode>>,
    further_words: &[&str],
) -> Result<NodeId, String> {
    if let Some(node) = roster.named(word) {
        return Ok(node);
    }

    // A user's protocol has no Raft servers, so `leader` means nothing there.
    let world = world.filter(|_| roster.all(Kind::Scripted).next().is_none());
    if let Some(world) = world
        && word == LEADER
    {
        return leader(world).ok_or_else(|| "no server leads at this moment".into());
    }

    let own_names: Vec<String> = (0..roster.len()).map(|node| roster.name(NodeId(node))).collect();
    let mut valid: Vec<&str> = own_names.iter().map(String::as_str).collect();
    if world.is_some() {
        valid.push(LEADER);
    }
    valid.extend_from_slice(further_words);
    Err(unknown_word("a node", word, &valid))
}

/// A group of a partition, as its author wrote it.
#[derive(Clone, Copy)]
pub struct WrittenGroup {
    /// The number of nodes that it names.
    pub named: u64,
    /// True if it has the word `others`.
    pub has_others: bool,
}

impl WrittenGroup {
    /// Returns true if the group stands for the nodes that no group names.
    pub fn is_the_rest(self) -> bool {
        self.has_others && self.named == 0
    }
}

/// Returns a warning if a valid partition is unlikely to do what its author wants.
pub fn partition_warning(groups: &[WrittenGroup], roster: Roster) -> Option<&'static str> {
    let named: u64 = groups.iter().map(|group| group.named).sum();
    let has_rest = named < u64::from(roster.len()) && groups.iter().any(|group| group.is_the_rest());
    let sides = groups.iter().filter(|group| group.named > 0).count() + usize::from(has_rest);

    if sides < 2 {
        Some(
            "this partition cuts nothing, because it has fewer than two groups with nodes: name one side, and write `others` as the second group",
        )
    } else if groups.iter().any(|group| group.has_others && group.named > 0) {
        Some("`others` is ignored in a group that names nodes: give it a group of its own")
    } else {
        None
    }
}
