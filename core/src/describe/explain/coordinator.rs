//! The coordinator of MapReduce: a request for a task, a report, and the timeout of a task.

use super::draft::{Draft, Question};
use super::explanation::{CheckCode, Field, ReactionCode};
use crate::base::counted;
use crate::cluster::nodes::{self, coordinator};
use crate::describe::decisive::timed_out_task;
use crate::node::NodeId;
use crate::protocols::mapreduce::message::{Answer, AttemptOutcome};
use crate::protocols::mapreduce::{
    Config, JobView, Message, Note, Phase, Rule, Stage, TaskId, TaskState, Timer,
};
use crate::sim::Cause;
use alloc::string::String;
use alloc::vec::Vec;
use alloc::{format, vec};

const TASK_TIMER: nodes::Timer = nodes::Timer::Coordinator(coordinator::Timer::Job(Timer::Overdue));

/// `before` and `after` are the coordinator's job.
pub(super) fn explain(
    draft: &mut Draft<'_>,
    before: Option<&JobView>,
    after: Option<&JobView>,
    config: &Config,
) {
    match &draft.step.cause {
        Cause::Arrival { from, body: nodes::Message::MapReduce(message), .. } => match message {
            Message::Ask { call } => {
                // In the lab's design, one request stands for both kinds of task.
                let wanted = config.is_paper().then_some(Phase::Map);
                check_request(draft, before, *from, call.number, wanted);
            }
            Message::AskForReduce { call } => {
                check_request(draft, before, *from, call.number, Some(Phase::Reduce))
            }
            Message::Report { .. } => check_report(draft, before, *from, message),
            _ => return,
        },
        Cause::Timeout { timer: TASK_TIMER, .. } => check_timeout(draft),
        _ => return,
    }

    if let Some((before, after)) = before.zip(after).filter(|(before, after)| before.id == after.id) {
        describe_tasks(draft, before, after);
    }
    if draft.has_note(Note::ReportLate) || draft.has_note(Note::ReportOfLostOutput) {
        draft.react(ReactionCode::Ignore, "does not count the report");
    }
    describe_messages(draft);
    match draft.sets_timer(TASK_TIMER) {
        Some(true) => draft.react(ReactionCode::SetTimer, "sets its timer for the oldest attempt"),
        Some(false) => draft.react(ReactionCode::StopTimer, "stops its timer"),
        None => {}
    }
}

/// `wanted` is the kind of task that the worker asks for; none if it takes any.
fn check_request(
    draft: &mut Draft<'_>,
    job: Option<&JobView>,
    worker: NodeId,
    number: u64,
    wanted: Option<Phase>,
) {
    let worker = draft.name(worker);
    let event = format!(" receives {worker}'s request for a task");
    draft.begin(event, "the request", vec![Field::new("number", number)], "MapReduce §3.1");
    draft.stop_at(Note::NotInCharge);
    // The view does not have the requests that were answered, so only a failure of this check can be seen.
    for (note, answered) in [(Note::AskRepeated, "this request"), (Note::AskStale, "a later request")] {
        if draft.has_note(note) {
            let facts = format!("it has answered {answered} of {worker} already");
            draft.check(
                Question::new(CheckCode::NewTaskRequest, "Is the request new?", facts).fails_with(note),
            );
        }
    }

    let answer = draft.sent().find_map(|(_, message)| match message {
        nodes::Message::MapReduce(Message::Answer { answer, .. }) => Some(answer),
        _ => None,
    });
    let question = Question::new(CheckCode::JobRunning, "Is a job running?", describe_job(job));
    draft.check(question.fails_if(answer == Some(&Answer::NoJob)));

    if let Some(job) = job {
        let phase = match answer {
            Some(Answer::Run(assignment)) => assignment.task.phase,
            _ => wanted.unwrap_or_else(|| running_phase(job)),
        };
        draft.check(has_task(job, phase, &worker, answer));
        for note in [Note::BackedUp, Note::AskOfExcluded, Note::WorkerAdmitted] {
            draft.describe_note(note);
        }
    }
    draft.rules(&[Rule::ReduceAfterAllMaps]);
}

