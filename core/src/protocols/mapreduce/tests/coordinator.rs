//! Tests of the coordinator's rules, one rule at a time.

use super::simulator::worker;
use super::*;
use alloc::vec;

/// Returns a coordinator with a job of four maps whose inputs are loaded.
fn loaded(reduces: u32, config: &Config) -> Harness<Coordinator> {
    Harness::loaded(&super::job(Program::WordCount, reduces), config)
}

impl Harness<Coordinator> {
    /// Sends a worker's request for a task, and returns the answer.
    pub(super) fn asked(&mut self, by: u16, number: u64) -> Answer {
        self.hear(worker(by), Message::Ask { call: Call::new(1, number) });
        match self.said().pop() {
            Some(Message::Answer { answer, .. }) => answer,
            other => panic!("a worker that asks is answered, not {other:?}"),
        }
    }

    pub(super) fn given(&mut self, by: u16, number: u64) -> Option<(TaskId, u32)> {
        match self.asked(by, number) {
            Answer::Run(assignment) => Some((assignment.task, assignment.attempt)),
            _ => None,
        }
    }

    pub(super) fn told(&mut self, by: u16, task: TaskId, attempt: u32) {
        self.told_of(JobId(1), by, task, attempt);
    }

    fn told_of(&mut self, job: JobId, by: u16, task: TaskId, attempt: u32) {
        self.heard_of(job, by, task, attempt, completed());
    }

    pub(super) fn heard_of(
        &mut self,
        job: JobId,
        by: u16,
        task: TaskId,
        attempt: u32,
        ending: AttemptOutcome,
    ) {
        let call = Call::new(1, 99);
        self.hear(worker(by), Message::Report { call, job, task, attempt, ending });
        assert!(self.said().contains(&Message::Reported { call }), "every report is acknowledged");
    }

    /// Hands out these tasks and completes them.
    pub(super) fn completed(&mut self, tasks: impl IntoIterator<Item = TaskId>) {
        for task in tasks {
            let number = 1_000 + u64::from(task.number) + if task.phase == Phase::Map { 0 } else { 500 };
            assert_eq!(self.given(1, number), Some((task, 1)));
            self.told(1, task, 1);
        }
    }
}

#[test]
fn no_task_is_handed_out_before_the_inputs_are_loaded() {
    let mut harness = Harness::<Coordinator>::new(&config());
    assert_eq!(harness.asked(1, 1), Answer::NoJob);
    harness.submit(&super::job(Program::WordCount, 2));
    assert_eq!((harness.job().stage, harness.asked(1, 2)), (Stage::Loading, Answer::Wait));
    let mut harness = loaded(2, &config());
    assert_eq!((harness.job().stage, harness.job().loaded), (Stage::Map, 4));
    assert_eq!(harness.given(1, 3), Some((TaskId::map(0), 1)));
}

#[test]
fn no_reduce_is_handed_out_before_every_map_is_completed() {
    let mut harness = loaded(2, &config());
    for map in 0..4 {
        assert_eq!(harness.given(1 + map, 1), Some((TaskId::map(map.into()), 1)));
    }
    (0..3).for_each(|map| harness.told(1, TaskId::map(map), 1));
    assert_eq!(harness.asked(1, 2), Answer::Wait, "nothing right now is not finished");
    harness.told(4, TaskId::map(3), 1);
    assert_eq!(harness.job().stage, Stage::Reduce);
    assert_eq!(harness.given(1, 3), Some((TaskId::reduce(0), 1)));
}

#[test]
fn a_task_in_progress_for_ten_seconds_is_given_to_another_worker() {
    let mut harness = loaded(2, &config());
    harness.given(1, 1);
    assert!(harness.effects.iter().any(|effect| matches!(
        effect,
        Effect::SetTimer { which: Timer::Overdue, within } if *within == (Span::secs(10), Span::secs(10))
    )));
    harness.at = Time::ZERO + Span::secs(4);
    harness.given(2, 1);
    harness.at = Time::ZERO + Span::secs(10);
    harness.ring(Timer::Overdue);
    assert!(harness.noted(Note::Overdue));
    assert_eq!(harness.job().reissued, 1);
    let six = (Span::secs(4), Span::secs(4));
    assert!(harness.effects.contains(&Effect::SetTimer { which: Timer::Overdue, within: six }));
    assert_eq!(harness.given(3, 1), Some((TaskId::map(0), 2)), "the same task, a new attempt");
    assert_eq!(harness.given(4, 1), Some((TaskId::map(2), 1)), "the other attempt has four seconds left");
}

