//! How a worker keeps replicas of splits, and from which replica its map reads (§3.4).

use super::{State, Worker, WorkerContent, WorkerFile};
use crate::node::{FileOp, NodeId, Outbox};
use crate::protocols::mapreduce::calls::Rpc;
use crate::protocols::mapreduce::locality::{Locality, Replicas};
use crate::protocols::mapreduce::{Bytes, File, FileName, FileOutcome, FileRequest, Note};
use alloc::rc::Rc;

impl Worker {
    /// Stores replicas in place of those of the previous job. A late message about an older job is ignored.
    pub(super) fn store_replicas(&mut self, replicas: Rc<Replicas>, out: &mut impl Outbox<Worker>) {
        let Some(scheduling) = &mut self.scheduling else { return };
        if replicas.job < scheduling.replicas.job {
            return;
        }

        scheduling.replicas = replicas.clone();
        out.write([FileOp::Put(WorkerFile::Replicas, WorkerContent::Replicas(replicas))].into());
    }

    /// Returns the contents of a split, if this worker has a replica of it.
    pub(in crate::protocols::mapreduce::worker) fn local_replica(&self, file: FileName) -> Option<&Bytes> {
        self.scheduling.as_ref()?.replicas.get(file)
    }

    /// Answers another worker's read; none if this worker has no replica of the file.
    pub(super) fn read_replica(&self, file: FileName, chunk: u32) -> Option<FileOutcome> {
        let split = self.local_replica(file)?;
        let chunk_size = self.config.chunk;
        let bytes = split.piece(chunk, chunk_size).unwrap_or_default();
        Some(FileOutcome::Chunk { bytes, of: split.pieces(chunk_size) })
    }

    /// Chooses the nearest replica that the map has not tried yet, or the store if none is left.
    pub(super) fn choose_replica(&mut self) {
        let Some(racks) = &self.config.paper else { return };
        let Some(scheduling) = &self.scheduling else { return };
        let State::Attempting(attempt) = &mut self.state else { return };

        let split = attempt.assignment.input_file(0);
        let holders = racks.holders(split.file);

        // Replicas are tried in the order of their ranks: by distance, and then in the order of `holders`.
        let locality = |node: NodeId| racks.locality(self.config.id, node);
        let position = |node: NodeId| holders.iter().position(|&holder| holder == node);
        let rank = |node: NodeId| (locality(node), position(node));
        let last_tried = attempt.read_from.map(rank);

        let is_untried = |holder: NodeId| Some(rank(holder)) > last_tried;
        let is_usable = |holder: NodeId| match locality(holder) {
            Locality::Local => scheduling.replicas.get(split).is_some(),
            Locality::Rack | Locality::Remote => !scheduling.status.dead.contains(&holder),
        };
        let candidates = holders.iter().copied().filter(|&holder| is_untried(holder) && is_usable(holder));
        let nearest = candidates.min_by_key(|&holder| rank(holder));

        attempt.read_from = Some(nearest.unwrap_or(self.config.store));
    }

    /// Continues a failed read at the next replica. Returns false if `request` did not go to a replica.
    pub(in crate::protocols::mapreduce::worker) fn try_next_replica(
        &mut self,
        request: &FileRequest,
        out: &mut impl Outbox<Worker>,
    ) -> bool {
        let FileRequest::Read { file, chunk } = *request else { return false };
        let read_from = self.state.attempt().and_then(|attempt| attempt.read_from);
        let reads_from_worker = read_from.is_some_and(|node| node != self.config.store);
        if !matches!(file.file, File::Split(_)) || !reads_from_worker {
            return false;
        }

        out.note(Note::ReplicaUnread);
        let mut is_failed_read = |rpc: &Rpc| matches!(rpc, Rpc::File(_, open) if open == request);
        self.calls.cancel(&mut is_failed_read, &self.config, out);

        self.choose_replica();
        self.request_chunk(file, chunk, out);
        true
    }

    /// Stops waiting for a replica whose worker the coordinator has marked as failed.
    pub(super) fn leave_dead_replica(&mut self, out: &mut impl Outbox<Worker>) {
        let Some(scheduling) = &self.scheduling else { return };

        let request_to_dead_worker = self.calls.open().find_map(|rpc| match rpc {
            Rpc::File(to, request) if scheduling.status.dead.contains(to) => Some(request.clone()),
            _ => None,
        });
        if let Some(request) = request_to_dead_worker {
            self.try_next_replica(&request, out);
        }
    }
}
