//! Tests of requests on an unreliable network: the window, retries, and answers that come twice or do not
//! fit.

use super::*;

/// Returns a worker that has begun to read the output of three maps from the store.
fn reading(config: &Config) -> Harness<Worker> {
    let mut worker = Harness::<Worker>::new(config);
    worker.told(Answer::Run(Assignment { maps: 3, ..assignment(TaskId::reduce(0)) }));
    worker
}

#[test]
fn a_request_beyond_the_window_waits_for_an_answer_to_another() {
    let mut worker = reading(&Config { window: 2, ..config() });
    assert_eq!(worker.requested(), [(STORE, of_map(0), 0), (STORE, of_map(1), 0)]);
    worker.reads(STORE, "", 0);
    assert_eq!(worker.requested(), [(STORE, of_map(2), 0)]);
}

#[test]
fn a_read_from_the_store_is_repeated_for_as_long_as_it_takes() {
    let mut worker = reading(&config());
    let reads = worker.sent();
    worker.ring(Timer::Retry);
    for _ in 0..3 * config().max_retries {
        worker.ring(Timer::Retry);
        assert_eq!((worker.sent(), worker.timer(Timer::Retry)), (reads.clone(), Some(config().retry)));
    }
}

#[test]
fn the_retry_timer_stops_without_requests_and_starts_again_with_the_next() {
    let mut worker = Harness::<Worker>::new(&config());
    worker.told(Answer::Wait);
    worker.ring(Timer::Retry);
    assert_eq!(worker.timer(Timer::Retry), None);
    worker.ring(Timer::Poll);
    assert_eq!(worker.timer(Timer::Retry), Some(config().retry));
}

#[test]
fn new_requests_do_not_put_off_the_retry_of_an_old_one() {
    let mut worker = reading(&config());
    worker.reads(STORE, "", 2);
    assert_eq!((worker.requested().len(), worker.timer(Timer::Retry)), (1, None));
}

#[test]
fn a_request_that_no_coordinator_answers_goes_to_each_in_turn() {
    let mut worker = Harness::<Worker>::new(&replicated(config()));
    let ask = worker.said().remove(0);
    worker.ring(Timer::Retry);
    for coordinator in [OTHER, COORDINATOR, OTHER] {
        worker.ring(Timer::Retry);
        assert_eq!(worker.sent(), [(coordinator, ask.clone())]);
    }
}

#[test]
fn a_report_goes_to_the_next_coordinator_only_if_its_own_is_silent() {
    let mut worker = Harness::<Worker>::new(&replicated(config()));
    worker.given(TaskId::map(0));
    worker.ring(Timer::Retry);
    worker.ring(Timer::Retry);
    worker.reads(STORE, "whale", 1);
    worker.ring(Timer::Work);
    served(&mut worker, &mut Harness::new(&config()));
    let report = worker.said_to(COORDINATOR);
    assert!(matches!(report[..], [Message::Report { .. }]), "it was the store that was slow");

    worker.ring(Timer::Retry);
    worker.ring(Timer::Retry);
    assert_eq!(worker.said_to(OTHER), report);
}

#[test]
fn a_chunk_that_arrives_twice_counts_once() {
    let mut worker = reading(&config());
    worker.reads(STORE, "", 0);
    worker.reads(STORE, "", 0);
    assert!(worker.noted(Note::AnswerStale));
    assert_eq!(worker.activity(), Activity::Reading { got: 1, of: 3 });
}

#[test]
fn an_answer_of_the_wrong_kind_leaves_its_request_open() {
    let mut worker = reading(&config());
    worker.file_reply(STORE, FileOutcome::Done);
    assert!(worker.noted(Note::NotForMe));
    worker.reads(STORE, "", 0);
    assert_eq!(worker.activity(), Activity::Reading { got: 1, of: 3 });
}

#[test]
fn an_attempt_that_ends_drops_its_open_and_its_queued_requests() {
    let mut worker = Harness::<Worker>::new(&Config { window: 1, map_output: MapOutput::Local, ..config() });
    let sources = [W1, W2, W3].map(|worker| Some(Source { worker, attempt: 1 })).into();
    worker.told(Answer::Run(Assignment { maps: 3, sources, ..assignment(TaskId::reduce(0)) }));
    (0..=config().max_retries).for_each(|_| worker.ring(Timer::Retry));
    assert_eq!(
        worker.reported(),
        Some(AttemptOutcome::Unread { map: 0, attempt: 1, silent: [W1, W2, W3].into() }),
        "no read holds the report up"
    );
}

#[test]
fn a_coordinator_repeats_its_requests_to_the_store() {
    let mut coordinator = Harness::<Coordinator>::new(&config());
    coordinator.submit(&single_split());
    let creation = coordinator.sent();
    coordinator.ring(Timer::Retry);
    coordinator.ring(Timer::Retry);
    assert_eq!(coordinator.sent(), creation);
    Stores::new().serve(&mut coordinator);
    assert_eq!(coordinator.job().stage, Stage::Map);
}

#[test]
fn a_late_copy_of_a_coordinators_request_does_not_change_a_split() {
    let mut coordinator = Harness::<Coordinator>::new(&config());
    let mut store = Harness::new(&config());
    coordinator.submit(&super::job(Program::WordCount, 1));
    for request in served(&mut coordinator, &mut store) {
        store.hear(COORDINATOR, Message::File { call: Call::default(), request });
        assert_eq!(store.node.view().text(SPLIT).as_deref(), Some(TEXT[0]));
    }
}

#[test]
fn a_new_job_does_not_take_the_answer_to_a_request_of_the_previous_one() {
    let mut coordinator = Harness::loaded(&single_split(), &config());
    coordinator.completes_tasks(W1, 3);
    let [Message::File { call, .. }] = coordinator.said_to(STORE)[..] else { panic!("it cleans up") };
    coordinator.loads(&single_split());
    coordinator.hear(STORE, Message::FileReply { call, outcome: FileOutcome::Done });
    assert!(coordinator.noted(Note::AnswerStale));
}

#[test]
fn a_restarted_coordinator_does_not_take_an_answer_from_before_its_crash() {
    let mut before = Harness::<Coordinator>::new(&config());
    before.submit(&single_split());
    let [Message::File { call, .. }] = before.said()[..] else { panic!("it creates the split") };
    let mut after = before.restarted(&config());
    after.submit(&single_split());
    after.hear(STORE, Message::FileReply { call, outcome: FileOutcome::Done });
    assert!(after.noted(Note::AnswerStale));
}
