//! Tests of the timeline: a run can go back and forward, be branched, saved and read again, and always gives
//! the same steps.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::{Act, Config, Mark, Monitor};
use splitbrain::node::NodeId;
use splitbrain::sim::timeline::{Recorded, SavedPosition, SavedRun, Target, Timeline};
use splitbrain::sim::{Fault, Status};
use splitbrain::swarm::rng::Rng;

fn at(millis: u64) -> Target {
    Target { at: Time(millis * 1_000), step: None }
}

fn to(timeline: &mut Timeline<Monitor>, millis: u64) {
    assert!(timeline.seek(at(millis), &mut || true));
}

fn act(timeline: &mut Timeline<Monitor>, act: impl Into<Act>) {
    if let Err(error) = timeline.act(act) {
        panic!("{error}");
    }
}

/// Creates a run of eight seconds with a load, a crash, a restart, a partition and its end.
fn lively(seed: u64) -> Timeline<Monitor> {
    let config = Config { seed, loss: 20, duplication: 10, ..Config::default() };
    let mut run = Timeline::open(config).expect("the config is sound");
    act(
        &mut run,
        Act::Load {
            client: NodeId(5),
            every: Span::millis(10),
            keys: 3,
            writes: 700,
            hot: 0,
            cas: 0,
            deletes: 0,
            locks: 0,
            readable: false,
        },
    );
    to(&mut run, 2_000);
    act(&mut run, Fault::Crash { node: NodeId(1) });
    to(&mut run, 3_500);
    act(&mut run, Fault::Restart { node: NodeId(1) });
    act(
        &mut run,
        Fault::Partition { groups: vec![vec![NodeId(0), NodeId(1)], vec![NodeId(2), NodeId(3), NodeId(4)]] },
    );
    to(&mut run, 5_000);
    act(&mut run, Fault::Heal);
    act(&mut run, Act::Put { client: NodeId(6), key: "__proto__".into(), value: "".into() });
    to(&mut run, 8_000);
    run
}

fn told(run: &Timeline<Monitor>) -> Vec<String> {
    run.trace().map(|step| format!("{step:?}")).collect()
}

#[test]
fn a_saved_run_replays_to_the_same_fingerprint_and_verifies_itself() {
    for seed in 0..10 {
        let mut run = lively(seed);
        let json = run.saved_run().to_json().expect("a run can be written down");
        let mut again = Timeline::from_saved_run(SavedRun::<Monitor>::from_json(&json).expect("and read"))
            .expect("and opened");
        let saved = again.saved().expect("it says where it was saved");
        assert!(again.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true));
        assert_eq!(again.now(), run.now());
        assert_eq!(again.world().fingerprint(), run.world().fingerprint());
        assert_eq!(again.mismatch(), None);
        to(&mut again, 9_000);
        to(&mut run, 9_000);
        assert!(again.world() == run.world(), "the worlds are equal, not only their histories");
    }
}

#[test]
fn a_saved_run_from_another_engine_is_caught_by_its_fingerprint() {
    let mut script = lively(1).saved_run();
    script.fingerprint = script.fingerprint.map(|fingerprint| fingerprint ^ 1);
    let mut again = Timeline::from_saved_run(script).expect("it opens all the same");
    to(&mut again, 9_000);
    let mismatch = again.mismatch().expect("the difference is seen");
    assert!(mismatch.to_string().contains("the engine has changed"), "{mismatch}");
}

#[test]
fn a_replay_with_more_or_fewer_steps_is_caught_at_the_saved_position() {
    let original = lively(10).saved_run();
    let saved = Target { at: original.saved.at, step: Some(original.saved.step) };
    let mut shorter_replays = 0;
    // Another seed stands for another engine.
    for seed in 1..9 {
        let mut script = original.clone();
        script.config.seed = seed;
        let mut again = Timeline::from_saved_run(script).expect("it opens all the same");
        assert!(again.seek(saved, &mut || true));
        assert!(again.mismatch().is_some(), "seed {seed}");
        shorter_replays += usize::from(again.now().step < original.saved.step);
    }
    assert!((1..8).contains(&shorter_replays), "{shorter_replays}");
}

#[test]
fn an_action_before_the_saved_position_is_no_mismatch() {
    let mut run = Timeline::<Monitor>::open(Config::default()).expect("the config is sound");
    to(&mut run, 2_000);
    let mut again = Timeline::from_saved_run(run.saved_run()).expect("it opens");
    to(&mut again, 1_000);
    act(&mut again, Fault::Crash { node: NodeId(1) });
    for millis in [2_000, 9_000] {
        to(&mut again, millis);
        assert_eq!(again.mismatch(), None);
    }
}

