//! Tests of lost and repeated work: slow workers, map output on lost disks, failures of the program, and bad
//! records.

use super::simulator::{Simulator, Weather, worker};
use super::*;
use crate::protocols::mapreduce::script::{Failure, FailureKind};

fn failed(record: u32) -> AttemptOutcome {
    let message = String::from("the record is no number");
    let (kind, record) = (FailureKind::Thrown, Some(record));
    AttemptOutcome::Failed(Rc::new(Failure { kind, message, line: Some(3), column: Some(7), record }))
}

fn skipping(app: Program, reduce_tasks: u32) -> Job {
    Job::from(Spec { skip_bad_records: true, ..super::job(app, reduce_tasks).spec().clone() })
}

#[test]
fn a_record_that_fails_twice_is_left_out_of_the_next_attempt() {
    let mut harness = Harness::loaded(&skipping(Program::WordCount, 1), &config());
    let map = TaskId::map(0);
    for (number, skip) in [(1, &[][..]), (2, &[]), (3, &[5])] {
        let Answer::Run(run) = harness.asked(1, number) else { panic!("there are tasks") };
        assert_eq!((run.task, &*run.skip), (map, skip));
        harness.heard_of(JobId(1), 1, map, run.attempt, failed(5 + u32::from(number == 3)));
        assert!(harness.noted(Note::AttemptFailed));
        assert_eq!(harness.noted(Note::RecordSkipped), number == 2);
    }
    let Answer::Run(run) = harness.asked(1, 4) else { panic!("there are tasks") };
    assert_eq!(&*run.skip, [5], "another record has failed only once");
}

#[test]
fn a_task_that_fails_too_often_fails_the_job_and_says_where() {
    let mut harness = Harness::loaded(&super::job(Program::WordCount, 1), &config());
    for number in 1..=4 {
        let Answer::Run(run) = harness.asked(1, number) else { panic!("there are tasks") };
        harness.heard_of(JobId(1), 1, run.task, run.attempt, failed(0));
        assert_eq!(harness.noted(Note::JobFailed), number == 4);
    }
    assert_eq!(harness.outputs(), [Output::JobFailed { job: JobId(1) }]);
    let job = harness.node.view().job.expect("it is still looked at");
    let failure = job.failure.expect("it says why");
    assert_eq!((job.stage, failure.task), (Stage::Failed, TaskId::map(0)));
    assert_eq!(format!("{}", failure.failure), "line 3, column 7: the record is no number");
    assert_eq!(harness.asked(2, 1), Answer::NoJob);
    harness.submit(&super::job(Program::WordCount, 1));
    assert_eq!(harness.outputs(), [Output::Accepted { job: JobId(2) }], "another may run");
}

#[test]
fn attempts_that_fail_after_their_time_has_run_out_have_failed_all_the_same() {
    let mut harness = Harness::loaded(&super::job(Program::WordCount, 1), &config());
    for number in 1..=4 {
        let Answer::Run(run) = harness.asked(1, number) else { panic!("there are tasks") };
        assert_eq!(run.task, TaskId::map(0));
        harness.ring(Timer::Overdue);
        assert!(harness.noted(Note::Overdue));
        harness.heard_of(JobId(1), 1, run.task, run.attempt, failed(0));
        assert_eq!(harness.noted(Note::JobFailed), number == 4);
        harness.heard_of(JobId(1), 1, run.task, run.attempt, failed(0));
        assert!(!harness.noted(Note::AttemptFailed), "that is a copy");
    }
}

#[test]
fn a_failure_in_an_attempt_that_nobody_waits_for_is_ignored() {
    let mut harness = Harness::loaded(&super::job(Program::WordCount, 1), &config());
    assert_eq!(harness.given(1, 1), Some((TaskId::map(0), 1)));
    harness.heard_of(JobId(1), 2, TaskId::map(0), 1, failed(0));
    assert!(harness.noted(Note::ReportLate), "it is another worker's");
    harness.told(1, TaskId::map(0), 1);
    harness.heard_of(JobId(1), 1, TaskId::map(0), 1, failed(0));
    assert!(harness.noted(Note::ReportLate), "it was completed");
}

