//! Tests of swarm runs: a seed always gives the same run, and a saved run replays exactly.

use splitbrain::base::rules::Promise;
use splitbrain::check::Property;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::swarm::mutation::{Budget, MutationTest};
use splitbrain::swarm::{self, Kind, Plan, Run, profile};
use std::collections::BTreeSet;

fn plan(seed: u64, seconds: u32) -> Plan {
    Plan::draw(seed, &profile::SWARM, seconds)
}

#[test]
fn the_same_seed_gives_the_same_run_and_another_seed_another() {
    let mut fingerprints = BTreeSet::new();
    for seed in 1..=crate::scaled(20) {
        let once = Run::new(plan(seed, 4)).to_the_end();
        assert_eq!(once, Run::new(plan(seed, 4)).to_the_end());
        assert!(once.steps > 0 && fingerprints.insert(once.fingerprint));
    }
}

/// These numbers must be the same in debug and release builds, with every compiler, natively and in
/// WebAssembly. They change only when the engine, a protocol or the swarm changes:
/// `cargo sweep --fingerprints --from 1 --count 6 --seconds 5` prints the new ones.
#[test]
fn a_run_has_the_same_fingerprint_wherever_it_is_made() {
    let golden = [
        (1, "ca57319fd6b090cf"),
        (2, "25bd5702f00d5dc9"),
        (3, "443c4a81e387ab5a"),
        (4, "28986b8f7d821e57"),
        (5, "816de8fab9a5599e"),
        (6, "8a8151c45425bbe0"),
        // The members change.
        (8, "25ad483059fef62c"),
    ];
    for (seed, fingerprint) in golden {
        assert_eq!(format!("{:016x}", swarm::fingerprint(seed, 5)), fingerprint, "seed {seed}");
    }
}

#[test]
fn a_run_that_was_written_down_replays_to_the_same_fingerprint() {
    for seed in 1..=crate::scaled(12) {
        let outcome = Run::new(plan(seed, 6)).to_the_end();
        let script = Run::new(plan(seed, 6)).saved_run();
        assert!(script.acts.len() > 1, "seed {seed}: something was done to the cluster");
        let json = script.to_json().expect("a script can be written");
        let script = SavedRun::<Monitor>::from_json(&json).expect("and read");
        let mut again = Timeline::from_saved_run(script).expect("and opened");
        let end = Target { at: outcome.at, step: Some(outcome.steps) };
        assert!(again.seek(end, &mut || true));
        assert_eq!(again.world().steps(), outcome.steps, "seed {seed}");
        assert_eq!(again.world().fingerprint(), outcome.fingerprint, "seed {seed}");
        assert_eq!(again.mismatch(), None);
    }
}

#[test]
fn a_seed_draws_which_faults_are_on_at_all() {
    let plans: Vec<Plan> = (1..=300).map(|seed| plan(seed, 20)).collect();
    for &(kind, _, _) in profile::SWARM.kinds {
        let on = plans.iter().filter(|plan| plan.kinds.iter().any(|&(one, _)| one == kind)).count();
        assert!(on > 0 && on < plans.len(), "{} is on in {on} of {} seeds", kind.name(), plans.len());
    }
    let sizes: BTreeSet<u16> = plans.iter().map(|plan| plan.config.servers).collect();
    assert_eq!(sizes.into_iter().collect::<Vec<_>>(), [1, 3, 5, 7]);
    assert!(
        plans.iter().any(|plan| plan.recovery_from.is_some())
            && plans.iter().any(|plan| plan.recovery_from.is_none())
    );
    assert!(plans.iter().all(|plan| plan.config.check().is_ok()));
    let absent = |plan: &&Plan| !plan.absent.is_empty();
    assert!(plans.iter().filter(absent).all(|plan| plan.recovery_from.is_some()));
    let (changing, others): (Vec<_>, Vec<_>) =
        plans.iter().filter(absent).partition(|plan| plan.config.spares > 0);
    assert!(others.iter().all(|plan| 2 * plan.absent.len() < usize::from(plan.config.servers)));
    assert!(changing.iter().all(|plan| plan.absent.iter().all(|server| server.0 >= plan.config.servers)));
    let share = plans.iter().filter(|plan| plan.config.spares > 0).count();
    assert!((100..200).contains(&share), "the members change in {share} of 300 seeds, not in half of them");
    assert!([true, false].iter().all(|&cut| plans.iter().filter(absent).any(|plan| plan.cut_off == cut)));
}

