//! Reads the logs of Raft servers as facts, puts them in order and judges them.

pub mod fact;
pub mod report;

pub use fact::{Fact, Kind, Message, Part, Place, Role};
