//! What each move of a job promises by its name, judged from the steps of the move.

use splitbrain::cluster::act::TaskStage;
use splitbrain::cluster::nodes::{self, View};
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::cluster::{Act, AnyNode, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{Activity, Message, Note, TaskId};
use splitbrain::scenario;
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Cause, Step};

/// Checks the move `act`, which began after the step `after` and has just ended.
pub(super) fn assert_promise_kept(run: &Timeline<Monitor>, act: &Act, after: u64) {
    let steps: Vec<&Step<AnyNode>> = run.trace().filter(|step| step.number > after).collect();
    let noted = |note: Note| steps.iter().any(|step| step.notes().any(|given| *given == note.into()));
    let receives = |worker: NodeId, is_wanted: fn(&Message) -> bool| {
        steps.iter().any(|step| {
            matches!(&step.cause, Cause::Arrival { to, body: nodes::Message::MapReduce(body), .. } if *to == worker && is_wanted(body))
        })
    };
    let view = in_charge(run.world(), run.system().roster()).and_then(|node| coordinator(run.world(), node));

    let is_kept = match *act {
        Act::AskForTask { node, .. } => receives(node, |body| matches!(body, Message::Answer { .. })),
        // Nothing tells beforehand that a file is gone.
        Act::RunTask { .. } if noted(Note::GivenUp) || noted(Note::SourceSilent) => true,
        Act::RunTask { node, task, until } => match (until, activity(run, node, task)) {
            (TaskStage::Read, Some(Activity::Working { .. }))
            | (TaskStage::Written, Some(Activity::Renaming))
            | (TaskStage::Renamed, Some(Activity::Reporting)) => true,
            (TaskStage::Reported, None) => receives(node, |body| matches!(body, Message::Reported { .. })),
            _ => false,
        },
        Act::TimeOutTask { task } => {
            let state = view.and_then(|view| view.job.as_ref()?.task(task));
            noted(Note::Overdue) && state.is_some_and(|state| state.runs().next().is_none())
        }
        Act::TimeOutWorker { node } => view.is_some_and(|view| view.dead.contains(&node)),
        _ => panic!("{act:?} is no move of a job"),
    };
    assert!(is_kept, "{act:?} did not do what it says:\n{}", scenario::write(&run.saved_run(), "A").unwrap());
}

/// Returns what a worker does with this task; none if it does not have it.
fn activity(run: &Timeline<Monitor>, worker: NodeId, task: TaskId) -> Option<Activity> {
    let View::Worker(view) = run.world().view(worker)? else { return None };
    view.attempt_in(task.phase).filter(|(attempt, _)| attempt.task == task).map(|(_, activity)| activity)
}
