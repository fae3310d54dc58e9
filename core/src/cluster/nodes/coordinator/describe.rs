//! The coordinator as a kind of node in a cluster: its configuration, and the sentences that describe its
//! steps.
//!
//! A `Turn` is one step of the coordinator. Its notes are the reasons that the coordinator gave for what it
//! did. `turn.both()` gives its state before and after the step; none if the step changed nothing.

use super::{Config, Content, Coordinator, File, Message, Timer};
use crate::base::counted;
use crate::cluster::config::{Config as Cluster, Coordination};
use crate::cluster::nodes::node_kind::{Naming, NodeKind, Setup, describe_routine};
use crate::cluster::nodes::phrases::{Names, Sentence, Topic};
use crate::cluster::nodes::turn::Turn;
use crate::cluster::nodes::{job, scheduling};
use crate::node::{FileOp, Input, NodeId};
use crate::protocols::kv::Clerk;
use crate::protocols::mapreduce::message::{Answer, AttemptOutcome};
use crate::protocols::mapreduce::{self, Note, Phase, Request, Stage, TaskId, TaskState, Worker};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl NodeKind for Coordinator {
    const NAMING: Naming = Naming::Names(&["coordinator", "standby"]);
    type Checker = ();

    /// Returns the number of coordinators: 0 without workers, 2 if the coordinator is replicated,
    /// otherwise 1.
    fn count(config: &Cluster) -> u16 {
        match config.coordinator {
            _ if config.workers == 0 => 0,
            Coordination::Plain => 1,
            Coordination::Replicated => 2,
        }
    }

    /// Returns the coordinator's settings. A replicated one also gets a key/value client, through which it
    /// stores its state.
    fn config(id: NodeId, setup: &Setup<'_>) -> Config {
        let coordinator = job::config(id, setup);
        let clerk = coordinator.replicated.then(|| Clerk::config(id, setup));
        Config { coordinator, clerk }
    }

    fn rules_off(config: &Config) -> Vec<&'static str> {
        let of_clerk = config.clerk.iter().flat_map(Clerk::rules_off);
        config.coordinator.rules.names_off().chain(of_clerk).collect()
    }

    /// Returns a timer's name in saved runs. A coordinator has the same type of timer as a worker, so it uses
    /// the worker's names.
    fn timer(timer: Timer) -> String {
        match timer {
            Timer::Kv(timer) => Clerk::timer(timer),
            Timer::Job(timer) => Worker::timer(timer),
        }
    }

    /// Describes a disk write: the coordinator's count of jobs, or the incarnation number of its key/value
    /// client.
    fn written(write: &FileOp<File, Content>, _: Names<'_>) -> String {
        match write {
            FileOp::Put(_, Content::Job(journal)) => {
                format!("{} accepted", counted(journal.jobs.into(), "job"))
            }
            _ => "its incarnation number".into(),
        }
    }

    fn describe_turn(turn: &Turn<'_, Coordinator>, names: Names<'_>) -> Sentence {
        let name = names.of(turn.node);
        if let Some(sentence) = scheduling::describe_coordinator(turn, names, &name) {
            return sentence;
        }
        match &turn.input {
            Input::Message { from, body: Message::MapReduce(message) } => {
                describe_message(turn, names, *from, &name, message)
            }
            Input::Message { from, .. } => describe_routine(turn, names, *from),
            Input::Timer(Timer::Job(timer)) => describe_timer(turn, &name, *timer),
            Input::Timer(Timer::Kv(_)) => job::describe_retry(&name, &turn.sent),
            // `Kept` is the key/value service's answer to a request for the coordinator's stored state.
            Input::Call { request: Request::Kept(_), .. } => {
                Sentence::quiet(format!("{name} received its stored state."))
            }
            Input::Call { request: Request::Submit(job), .. } => {
                let app = &job.spec().app;
                // Only a program that a user wrote has source `code`.
                let what =
                    if app.code().is_some() { "A job".into() } else { format!("The {} job", app.name()) };
                let maps = counted(job.map_tasks().into(), "map task");
                let reduces = counted(job.reduce_tasks().into(), "reduce task");
                let text = format!("{what} was submitted with {maps} and {reduces}.");
                Sentence::plain(Topic::Mapreduce, text)
            }
            Input::Start | Input::Configure(_) => Sentence::quiet(String::new()),
        }
    }
}