fn describe_job(job: Option<&JobView>) -> String {
    let Some(job) = job else { return "it has no job".into() };
    let state = match job.stage {
        Stage::Loading => "is loading its input",
        Stage::Map => "is in its map phase",
        Stage::Reduce => "is in its reduce phase",
        Stage::Failed => "has failed",
        Stage::Done | Stage::StepDone => "is done",
    };
    format!("{} {state}", job.id)
}

fn running_phase(job: &JobView) -> Phase {
    if job.stage <= Stage::Map { Phase::Map } else { Phase::Reduce }
}

fn has_task(job: &JobView, phase: Phase, worker: &str, answer: Option<&Answer>) -> Question {
    let is_refused = answer == Some(&Answer::Wait);
    let tasks = job.tasks(phase);
    let idle = tasks.iter().filter(|(_, task)| task.state == TaskState::Idle).count() as u64;
    let completed = tasks.iter().filter(|(_, task)| task.is_completed()).count() as u64;
    let in_progress = tasks.len() - idle - completed;

    let facts = match (job.stage, answer) {
        (_, Some(Answer::Run(run))) if run.backup => {
            format!("{} is slow, and gets a backup attempt", run.task)
        }
        (Stage::Loading, _) => "the input is not loaded yet".into(),
        (Stage::Map, _) if is_refused && phase == Phase::Reduce && idle > 0 => {
            let maps = job.tasks(Phase::Map);
            let done = maps.iter().filter(|(_, task)| task.is_completed()).count();
            format!("no reduce task may start yet, with {done} of {} maps completed", maps.len())
        }
        (Stage::Reduce, _) if is_refused && phase == Phase::Map => {
            format!("{worker} asks for a map, and all maps are completed")
        }
        _ if is_refused && idle > 0 => {
            format!("it holds back {} for now", counted(idle, &format!("idle {phase} task")))
        }
        _ => format!("it has {idle} idle, {in_progress} running and {completed} completed {phase} tasks"),
    };
    Question::new(CheckCode::TaskAvailable, format!("Is there a task for {worker}?"), facts)
        .value("idle", idle)
        .value("inProgress", in_progress)
        .value("completed", completed)
        .fails_if(is_refused)
}

fn check_report(draft: &mut Draft<'_>, job: Option<&JobView>, worker: NodeId, report: &Message) {
    let &Message::Report { job: reported_job, task: id, attempt, ref ending, .. } = report else { return };
    let is_completion = matches!(ending, AttemptOutcome::Completed(_));
    let fields = vec![
        Field::new("job", u64::from(reported_job.0)),
        Field::new(if id.phase == Phase::Map { "map" } else { "reduce" }, u64::from(id.number)),
        Field::new("attempt", u64::from(attempt)),
        Field::new("completed", is_completion),
    ];
    draft.begin(format!(" receives {}'s report", draft.name(worker)), "the report", fields, "MapReduce §3.3");
    draft.stop_at(Note::NotInCharge);

    let question =
        Question::new(CheckCode::SameJob, format!("Is {reported_job} its job?"), describe_job(job));
    draft.check(question.rule(Rule::ReportsMatched).fails_with(Note::ReportOfOtherJob));

    // Without this rule the coordinator takes the report for a task of the phase that is running.
    let mistaken_job = job.filter(|_| draft.is_off(Rule::ReportsMatched));
    let id = mistaken_job.map_or(id, |job| TaskId { phase: running_phase(job), ..id });
    let task = job.and_then(|job| job.task(id));
    let attempts = task.map_or(0, |task| task.attempts);
    let facts = match attempts {
        0 => format!("{id} has had no attempt"),
        _ => format!("the latest attempt at {id} is {attempts}"),
    };
    let question =
        Question::new(CheckCode::KnownAttempt, format!("Was attempt {attempt} handed out?"), facts)
            .value("attempts", u64::from(attempts));
    draft.check(question.rule(Rule::ReportsMatched).fails_with(Note::ReportUnmatched));

    // The view does not have the lost attempts, so only a failure of this check can be seen.
    if draft.has_note(Note::ReportOfLostOutput) {
        let text = format!("Is the output of attempt {attempt} available?");
        let question = Question::new(CheckCode::OutputAvailable, text, "it counts as lost".into());
        draft.check(question.fails_with(Note::ReportOfLostOutput));
    }

    if is_completion {
        let facts = match task.map(|task| task.state) {
            Some(TaskState::Completed { worker, attempt }) => {
                format!("{} has completed it, in attempt {attempt}", draft.name(worker))
            }
            _ if job.is_none_or(|job| !job.is_running()) => describe_job(job),
            Some(TaskState::InProgress { run, .. }) => {
                format!("it is in progress on {}, in attempt {}", draft.name(run.worker), run.attempt)
            }
            Some(TaskState::Idle) | None => "it is idle".into(),
        };
        let question = Question::new(CheckCode::TaskOpen, format!("Is {id} still open?"), facts);
        draft.check(question.rule(Rule::FirstCompletionWins).fails_with(Note::ReportLate));
    }
}

