//! Translates a single line of the scenario language, such as `crash leader`, into actions for an existing
//! run.

use super::parse::directive;
use super::run::Runner;
use super::{Directive, Scenario};
use crate::cluster::act::Act;
use crate::cluster::monitor::Monitor;
use crate::sim::timeline::{SavedRun, Target, Timeline};
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// Returns the actions that a line means at the position of a saved run. Fails if the line does not act on
/// the cluster, if it is not possible at that moment, or if the saved run cannot be replayed that far.
pub fn acts(script: SavedRun<Monitor>, line: &str) -> Result<Vec<Act>, String> {
    let program = script.config.loaded().map_err(|error| error.to_string())?;
    let statement = directive(line.trim(), program.as_ref())?;
    if !matches!(statement, Directive::Do(_)) {
        return Err(format!("`{line}` does nothing to a cluster: write an action, such as `crash leader`"));
    }
    let saved = script.saved;
    // Only a scenario's `Runner` can execute a line. So an empty scenario is opened, and its run is replaced
    // by the saved run's.
    let mut runner = Runner::open(&Scenario::default()).map_err(|failure| failure.why)?;
    runner.stage.timeline = Timeline::from_saved_run(script)?;
    // Replay up to the saved step. The closure says whether to keep going, so this seek is never interrupted.
    runner.stage.timeline.seek(Target { at: saved.at, step: Some(saved.step) }, &mut || true);
    if runner.stage.timeline.now().step != saved.step {
        return Err(format!("`{line}` is not possible in a run with texts or programs of its own"));
    }
    runner.skip_to_now();
    runner.run_directive(&statement)?;
    // The actions that were recorded after the saved step are those of this line.
    let acts = runner.stage.timeline.saved_run().acts.into_iter();
    Ok(acts.skip_while(|recorded| recorded.after < saved.step).map(|recorded| recorded.act).collect())
}
