//! All profiles that can be swept, and how many seeds of each the tests take. The engine has most of them,
//! and the others are defined here.

use super::outages::{self, Jobs};
use super::recovery;
use splitbrain::cluster::config::MapReduce;
use splitbrain::swarm::profile::{self, JOBS, LEASES, SWARM};
use splitbrain::swarm::{Kind, Plan, Profile};
use std::ops::Range;

/// A profile, and how it is swept.
pub(super) struct SweepProfile {
    pub(super) profile: &'static Profile,
    pub(super) driver: Driver,
    /// The last seed of each [`Tier`].
    last_seeds: [u64; 2],
}

/// The code that carries out the plans of a profile.
#[derive(Clone, Copy)]
pub(super) enum Driver {
    Swarm,
    Outages(Jobs),
    Recovery,
}

/// A sweep of all profiles.
#[derive(Clone, Copy)]
pub(super) enum Tier {
    /// The first seeds, for `make test-all`.
    Test,
    /// Many seeds, for `make proofs`. They begin at 1, because a report checks its coverage only from 1,000
    /// seeds on.
    Proofs,
}

/// All profiles, with the last seeds of `make test-all` and `make proofs`.
pub(super) const ALL: &[SweepProfile] = &[
    swarm(&profile::SWARM, [70, 2_000]),
    swarm(&profile::RAFT, [15, 15]),
    swarm(&profile::SERVICE, [20, 20]),
    swarm(&profile::JOBS, [150, 1_000]),
    swarm(&profile::STRAGGLERS, [5, 5]),
    swarm(&profile::STANDBYS, [20, 20]),
    swarm(&profile::VOTES, [15, 15]),
    swarm(&profile::RIVALS, [5, 5]),
    swarm(&profile::FIGURE_8, [10, 10]),
    swarm(&profile::LAGGARDS, [2, 2]),
    swarm(&profile::RETURNS, [5, 5]),
    swarm(&profile::SNAPSHOTS, [10, 10]),
    swarm(&profile::LATE_SNAPSHOTS, [3, 3]),
    swarm(&profile::LEASES, [6, 6]),
    swarm(&profile::SUCCESSIONS, [5, 5]),
    swarm(&profile::LATE_ANSWERS, [30, 30]),
    swarm(&profile::BRIDGES, [3, 3]),
    swarm(&profile::LATE_CONFIRMATIONS, [3, 3]),
    swarm(&profile::COMEBACKS, [5, 5]),
    swarm(&profile::MEMBERS, [50, 300]),
    swarm(&profile::HASTY_CHANGES, [5, 5]),
    swarm(&profile::VERSIONS, [50, 200]),
    swarm(&profile::LOCKS, [50, 500]),
    swarm(&profile::STEADY, [1, 1]),
    swarm(&profile::STORMS, [2, 2]),
    swarm(&profile::DEPOSED, [1, 1]),
    swarm(&profile::ENDINGS, [100, 5_000]),
    swarm(&profile::TRANSACTIONS, [60, 200]),
    swarm(&profile::SHARDS, [30, 300]),
    swarm(&profile::FORGETFUL, [5, 5]),
    swarm(&profile::SLOW_DISKS, [10, 10]),
    swarm(&profile::STRANDED, [5, 5]),
    swarm(&profile::OLD_MEMBERS, [3, 3]),
    swarm(&profile::BATCHES, [80, 1_000]),
    swarm(&profile::LATE_LEASE_CHECKS, [12, 1_000]),
    swarm(&profile::NO_OPS, [30, 500]),
    swarm(&profile::BATCHING, [20, 2_000]),
    swarm(&profile::UNSAVED, [20, 300]),
    swarm(&profile::CONCURRENT, [5, 2_000]),
    swarm(&profile::REGIONS, [20, 2_000]),
    swarm(&profile::LONG_POLLS, [30, 2_000]),
    swarm(&profile::PAPER, [30, 2_000]),
    swarm(&profile::PAPER_STANDBYS, [40, 500]),
    swarm(&profile::PLACEMENT, [2, 2]),
    swarm(&profile::LATE_VOTES, [5, 5]),
    swarm(&profile::PROCESSORS, [20, 20]),
    swarm(&CONCURRENT_LEASES, [60, 60]),
    swarm(&EVERYTHING, [30, 30]),
    swarm(&FIGURE_2, [10, 1_000]),
    swarm(&FIGURE_2_EVERYTHING, [6, 300]),
    outages(&OUTAGES, Jobs::BuiltIn, [300, 600]),
    outages(&CHAINS, Jobs::Chains, [40, 40]),
    SweepProfile { profile: &recovery::PROFILE, driver: Driver::Recovery, last_seeds: [200, 20_000] },
];

/// The faults of [`LEASES`] and crashes of clients, while a client keeps several requests open. That client
/// never pauses, so a slow network has to limit the steps of a run.
const CONCURRENT_LEASES: Profile = Profile {
    name: "concurrent-leases",
    concurrent: 4,
    clients: (2, 3),
    latency: &[((2_000, 10_000), 1), ((500, 20_000), 1)],
    think_time: (5_000, 30_000),
    gap: (40, 240),
    recovery: 300,
    kinds: &[
        (Kind::CrashClient, 800, 6),
        (Kind::Sever, 700, 4),
        (Kind::Reordering, 500, 2),
        (Kind::Partition, 700, 4),
        (Kind::Isolate, 700, 4),
        (Kind::CutOneWay, 500, 3),
        (Kind::Transfer, 700, 4),
        (Kind::FireTimer, 500, 2),
        (Kind::CrashServer, 300, 2),
        (Kind::Latency, 300, 1),
        (Kind::Pause, 300, 1),
        (Kind::Slow, 300, 1),
        (Kind::Drift, 500, 1),
    ],
    ..LEASES
};

