//! The net results of a move in a job, and what they mean for the job.

use super::results::{Fact, usual_sentence};
use crate::base::{counted, join_with_and};
use crate::cluster::monitor::{heard, touched};
use crate::cluster::nodes::phrases::upper;
use crate::cluster::nodes::{self, AnyNode, View, coordinator::Coordinator};
use crate::describe::decisive::timed_out_task;
use crate::describe::state::ClusterState;
use crate::describe::{Topic, describe_step};
use crate::node::{Effect, NodeId};
use crate::protocols::mapreduce::{
    Activity, Answer, File, FileRequest, MapOutput, Message, Move, Note, Phase, Rule, Stage, Store, TaskId,
    TaskState, Worker,
};
use crate::sim::{Cause, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The most reports or assignments that a headline names.
const MAX_NAMED: usize = 2;

/// Where a move has left a worker's attempt.
struct Stop {
    step: u64,
    worker: NodeId,
    task: TaskId,
    activity: Activity,
}

/// A rename in the shared storage whose final names existed already.
struct Replacement {
    worker: NodeId,
    task: TaskId,
    files: usize,
    /// True if each new file has the bytes of the old one.
    is_equal: bool,
}

/// Returns what the coordinator has decided, and else where a worker has stopped.
pub(super) fn results(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Vec<Fact> {
    let is_report = |step: &&Step<AnyNode>| {
        matches!(heard(step), Some(Message::Report { .. }))
            && describe_step(step, now.roster).topic == Topic::Mapreduce
    };
    let finds_failure =
        |step: &&Step<AnyNode>| has_note(step, Note::WorkerDead) || has_note(step, Note::WorkerRestarted);

    let mut results: Vec<Fact> = timeouts(now, steps).into_iter().collect();
    results.extend(steps.iter().filter(finds_failure).map(|step| usual_sentence(now, step)));
    results.extend(named_or_counted(
        now,
        steps.iter().filter(is_report).collect(),
        "The coordinator got",
        "report",
    ));
    results.extend(named_or_counted(
        now,
        steps.iter().filter(assigns).collect(),
        "The coordinator handed out",
        "task",
    ));
    if results.is_empty() {
        let other = last_loss(now, steps).or_else(|| progress(now, steps)).or_else(|| refusal(now, steps));
        results.extend(other.or_else(|| stored_input(steps)));
    }
    results
}

/// Says what a move means for the job, if it has changed something that its results do not show.
pub(super) fn reason(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<String> {
    let crash = steps.iter().find_map(|step| step.change.as_ref().filter(|change| change.after.is_none()));
    let crashed_worker = crash.and_then(|change| change.before.as_deref()?.of::<Worker>());
    let was_busy = crashed_worker.map(|worker| worker.attempt.is_some()).filter(|_| now.runs_job());
    let shares_files = now.job_config().is_some_and(|config| config.map_output == MapOutput::Shared);
    let stopped_at =
        last_progress(now, steps).filter(|_| last_loss(now, steps).is_none()).map(|stop| stop.activity);

    let reason = if now.has_lost_unstored_job() {
        "The job was lost with its coordinator, before it was stored. Run it again."
    } else if steps.iter().any(|step| has_note(step, Note::Overdue)) {
        "The coordinator cannot tell a crashed worker from a slow one, so it can reassign the task."
    } else if steps.iter().any(|step| has_note(step, Note::OutputLost)) {
        "Map output stays on its worker's disk, so it counts as lost with that worker."
    } else if was_busy.is_some() && now.awaits_ping_timeout() {
        "The coordinator cannot see a crash. It finds out when its pings go unanswered."
    } else if was_busy == Some(true) && now.task_timeout().is_some() {
        "The coordinator cannot see a crash. A task that is in progress stays so until it times out."
    } else if was_busy == Some(false) && shares_files {
        "The output of completed tasks is in the shared storage, so none of them runs again."
    } else if stopped_at == Some(Activity::Renaming) {
        "No other task reads a temporary file, so a crash now leaves no partial output."
    } else if stopped_at == Some(Activity::Reporting) {
        "The coordinator does not know yet: the report is on its way."
    } else {
        return None;
    };
    Some(reason.into())
}

/// Says that a rename has replaced the output of another attempt, and whether that is harmless. The coordinator
/// only ignores a late report: it cannot stop the rename before it (§3.3).
pub(super) fn replaced_output(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<String> {
    let Replacement { worker, task, files, is_equal } = steps.iter().rev().find_map(replacement)?;
    let is_late_report = |step: &Step<AnyNode>| {
        let is_from_worker = matches!(step.cause, Cause::Arrival { from, .. } if from == worker);
        let is_of_task =
            matches!(heard(step), Some(Message::Report { task: reported, .. }) if *reported == task);
        is_from_worker && is_of_task && has_note(step, Note::ReportLate)
    };

    // After more than two attempts, the replaced file need not be the one that the coordinator has counted.
    let known_task = now.job().and_then(|job| job.task(task)).filter(|task| task.attempts == 2);
    let whose = match known_task.map(|task| task.state) {
        Some(TaskState::Completed { worker: winner, .. }) if winner != worker => {
            format!("{}'s", now.name(winner))
        }
        _ => "another attempt's".into(),
    };
    let name = now.name(worker);
    let replaces = if files == 1 { "file has replaced" } else { "files have replaced" };
    let fact = if steps.iter().any(is_late_report) {
        format!("{name}'s report is ignored, but its {replaces} {whose}.")
    } else {
        format!("{name}'s {replaces} {whose}.")
    };
    let verdict = if is_equal {
        "That is harmless: the rename is atomic, and both attempts wrote the same bytes."
    } else {
        "The two attempts wrote different bytes, so the result depends on their timing."
    };
    Some(format!("{fact} {verdict}"))
}

fn replacement(step: &Step<AnyNode>) -> Option<Replacement> {
    let Cause::Arrival { from: worker, .. } = step.cause else { return None };
    let Message::File { request: FileRequest::Rename { moves }, .. } = heard(step)? else { return None };
    let File::Temporary { task, .. } = moves.first()?.from.file else { return None };
    let (_, before, after) = step.change_of::<Store>()?;

    let replaced: Vec<&Move> = moves.iter().filter(|rename| before.files.get(&rename.to).is_some()).collect();
    let is_equal = replaced.iter().all(|rename| before.files.get(&rename.to) == after.files.get(&rename.to));
    (!replaced.is_empty()).then_some(Replacement { worker, task, files: replaced.len(), is_equal })
}

/// Says what the job waits for; none if the cluster is not about a job.
pub(super) fn hint(now: &ClusterState<'_>) -> Option<String> {
    let hint = match now.job().map(|job| job.stage) {
        _ if !now.is_for_jobs() && !now.runs_job() => return None,
        _ if now.is_coordinator_down() => "No worker gets a task while the coordinator is down.",
        _ if now.has_job_died() => "The coordinator had the job's tasks only in memory, so the job is lost.",
        _ if now.runs_job() && now.workers_up() == 0 => {
            "No task runs without a worker. The job goes on when one restarts."
        }
        _ if now.runs_job() && now.is_storage_down() => {
            "No task can read or write its files while the storage is down."
        }
        _ if now.has_standby() && now.job().is_none() && !now.leader_can_commit => {
            "A replicated coordinator keeps its job in the servers, so elect a leader among them first."
        }
        _ if now.runs_job() => "The job waits for your next move, at a worker or at the coordinator.",
        Some(Stage::Done) => "The job is done. Undo takes a move back.",
        Some(Stage::StepDone) => {
            "This step of the job is done. Deliver the waiting messages to begin the next one."
        }
        _ => "Run a job. Each of its tasks then waits for your moves.",
    };
    Some(hint.into())
}

fn has_note(step: &Step<AnyNode>, note: Note) -> bool {
    step.notes().any(|given| *given == note.into())
}

fn assigns(step: &&Step<AnyNode>) -> bool {
    let is_assignment = |effect: &Effect<AnyNode>| {
        let Effect::Send { body: nodes::Message::MapReduce(message), .. } = effect else { return false };
        matches!(message, Message::Answer { answer: Answer::Run(_), .. })
    };
    step.effects.iter().any(is_assignment)
}

fn named_or_counted(now: &ClusterState<'_>, steps: Vec<&Step<AnyNode>>, verb: &str, noun: &str) -> Vec<Fact> {
    if steps.len() <= MAX_NAMED {
        return steps.into_iter().map(|step| usual_sentence(now, step)).collect();
    }
    let text = format!("{verb} {}.", counted(steps.len() as u64, noun));
    alloc::vec![Fact { text, step: steps[0].number }]
}

fn timeouts(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<Fact> {
    let overdue: Vec<&Step<AnyNode>> = steps.iter().filter(|step| has_note(step, Note::Overdue)).collect();
    let attempts = overdue.iter().filter_map(|step| timed_out_task(step));
    let mut attempts: Vec<String> =
        attempts.map(|(task, worker)| format!("{task} on {}", now.name(worker))).collect();

    let mut text = format!("{} timed out.", upper(&attempts.pop()?));
    if !attempts.is_empty() {
        text += &format!(" So did {}, which began earlier.", join_with_and(&attempts));
    }
    Some(Fact { text, step: overdue.last()?.number })
}

/// Returns the move's last step if a message of the job was lost in it.
fn last_loss(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<Fact> {
    let last = steps.last()?;
    matches!(last.cause, Cause::Missed { body: nodes::Message::MapReduce(_), .. })
        .then(|| usual_sentence(now, last))
}

fn progress(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<Fact> {
    let Stop { step, worker, task, activity } = last_progress(now, steps)?;
    let name = now.name(worker);
    let text = match activity {
        Activity::Reading { .. } => {
            format!("{name} has fetched from the completed maps, and {task} waits for the others.")
        }
        Activity::Working { .. } => format!("{name} has read the input of {task}, and computes."),
        Activity::Renaming => {
            format!("{name} has written {task} to temporary files. Its request to rename them waits.")
        }
        Activity::Reporting if now.has_result(worker, task.phase) => {
            format!("{name} has given the output of {task} its final name, and reports.")
        }
        Activity::Reporting => format!("{name} reports the end of its attempt at {task}."),
        _ => return None,
    };
    Some(Fact { text, step })
}

/// Returns the last step in which an attempt that is still running has reached another activity, or has begun to
/// wait for maps.
fn last_progress(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<Stop> {
    let in_phase = |step: &Step<AnyNode>, phase| {
        let (worker, before, after) = step.change_of::<Worker>()?;
        let ((_, old), (attempt, new)) = before.attempt_in(phase).zip(after.attempt_in(phase))?;
        let has_moved_on = core::mem::discriminant(&old) != core::mem::discriminant(&new);
        let (_, present) = now.world.view(worker).and_then(View::of::<Worker>)?.attempt_in(phase)?;
        let awaits_maps = phase == Phase::Reduce && has_note(step, Note::AwaitsMaps);
        let counts = present == new && (has_moved_on || awaits_maps);
        counts.then_some(Stop { step: step.number, worker, task: attempt.task, activity: new })
    };
    steps.iter().rev().find_map(|step| in_phase(step, Phase::Map).or_else(|| in_phase(step, Phase::Reduce)))
}

/// Returns the last request for a task, of a move in which none was handed out.
fn refusal(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Option<Fact> {
    let is_request = |step: &&Step<AnyNode>| {
        matches!(heard(step), Some(Message::Ask { .. } | Message::AskForReduce { .. }))
    };
    // A rename or a clean-up in the same move matters more.
    let changes_files =
        steps.iter().any(|step| touched(step).next().is_some()) && stored_input(steps).is_none();
    steps.iter().rfind(is_request).filter(|_| !changes_files).map(|step| usual_sentence(now, step))
}

fn stored_input(steps: &[Step<AnyNode>]) -> Option<Fact> {
    steps.iter().find_map(|step| {
        let (_, before, after) = step.change_of::<Coordinator>()?;
        let (before, after) = before.job.as_ref().zip(after.job.as_ref())?;
        let maps = counted(after.job.map_tasks().into(), "map task");
        let text = format!("The input is stored, and the coordinator has {maps} to hand out.");
        (before.stage == Stage::Loading && after.stage == Stage::Map)
            .then_some(Fact { text, step: step.number })
    })
}

impl ClusterState<'_> {
    /// Returns true if a worker reports output that it has written and renamed.
    fn has_result(&self, worker: NodeId, phase: Phase) -> bool {
        let keeps_rules = self.keeps_rule(Rule::AtomicRename) && self.keeps_rule(Rule::ReportAfterRename);
        keeps_rules
            && matches!(self.world.node(worker), Some(AnyNode::Worker(worker)) if worker.reports_completion(phase))
    }
}
