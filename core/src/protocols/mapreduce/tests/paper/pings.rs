//! Tests of how a coordinator notices that a worker has failed, and of what it runs again (§3.3).

use super::*;

/// Returns a coordinator for which `W1` has completed maps 0 and 2, and runs map 3 and reduce 0. `W2` has
/// completed map 1, and runs reduce 1.
fn busy(config: &Config) -> Harness<Coordinator> {
    let mut coordinator = coordinator(config);
    for worker in [W1, W2, W1] {
        coordinator.completes_a_task(worker);
    }
    coordinator.hands_out(W1);
    coordinator.hands_out_reduce(W1);
    coordinator.hands_out_reduce(W2);
    coordinator
}

#[track_caller]
fn assert_only_the_work_of_w1_is_given_up(coordinator: &Harness<Coordinator>) {
    assert_eq!(coordinator.completed_maps(), [1]);
    assert_eq!(coordinator.workers_of(TaskId::map(3)), []);
    assert_eq!(coordinator.workers_of(TaskId::reduce(0)), []);
    assert_eq!(coordinator.workers_of(TaskId::reduce(1)), [W2]);
}

/// Returns each kind of message that a worker sends to its coordinator. The report is about no job.
fn signs_of_life(incarnation: u64) -> [Message; 4] {
    let call = Call::new(incarnation, 100);
    let report =
        Message::Report { call, job: JobId(9), task: TaskId::map(0), attempt: 1, ending: completed() };
    [Message::Pong { incarnation }, report, Message::Ask { call }, Message::AskForReduce { call }]
}

#[test]
fn every_worker_is_pinged_twice_a_second_while_a_job_runs() {
    let mut coordinator = Harness::<Coordinator>::new(&paper());
    assert!(coordinator.is_silent());
    for _job in 1..=2 {
        coordinator.loads(&single_split());
        for _ in 0..3 {
            assert_eq!(coordinator.pinged().iter().map(|(to, _)| *to).collect::<Vec<_>>(), WORKERS);
            assert_eq!(coordinator.timer(Timer::Ping), Some((Span::millis(500), Span::millis(500))));
            coordinator.pings_again(&[]);
        }
        coordinator.completes_a_task(W1);
        coordinator.completes_reduce_tasks(W1, 2);
        coordinator.ring(Timer::Ping);
        assert_eq!(coordinator.effects, []);
    }
}

#[test]
fn a_worker_is_marked_as_failed_once_when_it_has_missed_four_pings() {
    let mut coordinator = coordinator(&paper());
    for missed in 1..=6 {
        coordinator.pings_again(&[W2]);
        assert_eq!(coordinator.noted(Note::WorkerDead), missed == 4);
    }
    assert_eq!(coordinator.node.view().dead, [W2]);
    assert!(matches!(&coordinator.said_to(W2)[..], [Message::Ping(status)] if status.dead == [W2]));
}

#[test]
fn any_new_message_of_a_worker_makes_up_for_its_missed_pings() {
    for message in signs_of_life(1) {
        let mut coordinator = coordinator(&paper());
        (0..3).for_each(|_| coordinator.pings_again(&[W1]));
        coordinator.hear(W1, message.clone());
        (0..4).for_each(|_| coordinator.pings_again(&[W1]));
        assert_eq!(coordinator.node.view().dead, [], "{message:?}");
    }
}

#[test]
fn a_worker_that_only_repeats_its_requests_is_marked_as_failed_and_stays_so() {
    let [_, report, ask, ask_for_reduce] = signs_of_life(1);
    let second_report = Message::Report {
        call: Call::new(1, 101),
        job: JobId(9),
        task: TaskId::reduce(0),
        attempt: 1,
        ending: completed(),
    };
    // Each of its two slots has one open request.
    for requests in [[ask, ask_for_reduce], [report, second_report]] {
        let mut coordinator = coordinator(&paper());
        for round in 1..=8 {
            requests.iter().for_each(|request| coordinator.hear(W1, request.clone()));
            assert_eq!(
                coordinator.node.view().dead.contains(&W1),
                round > 5,
                "{requests:?} in round {round}"
            );
            coordinator.pings_again(&[W1]);
        }
        assert_eq!(coordinator.workers_of(TaskId::map(0)), []);
    }
}

