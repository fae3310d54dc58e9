//! The progress of a worker's attempt. It is not in the worker's view, because views are part of a run's fingerprint.

use super::attempt::Stage;
use super::{State, Worker};
use crate::protocols::mapreduce::calls::Question;
use crate::protocols::mapreduce::job::{File, FileName};
use crate::protocols::mapreduce::message::{Call, Ending, FileRequest};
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
    /// While it writes: the size of all its files once they are complete.
    pub bytes_to_write: u64,
    /// True if it reports that it could not read a map's output.
    pub has_given_up: bool,
}

impl Worker {
    /// Returns the progress of the attempt that this worker makes; none if it makes none.
    pub fn progress(&self) -> Option<Progress> {
        let State::Attempting(attempt) = &self.state else { return None };
        let mut progress = Progress::default();
        match &attempt.stage {
            // Each file that has not fully arrived has exactly one request.
            Stage::Reading(reading) => {
                progress.bytes_read = reading.bytes;
                progress.requested = self.calls.open().filter_map(map_read_by).collect();
                progress.queued = self.calls.waiting().filter_map(map_read_by).collect();
            }
            Stage::Writing(writing) => {
                progress.bytes_to_write = writing.output.files.iter().map(|file| file.len).sum();
            }
            Stage::Reporting => {
                let is_unread =
                    |question| matches!(question, &Question::Report { ending: Ending::Unread { .. }, .. });
                progress.has_given_up = self.calls.open().any(is_unread);
            }
            Stage::Working { .. } | Stage::Renaming(_) => {}
        }
        Some(progress)
    }

    /// Returns the file that this worker's open request `call` reads. The answer to a request does not name its file.
    pub fn file_read_by(&self, call: Call) -> Option<FileName> {
        match self.calls.question(call)? {
            Question::File(_, FileRequest::Read { file, .. }) => Some(*file),
            _ => None,
        }
    }
}

/// Returns the map whose output a request reads, if it reads one.
fn map_read_by(question: &Question) -> Option<u32> {
    match question {
        Question::File(
            _,
            FileRequest::Read { file: FileName { file: File::Intermediate { map, .. }, .. }, .. },
        ) => Some(*map),
        _ => None,
    }
}
