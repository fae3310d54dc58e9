//! The code of Raft that reads the settings that exist only under the unstable flag, or makes their values. The
//! other modules call it without a gate. Without the unstable flag, `unstable_nop.rs` takes its place.

use super::host::{Config, Timer};
use super::log::{Command, Content, Entry, Index, Term};
use super::node::Raft;
use crate::base::time::Span;
use crate::node::Outbox;

impl Config {
    /// Returns the no-op entry that a new leader of `term` appends; none if the setting `no_op` is off.
    pub(super) fn no_op_entry<C>(&self, term: Term) -> Option<Entry<C>> {
        self.no_op.then_some(Entry { term, content: Content::NoOp })
    }

    /// Returns the setting `batching`.
    pub(super) fn batches(&self) -> bool {
        self.batching
    }

    /// Returns the setting `parallel_write`.
    pub(crate) fn writes_in_parallel(&self) -> bool {
        self.parallel_write
    }

    /// Returns the setting `pipelining`.
    pub(super) fn pipelines(&self) -> bool {
        self.pipelining
    }

    /// Returns the setting `replication_budget`.
    pub(super) fn replication_budget(&self) -> Option<u64> {
        self.replication_budget
    }

    /// Returns the setting `replication_window`.
    pub(super) fn replication_window(&self) -> Option<u64> {
        self.replication_window
    }

    /// Returns the setting `protects_snapshots`.
    pub(super) fn protects_snapshots(&self) -> bool {
        self.protects_snapshots
    }

    /// Returns true if the server is the leader of a simulation that starts from a given state.
    pub(super) fn starts_as_leader(&self) -> bool {
        self.boots_as_leader
    }

    /// Returns the server's commit index in a simulation that starts from a given state, and otherwise 0.
    pub(super) fn initial_commit_index(&self) -> Index {
        self.boots_with_commit
    }

    /// Copies those of the newer settings that may change while the server runs.
    pub(super) fn update_newer_settings(&mut self, new: &Config) {
        self.no_op = new.no_op;
        self.pipelining = new.pipelining;
    }
}

impl Timer {
    /// Returns true for the timer that reports the end of a write.
    pub(super) fn reports_write(self) -> bool {
        self == Timer::Saved
    }
}

impl<C: Command> Raft<C> {
    /// Sets the timer that runs out when all earlier writes are durable.
    pub(super) fn set_write_timer(out: &mut impl Outbox<Self>) {
        out.set_timer(Timer::Saved, (Span::ZERO, Span::ZERO));
    }
}
