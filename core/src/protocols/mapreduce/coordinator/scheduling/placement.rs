//! Locality (§3.4): the coordinator puts replicas of the splits on the workers, and gives each worker the map
//! whose input is nearest.

use super::Coordinator;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::coordinator::task_table::TaskTable;
use crate::protocols::mapreduce::locality::{Locality, Racks, Replicas};
use crate::protocols::mapreduce::{File, Message, Note, Phase, Rule, Stage, TaskId, chain};
use alloc::vec::Vec;

impl Coordinator {
    /// Sends each worker its replicas of a new job's splits. A lost message is not repeated, because it only
    /// costs locality.
    pub(in crate::protocols::mapreduce::coordinator) fn place_replicas(
        &self,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let Some(racks) = &self.config.paper else { return };
        let Some(job) = &self.job else { return };

        for worker in racks.workers() {
            let mut splits = Vec::new();
            for (split, input) in (0..).zip(job.view.job.spec().inputs.iter()) {
                if let Some(text) = &input.text
                    && racks.holders(File::Split(split)).contains(&worker)
                {
                    splits.push((split, text.clone()));
                }
            }

            let replicas = Replicas { job: job.view.id, splits };
            out.send(worker, Message::Replicas(replicas.into()));
        }
    }

    /// Returns the idle map whose input is nearest to a worker, or a map to back up if none is idle.
    pub(in crate::protocols::mapreduce::coordinator) fn choose_nearest_map(
        &self,
        job: &TaskTable,
        at: Time,
        worker: NodeId,
    ) -> Option<TaskId> {
        let racks = self.config.paper.as_ref()?;
        if job.view.stage == Stage::Loading {
            return None;
        }

        let idle_tasks = job.idle.iter().map(|(&task, ())| task);
        let mut idle_maps = idle_tasks.take_while(|task| task.phase == Phase::Map).peekable();
        if idle_maps.peek().is_none() {
            return job.next_backup_task(worker, Some(Phase::Map), at, &self.config);
        }

        let mut nearest = None;
        for map in idle_maps {
            let holders = self.living_holders(job, racks, map);
            let locality = best_locality(racks, worker, &holders);
            if locality == Locality::Local || !self.obeys(Rule::MapsNearInput) {
                return Some(map);
            }

            // A map is left to a waiting worker that has its split, because that worker is about to ask.
            let is_nearer = nearest.is_none_or(|(best, _)| locality < best);
            if is_nearer && !holders.iter().any(|&holder| self.is_waiting_for_map(at, holder)) {
                nearest = Some((locality, map));
            }
        }
        nearest.map(|(_, map)| map)
    }

    /// Notes how near the input of a map is to the worker that has just got it.
    pub(super) fn note_locality(&self, worker: NodeId, map: TaskId, out: &mut impl Outbox<Coordinator>) {
        let Some(racks) = &self.config.paper else { return };
        let Some(job) = &self.job else { return };

        let holders = self.living_holders(job, racks, map);
        let note = match best_locality(racks, worker, &holders) {
            Locality::Local => Note::MapLocal,
            Locality::Rack => Note::MapInRack,
            Locality::Remote => Note::MapRemote,
        };
        out.note(note);
    }

    /// Returns the workers that have a replica of a map's input, and are not marked as failed.
    fn living_holders(&self, job: &TaskTable, racks: &Racks, map: TaskId) -> Vec<NodeId> {
        let input = chain::split(&job.view.job.spec().app, job.view.id, map.number);
        let mut holders = racks.holders(input.file);
        holders.retain(|&holder| !self.scheduling.pings.is_dead(holder));
        holders
    }
}

/// Returns how near the nearest of `holders` is to a worker. Without holders, the worker reads from the
/// store.
fn best_locality(racks: &Racks, worker: NodeId, holders: &[NodeId]) -> Locality {
    let localities = holders.iter().map(|&holder| racks.locality(worker, holder));
    localities.min().unwrap_or(Locality::Remote)
}
