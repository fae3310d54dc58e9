//! The search for a run that breaks a property: it finds one for every mistake, and none in the real
//! protocol.

use splitbrain::base::time::Time;
use splitbrain::check::Property;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::protocols::kv::{Reads, Service};
use splitbrain::scenario::Scenario;
use splitbrain::search::guided::GuidedSearch;
use splitbrain::search::random::StartState;
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::timeline::{Target, Timeline};

/// The rules without which a healthy cluster of five soon breaks a property that matters outside the servers,
/// each with a seed of the search that finds it early.
const RULES: &[(&str, u64)] = &[
    ("one-vote-a-term", 4),
    ("vote-persisted", 8),
    ("term-persisted", 2),
    ("majority-to-win", 6),
    ("count-each-voter-once", 1),
    ("election-restriction", 7),
    ("step-down-on-higher-term", 4),
    ("stale-requests-refused", 7),
    ("stale-replies-ignored", 6),
    ("log-consistency-check", 7),
    ("heartbeats-checked", 5),
    ("truncate-only-on-conflict", 7),
    ("entries-persisted", 5),
    ("match-from-request", 6),
    ("commit-only-verified", 6),
    ("majority-to-commit", 6),
    ("apply-only-committed", 7),
    ("snapshot-with-state", 3),
    ("snapshot-only-applied", 8),
    ("chunk-at-its-offset", 8),
    ("reads-confirmed", 8),
    ("read-after-own-commit", 4),
    ("duplicate-detection", 7),
    ("sessions-on-every-replica", 7),
    ("answer-in-session", 7),
    ("retry-keeps-number", 7),
    ("reads-through-the-log", 7),
    ("answer-after-apply", 7),
    ("answer-only-own-operation", 6),
    ("sessions-in-snapshot", 7),
    ("restore-before-delivery", 5),
    ("both-majorities", 2),
    ("change-after-own-commit", 5),
    ("members-in-snapshot", 3),
    ("versions-checked", 1),
    ("maybe-after-retry", 1),
    ("lock-read-after-maybe", 2),
];

/// A cluster of five after its first second, with settings that use every rule of a name like this one.
fn healthy(rule: Option<&str>) -> StartState {
    let mut config =
        Config { workers: 0, without: rule.map(String::from).into_iter().collect(), ..Config::default() };
    let rule = rule.unwrap_or_default();
    if rule.contains("snapshot") || rule == "chunk-at-its-offset" || rule == "restore-before-delivery" {
        config.max_raft_state = Some(300);
    }
    if rule == "chunk-at-its-offset" {
        config.snapshot_chunk = Some(64);
    }
    if rule == "reads-confirmed" || rule == "read-after-own-commit" {
        config.reads = Reads::ReadIndex;
    }
    if ["both-majorities", "change-after-own-commit", "members-in-snapshot"].contains(&rule) {
        (config.servers, config.spares) = (4, 2);
    }
    if ["versions-checked", "maybe-after-retry", "lock-read-after-maybe"].contains(&rule) {
        config.service = Service::Versions;
    }
    let mut run = Timeline::<Monitor>::open(config).expect("the cluster is valid");
    run.seek(Target { at: Time(1_000_000), step: None }, &mut || true);
    StartState::at(&run)
}

/// Searches, and makes the run that was found small. Returns the property, the run as a test, and the number
/// of its acts.
fn small(rule: &str, seed: u64) -> (Property, String, usize) {
    let mut hunt = GuidedSearch::from(&healthy(Some(rule)), seed);
    while hunt.tried() < 12_000 && hunt.advance() {}
    let broken = hunt.found().unwrap_or_else(|| panic!("nothing breaks without {rule}")).property;
    assert!(broken.is_consequence(), "without {rule} only {broken} breaks, which matters to no client");
    let mut shrink =
        Shrink::new(&hunt.saved_run().expect("it was found"), broken).expect("the run breaks it");
    while shrink.tried() < 150 && shrink.advance() {}
    (broken, shrink.test().expect("it has words"), shrink.acts())
}

/// Runs a test text, and asserts that it breaks the property again.
fn assert_breaks(property: Property, text: &str) {
    let ran = Scenario::parse(text).expect("it can be read").run();
    let ran = ran.unwrap_or_else(|failure| panic!("{failure}\n{text}"));
    assert!(ran.timeline.system().verdicts().of(property).is_some(), "{property} holds:\n{text}");
}

#[test]
fn every_bug_is_found_and_its_counterexample_is_a_test_that_finds_it_again() {
    let mut acts: Vec<usize> = (RULES.iter())
        .map(|&(rule, seed)| {
            let (property, text, acts) = small(rule, seed);
            assert_breaks(property, &text);
            acts
        })
        .collect();
    acts.sort_unstable();
    assert!(acts[acts.len() / 2] <= 6 && acts[acts.len() - 1] <= 12, "the runs have {acts:?} acts");
}

#[test]
fn figure_8_is_found_and_told_in_a_few_actions() {
    let (property, text, acts) = small("current-term-commit", 8);
    assert!(acts <= 12, "{text}");
    // A leader commits an entry of an earlier term. A later leader does not have it, so that it is
    // overwritten.
    assert_breaks(Property::CommitsOwnTerm, &text);
    assert_eq!(property, Property::LeaderCompleteness);
    assert_breaks(property, &text);
}

#[test]
fn the_real_protocol_is_not_broken_and_a_search_can_be_repeated() {
    let here = healthy(None);
    let search = |seed| {
        let mut hunt = GuidedSearch::from(&here, seed);
        while hunt.tried() < crate::scaled(3_000) && hunt.advance() {}
        assert_eq!(hunt.found(), None, "seed {seed}");
        hunt.situations()
    };
    assert_eq!(search(1), search(1));
    assert!(search(2) > crate::scaled(500));
}
