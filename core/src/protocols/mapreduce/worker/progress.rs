//! The progress of a worker's attempt. It is not in the worker's view, because views are part of a run's
//! fingerprint.

use super::Worker;
use super::attempt::Stage;
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::job::{File, FileName, Phase};
use crate::protocols::mapreduce::message::{AttemptOutcome, Call, FileRequest};
use alloc::vec::Vec;

/// How far an attempt has come.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Progress {
    /// While it reads: the bytes that have arrived.
    pub bytes_read: u64,
    /// While a reduce reads: the maps for whose file a request is under way.
    pub requested: Vec<u32>,
    /// While a reduce reads: the maps whose file it will ask for when a request has been answered.
    pub queued: Vec<u32>,
    /// While a reduce reads: the maps that are not completed yet, as far as it knows.
    pub awaited: Vec<u32>,
    /// While it writes: the size of all its files once they are complete.
    pub bytes_to_write: u64,
    /// True if it reports that it could not read a map's output.
    pub has_given_up: bool,
}

impl Worker {
    /// Returns the progress of the attempt that this worker makes; none if it makes none.
    pub fn progress(&self) -> Option<Progress> {
        self.progress_in(Phase::Map).or_else(|| self.progress_in(Phase::Reduce))
    }

    /// Returns the progress of its attempt at a task of this phase.
    pub fn progress_in(&self, phase: Phase) -> Option<Progress> {
        let (state, calls) = self.slot(phase);
        let attempt = state.attempt().filter(|attempt| attempt.assignment.task.phase == phase)?;
        let mut progress = Progress::default();
        match &attempt.stage {
            // Each file that has not fully arrived has exactly one request, or is awaited.
            Stage::Reading(reading) => {
                progress.bytes_read = reading.bytes;
                progress.awaited.clone_from(&reading.awaited);
                progress.requested = calls.open().filter_map(map_read_by).collect();
                progress.queued = calls.queued().filter_map(map_read_by).collect();
            }
            Stage::Writing(writing) => {
                progress.bytes_to_write = writing.output.files.iter().map(|file| file.len).sum();
            }
            Stage::Reporting => {
                let is_unread =
                    |rpc| matches!(rpc, &Rpc::Report { ending: AttemptOutcome::Unread { .. }, .. });
                progress.has_given_up = calls.open().any(is_unread);
            }
            Stage::Working { .. } | Stage::Renaming(_) => {}
        }
        Some(progress)
    }

    /// Returns the file that this worker's open request `call` reads. The answer to a request does not name
    /// its file.
    pub fn file_read_by(&self, call: Call) -> Option<FileName> {
        let (_, reduce_calls) = self.slot(Phase::Reduce);
        match self.calls.get(call).or_else(|| reduce_calls.get(call))? {
            Rpc::File(_, FileRequest::Read { file, .. }) => Some(*file),
            _ => None,
        }
    }
}

/// Returns the map whose output a request reads, if it reads one.
pub(super) fn map_read_by(rpc: &Rpc) -> Option<u32> {
    let Rpc::File(_, FileRequest::Read { file: name, .. }) = rpc else { return None };
    let File::Intermediate { map, .. } = name.file else { return None };
    Some(map)
}
