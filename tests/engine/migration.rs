//! Saved runs of format 2 are converted on loading. `tests/stored` replays those that the releases wrote.

use serde_json::{Value, json};
use splitbrain::cluster::{Config, Watch};
use splitbrain::sim::timeline::{SavedRun, Timeline};

fn load(run: Value) -> SavedRun<Watch> {
    SavedRun::from_json(&run.to_string()).unwrap()
}

#[test]
fn a_new_run_states_its_revision_and_has_a_stable_fingerprint() {
    let saved = Timeline::<Watch>::open(Config::default()).unwrap().saved_run().to_json().unwrap();
    let saved: Value = serde_json::from_str(&saved).unwrap();
    assert_eq!(saved["splitbrain"], 3);
    assert_eq!(saved["config"]["revision"], Config::default().revision);
    assert!(load(saved).config.stable_fingerprint);
}

#[test]
fn a_run_without_a_revision_gets_the_last_one_that_keeps_its_steps() {
    for (config, revision) in [
        (json!({ "coordinator": "replicated" }), 0),
        (json!({ "bandwidth": 1_000_000 }), 0),
        (json!({ "bandwidth": 1_000_000, "servers": 0, "clients": 0 }), 1),
        (json!({ "snapshotChunk": 64 }), 1),
        (json!({ "mapReduce": "paper" }), 2),
        (json!({ "intermediate": "local" }), 2),
        (json!({}), 3),
        (json!({ "revision": 1 }), 1),
    ] {
        assert_eq!(load(json!({ "splitbrain": 2, "config": config })).config.revision, revision, "{config}");
    }
}

#[test]
fn a_revision_beside_the_settings_moves_among_them() {
    let run = load(json!({ "splitbrain": 2, "revision": 2, "config": { "coordinator": "replicated" } }));
    assert_eq!(run.config.revision, 2);
    assert_eq!(SavedRun::<Watch>::from_json(&run.to_json().unwrap()).unwrap().config, run.config);
}

#[test]
fn a_revision_of_a_later_release_is_refused() {
    for run in [
        json!({ "splitbrain": 2, "revision": 99, "config": {} }),
        json!({ "splitbrain": 2, "config": { "revision": 99 } }),
        json!({ "splitbrain": 3, "config": { "revision": 99 } }),
    ] {
        let error = Timeline::from_saved_run(load(run)).err().unwrap();
        assert!(error.contains("needs a newer version"), "{error}");
    }
}

#[test]
fn in_format_2_the_fingerprint_is_stable_only_if_the_run_says_so() {
    let is_stable = |config| load(json!({ "splitbrain": 2, "config": config })).config.stable_fingerprint;
    assert!(!is_stable(json!({})));
    assert!(is_stable(json!({ "stableFingerprint": true })));
}
