//! Tests of what readers and the coordinator learn from failed fetches.

use super::*;

fn local() -> Config {
    Config { map_output: MapOutput::Local, ..config() }
}

/// Returns a coordinator whose four maps were completed by these workers.
fn after_maps(workers: [NodeId; 4]) -> Harness<Coordinator> {
    let mut coordinator = Harness::loaded(&super::job(Program::WordCount, 3), &local());
    for worker in workers {
        coordinator.completes_a_task(worker);
    }
    coordinator
}

/// Lets a reduce task report that it gets no answer from these workers.
fn fails(coordinator: &mut Harness<Coordinator>, reader: NodeId, reduce: &Assignment, silent: &[NodeId]) {
    let sources = (0..).zip(reduce.sources.iter().flatten());
    let (map, source) = sources.filter(|(_, source)| silent.contains(&source.worker)).last().unwrap();
    let ending = AttemptOutcome::Unread { map, attempt: source.attempt, silent: silent.into() };
    coordinator.hears_of(reader, reduce, ending);
}

fn fails_to_reduce(coordinator: &mut Harness<Coordinator>, reader: NodeId, silent: &[NodeId]) {
    let reduce = coordinator.hands_out(reader);
    fails(coordinator, reader, &reduce, silent);
}

fn excluded(coordinator: &Harness<Coordinator>) -> Vec<NodeId> {
    coordinator.node.view().excluded.iter().map(|exclusion| exclusion.worker).collect()
}

/// Returns how often a worker must ask until it gets a task.
fn requests_until_task(coordinator: &mut Harness<Coordinator>, worker: NodeId) -> Option<u32> {
    (1..100).find(|_| coordinator.is_asked(worker) != Answer::Wait)
}

#[test]
fn a_silent_worker_is_excluded_and_all_its_maps_run_again() {
    let mut coordinator = after_maps([W1, W2, W1, W3]);
    fails_to_reduce(&mut coordinator, W2, &[W1]);
    assert!(coordinator.noted(Note::WorkerExcluded));
    assert_eq!((excluded(&coordinator), coordinator.job().lost), ([W1].into(), 2));

    assert_eq!(coordinator.is_asked(W1), Answer::Wait);
    assert!(coordinator.noted(Note::AskOfExcluded));
    assert_eq!(coordinator.hands_out(W3).task, TaskId::map(0));
}

#[test]
fn a_reader_that_cannot_reach_most_workers_is_blamed_and_their_output_is_kept() {
    let mut coordinator = after_maps([W1, W2, W1, W3]);
    fails_to_reduce(&mut coordinator, W1, &[W2, W3]);
    assert_eq!((excluded(&coordinator), coordinator.job().lost), ([W1].into(), 0));

    fails_to_reduce(&mut coordinator, W2, &[W1]);
    assert_eq!((excluded(&coordinator), coordinator.job().lost), ([W1].into(), 2));
}

#[test]
fn of_two_workers_that_blame_each_other_only_the_first_is_believed() {
    let mut coordinator = after_maps([W1, W2, W1, W2]);
    let (first, second) = (coordinator.hands_out(W1), coordinator.hands_out(W2));
    fails(&mut coordinator, W1, &first, &[W2]);
    fails(&mut coordinator, W2, &second, &[W1]);
    assert_eq!((excluded(&coordinator), coordinator.job().lost), ([W2].into(), 2));
}

#[test]
fn a_reader_that_misses_its_own_output_computes_it_again() {
    let mut coordinator = after_maps([W1; 4]);
    fails_to_reduce(&mut coordinator, W1, &[W1]);
    assert_eq!((excluded(&coordinator), coordinator.job().lost), (Vec::new(), 4));
}

#[test]
fn a_map_that_an_excluded_worker_completes_does_not_count() {
    let mut coordinator = after_maps([W1, W2, W2, W3]);
    let (first, second) = (coordinator.hands_out(W2), coordinator.hands_out(W3));
    coordinator.hears_of(W2, &first, AttemptOutcome::Unread { map: 3, attempt: 1, silent: Vec::new() });
    let map = coordinator.hands_out(W1);
    fails(&mut coordinator, W3, &second, &[W1]);
    assert_eq!(coordinator.workers_of(map.task), []);

    coordinator.hears_of(W1, &map, completed());
    assert!(coordinator.noted(Note::ReportOfLostOutput));
    assert_eq!(coordinator.job().maps_completed, 2);
}

