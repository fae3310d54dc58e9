//! Warnings about lines that overlook the state of the network.

use crate::base::join_with_and;
use crate::cluster::quorum::Quorum;
use crate::cluster::roster::leader;
use crate::node::NodeId;
use crate::scenario::stage::Stage;
use crate::scenario::{Fact, NodeName};
use crate::sim::Status;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Warns if a partition separates servers, and leaves a running member connected to all of them.
pub(super) fn forgotten_servers(groups: &[Vec<NodeName>], stage: &Stage) -> Option<String> {
    let (world, roster) = (stage.timeline.world(), stage.timeline.system().roster());
    let words = || groups.iter().flatten();
    // `others` leaves out no node, and `leader` may mean another node now than before the partition.
    let is_lasting =
        |word: &NodeName| stage.names.contains_key(&word.0) || word.0.ends_with(char::is_numeric);
    if words().any(|word| !is_lasting(word)) {
        return None;
    }

    let members = Quorum::of(world, roster).members().all();
    let nodes_of = |group: &[NodeName]| -> Vec<NodeId> {
        group.iter().filter_map(|word| stage.node(word).ok()).collect()
    };
    let sides: Vec<Vec<NodeId>> = groups.iter().map(|group| nodes_of(group)).collect();
    if sides.iter().filter(|side| side.iter().any(|node| members.contains(node))).count() < 2 {
        return None;
    }

    let is_forgotten =
        |node: &&NodeId| world.status(**node) != Status::Down && !sides.concat().contains(node);
    let forgotten: Vec<String> = members.iter().filter(is_forgotten).map(|&node| roster.name(node)).collect();
    (!forgotten.is_empty()).then(|| {
        format!(
            "no group has {}, so all sides still reach {}: name every server, or write `others` as a group. To cut only some links, use `cut`",
            join_with_and(&forgotten),
            if forgotten.len() == 1 { "it" } else { "them" }
        )
    })
}

/// Warns if `until a leader` has ended because of a leader that reaches no majority.
pub(super) fn cut_off_leader(fact: &Fact, stage: &Stage) -> Option<String> {
    let Fact::Leader { but: None } = fact else { return None };
    let (world, roster) = (stage.timeline.world(), stage.timeline.system().roster());
    let leader = leader(world).filter(|&leader| !Quorum::of(world, roster).reaches(leader))?;
    let name = roster.name(leader);
    Some(format!(
        "this waits for nothing, because {name} still leads without a majority: write `until a leader other than {name}`"
    ))
}
