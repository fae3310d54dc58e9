//! Which nodes of a cluster exchange messages.

use super::config::{Config, Coordination};
use super::nodes::Kind;
use crate::node::NodeId;
use crate::protocols::mapreduce::MapOutput;
use crate::protocols::shards::configuration::GROUP_SIZE;
use alloc::vec::Vec;

impl Config {
    /// Returns the other nodes with which a node can exchange messages, in the order of their ids.
    pub fn peers_of(&self, node: NodeId) -> Vec<NodeId> {
        let roster = self.roster();
        let Some(own) = roster.kind(node) else { return Vec::new() };
        let mut peers = Vec::new();
        for &kind in Kind::ALL.iter().filter(|&&kind| self.calls(own, kind) || self.calls(kind, own)) {
            peers.extend(roster.all(kind).filter(|&other| other != node));
        }
        // Each group of replicas is a Raft cluster of its own. Controllers carry the shards between them.
        if own == Kind::Replica {
            let group = |id| roster.all(own).position(|one| one == id).map(|i| i / usize::from(GROUP_SIZE));
            peers.retain(|&peer| group(peer).is_none() || group(peer) == group(node));
        }
        peers
    }

    /// Returns true if nodes of the kind `from` send requests to those of the kind `to`. Replies go the other
    /// way.
    fn calls(&self, from: Kind, to: Kind) -> bool {
        match from {
            Kind::Server | Kind::Client => to == Kind::Server,
            Kind::Coordinator => {
                // Replicated coordinators keep their state in the key/value service.
                matches!(to, Kind::Coordinator | Kind::Store)
                    || to == Kind::Server && self.coordinator == Coordination::Replicated
            }
            Kind::Worker => {
                matches!(to, Kind::Coordinator | Kind::Store)
                    || to == Kind::Worker && self.map_output() == MapOutput::Local
            }
            Kind::Store => false,
            Kind::Manager => to == Kind::Participant,
            Kind::Participant => to == Kind::Manager,
            Kind::Scripted | Kind::Caller => to == Kind::Scripted,
            Kind::Replica => to == Kind::Replica,
            // The servers store which group has which shard.
            Kind::Controller | Kind::User => matches!(to, Kind::Server | Kind::Replica),
        }
    }
}
