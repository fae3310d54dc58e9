//! The hooks for two add-ons, Go labs and the protocol workshop. The extras module has their other code.

pub(crate) mod guest;
pub mod protocol;
