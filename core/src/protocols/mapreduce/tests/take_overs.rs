//! Tests of what survives when one replicated coordinator follows another (§3.3), also more than once.

use super::*;

const MAP_0_UNREAD: AttemptOutcome = AttemptOutcome::Unread { map: 0, attempt: 1, silent: Vec::new() };

fn with_standby() -> Config {
    replicated(Config { map_output: MapOutput::Local, ..config() })
}

/// Returns the stores, and the first coordinator with a job of which `W1` has completed some tasks.
fn begun(job: &Job, completed: u32) -> (Stores, Harness<Coordinator>) {
    let mut stores = Stores::new();
    let mut first = stores.start(job, &with_standby());
    stores.complete_tasks(&mut first, W1, completed);
    (stores, first)
}

#[test]
fn each_successor_goes_on_where_the_last_coordinator_stopped() {
    let (mut stores, _) = begun(&super::job(Program::WordCount, 1), 1);
    let mut second = stores.elect(&with_standby());
    stores.complete_tasks(&mut second, W2, 1);
    let mut third = stores.elect(&with_standby());
    stores.complete_tasks(&mut third, W3, 2);

    let mut fourth = stores.elect(&with_standby());
    assert_eq!((fourth.node.view().epoch, fourth.node.view().jobs), (4, 1));
    assert_eq!((fourth.job().loaded, fourth.job().counters.get("tasks")), (4, 4));
    let reduce = fourth.hands_out(W1);
    let sources = [(W1, 1), (W2, 100_001), (W3, 200_001), (W3, 200_001)];
    assert_eq!(*reduce.sources, sources.map(|(worker, attempt)| Some(Source { worker, attempt })));
    assert_eq!((reduce.task, reduce.attempt), (TaskId::reduce(0), 300_001));
}

#[test]
fn a_job_is_over_for_a_successor_only_after_its_last_reduce() {
    let (mut stores, _) = begun(&single_split(), 2);
    let mut second = stores.elect(&with_standby());
    second.at += Span::secs(7);
    stores.complete_tasks(&mut second, W2, 1);
    assert!(second.outputs().contains(&Output::JobDone { job: JobId(1) }));

    let mut third = stores.elect(&with_standby());
    assert_eq!((third.job().stage, third.job().done_at), (Stage::Done, Some(second.at)));
    assert!(third.said_to(STORE).len() == 1, "its predecessor may have left temporary files");
    assert_eq!(third.is_asked(W1), Answer::NoJob);
}

#[test]
fn a_successor_runs_the_next_job_under_the_next_number_and_its_successor_finds_it() {
    let (mut stores, _) = begun(&single_split(), 3);
    let next = super::job(Program::InvertedIndex, 1);
    let mut second = stores.elect(&with_standby());
    second.at += Span::secs(7);
    second.submit(&next);
    stores.serve(&mut second);

    let mut third = stores.elect(&with_standby());
    assert_eq!(third.job().submitted_at, second.at);
    let run = third.hands_out(W1);
    assert_eq!((run.job, run.task, &run.recipe), (JobId(2), TaskId::map(0), next.recipe()));
}

#[test]
fn a_failed_job_stays_failed() {
    let (mut stores, mut first) = begun(&single_split(), 0);
    for _ in 0..config().max_failures {
        let run = first.hands_out(W1);
        first.hears_of(W1, &run, thrown());
    }
    stores.serve(&mut first);
    let job = stores.elect(&with_standby()).job();
    assert_eq!((job.stage, job.failure), (Stage::Failed, first.job().failure));
}

#[test]
fn a_lost_map_stays_lost_and_counts_once_however_many_coordinators_follow() {
    let (mut stores, mut coordinator) = begun(&single_split(), 1);
    for losses in 1..=2 {
        let reduce = coordinator.hands_out(W2);
        let attempt = reduce.sources[0].expect("the map is completed").attempt;
        coordinator.hears_of(W2, &reduce, AttemptOutcome::Unread { map: 0, attempt, silent: Vec::new() });
        stores.serve(&mut coordinator);

        coordinator = stores.elect(&with_standby());
        assert_eq!((coordinator.job().stage, coordinator.job().lost), (Stage::Map, losses));
        stores.complete_tasks(&mut coordinator, W3, 1);
        assert_eq!(coordinator.job().counters.get("tasks"), 1);
    }
    // Reduce task 0 has the number of the lost map, but has not been counted yet.
    stores.complete_tasks(&mut coordinator, W3, 1);
    let job = stores.elect(&with_standby()).job();
    assert_eq!((job.stage, job.counters.get("tasks")), (Stage::Reduce, 2));
}

