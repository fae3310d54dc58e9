//! A guest that is a whole key/value service: a server runs the user's server with its Raft inside, and a
//! client runs the user's `Clerk`.
//!
//! The server's Raft delivers its commands to the user's own code, so the engine sees no deliveries. Only the
//! clients' answers are checked.

use super::WasmGuest;
use super::record::{Record, encode, event, report};
use crate::base::bytes::Bytes;
use crate::base::time::Time;
use crate::node::Outbox;
use crate::protocols::raft::log::{Command, Term};
use crate::protocols::raft::node::Raft;
use crate::protocols::raft::snapshot::Snapshot;
use crate::protocols::raft::view::View;
use alloc::rc::Rc;
use alloc::string::String;

/// A method of the user's `Clerk`. The numbers are those that the Go side knows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Method {
    Get = 0,
    Put = 1,
    Append = 2,
}

/// A call of the user's `Clerk`.
pub(super) struct ClerkCall<'a> {
    pub(super) method: Method,
    pub(super) key: &'a str,
    pub(super) value: &'a str,
    /// The version that a put names; 0 where keys have none.
    pub(super) version: u64,
}

/// What a method of the user's `Clerk` has returned.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum ClerkResult {
    /// `OK`, with the value and the version that a get has read.
    Ok(String, u64),
    NoKey,
    /// `ErrVersion`.
    OtherVersion,
    Maybe,
}

/// An upper bound on the number of a cluster's clients.
const MAX_CLIENTS: u64 = 32;

impl<C: Command> WasmGuest<C> {
    /// Returns the event that boots a server of the service from its saved state.
    pub(super) fn boot_event_of_service(&mut self) -> Bytes {
        // Only a snapshot of our own service begins with its index, so what `boot` has read there is dropped.
        self.view = View::default();
        self.update_view_of_snapshot();

        let state = self.saved.state.as_slice();
        let snapshot = self.saved.snapshot.as_slice();
        // As in MIT's labs, -1 tells the server to take no snapshots.
        let limit = self.options.max_raft_state.map_or(-1, u64::cast_signed).to_le_bytes();
        let numbers = [self.id.0.into(), self.peers.len() as i64, state.len() as i64];
        encode(event::BOOT_SERVICE, numbers, &[&limit, state, snapshot])
    }

    /// Puts the snapshot that the service has saved into the view. Its bytes are the user's own, so it is
    /// taken to end where the log begins.
    pub(super) fn update_view_of_snapshot(&mut self) {
        let index = self.view.log.base_index();
        let data = self.saved.snapshot.clone();
        let snapshot = Snapshot { index, term: Term(0), chain: 0, members: None, data };
        self.view.snapshot = Some(snapshot).filter(|snapshot| !snapshot.data.is_empty()).map(Rc::new);
    }

    /// Calls a method of the user's `Clerk`, and starts its process first if this is the client's first call
    /// since it booted. `boots` counts the client's boots from 1.
    pub(super) fn ask(&mut self, at: Time, boots: u64, call: &ClerkCall<'_>, out: &mut impl Outbox<Raft<C>>) {
        if self.process.events.is_empty() {
            self.start_process(at);
            // In MIT's tests all clerks share a process, so a counter in a global variable gives each its own
            // id. To keep that true, the guest first makes a number of unused clerks that is different for
            // each client and boot.
            let client = u64::from(self.id.0) - self.peers.len() as u64;
            let unused = client + MAX_CLIENTS * boots.saturating_sub(1);
            let boot = encode(event::BOOT_CLERK, [unused as i64, self.peers.len() as i64, 0], &[]);
            self.feed(at, boot, out);
        }
        let numbers = [call.method as i64, call.version.cast_signed(), call.key.len() as i64];
        self.feed(at, encode(event::ASK, numbers, &[call.key.as_bytes(), call.value.as_bytes()]), out);
    }
}

impl ClerkResult {
    /// Reads the record in which the guest says what its `Clerk` has returned; none for any other record.
    pub(super) fn of(record: &Record) -> Option<ClerkResult> {
        (record.op == report::RETURNED).then(|| match record.a {
            0 => ClerkResult::Ok(record.data.text().into_owned(), record.b.cast_unsigned()),
            1 => ClerkResult::NoKey,
            2 => ClerkResult::OtherVersion,
            _ => ClerkResult::Maybe,
        })
    }
}
