//! Benchmarks of the whole lab: five servers with three busy clients, and all checks after every step.

use crate::measure::{Row, cpu_seconds};
use crate::median;
use serde::Deserialize;
use splitbrain::base::rng::KeyedRng;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::sim::World;
use splitbrain::sim::timeline::{System, Target, Timeline};
use std::hint::black_box;

/// A world with its checkers.
pub(crate) type CheckedWorld = (Monitor, World<<Monitor as System>::Node>);

const SAMPLES: usize = 7;
const HOUR: Time = Time(3_600_000_000);

/// A run that the WebAssembly benchmark makes too.
#[derive(Deserialize)]
struct Busy {
    config: Config,
    acts: Vec<Act>,
    seconds: u64,
}

fn busy() -> Busy {
    serde_json::from_str(include_str!("../../bench/busy.json")).expect("it describes a run")
}

fn busy_world(Busy { config, acts, .. }: &Busy) -> CheckedWorld {
    let (mut monitor, mut world) = Monitor::open(config).expect("this is a cluster");
    for act in acts {
        for action in monitor.translate(act, &world).expect("these are clients") {
            world.act(action).expect("a client can be called");
            monitor.observe(&world, &mut Vec::new());
        }
    }
    (monitor, world)
}

/// Runs until a time, or until `enough` returns true.
fn run(
    (monitor, world): &mut CheckedWorld,
    until: Time,
    mut enough: impl FnMut(&World<<Monitor as System>::Node>) -> bool,
) {
    let mut marks = Vec::new();
    while !enough(world) && world.step_until(until).is_some() {
        monitor.observe(world, &mut marks);
        marks.clear();
    }
    assert!(monitor.verdicts().all_hold(), "a benchmark is a sound run");
}

fn busy_timeline(Busy { config, acts, .. }: Busy) -> Timeline<Monitor> {
    let mut timeline = Timeline::open(config).expect("this is a cluster");
    for act in acts {
        timeline.act(act).expect("a client can be called");
    }
    timeline
}

/// Measures the steps a second without a timeline, as in a sweep.
pub(crate) fn steps() -> Vec<Row> {
    let busy = busy();
    let mut steps = 0;
    let value = median(SAMPLES, || {
        let mut checked_world = busy_world(&busy);
        let (seconds, ()) =
            cpu_seconds(|| run(&mut checked_world, Time::ZERO + Span::secs(busy.seconds), |_| false));
        steps = checked_world.1.steps();
        steps as f64 / seconds
    });
    let peers =
        format!("a TypeScript rival 170,000; here are {} steps in a simulated second", steps / busy.seconds);
    vec![
        Row::new("steps a second: 5 servers, 3 busy clients, all checks", value, "steps/s")
            .aim("3 million")
            .peers(peers),
    ]
}

/// Measures the steps a second in a timeline with trace and checkpoints, as in the page.
pub(crate) fn steps_in_timeline() -> Vec<Row> {
    let value = median(SAMPLES, || {
        let mut timeline = busy_timeline(busy());
        let until = Time::ZERO + Span::secs(busy().seconds);
        let (seconds, _) = cpu_seconds(|| timeline.seek(Target { at: until, step: None }, &mut || true));
        timeline.now().step as f64 / seconds
    });
    vec![Row::new("the same in a timeline, which is what the page runs", value, "steps/s")]
}

/// Measures the cost of copying a world with short and with long logs.
pub(crate) fn clones() -> Vec<Row> {
    let Busy { config, acts, seconds } = busy();
    let latency = (Span::micros(100), Span::micros(200));
    let config = Config { latency, disk_latency: (Span::ZERO, Span::micros(10)), ..config };
    let mut checked_world = busy_world(&Busy { config, acts, seconds });
    let mut cost = |entries: u64| {
        let server = splitbrain::node::NodeId(0);
        run(&mut checked_world, HOUR, |world| match world.view(server) {
            Some(splitbrain::cluster::nodes::View::Server(view)) => view.raft.log.last_index() >= entries,
            _ => false,
        });
        median(SAMPLES, || {
            const CLONES: u32 = 1_000;
            let (seconds, ()) =
                cpu_seconds(|| (0..CLONES).for_each(|_| drop(black_box(checked_world.1.clone()))));
            seconds / f64::from(CLONES)
        })
    };
    let (short, long) = (cost(100), cost(100_000));
    vec![
        Row::new("a copy of a world whose logs have 100 entries", short * 1e6, "µs"),
        Row::new("a copy with 100,000 entries costs as many such", long / short, "times").aim("1"),
    ]
}

/// Measures seeks to random moments of an hour.
pub(crate) fn seeks() -> Vec<Row> {
    let mut timeline = busy_timeline(busy());
    while timeline.step(HOUR) {}
    let mut taken: Vec<f64> = (0..31)
        .map(|n| {
            let at = Time(KeyedRng::new(7).key(n).draw() % HOUR.0);
            let (seconds, arrived) = cpu_seconds(|| timeline.seek(Target { at, step: None }, &mut || true));
            assert!(arrived && timeline.now().at == at && timeline.mismatch().is_none());
            seconds * 1e3
        })
        .collect();
    taken.sort_by(f64::total_cmp);
    vec![
        Row::new("a seek to a random moment of an hour", taken[taken.len() / 2], "ms").aim("100"),
        Row::new("the slowest of 31 such seeks", taken[taken.len() - 1], "ms"),
    ]
}
