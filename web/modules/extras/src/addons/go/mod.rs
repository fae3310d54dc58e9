//! Go labs: runs a user's own Raft as the servers, shows its state, and judges its runs.

pub mod guest;
pub mod guest_state;
pub mod trial;
pub mod judgement;
