//! A cluster's settings for the cost model: their presets and their limits. `docs/reference/costs.md` has the sources.

pub mod topology;
mod jobs;

use super::Config;
use crate::base::time::Span;
use crate::base::unknown_word;
use crate::cluster::Kind;
use crate::sim::Costs;
use alloc::string::String;
use alloc::{format, vec};
use serde::{Deserialize, Serialize};
use topology::Topology;

/// 1 Gbit/s in bytes per second, as in the MapReduce paper (§5.1) and the dissertation (chapter 10).
const GIGABIT: u64 = 125_000_000;

/// Regions of Azure, each with its median round trips to the earlier ones in milliseconds, for the 30 days to
/// 2 July 2026.
const REGIONS: [(&str, &[u16]); 5] = [
    ("East US", &[]),
    ("West US", &[73]),
    ("West Europe", &[85, 153]),
    ("Japan East", &[171, 108, 232]),
    ("Brazil South", &[121, 174, 191, 264]),
];

/// The design that MapReduce follows.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum MapReduce {
    /// MIT's lab: tasks time out one by one, and reduce tasks begin after the last map task.
    #[default]
    Lab,
    /// The paper: the coordinator pings workers, maps run near their input, and reduce tasks fetch while maps
    /// run.
    Paper,
}

impl Config {
    /// The names of the presets.
    pub const PRESETS: [&str; 4] = ["one-data-centre", "three-regions", "five-regions", "racks"];

    /// Returns this configuration with the network, the disks and the election timeout of one of the
    /// [presets](Config::PRESETS).
    pub fn with_preset(mut self, name: &str) -> Result<Config, String> {
        let short = Config::default().election_timeout;
        // Across regions an election needs more time. This is etcd's default.
        let long = (Span::secs(1), Span::secs(2));
        let [one_data_centre, three_regions, five_regions, racks] = Config::PRESETS;
        let presets = [
            (one_data_centre, Topology::new(vec!["Data centre".into()]), short),
            (three_regions, regions(3), long),
            (five_regions, regions(5), long),
            (racks, Topology { bandwidth: Some(GIGABIT), ..Topology::racks(2) }, short),
        ];
        let found = presets.into_iter().find(|(known, ..)| *known == name);
        let (_, topology, election_timeout) =
            found.ok_or_else(|| unknown_word("a preset", name, &Config::PRESETS))?;

        self.topology = Some(topology);
        self.election_timeout = election_timeout;
        // etcd's maintainers give 0.3 ms for a round trip and 0.6 ms for a write.
        self.latency = (Span::micros(140), Span::micros(160));
        self.disk_latency = (Span::micros(550), Span::micros(650));
        self.bandwidth = Some(GIGABIT);
        self.disk_bandwidth = None;
        Ok(self)
    }

    /// Returns the part of the configuration that the cost model needs.
    pub(in crate::cluster) fn costs(&self) -> Costs {
        let roster = self.roster();
        let topology = self.topology.as_ref();
        // Without any of these settings the store keeps its single disk, so that saved runs replay.
        let is_timed =
            self.changes_jobs() || topology.is_some() || self.bandwidth.or(self.disk_bandwidth).is_some();
        Costs {
            bandwidth: self.bandwidth,
            disk_bandwidth: self.disk_bandwidth,
            uplink: self.uplink(),
            sites: self.sites(),
            round_trips: topology.map(|topology| topology.round_trips.clone()).unwrap_or_default(),
            unlimited: roster.store().filter(|_| is_timed),
            service_time: self.service_time,
            servers: roster.servers().chain(roster.all(Kind::Replica)).collect(),
            merges_retries: self.fixes().merges_retries,
        }
    }

