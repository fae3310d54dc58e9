//! The no-op entry of a new leader (§8; dissertation §6.4).
//!
//! A leader counts replicas only for entries of its own term (§5.4.2). Without this entry, the older entries
//! and all reads wait until a client sends a command.

use crate::node::Outbox;
use crate::protocols::raft::log::{Command, Content, Entry};
use crate::protocols::raft::node::Raft;

impl<C: Command> Raft<C> {
    /// Appends and saves a no-op entry if the setting `no_op` is on. The first heartbeat carries it.
    pub(in crate::protocols::raft) fn append_no_op(&mut self, out: &mut impl Outbox<Self>) {
        if self.config.no_op {
            let entry = Entry { term: self.persistent.current_term, content: Content::NoOp };
            self.persistent.log.push(entry);
            self.persist_entries(out);
        }
    }
}
