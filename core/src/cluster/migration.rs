//! Converts what earlier releases have stored. No other code knows these forms.
//!
//! | In format 2 | Now |
//! | --- | --- |
//! | `revision` stands beside the settings, and is left out if it makes no difference | it is always among the settings |
//! | `stableFingerprint` is off by default | it is on by default |
//! | a snapshot, a readable load, a clock's offset and `once` are encoded in the texts of `ask` and `request` | they are variants and fields of [`Act`] |

use super::act::{Act, ReadableLoad};
use super::config::{Config, Coordination};
use crate::base::json;
use crate::node::NodeId;
use crate::protocols::mapreduce::MapOutput;
use serde_json::Value;

/// The latest revision that a run in format 2 can have.
const LAST_REVISION_OF_FORMAT_2: u32 = 3;

/// Converts a saved run from format 2. What is missing or malformed is left for the reader to report.
pub(super) fn migrate_run(run: &mut Value) -> Result<(), json::Error> {
    let Some(run) = run.as_object_mut() else { return Ok(()) };
    let stated_revision = run.remove("revision").filter(|revision| !revision.is_null() && *revision != 0);
    let Some(Value::Object(settings)) = run.get_mut("config") else { return Ok(()) };
    let config: Config = json::understand(settings.clone().into()).map_err(|error| error.within("config"))?;

    let revision = stated_revision.unwrap_or_else(|| unstated_revision(&config).into());
    settings.insert("revision".into(), revision);
    settings.entry("stableFingerprint").or_insert(false.into());

    let recorded = run.get_mut("acts").and_then(Value::as_array_mut).into_iter().flatten();
    let actions = recorded.filter_map(|recorded| recorded.get_mut("act"));
    for action in actions.filter(|action| action["do"] == "ask" || action["do"] == "request") {
        if let Ok(old) = json::understand(action.clone()) {
            *action = serde_json::json!(migrate_action(old, config.protocol.is_some()));
        }
    }
    Ok(())
}

/// Returns the action that the texts of an `ask` or a `request` encode; any other action as it is.
pub(crate) fn migrate_action(act: Act, runs_protocol: bool) -> Act {
    let migrated = match &act {
        Act::Ask { node, what } if runs_protocol => of_protocol(*node, what, "null"),
        Act::Request { node, what, value, once: false } if runs_protocol => of_protocol(*node, what, value),
        Act::Ask { node, what } => {
            let (name, value) = what.split_once(' ').unwrap_or((what, ""));
            of_built_in_node(*node, name, value)
        }
        Act::Request { node, what, value, once: false } => of_built_in_node(*node, what, value),
        _ => None,
    };
    migrated.unwrap_or(act)
}

/// The names in a protocol have no spaces, so they cannot be mistaken for these encodings.
fn of_protocol(node: NodeId, name: &str, value: &str) -> Option<Act> {
    if name == "clock offset" {
        return Some(Act::SetClock { node, offset: value.parse().ok()? });
    }
    let (what, once) = name.strip_suffix(" once").map_or((name, false), |what| (what, true));
    Some(Act::Request { node, what: what.into(), value: value.into(), once })
}

fn of_built_in_node(node: NodeId, name: &str, value: &str) -> Option<Act> {
    match (name, value) {
        ("snapshot", "") => Some(Act::TakeSnapshot { node }),
        ("load", _) => Some(ReadableLoad::parse(value).ok()?.on(node)),
        (_, "") => Some(Act::Ask { node, what: name.into() }),
        _ => None,
    }
}

/// Returns the revision of a run that states none beside its settings.
fn unstated_revision(config: &Config) -> u32 {
    // A revision among the settings that is too new must still be refused.
    if config.revision > Config::default().revision {
        return config.revision;
    }
    config.revision.min(last_revision_like_0(config))
}

/// Returns the latest revision that takes the steps of revision 0 with these settings.
fn last_revision_like_0(config: &Config) -> u32 {
    let has_standby = config.workers > 0 && config.coordinator == Coordination::Replicated;
    let has_bandwidth = config.lowest_bandwidth().is_some();
    if has_standby || config.servers > 0 && has_bandwidth {
        0
    } else if has_bandwidth || config.snapshot_chunk.is_some() {
        1
    } else if config.workers > 0 && config.map_output() == MapOutput::Local {
        2
    } else {
        LAST_REVISION_OF_FORMAT_2
    }
}
