//! Tests of the streams of concurrent loads.
//!
//! A server keeps waiting streams apart from other clients, so it has a second path for each request. The
//! server's tests are therefore compiled a second time here, with a harness in which `C1` and `C2` are two
//! streams of one client.

#![expect(clippy::duplicate_mod)]

mod harness {
    pub(super) use super::super::harness::*;
    use crate::protocols::kv::Session;

    const CLIENT: Session = Session::new(super::super::harness::C1, 1);
    pub(super) const C1: Session = Session { stream: 1, ..CLIENT };
    pub(super) const C2: Session = Session { stream: 2, ..CLIENT };
}

#[path = "../server.rs"]
mod server;
#[path = "../reads.rs"]
mod reads;
#[path = "../snapshots.rs"]
mod snapshots;
mod clerk;
