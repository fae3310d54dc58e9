//! Tests of replicated coordinators (§3.3). Each test has one coordinator at a time, and gives the answers of
//! the replicated store by hand.

use super::simulator::worker;
use super::*;
use crate::protocols::mapreduce::replicated_state::{ReplicatedJob, ReplicatedState};
use crate::protocols::mapreduce::script::{Failure, FailureKind};

fn shared() -> Config {
    replicated(config())
}

impl Harness<Coordinator> {
    /// Returns the requests to the replicated store that the last input caused.
    fn kept(&self) -> Vec<KvRequest> {
        let asked = self.outputs().into_iter().filter_map(|output| match output {
            Output::Keep(keep) => Some(keep),
            _ => None,
        });
        asked.collect()
    }

    fn answered(&mut self, kept: KvReply) {
        self.feed(Input::Call { request: Request::Kept(kept), key: 0 });
    }

    /// Lets the coordinator take over from this state; `None` means that the store is empty.
    fn takes_over(&mut self, state: Option<Rc<str>>) {
        self.ring(Timer::TakeOver);
        assert!(matches!(self.kept()[..], [KvRequest::Get { .. }]));
        self.answered(KvReply::Value(state.clone()));
        let [KvRequest::Change { expected, .. }] = &self.kept()[..] else { panic!("it changes the state") };
        assert_eq!(*expected, state);
        self.answered(KvReply::Done);
        assert!(self.noted(Note::TookOver));
    }
}

impl Harness<Coordinator> {
    /// Confirms the job's number, and returns the text under which the job is then stored. The store has not
    /// confirmed that text yet.
    fn claims(&mut self) -> Rc<str> {
        assert!(matches!(self.kept()[..], [KvRequest::Change { .. }]), "the number is claimed");
        self.answered(KvReply::Done);
        assert!(self.outputs().contains(&Output::Accepted { job: JobId(1) }));
        let [KvRequest::Put { value, .. }] = &self.kept()[..] else { panic!("it says what is computed") };
        value.clone()
    }
}

fn in_charge() -> Harness<Coordinator> {
    let mut harness = Harness::<Coordinator>::new(&shared());
    harness.takes_over(None);
    harness
}

/// Returns a coordinator in charge whose job is accepted, stored and loaded.
fn at_work() -> Harness<Coordinator> {
    let mut harness = in_charge();
    let mut store = Harness::<Store>::new(&shared());
    harness.submit(&super::job(Program::WordCount, 1));
    harness.claims();
    served(&mut harness, &mut store);
    harness.answered(KvReply::Done);
    harness.answered(KvReply::Done);
    harness
}

#[test]
fn the_first_of_the_coordinators_takes_over_at_once_and_the_others_wait() {
    let within = |id| {
        let config = Config { id, ..shared() };
        let harness = Harness::<Coordinator>::new(&config);
        let timer = harness.effects.iter().find_map(|effect| match effect {
            Effect::SetTimer { which: Timer::TakeOver, within } => Some(*within),
            _ => None,
        });
        timer.unwrap()
    };
    assert_eq!(within(COORDINATOR), (Span::ZERO, Span::millis(10)));
    assert_eq!(within(OTHER), shared().alive.1);
}

#[test]
fn whoever_is_not_in_charge_answers_nobody_and_waits_as_long_as_another_says_he_is() {
    let mut harness = Harness::<Coordinator>::new(&shared());
    harness.hear(worker(1), Message::Ask { call: Call::new(1, 1) });
    assert!(harness.noted(Note::NotInCharge) && harness.is_silent());
    harness.hear(OTHER, Message::Alive { epoch: 1 });
    let within = shared().alive.1;
    assert!(harness.effects.contains(&Effect::SetTimer { which: Timer::TakeOver, within }));
}

#[test]
fn a_job_that_is_submitted_before_anybody_is_in_charge_waits() {
    let refused = [Output::Refused(Refused::NotInCharge)];
    for is_taking_over in [false, true] {
        let mut harness = Harness::<Coordinator>::new(&shared());
        if is_taking_over {
            harness.ring(Timer::TakeOver);
        }
        harness.submit(&super::job(Program::WordCount, 1));
        assert!(harness.outputs().is_empty() && harness.node.view().is_claiming);
        harness.submit(&super::job(Program::InvertedIndex, 1));
        assert_eq!(harness.outputs(), refused, "only one");
        if !is_taking_over {
            harness.ring(Timer::TakeOver);
        }
        harness.answered(KvReply::Value(None));
        harness.answered(KvReply::Done);
        harness.claims();
        assert!(!harness.node.view().is_claiming);
    }

    let mut harness = Harness::<Coordinator>::new(&shared());
    harness.submit(&super::job(Program::WordCount, 1));
    harness.hear(OTHER, Message::Alive { epoch: 1 });
    assert_eq!(harness.outputs(), refused, "another is in charge");
}

