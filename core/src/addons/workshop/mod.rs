//! The protocol workshop: protocols that users write in JavaScript, and their checkers.
//!
//! [`scripted`] runs such a protocol as nodes of the simulated world. [`checker`] checks the properties that
//! it declares, and [`breaches`] records the steps in which a run broke its assumptions.

pub mod scripted;
pub mod checker;
pub mod breaches;
