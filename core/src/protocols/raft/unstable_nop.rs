//! The twin of `unstable.rs` for a build without the unstable flag: all of them are off.

use super::host::{Config, Timer};
use super::log::{Command, Entry, Index, Term};
use super::node::Raft;
use crate::node::Outbox;

impl Config {
    pub(super) fn no_op_entry<C>(&self, _: Term) -> Option<Entry<C>> {
        None
    }

    pub(super) fn batches(&self) -> bool {
        false
    }

    pub(crate) fn writes_in_parallel(&self) -> bool {
        false
    }

    pub(super) fn pipelines(&self) -> bool {
        true
    }

    pub(super) fn replication_budget(&self) -> Option<u64> {
        None
    }

    pub(super) fn replication_window(&self) -> Option<u64> {
        None
    }

    pub(super) fn protects_snapshots(&self) -> bool {
        false
    }

    pub(super) fn starts_as_leader(&self) -> bool {
        false
    }

    pub(super) fn initial_commit_index(&self) -> Index {
        0
    }

    pub(super) fn update_newer_settings(&mut self, _: &Config) {}
}

impl Timer {
    pub(super) fn reports_write(self) -> bool {
        false
    }
}

impl<C: Command> Raft<C> {
    pub(super) fn set_write_timer(_: &mut impl Outbox<Self>) {}
}
