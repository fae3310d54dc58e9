//! Tests of the coordinator's part in the early shuffle (§5.3): when it hands out reduce tasks, and what it
//! tells their workers (§3.2).

use super::*;

/// Returns the workers that the last input told where the maps' output is, each with what it was told.
fn announced(coordinator: &Harness<Coordinator>) -> Vec<(NodeId, Rc<JobStatus>)> {
    let announced = coordinator.sent().into_iter().filter_map(|(to, message)| match message {
        Message::MapOutputs(status) => Some((to, status)),
        _ => None,
    });
    announced.collect()
}

/// Returns what the last input told `W3`, which must be the only worker that was told anything.
#[track_caller]
fn announced_to_w3(coordinator: &Harness<Coordinator>) -> Rc<JobStatus> {
    let [(W3, status)] = &announced(coordinator)[..] else { panic!("{:?}", announced(coordinator)) };
    status.clone()
}

#[test]
fn reduce_tasks_begin_after_the_first_map_and_without_the_rule_after_the_last() {
    for (rules, maps) in [(Rules::ALL, 1), (Rules::ALL.without(Rule::EarlyShuffle), 4)] {
        let mut coordinator = coordinator(&Config { rules, ..paper() });
        for _ in 0..maps {
            assert_eq!(coordinator.is_asked_for_reduce(W2), Answer::Wait);
            coordinator.completes_a_task(W1);
        }
        assert_eq!(coordinator.hands_out_reduce(W2).task, TaskId::reduce(0));
    }
}

#[test]
fn a_reduce_task_comes_with_the_latest_status() {
    let mut coordinator = coordinator(&paper());
    coordinator.completes_a_task(W1);
    let reduce = coordinator.hands_out_reduce(W3);
    assert_eq!(*reduce.sources, [on(W1), None, None, None]);
    assert_eq!(announced_to_w3(&coordinator).sources, reduce.sources);
}

#[test]
fn each_completion_and_each_loss_is_announced_to_the_reducers_under_a_higher_version() {
    let mut coordinator = coordinator(&paper());
    coordinator.is_asked_for_reduce(W2);
    coordinator.completes_a_task(W1);
    coordinator.hands_out_reduce(W3);
    let mut statuses = Vec::from([announced_to_w3(&coordinator)]);
    coordinator.completes_a_task(W2);
    statuses.push(announced_to_w3(&coordinator));
    coordinator.loses(&[W1]);
    statuses.push(announced_to_w3(&coordinator));
    coordinator.completes_a_task(W2);
    statuses.push(announced_to_w3(&coordinator));

    let again = Some(Source { worker: W2, attempt: 2 });
    let sources: Vec<_> = statuses.iter().map(|status| &status.sources[..2]).collect();
    assert_eq!(sources, [[on(W1), None], [on(W1), on(W2)], [None, on(W2)], [again, on(W2)]]);
    assert!(statuses.is_sorted_by(|earlier, later| earlier.version < later.version));
}

#[test]
fn every_reducer_is_told() {
    let mut coordinator = coordinator(&paper());
    coordinator.completes_a_task(W1);
    coordinator.hands_out_reduce(W2);
    coordinator.hands_out_reduce(W3);
    coordinator.completes_a_task(W1);
    assert!(matches!(announced(&coordinator)[..], [(W2, _), (W3, _)]));
}

#[test]
fn an_unchanged_status_goes_out_only_with_the_pings() {
    let mut coordinator = coordinator(&paper());
    coordinator.completes_a_task(W1);
    coordinator.hands_out_reduce(W3);
    let status = announced_to_w3(&coordinator);
    coordinator.pings_again(&[]);
    assert_eq!(coordinator.said_to(W3), [Message::Ping(status)]);
}

#[test]
fn a_reducer_of_the_previous_job_is_not_told_of_the_maps_of_this_one() {
    let mut coordinator = coordinator(&paper());
    coordinator.completes_tasks(W1, 4);
    coordinator.completes_reduce_tasks(W2, 2);
    coordinator.loads(&job(Program::WordCount, 2));
    coordinator.completes_a_task(W1);
    coordinator.hands_out_reduce(W3);
    coordinator.completes_a_task(W1);
    assert_eq!(announced_to_w3(&coordinator).job, JobId(2));
}

#[test]
fn a_reduce_task_gets_a_backup_when_it_has_taken_long_since_the_last_map() {
    let config = Config { backup_after: Some(Span::secs(2)), ..paper() };
    let mut coordinator = Harness::loaded(&job(Program::WordCount, 1), &config);
    coordinator.completes_tasks(W1, 3);
    let last_map = coordinator.hands_out(W1);
    coordinator.hands_out_reduce(W2);
    coordinator.at += Span::secs(10);
    assert_eq!(coordinator.is_asked_for_reduce(W3), Answer::Wait, "the reduce task only waits for a map");

    coordinator.hears_of(W1, &last_map, completed());
    coordinator.at += Span::millis(1_999);
    assert_eq!(coordinator.is_asked_for_reduce(W3), Answer::Wait);
    coordinator.at += Span::millis(1);
    assert_eq!(coordinator.is_asked(W3), Answer::Wait, "the slot for maps backs up only maps");
    assert!(coordinator.hands_out_reduce(W3).backup);
}

#[test]
fn a_slow_map_gets_a_backup_although_reduce_tasks_are_idle() {
    let mut coordinator =
        Harness::loaded(&single_split(), &Config { backup_after: Some(Span::secs(2)), ..paper() });
    coordinator.hands_out(W1);
    assert_eq!(coordinator.is_asked(W2), Answer::Wait);
    coordinator.at += Span::secs(2);
    let backup = coordinator.hands_out(W2);
    assert_eq!((backup.task, backup.backup), (TaskId::map(0), true));
}
