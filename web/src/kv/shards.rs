//! Converts the state of a sharded key/value service for the page: its configurations, and the shards that
//! each group holds.

use serde::Serialize;
use splitbrain::cluster::shards::Overview;
use splitbrain::cluster::{AnyNode, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::shards::Configuration;
use splitbrain::protocols::shards::store::State;
use splitbrain::sim::World;
use tsify::Tsify;

/// What a frame says of a sharded service.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ShardsFrame {
    /// The configuration that users follow.
    pub current: ShardConfiguration,
    /// The configuration that the shards move to; null if no change is open.
    pub next: Option<ShardConfiguration>,
    /// All groups, also those without a shard.
    pub groups: Vec<ShardGroup>,
}

/// An assignment of the shards to groups.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ShardConfiguration {
    /// Its number.
    pub number: u64,
    /// The group of each shard.
    pub owners: Vec<u8>,
}

/// A group of replicas.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ShardGroup {
    /// Its number, from 1.
    pub group: u8,
    /// Its replicas.
    pub replicas: Vec<NodeId>,
    /// Each shard as the group has it, after the most commands that any of its replicas has applied.
    pub shards: Vec<HeldShard>,
}

/// A shard in one group.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct HeldShard {
    /// What the group does with it.
    #[tsify(type = "\"absent\" | \"served\" | \"frozen\"")]
    pub state: State,
    /// The number of its keys.
    pub keys: u64,
}

/// Returns what the page shows of a sharded service at this moment; none if the cluster has no such service.
pub(crate) fn frame(world: &World<AnyNode>, monitor: &Monitor) -> Option<ShardsFrame> {
    let sharding = monitor.sharding()?;
    let configuration =
        |one: Configuration| ShardConfiguration { number: one.number, owners: one.owners.into() };
    let group = |Overview { group, replicas, shards, .. }| {
        let held = shards.0.iter().map(|slot| HeldShard { state: slot.state, keys: slot.keys.count() });
        ShardGroup { group, replicas, shards: held.collect() }
    };
    Some(ShardsFrame {
        current: configuration(sharding.current()),
        next: sharding.next().map(configuration),
        groups: sharding.groups(world).into_iter().map(group).collect(),
    })
}
