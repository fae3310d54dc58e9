//! The trial of a story's protocol, which finds hidden state before the story runs.

use super::protocol::trial;
use crate::cluster::Config;
use crate::cluster::scenario::{Scenario, ScenarioError};
use crate::protocols::scripted::Protocol;

/// Puts the protocol of a story through the [`trial`], with its planned requests. A program from the shelf needs none.
///
/// # Errors
/// If the protocol keeps state where the engine cannot see it. The error has the line of the story.
pub fn trial_of_story(story: &Scenario) -> Result<(), ScenarioError> {
    let Some(source) = story.source.as_ref().filter(|source| !source.is_ours()) else { return Ok(()) };
    let protocol = Some(Protocol { quiet: false, ..source.protocol.clone() });
    trial(&Config { protocol, ..story.config.clone() }).map(drop).map_err(|mistake| source.blame(&mistake))
}