/// Describes what the coordinator `name` did when a timer ran out.
fn describe_timer(turn: &Turn<'_, Coordinator>, name: &str, timer: mapreduce::Timer) -> Sentence {
    match timer {
        mapreduce::Timer::Overdue if turn.noted(Note::Overdue.into()) => {
            let has_other_attempt = turn.both().is_some_and(|(before, after)| idle(before) == idle(after));
            let text = if has_other_attempt {
                format!("An attempt timed out, so {name} waits for the other attempt at its task.")
            } else {
                format!("A task timed out, so {name} will reassign it.")
            };
            Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text)
        }
        mapreduce::Timer::Overdue => Sentence::quiet(format!("{name} looked for overdue tasks.")),
        mapreduce::Timer::Alive => Sentence::quiet(format!("{name} says that it is in charge.")),
        mapreduce::Timer::TakeOver => {
            let text = format!("{name} has heard nothing from the coordinator in charge: it takes over.");
            Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text)
        }
        _ => job::describe_retry(name, &turn.sent),
    }
}

/// Counts the idle tasks of a coordinator's job.
fn idle(view: &mapreduce::CoordinatorView) -> usize {
    let Some(job) = &view.job else { return 0 };
    let tasks = job.tasks(Phase::Map).iter().chain(job.tasks(Phase::Reduce).iter());
    tasks.filter(|(_, task)| task.state == TaskState::Idle).count()
}

/// Describes what the coordinator `name` did with a MapReduce message.
fn describe_message(
    turn: &Turn<'_, Coordinator>,
    names: Names<'_>,
    from: NodeId,
    name: &str,
    message: &mapreduce::Message,
) -> Sentence {
    let noted = |note: Note| turn.noted(note.into());
    let sender = names.of(from);
    match message {
        mapreduce::Message::Ask { .. } => describe_assignment(turn, &sender, name),
        mapreduce::Message::AskForReduce { .. } => describe_assignment(turn, &sender, name),
        mapreduce::Message::Report { task, attempt, ending: AttemptOutcome::Failed(failure), .. } => {
            let rest = if noted(Note::JobFailed) { " The job fails." } else { "" };
            let text = format!("{sender} could not compute {task}, attempt {attempt}: {failure}.{rest}");
            Sentence::new(Topic::Mapreduce, "MapReduce §4.6", text)
        }
        mapreduce::Message::Report { task, ending: AttemptOutcome::Unread { map, .. }, .. } => {
            let is_excluded =
                turn.both().is_some_and(|(_, after)| after.excluded.iter().any(|one| one.worker == from));
            let rest = match turn.notes.iter().filter(|&&note| note == Note::OutputLost.into()).count() {
                0 if is_excluded && noted(Note::WorkerExcluded) => {
                    " It cannot reach most workers, and gets no more tasks.".into()
                }
                0 => String::new(),
                1 => format!(" Map {map} runs again."),
                lost => format!(" {lost} completed maps run again."),
            };
            let text = format!("{sender} could not read the output of map {map} for {task}.{rest}");
            Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text)
        }
        mapreduce::Message::Report { task, attempt, .. } => {
            describe_report(turn, &sender, name, *task, *attempt)
        }
        mapreduce::Message::Alive { .. } if noted(Note::NotInCharge) => {
            let text =
                format!("{name} rejects its queued job, because {sender} is in charge: submit it again.");
            Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text)
        }
        mapreduce::Message::Alive { .. } => {
            Sentence::quiet(format!("{name} knows that {sender} is in charge."))
        }
        mapreduce::Message::FileReply { outcome, .. } => job::describe_file_reply(name, &sender, outcome),
        _ => describe_routine(turn, names, from),
    }
}

