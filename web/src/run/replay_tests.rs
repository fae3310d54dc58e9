//! Tests of what a replay costs, counted in allocations. They are not in the core, because a user cannot run
//! the tests of a packaged crate that has dev-dependencies.

use allocation_counter::measure;
use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::roster::{leader, server};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::{Input, Job, JobId, Program};
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::Timeline;

#[test]
fn a_step_back_anywhere_in_a_large_job_costs_less_than_a_fifth_of_the_job() {
    let letter = |digit: char| char::from(digit as u8 - b'0' + b'a');
    let word = |number: u32| format!("{number}").chars().map(letter).chain([' ']).collect::<String>();
    let text = |file: u32| (0..10_000).map(|number| word(2 * number + file)).collect::<String>();
    let job = Job::new(Program::WordCount, 2, [Input::new("a", &text(0)), Input::new("b", &text(1))]);

    let config = Config { servers: 0, clients: 0, workers: 2, ..Config::default() };
    let mut run: Timeline<Monitor> = Timeline::open(config).unwrap();
    let whole_job = measure(|| {
        run.act(Act::Submit { job }).unwrap();
        while run.system().output_is_equal(JobId(1)).is_none() {
            assert!(run.step(Time(60_000_000)));
        }
    });
    // The first steps back replay the comparison with the sequential run.
    for _ in 0..3 {
        run.step(Time(60_000_000));
    }

    while run.now().step > 0 {
        let back = measure(|| {
            run.step_back();
            // The page shows the latest steps.
            run.trace().count();
        });
        assert!(back.count_total < whole_job.count_total / 5, "{back:?} of {whole_job:?} at {:?}", run.now());
    }
    assert_eq!(run.mismatch(), None);
}

#[test]
fn the_records_of_a_restart_do_not_grow_with_the_log() {
    let client = NodeId(3);
    // Returns the bytes that a run allocates while a follower comes back to a log of refused writes.
    let restart_cost = |entries: u64, prepare: fn(Monitor) -> Monitor| {
        let config = Config { servers: 3, clients: 1, workers: 0, ..Config::default() };
        let mut run = Timeline::open_with(config, prepare).unwrap();
        let play = |run: &mut Timeline<Monitor>, millis| {
            let until = run.now().at + Span::millis(millis);
            while run.step(until) {}
        };
        play(&mut run, 2_000);
        for _ in 0..entries {
            run.act(Act::Cas { client, key: "x".into(), expected: Some("0".into()), value: "1".into() })
                .unwrap();
            play(&mut run, 200);
        }

        let node = (0..3).map(NodeId).find(|&node| Some(node) != leader(run.world())).unwrap();
        let mut restart = || {
            run.act(Fault::Crash { node }).unwrap();
            run.act(Fault::Restart { node }).unwrap();
            play(&mut run, 300);
        };
        // The first crash drops the results that were recorded one by one.
        restart();
        let cost = measure(restart);
        assert_eq!(server(run.world(), node).unwrap().last_applied, entries);
        cost.bytes_total
    };
    let of_records =
        |entries| restart_cost(entries, |monitor| monitor) - restart_cost(entries, Monitor::only_checks);
    let (short, long) = (of_records(400), of_records(4_000));
    assert!(long < 2 * short, "{short} and {long} bytes");
}
