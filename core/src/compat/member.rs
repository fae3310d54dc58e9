//! Earlier names in [`crate::cluster::member`].

pub use crate::cluster::member::phrases as words;
pub use crate::protocols::two_phase_commit;