#[test]
fn seeking_back_and_forward_gives_the_same_steps_again() {
    let mut run = lively(2);
    let (steps, end) = (told(&run), run.now());
    for millis in [7_900, 4_200, 0, 6_000, 1, 7_000] {
        to(&mut run, millis);
        assert_eq!(run.now().at, Time(millis * 1_000));
        to(&mut run, 8_000);
        assert_eq!(run.now(), end);
        let again = told(&run);
        let shorter = steps.len().min(again.len());
        assert!(shorter > 400, "the trace reaches back");
        assert_eq!(steps[steps.len() - shorter..], again[again.len() - shorter..]);
    }
    assert_eq!(run.mismatch(), None);
}

#[test]
fn what_lies_ahead_is_what_then_happens() {
    for seed in 0..10 {
        let mut run = lively(seed);
        // Once at the end of the run, and once before acts that were recorded.
        for (from, until) in [(8_000, 12_000), (1_000, 4_000)] {
            to(&mut run, from);
            let (now, world) = (run.now(), run.world().fingerprint());
            let (known, ahead) = run.look_ahead(Time(until * 1_000), &mut || true);
            assert_eq!(known, Time(until * 1_000));
            assert_eq!((run.now(), run.world().fingerprint()), (now, world), "the run stays where it is");
            to(&mut run, until);
            let between = |mark: &&Mark| mark.step > now.step && mark.step <= run.now().step;
            let happened: Vec<Mark> = run.marks().filter(between).cloned().collect();
            assert!(!ahead.is_empty());
            assert_eq!(ahead, happened);
        }
    }
}

#[test]
fn stepping_back_undoes_exactly_one_step() {
    let mut run = lively(3);
    let (mut worlds, mut steps) = (Vec::new(), Vec::new());
    for _ in 0..40 {
        worlds.push(run.world().fingerprint());
        steps.push(run.now().step);
        assert!(run.step(Time(20_000_000)));
    }
    for (world, step) in worlds.into_iter().zip(steps).rev() {
        run.step_back();
        assert_eq!((run.world().fingerprint(), run.now().step), (world, step));
    }
}

#[test]
fn stepping_back_from_the_beginning_does_nothing() {
    let mut run = Timeline::<Monitor>::open(Config::default()).expect("sound");
    run.step_back();
    assert_eq!((run.now().at, run.now().step), (Time::ZERO, 0));
}

#[test]
fn any_step_can_be_derived_again_and_names_its_cause() {
    let run = lively(4);
    for number in [1, 2, 100, 1_000, run.now().step] {
        let step = run.step_at(number).expect("it happened");
        assert_eq!(step.number, number);
        assert!(step.caused_by().is_none_or(|cause| cause < number));
    }
    assert!(run.step_at(0).is_none() && run.step_at(run.now().step + 1).is_none());
}

#[test]
fn acting_in_the_past_starts_a_branch_and_loses_none() {
    let mut run = lively(5);
    let (end, fingerprint) = (run.now(), run.world().fingerprint());
    let marks = run.marks().count();
    to(&mut run, 4_000);
    act(&mut run, Fault::Crash { node: NodeId(2) });
    assert_eq!(run.branches().count(), 2);
    to(&mut run, 9_000);
    assert_ne!(run.world().fingerprint(), fingerprint);
    let branch = *run.branches().nth(1).expect("the new one");
    assert_eq!(branch.parent, Some(0));
    assert_eq!(branch.forked_at.map(|moment| moment.at), Some(Time(4_000_000)));
    run.switch(0).expect("the old one is still there");
    to(&mut run, 8_000);
    assert_eq!((run.now(), run.world().fingerprint()), (end, fingerprint));
    assert_eq!(run.marks().count(), marks);
    assert_eq!(run.mismatch(), None);
    assert!(run.switch(2).expect_err("there is no third").contains("numbered from 0"));
}

