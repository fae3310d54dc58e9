//! Finds the crashes of workers that leave no task unfinished. A goal that counts timeouts of tasks is not
//! brought nearer by them, and the user cannot see that: a worker shows its task until the coordinator has
//! confirmed its report.

use super::stage::Stage;
use crate::cluster::member::View;
use crate::cluster::roster::{coordinator, in_charge};
use crate::node::NodeId;
use crate::protocols::mapreduce::{Activity, Task, TaskId, TaskState};
use crate::sim::Status;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Watches a run step by step.
#[derive(Clone, Default)]
pub(super) struct HarmlessCrashes {
    /// The running workers that had no unfinished task at the last look, each with the task that it was
    /// reporting.
    unburdened: Vec<(NodeId, Option<TaskId>)>,
    /// A sentence for each harmless crash so far.
    pub(super) sentences: Vec<String>,
}

impl HarmlessCrashes {
    /// Records the harmless crashes since the last call. Call it after every step.
    pub(super) fn look(&mut self, stage: &Stage) {
        let (world, roster) = (stage.timeline.world(), stage.timeline.subject().roster());
        for (worker, reported) in self.unburdened.drain(..) {
            if world.status(worker) == Status::Down {
                let name = roster.name(worker);
                let why = reported
                    .map_or("had no task".into(), |task| format!("had already reported {task} as done"));
                self.sentences.push(format!("The crash of {name} did not count, because {name} {why}."));
            }
        }
        let job = in_charge(world, roster).and_then(|node| coordinator(world, node)?.job.as_ref());
        // The coordinator also waits for a task whose assignment is still on its way to the worker.
        let is_awaited = |worker| {
            let runs =
                |task: &Task| matches!(task.state, TaskState::InProgress { run, .. } if run.worker == worker);
            job.is_some_and(|job| job.maps.iter().chain(job.reduces.iter()).any(|(_, task)| runs(task)))
        };
        for worker in roster.workers() {
            let Some(View::Worker(view)) = world.view(worker) else { continue };
            match &view.attempt {
                Some(attempt) if view.doing == Activity::Reporting => {
                    self.unburdened.push((worker, Some(attempt.task)))
                }
                None if !is_awaited(worker) => self.unburdened.push((worker, None)),
                _ => {}
            }
        }
    }
}