#[test]
fn time_alone_takes_no_task_from_a_worker() {
    let mut coordinator = coordinator(&paper());
    let run = coordinator.hands_out(W1);
    assert_eq!(coordinator.timer(Timer::Overdue), None);
    coordinator.at += Span::secs(3_600);
    coordinator.ring(Timer::Ping);
    assert_eq!(coordinator.workers_of(run.task), [W1]);
}

#[test]
fn a_failed_worker_loses_its_running_tasks_and_its_completed_maps() {
    let mut coordinator = busy(&paper());
    coordinator.loses(&[W1]);
    assert_only_the_work_of_w1_is_given_up(&coordinator);
    let again = coordinator.hands_out(W3);
    assert_eq!((again.task, again.attempt), (TaskId::map(0), 2));
}

#[test]
fn a_completed_reduce_survives_its_worker_because_its_output_is_in_the_store() {
    let mut coordinator = Harness::loaded(&single_split(), &paper());
    coordinator.completes_a_task(W1);
    coordinator.completes_reduce_tasks(W1, 1);
    coordinator.loses(&[W1]);
    let job = coordinator.job();
    assert_eq!((job.stage, job.maps_completed, job.reduces_completed), (Stage::Map, 0, 1));
}

#[test]
fn of_an_attempt_and_its_backup_only_that_of_the_failed_worker_ends() {
    for (failed, left) in [(W1, W2), (W2, W1)] {
        let config = Config { backup_after: Some(Span::ZERO), ..paper() };
        let mut coordinator = Harness::loaded(&single_split(), &config);
        coordinator.hands_out(W1);
        coordinator.hands_out(W2);
        coordinator.loses(&[failed]);
        assert_eq!(coordinator.workers_of(TaskId::map(0)), [left]);
    }
}

#[test]
fn a_second_worker_may_fail_with_the_first_or_after_it() {
    let together: &[&[NodeId]] = &[&[W1, W2]];
    let in_turn: &[&[NodeId]] = &[&[W1], &[W1, W2]];
    for rounds in [together, in_turn] {
        let mut coordinator = busy(&paper());
        rounds.iter().for_each(|silent| coordinator.loses(silent));
        assert_eq!(coordinator.completed_maps(), [0; 0]);
        assert_eq!(coordinator.workers_of(TaskId::reduce(1)), []);
    }
}

#[test]
fn a_worker_that_comes_back_is_alive_and_can_fail_again() {
    let mut coordinator = coordinator(&paper());
    coordinator.loses(&[W1, W2]);
    coordinator.completes_a_task(W1);
    assert_eq!(coordinator.node.view().dead, [W2]);
    coordinator.loses(&[W1]);
    assert_eq!(coordinator.job().maps_completed, 0);
}

#[test]
fn a_worker_that_was_only_cut_off_may_still_complete_its_task() {
    let mut coordinator = coordinator(&paper());
    let run = coordinator.hands_out(W1);
    coordinator.loses(&[W1]);
    coordinator.hands_out(W2);
    coordinator.hears_of(W1, &run, completed());
    assert_eq!((coordinator.completed_maps(), coordinator.node.view().dead), ([0].into(), [].into()));
}

#[test]
fn any_message_of_a_new_process_gives_up_the_work_of_the_old_one() {
    for message in signs_of_life(2) {
        let mut coordinator = busy(&paper());
        coordinator.hear(W1, message.clone());
        assert!(coordinator.noted(Note::WorkerRestarted), "{message:?}");
        assert_eq!(coordinator.completed_maps(), [1], "{message:?}");
    }
    let mut coordinator = busy(&paper());
    coordinator.hear(W1, Message::Pong { incarnation: 2 });
    assert_only_the_work_of_w1_is_given_up(&coordinator);
}

