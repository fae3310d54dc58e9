//! Tests of pings and of the early shuffle when coordinators are replicated, and one follows another.

use super::*;

fn with_standby() -> Config {
    replicated(paper())
}

/// Returns the stores, and the first coordinator with a job of which `W1` has completed two maps and `W2`
/// one.
fn begun() -> (Stores, Harness<Coordinator>) {
    let mut stores = Stores::new();
    let mut first = stores.start(&job(Program::WordCount, 2), &with_standby());
    stores.complete_tasks(&mut first, W1, 2);
    stores.complete_tasks(&mut first, W2, 1);
    (stores, first)
}

#[test]
fn a_reducer_is_told_of_a_map_only_when_its_completion_is_recorded() {
    let (mut stores, mut first) = begun();
    first.hands_out_reduce(W3);
    first.completes_a_task(W1);
    assert!(first.is_silent());
    stores.serve(&mut first);
    assert!(matches!(first.said_to(W3)[..], [Message::MapOutputs(_)]));
}

#[test]
fn a_successor_pings_at_once_with_the_status_that_its_predecessor_had() {
    let (mut stores, mut first) = begun();
    first.loses(&[W1]);
    stores.serve(&mut first);
    first.pings_again(&[]);
    assert_eq!(*first.pinged()[0].1.sources, [None, None, on(W2), None]);
    assert_eq!(stores.elect(&with_standby()).pinged(), first.pinged());
}

#[test]
fn a_successor_notices_that_a_worker_has_failed_with_its_predecessor() {
    let (mut stores, _) = begun();
    let mut second = stores.elect(&with_standby());
    second.loses(&[W1]);
    stores.serve(&mut second);
    assert_eq!(second.completed_maps(), [2]);
    assert_eq!(stores.elect(&with_standby()).completed_maps(), [2]);
}

#[test]
fn a_standby_neither_pings_nor_hands_out_reduce_tasks() {
    let (_, mut first) = begun();
    first.hear(OTHER, Message::Alive { epoch: 2 });
    first.ring(Timer::Ping);
    assert_eq!(first.effects, []);
    let call = first.new_call();
    first.hear(W1, Message::AskForReduce { call });
    assert!(first.noted(Note::NotInCharge) && first.is_silent());
}

#[test]
fn a_coordinator_that_returns_to_charge_pings_again_and_judges_its_workers_anew() {
    let (mut stores, mut first) = begun();
    first.loses(&[W3]);
    let mut second = stores.elect(&with_standby());
    first.hear(OTHER, Message::Alive { epoch: 2 });
    stores.complete_tasks(&mut second, W3, 1);

    stores.put_in_charge(&mut first);
    assert_eq!((first.pinged().len(), first.node.view().dead), (3, [].into()));
    first.loses(&[W3]);
    stores.serve(&mut first);
    assert_eq!(first.completed_maps(), [0, 1, 2]);
}

#[test]
fn a_ping_turns_the_request_for_a_reduce_task_to_the_coordinator_in_charge() {
    let mut worker = Harness::<Worker>::new(&Config { id: W1, ..with_standby() });
    worker.is_pinged(status(0, &[None]));
    let ask = Message::AskForReduce { call: worker.latest_ask_for_reduce() };
    worker.hear(OTHER, Message::Ping(status(0, &[None]).into()));
    assert_eq!(worker.sent(), [(OTHER, Message::Pong { incarnation: 1 }), (OTHER, ask)]);
}

#[test]
fn a_reduce_task_goes_on_under_a_new_coordinator_and_sends_it_no_file_request() {
    let mut worker = Harness::<Worker>::new(&Config { id: W1, ..with_standby() });
    worker.begins_to_reduce(&[on(W2)]);
    worker.hear(OTHER, Message::Ping(status(1, &[on(W2)]).into()));
    assert_eq!(worker.sent(), [(OTHER, Message::Pong { incarnation: 1 })]);
    worker.reads(W2, "", 0);
    worker.ring(Timer::ReduceWork);
    served(&mut worker, &mut Harness::new(&config()));
    assert!(matches!(worker.sent()[..], [(OTHER, Message::Report { .. })]));
}
