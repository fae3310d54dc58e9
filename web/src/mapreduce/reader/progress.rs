//! How far the latest job has come. Unlike a frame, an answer costs the same for any number of tasks.

use crate::mapreduce::job::{self, Assignment, latest_job};
use crate::run::Run;
use serde::Serialize;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{Stage, Worker};
use tsify::Tsify;

/// The counts of a job's tasks.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct JobProgress {
    id: u32,
    #[tsify(type = "\"loading\" | \"map\" | \"reduce\" | \"done\" | \"failed\"")]
    phase: Stage,
    /// The number of inputs that are in the shared file system.
    loaded: u32,
    maps: u64,
    maps_done: u32,
    reduces: u64,
    reduces_done: u32,
    /// True if the job has failed, or its output has been compared with a sequential run.
    has_ended: bool,
}

/// A worker that makes an attempt at a task.
#[derive(Serialize, Tsify)]
pub(super) struct BusyWorker {
    id: NodeId,
    name: String,
    task: Assignment,
}

/// Returns none if the coordinator has no job or is down.
pub(super) fn of_job(run: &Run) -> Option<JobProgress> {
    let (world, monitor) = (run.timeline().world(), run.timeline().system());
    let view = latest_job(world, monitor.roster())?;
    Some(JobProgress {
        id: view.id.0,
        phase: job::phase(view),
        loaded: view.loaded,
        maps: view.maps.len(),
        maps_done: view.maps_completed,
        reduces: view.reduces.len(),
        reduces_done: view.reduces_completed,
        has_ended: view.stage == Stage::Failed || job::output_is_equal(view, monitor).is_some(),
    })
}

pub(super) fn busy_workers(run: &Run) -> Vec<BusyWorker> {
    let (world, roster) = (run.timeline().world(), run.timeline().system().roster());
    let busy = |id| {
        let task = job::worker(world.view(id)?.of::<Worker>()?).task?;
        Some(BusyWorker { id, name: roster.name(id), task })
    };
    roster.workers().filter_map(busy).collect()
}
