//! The settings that are applied to a world before its first step: costs, a stable fingerprint, and
//! disks that are not empty.

use super::World;
use crate::node::{Files, Node, NodeId};
use crate::sim::costs::{Costs, Traffic};
use alloc::rc::Rc;

impl<N: Node> World<N> {
    /// Returns the same world with limited bandwidths, distances between sites, and a service time. Call it
    /// before the first step.
    #[must_use]
    pub(crate) fn with_costs(mut self, costs: Costs) -> World<N> {
        for node in self.ids() {
            let disk = &mut self.nodes[node.index()].disk;
            disk.overlaps = costs.unlimited == Some(node);
            disk.bandwidth = costs.disk_bandwidth.filter(|_| !disk.overlaps);
            if costs.servers.contains(&node) {
                self.nodes[node.index()].processor.service_time = costs.service_time;
            }
        }

        let limits_network = costs.bandwidth.is_some() || costs.uplink.is_some();
        if limits_network || !costs.round_trips.is_empty() {
            self.traffic = Some(Traffic::new(costs, self.nodes.len()));
        }
        self
    }

    /// Returns the same world. If `is_stable` is true, its fingerprint leaves out the texts and lines of
    /// errors.
    pub(crate) fn with_stable_fingerprint(mut self, is_stable: bool) -> World<N> {
        self.fingerprint = self.fingerprint.stable(is_stable);
        self
    }

    /// Before the first step: boots a node from these files instead. `adapt` gives the configuration of this
    /// boot, or none to leave it down.
    pub(crate) fn restore(
        &mut self,
        id: NodeId,
        files: Files<N>,
        adapt: impl FnOnce(N::Config) -> Option<N::Config>,
    ) {
        let slot = &mut self.nodes[id.index()];
        slot.node = adapt(N::Config::clone(&slot.config)).map(|config| N::boot(&config, &files));
        slot.view = slot.node.as_ref().map(|node| Rc::new(node.view()));
        slot.disk.files = files;
    }
}
