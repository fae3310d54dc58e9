//! How a reduce task fetches while maps still run (§3.2, §5.3). It keeps the files that it has, also if their
//! map runs again (§3.3).

use super::{State, Worker};
use crate::node::Outbox;
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::worker::attempt::{Attempt, Reading, Stage};
use crate::protocols::mapreduce::worker::progress::map_read_by;
use crate::protocols::mapreduce::{Note, Phase};
use alloc::rc::Rc;
use core::cmp::Ordering;

impl Worker {
    /// Follows a status from the coordinator, unless a newer status has overtaken it.
    pub(super) fn receive_status(&mut self, status: Rc<JobStatus>, out: &mut impl Outbox<Worker>) {
        let Some(scheduling) = &mut self.scheduling else { return };

        let known = &scheduling.status;
        if (status.job, status.version) >= (known.job, known.version) {
            scheduling.status = status;
            self.follow_map_outputs(out);
        }
    }

    /// Brings a fetching reduce task up to the latest status: it stops reading lost output, and asks for new
    /// output.
    pub(super) fn follow_map_outputs(&mut self, out: &mut impl Outbox<Worker>) {
        let Some(scheduling) = &self.scheduling else { return };
        let State::Attempting(Attempt { assignment, stage: Stage::Reading(reading), .. }) = &mut self.state
        else {
            return;
        };
        let sources = match scheduling.status.job.cmp(&assignment.job) {
            Ordering::Less => return,
            Ordering::Equal => &scheduling.status.sources,
            // A newer job runs, so the maps of this one will never be completed.
            Ordering::Greater => return self.abandon_attempt(out),
        };

        // A read is cancelled if the output of its map is lost, or now comes from another attempt.
        let mut drop_if_moved = |rpc: &Rpc| {
            let Some(map) = map_read_by(rpc) else { return false };
            let has_moved = sources.get(map as usize) != assignment.sources.get(map as usize);
            if has_moved {
                reading.await_again(map);
            }
            has_moved
        };
        self.calls.cancel(&mut drop_if_moved, &self.config, out);
        assignment.sources = sources.clone();

        // `request_chunk` puts a map back among the awaited ones if it is still not completed.
        let awaited = core::mem::take(&mut reading.awaited);
        let assignment = assignment.clone();
        for map in awaited {
            self.request_chunk(assignment.input_file(map), 0, out);
        }
    }

    /// Handles the answer that no job runs. A reduce task that still fetches would wait for its maps for
    /// ever.
    pub(in crate::protocols::mapreduce::worker) fn forget_job(&mut self, out: &mut impl Outbox<Worker>) {
        let Some(scheduling) = &mut self.scheduling else { return };
        scheduling.status = Rc::default();

        self.enter_slot(Phase::Reduce);
        if let State::Attempting(Attempt { stage: Stage::Reading(_), .. }) = self.state {
            self.abandon_attempt(out);
        }
    }
}

/// Leaves a note if all files that a reduce task still lacks belong to maps that are not completed.
pub(in crate::protocols::mapreduce::worker) fn note_if_awaiting_maps(
    reading: &Reading,
    out: &mut impl Outbox<Worker>,
) {
    if reading.unfinished as usize == reading.awaited.len() {
        out.note(Note::AwaitsMaps);
    }
}

impl Reading {
    /// Drops what has arrived of a map's file, and waits for that map again. Chunks of two attempts must not
    /// be mixed.
    fn await_again(&mut self, map: u32) {
        let chunks = self.chunks.clone();
        for (key, bytes) in chunks.range((map, 0)..=(map, u32::MAX)) {
            self.bytes -= bytes.len();
            self.chunks.remove(key);
        }
        self.awaited.push(map);
    }
}
