//! The native half of `make bench`. It prints one JSON object on each line:
//! `{ name, value, unit, aim?, peers? }`.
//!
//! Figures are medians over several samples of this thread's CPU time, so that other programs on the machine
//! have little influence. Each workload is a fixed run, which takes the same steps on every machine.
//! Arguments name the groups to run: storm, commits, lab, timeline, sizes, clone, seek, suites, histories,
//! words, orders. The argument `scaling` is for `tools/bench-scaling.mjs`.

#![expect(clippy::float_arithmetic, reason = "figures are for people; none of them reaches a run")]

mod measure;
mod storm;
mod commits;
#[cfg(feature = "comparisons")]
mod raft_rs;
mod cluster;
mod sizes;
mod suites;
mod histories;
mod word_count;
mod model_checking;
mod scaling;
#[cfg(feature = "comparisons")]
mod stateright_histories;
#[cfg(feature = "comparisons")]
mod stateright_model_checking;

use measure::{Row, median};

/// The name of a group of benchmarks, and the function that measures it.
type Group = (&'static str, fn() -> Vec<Row>);

#[global_allocator]
static MEMORY: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() {
    let wanted: Vec<String> = std::env::args().skip(1).collect();
    if wanted == ["scaling"] {
        return println!("{}", scaling::seconds());
    }

    let groups: [Group; 11] = [
        ("storm", storm::rows),
        ("commits", commits::rows),
        ("lab", cluster::steps),
        ("timeline", cluster::steps_in_timeline),
        ("sizes", sizes::rows),
        ("clone", cluster::clones),
        ("seek", cluster::seeks),
        ("suites", suites::rows),
        ("histories", histories::rows),
        ("words", word_count::rows),
        ("orders", model_checking::rows),
    ];
    for (name, rows) in groups {
        if wanted.is_empty() || wanted.iter().any(|wanted| wanted == name) {
            rows().iter().for_each(|row| println!("{}", row.to_json()));
        }
    }
}