/// Like [`SWARM`], with every optional mechanism on at once. Only the kind of reads varies, because the kinds
/// exclude each other.
const EVERYTHING: Profile = Profile {
    name: "everything",
    servers: &[(3, 2), (5, 1)],
    changes: 1_000,
    clients: (2, 3),
    mapreduce: 1_000,
    local: 1_000,
    backups: (1_000, (100, 600)),
    standbys: 1_000,
    longest_text: 1_000,
    latency: &[((2_000, 6_000), 1), ((5_000, 20_000), 1)],
    disk: &[((100, 1_000), 1), ((1_000, 4_000), 1)],
    think_time: (10_000, 80_000),
    snapshots: 1_000,
    election_extensions: 1_000,
    entries_per_message: Some((2, 16)),
    lease_look: Some((10, 120)),
    gap: (20, 400),
    no_op: true,
    fast_writes: 1_000,
    concurrent: 4,
    costs: 1_000,
    scheduling: Some(MapReduce::Paper),
    ..SWARM
};

/// Like [`SWARM`], with leaders that send as Figure 2 says.
const FIGURE_2: Profile = Profile { name: "figure-2", pipelining: false, ..SWARM };

/// Like [`EVERYTHING`], with leaders that send as Figure 2 says.
const FIGURE_2_EVERYTHING: Profile = Profile { name: "figure-2-everything", pipelining: false, ..EVERYTHING };

/// Like [`JOBS`], with a standby in most seeds. In the second part of a run, workers and coordinators fail
/// and stay away.
const OUTAGES: Profile = Profile { name: "outages", standbys: 600, workers: (2, 5), ..JOBS };

/// Like [`OUTAGES`], with chains of jobs.
const CHAINS: Profile = Profile { name: "chains", longest_text: 150, standbys: 800, ..OUTAGES };

const fn swarm(profile: &'static Profile, last_seeds: [u64; 2]) -> SweepProfile {
    SweepProfile { profile, driver: Driver::Swarm, last_seeds }
}

const fn outages(profile: &'static Profile, jobs: Jobs, last_seeds: [u64; 2]) -> SweepProfile {
    SweepProfile { profile, driver: Driver::Outages(jobs), last_seeds }
}

impl SweepProfile {
    pub(super) fn named(name: &str) -> Option<&'static SweepProfile> {
        ALL.iter().find(|sweep_profile| sweep_profile.profile.name == name)
    }

    pub(super) fn plan(&self, seed: u64, seconds: u32) -> Plan {
        match self.driver {
            Driver::Swarm => Plan::draw(seed, self.profile, seconds),
            Driver::Outages(_) => outages::plan(seed, self.profile, seconds),
            Driver::Recovery => recovery::plan(seed, seconds),
        }
    }

    pub(super) fn seeds(&self, tier: Tier) -> Range<u64> {
        let [test, proofs] = self.last_seeds;
        match tier {
            Tier::Test => 1..test + 1,
            Tier::Proofs => 1..proofs + 1,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::cluster::Config;

    /// Lists the settings of `swept`, each with whether `config` changes it. The pattern does not compile
    /// unless it names every setting.
    macro_rules! changed_settings {
        ($config:expr; swept: $($swept:ident),+; exempt: $($exempt:ident),+) => {{
            let Config { $($swept,)+ $($exempt: _,)+ } = $config;
            let default = Config::default();
            vec![$((stringify!($swept), $swept != default.$swept)),+]
        }};
    }

    fn changed_settings(config: Config) -> Vec<(&'static str, bool)> {
        changed_settings!(config;
            swept: servers, spares, clients, workers, others, seed, latency, loss, duplication, reordering, disk_latency,
                heartbeat, election_timeout, max_raft_state, snapshot_chunk, entries_per_message, pre_vote, check_quorum,
                service, reads, lease_drift, lease_look, task_timeout, backup_after, intermediate, coordinator, no_op,
                bandwidth, disk_bandwidth, topology, batching, parallel_write, map_reduce, long_poll,
                service_time, pipelining;
            // These bring in a user's code or a tester, choose rules, checks or an earlier revision, or
            // give the logs at the start.
            exempt: protocol, runtime, program, guests, seating, engine, host, without, judged, logs, revision,
                stable_fingerprint
        )
    }

    fn assert_changes_every_setting(all: &[&SweepProfile], exempt: &[&str]) {
        let plans = all.iter().flat_map(|sweep_profile| {
            sweep_profile.seeds(Tier::Test).map(|seed| sweep_profile.plan(seed, 20))
        });
        let changed: Vec<_> = plans.flat_map(|plan| changed_settings(plan.config)).collect();
        for (setting, _) in changed_settings(Config::default()) {
            assert!(
                changed.contains(&(setting, true)) || exempt.contains(&setting),
                "no seed sets `{setting}`"
            );
        }
    }

    #[test]
    fn the_first_tier_changes_every_setting() {
        assert_changes_every_setting(&ALL.iter().collect::<Vec<_>>(), &[]);
    }

    #[test]
    fn the_test_of_recovery_changes_every_setting_of_the_three_systems() {
        assert_changes_every_setting(&[SweepProfile::named("recovery").unwrap()], &["others"]);
    }

    #[test]
    fn the_first_tier_has_every_profile() {
        for profile in profile::ALL {
            assert!(SweepProfile::named(profile.name).is_some(), "`{}` is not swept", profile.name);
        }
        assert!(
            ALL.iter()
                .all(|sweep_profile| sweep_profile.last_seeds[0] > 0 && sweep_profile.last_seeds.is_sorted())
        );
    }
}
