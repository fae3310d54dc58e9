//! Tests of the comparison of two runs: it names the act that one of them lacks, and what came of it.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::difference::{Difference, difference};
use splitbrain::cluster::{Act, Config, Monitor};
use splitbrain::node::NodeId;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};

type Run = Timeline<Monitor>;

fn to(run: &mut Run, millis: u64) {
    run.seek(Target { at: Time(millis * 1_000), step: None }, &mut || true);
}

fn act(run: &mut Run, act: impl Into<Act>) {
    run.act(act).expect("it can be done");
}

/// Creates a run of five seconds, in which a client works and a server crashes.
fn lively(seed: u64) -> Run {
    let mut run = Run::open(Config { seed, loss: 20, ..Config::default() }).expect("the config is sound");
    let (client, every) = (NodeId(5), Span::millis(30));
    act(
        &mut run,
        Act::Load {
            client,
            every,
            keys: 3,
            writes: 700,
            hot: 0,
            cas: 0,
            deletes: 0,
            locks: 0,
            readable: false,
        },
    );
    to(&mut run, 3_000);
    act(&mut run, Fault::Crash { node: NodeId(1) });
    to(&mut run, 5_000);
    run
}

fn between(ours: &SavedRun<Monitor>, theirs: &SavedRun<Monitor>) -> Option<Difference> {
    difference(ours.clone(), theirs.clone()).expect("they are runs of one cluster")
}

/// Returns the number of the first step after which the fingerprints of two runs differ.
fn fingerprints_part(ours: &SavedRun<Monitor>, theirs: &SavedRun<Monitor>) -> u64 {
    let open = |script: &SavedRun<Monitor>| Run::from_saved_run(script.clone()).expect("it can be opened");
    let (mut here, mut there) = (open(ours), open(theirs));
    while here.world().fingerprint() == there.world().fingerprint() {
        here.step(Time(20_000_000));
        there.step(Time(20_000_000));
    }
    here.now().step.min(there.now().step)
}

#[test]
fn a_crash_is_named_with_what_happened_instead() {
    let mut run = Run::open(Config::default()).expect("the config is sound");
    to(&mut run, 2_000);
    let theirs = run.saved_run();
    to(&mut run, 400);
    act(&mut run, Fault::Crash { node: NodeId(1) });
    let Difference { here, there } = between(&run.saved_run(), &theirs).expect("they differ");
    let told = [here.act, here.step, there.act, there.step].map(|event| event.map(|event| event.text));
    let [crash, election, nothing, instead] = told.each_ref().map(Option::as_deref);
    assert_eq!(crash, Some("S2, the leader of term 1, crashed."));
    assert_eq!(election, Some("S3 timed out waiting for a leader, so it asks for votes in term 2."));
    assert_eq!((nothing, instead), (None, Some("S2 sends heartbeats.")));
}

#[test]
fn a_branch_differs_from_its_run_by_the_action_that_began_it() {
    for seed in 0..24 {
        let mut run = lively(seed);
        let old = run.saved_run();
        to(&mut run, 500 + 100 * seed);
        let node = NodeId((seed % 5) as u16);
        let events: [Act; 4] = [
            Fault::Pause { node }.into(),
            Fault::Reseed { seed: 1_000 }.into(),
            Fault::Isolate { node }.into(),
            Act::Put { client: NodeId(6), key: "x".into(), value: "1".into() },
        ];
        let forked = run.now();
        if run.act(events[seed as usize % 4].clone()).is_err() {
            continue;
        }
        let new = run.saved_run();
        for (ours, theirs, is_ours) in [(&new, &old, true), (&old, &new, false)] {
            let found = between(ours, theirs).expect("they differ");
            let (acted, other) =
                if is_ours { (&found.here, &found.there) } else { (&found.there, &found.here) };
            let first = acted.act.as_ref().expect("the act is named");
            assert_eq!((first.at, first.step), (forked.at, forked.step + 1), "seed {seed}");
            assert!(first.step <= fingerprints_part(ours, theirs), "seed {seed}");
            let events = [&acted.step, &other.step, &other.act];
            assert!(events.into_iter().flatten().all(|event| event.at >= first.at), "seed {seed}");
            assert!(acted.step.is_some() && acted.step != other.step, "seed {seed}: something came of it");
        }
    }
}

#[test]
fn equal_runs_have_no_difference() {
    for seed in 0..5 {
        let mut run = lively(seed);
        let late = run.saved_run();
        to(&mut run, 4_000);
        assert_eq!(between(&run.saved_run(), &late), None);
    }
}

#[test]
fn an_action_without_consequences_is_the_only_difference() {
    for seed in 0..5 {
        let mut run = lively(seed);
        let old = run.saved_run();
        to(&mut run, 1_000);
        act(&mut run, Fault::Heal);
        to(&mut run, 3_000);
        act(&mut run, Fault::Crash { node: NodeId(1) });
        let Difference { here, there } = between(&run.saved_run(), &old).expect("the act is a difference");
        assert_eq!(here.act.expect("it is named").at, Time(1_000_000));
        assert_eq!((here.step, there.act, there.step), (None, None, None), "seed {seed}");
    }
}

#[test]
fn runs_of_other_clusters_are_not_compared() {
    let error = difference(lively(1).saved_run(), lively(2).saved_run()).expect_err("the seeds differ");
    assert!(error.contains("another cluster"), "{error}");
}
