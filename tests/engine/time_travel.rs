//! However a long run has come to a moment, it is the run that a straight replay of its actions gives.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::swarm::rng::Rng;

/// Prepares the checkers as the page does, with a margin that a test soon passes.
fn like_the_page(monitor: Monitor) -> Monitor {
    monitor.forgetting(2)
}

fn seek(run: &mut Timeline<Monitor>, at: Time) {
    assert!(run.seek(Target { at, step: None }, &mut || true));
}

/// Compares the run with one that has only gone forwards, and whose checkers forget nothing.
#[track_caller]
fn assert_is_straight(run: &Timeline<Monitor>, what: &str) {
    let now = run.now();
    let mut saved = run.saved_run();
    saved.acts = run.done().to_vec();
    let mut straight = Timeline::from_saved_run_with(saved, Monitor::only_checks).unwrap();
    straight.seek(Target { at: now.at, step: Some(now.step) }, &mut || true);

    let state =
        |run: &Timeline<Monitor>| (run.now().at, run.world().fingerprint(), run.system().verdicts().clone());
    assert_eq!(state(run), state(&straight), "{what}");
    assert_eq!(run.mismatch(), None, "{what}");
}

#[test]
fn a_branch_that_begins_just_after_a_checkpoint_does_not_inherit_one_from_its_future() {
    let mut run = Timeline::<Monitor>::open(Config::default()).unwrap();
    for at in [200_000_000, 33_912_000, 64_000_000, 33_912_000, 33_905_000] {
        seek(&mut run, Time(at));
    }
    run.act(Fault::Crash { node: NodeId(0) }).unwrap();
    seek(&mut run, Time(37_000_000));
    seek(&mut run, Time(36_000_000));
    assert_is_straight(&run, "after the seek");
}

/// Returns a run of many steps, in which only the client `NodeId(3)` writes to the log, and idle times remain.
fn long_run(seed: u64, steps: u64) -> Timeline<Monitor> {
    let config =
        Config { seed, servers: 3, clients: 1, workers: 0, max_raft_state: Some(400), ..Config::default() };
    let mut run = Timeline::open_with(config, like_the_page).unwrap();
    run.act(Act::Load {
        client: NodeId(3),
        every: Span::millis(500),
        keys: 2,
        writes: 700,
        hot: 0,
        cas: 0,
        deletes: 0,
        locks: 0,
        readable: true,
    })
    .unwrap();
    while run.now().step < steps {
        run.step(Time(u64::MAX));
    }
    run
}

/// Draws a time near one that was visited, where checkpoints are, or else anywhere in the branch.
fn draw_time(run: &Timeline<Monitor>, visited: &[Time], rng: &mut Rng) -> Time {
    let anywhere = Time(rng.within(Span::ZERO, Span(run.end().at.0)).0);
    match rng.pick(visited).filter(|_| rng.happens(700)) {
        Some(near) => Time(near.0.saturating_sub(rng.within(Span::ZERO, Span::millis(10)).0)),
        None => anywhere,
    }
}

fn act(run: &mut Timeline<Monitor>, rng: &mut Rng) {
    let node = NodeId(rng.below(3) as u16);
    let servers = (0..3).map(NodeId);
    let faults = match rng.below(12) {
        0 => servers.flat_map(|node| [Fault::Wipe { node }, Fault::Restart { node }]).collect(),
        1..=4 => vec![Fault::Crash { node }],
        5 | 6 => vec![Fault::Isolate { node }],
        _ => servers.map(|node| Fault::Restart { node }).chain([Fault::Heal]).collect(),
    };
    for fault in faults {
        // A fault that is not possible now is left out.
        _ = run.act(fault);
    }
}

/// Does something that a user can do, and says what.
fn use_at_random(run: &mut Timeline<Monitor>, visited: &[Time], rng: &mut Rng) -> &'static str {
    let at = draw_time(run, visited, rng);
    match rng.below(10) {
        0 | 1 => {
            let until = run.now().at + rng.within(Span::ZERO, Span::secs(30));
            while run.step(until) {}
            "play"
        }
        2 | 3 => {
            seek(run, at);
            "seek"
        }
        4 => {
            let mut polls = 0..rng.below(100);
            run.seek(Target { at, step: None }, &mut || polls.next().is_some());
            "cancelled seek"
        }
        5 => {
            run.step_back();
            "step back"
        }
        6 | 7 => {
            act(run, rng);
            let after = run.now().at + Span::millis(300);
            seek(run, after + Span::secs(1));
            seek(run, after);
            "action"
        }
        8 => {
            run.switch(rng.below(run.branches().count() as u32)).unwrap();
            seek(run, at);
            "switch of branches"
        }
        _ => {
            let (now, json) = (run.now(), run.saved_run().to_json().unwrap());
            *run = Timeline::from_saved_run_with(SavedRun::from_json(&json).unwrap(), like_the_page).unwrap();
            run.seek(Target { at: now.at, step: Some(now.step) }, &mut || true);
            "reopening"
        }
    }
}

fn assert_stays_straight(seed: u64, steps: u64, uses: u32, compare_every: u32) {
    let mut run = long_run(seed, steps);
    let mut rng = Rng::new(seed, 0);
    let mut visited = Vec::new();
    for count in 1..=uses {
        let what = use_at_random(&mut run, &visited, &mut rng);
        visited.push(run.now().at);
        if count % compare_every == 0 {
            assert_is_straight(&run, &format!("seed {seed}, use {count}: {what}"));
        }
    }
}

#[test]
fn any_use_of_a_run_gives_the_fingerprint_of_a_straight_replay() {
    for seed in 0..if crate::is_proof() { 100 } else { 3 } {
        assert_stays_straight(seed, 10_000, 40, 1);
    }
}

/// A branch keeps at most 128 checkpoints, which are 4,096 steps apart.
#[test]
fn so_does_any_use_of_a_run_whose_checkpoints_are_thinned() {
    for seed in 0..if crate::is_proof() { 5 } else { 1 } {
        assert_stays_straight(seed, 130 * 4_096, if crate::is_proof() { 30 } else { 6 }, 3);
    }
}
