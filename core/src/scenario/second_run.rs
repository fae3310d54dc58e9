//! The second run of a story about a rule: the same beginning, but with the rule on.

use super::run::Runner;
use super::{FailedRun, Failure, Linter, Scenario, ScenarioError, Transcript, parse};
use crate::cluster::rules::AnyRule;
use alloc::boxed::Box;
use alloc::format;

/// The run that a story describes after `again with RULE`. [`Scenario::parse`] gives the first run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct SecondRun {
    /// The rule that is off in the first run, and on in this one.
    pub rule: AnyRule,
    /// The story's head with the rule on, its lines before `checkpoint` without the questions, and its lines
    /// after `again with`. Each line keeps its number.
    pub scenario: Scenario,
    /// The number of the line `again with`.
    pub line: u32,
}

impl SecondRun {
    /// Parses the text of a story, and returns its second run; none if it has no line `again with`.
    pub fn parse(text: &str) -> Result<Option<SecondRun>, ScenarioError> {
        parse::second_run(text)
    }

    /// Runs it. The narration begins at the checkpoint. Fails if a line fails or any property is violated.
    pub fn run(&self) -> Result<Transcript, Failure> {
        self.run_with(None).map_err(|failed| failed.failure)
    }

    pub(super) fn run_with(&self, linter: Option<&mut Linter>) -> Result<Transcript, FailedRun> {
        // A line before the checkpoint belongs to both runs, so its number does not say which one failed.
        self.play(linter).map_err(|mut failed| {
            let why = &mut failed.failure.why;
            *why = format!("in the second run, with `{}`: {why}", self.rule.name());
            failed
        })
    }

    fn play(&self, linter: Option<&mut Linter>) -> Result<Transcript, FailedRun> {
        let mut runner = Runner::open(&self.scenario)?;
        runner.first_narrated_line = self.line;
        let transcript = runner.play(&self.scenario, linter)?;

        let why = if transcript.rules_off.contains(&self.rule) {
            "the rule must stay on, but another line switches it off".into()
        // The runner accepts violations while any other rule is off.
        } else if let Some(violation) = transcript.timeline.system().verdicts().violations().first() {
            format!("{violation}")
        } else {
            return Ok(transcript);
        };
        Err(FailedRun { failure: Failure { line: self.line, why }, so_far: Some(Box::new(transcript)) })
    }
}