#[test]
fn a_rule_that_is_switched_on_holds_for_what_is_in_progress() {
    let without = Config { rules: Rules::ALL.without(Rule::ReissueAfterTimeout), ..config() };
    let mut harness = loaded(2, &without);
    harness.given(1, 1);
    assert!(!harness.effects.iter().any(|effect| matches!(effect, Effect::SetTimer { .. })));
    harness.at = Time::ZERO + Span::secs(11);
    harness.feed(Input::Configure(config()));
    let at_once = (Span::ZERO, Span::ZERO);
    assert!(harness.effects.contains(&Effect::SetTimer { which: Timer::Overdue, within: at_once }));
    harness.ring(Timer::Overdue);
    assert!(harness.noted(Note::Overdue));
}

#[test]
fn the_timer_of_an_attempt_that_is_over_takes_no_other_attempts_time() {
    let mut harness = loaded(2, &config());
    harness.given(1, 1);
    harness.at = Time::ZERO + Span::secs(4);
    harness.given(2, 1);
    harness.told(1, TaskId::map(0), 1);
    harness.at = Time::ZERO + Span::secs(10);
    harness.ring(Timer::Overdue);
    assert!(!harness.noted(Note::Overdue));
    let left = (Span::secs(4), Span::secs(4));
    assert!(harness.effects.contains(&Effect::SetTimer { which: Timer::Overdue, within: left }));
    harness.at = Time::ZERO + Span::secs(14);
    harness.ring(Timer::Overdue);
    assert!(harness.noted(Note::Overdue));
}

#[test]
fn the_first_completion_wins_whoever_it_comes_from() {
    let mut harness = loaded(2, &config());
    harness.given(1, 1);
    harness.ring(Timer::Overdue);
    harness.given(2, 1);
    harness.told(1, TaskId::map(0), 1);
    let completed = TaskState::Completed { worker: worker(1), attempt: 1 };
    assert_eq!(harness.job().maps.get(&0).map(|task| task.state), Some(completed));
    harness.told(2, TaskId::map(0), 2);
    assert!(harness.noted(Note::ReportLate));
    harness.told(1, TaskId::map(0), 1);
    assert!(harness.noted(Note::ReportLate));
    assert_eq!((harness.job().maps_completed, harness.job().late_reports), (1, 2));
    assert_eq!(harness.job().maps.get(&0).map(|task| task.state), Some(completed));
}

#[test]
fn a_completed_task_that_was_waiting_to_be_given_again_is_not_given_again() {
    let mut harness = loaded(2, &config());
    harness.given(1, 1);
    harness.ring(Timer::Overdue);
    harness.told(1, TaskId::map(0), 1);
    assert_eq!(harness.given(2, 1), Some((TaskId::map(1), 1)));
}

#[test]
fn a_report_is_matched_by_job_phase_task_and_attempt() {
    let mut harness = loaded(4, &config());
    harness.completed((0..4).map(TaskId::map));
    harness.given(2, 1);
    harness.told(1, TaskId::map(0), 1);
    assert!(harness.noted(Note::ReportLate), "a late report of map 0 is not a report of reduce 0");
    harness.told_of(JobId(7), 2, TaskId::reduce(0), 1);
    assert!(harness.noted(Note::ReportOfOtherJob));
    for (task, attempt) in [(TaskId::reduce(0), 2), (TaskId::reduce(0), 0), (TaskId::reduce(9), 1)] {
        harness.told(2, task, attempt);
        assert!(harness.noted(Note::ReportUnmatched));
    }
    assert_eq!(harness.job().reduces_completed, 0);
}

