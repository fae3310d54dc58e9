//! The headline and the hint about the state of a sharded cluster.

use crate::base::{counted, join_with_and};
use crate::cluster::nodes::{AnyNode, Kind, View};
use crate::cluster::roster::{Roster, leader};
use crate::cluster::shards::{Overview, Sharding};
use crate::protocols::shards::configuration::SHARDS;
use crate::protocols::shards::store::State;
use crate::protocols::shards::view::Task;
use crate::protocols::shards::{Configuration, Controller, Shard};
use crate::sim::World;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Returns the headline and the hint for the present state: what is stuck, or else the open change, or else
/// who has the shards.
pub(super) fn state(world: &World<AnyNode>, roster: Roster, sharding: &Sharding) -> (String, &'static str) {
    let (groups, current, next) = (sharding.groups(world), sharding.current(), sharding.next());
    let is_needed = |one: &&Overview<'_>| {
        [Some(current), next].iter().flatten().any(|any| any.owners.contains(&one.group))
    };
    if let Some(stuck) = groups.iter().filter(is_needed).find(|one| one.leader.is_none()) {
        let up = stuck.replicas.iter().filter(|&&node| world.view(node).is_some()).count();
        let hint = if up < 2 {
            "Without a majority a group executes nothing. Restart one of its replicas."
        } else {
            "Each group is a Raft cluster of its own, and elects its own leader."
        };
        return (format!("Group {} has no leader: {up} of 3 replicas are up.", stuck.group), hint);
    }
    if leader(world).is_none() {
        let hint = "Clients keep using the configuration they know, but no change can begin or end.";
        return ("The store of configurations has no leader.".into(), hint);
    }
    match next {
        Some(next) => open_change(world, roster, &groups, &current, &next),
        None => settled(&groups, &current),
    }
}

/// Describes how far the change from `current` to `next` has come.
fn open_change(
    world: &World<AnyNode>,
    roster: Roster,
    groups: &[Overview<'_>],
    current: &Configuration,
    next: &Configuration,
) -> (String, &'static str) {
    let moves: Vec<Shard> = current.moves_to(next).collect();
    let arrived = moves.iter().filter(|&&shard| is_served(groups, next, shard)).count();
    let is_at_work =
        |node| world.view(node).and_then(View::of::<Controller>).is_some_and(|view| view.task != Task::Idle);
    let hint = if roster.all(Kind::Controller).any(is_at_work) {
        "Each shard is frozen, installed and deleted. Try this: crash the controller halfway through."
    } else {
        "No controller is working on this change. Restart one, or ask one to finish it."
    };
    let all = counted(moves.len() as u64, "shard");
    (
        format!(
            "The change to configuration {} is in progress: {arrived} of {all} arrived in the new group.",
            next.number
        ),
        hint,
    )
}

/// Describes a cluster without an open change.
fn settled(groups: &[Overview<'_>], current: &Configuration) -> (String, &'static str) {
    let number = current.number;
    if let Some(shard) = (0..SHARDS).find(|&shard| !is_served(groups, current, shard)) {
        let text = format!(
            "Configuration {number} gives shard {shard} to group {}, which does not serve it.",
            current.owner(shard)
        );
        return (text, "No next configuration is saved, so no other controller knows of a change to finish.");
    }
    let members: Vec<String> = current.members().iter().map(|group| format!("{group}")).collect();
    let text = match &members[..] {
        [only] => format!("Configuration {number}: group {only} has all {SHARDS} shards."),
        _ => format!("Configuration {number}: groups {} share the {SHARDS} shards.", join_with_and(&members)),
    };
    let hint = match members.len() {
        count if count < groups.len() => "Try this: let another group join, and watch the shards move.",
        1 => "Try this: crash the group's leader.",
        _ => "Try this: let a group leave, and watch its shards move.",
    };
    (text, hint)
}

/// Returns true if the group that has a shard in this configuration serves it.
fn is_served(groups: &[Overview<'_>], configuration: &Configuration, shard: Shard) -> bool {
    let owner = groups.iter().find(|one| one.group == configuration.owner(shard));
    owner.is_some_and(|one| one.shards.0[usize::from(shard)].state == State::Served)
}