#[test]
fn when_no_task_is_left_an_idle_worker_makes_a_second_attempt_at_the_one_that_takes_longest() {
    let config = Config { backup_after: Some(Span::secs(2)), ..config() };
    let mut harness = Harness::loaded(&super::job(Program::WordCount, 1), &config);
    for map in 0..4 {
        harness.at = Time::ZERO + Span::millis(100 * u64::from(map));
        assert_eq!(harness.given(map as u16 + 1, 1), Some((TaskId::map(map), 1)));
    }
    harness.told(4, TaskId::map(3), 1);
    assert_eq!(harness.asked(4, 2), Answer::Wait, "none has taken long enough");
    harness.at = Time::ZERO + Span::millis(2_100);
    assert_eq!(harness.given(1, 2), Some((TaskId::map(1), 2)), "its own is not backed up by itself");
    assert_eq!(harness.given(4, 3), Some((TaskId::map(0), 2)));
    assert!(harness.noted(Note::BackedUp));
    assert_eq!(harness.asked(4, 4), Answer::Wait, "the third has not taken long enough");
    harness.told(4, TaskId::map(0), 2);
    harness.told(1, TaskId::map(0), 1);
    assert!(harness.noted(Note::ReportLate), "whichever is first counts");
    let job = harness.node.view().job.unwrap();
    assert_eq!((job.backups, job.maps_completed, job.reissued), (2, 2, 0));
}

#[test]
fn the_time_of_one_of_two_attempts_may_run_out() {
    let config = Config { backup_after: Some(Span::secs(2)), ..config() };
    let one = Job::new(Program::WordCount, 1, [JobInput::new("one", "text")]);
    let mut harness = Harness::loaded(&one, &config);
    harness.given(1, 1);
    harness.at = Time::ZERO + Span::secs(3);
    assert_eq!(harness.given(2, 1), Some((TaskId::map(0), 2)));
    harness.ring(Timer::Overdue);
    let state =
        |harness: &Harness<Coordinator>| harness.node.view().job.unwrap().task(TaskId::map(0)).unwrap().state;
    let run = |attempt, by| Run { worker: worker(by), attempt, since: Time::ZERO + Span::secs(3) };
    assert_eq!(state(&harness), TaskState::InProgress { run: run(2, 2), backup: None });
    harness.ring(Timer::Overdue);
    assert_eq!(state(&harness), TaskState::Idle);
}

#[test]
fn a_map_whose_output_cannot_be_read_runs_again_and_counts_once() {
    let config = Config { map_output: MapOutput::Local, ..config() };
    let mut harness = Harness::loaded(&super::job(Program::WordCount, 2), &config);
    harness.completed((0..4).map(TaskId::map));
    let Answer::Run(run) = harness.asked(2, 1) else { panic!("there are reduces") };
    let source = Source { worker: worker(1), attempt: 1 };
    assert_eq!((run.task, &*run.sources), (TaskId::reduce(0), &[Some(source); 4][..]));
    let unread = || AttemptOutcome::Unread { map: 2, attempt: 1, silent: Vec::new() };
    harness.heard_of(JobId(1), 2, run.task, run.attempt, unread());
    assert!(harness.noted(Note::OutputLost));
    assert_eq!(harness.given(2, 2), Some((TaskId::map(2), 2)), "before any reduce");
    assert_eq!(harness.asked(1, 2_000), Answer::Wait, "reduces wait again");
    harness.heard_of(JobId(1), 3, TaskId::reduce(1), 1, unread());
    harness.told(2, TaskId::map(2), 2);
    harness.heard_of(JobId(1), 3, TaskId::reduce(1), 1, unread());
    assert!(!harness.noted(Note::OutputLost), "that output was replaced already");
    let Answer::Run(run) = harness.asked(2, 3) else { panic!("there are reduces") };
    assert_eq!(run.sources[2], Some(Source { worker: worker(2), attempt: 2 }), "reducers are told");
}

#[test]
fn a_worker_that_gets_no_answer_from_another_says_so_and_asks_for_another_task() {
    let config = Config { map_output: MapOutput::Local, max_retries: 2, ..config() };
    let mut harness = Harness::<Worker>::new(&config);
    let source = Some(Source { worker: NodeId(8), attempt: 4 });
    let given = |harness: &mut Harness<Worker>| {
        let run = Assignment { sources: [source].into(), ..assignment(TaskId::reduce(0)) };
        harness.told(Answer::Run(run));
    };
    given(&mut harness);
    harness.ring(Timer::Retry);
    harness.ring(Timer::Retry);
    assert!(!harness.noted(Note::SourceSilent));
    harness.ring(Timer::Retry);
    assert!(harness.noted(Note::SourceSilent));
    let is_report = |message: &Message| {
        matches!(message, Message::Report { ending: AttemptOutcome::Unread { map: 0, attempt: 4, .. }, .. })
    };
    assert!(harness.said().iter().any(is_report));

    // A worker that answers but no longer has the file leads to the same report.
    let mut harness = Harness::<Worker>::new(&config);
    given(&mut harness);
    let Some(Message::File { call, .. }) = harness.said().pop() else { panic!("it reads") };
    harness.hear(NodeId(8), Message::FileReply { call, outcome: FileOutcome::Missing });
    assert!(harness.noted(Note::SourceSilent) && harness.said().iter().any(is_report));
}

