//! Applies the settings to a new world and its checkers: costs, a stable fingerprint, parallel writes
//! and given logs.

use super::checkers::Checkers;
use super::marks::{Mark, MarkKind, lane_and_term};
use crate::cluster::nodes::View;
use crate::cluster::quorum::durable;
use crate::cluster::{AnyNode, Config, initial};
use crate::protocols::kv;
use crate::sim::World;
use alloc::string::String;
use alloc::vec::Vec;

/// Returns the world and the checkers with which a run of `config` begins. Fails if its given logs are not
/// possible.
pub(super) fn apply(
    config: &Config,
    world: World<AnyNode>,
    mut checkers: Checkers,
) -> Result<(World<AnyNode>, Checkers), String> {
    let mut world = world.with_stable_fingerprint(config.stable_fingerprint).with_costs(config.costs());
    initial::restore(config, &mut world)?;

    checkers.raft = checkers.raft.with_parallel_write(config.parallel_write);
    // The checker accepts the disks and the leaders that the run starts with, and checks their logs against
    // each other.
    for server in checkers.roster.servers().take(config.logs.len()) {
        checkers.raft.wrote(server, &durable(&world, server));
        checkers.raft.completed(server);
        let view = world.view(server).and_then(View::of::<kv::Server>);
        checkers.raft.observe(server, None, view.map(|view| &view.raft), &mut checkers.verdicts);
    }
    Ok((world, checkers))
}

/// Appends the roles of servers that start from given logs, since no step has led to those.
pub(super) fn append_given_roles(config: &Config, world: &World<AnyNode>, marks: &mut Vec<Mark>) {
    for node in config.roster().servers().take(config.logs.len()) {
        let (lane, term) = lane_and_term(world.view(node).and_then(View::of::<kv::Server>));
        marks.push(Mark { at: world.now(), step: 1, node: Some(node), kind: MarkKind::Role(lane, term) });
    }
}