fn check_timeout(draft: &mut Draft<'_>) {
    draft.begin("'s timer for tasks fires".into(), "the timer", Vec::new(), "MapReduce §3.3");
    let facts = match timed_out_task(draft.step) {
        Some((task, worker)) => format!("{} has not reported {task}", draft.name(worker)),
        None if draft.is_off(Rule::ReissueAfterTimeout) => String::new(),
        None => "the attempt for which the timer was set has ended".into(),
    };
    let has_ended = !draft.has_note(Note::Overdue) && !draft.is_off(Rule::ReissueAfterTimeout);
    let question =
        Question::new(CheckCode::AttemptRunning, "Is the oldest attempt still in progress?", facts);
    draft.check(question.rule(Rule::ReissueAfterTimeout).fails_if(has_ended));
    draft.describe_note(Note::Overdue);
}

fn describe_tasks(draft: &mut Draft<'_>, before: &JobView, after: &JobView) {
    let mut made_idle = Vec::new();
    for phase in [Phase::Map, Phase::Reduce] {
        for ((&number, old), (_, new)) in before.tasks(phase).iter().zip(after.tasks(phase).iter()) {
            let id = TaskId { phase, number };
            match new.state {
                state if state == old.state => {}
                TaskState::Completed { .. } => {
                    draft.react(ReactionCode::Task, format!("marks {id} as completed"))
                }
                TaskState::Idle => made_idle.push(id),
                TaskState::InProgress { .. } if new.runs().count() < old.runs().count() => {
                    draft.react(ReactionCode::Task, format!("gives up one of the two attempts at {id}"));
                }
                // The answer tells of a new attempt.
                TaskState::InProgress { .. } => {}
            }
        }
    }
    match made_idle[..] {
        [] => {}
        [only] => draft.react(ReactionCode::Task, format!("makes {only} idle again")),
        _ => draft.react(ReactionCode::Task, format!("makes {} tasks idle again", made_idle.len())),
    }

    match after.stage {
        stage if stage == before.stage => {}
        Stage::Loading => {}
        Stage::Map => draft.react(ReactionCode::Task, "returns to the map phase"),
        Stage::Reduce => draft.react(ReactionCode::Task, "begins the reduce phase"),
        Stage::Done | Stage::StepDone => draft.react(ReactionCode::Task, "finishes the job"),
        Stage::Failed => draft.react(ReactionCode::Task, "fails the job"),
    }
}

fn describe_messages(draft: &mut Draft<'_>) {
    for (to, message) in draft.sent() {
        let worker = draft.name(to);
        let (code, text) = match message {
            nodes::Message::MapReduce(Message::Answer { answer: Answer::Run(run), .. }) => {
                let kind = if run.backup { "backup attempt" } else { "attempt" };
                (ReactionCode::Accept, format!("gives {} to {worker}, as {kind} {}", run.task, run.attempt))
            }
            nodes::Message::MapReduce(Message::Answer { answer: Answer::Wait, .. }) => {
                (ReactionCode::Refuse, format!("tells {worker} to wait"))
            }
            nodes::Message::MapReduce(Message::Answer { answer: Answer::NoJob, .. }) => {
                (ReactionCode::Refuse, format!("tells {worker} that no job is running"))
            }
            nodes::Message::MapReduce(Message::Reported { .. }) => {
                (ReactionCode::Acknowledge, format!("acknowledges the report to {worker}"))
            }
            nodes::Message::Kv(_) => {
                (ReactionCode::Send, "asks the key/value service to store its state".into())
            }
            _ => continue,
        };
        draft.react(code, text);
    }
}
