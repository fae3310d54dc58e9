//! Profiles for changes of the members.

use super::{Kind, Profile, SERVERS, Trigger};

/// Members that change all the time, while leaders are cut off with few followers.
pub const MEMBERS: Profile = Profile {
    name: "members",
    servers: &[(2, 1), (3, 2), (4, 2)],
    changes: 1_000,
    clients: (2, 3),
    think_time: (5_000, 50_000),
    elections: &[((60, 20), 1)],
    gap: (10, 60),
    targeted: 500,
    moments: &[(Trigger::Elected, 3), (Trigger::Appended, 2), (Trigger::Committed, 2)],
    kinds: &[
        (Kind::AddMember, 900, 6),
        (Kind::RemoveMember, 900, 6),
        (Kind::ReplaceMembers, 500, 6),
        (Kind::Minority, 800, 4),
        (Kind::Isolate, 800, 4),
        (Kind::Partition, 500, 3),
        (Kind::CrashServer, 500, 3),
    ],
    ..SERVERS
};

/// Like [`MEMBERS`], for leaders that change the members as soon as they are elected. There are almost no
/// commands that such a leader could commit first.
pub const HASTY_CHANGES: Profile = Profile {
    name: "hasty-changes",
    servers: &[(4, 1)],
    clients: (1, 1),
    think_time: (100_000, 500_000),
    gap: (2, 8),
    targeted: 700,
    moments: &[(Trigger::Elected, 1)],
    kinds: &[
        (Kind::AddMember, 1_000, 6),
        (Kind::RemoveMember, 1_000, 6),
        (Kind::Minority, 1_000, 5),
        (Kind::Partition, 1_000, 5),
    ],
    ..MEMBERS
};

/// Changes of the members and hand-overs to servers that may be away, and then a recovery phase in which each
/// must end.
pub const ENDINGS: Profile = Profile {
    name: "endings",
    recovery: 1_000,
    elections: &[((100, 20), 1)],
    think_time: (20_000, 100_000),
    gap: (20, 200),
    kinds: &[
        (Kind::AddMember, 700, 3),
        (Kind::RemoveMember, 700, 3),
        (Kind::ReplaceMembers, 900, 6),
        (Kind::Transfer, 900, 6),
        (Kind::Isolate, 800, 4),
        (Kind::Partition, 500, 2),
        (Kind::CrashServer, 800, 4),
    ],
    ..MEMBERS
};
