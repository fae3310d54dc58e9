//! Earlier names in [`crate::swarm`].
