//! Locality (§3.4): the coordinator puts replicas of the splits on the workers, and gives each worker the map whose input is nearest.

use super::Coordinator;
use super::task_table::TaskTable;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::locality::{Locality, Racks, Replicas};
use crate::protocols::mapreduce::{File, Message, Note, Phase, Rule, Stage, TaskId, chain};
use alloc::vec::Vec;

impl Coordinator {
    /// Sends each worker its replicas of a new job's splits. A lost message is not repeated, because it only costs locality.
    pub(super) fn place_replicas(&self, out: &mut impl Outbox<Coordinator>) {
        let (Some(job), Some(racks)) = (&self.job, &self.config.paper) else { return };
        for worker in racks.workers() {
            let mut splits = Vec::new();
            for (split, input) in (0..).zip(job.view.job.spec().inputs.iter()) {
                if let Some(text) = &input.text
                    && racks.holders(File::Split(split)).contains(&worker)
                {
                    splits.push((split, text.clone()));
                }
            }
            out.send(worker, Message::Replicas(Replicas { job: job.view.id, splits }.into()));
        }
    }

    /// Returns the idle map whose input is nearest to a worker, or a map to back up if none is idle. A map is left to a free worker that
    /// has its split, because that worker is about to ask.
    pub(super) fn choose_map(&self, job: &TaskTable, at: Time, worker: NodeId) -> Option<TaskId> {
        let racks = self.config.paper.as_ref().filter(|_| job.view.stage > Stage::Loading)?;
        let mut idle =
            job.idle.iter().map(|(&task, ())| task).take_while(|task| task.phase == Phase::Map).peekable();
        if idle.peek().is_none() {
            return job.next_backup_task(worker, Some(Phase::Map), at, &self.config);
        }
        let mut nearest = None;
        for task in idle {
            let (locality, holders) = self.locate(job, racks, task, worker);
            if locality == Locality::Local || !self.config.rules.has(Rule::MapsNearInput) {
                return Some(task);
            }
            if nearest.is_none_or(|(known, _)| locality < known)
                && !holders.iter().any(|&holder| self.is_waiting_for_map(at, holder))
            {
                nearest = Some((locality, task));
            }
        }
        nearest.map(|(_, task)| task)
    }

    pub(super) fn note_locality(&self, worker: NodeId, map: TaskId, out: &mut impl Outbox<Coordinator>) {
        let (Some(job), Some(racks)) = (&self.job, &self.config.paper) else { return };
        out.note(match self.locate(job, racks, map, worker).0 {
            Locality::Local => Note::MapLocal,
            Locality::Rack => Note::MapInRack,
            Locality::Remote => Note::MapRemote,
        });
    }

    /// Returns how near a map's input is to a worker, and the living workers that have it.
    fn locate(&self, job: &TaskTable, racks: &Racks, map: TaskId, worker: NodeId) -> (Locality, Vec<NodeId>) {
        let mut holders = racks.holders(chain::split(&job.view.job.spec().app, job.view.id, map.number).file);
        holders.retain(|holder| !self.pings.dead.contains(holder));
        let nearest = holders.iter().map(|&holder| racks.locality(worker, holder)).min();
        (nearest.unwrap_or(Locality::Remote), holders)
    }
}
