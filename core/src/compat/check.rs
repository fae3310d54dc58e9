//! Earlier names in [`crate::check`].