#[test]
fn only_a_higher_incarnation_than_all_before_is_a_restart() {
    let mut coordinator = coordinator(&paper());
    // The first message tells nothing, and the messages of an old process may arrive late.
    for (incarnation, is_restart) in [(5, false), (5, false), (6, true), (5, false), (6, false), (9, true)] {
        coordinator.hear(W1, Message::Pong { incarnation });
        assert_eq!(coordinator.noted(Note::WorkerRestarted), is_restart, "incarnation {incarnation}");
    }
}

#[test]
fn a_failed_worker_that_returns_as_a_new_process_is_not_reset_again() {
    let mut coordinator = busy(&paper());
    coordinator.loses(&[W1]);
    coordinator.hear(W1, Message::Pong { incarnation: 2 });
    assert!(!coordinator.noted(Note::WorkerRestarted) && coordinator.node.view().dead.is_empty());
}

#[test]
fn a_slot_that_asks_again_without_a_report_has_abandoned_its_own_attempt() {
    let mut coordinator = busy(&paper());
    let map = coordinator.hands_out(W1);
    assert_eq!((map.task, map.attempt), (TaskId::map(3), 2));
    assert_eq!(coordinator.workers_of(TaskId::reduce(0)), [W1]);

    let reduce = coordinator.hands_out_reduce(W1);
    assert_eq!((reduce.task, reduce.attempt), (TaskId::reduce(0), 2));
    assert_eq!(coordinator.workers_of(map.task), [W1]);
}

#[test]
fn a_repeated_or_overtaken_request_abandons_nothing() {
    let mut coordinator = coordinator(&paper());
    let (older, newer) = (coordinator.new_call(), coordinator.new_call());
    for call in [newer, newer, older] {
        coordinator.hear(W1, Message::Ask { call });
        assert_eq!(coordinator.workers_of(TaskId::map(0)), [W1]);
        assert_eq!(coordinator.job().task(TaskId::map(0)).unwrap().attempts, 1);
    }
}

#[test]
fn the_first_request_in_a_job_ends_no_attempt_with_the_number_of_the_slots_last_one() {
    let mut coordinator = Harness::loaded(&single_split(), &paper());
    coordinator.completes_a_task(W1);
    coordinator.completes_reduce_tasks(W2, 2);
    coordinator.loads(&single_split());
    coordinator.hands_out(W2);
    assert_eq!(coordinator.is_asked(W1), Answer::Wait);
}

#[test]
fn one_unreadable_file_costs_all_maps_of_its_worker_but_a_late_report_of_it_costs_none() {
    let mut coordinator = coordinator(&paper());
    for worker in [W1, W2, W1] {
        coordinator.completes_a_task(worker);
    }
    let (first, second) = (coordinator.hands_out_reduce(W2), coordinator.hands_out_reduce(W3));
    coordinator.hears_of(W2, &first, AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() });
    assert_eq!((coordinator.completed_maps(), coordinator.workers_of(first.task)), ([1].into(), [].into()));

    coordinator.completes_a_task(W2);
    coordinator.hears_of(W3, &second, AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() });
    assert_eq!(coordinator.completed_maps(), [0, 1]);
}

#[test]
fn without_the_rule_a_failed_worker_keeps_its_work() {
    let mut coordinator = busy(&Config { rules: Rules::ALL.without(Rule::ResetDeadWorkers), ..paper() });
    (0..9).for_each(|_| coordinator.pings_again(&[W1]));
    coordinator.hear(W1, Message::Ask { call: Call::new(2, 1) });
    assert_eq!(coordinator.completed_maps(), [0, 1, 2]);
    assert_eq!((coordinator.answer(), coordinator.workers_of(TaskId::map(3))), (Answer::Wait, [W1].into()));
}
