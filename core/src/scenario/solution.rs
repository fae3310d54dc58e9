//! Describes the solution of a goal in sentences, for a user who does not know the scenario language.

use super::Played;
use crate::cluster::watch::Watch;
use crate::describe::describe_step;
use crate::sim::Cause;
use crate::sim::timeline::{SavedRun, Timeline};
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
    let mut run = Timeline::<Watch>::from_saved_run(script)?;
    let mut sentences = Vec::new();
    while run.now().step < end && run.step(saved.at) {
        let step = run.world().last_step();
        if step.number > after && matches!(step.cause, Cause::Action(_)) {
            sentences.push(describe_step(step, run.subject().roster()).text);
        }
    }
    Ok(sentences)
}
