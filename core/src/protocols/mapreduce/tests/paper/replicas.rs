//! Tests of how a worker keeps and serves replicas of splits, and of where its map reads (§3.4).

use super::*;
use crate::protocols::mapreduce::locality::Replicas;

fn replicas(job: u32, text: &str) -> Message {
    Message::Replicas(Replicas { job: JobId(job), splits: [(0, Bytes::from(text))].into() }.into())
}

fn placed(id: NodeId) -> Config {
    Config { id, chunk: 4, ..paper_in(Places::new().racks) }
}

/// Returns a worker that has no replica, and has begun map 0.
fn mapping(id: NodeId) -> Harness<Worker> {
    let mut worker = Harness::<Worker>::new(&placed(id));
    worker.given(TaskId::map(0));
    worker
}

/// Lets another worker read a chunk from this one.
fn read(worker: &mut Harness<Worker>, file: FileName, chunk: u32) -> FileOutcome {
    worker.hear(W2, Message::File { call: Call::default(), request: FileRequest::Read { file, chunk } });
    let [Message::FileReply { outcome, .. }] = &worker.said_to(W2)[..] else { panic!("a read is answered") };
    outcome.clone()
}

fn chunk(text: &str, of: u32) -> FileOutcome {
    FileOutcome::Chunk { bytes: Bytes::from(text), of }
}

#[test]
fn a_map_reads_the_replica_on_its_own_disk_without_a_message_also_after_a_restart() {
    let Places { holder, .. } = Places::new();
    let mut before = Harness::<Worker>::new(&placed(holder));
    before.hear(COORDINATOR, replicas(1, "the whale"));
    for mut worker in [before.restarted(&placed(holder)), before] {
        worker.given(TaskId::map(0));
        assert!(worker.is_silent());
        assert_eq!(worker.activity(), Activity::Working { bytes: 9, records: 1 });
        assert_eq!(worker.node.view().read_from, Some(holder));
    }
}

#[test]
fn a_worker_serves_its_replicas_chunk_by_chunk_and_no_split_of_another_number_or_job() {
    let mut worker = Harness::<Worker>::new(&placed(W1));
    worker.hear(COORDINATOR, replicas(1, "the whale"));
    let chunks = [0, 1, 2].map(|index| read(&mut worker, SPLIT, index));
    assert_eq!(chunks, [chunk("the ", 3), chunk("whal", 3), chunk("e", 3)]);
    for other in [FileName { job: JobId(2), ..SPLIT }, FileName { file: File::Split(1), ..SPLIT }] {
        assert_eq!(read(&mut worker, other, 0), FileOutcome::Missing);
    }
}

#[test]
fn the_replicas_of_a_newer_job_replace_those_of_an_older_one_in_any_order() {
    for jobs in [[(1, "old"), (2, "new")], [(2, "new"), (1, "old")]] {
        let mut worker = Harness::<Worker>::new(&placed(W1));
        for (job, text) in jobs {
            worker.hear(COORDINATOR, replicas(job, text));
        }
        assert_eq!(read(&mut worker, FileName { job: JobId(2), ..SPLIT }, 0), chunk("new", 1));
    }
}

#[test]
fn a_map_tries_its_rack_then_the_other_replicas_then_the_store_and_then_gives_up() {
    let Places { holder, neighbour, far_holders: [second, third], .. } = Places::new();
    // The second holder has not got its replica, and does not ask itself for it.
    for (id, order) in [(neighbour, &[holder, second, third, STORE][..]), (second, &[third, holder, STORE])] {
        let mut worker = mapping(id);
        for &from in order {
            assert_eq!(worker.requested(), [(from, SPLIT.file, 0)]);
            worker.file_reply(from, FileOutcome::Missing);
            assert_eq!(worker.noted(Note::ReplicaUnread), from != STORE);
        }
        assert!(worker.noted(Note::GivenUp));
    }
}

#[test]
fn a_map_whose_replica_falls_silent_goes_on_at_the_same_chunk_of_the_next() {
    let Places { holder, neighbour, far_holders: [second, _], .. } = Places::new();
    let mut worker = mapping(neighbour);
    worker.reads(holder, "the ", 2);
    (0..=config().max_retries).for_each(|_| worker.ring(Timer::Retry));
    assert_eq!(worker.requested().last(), Some(&(second, SPLIT.file, 1)));

    worker.reads(holder, "sea", 2);
    assert!(worker.noted(Note::AnswerStale));
    worker.reads(second, "sea", 2);
    assert_eq!(worker.activity(), Activity::Working { bytes: 7, records: 1 });
}

#[test]
fn a_replica_that_arrives_while_a_map_reads_is_not_added_to_what_it_has_read() {
    let Places { holder, far_holders: [second, _], .. } = Places::new();
    let mut worker = mapping(holder);
    worker.hear(COORDINATOR, replicas(1, "the sea"));
    worker.reads(second, "the ", 2);
    worker.reads(second, "sea", 2);
    assert_eq!(worker.activity(), Activity::Working { bytes: 7, records: 1 });
}

#[test]
fn a_map_does_not_ask_a_worker_that_is_marked_as_failed() {
    let Places { holder, neighbour, far_holders: [second, _], .. } = Places::new();
    let mut worker = Harness::<Worker>::new(&placed(neighbour));
    worker.is_pinged(JobStatus { dead: [holder].into(), ..status(0, &[None]) });
    worker.given(TaskId::map(0));
    assert_eq!(worker.requested(), [(second, SPLIT.file, 0)]);
}

#[test]
fn a_map_leaves_its_replica_as_soon_as_a_ping_says_that_its_worker_has_failed() {
    let Places { holder, neighbour, far_holders: [second, third], .. } = Places::new();
    let mut worker = mapping(neighbour);
    worker.is_pinged(JobStatus { dead: [second].into(), ..status(0, &[None]) });
    assert_eq!(worker.requested(), []);
    worker.is_pinged(JobStatus { dead: [second, holder].into(), ..status(0, &[None]) });
    assert_eq!(worker.requested(), [(third, SPLIT.file, 0)]);
}
