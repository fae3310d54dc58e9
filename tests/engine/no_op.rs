//! The no-op entry of a new leader, in a whole cluster.

use splitbrain::base::time::{Span, Time};
use splitbrain::cluster::roster::{leader, server};
use splitbrain::cluster::{Config, Monitor};
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::swarm::{Plan, Run, profile};

#[test]
fn only_with_the_no_op_does_a_new_leader_commit_without_a_command() {
    for (servers, no_op) in [(1, true), (3, true), (3, false)] {
        let mut run =
            Timeline::<Monitor>::open(Config { servers, workers: 0, no_op, ..Config::default() }).unwrap();
        run.seek(Target { at: Time::ZERO + Span::secs(2), step: None }, &mut || true);
        let view = server(run.world(), leader(run.world()).unwrap()).unwrap();
        let entries = u64::from(no_op);
        assert_eq!((view.raft.log.last_index(), view.raft.commit_index), (entries, entries));
        assert_eq!(view.last_applied, entries, "the service skips the entry");
        let saved = run.saved_run().to_json().unwrap();
        assert_eq!(SavedRun::<Monitor>::from_json(&saved).unwrap().config.no_op, no_op);
    }
}

#[test]
fn all_properties_hold_with_no_ops_under_random_faults() {
    for seed in 1..=6 {
        let mut sharded = Plan::draw(seed, &profile::SHARDS, 3);
        sharded.config.no_op = true;
        for plan in [Plan::draw(seed, &profile::NO_OPS, 3), sharded] {
            assert!(plan.config.no_op);
            assert_eq!(Run::new(plan).to_the_end().violations, [], "seed {seed}");
        }
    }
}
