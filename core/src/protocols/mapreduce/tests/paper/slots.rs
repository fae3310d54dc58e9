//! Tests of a worker's two slots, one for maps and one for a reduce task (§5.3), and of its answers to pings.

use super::*;

/// Returns a worker that reads map 0's split from `W2`, and the input of reduce 0 from `W3`.
fn with_both_slots_reading() -> Harness<Worker> {
    let mut worker = Harness::<Worker>::new(&Config { id: W1, ..paper_in(Racks::new([(W2, 0)].into())) });
    worker.given(TaskId::map(0));
    worker.begins_to_reduce(&[on(W3)]);
    worker
}

fn activity_in(worker: &Harness<Worker>, phase: Phase) -> Option<Activity> {
    worker.node.view().attempt_in(phase).map(|(_, activity)| activity)
}

#[test]
fn a_ping_is_answered_with_the_incarnation_and_only_that_answer_passes_the_disk() {
    let mut worker = worker().restarted(&paper());
    worker.is_pinged(status(0, &[None]));
    let [pong, ask] = &worker.said_to(COORDINATOR)[..] else { panic!("it answers and asks") };
    assert_eq!(*pong, Message::Pong { incarnation: 2 });
    assert!(matches!(ask, Message::AskForReduce { call } if call.incarnation == 2));
    assert!(Worker::leaves_early(&paper(), pong));

    let call = Call::default();
    let written = Message::FileReply { call, outcome: FileOutcome::Done };
    let report =
        Message::Report { call, job: JobId(1), task: TaskId::map(0), attempt: 1, ending: completed() };
    for promise in [ask, &written, &report] {
        assert!(!Worker::leaves_early(&paper(), promise), "{promise:?}");
    }
}

#[test]
fn the_slot_for_reduce_tasks_asks_at_each_ping_that_finds_it_idle() {
    let mut worker = worker();
    let asks_at_ping = |worker: &mut Harness<Worker>| {
        worker.is_pinged(status(1, &[on(W2)]));
        worker.said().iter().any(|message| matches!(message, Message::AskForReduce { .. }))
    };
    for answer in [Answer::Wait, Answer::NoJob, Answer::Run(reduce_from(&[on(W2)]))] {
        assert!(asks_at_ping(&mut worker));
        assert!(!asks_at_ping(&mut worker), "its request is still open");
        worker.told_for_reduce(answer);
        assert_eq!(worker.timer(Timer::Poll), None);
    }
    assert!(!asks_at_ping(&mut worker));
}

#[test]
fn each_slot_repeats_its_own_requests_by_its_own_timer() {
    let mut worker = worker();
    let for_map = worker.said();
    worker.is_pinged(status(0, &[None]));
    assert_eq!(worker.timer(Timer::ReduceRetry), Some(config().retry));
    let for_reduce = [Message::AskForReduce { call: worker.latest_ask_for_reduce() }].into();
    for (timer, requests) in [(Timer::Retry, for_map), (Timer::ReduceRetry, for_reduce)] {
        worker.ring(timer);
        worker.ring(timer);
        assert_eq!((worker.said(), worker.timer(timer)), (requests, Some(config().retry)));
    }
}

#[test]
fn the_two_slots_never_use_the_same_number_for_a_request() {
    let mut worker = worker();
    let mut calls = Vec::new();
    for _ in 0..3 {
        calls.push(worker.latest_ask());
        worker.told(Answer::Wait);
        worker.is_pinged(status(0, &[None]));
        calls.push(worker.latest_ask_for_reduce());
        worker.told_for_reduce(Answer::Wait);
        worker.ring(Timer::Poll);
    }
    assert!(calls.is_sorted_by(|earlier, later| earlier < later), "{calls:?}");
}

#[test]
fn a_map_and_a_reduce_task_run_side_by_side_and_each_slot_asks_for_its_next() {
    let mut worker = with_both_slots_reading();
    let mut store = Harness::new(&config());
    worker.reads(W3, &pairs(&[("sea", "1")]), 1);
    assert!(worker.timer(Timer::ReduceWork).is_some() && worker.timer(Timer::Work).is_none());
    assert_eq!(activity_in(&worker, Phase::Map), Some(Activity::Reading { got: 0, of: 1 }));
    worker.reads(W2, "whale", 1);

    for (timer, phase) in [(Timer::Work, Phase::Map), (Timer::ReduceWork, Phase::Reduce)] {
        assert!(matches!(activity_in(&worker, phase), Some(Activity::Working { .. })));
        worker.ring(timer);
        served(&mut worker, &mut store);
        let [Message::Report { call, task, .. }] = worker.said()[..] else { panic!("it reports") };
        assert_eq!(task.phase, phase);
        worker.hear(COORDINATOR, Message::Reported { call });
        assert_eq!(matches!(worker.said()[..], [Message::AskForReduce { .. }]), phase == Phase::Reduce);
        assert_eq!(activity_in(&worker, phase), None);
    }
    assert_eq!(worker.node.view().done, 2);
}

#[test]
fn a_reduce_task_that_is_given_up_leaves_the_map_beside_it_alone() {
    let mut worker = with_both_slots_reading();
    worker.is_pinged(JobStatus { job: JobId(2), ..status(0, &[None]) });
    assert_eq!(activity_in(&worker, Phase::Reduce), None);
    worker.reads(W2, "whale", 1);
    assert_eq!(activity_in(&worker, Phase::Map), Some(Activity::Working { bytes: 5, records: 1 }));
}

#[test]
fn a_reduce_task_that_waits_for_maps_does_not_keep_its_worker_from_running_them() {
    let mut worker = worker();
    worker.told(Answer::Wait);
    worker.begins_to_reduce(&[None]);
    worker.ring(Timer::Poll);
    worker.given(TaskId::map(0));
    assert!(activity_in(&worker, Phase::Map).is_some() && activity_in(&worker, Phase::Reduce).is_some());
}
