//! How a reduce task fetches while maps still run (§3.2, §5.3). It keeps the files that it has, also if their map runs again (§3.3).

use super::attempt::{Attempt, Stage};
use super::progress::map_read_by;
use super::{State, Worker};
use crate::node::Outbox;
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::message::JobStatus;
use alloc::rc::Rc;
use core::cmp::Ordering;

impl Worker {
    pub(super) fn receive_status(&mut self, status: Rc<JobStatus>, out: &mut impl Outbox<Worker>) {
        let Some(paper) = &mut self.paper else { return };
        if (status.job, status.version) >= (paper.status.job, paper.status.version) {
            paper.status = status;
            self.follow_map_outputs(out);
        }
    }

    /// Brings a fetching reduce task up to the latest status: it stops reading lost output, and asks for new output.
    pub(super) fn follow_map_outputs(&mut self, out: &mut impl Outbox<Worker>) {
        let (Some(paper), State::Attempting(Attempt { assignment, stage: Stage::Reading(reading), .. })) =
            (&self.paper, &mut self.state)
        else {
            return;
        };
        let sources = match paper.status.job.cmp(&assignment.job) {
            Ordering::Less => return,
            Ordering::Equal => &paper.status.sources,
            Ordering::Greater => return self.abandon_attempt(out),
        };
        let mut has_moved = |rpc: &Rpc| {
            let moved = map_read_by(rpc)
                .filter(|&map| sources.get(map as usize) != assignment.sources.get(map as usize));
            moved.inspect(|&map| reading.await_again(map)).is_some()
        };
        self.calls.cancel(&mut has_moved, &self.config, out);
        assignment.sources = sources.clone();
        let assignment = assignment.clone();
        for map in core::mem::take(&mut reading.awaited) {
            self.request_chunk(assignment.input_file(map), 0, out);
        }
    }

    /// Handles the answer that no job runs. A reduce task that still fetches would wait for its maps for ever.
    pub(super) fn forget_job(&mut self, out: &mut impl Outbox<Worker>) {
        let Some(paper) = &mut self.paper else { return };
        paper.status = Rc::default();
        self.enter_slot(true);
        if let State::Attempting(Attempt { stage: Stage::Reading(_), .. }) = self.state {
            self.abandon_attempt(out);
        }
    }
}