#[test]
fn the_job_is_done_when_the_last_reduce_is_completed_and_not_before() {
    let mut harness = loaded(2, &config());
    harness.completed((0..4).map(TaskId::map));
    harness.completed([TaskId::reduce(0)]);
    assert!(harness.outputs().is_empty() && harness.node.view().is_running());
    harness.completed([TaskId::reduce(1)]);
    assert_eq!(harness.outputs(), [Output::JobDone { job: JobId(1) }]);
    assert!(!harness.node.view().is_running());
    assert_eq!(harness.asked(1, 9_000), Answer::NoJob);
}

#[test]
fn a_repeated_question_gets_the_same_answer_and_an_old_one_none() {
    let mut harness = loaded(2, &config());
    let first = harness.asked(1, 5);
    assert_eq!(harness.asked(1, 5), first);
    assert!(harness.noted(Note::AskRepeated));
    harness.hear(worker(1), Message::Ask { call: Call::new(1, 4) });
    assert!(harness.is_silent() && harness.noted(Note::AskStale));
    harness.told(1, TaskId::map(0), 1);
    assert_eq!(harness.asked(1, 5), Answer::Wait, "its task is over: whoever still asks shall ask anew");
}

#[test]
fn an_old_request_is_answered_only_if_it_keeps_coming_without_a_newer_one() {
    let mut harness = loaded(2, &config());
    let mut is_answered = |seconds, number| {
        harness.at = Time::ZERO + Span::secs(seconds);
        harness.hear(worker(1), Message::Ask { call: Call::new(1, number) });
        !harness.is_silent()
    };
    assert!(is_answered(0, 5));
    assert!(!is_answered(1, 1) && is_answered(2, 5) && !is_answered(9, 1), "the newer process is alive");
    assert!(!is_answered(20, 2) && !is_answered(24, 2), "each request has a time of its own");
    assert!(is_answered(25, 2));
}

#[test]
fn a_second_job_is_refused_while_one_runs_and_welcome_afterwards() {
    let mut harness = loaded(1, &config());
    harness.submit(&super::job(Program::InvertedIndex, 3));
    assert!(harness.noted(Note::JobRunning));
    assert_eq!(harness.outputs(), [Output::Refused(Refused::Running { job: JobId(1) })]);
    harness.completed((0..4).map(TaskId::map));
    harness.completed([TaskId::reduce(0)]);
    harness.submit(&super::job(Program::InvertedIndex, 3));
    assert_eq!(harness.outputs(), [Output::Accepted { job: JobId(2) }]);
}

#[test]
fn a_job_that_cannot_be_run_is_refused_with_a_reason() {
    let mut harness = Harness::<Coordinator>::new(&config());
    let whole = super::job(Program::WordCount, 2);
    let named = whole.without_texts(|input| &*input.name != "p1");
    let spec = |reduce_tasks, inputs: &[JobInput]| {
        Job::new(Program::WordCount, reduce_tasks, inputs.iter().cloned())
    };
    let one = JobInput::new("one", "text");
    for (job, why) in [
        (named.clone(), JobError::MissingText("p1".into())),
        (spec(0, core::slice::from_ref(&one)), JobError::ReduceTasks(0)),
        (spec(2, &[]), JobError::Inputs(0)),
        (spec(u32::MAX, core::slice::from_ref(&one)), JobError::ReduceTasks(u32::MAX)),
        (spec(1_000, &vec![one.clone(); 1_001]), JobError::Files(1_001_000)),
        (spec(1, &[JobInput::new("a\nb", "")]), JobError::Name("a\nb".into())),
    ] {
        harness.submit(&job);
        assert!(harness.noted(Note::JobUnfit));
        assert_eq!(harness.outputs(), [Output::Refused(Refused::InvalidJob(why))]);
    }
    let found = named.resolved(|name, _| (name == "p1").then(|| Bytes::from(TEXT[1])));
    assert_eq!(found, whole);
    harness.submit(&found);
    assert_eq!(harness.outputs(), [Output::Accepted { job: JobId(1) }]);
}

