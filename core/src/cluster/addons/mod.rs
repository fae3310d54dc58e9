//! The parts of a cluster that serve only an add-on: the protocol workshop, and in [`evidence`] the Go labs.

pub mod protocol;
pub(super) mod assumptions;
pub mod examples;
pub mod evidence;
