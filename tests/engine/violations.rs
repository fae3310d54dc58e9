//! The headline and its hint name the most serious violation, and not a side effect of it.

use splitbrain::base::rules::Promise;
use splitbrain::base::time::{Span, Time};
use splitbrain::check::{Property, Violation};
use splitbrain::cluster::roster::leader;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::cluster::{Config, Monitor};
use splitbrain::describe::{describe_violation, headline};
use splitbrain::node::NodeId;
use splitbrain::sim::Fault;
use splitbrain::sim::timeline::{Target, Timeline};
use splitbrain::swarm::mutation::MutationTest;
use splitbrain::swarm::profile;
use std::cmp::Reverse;

/// The seeds at which the search starts, for the rules whose first counterexample comes late.
const LATE_SEEDS: &[(&str, u64)] = &[
    ("vote-persisted", 54),
    ("count-each-voter-once", 113),
    ("stale-requests-refused", 106),
    ("stale-replies-ignored", 25),
    ("current-term-commit", 46),
    ("snapshot-with-state", 24),
    ("snapshot-monotone", 50),
    ("lease-refuses-votes", 64),
    ("one-change-at-a-time", 18),
    ("change-after-own-commit", 150),
    ("members-after-snapshot", 33),
    ("kept-before-counted", 17),
];

/// Figure 3 comes first, then what clients can see.
pub(crate) fn seriousness(property: Property) -> (bool, bool) {
    let source = property.citation();
    (source.ends_with("Figure 3"), property.is_consequence() || source.starts_with("Bernstein"))
}

pub(crate) fn tells(text: &str, violation: &Violation) -> bool {
    let names = |node: &NodeId| text.contains(&format!("S{}", node.0 + 1));
    match violation.property {
        _ if text.to_lowercase().ends_with(&violation.why.to_lowercase()) => true,
        Property::ElectionSafety => text.contains(" leaders in term ") && violation.nodes.iter().all(names),
        Property::FreshReads => text.starts_with("A stale read"),
        _ => false,
    }
}

#[test]
fn without_any_safety_rule_the_headline_names_the_most_serious_violation() {
    for rule in AnyRule::all().filter(|rule| rule.about().promise == Promise::Safety) {
        let (mut test, name) = (MutationTest::of(rule), rule.name());
        if matches!(rule, AnyRule::TwoPhaseCommit(_)) {
            test.profile = &profile::TRANSACTIONS;
        }
        // Without this rule the random runs show only a vote that is not on disk.
        let is_serious = |property| seriousness(property).1 || name == "vote-logged";
        let first = LATE_SEEDS.iter().find(|(late, _)| *late == name).map_or(1, |&(_, seed)| seed);
        let found = (first..first + 500).find_map(|seed| {
            let (outcome, saved) = test.run(seed).trial_until(is_serious);
            let moment = outcome.violations.iter().find(|one| is_serious(one.property))?.moment;
            Some((Target { at: moment.at, step: Some(moment.step) }, saved))
        });
        let (target, saved) = found.unwrap_or_else(|| panic!("nothing fails without {name}"));
        let mut run = Timeline::<Monitor>::from_saved_run(saved).unwrap();
        run.seek(target, &mut || true);
        let narration = headline(run.world(), run.system());
        let violations = run.system().verdicts().violations();
        let worst =
            violations.iter().max_by_key(|one| (seriousness(one.property), Reverse(one.property))).unwrap();
        assert!(
            is_serious(worst.property) && tells(&narration.text, worst),
            "{name}: {narration:?}, not {worst}"
        );
        assert!(narration.hint.ends_with(worst.sentence()), "{name}: {narration:?}");
        let (rank, end) = (seriousness(worst.property), run.now().at + Span::millis(200));
        while run.step(end) {}
        assert!(seriousness(run.system().verdicts().worst().unwrap().property) >= rank, "{name}");
    }
}

#[test]
fn all_leaders_of_a_term_are_named_and_no_side_effect_replaces_them() {
    let latency = (Span::millis(10), Span::millis(10));
    let config = Config { without: vec!["one-vote-a-term".into()], latency, ..Config::default() };
    let mut run = Timeline::<Monitor>::open(config).unwrap();
    while run.step(Time(1_000_000)) {}
    let old = leader(run.world());
    for node in (0..5).map(NodeId).filter(|&node| Some(node) != old) {
        run.act(Fault::Fire { node, timer: "election".into() }).unwrap();
    }
    while run.step(Time(1_050_000)) {}
    let four = headline(run.world(), run.system()).text;
    assert!(four.starts_with("Four leaders in term 2: S"), "{four}");
    while run.step(Time(2_000_000)) {
        let narration = headline(run.world(), run.system());
        assert!(narration.text == four || narration.hint.ends_with(&four), "{narration:?}");
    }
    let verdicts = run.system().verdicts();
    assert_ne!(verdicts.violations().last().unwrap().property, Property::ElectionSafety);
    assert_eq!(describe_violation(run.system(), verdicts.worst().unwrap()).1.len(), 4);
}
