//! Passes each output of Raft to its handler. `dispatch_nop.rs` is the twin for a build without the switch.

use super::{Applier, Server};
use crate::node::Outbox;
use crate::protocols::kv::session::Command;
use crate::protocols::raft::Output;

impl Applier {
    #[inline]
    pub(super) fn dispatch_output(&mut self, output: Output<Command>, out: &mut impl Outbox<Server>) {
        match output {
            Output::Accepted { index, term } => self.wait_for_entry(index, term, out),
            Output::NotLeader { leader } => self.refuse_submitted(leader, out),
            Output::Apply { index, term, command } => self.apply(index, term, &command, out),
            Output::Members { index, .. } | Output::NoOp { index } => self.skip_entry(index, out),
            Output::Snapshot { index, data, .. } => self.install_snapshot(index, &data, out),
            Output::Read { read, .. } => self.finish_read(read, true, out),
            Output::ReadLost { read } => self.finish_read(read, false, out),
            // The server never sends this request: it installs snapshots at once, in their order.
            Output::CondInstall { .. } => {}
        }
    }
}
