//! The descriptions that serve only the protocol workshop.

pub mod causes;
