//! Tests of long polling: a coordinator wakes its waiting workers when there is a task, and they ask again.

use super::*;

/// Returns the configuration for long polls with the scheduling of the lab.
fn long_polling() -> Config {
    Config { long_poll: true, ..config() }
}

/// Returns the workers that the last input woke, each with true if that was for a reduce task.
fn woken(coordinator: &Harness<Coordinator>) -> Vec<(NodeId, bool)> {
    let woken = coordinator.sent().into_iter().filter_map(|(to, message)| match message {
        Message::Wake { for_reduce, .. } => Some((to, for_reduce)),
        _ => None,
    });
    woken.collect()
}

#[test]
fn every_waiting_worker_is_woken_once_when_a_job_is_loaded() {
    let mut coordinator = Harness::<Coordinator>::new(&long_polling());
    let call = coordinator.new_call();
    coordinator.hear(W1, Message::Ask { call });
    coordinator.is_asked(W2);
    coordinator.submit(&single_split());
    assert_eq!(woken(&coordinator), []);

    Stores::new().serve(&mut coordinator);
    assert_eq!(woken(&coordinator), [(W1, false), (W2, false)], "one of them may be down");
    assert_eq!(coordinator.said_to(W1), [Message::Wake { call, for_reduce: false }]);
    coordinator.hear(W1, Message::Ask { call });
    assert_eq!(woken(&coordinator), [], "a copy of the request is not a new wait");
}

#[test]
fn a_worker_that_came_too_late_is_woken_again_and_one_with_a_task_is_not() {
    let mut coordinator = Harness::<Coordinator>::new(&long_polling());
    coordinator.is_asked(W1);
    coordinator.is_asked(W2);
    coordinator.loads(&single_split());
    let map = coordinator.hands_out(W1);
    assert_eq!(coordinator.is_asked(W2), Answer::Wait);
    assert_eq!(coordinator.is_asked(W2), Answer::Wait);
    coordinator.hears_of(W1, &map, completed());
    assert_eq!(woken(&coordinator), [(W2, false)]);
}

#[test]
fn a_task_that_times_out_wakes_a_worker_only_with_long_polls() {
    for (long_poll, expected) in [(true, &[(W2, false)][..]), (false, &[])] {
        let mut coordinator = Harness::loaded(&single_split(), &Config { long_poll, ..config() });
        coordinator.hands_out(W1);
        coordinator.is_asked(W2);
        coordinator.ring(Timer::Overdue);
        assert_eq!(woken(&coordinator), expected);
    }
}

#[test]
fn the_idle_tasks_of_a_failed_job_wake_nobody() {
    let mut coordinator = Harness::loaded(&single_split(), &Config { max_failures: 1, ..long_polling() });
    let map = coordinator.hands_out(W1);
    coordinator.is_asked(W2);
    coordinator.hears_of(W1, &map, thrown());
    assert_eq!(woken(&coordinator), []);
}

#[test]
fn each_slot_of_a_worker_is_woken_for_its_own_kind_of_task() {
    let mut coordinator = Harness::loaded(&single_split(), &paper());
    let map = coordinator.hands_out(W1);
    coordinator.is_asked(W2);
    coordinator.is_asked_for_reduce(W2);
    coordinator.hears_of(W1, &map, completed());
    assert_eq!(woken(&coordinator), [(W2, true)]);
    coordinator.loses(&[W1]);
    assert_eq!(woken(&coordinator), [(W2, false)]);
}

#[test]
fn a_woken_worker_asks_anew_at_once_even_if_the_call_overtook_the_answer() {
    for answer in [Some(Answer::Wait), Some(Answer::NoJob), None] {
        let mut worker = Harness::<Worker>::new(&long_polling());
        let call = worker.latest_ask();
        if let Some(answer) = answer {
            worker.told(answer);
        }
        worker.hear(COORDINATOR, Message::Wake { call, for_reduce: false });
        assert_eq!(worker.said(), [Message::Ask { call: Call { number: 2, ..call } }]);
        assert!(worker.effects.contains(&Effect::CancelTimer(Timer::Poll)));

        worker.hear(COORDINATOR, Message::Answer { call, answer: Answer::Wait });
        assert_eq!(worker.activity(), Activity::Asking);
    }
}

#[test]
fn a_late_wake_up_call_does_not_disturb_a_worker_that_asks_or_works() {
    let mut worker = Harness::<Worker>::new(&long_polling());
    let late = Message::Wake { call: worker.latest_ask(), for_reduce: false };
    worker.told(Answer::Wait);
    worker.ring(Timer::Poll);
    worker.hear(COORDINATOR, late.clone());
    assert!(worker.is_silent());

    worker.given(TaskId::map(0));
    worker.hear(COORDINATOR, late);
    assert!(worker.is_silent() && matches!(worker.activity(), Activity::Reading { .. }));
}

#[test]
fn a_worker_asks_the_coordinator_that_woke_it() {
    let mut worker = Harness::<Worker>::new(&replicated(long_polling()));
    let call = worker.latest_ask();
    // After this answer the worker would ask the other coordinator next.
    worker.told(Answer::NoJob);
    worker.hear(COORDINATOR, Message::Wake { call, for_reduce: false });
    assert!(matches!(worker.sent()[..], [(COORDINATOR, Message::Ask { .. })]));
}

#[test]
fn a_wake_up_call_for_a_reduce_task_leaves_the_poll_for_maps_alone() {
    let mut worker = worker();
    worker.told(Answer::Wait);
    worker.is_pinged(status(0, &[None]));
    worker.told_for_reduce(Answer::Wait);
    worker.hear(COORDINATOR, Message::Wake { call: worker.latest_ask_for_reduce(), for_reduce: true });
    assert!(matches!(worker.said()[..], [Message::AskForReduce { .. }]));
    assert!(!worker.effects.contains(&Effect::CancelTimer(Timer::Poll)));
}