#[test]
fn a_run_without_faults_counts_none_and_breaks_nothing() {
    for seed in 1..=10 {
        let mut quiet = plan(seed, 5);
        quiet.kinds.clear();
        (quiet.config.loss, quiet.config.duplication, quiet.config.reordering) = (0, 0, 0);
        let outcome = Run::new(quiet).to_the_end();
        let counted: Vec<&str> =
            Kind::ALL.iter().filter(|&&kind| outcome.faults.of(kind) > 0).map(|kind| kind.name()).collect();
        assert!(counted.is_empty(), "seed {seed}: {counted:?}");
        assert_eq!(outcome.violations, []);
    }
}

#[test]
fn a_plan_of_one_kind_of_fault_counts_that_kind() {
    for &(kind, _, _) in profile::SWARM.kinds {
        let counted = (1..=40).map(|seed| {
            let mut only = plan(seed, 5);
            only.kinds = vec![(kind, 1)];
            only.gap = splitbrain::base::time::Span::millis(100);
            (only.config.loss, only.config.duplication, only.config.reordering) = (0, 0, 0);
            let outcome = Run::new(only).to_the_end();
            assert_eq!(outcome.violations, [], "seed {seed}, {}", kind.name());
            outcome.faults.of(kind)
        });
        assert!(
            counted.take_while(|&count| count == 0).count() < 40,
            "{} never changed an outcome",
            kind.name()
        );
    }
}

/// The checkers judge each job: its output and counters are equal to those of a sequential run, and committed
/// files never change.
#[test]
fn five_hundred_jobs_end_as_they_should() {
    let mut jobs = 0;
    let mut plans = (1..).map(|seed| Plan::draw(seed, &profile::JOBS, 20));
    while jobs < 500 {
        let outcome = Run::new(plans.next().expect("seeds do not end")).to_the_end();
        assert_eq!(outcome.violations, [], "seed {}", outcome.seed);
        jobs += outcome.tally.jobs;
    }
}

#[test]
fn a_cost_rule_that_is_kept_keeps_its_budget() {
    for rule in AnyRule::all().filter(|rule| rule.about().promise == Promise::Cost) {
        assert!(Budget::of(rule).is_some(), "{} has no budget", rule.name());
        let proof = MutationTest::of(rule);
        for seed in 1..=crate::scaled(12) {
            let outcome = proof.with(seed);
            assert!(outcome.is_ok(), "{}, seed {seed}: {outcome:?}", rule.name());
        }
    }
}

#[test]
fn what_never_ends_and_what_is_not_on_a_disk_is_found_by_its_own_property() {
    for (profile, rule, property) in [
        (&profile::ENDINGS, "joint-change-ends", Property::ChangeInTime),
        (&profile::ENDINGS, "hand-over-ends", Property::HandOverInTime),
        (&profile::TRANSACTIONS, "vote-logged", Property::PromisesDurable),
        (&profile::TRANSACTIONS, "decision-logged", Property::SameDecision),
    ] {
        let breaks = |seed| {
            let mut plan = Plan::draw(seed, profile, 20);
            plan.config.without = vec![rule.into()];
            Run::new(plan)
                .until(|broken| broken == property)
                .violations
                .iter()
                .any(|one| one.property == property)
        };
        assert!((1..=20).any(breaks), "{rule}");
    }
}

#[test]
fn a_leader_counts_although_a_deposed_one_does_not_know_it_as_a_member() {
    let outcome = Run::new(Plan::draw(2_452, &profile::ENDINGS, 20)).to_the_end();
    assert_eq!(outcome.violations, []);
}

#[test]
fn a_leader_that_removes_itself_in_the_recovery_phase_need_not_stay() {
    // The first one begins its removal after all follow it. The second one is elected with its removal in its
    // log.
    for seed in [1_932, 4_825] {
        assert_eq!(
            Run::new(Plan::draw(seed, &profile::ENDINGS, 20)).to_the_end().violations,
            [],
            "seed {seed}"
        );
    }
}