    /// Checks that the settings of costs are in range, and that the nodes of this cluster can follow them.
    pub(super) fn check_costs(&self) -> Result<(), String> {
        self.check_service_time()?;

        let mut needs_sizes = false;
        for bandwidth in [self.bandwidth, self.disk_bandwidth, self.uplink()].into_iter().flatten() {
            if !(1_000..=1_000_000_000_000).contains(&bandwidth) {
                return Err(format!(
                    "a bandwidth of {bandwidth} bytes a second is out of range: use 1000 to 10^12, or leave it out"
                ));
            }
            needs_sizes = true;
        }

        let changes_raft = self.batching || self.parallel_write;
        let uses_cost_model = needs_sizes || changes_raft || self.changes_jobs() || self.topology.is_some();
        if self.protocol.is_some() && uses_cost_model {
            return Err("a protocol runs without the cost model: \
                leave out bandwidths, sites, batching, parallel writes and the settings of MapReduce"
                .into());
        }
        if self.program.is_some() && changes_raft {
            return Err(
                "a user's program decides itself when it writes and sends: switch batching and parallel writes off".into(),
            );
        }
        if needs_sizes && (self.program.is_some() || self.other("replica") > 0) {
            return Err(
                "the messages of a user's program or a sharded service have no sizes: leave out the bandwidths".into(),
            );
        }

        let Some(topology) = &self.topology else { return Ok(()) };
        // A roster needs valid numbers of nodes.
        self.check_others()?;
        topology.check(self.roster())
    }

    fn check_service_time(&self) -> Result<(), String> {
        if self.service_time > Span::secs(60) {
            return Err(format!("the service time is {}: use 0 to 60 s", self.service_time));
        }
        let runs_user_code = self.protocol.is_some() || self.program.is_some();
        if self.service_time > Span::ZERO && runs_user_code {
            return Err("only the built-in Raft servers have a service time: leave it out".into());
        }
        Ok(())
    }

    /// Returns the round trip between the sites that are farthest apart; zero without sites.
    pub(super) fn longest_round_trip(&self) -> Span {
        let Some(topology) = &self.topology else { return Span::ZERO };
        topology.round_trips.iter().flatten().copied().max().unwrap_or(Span::ZERO)
    }

    fn changes_jobs(&self) -> bool {
        self.long_poll || self.map_reduce != MapReduce::Lab
    }

    /// Returns how many bytes a leader can send before a follower may time out; none if its messages have no
    /// limit.
    pub(in crate::cluster) fn replication_budget(&self) -> Option<u64> {
        let bandwidth = self.lowest_bandwidth().filter(|_| self.fixes().splits_messages)?;
        let (shortest, _) = self.election_timeout;
        // The follower's timer also runs while it writes and replies, and while the next message travels.
        let round = 2 * self.longest_latency().0 + self.disk_latency.1.0;
        let time = shortest.0.saturating_sub(round).max(shortest.0 / 2);
        Some(bandwidth.saturating_mul(time) / Span::secs(1).0)
    }

    /// Returns how many bytes may be on their way to one follower; none for no limit. Two budgets take longer to
    /// transmit than a round trip, so the limit leaves a link that keeps up fully used.
    pub(in crate::cluster) fn replication_window(&self) -> Option<u64> {
        let budget = self.replication_budget().filter(|_| self.fixes().limits_unacknowledged)?;
        Some(budget.saturating_mul(2))
    }

    /// Returns the bandwidth that the retries of one client may use; none if they have no limit. All clients
    /// together get half of the slowest port, which leaves the other half to the servers.
    pub(in crate::cluster) fn retry_bandwidth(&self) -> Option<u64> {
        let bandwidth = self.lowest_bandwidth().filter(|_| self.fixes().backs_off)?;
        Some(bandwidth / 2 / u64::from(self.clients.max(1)))
    }

    /// Returns the bandwidth of a node or of an uplink, whichever is lower.
    pub(in crate::cluster) fn lowest_bandwidth(&self) -> Option<u64> {
        self.bandwidth.into_iter().chain(self.uplink()).min()
    }

    fn uplink(&self) -> Option<u64> {
        self.topology.as_ref()?.bandwidth
    }
}

/// Returns the first `count` regions.
fn regions(count: usize) -> Topology {
    let mut topology = Topology::new(REGIONS[..count].iter().map(|&(name, _)| name.into()).collect());
    for (one, (_, round_trips)) in REGIONS[..count].iter().enumerate() {
        for (other, &millis) in round_trips.iter().enumerate() {
            topology.set_round_trip(one, other, Span::millis(millis.into()));
        }
    }
    topology
}
