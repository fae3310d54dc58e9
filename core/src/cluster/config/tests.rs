//! Tests of every row of the table of settings. Those of stories and of the shrinker also use
//! [`other_values`].

use super::Config;
use super::setting::{SETTINGS, Setting, ValueKind};
use crate::base::json;
use alloc::vec;
use alloc::vec::Vec;
use serde_json::{Value, json};

/// Returns copies of `base` that differ from it in one setting, with that setting. Each setting has at least
/// one.
pub(crate) fn other_values(base: &Config) -> Vec<(&'static Setting, Config)> {
    let mut changed = Vec::new();
    for setting in SETTINGS {
        let old = (setting.value)(base);
        let values: Vec<Value> = samples(setting).into_iter().filter(|value| *value != old).collect();
        assert!(!values.is_empty(), "{} needs another sample", setting.name);

        for value in values {
            let mut config = base.clone();
            (setting.set)(&mut config, value).unwrap_or_else(|error| panic!("{}: {error}", setting.name));
            changed.push((setting, config));
        }
    }
    changed
}

/// Returns values that a setting can have. Only a setting with a syntax of its own needs an arm of its own.
fn samples(setting: &Setting) -> Vec<Value> {
    match (setting.about.kind, setting.name) {
        (ValueKind::Switch, _) => vec![json!(false), json!(true)],
        (ValueKind::Number | ValueKind::Amount(_), _) => vec![json!(7), json!(99)],
        (ValueKind::Bandwidth, _) => vec![json!(1_001), json!(250_000_000)],
        (ValueKind::Time, _) => vec![json!(7), json!(2_163_591)],
        (ValueKind::TimeRange, _) => vec![json!([0, 1_500])],
        (ValueKind::Choice(words), _) => words.iter().map(|word| json!(word)).collect(),
        (ValueKind::Names(_), _) => {
            let (example, _) = setting.about.line.expect("a list of names has a line");
            let name = example.split(' ').nth(1);
            vec![json!([name]), json!([name, name])]
        }
        (ValueKind::NodeCounts, _) => vec![json!({ "participant": 3 })],
        (ValueKind::Sites, _) => vec![json!({
            "sites": ["East US", "West US"],
            "roundTrips": [[0, 73_000], [73_000, 0]],
            "placement": { "C1": "West US" },
            "bandwidth": 125_000,
        })],
        (_, "logs") => {
            vec![json!([{ "log": [1, 2], "leader": true }, { "vote": 0 }, {}, {}, { "crashed": true }])]
        }
        (_, "protocol") => vec![json!({ "nodes": 3, "script": { "code": "" } })],
        (_, "program") => vec![json!({ "name": "raft.wasm", "hash": "12ab" })],
        (_, "seating") => vec![json!({ "datesApart": true })],
        (ValueKind::Custom { .. } | ValueKind::Object(_), name) => panic!("{name} needs a sample"),
    }
}

#[test]
fn each_setting_survives_json_under_its_name() {
    for (setting, config) in other_values(&Config::default()) {
        let saved = serde_json::to_value(&config).unwrap();
        assert_eq!(saved[setting.name], (setting.value)(&config), "{}", setting.name);
        assert_eq!(json::understand::<Config>(saved).unwrap(), config, "{}", setting.name);
    }
}

/// A saved run omits these settings. So to change one of these defaults, raise the format, and let the migration
/// write the old value into older runs.
#[test]
fn the_defaults_that_saved_runs_omit_stay_the_same() {
    let config = Config::default();
    let saved = serde_json::to_value(&config).unwrap();
    let omitted = SETTINGS.iter().filter(|setting| saved.get(setting.name).is_none());
    let omitted: Value = omitted.map(|setting| (setting.name, (setting.value)(&config))).collect();
    let expected = serde_json::json!({
        "spares": 0, "others": {}, "protocol": null, "entriesPerMessage": null, "service": "sessions",
        "leaseLook": null, "program": null, "seating": { "datesApart": false, "snapshotsBetween": false },
        "judged": [], "noOp": false, "stableFingerprint": true,
        "logs": [], "bandwidth": null, "diskBandwidth": null, "topology": null, "batching": false,
        "parallelWrite": false, "mapReduce": "lab", "longPoll": false, "serviceTime": 0, "pipelining": true,
    });
    assert_eq!(omitted, expected);
}

#[test]
fn a_row_is_nullable_if_its_field_accepts_null() {
    // TypeScript leaves an object out, and has no `null` for it.
    for setting in SETTINGS.iter().filter(|setting| !matches!(setting.about.kind, ValueKind::Object(_))) {
        let accepts_null = (setting.set)(&mut Config::default(), Value::Null).is_ok();
        assert_eq!(setting.about.is_nullable, accepts_null, "{}", setting.name);
    }
}

#[test]
fn a_field_of_the_form_has_a_label_for_each_choice_and_a_meaning_for_null() {
    for Setting { name, about, .. } in SETTINGS {
        let Some(field) = about.field else { continue };
        let choices = if let ValueKind::Choice(words) = about.kind { words.len() } else { 0 };
        assert_eq!(field.choices.len(), choices, "{name}");
        assert_eq!(field.empty.is_some(), about.is_nullable, "{name}");
    }
}
