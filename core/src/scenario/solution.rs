//! Describes the solution of a goal in sentences, for a user who does not know the scenario language.

use super::Played;
use crate::cluster::act::Act;
use crate::cluster::member::phrases::lower;
use crate::cluster::roster::Roster;
use crate::cluster::rules::AnyRule;
use crate::cluster::watch::Watch;
use crate::describe::describe_step;
use crate::sim::Cause;
use crate::sim::timeline::{SavedRun, Timeline};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

impl Played {
    /// Replays the played scenario, and returns a sentence for each action (such as a crash or a client's
    /// request) after the step number `after`. These sentences tell the user how to reach the goal.
    ///
    /// # Errors
    /// If the run cannot be replayed, which would be a bug in the engine.
    pub fn describe_actions(&self, after: u64) -> Result<Vec<String>, String> {
        // A solution may go on to check the aftermath, with actions that the task does not allow.
        describe_actions(self.timeline.saved_run(), after, self.judged.at.step)
    }
}

/// Replays a run, and returns a sentence for each action after the step `after`, up to the step `end`.
pub(super) fn describe_actions(script: SavedRun<Watch>, after: u64, end: u64) -> Result<Vec<String>, String> {
    let saved = script.saved;
    let acts = script.acts.clone();
    let mut run = Timeline::<Watch>::from_saved_run(script)?;
    let mut sentences = Vec::new();
    while run.now().step < end && run.step(saved.at) {
        let step = run.world().last_step();
        if step.number > after && matches!(step.cause, Cause::Action(_)) {
            let roster = run.subject().roster();
            let recorded = acts[..acts.partition_point(|recorded| recorded.after < step.number)].last();
            let setting = recorded.and_then(|recorded| describe_setting(&recorded.act, roster));
            sentences.push(setting.unwrap_or_else(|| describe_step(step, roster).text));
        }
    }
    Ok(sentences)
}

/// Describes an action that changes a setting; none for other actions. The step of such an action has only a
/// node's whole new configuration, which does not say what was changed.
fn describe_setting(act: &Act, roster: Roster) -> Option<String> {
    match act {
        Act::Rule { rule, on } => {
            let state = if *on { "on" } else { "off" };
            Some(format!(
                "This rule was switched {state}: {}",
                lower(AnyRule::named(rule).ok()?.about().meaning)
            ))
        }
        Act::Speed { node, percent } => {
            Some(format!("{} now works at {percent} % of its usual speed.", roster.name(*node)))
        }
        _ => None,
    }
}
