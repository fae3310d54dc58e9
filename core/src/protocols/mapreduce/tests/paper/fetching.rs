//! Tests of the worker's part in the early shuffle (§5.3): a reduce task fetches while maps run, fail and run
//! again.

use super::*;

fn reducing(sources: &[Option<Source>]) -> Harness<Worker> {
    let mut worker = worker();
    worker.begins_to_reduce(sources);
    worker
}

impl Harness<Worker> {
    fn is_told_of_maps(&mut self, version: u32, sources: &[Option<Source>]) {
        self.hear(COORDINATOR, Message::MapOutputs(status(version, sources).into()));
    }

    /// Lets a node answer the latest read with one word, as a chunk of a file that has `of` chunks.
    fn fetches(&mut self, from: NodeId, word: &str, of: u32) {
        self.reads(from, &pairs(&[(word, "1")]), of);
    }

    /// Lets the reduce task compute and write, and returns its output.
    fn output(&mut self) -> String {
        let mut store = Harness::new(&config());
        self.ring(Timer::ReduceWork);
        served(self, &mut store);

        let output = FileName { job: JobId(1), file: File::Output(0) };
        store.node.view().text(output).expect("it has read all input")
    }
}

#[test]
fn a_reduce_task_fetches_what_exists_and_computes_only_when_it_has_the_output_of_every_map() {
    let mut worker = reducing(&[None, on(W2), None]);
    assert_eq!(worker.requested(), [(W2, of_map(1), 0)]);
    worker.fetches(W2, "sea", 1);
    assert!(worker.noted(Note::AwaitsMaps));

    worker.is_told_of_maps(2, &[None, on(W2), on(W3)]);
    assert_eq!(worker.requested(), [(W3, of_map(2), 0)]);
    worker.fetches(W3, "sea", 1);
    assert_eq!(worker.timer(Timer::ReduceWork), None);

    // A ping makes up for an announcement that was lost.
    worker.is_pinged(status(3, &[on(W2), on(W2), on(W3)]));
    assert_eq!(worker.requested(), [(W2, of_map(0), 0)]);
    worker.fetches(W2, "whale", 1);
    assert_eq!(worker.output(), "sea 2\nwhale 1\n");
}

#[test]
fn a_status_that_is_repeated_or_overtaken_changes_nothing() {
    let mut worker = reducing(&[None]);
    worker.is_told_of_maps(4, &[on(W2)]);
    worker.is_told_of_maps(4, &[on(W2)]);
    assert!(worker.is_silent());
    worker.is_told_of_maps(3, &[None]);
    worker.hear(COORDINATOR, Message::MapOutputs(JobStatus { job: JobId(0), ..status(9, &[None]) }.into()));
    worker.fetches(W2, "sea", 1);
    assert_eq!(worker.output(), "sea 1\n");
}

#[test]
fn a_status_that_overtook_the_assignment_counts_unless_it_is_of_an_earlier_job() {
    for (job, from) in [(1, W3), (2, W2)] {
        let mut worker = worker();
        worker.is_pinged(status(4, &[on(W3)]));
        worker.told_for_reduce(Answer::Run(Assignment { job: JobId(job), ..reduce_from(&[on(W2)]) }));
        assert_eq!(worker.requested(), [(from, of_map(0), 0)]);
    }
}

#[test]
fn a_file_that_has_arrived_is_kept_when_its_map_runs_again() {
    let mut worker = reducing(&[on(W2), None]);
    worker.fetches(W2, "sea", 1);
    worker.is_told_of_maps(2, &[None, None]);
    worker.is_told_of_maps(4, &[Some(Source { worker: W1, attempt: 2 }), on(W3)]);
    assert_eq!(worker.requested(), [(W3, of_map(1), 0)]);
    worker.fetches(W3, "whale", 1);
    assert_eq!(worker.output(), "sea 1\nwhale 1\n");
}

#[test]
fn a_file_that_is_lost_half_way_is_read_again_from_its_start_and_not_mixed_with_the_new_one() {
    let mut worker = reducing(&[on(W1), on(W2)]);
    worker.fetches(W1, "sea", 2);
    worker.fetches(W2, "old", 3);
    worker.fetches(W2, "old", 3);
    worker.is_told_of_maps(2, &[on(W1), None]);
    worker.fetches(W2, "old", 3);
    assert!(worker.noted(Note::AnswerStale));

    worker.is_told_of_maps(3, &[on(W1), Some(Source { worker: W3, attempt: 2 })]);
    assert_eq!(worker.requested(), [(W3, of_map(1), 0)]);
    worker.fetches(W3, "new", 1);
    worker.fetches(W1, "sea", 2);
    assert_eq!(worker.output(), "new 1\nsea 2\n");
}

