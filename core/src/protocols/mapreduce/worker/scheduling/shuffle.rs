//! How a reduce task fetches while maps still run (§3.2, §5.3). It keeps the files that it has, also if their
//! map runs again (§3.3).

use super::{State, Worker};
use crate::node::Outbox;
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::worker::attempt::{Attempt, Reading, Stage};
use crate::protocols::mapreduce::worker::progress::map_read_by;
use crate::protocols::mapreduce::{Note, Phase, Rule};
use alloc::rc::Rc;
use alloc::vec::Vec;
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

        let due = match self.config.rules.obeys(Rule::ReduceAfterAllMaps) {
            true => reading.take_completed(&scheduling.status),
            false => core::mem::take(&mut reading.awaited),
        };
        let assignment = assignment.clone();
        for map in due {
            self.request_chunk(assignment.input_file(map), 0, out);
        }
    }

    /// Returns the version of the latest status if the reduce task has too many sources for a fingerprint.
    pub(in crate::protocols::mapreduce::worker) fn version_of_long_sources(&self) -> Option<u32> {
        let scheduling = self.scheduling.as_ref()?;
        let maps = scheduling.other_state.attempt()?.assignment.maps;
        (maps > self.config.max_hashed_sources).then_some(scheduling.status.version)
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
    /// Removes the awaited maps that are completed, and returns them.
    fn take_completed(&mut self, status: &JobStatus) -> Vec<u32> {
        // Maps are completed roughly in order, so only the first few of a sorted list need a look.
        let end = match self.has_awaited_again {
            true => self.awaited.len(),
            false => self.awaited.partition_point(|&map| map < status.sources_end),
        };
        let is_completed = |map: &mut u32| matches!(status.sources.get(*map as usize), Some(Some(_)));
        self.awaited.extract_if(..end, is_completed).collect()
    }

    /// Drops what has arrived of a map's file, and waits for that map again. Chunks of two attempts must not
    /// be mixed.
    fn await_again(&mut self, map: u32) {
        let chunks = self.chunks.clone();
        for (key, bytes) in chunks.range((map, 0)..=(map, u32::MAX)) {
            self.bytes -= bytes.len();
            self.chunks.remove(key);
        }
        self.awaited.push(map);
        self.has_awaited_again = true;
    }
}
