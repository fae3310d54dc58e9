//! The records from which the page draws the key/value service. No verdict of a checker depends on them.
//!
//! [`events`] reads from a step what happened to the clients' operations. [`replicas`] remembers what each
//! server did with its entries, and where its snapshot came from. [`linearization`] puts the operations into
//! one order, and `refutation` looks for another order if an answer does not fit that one.

pub mod events;
pub mod replicas;
pub mod linearization;
mod refutation;