#[test]
fn a_file_is_read_again_each_time_that_its_map_has_run_again_even_on_the_same_worker() {
    let mut worker = reducing(&[on(W2)]);
    for attempt in 2..=3 {
        worker.fetches(W2, "old", 2);
        worker.is_told_of_maps(3 * attempt, &[Some(Source { worker: W2, attempt })]);
        assert_eq!(worker.requested(), [(W2, of_map(0), 0)]);
    }
    worker.fetches(W2, "new", 1);
    assert_eq!(
        worker.activity(),
        Activity::Working { bytes: pairs(&[("new", "1")]).len() as u64, records: 1 }
    );
    assert_eq!(worker.output(), "new 1\n");
}

#[test]
fn lost_output_frees_the_window_whether_its_read_was_sent_or_queued() {
    let mut worker = Harness::<Worker>::new(&Config { id: W1, window: 1, ..paper() });
    worker.begins_to_reduce(&[on(W2), on(W2), on(W3)]);
    worker.is_told_of_maps(3, &[None, None, on(W3)]);
    assert_eq!(worker.requested(), [(W3, of_map(2), 0)]);
    assert_eq!(worker.node.progress().map(|progress| progress.awaited.len()), Some(2));
}

#[test]
fn a_missing_file_is_reported_only_if_the_coordinator_does_not_notice_in_time() {
    let mut worker = reducing(&[on(W2)]);
    worker.file_reply(W2, FileOutcome::Missing);
    for _ in 0..=config().max_retries {
        assert_eq!(worker.reported(), None);
        worker.ring(Timer::ReduceRetry);
    }
    assert_eq!(worker.reported(), Some(AttemptOutcome::Unread { map: 0, attempt: 1, silent: [W2].into() }));
}

#[test]
fn a_report_of_unread_output_names_the_attempt_of_the_latest_status() {
    let mut worker = reducing(&[on(W1), on(W2)]);
    worker.fetches(W1, "sea", 1);
    worker.is_told_of_maps(4, &[on(W1), Some(Source { worker: W3, attempt: 2 })]);
    (0..=config().max_retries).for_each(|_| worker.ring(Timer::ReduceRetry));
    assert_eq!(worker.reported(), Some(AttemptOutcome::Unread { map: 1, attempt: 2, silent: [W3].into() }));
}

#[test]
fn on_slow_links_a_read_is_repeated_less_often_and_given_up_later() {
    let mut worker = Harness::<Worker>::new(&Config { id: W1, queue_periods: 2, max_retries: 3, ..paper() });
    worker.begins_to_reduce(&[on(W2)]);
    for period in 1..=8 {
        worker.ring(Timer::ReduceRetry);
        assert_eq!(worker.requested().len(), usize::from(period == 4 || period == 7), "period {period}");
        assert_eq!(worker.reported().is_some(), period == 8, "period {period}");
    }
}

#[test]
fn a_reduce_task_that_waits_for_maps_is_given_up_when_another_job_has_begun() {
    let mut worker = reducing(&[None]);
    worker.is_pinged(JobStatus { job: JobId(2), ..status(0, &[on(W2)]) });
    assert!(worker.noted(Note::GivenUp));
    assert!(matches!(worker.said()[..], [Message::Pong { .. }, Message::AskForReduce { .. }]));
}

#[test]
fn when_no_job_runs_a_reduce_task_is_given_up_unless_it_has_all_its_input() {
    let cases: [(&[Option<Source>], bool); 2] = [(&[on(W2), None], true), (&[on(W2)], false)];
    for (sources, is_given_up) in cases {
        let mut worker = reducing(sources);
        worker.fetches(W2, "sea", 1);
        worker.told(Answer::NoJob);
        assert_eq!(worker.node.view().attempt.is_none(), is_given_up);
        worker.ring(Timer::Poll);
        assert!(matches!(worker.said()[..], [Message::Ask { .. }]));
    }
}

#[test]
fn a_worker_follows_a_coordinator_that_has_lost_its_disk_and_numbers_its_jobs_from_one_again() {
    let mut worker = worker();
    worker.is_pinged(JobStatus { job: JobId(7), ..status(9, &[on(W3)]) });
    worker.told(Answer::NoJob);
    worker.begins_to_reduce(&[on(W2)]);
    assert_eq!(worker.requested(), [(W2, of_map(0), 0)]);
}
