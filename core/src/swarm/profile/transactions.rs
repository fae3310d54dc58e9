//! The profile for two-phase commit.

use super::{Kind, Profile, SERVERS};

/// One transaction after another, while the manager and the participants crash in the middle of their writes
/// and after them.
pub const TRANSACTIONS: Profile = Profile {
    name: "transactions",
    servers: &[(1, 1)],
    clients: (0, 0),
    participants: 3,
    gap: (20, 400),
    targeted: 0,
    kinds: &[
        (Kind::CrashTransaction, 900, 6),
        (Kind::LostWrites, 700, 4),
        (Kind::Partition, 500, 2),
        (Kind::Pause, 300, 1),
        (Kind::FireTimer, 500, 2),
        (Kind::Loss, 500, 1),
        (Kind::Duplication, 700, 2),
        (Kind::Reordering, 700, 2),
    ],
    ..SERVERS
};
