//! Add-ons: tools that build on the engine, beside MapReduce, Raft and the key/value service.
//!
//! - [`go`] runs a user's Raft or key/value service, written in Go for MIT's labs, as servers of a cluster.
//! - [`histories`] reads and writes the history files of other systems, for the checker of linearizability.
//! - [`workshop`] runs and checks protocols that users write in JavaScript.

#[doc(hidden)]
pub mod go;
pub mod histories;
#[doc(hidden)]
pub mod workshop;
