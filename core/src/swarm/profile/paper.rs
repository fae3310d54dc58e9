//! Profiles for long polling, and for MapReduce as in the paper.

use crate::cluster::config::MapReduce;
use crate::swarm::profile::{JOBS, Profile, STANDBYS};

/// Like [`JOBS`], with long polling, and in some seeds with a standby, racks and limited bandwidth.
pub const LONG_POLLS: Profile =
    Profile { name: "long-polls", scheduling: Some(MapReduce::Lab), standbys: 200, costs: 300, ..JOBS };

/// Like [`JOBS`], as in the paper, on one worker or on more than a split has replicas.
pub const PAPER: Profile = Profile {
    name: "paper",
    scheduling: Some(MapReduce::Paper),
    workers: (1, 8),
    local: 1_000,
    costs: 300,
    ..JOBS
};

/// Like [`STANDBYS`], as in the paper.
pub const PAPER_STANDBYS: Profile =
    Profile { name: "paper-standbys", scheduling: Some(MapReduce::Paper), local: 1_000, ..STANDBYS };

/// Maps of unequal length on many workers, without faults. This shows where and when tasks run.
pub const PLACEMENT: Profile = Profile {
    name: "placement",
    workers: (10, 12),
    longest_text: 4_000,
    latency: &[((200, 500), 1)],
    costs: 0,
    recovery: 0,
    kinds: &[],
    ..PAPER
};