#[test]
fn branches_that_share_their_past_keep_their_own_actions_and_marks() {
    let contents =
        |run: &Timeline<Monitor>| (run.saved_run().acts, run.marks().cloned().collect::<Vec<Mark>>());
    let rng = &mut Rng::new(1, 0);
    let mut run = Timeline::<Monitor>::open(Config { servers: 3, ..Config::default() }).unwrap();
    let mut expected = vec![contents(&run)];
    for seed in 0..200 {
        let branch = rng.below(expected.len() as u32);
        run.switch(branch).unwrap();
        assert_eq!(contents(&run), expected[branch as usize]);

        to(&mut run, rng.below(600).into());
        expected[branch as usize] = contents(&run);
        if rng.happens(200) {
            let mut shorter = run.saved_run();
            shorter.acts.truncate(run.done().len());
            assert!(run.continue_as(&shorter));
        } else {
            act(&mut run, Fault::Reseed { seed });
        }
        expected.resize(run.branches().count(), contents(&run));
        expected[run.now().branch as usize] = contents(&run);
    }
    for (branch, (acts, _)) in (0..).zip(&expected) {
        assert_eq!(&run.saved_run_of(branch).unwrap().acts, acts);
    }
}

#[test]
fn another_run_of_the_same_cluster_becomes_a_branch() {
    let mut run = lively(5);
    let mut other = Timeline::<Monitor>::from_saved_run(run.saved_run()).expect("its own script");
    to(&mut other, 4_000);
    act(&mut other, Fault::Crash { node: NodeId(2) });
    to(&mut other, 9_000);
    run.branch(other.saved_run()).expect("it began alike");
    assert_eq!((run.branches().count(), run.now().at), (2, Time(4_000_000)));
    to(&mut run, 9_000);
    assert_eq!((run.now().step, run.world().fingerprint()), (other.now().step, other.world().fingerprint()));
    assert_eq!(run.mismatch(), None);

    // The same crash two seconds later: it keeps its place in time, whatever the steps are numbered there.
    let mut moved = other.saved_run();
    let crash = moved.acts.last_mut().expect("the crash");
    (crash.at, crash.after) = (Time(6_000_000), u64::MAX);
    run.branch(moved).expect("it began alike");
    to(&mut run, 5_999);
    assert_eq!(run.world().status(NodeId(2)), Status::Up);
    to(&mut run, 6_001);
    assert_eq!((run.branches().count(), run.world().status(NodeId(2))), (3, Status::Down));

    // Without the moved crash.
    let mut healthy = run.saved_run();
    healthy.acts.pop();
    run.branch(healthy).expect("it began alike");
    assert_eq!(run.now().at, Time(6_000_000));
    to(&mut run, 6_001);
    assert_eq!((run.branches().count(), run.world().status(NodeId(2))), (4, Status::Up));

    let smaller = Config { servers: 3, ..Config::default() };
    let stranger = Timeline::<Monitor>::open(smaller).expect("a small cluster").saved_run();
    assert!(run.branch(stranger).expect_err("it is another cluster").contains("another cluster"));
}

#[test]
fn acting_at_the_end_starts_no_branch() {
    let mut run = lively(6);
    act(&mut run, Fault::Crash { node: NodeId(0) });
    assert_eq!(run.branches().count(), 1);
}

#[test]
fn an_action_that_cannot_be_done_changes_nothing_and_says_why() {
    let mut run = lively(7);
    let before = run.world().clone();
    let refused = [
        (Fault::Crash { node: NodeId(99) }.into(), "there is no node 99"),
        (Fault::Restart { node: NodeId(0) }.into(), "already running"),
        (Act::Get { client: NodeId(0), key: "x".into() }, "S1 is not a client"),
        (Fault::Fire { node: NodeId(0), timer: "lunch".into() }.into(), "no timer `lunch`"),
        (Act::Rule { rule: "be-nice".into(), on: false }, "`be-nice` is not a rule"),
        (Act::Put { client: NodeId(5), key: "".into(), value: "1".into() }, "must not be empty"),
    ];
    for (act, why) in refused {
        let error = run.act(act).expect_err("it cannot be done");
        assert!(error.contains(why), "{error}");
    }
    assert!(*run.world() == before, "nothing was changed");
    assert_eq!(run.branches().count(), 1);
}

#[test]
fn a_seek_that_runs_out_of_budget_goes_on_where_it_stopped() {
    let recorded = lively(8);
    let (end, fingerprint) = (recorded.now(), recorded.world().fingerprint());
    // A newly opened run has no checkpoints, so it must replay everything.
    let mut run = Timeline::from_saved_run(recorded.saved_run()).unwrap();
    let mut calls = 0;
    while !run.seek(at(8_000), &mut || false) {
        calls += 1;
        assert!(calls < 100_000, "every call makes progress");
    }
    assert!(calls > 10);
    assert_eq!((run.now(), run.world().fingerprint()), (end, fingerprint));
}

