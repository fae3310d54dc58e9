//! Tests of where a coordinator puts the replicas of splits, and of which map it gives to which worker
//! (§3.4).

use super::*;
use crate::protocols::mapreduce::locality::Locality;

const LOCALITY_NOTES: [Note; 3] = [Note::MapLocal, Note::MapInRack, Note::MapRemote];

fn many_splits() -> Job {
    Job::new(Program::WordCount, 1, (0..24).map(|split| JobInput::new("p", &format!("split {split}"))))
}

/// Returns how near the map that was just handed out is to its worker.
fn locality(coordinator: &Harness<Coordinator>) -> Note {
    LOCALITY_NOTES.into_iter().find(|&note| coordinator.noted(note)).expect("a map has a locality")
}

#[test]
fn a_split_has_one_replica_in_one_rack_and_two_in_another() {
    let racks = Places::new().racks;
    let mut first_holders = alloc::collections::BTreeSet::new();
    for split in 0..48 {
        let [first, second, third] = racks.holders(File::Split(split))[..] else { panic!("three replicas") };
        assert_eq!(racks.locality(first, second), Locality::Remote);
        assert_eq!(racks.locality(second, third), Locality::Rack);
        first_holders.insert(first);
    }
    assert_eq!(first_holders.len(), 6, "the splits are spread over all workers");
}

#[test]
fn a_small_cluster_has_fewer_replicas_and_only_splits_have_any() {
    let alone = Racks::new([(W1, 0)].into());
    assert_eq!(alone.holders(File::Split(0)), [W1]);
    assert_eq!(alone.holders(File::Output(0)), []);
}

#[test]
fn each_worker_gets_the_splits_that_it_holds_and_no_others() {
    let racks = Places::new().racks;
    let mut coordinator = Harness::<Coordinator>::new(&paper_in(racks.clone()));
    coordinator.submit(&many_splits());
    for worker in (2..8).map(NodeId) {
        let Message::Replicas(replicas) = coordinator.said_to(worker).remove(0) else {
            panic!("its replicas")
        };
        for split in 0..24 {
            let file = FileName { job: JobId(1), file: File::Split(split) };
            let text = racks.holders(file.file).contains(&worker).then(|| format!("split {split}"));
            assert_eq!(replicas.get(file), text.as_deref().map(Bytes::from).as_ref());
        }
    }
}

#[test]
fn no_map_is_handed_out_before_the_store_has_the_splits_too() {
    let mut coordinator = Harness::<Coordinator>::new(&paper());
    coordinator.submit(&single_split());
    assert_eq!(coordinator.is_asked(W1), Answer::Wait);
}

#[test]
fn a_worker_gets_its_own_splits_first_and_then_those_in_its_rack() {
    let Places { racks, remote, .. } = Places::new();
    let mut coordinator = Harness::loaded(&many_splits(), &paper_in(racks));
    let mut order = Vec::new();
    for _ in 0..24 {
        let run = coordinator.hands_out(remote);
        order.push(locality(&coordinator));
        coordinator.hears_of(remote, &run, completed());
    }
    order.dedup();
    assert_eq!(order, LOCALITY_NOTES);
    assert_eq!(coordinator.is_asked(remote), Answer::Wait, "the slot for maps gets no reduce task");
}

#[test]
fn the_nearest_living_replica_decides_how_near_a_map_is() {
    let Places { racks, holder, neighbour, remote, .. } = Places::new();
    for (worker, dead, note) in [
        (holder, remote, Note::MapLocal),
        (neighbour, remote, Note::MapInRack),
        (neighbour, holder, Note::MapRemote),
        (remote, neighbour, Note::MapRemote),
    ] {
        let mut coordinator = Harness::loaded(&single_split(), &paper_in(racks.clone()));
        coordinator.loses(&[dead]);
        coordinator.hands_out(worker);
        assert_eq!(locality(&coordinator), note);
    }
}

#[test]
fn a_map_is_left_to_a_waiting_holder_until_that_has_missed_its_poll() {
    let Places { racks, holder, remote, .. } = Places::new();
    let mut coordinator = Harness::<Coordinator>::new(&paper_in(racks));
    let call = coordinator.new_call();
    coordinator.hear(holder, Message::Ask { call });
    coordinator.loads(&single_split());
    // The longest pause between two polls is 600 ms, and the shortest timeout of a request is 300 ms.
    coordinator.at += Span::millis(899);
    coordinator.hear(holder, Message::Ask { call });
    assert_eq!(coordinator.is_asked(remote), Answer::Wait);
    coordinator.at += Span::millis(1);
    coordinator.hands_out(remote);
}

#[test]
fn a_map_is_not_left_to_a_holder_that_has_failed_or_waits_for_a_reduce_task() {
    let Places { racks, holder, far_holders: [other, _], remote, .. } = Places::new();
    let mut coordinator = Harness::<Coordinator>::new(&paper_in(racks));
    coordinator.is_asked(holder);
    coordinator.is_asked_for_reduce(other);
    coordinator.loads(&single_split());
    coordinator.loses(&[holder]);
    coordinator.hands_out(remote);
}

#[test]
fn a_holder_does_not_wait_for_another_holder() {
    let mut coordinator = Harness::<Coordinator>::new(&paper());
    coordinator.is_asked(W1);
    coordinator.loads(&single_split());
    coordinator.hands_out(W2);
}

#[test]
fn without_the_rule_a_worker_gets_the_first_idle_map() {
    let Places { racks, remote, .. } = Places::new();
    let config = Config { rules: Rules::ALL.without(Rule::MapsNearInput), ..paper_in(racks) };
    assert_eq!(Harness::loaded(&many_splits(), &config).hands_out(remote).task, TaskId::map(0));
}
