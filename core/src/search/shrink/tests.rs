//! Small runs of many rules and seeds: each is a test in words that breaks the same property again.

use super::Shrink;
use crate::base::cases::IS_PROOF;
use crate::check::Property;
use crate::cluster::rules::AnyRule;
use crate::scenario::Scenario;
use crate::swarm::mutation::MutationTest;
use alloc::string::String;
use alloc::vec::Vec;

/// Rules with a seed that soon breaks a property without them.
const SEEDS: &[(&str, u64)] = &[
    ("majority-to-win", 2),
    ("step-down-on-higher-term", 5),
    ("count-each-voter-once", 113),
    ("vote-persisted", 54),
];

/// Further rules with seeds, whose runs are so long that only `make proofs` shrinks them.
const LONG_SEEDS: &[(&str, u64)] = &[
    ("one-vote-a-term", 3),
    ("term-persisted", 2),
    ("election-restriction", 3),
    ("stale-requests-refused", 106),
    ("both-majorities", 5),
    ("change-after-own-commit", 150),
    ("members-in-snapshot", 2),
];

/// Makes the first run without this rule small that breaks something, from a seed on. Returns the test in
/// words and the number of actions.
fn small(rule: &str, seed: u64) -> (Property, String, usize) {
    let test = MutationTest::of(AnyRule::named(rule).unwrap());
    let breaks = |seed| {
        let (outcome, saved_run) = test.run(seed).trial_until(|property| test.counts(property));
        let broken = outcome.violations.iter().find(|broken| test.counts(broken.property))?;
        Some((broken.property, saved_run))
    };
    let (property, saved_run) = (seed..seed + 200).find_map(breaks).unwrap();
    let mut shrink = Shrink::new(&saved_run, property).unwrap();
    while shrink.tried() < 150 && shrink.advance() {}
    (property, shrink.test().unwrap(), shrink.acts())
}

#[test]
fn every_small_run_breaks_the_same_property_when_its_text_is_run() {
    let mut left = Vec::new();
    let long_seeds = if IS_PROOF { LONG_SEEDS } else { &[] };
    for (rule, seed) in SEEDS.iter().chain(long_seeds) {
        let (property, text, acts) = small(rule, *seed);
        let ran = Scenario::parse(&text).unwrap().run();
        let ran = ran.unwrap_or_else(|failure| panic!("{rule}, seed {seed}: {failure}\n{text}"));
        assert!(ran.timeline.system().verdicts().of(property).is_some(), "{text}");
        left.push(acts);
    }
    left.sort_unstable();
    assert!(left[left.len() / 2] <= 12, "the runs have {left:?} acts");
}