#[test]
fn whoever_took_charge_while_another_was_asking_keeps_it() {
    // The coordinator learns this from the other one's message, or from the state.
    for says_so in [false, true] {
        let mut harness = Harness::<Coordinator>::new(&shared());
        harness.ring(Timer::TakeOver);
        if says_so {
            harness.hear(OTHER, Message::Alive { epoch: 1 });
        }
        harness.answered(KvReply::Value(Some(
            ReplicatedState { epoch: 1, ..ReplicatedState::default() }.to_json(),
        )));
        assert!(harness.kept().is_empty() && harness.node.view().role == CoordinatorRole::Standby);
        harness.ring(Timer::TakeOver);
        harness.answered(KvReply::Value(Some(
            ReplicatedState { epoch: 1, ..ReplicatedState::default() }.to_json(),
        )));
        assert!(matches!(harness.kept()[..], [KvRequest::Change { .. }]), "it has not been heard since");
    }
}

#[test]
fn a_job_that_counts_under_too_many_names_to_be_kept_fails() {
    let mut harness = at_work();
    assert_eq!(harness.given(1, 1), Some((TaskId::map(0), 1)));
    let (job, task, call) = (JobId(1), TaskId::map(0), Call::new(1, 2));
    let mut counters = Counters::new();
    for number in 0..Job::MAX_RECIPE / 100 {
        counters.add(&format!("{number:0>100}"), 1);
    }
    let ending = AttemptOutcome::Completed(counters.into());
    harness.hear(worker(1), Message::Report { call, job, task, attempt: 1, ending });
    let [KvRequest::Change { value, .. }] = &harness.kept()[..] else { panic!("the job fails") };
    assert!(
        value.contains(r#""failure":{"task":{"phase":"map","number":0}"#)
            && (value.len() as u64) < Job::MAX_RECIPE
    );
    harness.answered(KvReply::Done);
    assert!(harness.outputs().contains(&Output::JobFailed { job: JobId(1) }));
    assert_eq!(harness.node.view().role, CoordinatorRole::InCharge);
}

#[test]
fn a_job_ends_once_however_much_of_it_was_on_its_way() {
    let mut harness = at_work();
    // Two tasks fail for the last time before the store has recorded either failure.
    let mut ended = 0;
    let failure = Failure::new(FailureKind::Thrown, "no");
    let ending = AttemptOutcome::Failed(failure.into());
    for round in 1..=u64::from(config().max_failures) {
        let given = [1, 2].map(|number| (number, harness.given(number, round).unwrap()));
        for (number, (task, attempt)) in given {
            let (job, call) = (JobId(1), Call::new(1, 100 + round));
            harness
                .hear(worker(number), Message::Report { call, job, task, attempt, ending: ending.clone() });
        }
    }
    for _ in 0..2 {
        harness.answered(KvReply::Done);
        ended +=
            harness.outputs().iter().filter(|&output| *output == Output::JobFailed { job: JobId(1) }).count();
    }
    assert_eq!(ended, 1);
}

#[test]
fn whoever_is_no_longer_in_charge_acknowledges_nothing_of_what_came_after_it() {
    let mut harness = in_charge();
    let call = Call::new(1, 2);
    let (job, task) = (JobId(1), TaskId::map(0));
    harness.hear(worker(1), Message::Report { call, job, task, attempt: 100_001, ending: completed() });
    assert!(harness.is_silent() && harness.noted(Note::NotInCharge));
}

#[test]
fn after_a_report_of_an_unknown_job_a_coordinator_stays_in_charge_only_if_the_state_is_its_own() {
    for (epoch, role) in [(1, CoordinatorRole::InCharge), (2, CoordinatorRole::Standby)] {
        let mut harness = in_charge();
        let (call, job, task) = (Call::new(1, 2), JobId(1), TaskId::map(0));
        for (seconds, reads) in [(0, 0), (2, 0), (3, 1), (4, 0)] {
            harness.at = Time::ZERO + Span::secs(seconds);
            harness
                .hear(worker(1), Message::Report { call, job, task, attempt: 100_001, ending: completed() });
            harness.ring(Timer::Alive);
            assert_eq!(harness.kept().len(), reads, "after {seconds} s");
        }
        harness.answered(KvReply::Value(Some(
            ReplicatedState { epoch, ..ReplicatedState::default() }.to_json(),
        )));
        assert_eq!(harness.node.view().role, role);
    }
}

#[test]
fn a_completed_task_counts_and_is_acknowledged_only_when_that_is_kept() {
    let mut harness = at_work();
    assert_eq!(harness.given(1, 1), Some((TaskId::map(0), 1)));

    let call = Call::new(1, 2);
    let report =
        Message::Report { call, job: JobId(1), task: TaskId::map(0), attempt: 1, ending: completed() };
    harness.hear(worker(1), report.clone());
    assert!(harness.is_silent() && harness.kept().len() == 1);
    harness.hear(worker(1), report.clone());
    assert!(harness.is_silent() && harness.kept().is_empty(), "it is on its way");
    harness.answered(KvReply::Done);
    assert_eq!(harness.node.view().job.unwrap().maps_completed, 1);
    assert_eq!(harness.said(), [Message::Reported { call }]);
    harness.hear(worker(1), report);
    assert_eq!(harness.said(), [Message::Reported { call }]);
}

#[test]
fn no_second_job_is_taken_while_the_first_one_has_no_number_yet() {
    let mut harness = in_charge();
    harness.submit(&super::job(Program::WordCount, 1));
    harness.submit(&super::job(Program::InvertedIndex, 1));
    assert!(harness.noted(Note::JobRunning) && harness.kept().is_empty());
    assert_eq!(harness.outputs(), [Output::Refused(Refused::Running { job: JobId(1) })]);
    harness.answered(KvReply::Done);
    assert!(harness.outputs().contains(&Output::Accepted { job: JobId(1) }));
    assert_eq!(harness.node.view().jobs, 1);
}

#[test]
fn what_is_too_long_to_be_kept_is_refused_and_runs_where_nothing_is_kept() {
    let code = "x".repeat(Job::MAX_RECIPE as usize);
    let long = super::job(Program::Script { code: code.as_str().into() }, 1);
    let mut harness = in_charge();
    harness.submit(&long);
    assert!(matches!(harness.outputs()[..], [Output::Refused(Refused::InvalidJob(JobError::Recipe(_)))]));
    let mut alone = Harness::<Coordinator>::new(&config());
    alone.submit(&long);
    assert!(alone.outputs().contains(&Output::Accepted { job: JobId(1) }));
}

#[test]
fn a_refused_change_or_a_later_epoch_deposes() {
    for deposed_by_message in [false, true] {
        let mut harness = in_charge();
        harness.submit(&super::job(Program::WordCount, 1));
        if deposed_by_message {
            harness.hear(OTHER, Message::Alive { epoch: 2 });
        } else {
            harness.answered(KvReply::NotEqual);
        }
        assert!(harness.noted(Note::Deposed));
        if deposed_by_message {
            harness.answered(KvReply::NotEqual);
        }
        assert!(harness.outputs().contains(&Output::Refused(Refused::NotInCharge)), "its job is nobody's");
        let view = harness.node.view();
        assert_eq!((view.role, view.job), (CoordinatorRole::Standby, None));
        harness.ring(Timer::Alive);
        assert!(harness.is_silent(), "it no longer says that it is in charge");
    }
    let mut harness = in_charge();
    harness.hear(OTHER, Message::Alive { epoch: 1 });
    assert!(!harness.noted(Note::Deposed), "that is its own epoch");
}

#[test]
fn attempts_of_another_epoch_have_other_numbers() {
    let mut harness = in_charge();
    let mut store = Harness::<Store>::new(&shared());
    harness.submit(&super::job(Program::WordCount, 1));
    let recipe = harness.claims();
    assert!(!recipe.contains("Ishmael"), "the texts are in the shared file system");
    served(&mut harness, &mut store);
    let [KvRequest::Change { value: state, .. }] = &harness.kept()[..] else { panic!("the job is loaded") };
    let state = state.clone();
    harness.answered(KvReply::Done);
    harness.answered(KvReply::Done);
    assert_eq!(harness.given(1, 1), Some((TaskId::map(0), 1)));

    let mut other = Harness::<Coordinator>::new(&Config { id: OTHER, ..shared() });
    other.hear(COORDINATOR, Message::Alive { epoch: 1 });
    other.ring(Timer::TakeOver);
    other.answered(KvReply::Value(Some(state)));
    other.answered(KvReply::Value(Some(recipe)));
    other.answered(KvReply::Done);
    let view = other.node.view();
    assert_eq!((view.epoch, view.job.map(|job| (job.id, job.stage))), (2, Some((JobId(1), Stage::Map))));
    assert_eq!(other.given(2, 1), Some((TaskId::map(0), 100_001)));
    let (job, task, call) = (JobId(1), TaskId::map(0), Call::new(1, 2));
    other.hear(worker(1), Message::Report { call, job, task, attempt: 1, ending: completed() });
    assert!(!other.noted(Note::ReportUnmatched), "what was begun under the first still counts");
}

#[test]
fn a_job_that_died_while_it_was_loaded_is_told_dead_by_whoever_is_in_charge_until_there_is_another() {
    let mut harness = Harness::<Coordinator>::new(&shared());
    harness.hear(OTHER, Message::Alive { epoch: 1 });
    harness.ring(Timer::TakeOver);
    let begun =
        ReplicatedState { epoch: 1, jobs: 1, died: None, job: Some(ReplicatedJob::new(JobId(1), Time(5))) };
    harness.answered(KvReply::Value(Some(begun.to_json())));
    let [KvRequest::Change { value, .. }] = &harness.kept()[..] else { panic!("it takes over") };
    let value = value.clone();
    harness.answered(KvReply::Done);
    assert!(harness.noted(Note::JobDied));
    assert_eq!(harness.node.view().died, Some(JobId(1)));

    let config = Config { id: OTHER, ..shared() };
    let mut next = Harness::<Coordinator>::new(&config);
    next.hear(COORDINATOR, Message::Alive { epoch: 2 });
    next.takes_over(Some(value));
    assert!(!next.noted(Note::JobDied), "that has been said");
    assert_eq!(next.node.view().died, Some(JobId(1)));
    next.submit(&super::job(Program::WordCount, 1));
    next.answered(KvReply::Done);
    assert_eq!(next.node.view().died, None);
    assert!(
        matches!(&next.kept()[..], [KvRequest::Put { .. }, KvRequest::Delete { key }] if **key == *"mapreduce/job-1")
    );
}

#[test]
fn whoever_can_keep_nothing_no_longer_says_that_it_is_in_charge() {
    let mut harness = in_charge();
    harness.submit(&super::job(Program::WordCount, 1));
    for (seconds, says_so) in [(1, true), (2, true), (4, false)] {
        harness.at = Time::ZERO + Span::secs(seconds);
        harness.ring(Timer::Alive);
        assert_eq!(harness.said().contains(&Message::Alive { epoch: 1 }), says_so, "after {seconds} s");
    }
    harness.answered(KvReply::Done);
    harness.answered(KvReply::Done);
    harness.ring(Timer::Alive);
    assert!(harness.said().contains(&Message::Alive { epoch: 1 }));
}

#[test]
fn the_stores_silence_counts_from_its_last_answer_whatever_is_asked_meanwhile() {
    let says_so = |harness: &mut Harness<Coordinator>| {
        harness.ring(Timer::Alive);
        !harness.is_silent()
    };
    let mut harness = in_charge();
    harness.submit(&single_split());
    harness.claims();
    harness.at += Span::secs(3);
    served(&mut harness, &mut Harness::new(&config()));
    assert!(!says_so(&mut harness), "the second request is new, but the first is not");
    harness.answered(KvReply::Done);
    assert!(says_so(&mut harness));
    harness.at += Span::secs(3);
    assert!(!says_so(&mut harness));
}

#[test]
fn a_stored_job_that_a_client_has_overwritten_dies_with_its_coordinator() {
    let no_reduce_tasks = serde_json::to_string(&super::job(Program::WordCount, 0)).unwrap();
    let job = ReplicatedJob { loaded: true, ..ReplicatedJob::new(JobId(1), Time(5)) };
    let state = ReplicatedState { epoch: 1, jobs: 1, died: None, job: Some(job) };
    for description in ["whale", &no_reduce_tasks] {
        let mut harness = Harness::<Coordinator>::new(&shared());
        harness.hear(OTHER, Message::Alive { epoch: 1 });
        harness.ring(Timer::TakeOver);
        harness.answered(KvReply::Value(Some(state.to_json())));
        harness.answered(KvReply::Value(Some(description.into())));
        harness.answered(KvReply::Done);
        assert_eq!(harness.node.view().died, Some(JobId(1)));
    }
}
