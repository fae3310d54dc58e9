//! Benchmarks of a step in clusters of different sizes, and with logs of different lengths. The cost may only
//! grow with the number of messages in a step.
//!
//! The lab runs as in a sweep, with all checks. The WebAssembly benchmark makes the same runs.

use crate::cluster::CheckedWorld;
use crate::measure::{Row, cpu_seconds};
use crate::median;
use serde::Deserialize;
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::{Act, Config, Monitor};

use splitbrain::base::time::{Span, Time};
use splitbrain::node::NodeId;
use splitbrain::sim::World;
use splitbrain::sim::timeline::System;

const SAMPLES: usize = 5;
type ClusterWorld = World<<Monitor as System>::Node>;

const FOREVER: Time = Time(u64::MAX);

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Sizes {
    load: Load,
    servers: Servers,
    logs: Logs,
}

/// The load of each client.
#[derive(Deserialize)]
struct Load {
    clients: u16,
    every: Span,
    keys: u32,
    writes: u32,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Servers {
    config: Config,
    counts: Vec<u16>,
    /// The time by which there is a leader.
    warm_up: Span,
    /// The number of steps in a sample.
    steps: u64,
}

#[derive(Deserialize)]
struct Logs {
    config: Config,
    entries: Vec<u64>,
    steps: u64,
}

fn open(config: &Config, load: &Load) -> CheckedWorld {
    let config = Config { clients: load.clients, ..config.clone() };
    let (mut monitor, mut world) = Monitor::open(&config).expect("this is a cluster");
    let Load { every, keys, writes, .. } = *load;
    for client in (0..load.clients).map(|n| NodeId(config.servers + n)) {
        let act =
            Act::Load { client, every, keys, writes, hot: 0, cas: 0, deletes: 0, locks: 0, readable: false };
        for action in monitor.translate(&act, &world).expect("this is a client") {
            world.act(action).expect("a client can be called");
            monitor.observe(&world, &mut Vec::new());
        }
    }
    (monitor, world)
}

/// Runs until a time, or until `enough` returns true, and counts the effects of all steps.
fn run(
    (monitor, world): &mut CheckedWorld,
    until: Time,
    mut enough: impl FnMut(&ClusterWorld) -> bool,
) -> u64 {
    let (mut marks, mut effects) = (Vec::new(), 0);
    while !enough(world)
        && let Some(step) = world.step_until(until)
    {
        effects += step.effects.len() as u64;
        monitor.observe(world, &mut marks);
        marks.clear();
    }
    effects
}

/// Returns the commit index of the first server.
fn committed(world: &ClusterWorld) -> u64 {
    match world.view(NodeId(0)) {
        Some(View::Server(view)) => view.raft.commit_index,
        _ => 0,
    }
}

/// Returns the nanoseconds that a step takes, and how many effects it has.
fn cost(checked_world: &mut CheckedWorld, steps: u64) -> (f64, f64) {
    let mut effects = 0.0;
    let nanoseconds = median(SAMPLES, || {
        let last = checked_world.1.steps() + steps;
        let (seconds, found) = cpu_seconds(|| run(checked_world, FOREVER, |world| world.steps() >= last));
        effects = found as f64 / steps as f64;
        seconds * 1e9 / steps as f64
    });
    assert!(checked_world.0.verdicts().all_hold(), "a benchmark is a sound run");
    (nanoseconds, effects)
}

pub(crate) fn rows() -> Vec<Row> {
    let Sizes { load, servers, logs } =
        serde_json::from_str(include_str!("../../bench/sizes.json")).expect("it describes runs");
    let row = |name: String, (nanoseconds, effects): (f64, f64)| {
        Row::new(name, nanoseconds, "ns")
            .aim("flat, but for fan-out")
            .peers(format!("{effects:.1} effects a step"))
    };
    let of_servers = servers.counts.iter().map(|&count| {
        let mut checked_world = open(&Config { servers: count, ..servers.config.clone() }, &load);
        run(&mut checked_world, Time::ZERO + servers.warm_up, |_| false);
        assert!(committed(&checked_world.1) > 0, "somebody leads by now");
        row(format!("a step with {count} servers"), cost(&mut checked_world, servers.steps))
    });
    let mut rows: Vec<Row> = of_servers.collect();
    let mut checked_world = open(&logs.config, &load);
    for entries in logs.entries {
        // This check costs more than a step does, so it is not done after every step.
        run(&mut checked_world, FOREVER, |world| {
            world.steps().is_multiple_of(64) && committed(world) >= entries
        });
        rows.push(row(
            format!("a step with logs of {entries} entries"),
            cost(&mut checked_world, logs.steps),
        ));
    }
    rows
}
