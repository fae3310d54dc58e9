//! Looks through many futures of a run, from one of its moments, and makes what it finds small.
//!
//! [`futures`] draws some of them at random, with faults that strike at the worst moments, and [`odds`] says how often something
//! happens in them. [`hunt`] looks for a run that breaks a property, and goes on from what led furthest. [`orders`] goes through every
//! order of events, up to a depth. [`shrink`] turns a run that breaks a property into the smallest one that does.
//!
//! This module has no threads and no clock: its callers run it on their cores, show its progress, and stop it.

pub mod futures;
pub mod hunt;
pub mod long_wait;
pub mod odds;
pub mod orders;
pub mod shrink;