#[test]
fn an_excluded_worker_gets_the_tasks_that_no_other_takes_and_is_then_believed() {
    let mut coordinator = after_maps([W1, W2, W1, W3]);
    fails_to_reduce(&mut coordinator, W1, &[W2, W3]);
    for _ in 0..3 {
        assert_eq!(coordinator.is_asked(W1), Answer::Wait);
    }
    let reduce = coordinator.hands_out(W1);
    assert!(coordinator.noted(Note::WorkerAdmitted));

    fails(&mut coordinator, W1, &reduce, &[W2, W3]);
    assert_eq!((excluded(&coordinator), coordinator.job().lost), ([W2, W3].into(), 2));
    assert_eq!(requests_until_task(&mut coordinator, W2), Some(8), "the next swap takes twice as long");
}

#[test]
fn an_excluded_worker_gets_no_task_while_another_works() {
    let mut coordinator = after_maps([W1, W2, W1, W1]);
    fails_to_reduce(&mut coordinator, W2, &[W1]);
    for _ in 0..2 {
        for _ in 0..3 {
            assert_eq!(coordinator.is_asked(W1), Answer::Wait);
        }
        coordinator.completes_a_task(W2);
    }
    coordinator.hands_out(W2);
    assert_eq!(requests_until_task(&mut coordinator, W1), None);
}

#[test]
fn a_worker_that_has_restarted_is_admitted_and_an_old_report_does_not_exclude_it_again() {
    let mut coordinator = after_maps([W1, W2, W1, W3]);
    let reduce = coordinator.hands_out(W2);
    fails(&mut coordinator, W2, &reduce, &[W1]);

    coordinator.hear(W1, Message::Ask { call: Call::new(99, 1) });
    assert!(coordinator.noted(Note::WorkerAdmitted));
    assert_eq!(assigned(coordinator.answer()).task, TaskId::map(0));
    fails(&mut coordinator, W2, &reduce, &[W1]);
    assert_eq!(excluded(&coordinator), []);
}

/// Returns a worker that has waited so many retry periods for a reduce task with these sources.
fn reducing_after(periods: u32, sources: &[NodeId], config: &Config) -> Harness<Worker> {
    let mut worker = Harness::<Worker>::new(config);
    (0..periods).for_each(|_| worker.ring(Timer::Retry));
    let maps = sources.len() as u32;
    let sources = sources.iter().map(|&worker| Some(Source { worker, attempt: 1 })).collect();
    worker.told(Answer::Run(Assignment { maps, sources, ..assignment(TaskId::reduce(0)) }));
    worker
}

fn periods_until_report(worker: &mut Harness<Worker>) -> Option<u32> {
    (1..100).find(|_| {
        worker.ring(Timer::Retry);
        worker.reported().is_some()
    })
}

#[test]
fn a_readers_patience_grows_with_the_time_that_the_coordinator_takes_to_answer() {
    let waits = |periods, config: &Config| periods_until_report(&mut reducing_after(periods, &[W2], config));
    assert_eq!([0, 1, 7, 50].map(|periods| waits(periods, &local())), [6, 6, 22, 65].map(Some));
    assert_eq!(waits(7, &Config { learns_from_fetches: false, ..local() }), Some(6));
}

#[test]
fn a_worker_that_answers_one_read_is_not_silent() {
    let mut worker = reducing_after(0, &[W2, W2], &local());
    (0..4).for_each(|_| worker.ring(Timer::Retry));
    worker.file_reply(W2, FileOutcome::Chunk { bytes: Bytes::default(), of: 1 });
    assert_eq!(periods_until_report(&mut worker), Some(6));
}

#[test]
fn a_reader_whose_window_is_blocked_asks_the_other_workers_and_names_only_the_silent_ones() {
    let mut worker = reducing_after(0, &[W1, W1, W2, W3], &Config { window: 1, ..local() });
    (0..2).for_each(|_| worker.ring(Timer::Retry));
    worker.file_reply(W2, FileOutcome::Chunk { bytes: Bytes::default(), of: 1 });

    periods_until_report(&mut worker);
    let Some(AttemptOutcome::Unread { silent, .. }) = worker.reported() else { panic!("it gives up") };
    assert_eq!(silent, [W1, W3]);
}
