//! What only add-ons need: the verdict on a failed test of a user's lab in Go, and the diagnosis of a history.

pub(crate) mod diagnosis;
pub(crate) mod classification;
pub(crate) mod labrpc;
pub(crate) mod requests;
pub mod own_service;
