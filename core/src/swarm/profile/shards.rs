//! The profile for the sharded key/value service.

use super::{Kind, Profile, SERVERS, Service};

/// Groups join and leave at the wish of two controllers while users get and put, and all of them crash, pause
/// and are cut off.
pub const SHARDS: Profile = Profile {
    name: "shards",
    servers: &[(1, 2), (3, 1)],
    service: Service::Versions,
    groups: 3,
    clients: (2, 4),
    latency: &[((500, 3_000), 1), ((1_000, 6_000), 2)],
    heartbeats: (2, 3),
    think_time: (2_000, 40_000),
    keys: (2, 16),
    election_extensions: 300,
    gap: (50, 800),
    targeted: 0,
    kinds: &[
        (Kind::CrashReplica, 800, 6),
        (Kind::CrashController, 800, 4),
        (Kind::CrashUser, 300, 1),
        (Kind::CrashServer, 400, 1),
        (Kind::LostWrites, 400, 2),
        (Kind::Partition, 500, 2),
        (Kind::Isolate, 500, 3),
        (Kind::Pause, 500, 3),
        (Kind::HoldLink, 400, 3),
        (Kind::DelayOne, 400, 3),
        (Kind::FireTimer, 400, 2),
        (Kind::Loss, 600, 2),
        (Kind::Duplication, 500, 1),
        (Kind::Reordering, 500, 1),
    ],
    ..SERVERS
};