#[test]
fn a_coordinator_that_crashes_loses_its_job_and_says_so() {
    let running = Journal { incarnation: 1, jobs: 1, running: Some(JobId(1)), died: None };
    let disk = [(JournalFile, running)].into();
    let mut harness = Harness::<Coordinator>::boot(&config(), &disk);
    assert!(harness.noted(Note::JobDied));
    let view = harness.node.view();
    assert_eq!((view.died, view.job, view.incarnation), (Some(JobId(1)), None, 2));
    assert_eq!(harness.asked(1, 1), Answer::NoJob);
    harness.told(1, TaskId::map(0), 1);
    assert!(harness.noted(Note::ReportOfOtherJob));
    harness.submit(&super::job(Program::WordCount, 1));
    assert_eq!(harness.outputs(), [Output::Accepted { job: JobId(2) }], "its folder is never used twice");
    assert_eq!(harness.node.view().died, None);
}

#[test]
fn what_a_coordinator_cannot_use_it_ignores() {
    let mut harness = loaded(1, &config());
    let call = Call::new(1, 1);
    harness.hear(COORDINATOR, Message::Reported { call });
    assert!(harness.noted(Note::NotForMe) && harness.is_silent());
    harness.hear(COORDINATOR, Message::FileReply { call, outcome: FileOutcome::Done });
    assert!(harness.noted(Note::AnswerStale) && harness.is_silent());
}

#[test]
fn the_journal_tells_a_restarted_coordinator_whether_its_job_was_running() {
    let mut coordinator = Harness::loaded(&single_split(), &config());
    let twice = coordinator.restarted(&config()).restarted(&config()).node.view();
    assert_eq!((twice.died, twice.jobs, twice.incarnation), (Some(JobId(1)), 1, 3));
    coordinator.completes_tasks(W1, 3);
    assert_eq!(coordinator.restarted(&config()).node.view().died, None);
}

#[test]
fn a_repeated_request_does_not_get_a_task_of_the_previous_job() {
    let mut coordinator = Harness::loaded(&single_split(), &config());
    assert_eq!(coordinator.given(1, 1), Some((TaskId::map(0), 1)));
    coordinator.told(1, TaskId::map(0), 1);
    coordinator.completes_tasks(W2, 2);
    coordinator.loads(&single_split());
    assert_eq!(coordinator.asked(1, 1), Answer::Wait);
}

#[test]
fn a_repeated_request_does_not_get_an_attempt_that_has_timed_out() {
    let mut coordinator = loaded(1, &config());
    coordinator.given(1, 1);
    coordinator.ring(Timer::Overdue);
    coordinator.hands_out(W2);
    assert_eq!(coordinator.asked(1, 1), Answer::Wait);
}

#[test]
fn a_restarted_worker_is_answered_although_its_numbers_begin_again() {
    let mut coordinator = loaded(1, &config());
    coordinator.given(1, 9);
    coordinator.hear(W1, Message::Ask { call: Call::new(2, 1) });
    assert!(matches!(coordinator.answer(), Answer::Run(run) if run.task == TaskId::map(1)));
}

#[test]
fn a_late_report_of_the_previous_job_does_not_complete_the_task_with_its_number() {
    let mut coordinator = Harness::loaded(&single_split(), &config());
    let old = coordinator.completes_a_task(W1);
    coordinator.completes_tasks(W1, 2);
    assert!(coordinator.effects.contains(&Effect::CancelTimer(Timer::Overdue)));
    coordinator.loads(&single_split());
    coordinator.hands_out(W1);
    let receipt = coordinator.hears_of(W1, &old, completed());
    assert_eq!((coordinator.said(), coordinator.job().maps_completed), ([receipt].into(), 0));
}

#[test]
fn the_timeout_of_a_task_can_be_configured() {
    let timeout = Span::secs(3);
    let mut coordinator = loaded(1, &Config { timeout, ..config() });
    coordinator.hands_out(W1);
    assert_eq!(coordinator.timer(Timer::Overdue), Some((timeout, timeout)));
}
