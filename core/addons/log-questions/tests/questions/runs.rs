//! States of real runs, and runs from given states.

use super::*;
use splitbrain::base::time::Time;
use splitbrain::cluster::Monitor;
use splitbrain::scenario::Scenario;
use splitbrain::sim::timeline::Timeline;
use splitbrain::swarm::{Plan, Profile, Run, profile::SWARM};

/// Returns a drawing for each second of a run of five servers under random faults.
fn states(seed: u64, think_time: (u64, u64)) -> Vec<Drawing> {
    let profile = Profile { servers: &[(5, 1)], mapreduce: 0, changes: 0, think_time, ..SWARM };
    let mut run =
        Timeline::<Monitor>::from_saved_run(Run::new(Plan::draw(seed, &profile, 15)).saved_run()).unwrap();
    let at = |second: u64| {
        while run.step(Time(second * 1_000_000)) {}
        Drawing::of_run(&run).unwrap()
    };
    (1..=15).map(at).collect()
}

#[test]
fn the_states_of_random_runs_can_arise() {
    let is_whole_and_uneven = |one: &Drawing| {
        one.indexes.is_empty() && one.servers.iter().any(|server| server.log != one.servers[0].log)
    };
    let count = 1_000 / stride();
    let mut found = 0;
    for drawing in
        (1..).flat_map(|seed| states(seed, (1_000_000, 4_000_000))).filter(is_whole_and_uneven).take(count)
    {
        let answer = can_arise(&drawing);
        assert_ne!(answer, Some(false), "{drawing}");
        found += usize::from(answer.is_some());
    }
    println!("{found} of {count} have a run");
    assert!(found * 100 >= count * 95);
}

#[test]
fn in_long_runs_every_entry_has_a_verdict_and_the_committed_are_safe() {
    for drawing in (1..=20).step_by(stride()).flat_map(|seed| states(seed, SWARM.think_time)) {
        assert_eq!(draw(&drawing.to_string()), drawing);
        assert_eq!(entries(&drawing, Safety::Unknown), [], "{drawing}");
        let commit = drawing.servers.iter().map(|server| server.commit).max().unwrap();
        assert!(entries(&drawing, Safety::Safe).len() as u64 >= commit, "{drawing}");
        play_all(&drawing);
        assert_ne!(can_arise(&drawing), Some(false), "{drawing}");
    }
}

#[test]
fn a_service_goes_on_from_given_logs_and_its_leader_restarts_as_a_follower() {
    let story = "\
        title t
        log S1: 1 3 leader commit 1
        log S2: 1 2 2 crashed
        log S3: 1 vote S1
        expect S1 leads and commit of S1 is 1 and term of S3 is 3 and S3 voted for S1
        put C1 x 1
        until C1 has the answer done
        restart S2
        expect terms of S2 are 1 2 2
        until terms of S2 are 1 3 3
        crash S1
        restart S1
        expect S1 follows and commit of S1 is 0
        until a leader
        expect all properties hold";
    let saved = Scenario::parse(story).unwrap().run().unwrap().timeline.saved_run();
    let written = splitbrain::scenario::write(&saved, "t").unwrap();
    assert_eq!(Scenario::parse(&written).unwrap().config.logs, saved.config.logs);
}

#[test]
fn hiding_servers_of_a_random_run_reverses_no_verdict() {
    for whole in (1..=20).step_by(stride()).flat_map(|seed| states(seed, (1_000_000, 4_000_000))) {
        let mut part = whole.with_size(5);
        part.names.truncate(3);
        part.servers.truncate(3);
        part.servers.iter_mut().for_each(|server| server.vote = None);

        assert_ne!(can_arise(&part), Some(false), "{whole}");
        for safety in [Safety::Safe, Safety::CanBeLost] {
            let of_whole = entries(&whole, safety);
            assert!(entries(&part, safety).iter().all(|entry| of_whole.contains(entry)), "{whole}");
        }
        play_all(&part);
    }
}