#[test]
fn the_loss_of_a_map_spares_the_reduce_task_with_its_number() {
    let (mut stores, mut first) = begun(&single_split(), 2);
    let reduce = first.hands_out(W2);
    first.hears_of(W2, &reduce, MAP_0_UNREAD);
    stores.serve(&mut first);
    let job = stores.elect(&with_standby()).job();
    assert_eq!((job.maps_completed, job.reduces_completed), (0, 1));
}

#[test]
fn a_loss_that_is_recorded_after_the_last_reduce_does_not_reopen_the_job() {
    let (mut stores, mut first) = begun(&single_split(), 2);
    let slow = first.hands_out(W2);
    (0..2).for_each(|_| first.ring(Timer::Overdue));
    first.completes_a_task(W3);
    stores.serve_after(&mut first, |first| {
        first.hears_of(W2, &slow, MAP_0_UNREAD);
    });
    for job in [first.job(), stores.elect(&with_standby()).job()] {
        assert_eq!((job.stage, job.lost), (Stage::Done, 0));
    }
}

#[test]
fn a_loss_that_is_reported_twice_before_it_is_recorded_counts_once() {
    let (mut stores, mut first) = begun(&single_split(), 1);
    let (one, other) = (first.hands_out(W2), first.hands_out(W3));
    first.hears_of(W2, &one, MAP_0_UNREAD);
    stores.serve_after(&mut first, |first| {
        first.hears_of(W3, &other, MAP_0_UNREAD);
    });
    assert_eq!((first.job().lost, stores.elect(&with_standby()).job().lost), (1, 1));
}

#[test]
fn completions_that_arrive_during_a_change_are_recorded_and_acknowledged_after_it() {
    let (mut stores, mut first) = begun(&super::job(Program::WordCount, 1), 0);
    let runs = [W1, W2, W3].map(|worker| (worker, first.hands_out(worker)));
    let mut receipts = Vec::from([(W1, first.hears_of(W1, &runs[0].1, completed()))]);
    stores.serve_after(&mut first, |first| {
        for (worker, run) in &runs[1..] {
            receipts.push((*worker, first.hears_of(*worker, run, completed())));
            assert_eq!(first.effects, []);
        }
        // A report that is repeated meanwhile is not recorded twice.
        for (worker, run) in &runs {
            first.hears_of(*worker, run, completed());
        }
    });
    assert_eq!(first.sent(), receipts);
    assert_eq!(stores.elect(&with_standby()).job().maps_completed, 3);
}

#[test]
fn a_coordinator_that_was_replaced_unawares_can_record_nothing() {
    let (mut stores, mut first) = begun(&single_split(), 0);
    stores.elect(&with_standby());
    stores.complete_tasks(&mut first, W1, 1);
    assert!(first.noted(Note::Deposed) && first.is_silent());
    assert_eq!(first.timer(Timer::TakeOver), Some(with_standby().alive.1));
    assert_eq!(stores.elect(&with_standby()).job().maps_completed, 0);
}

#[test]
fn a_change_that_is_confirmed_after_its_coordinator_stepped_back_starts_no_job() {
    let mut stores = Stores::new();
    let mut first = stores.elect(&with_standby());
    first.submit(&single_split());
    stores.serve_after(&mut first, |first| first.hear(OTHER, Message::Alive { epoch: 2 }));
    assert!(first.is_silent() && first.node.view().job.is_none());
}

#[test]
fn a_coordinator_that_returns_to_charge_forgets_its_earlier_answers_and_proposals() {
    let (mut stores, mut first) = begun(&super::job(Program::WordCount, 1), 0);
    let ask = Message::Ask { call: first.new_call() };
    first.hear(W1, ask.clone());
    stores.elect(&with_standby());
    first.completes_a_task(W2);
    stores.serve_after(&mut first, |first| first.completes_tasks(W3, 1));

    stores.put_in_charge(&mut first);
    first.hear(W1, ask);
    assert_eq!(assigned(first.answer()).attempt, 200_001);
    stores.complete_tasks(&mut first, W2, 1);
    assert_eq!(first.job().maps_completed, 1);
}