/// Describes what the coordinator did with a worker's report that a task is completed. `worker` and
/// `coordinator` are their names.
fn describe_report(
    turn: &Turn<'_, Coordinator>,
    worker: &str,
    coordinator: &str,
    task: TaskId,
    attempt: u32,
) -> Sentence {
    let noted = |note: Note| turn.noted(note.into());
    if noted(Note::ReportLate) {
        // The coordinator counts the late reports of completed tasks. A map whose output was lost is not completed.
        let repeats = |view: &mapreduce::CoordinatorView| view.job.as_ref().map(|job| job.late_reports);
        let is_repeat = turn.both().is_some_and(|(before, after)| repeats(after) > repeats(before));
        let why = if is_repeat { "which was already complete" } else { "after the end of the job" };
        let text = format!("{worker} reported {task}, attempt {attempt}, {why}.");
        return Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text);
    }
    if noted(Note::ReportOfLostOutput) {
        let text =
            format!("{worker} reported {task}, attempt {attempt}, whose output already counts as lost.");
        return Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text);
    }
    if noted(Note::NotInCharge) {
        let text = format!("{coordinator} is not in charge: it does not answer {worker}'s report of {task}.");
        return Sentence::quiet(text);
    }
    if noted(Note::ReportOfOtherJob) || noted(Note::ReportUnmatched) {
        let text = format!("{coordinator} ignores {worker}'s report of {task}, attempt {attempt}.");
        return Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text);
    }
    // Nothing has changed yet: a replicated coordinator first saves the report in the key/value service, and
    // counts it later.
    let Some((before, after)) = turn.both() else {
        let text = format!("{coordinator} saves {worker}'s report before it marks {task} as done.");
        return Sentence::new(Topic::Mapreduce, "MapReduce §3.3", text);
    };
    // The stage of the latest job; none if there is no job.
    let stage = |view: &mapreduce::CoordinatorView| view.job.as_ref().map(|job| job.stage);
    let rest = match stage(after).filter(|_| stage(before) != stage(after)) {
        Some(Stage::Reduce) => " That was the last map: the reduce function can run.",
        Some(Stage::Done) => " That was the last task: the job is done.",
        _ => "",
    };
    // Without the rule `reports-matched`, the late report of a map can complete a reduce task.
    let reduces = |view: &mapreduce::CoordinatorView| view.job.as_ref().map(|job| job.reduces_completed);
    let is_mistaken = task.phase == Phase::Map && reduces(after) > reduces(before);
    let marked = if is_mistaken { "a reduce task" } else { "it" };
    let text = format!("{worker} finished {task}, and {coordinator} marks {marked} as done.{rest}");
    Sentence::new(Topic::Mapreduce, "MapReduce §3.2", text)
}

/// Describes how the coordinator answered a worker that asked for a task. `worker` and `coordinator` are
/// their names.
fn describe_assignment(turn: &Turn<'_, Coordinator>, worker: &str, coordinator: &str) -> Sentence {
    if turn.noted(Note::AskStale.into()) || turn.noted(Note::NotInCharge.into()) {
        return Sentence::quiet(format!("{coordinator} ignores {worker}'s request for a task."));
    }
    let run = turn.sent.iter().find_map(|(_, message)| match message {
        Message::MapReduce(mapreduce::Message::Answer { answer: Answer::Run(run), .. }) => Some(run),
        _ => None,
    });
    let Some(run) = run else {
        return Sentence::quiet(format!("{coordinator} has no task for {worker} now."));
    };
    let (section, attempt) = match run {
        run if run.backup => ("MapReduce §3.6", format!(" as a backup, attempt {}", run.attempt)),
        run if run.attempt > 1 => ("MapReduce §3.3", format!(", attempt {}", run.attempt)),
        _ => ("MapReduce §3.1", String::new()),
    };
    let text = format!("{coordinator} gave {} to {worker}{attempt}.", run.task);
    if attempt.is_empty()
        && let Some(place) = scheduling::place_of_input(turn)
    {
        return Sentence::new(Topic::Mapreduce, "MapReduce §3.4", format!("{text} Its input is {place}."));
    }
    Sentence::new(Topic::Mapreduce, section, text)
}
