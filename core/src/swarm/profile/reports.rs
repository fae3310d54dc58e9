//! Profiles for bugs that were reported in real systems. `docs/reference/museum.md` has the reports.

use super::{Kind, LATE_ANSWERS, MEMBERS, Profile, SERVERS, SERVICE, Trigger, VOTES};

/// Election timeouts that are hardly longer than a heartbeat, so that two candidates share a term and their
/// voters' timers run out too, while requests for votes are late. Few entries are written.
pub const FORGETFUL: Profile = Profile {
    name: "forgetful",
    election_extensions: 1_000,
    clients: (1, 1),
    think_time: (500_000, 2_000_000),
    elections: &[((12, 13), 1)],
    heartbeats: (1, 2),
    gap: (5, 20),
    moments: &[(Trigger::Voted, 6), (Trigger::Stood, 6), (Trigger::Elected, 2)],
    kinds: &[
        (Kind::FireTimer, 1_000, 3),
        (Kind::HoldLink, 1_000, 6),
        (Kind::Reordering, 1_000, 2),
        (Kind::Latency, 1_000, 2),
    ],
    ..VOTES
};

/// Disks that take longer than a heartbeat, and servers that crash before their writes are done.
pub const SLOW_DISKS: Profile = Profile {
    name: "slow-disks",
    servers: &[(3, 1)],
    think_time: (5_000, 50_000),
    snapshots: 0,
    gap: (10, 40),
    moments: &[(Trigger::Proposed, 2), (Trigger::Committed, 4)],
    kinds: &[
        (Kind::Stall, 1_000, 6),
        (Kind::CrashAllServers, 1_000, 2),
        (Kind::LostWrites, 1_000, 2),
        (Kind::Isolate, 1_000, 2),
    ],
    ..SERVERS
};

/// Servers with pre-votes that miss elections, and then a recovery phase in which a minority stays away.
pub const STRANDED: Profile = Profile {
    name: "stranded",
    election_extensions: 1_000,
    think_time: (20_000, 100_000),
    recovery: 1_000,
    absent: 1_000,
    moments: &[(Trigger::Elected, 2), (Trigger::Stood, 1)],
    kinds: &[(Kind::CrashServer, 1_000, 2), (Kind::Isolate, 1_000, 2), (Kind::Transfer, 1_000, 2)],
    ..SERVERS
};

/// Leaders that are cut off and replace the members, while the others replace them too, and take so many
/// snapshots that the first come back to one.
pub const OLD_MEMBERS: Profile = Profile {
    name: "old-members",
    servers: &[(3, 1)],
    snapshots: 1_000,
    clients: (2, 2),
    think_time: (1_000, 4_000),
    gap: (4, 8),
    targeted: 0,
    kinds: &[(Kind::ReplaceMembers, 1_000, 6), (Kind::Minority, 1_000, 6)],
    ..MEMBERS
};

/// Like [`SERVICE`], with room for only a few entries in a message. Clients are slow, so that a follower can
/// catch up.
pub const BATCHES: Profile = Profile {
    name: "batches",
    entries_per_message: Some((1, 4)),
    think_time: (100_000, 400_000),
    recovery: 1_000,
    ..SERVICE
};

/// Like [`LATE_ANSWERS`], with leaders that look at their lease only now and then.
pub const LATE_LEASE_CHECKS: Profile =
    Profile { name: "late-looks", lease_look: Some((10, 120)), ..LATE_ANSWERS };
