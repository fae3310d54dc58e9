//! Earlier names in [`crate::protocols`].
