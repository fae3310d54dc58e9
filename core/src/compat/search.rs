//! Earlier names in [`crate::search`].
