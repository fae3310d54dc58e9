//! Earlier names in [`crate::base`].

/// The earlier name of [`rng`](crate::base::rng).
pub mod chance {
    pub use crate::base::rng::{KeyedRng as Chance, Ratio};
}
