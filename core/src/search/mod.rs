//! Looks through many futures of a run, from one of its moments, and makes what it finds small.
//!
//! [`random`] draws some of them at random, with faults that strike at the worst moments, and [`odds`] says how often something
//! happens in them. [`guided`] looks for a run that breaks a property, and goes on from what led furthest. [`model_checking`] goes through every
//! order of events, up to a depth. [`shrink`] turns a run that breaks a property into the smallest one that does.
//!
//! The adversary of [`random`] and [`guided`] knows Raft. [`attack`] is one for any [`searchable`] cluster: [`own`] uses it for nodes that
//! a user has written in Rust, and [`protocol`] for those in JavaScript. [`story`] tries the protocol of a story.
//!
//! This room has no threads and no clock: its callers give it cores, show how far it is, and stop it.

pub mod searchable;
pub mod attack;
pub mod own;
pub mod protocol;
pub mod story;
pub mod random;
pub mod guided;
pub mod long_wait;
pub mod odds;
pub mod model_checking;
pub mod shrink;

pub use crate::compat::search::*;
