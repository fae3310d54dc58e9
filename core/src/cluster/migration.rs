//! Converts what earlier releases have stored. No other code knows these forms.
//!
//! | In format 2 | Now |
//! | --- | --- |
//! | `revision` stands beside the settings, and is left out if it makes no difference | it is always among the settings |
//! | `stableFingerprint` is off by default | it is on by default |

use super::config::{Config, Coordination};
use crate::base::json;
use crate::protocols::mapreduce::Disks;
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
    Ok(())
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
    } else if config.workers > 0 && config.map_output() == Disks::Local {
        2
    } else {
        LAST_REVISION_OF_FORMAT_2
    }
}
