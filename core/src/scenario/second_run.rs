//! The second run of a story about a rule: the same beginning, but with the rule on.

use super::run::{Failure, Runner, Transcript};
use super::{Linter, Scenario, ScenarioError, parse};
use crate::cluster::rules::AnyRule;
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
        self.run_with(None)
    }

    pub(super) fn run_with(&self, linter: Option<&mut Linter>) -> Result<Transcript, Failure> {
        // A line before the checkpoint belongs to both runs, so its number does not say which one failed.
        self.play(linter).map_err(|Failure { line, why }| Failure {
            line,
            why: format!("in the second run, with `{}`: {why}", self.rule.name()),
        })
    }

    fn play(&self, linter: Option<&mut Linter>) -> Result<Transcript, Failure> {
        let mut runner = Runner::open(&self.scenario)?;
        runner.first_narrated_line = self.line;
        let transcript = runner.play(&self.scenario, linter)?;

        let failed = |why| Err(Failure { line: self.line, why });
        if transcript.rules_off.contains(&self.rule) {
            return failed("the rule must stay on, but another line switches it off".into());
        }
        // The runner accepts violations while any other rule is off.
        if let Some(violation) = transcript.timeline.subject().verdicts().violations().first() {
            return failed(format!("{violation}"));
        }
        Ok(transcript)
    }
}
