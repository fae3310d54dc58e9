//! Earlier names at the root of the crate.

#[doc(no_inline)]
pub use crate::cluster as lab;
