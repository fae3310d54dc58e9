//! The boundary to JavaScript: values, errors and files that cross it, and the host's clock, memory and
//! console.

pub mod convert;
pub(crate) mod names_and_times;
pub(crate) mod action;
pub mod error;
pub mod files;
pub mod clock;
mod boundary;
mod memory;
mod trap;
