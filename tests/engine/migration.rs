//! Saved runs of format 2 are converted on loading. `tests/stored` replays those that the releases wrote.

use serde_json::{Value, json};
use splitbrain::cluster::{Config, Monitor};
use splitbrain::scenario::{Directive, Scenario, Statement};
use splitbrain::sim::timeline::{SavedRun, Timeline};

fn load(run: Value) -> SavedRun<Monitor> {
    SavedRun::from_json(&run.to_string()).unwrap()
}

#[test]
fn a_new_run_states_its_revision_and_has_a_stable_fingerprint() {
    let saved = Timeline::<Monitor>::open(Config::default()).unwrap().saved_run().to_json().unwrap();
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
    assert_eq!(SavedRun::<Monitor>::from_json(&run.to_json().unwrap()).unwrap().config, run.config);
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

/// Returns the action that an action of format 2 becomes in a run with these settings.
fn migrated(config: &Value, act: Value) -> Value {
    let run =
        load(json!({ "splitbrain": 2, "config": config, "acts": [{ "at": 0, "after": 0, "act": act }] }));
    json!(run.acts[0].act)
}

#[test]
fn the_named_actions_of_built_in_nodes_become_variants() {
    let snapshot = json!({ "do": "take-snapshot", "node": 0 });
    let load =
        json!({ "do": "load", "client": 5, "every": 9, "keys": 2, "writes": 7, "hot": 1, "readable": true });
    let settings = r#"{"every":9,"keys":2,"writes":7,"hot":1}"#;
    let begin = json!({ "do": "ask", "node": 3, "what": "begin" });
    for (old, new) in [
        (json!({ "do": "ask", "node": 0, "what": "snapshot" }), &snapshot),
        (json!({ "do": "request", "node": 0, "what": "snapshot", "value": "" }), &snapshot),
        (json!({ "do": "request", "node": 5, "what": "load", "value": settings }), &load),
        (json!({ "do": "ask", "node": 5, "what": format!("load {settings}") }), &load),
        (begin.clone(), &begin),
    ] {
        assert_eq!(&migrated(&json!({}), old.clone()), new);

        let story = Scenario::parse(&format!("title Old\nact {old}")).unwrap();
        let Directive::Do(Statement::Plain(act)) = &story.lines[0].directive else {
            panic!("{old} is an action")
        };
        assert_eq!(&json!(act), new, "in a story");
    }
}

#[test]
fn in_a_protocol_only_a_clock_and_once_were_encoded() {
    let config = json!({ "protocol": { "nodes": 2, "script": { "code": "" } } });
    let request = |what, value| json!({ "do": "request", "node": 1, "what": what, "value": value });
    let once = json!({ "do": "request", "node": 1, "what": "put", "value": "3", "once": true });
    let load = request("load", r#"{"every":9,"keys":2,"writes":7}"#);
    for (old, new) in [
        (request("clock offset", "-200"), json!({ "do": "clock", "node": 1, "offset": -200 })),
        (request("put once", "3"), once),
        (json!({ "do": "ask", "node": 1, "what": "snapshot" }), request("snapshot", "null")),
        (load.clone(), load),
    ] {
        assert_eq!(migrated(&config, old), new);
    }
}
