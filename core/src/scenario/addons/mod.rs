//! The parts of the scenario language that serve only the protocol workshop.

pub(super) mod protocol;
pub(super) mod assumptions;
pub(super) mod source;
pub(super) mod regression;
