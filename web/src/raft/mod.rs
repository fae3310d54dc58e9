//! Raft as the page shows it: the state of each server, and their logs side by side.

pub mod server;
pub mod logs;
