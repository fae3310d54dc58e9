//! Go labs: tests a user's own Raft, and judges its runs.

pub(crate) mod guest;
pub mod random_faults;
pub mod guest_result;
