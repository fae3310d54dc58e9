//! Draws the cluster of a test of recovery: the settings and faults of any swarm, on any network.

use crate::sweep::profiles::{self, Driver};
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::Config;
use splitbrain::cluster::config::Coordination;
use splitbrain::swarm::profile::{STANDBYS, SWARM};
use splitbrain::swarm::rng::Rng;
use splitbrain::swarm::{Plan, Profile};

/// Its name and its most common faults, for reports. Each seed takes its plan from another profile.
pub(in crate::sweep) const PROFILE: Profile = Profile { name: "recovery", kinds: STANDBYS.kinds, ..SWARM };

/// The purpose of this module's random draws. It differs from all purposes of a plan.
const RNG_KEY: u64 = 101;

/// The presets, and none for the slow network of the page.
const NETWORKS: [Option<&str>; 5] =
    [None, Some("one-data-centre"), Some("racks"), Some("three-regions"), Some("five-regions")];

/// The time for faults on a swarm's own network, whose timeouts are a few milliseconds.
const SHORT_RUN: Time = Time(1_000_000);

/// A concurrent load never pauses, so its run ends after this many of the longest latencies.
const MAX_CONCURRENT_ROUNDS: u64 = 2_000;

/// Draws the plan of a seed. Its `end` is that of the faults, after at most `seconds`.
pub(in crate::sweep) fn plan(seed: u64, seconds: u32) -> Plan {
    let rng = &mut Rng::new(seed, RNG_KEY);
    let profile = draw_profile(rng);
    let mut plan = Plan::draw(seed, &Profile { recovery: 1_000, absent: 0, ..*profile }, seconds);
    plan.recovery_from = None;
    // An adversary keeps the coordinator busy, and an idle one has bugs of its own.
    plan.has_jobs &= rng.happens(250);

    if rng.happens(200) {
        plan.end = plan.end.min(SHORT_RUN);
    } else {
        plan = move_to_network(plan, rng);
    }
    // The loaded ending needs a server to add.
    if plan.config.clients > 0 && rng.happens(500) {
        plan.config.spares = plan.config.spares.max(1);
    }
    make_elections_possible(&mut plan.config);
    plan
}

/// Draws the profile of a swarm of the three systems. Half of the seeds have MapReduce.
fn draw_profile(rng: &mut Rng) -> &'static Profile {
    let with_jobs = rng.happens(500);
    let swarms = profiles::ALL.iter().filter(|sweep_profile| matches!(sweep_profile.driver, Driver::Swarm));
    let suitable = swarms.map(|sweep_profile| sweep_profile.profile).filter(|profile| {
        profile.groups == 0 && profile.participants == 0 && (profile.mapreduce == 1_000) == with_jobs
    });
    rng.pick(&suitable.collect::<Vec<_>>()).expect("there are such profiles")
}

/// Gives the cluster the network and the timeouts of a preset, and paces its faults and loads for them.
fn move_to_network(plan: Plan, rng: &mut Rng) -> Plan {
    let Config { latency, disk_latency, heartbeat, election_timeout, .. } = Config::default();
    let mut config = Config {
        latency,
        disk_latency,
        heartbeat,
        election_timeout,
        bandwidth: None,
        disk_bandwidth: None,
        topology: None,
        ..plan.config.clone()
    };
    if let Some(preset) = rng.pick(&NETWORKS).flatten() {
        config = config.with_preset(preset).expect("there is such a preset");
    }
    if config.clients > 0 && rng.happens(500) {
        limit_bandwidth(&mut config, rng);
    }
    if config.workers > 0 && config.servers > 1 && rng.happens(500) {
        config.coordinator = Coordination::Replicated;
    }

    let has_jobs = plan.has_jobs;
    let mut plan = Plan { has_jobs, ..plan.onto(&config) };
    plan.config = config;
    plan.end = Time(rng.within(Span(plan.end.0 / 4), Span(plan.end.0)).0);
    plan.gap = rng.within(Span::millis(300), Span::secs(5));
    if plan.concurrent > 0 {
        plan.end = plan.end.min(Time(MAX_CONCURRENT_ROUNDS * plan.config.longest_latency().0));
    }
    for (think_time, _) in &mut plan.loads {
        *think_time = rng.within(Span::millis(100), Span::secs(2));
    }
    // The adversary soon heals the network, which also ends a lasting partition.
    if rng.happens(500) {
        plan.kinds.clear();
    }
    plan
}

/// Makes the network so slow that values of some kilobytes are large, which keeps a run small.
fn limit_bandwidth(config: &mut Config, rng: &mut Rng) {
    let bandwidth = u64::from(rng.between(50_000, 200_000));
    match &mut config.topology {
        Some(topology) if topology.bandwidth.is_some() => topology.bandwidth = Some(bandwidth),
        _ => config.bandwidth = Some(bandwidth),
    }
    config.disk_bandwidth = rng.happens(300).then_some(20 * bandwidth);
    config.max_raft_state = config.max_raft_state.map(|bytes| 64 * bytes);
    config.snapshot_chunk = config.snapshot_chunk.map(|bytes| 256 * bytes);
}

/// Some swarms have timeouts that are shorter than a round of votes, to provoke elections. Raft promises no
/// progress with those (§5.6).
fn make_elections_possible(config: &mut Config) {
    let round = 2 * config.longest_latency().0 + 2 * config.disk_latency.1.0;
    let (shortest, longest) = config.election_timeout;
    let shortest = shortest.0.max(3 * round).max(2 * config.heartbeat.0);
    config.election_timeout = (Span(shortest), Span(longest.0.max(2 * shortest)));
}
