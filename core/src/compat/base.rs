//! Earlier names in [`crate::base`].
