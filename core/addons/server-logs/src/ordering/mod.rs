//! Sorts the facts into parts, and puts those of each part into one order.

mod timed;
mod chronology;
mod stream;
mod corrections;
mod messages;
mod clocks;
mod false_leaders;
mod order;
pub(crate) mod parts;
