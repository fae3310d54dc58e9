//! Profiles for the service with versions.

use super::{Profile, SERVICE, Service, Trigger};

/// Like [`SERVICE`], with versions: clients put the same few keys, and now and then take a lock.
pub const VERSIONS: Profile = Profile {
    name: "versions",
    service: Service::Versions,
    locks: (0, 300),
    cas: (0, 0),
    deletes: (0, 0),
    ..SERVICE
};

/// Clients that do little else than take a lock and give it back, while answers are lost.
pub const LOCKS: Profile = Profile {
    name: "locks",
    clients: (3, 5),
    locks: (500, 900),
    think_time: (1_000, 20_000),
    moments: &[(Trigger::Committed, 3), (Trigger::Elected, 2), (Trigger::Retried, 2)],
    ..VERSIONS
};
