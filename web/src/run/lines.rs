//! Plays lines of the scenario language on a run.

use super::Run;
use crate::Playground;
use crate::javascript::action::warn;
use crate::javascript::error::{CallError, Code};
use splitbrain::scenario::{Failure, Linter, PlayError, Scenario, Session, Shown, Warning};

impl Playground {
    /// Opens a run, and plays a story on it with [`Session::from_story`].
    pub fn from_story(
        story: &Scenario,
        shown: Shown,
        first_narrated_line: u32,
        linter: &mut Linter,
    ) -> Result<Playground, Failure> {
        let mut run =
            Run::open(story.config.clone()).map_err(|error| Failure { line: 1, why: error.message })?;
        let session =
            Session::from_story(run.timeline.recorded_mut(), story, shown, first_narrated_line, linter);
        show_warnings(&linter.warnings());
        run.session = Some(Box::new(session?));
        Ok(Playground { run })
    }

    /// Plays lines from the present moment, and returns the one that has failed, if any.
    pub fn play(&mut self, lines: &str) -> Result<Option<PlayError>, CallError> {
        let run = &mut self.run;
        // Lines move the timeline directly, so they would let that reply pass.
        if run.reply_drop.is_some() {
            return Err(Code::Refused.because(
                "`dropNextReply` still waits for a reply: go on with `call` or `runFor`, or use the line `drop the answer from leader to C1`",
            ));
        }

        run.unfinished_seek = None;
        let timeline = run.timeline.recorded_mut();
        let session = run.session.get_or_insert_default();
        let result = session.play(timeline, lines);
        show_warnings(session.warnings());
        if timeline.now().branch as usize > run.labels.len() {
            run.labels.push(lines.trim().lines().next().unwrap_or_default().into());
        }
        Ok(result.err())
    }

    /// Writes the run up to the present moment as a story, with the narration of its lines.
    pub fn story(&mut self, title: Option<&str>) -> Result<String, CallError> {
        let session = self.run.session.get_or_insert_default();
        let story =
            session.story(self.run.timeline.bare(), title).map_err(|why| Code::Refused.because(why))?;
        if session.has_subjects() {
            warn(
                "story() leaves out the `show` lines of this run. Add them to its text, or write the whole story by hand.",
            );
        }
        Ok(story)
    }
}

fn show_warnings(warnings: &[Warning]) {
    for warning in warnings {
        warn(&format!("line {}: {}", warning.line, warning.text));
    }
}
