//! The function of the store that serves each kind of request. A build without the switch for newer settings
//! has one kind less, and `dispatch_nop.rs` in place of this file.

use super::Store;
use crate::node::Outbox;
use crate::protocols::mapreduce::job::File;
use crate::protocols::mapreduce::message::{FileOutcome, FileRequest};

impl Store {
    /// Executes one file request, and returns the outcome for the reply.
    pub(super) fn serve(&mut self, request: FileRequest, out: &mut impl Outbox<Store>) -> FileOutcome {
        match request {
            FileRequest::Create { files, truncate } => self.create(&files, truncate, out),
            FileRequest::Append { file, chunk, bytes } => self.append(file, chunk, bytes, out),
            FileRequest::Read { file, chunk } => self.read(file, chunk, out),
            FileRequest::Rename { moves } => self.rename(&moves, out),
            FileRequest::RemoveTemporary { job } => {
                self.remove_files_of_kind(job, File::FIRST_TEMPORARY, out)
            }
            FileRequest::RemoveIntermediate { job } => {
                self.remove_files_of_kind(job, File::Intermediate { map: 0, reduce: 0 }, out)
            }
        }
    }
}
