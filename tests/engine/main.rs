//! Tests of the engine through its public API. They are one program, so that the engine is linked once and
//! all cores stay busy.
//!
//! One module runs alone by its name: `cargo test --workspace --test engine museum::`.

mod achievements;
mod batching;
mod blame;
mod budget;
mod by_hand;
mod chains;
mod concurrent;
mod course;
mod difference;
mod drawn_histories;
mod example_assumptions;
mod events;
mod explanations;
mod forgetting;
mod goals;
mod migration;
mod no_op;
mod stable_fingerprints;
mod guided_search;
mod headline;
mod homework;
mod job_stories;
mod jobs;
mod labs;
mod language;
mod latency;
mod museum;
mod own_program;
mod paper_jobs;
mod pipelining;
mod progress;
mod protocol_stories;
mod protocols;
mod published;
mod random_search;
mod recovery;
mod regression_stories;
mod rule_stories;
mod sentences;
mod service;
mod shards;
mod simulation;
mod sites;
mod snapshots;
mod stops;
mod stories;
mod subjects;
mod swarm;
mod sweep;
mod targets;
mod tasks;
mod time_travel;
mod timeline;
mod trial;
mod typos;
mod violations;
mod warnings;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Returns true under `make proofs`, where the tests that repeat on many seeds take more of them.
fn is_proof() -> bool {
    std::env::var_os("PROOFS").is_some()
}

/// Returns `count` under `make proofs`, and otherwise a quarter of it. Use it for a number of cases, and for
/// what must be seen in them.
fn scaled<T: From<u8> + std::ops::Div<Output = T>>(count: T) -> T {
    if is_proof() { count } else { count / T::from(4) }
}