#[test]
fn of_two_coordinators_that_take_over_at_once_one_stands_by() {
    let mut stores = Stores::new();
    let mut slower = Harness::<Coordinator>::new(&with_standby());
    slower.ring(Timer::TakeOver);
    stores.serve_at_most(1, &mut slower);
    // The first effect is the read that has been answered.
    slower.effects.remove(0);
    stores.elect(&with_standby());
    stores.serve(&mut slower);
    assert_eq!(slower.node.view().role, CoordinatorRole::Standby);
    assert_eq!(slower.timer(Timer::TakeOver), Some(with_standby().alive.1));
}

#[test]
fn a_report_of_a_successors_attempt_is_left_to_that_successor() {
    let (mut stores, mut first) = begun(&single_split(), 0);
    let run = stores.elect(&with_standby()).hands_out(W1);
    first.hears_of(W1, &run, completed());
    assert!(first.noted(Note::ReportUnmatched) && first.is_silent());
}

#[test]
fn a_standby_acknowledges_no_report() {
    let (_, mut first) = begun(&single_split(), 0);
    let run = first.hands_out(W1);
    first.hear(OTHER, Message::Alive { epoch: 2 });
    first.hears_of(W1, &run, completed());
    assert!(first.noted(Note::NotInCharge) && first.is_silent());
}

#[test]
fn the_coordinator_in_charge_says_so_at_once_and_then_at_intervals() {
    let mut coordinator = Stores::new().elect(&with_standby());
    let interval = with_standby().alive.0;
    for _ in 0..10 {
        assert_eq!(coordinator.sent(), [(OTHER, Message::Alive { epoch: 1 })]);
        assert_eq!(coordinator.timer(Timer::Alive), Some((interval, interval)));
        coordinator.at += interval;
        coordinator.ring(Timer::Alive);
    }
}

#[test]
fn a_deposed_coordinator_or_a_stranger_can_neither_depose_another_nor_delay_a_take_over() {
    let (mut stores, _) = begun(&single_split(), 0);
    let mut standby = Harness::new(&with_standby());
    standby.hear(OTHER, Message::Alive { epoch: 2 });
    for mut coordinator in [stores.elect(&with_standby()), standby] {
        for (from, epoch) in [(OTHER, 1), (W1, 3)] {
            coordinator.hear(from, Message::Alive { epoch });
            assert_eq!(coordinator.effects, []);
        }
    }
}

#[test]
fn a_restarted_coordinator_waits_like_any_other_and_does_not_give_the_job_up() {
    let (_, first) = begun(&single_split(), 1);
    let again = first.restarted(&with_standby());
    assert_eq!((again.timer(Timer::TakeOver), again.node.view().died), (Some(with_standby().alive.1), None));
}

#[test]
fn a_coordinator_that_steps_back_stops_its_timeouts_and_its_file_requests() {
    let mut stores = Stores::new();
    let mut first = stores.elect(&with_standby());
    first.submit(&single_split());
    stores.serve_at_most(1, &mut first);
    first.hear(OTHER, Message::Alive { epoch: 2 });
    assert!(first.effects.contains(&Effect::CancelTimer(Timer::Overdue)));
    (0..2).for_each(|_| first.ring(Timer::Retry));
    assert!(first.is_silent());
}

#[test]
fn the_coordinator_in_charge_does_not_take_over_from_itself() {
    let (_, mut first) = begun(&single_split(), 0);
    first.ring(Timer::TakeOver);
    assert_eq!(first.effects, []);
}

#[test]
fn a_job_that_was_read_in_a_failed_take_over_is_not_mistaken_for_the_next_one() {
    let (mut stores, mut first) = begun(&single_split(), 3);
    let mut second = Harness::<Coordinator>::new(&Config { id: OTHER, ..with_standby() });
    second.hear(COORDINATOR, Message::Alive { epoch: 1 });
    second.ring(Timer::TakeOver);
    stores.serve_after(&mut second, |second| second.hear(COORDINATOR, Message::Alive { epoch: 1 }));

    // The first coordinator crashes before it has loaded job 2.
    first.submit(&single_split());
    stores.serve_at_most(1, &mut first);
    stores.put_in_charge(&mut second);
    assert_eq!((second.node.view().job, second.node.view().died), (None, Some(JobId(2))));

    stores.start(&single_split(), &with_standby());
    assert_eq!(stores.elect(&with_standby()).node.view().died, None);
}
