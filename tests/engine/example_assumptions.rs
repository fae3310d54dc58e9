//! Tests that the example protocols hold under their assumptions, and need each of them.

use splitbrain::addons::workshop::scripted::Protocol;
use splitbrain::cluster::{Config, examples};
use splitbrain::search::protocol::ProtocolSearch;
use splitbrain::search::shrink::Shrink;
use splitbrain_tests::stories::{parse, runtime};

const ADDS_UP: &str = "a finished snapshot adds up";
const AGREEMENT: &str = "no node commits while another aborts";

/// For each example, all its assumptions, each with a property that does not hold without it.
const NEEDS: [(&str, &[(&str, &str)]); 5] = [
    (
        "chandy-lamport",
        &[
            ("links", ADDS_UP),
            ("loss", ADDS_UP),
            ("duplicates", ADDS_UP),
            ("crashes", "every snapshot finishes"),
        ],
    ),
    ("leases", &[("drift", "at most one worker holds the lease")]),
    ("sloppy-quorums", &[("duplicates", "the history is linearizable")]),
    (
        "three-phase-commit",
        &[
            ("crashes", "the client learns the outcome"),
            ("restarts", "no running node is in doubt"),
            ("delay", AGREEMENT),
            ("loss", AGREEMENT),
            ("partitions", AGREEMENT),
            ("pauses", AGREEMENT),
            ("timers", AGREEMENT),
        ],
    ),
    (
        "causal-broadcast",
        &[("loss", "every post appears everywhere"), ("crashes", "every post appears everywhere")],
    ),
];

fn config(name: &str) -> Config {
    let example = examples::named(name).unwrap();
    Config::of_protocol(Protocol::new(example.code, example.nodes), &runtime())
}

fn counterexample(name: &str, without: &str, property: &str) -> Option<Shrink> {
    let mut search = ProtocolSearch::new(&config(name), Some(without.parse().unwrap())).unwrap();
    let mut runs = (1..=1_000).map(|seed| search.run(seed).unwrap());
    let run = runs.find(|run| run.broken().is_some_and(|broken| broken.name() == property))?;
    Some(Shrink::named(&run.saved_run(), property).unwrap())
}

#[test]
fn each_example_holds_under_its_assumptions_in_runs_that_are_checked_to_their_end() {
    for (name, _) in NEEDS {
        let mut search = ProtocolSearch::new(&config(name), None).unwrap();
        for seed in 1..=if crate::is_proof() { 1_000 } else { 20 } {
            assert_eq!(search.run(seed).unwrap().broken(), None, "{name}, seed {seed}");
        }
        let totals = search.totals();
        let unchecked = totals.given_up + totals.discarded.values().sum::<u32>();
        assert!(unchecked * 20 <= totals.runs, "{name}: {totals:?}");
    }
}

#[test]
fn each_example_breaks_without_any_one_of_its_assumptions() {
    let mut missed = Vec::new();
    for (name, needs) in NEEDS {
        assert_eq!(config(name).loaded().unwrap().unwrap().assumptions().list().len(), needs.len(), "{name}");
        let unbroken = needs.iter().filter(|(id, property)| counterexample(name, id, property).is_none());
        missed.extend(unbroken.map(|(id, _)| (name, id)));
    }
    assert_eq!(missed, []);
}

#[test]
fn the_snapshot_without_ordered_links_names_the_overtaking_message() {
    let mut shrink = counterexample("chandy-lamport", "links", ADDS_UP).unwrap();
    while shrink.advance() {}
    let story = shrink.story().unwrap();
    let names_both = |text: &str| ["overt", "marker", "money"].iter().all(|word| text.contains(word));
    assert!(story.iter().any(|narration| names_both(&narration.text)), "{story:#?}");
}

#[test]
fn a_sloppy_quorum_names_the_stale_value() {
    let lesson = parse(include_str!("../../core/scenarios/protocols/sloppy-quorums.txt")).unwrap();
    let run = lesson.run().unwrap().solution.unwrap().timeline;
    let why = run.system().verdicts().violations()[0].to_string();
    assert!(why.contains("\"red\"") && why.contains("\"blue\""), "{why}");
}

#[test]
fn three_phase_commit_ends_without_its_coordinator_as_its_lesson_says() {
    let (story, _) =
        include_str!("../../core/scenarios/protocols/three-phase-commit.txt").split_once("\ngoal ").unwrap();
    let story = story.replace("\nbreaks ", "\n# ")
        + "until Alice state is \"precommit\"\ncrash Boss\n"
        + "until Alice Bob Carol state is \"commit\" and all assumptions hold";
    assert_eq!(parse(&story).unwrap().run().err(), None);
}