#[test]
fn a_worker_keeps_what_its_maps_have_written_serves_it_and_clears_it_up_when_another_job_comes() {
    let config = Config { map_output: MapOutput::Local, ..config() };
    let mut sim = Simulator::new(3, 2, &config);
    sim.submit(&super::job(Program::WordCount, 3));
    assert!(sim.run_to(|sim| sim.is_done(1)).is_some());
    assert_eq!(sim.lines(1), counted());
    let kept = |sim: &Simulator, of: u32| {
        let files = (1..=2).flat_map(|number| {
            let files = sim.worker(worker(number)).unwrap().disk.files;
            files.iter().map(|(name, _)| *name).collect::<Vec<_>>()
        });
        files.filter(|name| name.job == JobId(of)).count()
    };
    assert_eq!(kept(&sim, 1), 4 * 3);
    sim.submit(&super::job(Program::InvertedIndex, 1));
    assert!(sim.run_to(|sim| sim.is_done(2)).is_some());
    assert_eq!((kept(&sim, 1), kept(&sim, 2)), (0, 4));
}

#[test]
fn a_disk_that_is_lost_half_way_costs_its_maps_and_nothing_else() {
    for seed in 0..20 {
        let config = Config { map_output: MapOutput::Local, ..config() };
        let mut sim = Simulator::new(seed, 3, &config);
        sim.weather = Weather::ROUGH;
        sim.submit(&super::job(Program::WordCount, 3));
        let half = |sim: &Simulator| sim.job().is_some_and(|job| job.stage == Stage::Reduce);
        sim.run_to(half).expect("all maps are completed");
        sim.wipe(worker(1));
        assert!(sim.run_to(|sim| sim.is_done(1)).is_some(), "seed {seed}");
        assert_eq!(sim.lines(1), counted(), "seed {seed}");
        let job = sim.job().unwrap();
        assert_eq!(job.counters.get(Counters::MAP_RECORDS), 4, "seed {seed}: each map counts once");
    }
}

#[test]
fn backup_tasks_spare_a_job_the_wait_for_a_straggler() {
    let took = |rules: Rules| {
        let config = Config { backup_after: Some(Span::secs(1)), rules, ..config() };
        let mut sim = Simulator::new(5, 3, &config);
        sim.speed(worker(2), 2);
        sim.submit(&super::job(Program::MapTiming, 3));
        sim.run_to(|sim| sim.is_done(1)).expect("it is done")
    };
    let (with, without) = (took(Rules::ALL), took(Rules::ALL.without(Rule::BackupTasks)));
    assert!(with < Span::secs(6), "{with}");
    assert!(without > Span::secs(10), "{without}");
}

#[test]
fn a_task_keeps_skipping_each_of_its_bad_records_and_no_other_task_does() {
    let mut coordinator = Harness::loaded(&skipping(Program::WordCount, 1), &config());
    for record in [5, 5, 7, 7, 9] {
        let run = coordinator.hands_out(W1);
        coordinator.hears_of(W1, &run, failed(record));
    }
    assert_eq!(*coordinator.hands_out(W1).skip, [5, 7], "five failures of records do not end the job");
    let other = coordinator.hands_out(W2);
    coordinator.hears_of(W2, &other, failed(9));
    assert!(coordinator.hands_out(W2).skip.is_empty());
}

#[test]
fn a_failure_that_no_single_record_causes_is_not_skipped() {
    let mut coordinator = Harness::loaded(&skipping(Program::WordCount, 1), &config());
    let endless = Rc::new(Failure { record: Some(5), ..Failure::new(FailureKind::Fuel, "too long") });
    for _ in 0..config().max_failures {
        let run = coordinator.hands_out(W1);
        assert!(run.skip.is_empty());
        coordinator.hears_of(W1, &run, AttemptOutcome::Failed(endless.clone()));
    }
    assert_eq!(coordinator.outputs(), [Output::JobFailed { job: JobId(1) }]);
}

#[test]
fn an_overdue_attempt_that_fails_does_not_count_against_a_completed_task() {
    let config = Config { max_failures: 1, ..config() };
    let mut coordinator = Harness::loaded(&super::job(Program::WordCount, 1), &config);
    let slow = coordinator.hands_out(W1);
    coordinator.ring(Timer::Overdue);
    coordinator.completes_a_task(W2);
    coordinator.hears_of(W1, &slow, failed(0));
    assert!(coordinator.noted(Note::ReportLate) && coordinator.job().is_running());
}

