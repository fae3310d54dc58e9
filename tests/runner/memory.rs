//! Measures the memory of a busy service for `make bench`. Prints one JSON object on each line:
//! `{ name, value, unit, aim? }`.
//!
//! This is a separate program because its allocator counts every byte. Only the cluster is measured, without
//! checkers and without a trace.

#![expect(clippy::float_arithmetic, reason = "figures are for people; none of them reaches a run")]

use cap::Cap;
use cpu_time::ThreadTime;
use serde_json::json;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::sim::World;
use splitbrain::sim::timeline::{self, System as _};
use std::alloc::System;

type Cluster = World<<Monitor as timeline::System>::Node>;

#[global_allocator]
static HEAP: Cap<System> = Cap::new(System, usize::MAX);

/// Creates a cluster with busy clients. If `max_raft_state` is given, servers take snapshots near that size.
fn cluster(max_raft_state: Option<u64>) -> Cluster {
    let config = Config { servers: 5, clients: 3, workers: 0, seed: 1, max_raft_state, ..Config::default() };
    let (monitor, mut world) = Monitor::open(&config).expect("this is a cluster");
    for client in [5, 6, 7].map(NodeId) {
        let every = Span::millis(1);
        let load = Act::Load {
            client,
            every,
            keys: 100,
            writes: 500,
            hot: 300,
            cas: 200,
            deletes: 100,
            locks: 0,
            readable: false,
        };
        for action in monitor.translate(&load, &world).expect("this is a client") {
            world.act(action).expect("a client can be called");
        }
    }
    world
}

fn answered(world: &Cluster) -> u64 {
    let count = |node| match world.view(node) {
        Some(View::Client(view)) => view.history.count(),
        _ => 0,
    };
    world.ids().map(count).sum()
}

fn main() {
    let minute = |n: u64| Time::ZERO + Span::secs(60 * n);
    for (label, max_raft_state, aim) in
        [("snapshots near 8,000 bytes", Some(8_000), Some("1")), ("no snapshots", None, None)]
    {
        let before = HEAP.allocated();
        let mut world = cluster(max_raft_state);
        let start = ThreadTime::now();
        let mut kept = [1, 60].map(|at| {
            while world.step_until(minute(at)).is_some() {}
            (HEAP.allocated() - before) as f64
        });
        let (seconds, operations) = (start.elapsed().as_secs_f64(), answered(&world));
        kept[1] /= kept[0];
        let rows = [
            (
                format!("memory of 5 servers and 3 busy clients after a minute, {label}"),
                kept[0] / 1e3,
                "KB",
                None,
            ),
            (
                format!("after an hour and {operations} operations as many such, {label}"),
                kept[1],
                "times",
                aim,
            ),
            (format!("operations a CPU second, {label}"), operations as f64 / seconds, "ops/s", None),
        ];
        for (name, value, unit, aim) in rows {
            let mut row = json!({ "name": name, "value": value, "unit": unit });
            if let Some(aim) = aim {
                row["aim"] = aim.into();
            }
            println!("{row}");
        }
    }
}
