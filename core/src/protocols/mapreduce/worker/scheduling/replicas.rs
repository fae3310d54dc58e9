//! How a worker keeps replicas of splits, and from which replica its map reads (§3.4).

use super::{State, Worker, WorkerContent, WorkerFile};
use crate::node::{FileOp, Outbox};
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::locality::{Locality, Replicas};
use crate::protocols::mapreduce::{Bytes, File, FileName, FileOutcome, FileRequest, Note};
use alloc::rc::Rc;

impl Worker {
    /// Stores replicas in place of those of the previous job. A late message about an older job is ignored.
    pub(super) fn store_replicas(&mut self, replicas: Rc<Replicas>, out: &mut impl Outbox<Worker>) {
        let Some(paper) = self.paper.as_mut().filter(|paper| paper.replicas.job <= replicas.job) else {
            return;
        };
        paper.replicas = replicas.clone();
        out.write([FileOp::Put(WorkerFile::Replicas, WorkerContent::Replicas(replicas))].into());
    }

    pub(super) fn replica(&self, file: FileName) -> Option<&Bytes> {
        self.paper.as_ref()?.replicas.get(file)
    }

    /// Answers another worker's read; none if this worker has no replica of the file.
    pub(super) fn read_replica(&self, file: FileName, chunk: u32) -> Option<FileOutcome> {
        let (split, size) = (self.replica(file)?, self.config.chunk);
        Some(FileOutcome::Chunk {
            bytes: split.piece(chunk, size).unwrap_or_default(),
            of: split.pieces(size),
        })
    }

    /// Chooses the nearest replica that the map has not tried yet, or the store if none is left.
    pub(super) fn choose_replica(&mut self) {
        let (Some(racks), Some(paper), State::Attempting(attempt)) =
            (&self.config.paper, &self.paper, &mut self.state)
        else {
            return;
        };
        let (file, tried) = (attempt.assignment.input_file(0), attempt.read_from);
        let holders = racks.holders(file.file);
        let rank =
            |node| (racks.locality(self.config.id, node), holders.iter().position(|&holder| holder == node));
        let untried = holders.iter().copied().filter(|&holder| Some(rank(holder)) > tried.map(rank));
        let usable = untried.filter(|&holder| match rank(holder).0 {
            Locality::Local => paper.replicas.get(file).is_some(),
            _ => !paper.status.dead.contains(&holder),
        });
        attempt.read_from = usable.min_by_key(|&holder| rank(holder)).or(Some(self.config.store));
    }

    /// Continues a failed read at the next replica. Returns false if `request` did not go to a replica.
    pub(super) fn try_next_replica(&mut self, request: &FileRequest, out: &mut impl Outbox<Worker>) -> bool {
        let FileRequest::Read { file: file @ FileName { file: File::Split(_), .. }, chunk } = *request else {
            return false;
        };
        if self
            .state
            .attempt()
            .and_then(|attempt| attempt.read_from)
            .is_none_or(|from| from == self.config.store)
        {
            return false;
        }
        out.note(Note::ReplicaUnread);
        self.calls.cancel(&mut |rpc| matches!(rpc, Rpc::File(_, open) if open == request), &self.config, out);
        self.choose_replica();
        self.request_chunk(file, chunk, out);
        true
    }

    /// Stops waiting for a replica whose worker the coordinator has marked as failed.
    pub(super) fn leave_dead_replica(&mut self, out: &mut impl Outbox<Worker>) {
        let request = self.calls.open().find_map(|rpc| match rpc {
            Rpc::File(to, request) if self.paper.as_ref()?.status.dead.contains(to) => Some(request.clone()),
            _ => None,
        });
        if let Some(request) = request {
            self.try_next_replica(&request, out);
        }
    }
}
