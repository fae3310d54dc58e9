//! Profiles for the settings that decide how long things take: batching, parallel writes, sites,
//! bandwidth and service time.

use crate::base::rng::KeyedRng;
use crate::base::time::Span;
use crate::cluster::Config;
use crate::cluster::topology::Topology;
use crate::swarm::profile::{Profile, SLOW_DISKS, SWARM};
use crate::swarm::rng::Rng;

/// Like [`SWARM`], with batching, parallel writes or both, and with enough clients to fill a batch.
pub const BATCHING: Profile =
    Profile { name: "batching", fast_writes: 700, clients: (2, 8), mapreduce: 200, ..SWARM };

/// Like [`BATCHING`], in several sites and with limited bandwidth.
pub const REGIONS: Profile =
    Profile { name: "regions", fast_writes: 500, costs: 700, no_op: true, ..BATCHING };

/// Servers that crash with entries that are not saved yet, because their disks are slower than the network.
pub const UNSAVED: Profile = Profile {
    name: "unsaved",
    fast_writes: 1_000,
    clients: (3, 5),
    think_time: (500, 10_000),
    latency: &[((200, 500), 1)],
    disk: &[((500, 8_000), 1)],
    entries_per_message: Some((1, 8)),
    ..SLOW_DISKS
};

/// Like [`REGIONS`], with a client that keeps many requests open. They have no pauses, so only the latency
/// limits the steps of a run.
pub const CONCURRENT: Profile = Profile {
    name: "concurrent",
    concurrent: 24,
    clients: (1, 3),
    mapreduce: 0,
    latency: &[((2_000, 6_000), 1), ((5_000, 20_000), 1)],
    disk: &[((100, 1_000), 1)],
    ..REGIONS
};

/// Like [`REGIONS`], with servers that take time for each message.
pub const PROCESSORS: Profile = Profile { name: "processors", processors: true, ..REGIONS };

impl Profile {
    /// Draws batching, parallel writes, bandwidths, sites and the service time into `config`. Another order
    /// of the draws would change every seed's plan.
    pub(in crate::swarm) fn draw_costs(&self, config: &mut Config, rng: &mut Rng) {
        config.batching = rng.happens(self.fast_writes);
        config.parallel_write = rng.happens(self.fast_writes);

        let latency = config.latency.1;
        config.bandwidth = self.draw_bandwidth(latency, rng);
        config.disk_bandwidth = self.draw_bandwidth(config.disk_latency.1, rng);
        let uplink = self.draw_bandwidth(latency, rng);

        if rng.happens(self.costs) {
            config.topology = Some(draw_topology(latency, uplink, rng));
        }
        if self.processors {
            // The time limits of a run follow from its latency, so a queue must be short beside that.
            let longest = Span(1 + latency.0 / 32);
            config.service_time = KeyedRng::new(config.seed).within((Span(1), longest));
        }
    }

    /// Draws a bandwidth at which 2 to 64 kB pass in `latency`, or none for no limit. With less, the load
    /// alone would make a run miss its time limits.
    fn draw_bandwidth(&self, latency: Span, rng: &mut Rng) -> Option<u64> {
        rng.happens(self.costs).then(|| (2_000_000_000 << rng.below(6)) / latency.0.max(1))
    }
}

/// Draws two to five racks, with round trips of up to four times `latency` between them.
fn draw_topology(latency: Span, uplink: Option<u64>, rng: &mut Rng) -> Topology {
    let mut topology = Topology::racks(rng.between(2, 5) as u16);
    topology.bandwidth = uplink;
    for one in 0..topology.sites.len() {
        for other in 0..one {
            topology.set_round_trip(one, other, rng.within(Span::ZERO, Span(4 * latency.0)));
        }
    }
    topology
}
