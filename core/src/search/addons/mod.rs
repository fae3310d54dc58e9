//! The searches that serve only the protocol workshop.

pub mod protocol;
pub mod story;
