//! What is concluded from the ordered facts: verdicts, alerts, the incident report and the story.

pub(crate) mod check;
pub(crate) mod alerts;
mod moments;
pub(crate) mod errors;
mod narrator;
pub(crate) mod incident;
pub mod play;