#[test]
fn a_rule_switched_off_and_on_again_travels_with_the_run() {
    let mut run = lively(9);
    act(&mut run, Act::Rule { rule: "fast-backup".into(), on: false });
    to(&mut run, 8_500);
    act(&mut run, Act::Rule { rule: "fast-backup".into(), on: true });
    to(&mut run, 9_000);
    let json = run.saved_run().to_json().expect("written");
    let mut again =
        Timeline::from_saved_run(SavedRun::<Monitor>::from_json(&json).expect("read")).expect("opened");
    to(&mut again, 9_000);
    assert_eq!(again.world().fingerprint(), run.world().fingerprint());
}

#[test]
fn malformed_saved_runs_are_refused_with_the_place_and_the_reason() {
    let good = lively(1).saved_run().to_json().expect("written");
    let (open, close) = ("[".repeat(100_000), "]".repeat(100_000));
    let deep = format!(
        r#"{{"splitbrain":2,"config":{{}},"acts":[{{"at":0,"after":0,"act":{{"x":{open}{close}}}}}]}}"#
    );
    let cases = [
        (String::new(), "this run is empty or cut off"),
        ("[]".into(), "it is a JSON list"),
        ("{}".into(), "no field `splitbrain`"),
        (r#"{"splitbrain":1}"#.into(), "saved by an older version of Splitbrain"),
        (r#"{"splitbrain":4}"#.into(), "saved by a newer version of Splitbrain"),
        (r#"{"splitbrain":2}"#.into(), "missing field `config`"),
        (good[..good.len() / 2].into(), "this run is empty or cut off"),
        (good.replacen(':', ";", 1), "at line 1 column"),
        (good.replace(r#""do":"crash""#, r#""do":"tickle""#), "`tickle` is not a value of `do`"),
        (good.replace(r#""servers":5"#, r#""servers":-5"#), "`config.servers`: invalid value: integer `-5`"),
        (good.replace(r#""servers":5"#, r#""servers":5,"servers":5"#), "duplicate field"),
        (good.replace(r#""at":5000000"#, r#""at":1"#), "actions must be in order of time"),
        (
            r#"{"splitbrain":2,"config":{},"acts":[{"at":1,"after":9,"act":{"do":"heal"}},{"at":2,"after":8,"act":{"do":"heal"}}]}"#.into(),
            "action 2 is after step 8, but the previous one is after step 9",
        ),
        (good.replace(r#""at":8000000"#, r#""at":99999999999999"#), "at most"),
        ("[".repeat(100_000), "recursion limit exceeded"),
        (deep, "recursion limit exceeded"),
    ];
    for (json, why) in cases {
        let error = SavedRun::<Monitor>::from_json(&json).expect_err("it is malformed").to_string();
        assert!(error.contains(why), "{error}\nshould say: {why}");
    }
    let absurd = good.replace(r#""servers":5"#, r#""servers":500"#);
    let script = SavedRun::<Monitor>::from_json(&absurd).expect("well formed");
    assert!(Timeline::from_saved_run(script).err().expect("refused").contains("cannot have 500 servers"));
}

#[test]
fn more_actions_within_a_millisecond_than_can_be_replayed_at_once_are_refused() {
    let script = |times: &[(u32, usize)]| {
        let act = |&(at, many): &(u32, usize)| {
            vec![format!(r#"{{"at":{at},"after":0,"act":{{"do":"heal"}}}}"#); many]
        };
        let acts: Vec<String> = times.iter().flat_map(act).collect();
        format!(r#"{{"splitbrain":2,"config":{{}},"acts":[{}]}}"#, acts.join(","))
    };
    for crowd in [vec![(1, 9), (5_000, 2_001)], (1..=28).map(|at| (at, 100)).collect()] {
        let crowded = SavedRun::<Monitor>::from_json(&script(&crowd)).expect_err("too many at once");
        assert!(
            crowded.to_string().contains("more than 2000 actions of this run are within 1 ms"),
            "{crowded}"
        );
    }
    // A run with the largest possible number of acts can also be saved and opened again.
    let full = SavedRun::<Monitor>::from_json(&script(&[(1, 9), (5_000, 2_000)])).expect("just few enough");
    let mut run = Timeline::from_saved_run(full).expect("it opens");
    run.seek(Target { at: Time(5_000), step: None }, &mut || true);
    assert!(run.act(Fault::Heal).expect_err("one more").contains("let some time pass"));
    run.seek(Target { at: Time(5_999), step: None }, &mut || true);
    assert!(run.act(Fault::Heal).is_err());
    run.seek(Target { at: Time(6_000), step: None }, &mut || true);
    act(&mut run, Fault::Heal);
    SavedRun::<Monitor>::from_json(&run.saved_run().to_json().expect("written")).expect("read again");
}

#[test]
fn standing_later_than_a_step_makes_nothing_late_and_moves_the_end() {
    let mut run = lively(5);
    let script = run.saved_run();
    let mut again = Timeline::from_saved_run(script).expect("it opens again");
    // The time is far after the step, as a careless caller may ask for.
    assert!(again.seek(Target { at: Time(7_000_000), step: Some(100) }, &mut || true));
    assert_eq!(again.now().step, 100);
    to(&mut again, 9_000);
    to(&mut run, 9_000);
    assert!(again.world() == run.world(), "what follows happens when it should");

    let mut still = Timeline::<Monitor>::open(Config::default()).expect("the config is sound");
    to(&mut still, 1_000);
    let now = still.now();
    let mut again = Timeline::from_saved_run(still.saved_run()).expect("it opens again");
    assert!(again.seek(Target { at: now.at, step: Some(now.step) }, &mut || true));
    assert_eq!((again.now(), again.end()), (now, now));
}

/// Something that is done to a cluster of three servers and a client, or that cannot be done.
fn anything(rng: &mut Rng) -> Act {
    let node = NodeId(rng.below(6) as u16);
    match rng.below(8) {
        0 => Fault::Crash { node }.into(),
        1 => Fault::Restart { node }.into(),
        2 => Fault::Isolate { node }.into(),
        3 => Fault::Heal.into(),
        4 => Fault::Fire { node, timer: "election".into() }.into(),
        5 => Fault::Fire { node, timer: "lunch".into() }.into(),
        6 => Act::Put { client: NodeId(3), key: "x".into(), value: "1".into() },
        _ => Fault::Pause { node }.into(),
    }
}

/// A script as another engine may have written it: its acts are in order, but they need not follow the steps
/// that they say.
fn foreign(rng: &mut Rng) -> SavedRun<Monitor> {
    let (mut at, mut after) = (Time::ZERO, 0);
    let acts = (0..rng.below(6)).map(|_| {
        at += rng.within(Span::ZERO, Span::millis(500));
        after += u64::from(rng.below(200));
        Recorded { at, after, act: anything(rng) }
    });
    let acts = acts.collect();
    let config =
        Config { seed: u64::from(rng.below(1_000)), servers: 3, clients: 1, workers: 0, ..Config::default() };
    SavedRun {
        engine: "elsewhere".into(),
        config,
        acts,
        saved: SavedPosition { at, step: after },
        fingerprint: None,
    }
}

#[test]
fn what_a_run_exports_can_be_opened_and_goes_on_in_the_same_way() {
    for seed in 0..crate::scaled(300) {
        let mut rng = Rng::new(seed, 0);
        let mut run = Timeline::from_saved_run(foreign(&mut rng)).expect("the config is sound");
        for _ in 0..3 {
            to(&mut run, u64::from(rng.below(3_000)));
            // Some of these cannot be done: then nothing is recorded.
            let _ = run.act(anything(&mut rng));
        }
        let json = run.saved_run().to_json().expect("a run can be written down");
        let script =
            SavedRun::<Monitor>::from_json(&json).unwrap_or_else(|why| panic!("seed {seed}: {why}\n{json}"));
        let mut again = Timeline::from_saved_run(script).expect("and opened");
        let saved = again.saved().expect("it says where it was saved");
        assert!(again.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true));
        assert_eq!(again.now().step, run.now().step, "seed {seed}");
        assert_eq!(again.world().fingerprint(), run.world().fingerprint(), "seed {seed}");
        to(&mut run, 4_000);
        to(&mut again, 4_000);
        assert!(again.world() == run.world() && again.mismatch().is_none(), "seed {seed}");
    }
}

#[test]
fn a_run_takes_no_more_actions_than_a_saved_run_may_have() {
    let impossible =
        |place: u64| Recorded { at: Time(place), after: 0, act: Fault::Crash { node: NodeId(99) }.into() };
    let acts = (0..99_999).map(impossible).collect();
    let script =
        SavedRun { acts, ..Timeline::<Monitor>::open(Config::default()).expect("sound").saved_run() };
    let mut run = Timeline::<Monitor>::from_saved_run(script).expect("it opens");
    to(&mut run, 101);
    act(&mut run, Fault::Heal);
    assert!(run.act(Fault::Heal).expect_err("one more is too many").contains("100000 actions"));
    assert!(SavedRun::<Monitor>::from_json(&run.saved_run().to_json().expect("written")).is_ok());
}
