//! Earlier names in [`crate::sim`].