#[test]
fn a_task_has_one_backup_at_most_and_gets_another_if_that_fails() {
    let config = Config { backup_after: Some(Span::ZERO), ..config() };
    let mut coordinator = Harness::loaded(&single_split(), &config);
    assert!(!coordinator.hands_out(W1).backup);
    let backup = coordinator.hands_out(W2);
    assert!(backup.backup);
    assert_eq!(coordinator.is_asked(W3), Answer::Wait);
    coordinator.hears_of(W2, &backup, failed(0));
    assert_eq!(coordinator.workers_of(backup.task), [W1]);
    assert_eq!(coordinator.hands_out(W3).attempt, 3);
}

#[test]
fn a_late_report_of_unread_output_frees_its_reduce_and_spares_the_new_output() {
    let config = Config { map_output: MapOutput::Local, ..config() };
    let mut coordinator = Harness::loaded(&single_split(), &config);
    coordinator.completes_a_task(W1);
    let (first, second) = (coordinator.hands_out(W2), coordinator.hands_out(W3));
    coordinator.hears_of(W2, &first, AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() });
    coordinator.completes_a_task(W2);
    coordinator.hears_of(W3, &second, AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() });
    assert_eq!((coordinator.job().lost, coordinator.job().stage), (1, Stage::Reduce));
    for reduce in [first.task, second.task] {
        let again = coordinator.hands_out(W3);
        assert_eq!((again.task, &*again.sources), (reduce, &[Some(Source { worker: W2, attempt: 2 })][..]));
    }
}

#[test]
fn a_repeated_report_of_lost_output_is_acknowledged_and_leaves_the_map_to_its_new_attempt() {
    let mut coordinator =
        Harness::loaded(&single_split(), &Config { map_output: MapOutput::Local, ..config() });
    let map = coordinator.hands_out(W1);
    coordinator.hears_of(W1, &map, completed());
    let reduce = coordinator.hands_out(W2);
    coordinator.hears_of(W2, &reduce, AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() });
    let again = coordinator.hands_out(W2);

    let receipt = coordinator.hears_of(W1, &map, completed());
    assert!(coordinator.noted(Note::ReportOfLostOutput));
    assert_eq!(coordinator.said(), [receipt]);
    assert_eq!(coordinator.workers_of(map.task), [W2]);

    coordinator.hears_of(W2, &again, completed());
    assert_eq!(&*coordinator.hands_out(W2).sources, [Some(Source { worker: W2, attempt: 2 })]);
}

#[test]
fn a_failed_job_acknowledges_the_reports_of_its_other_attempts_and_does_not_change() {
    let mut coordinator =
        Harness::loaded(&super::job(Program::WordCount, 1), &Config { max_failures: 1, ..config() });
    let (first, other) = (coordinator.hands_out(W1), coordinator.hands_out(W2));
    coordinator.hears_of(W1, &first, failed(0));
    assert_eq!(coordinator.said_to(STORE).len(), 1, "its temporary files are removed");
    let job = coordinator.job();
    assert!(!job.stage.has_output());
    for ending in [failed(0), AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() }, completed()]
    {
        let receipt = coordinator.hears_of(W2, &other, ending);
        assert_eq!((coordinator.said(), coordinator.job()), ([receipt].into(), job.clone()));
    }
}

#[test]
fn a_backup_goes_to_the_oldest_attempt_and_not_to_the_lowest_task() {
    let config = Config { backup_after: Some(Span::ZERO), ..config() };
    let mut coordinator = Harness::loaded(&single_split(), &config);
    coordinator.completes_a_task(W1);
    let (lowest, oldest) = (coordinator.hands_out(W1), coordinator.hands_out(W2));
    coordinator.at += Span::secs(1);
    coordinator.hears_of(W1, &lowest, failed(0));
    coordinator.hands_out(W1);
    assert_eq!(coordinator.hands_out(W3).task, oldest.task);
}

#[test]
fn a_report_ends_the_attempt_that_it_names_and_no_other_of_the_same_worker() {
    let mut coordinator =
        Harness::loaded(&single_split(), &Config { map_output: MapOutput::Local, ..config() });
    coordinator.completes_a_task(W1);
    let first = coordinator.hands_out(W2);
    coordinator.hears_of(W2, &first, failed(0));
    let second = coordinator.hands_out(W2);
    coordinator.hears_of(W2, &first, failed(0));
    assert!(coordinator.noted(Note::ReportLate));
    coordinator.hears_of(W2, &second, AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() });
    assert_eq!(coordinator.workers_of(second.task), []);
}

#[test]
fn a_backup_skips_the_same_records() {
    let config = Config { backup_after: Some(Span::ZERO), ..config() };
    let job = Spec { skip_bad_records: true, ..single_split().spec().clone() };
    let mut coordinator = Harness::loaded(&job.into(), &config);
    for _ in 0..2 {
        let run = coordinator.hands_out(W1);
        coordinator.hears_of(W1, &run, failed(5));
    }
    coordinator.hands_out(W1);
    assert_eq!(*coordinator.hands_out(W2).skip, [5]);
}
