//! Plays lines of the scenario language on a run that a program also controls in other ways.

use super::budget::{Budget, Meter};
use super::run::Runner;
use super::write::write_narrated;
use super::{Directive, Failure, Line, Linter, Scenario, ScenarioError, Shown, Warning, parse};
use crate::cluster::monitor::Monitor;
use crate::sim::timeline::{RunPosition, SavedPosition, Timeline};
use alloc::string::String;
use alloc::vec::Vec;
use core::{fmt, mem};

/// What the lines that were played on one run have left for later ones: the names of nodes, the texts of the
/// next job, and the narration.
pub struct Session {
    /// Between calls it holds an unused timeline, because the caller owns the run.
    runner: Runner,
    title: String,
    shown: Shown,
    /// Where the run stood after the last line.
    position: RunPosition,
    warnings: Vec<Warning>,
}

/// A line that could not be played.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct PlayError {
    /// Why it has failed.
    pub kind: PlayErrorKind,
    /// The line, from 1.
    pub line: u32,
    /// A message for people.
    pub why: String,
}

/// The cause of a [`PlayError`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum PlayErrorKind {
    /// The line cannot be parsed. None of the lines was played.
    Syntax,
    /// The line is not possible at this moment, or names a node that does not exist.
    Refused,
    /// The fact of an `until` line did not become true in time.
    Timeout,
    /// The fact of an `expect` line is false.
    Expectation,
}

impl fmt::Display for PlayError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "line {}: {}", self.line, self.why)
    }
}

impl core::error::Error for PlayError {}

impl Default for Session {
    fn default() -> Session {
        let empty = Scenario { title: "A simulation".into(), ..Scenario::default() };
        Session::open(&empty, Shown::default()).expect("the default cluster is valid")
    }
}

impl Session {
    /// Plays a story up to its end or its goal, on a new run that has the story's config. Narration before
    /// `first_narrated_line` is left out, as a [second run](super::SecondRun) needs.
    /// `linter` is that of the story's text. It has the warnings also after a failure.
    pub fn from_story(
        run: &mut Timeline<Monitor>,
        story: &Scenario,
        shown: Shown,
        first_narrated_line: u32,
        linter: &mut Linter,
    ) -> Result<Session, Failure> {
        let mut session = Session::open(story, shown)?;
        session.runner.first_narrated_line = first_narrated_line;
        linter.check_story(story);
        session.with_run(run, |runner| {
            runner.run_lines(&story.lines, story, Some(linter))?;
            // With a goal, the violation may come in the solution, which is not played.
            if story.goal.is_none() { runner.check_breaks(story) } else { Ok(()) }
        })?;
        session.warnings = linter.warnings();
        Ok(session)
    }

    /// Plays actions, narration, and lines such as `until` and `expect`. The lines before a failed one keep
    /// their effect. A violated property is not an error here: write `expect all properties hold`.
    /// These lines have no budget, like the other calls with which a program lets time pass.
    pub fn play(&mut self, run: &mut Timeline<Monitor>, text: &str) -> Result<(), PlayError> {
        self.runner.stage.meter = Meter::new(Budget::of(u64::MAX));
        let mut linter = Linter::new(text);
        let result = self.with_run(run, |runner| {
            let syntax_error =
                |ScenarioError { line, why }| PlayError { kind: PlayErrorKind::Syntax, line, why };
            let lines = parse::continuation(text, runner.stage.program()).map_err(syntax_error)?;
            linter.check_actions(&lines, runner.stage.timeline.system().roster());
            lines.iter().try_for_each(|line| play_line(runner, line, &mut linter))
        });
        self.warnings = linter.warnings();
        result
    }

    /// Returns the warnings about the story or the lines that were played last.
    pub fn warnings(&self) -> &[Warning] {
        &self.warnings
    }

    /// Returns true if a `show` line has named a subject, which [`Session::story`] leaves out.
    pub fn has_subjects(&self) -> bool {
        !self.runner.subjects.is_empty()
    }

    /// Writes the run up to its present moment as a story, with the narration that belongs to its branch.
    /// Fails if the story would not reproduce the run.
    pub fn story(&self, run: &Timeline<Monitor>, title: Option<&str>) -> Result<String, String> {
        let title = title.unwrap_or(&self.title).trim();
        if title.is_empty() || title.contains(['\n', '\r']) {
            return Err("a title must be one line of text".into());
        }

        let passed = self.runner.narration.iter().filter(|(position, _)| has_passed(run, *position));
        let mut paragraphs: Vec<_> = passed
            .map(|(position, text)| (SavedPosition { at: position.at, step: position.step }, text.as_str()))
            .collect();
        // A program may go back in time to add narration.
        paragraphs.sort_by_key(|(position, _)| (position.step, position.at));
        write_narrated(&run.saved_run(), title, &self.shown, &paragraphs)
    }

    fn open(story: &Scenario, shown: Shown) -> Result<Session, Failure> {
        let runner = Runner::open(story)?;
        let position = runner.stage.timeline.now();
        Ok(Session { runner, title: story.title.clone(), shown, position, warnings: Vec::new() })
    }

    /// Lends the run to the runner while `work` is done.
    fn with_run<T>(&mut self, run: &mut Timeline<Monitor>, work: impl FnOnce(&mut Runner) -> T) -> T {
        mem::swap(run, &mut self.runner.stage.timeline);
        if self.runner.stage.timeline.now() != self.position {
            self.runner.skip_to_now();
        }
        let result = work(&mut self.runner);
        mem::swap(run, &mut self.runner.stage.timeline);

        self.position = run.now();
        // Nothing reads the transcript, which would grow with the run.
        self.runner.text.clear();
        result
    }
}

fn play_line(runner: &mut Runner, line: &Line, linter: &mut Linter) -> Result<(), PlayError> {
    let Err(why) = runner.play_line(line, Some(linter)) else { return Ok(()) };
    let is_false = |fact| runner.stage.holds(fact) == Ok(false);
    let kind = match &line.directive {
        Directive::Until(fact, _) if is_false(fact) => PlayErrorKind::Timeout,
        Directive::Expect(fact) if is_false(fact) => PlayErrorKind::Expectation,
        _ => PlayErrorKind::Refused,
    };
    Err(PlayError { kind, line: line.number, why })
}

/// Returns true if the way from the run's beginning to its present moment leads through `position`.
fn has_passed(run: &Timeline<Monitor>, mut position: RunPosition) -> bool {
    let fork_of = |branch: u32| run.branches().nth(branch as usize).and_then(|branch| branch.forked_at);
    let is_reached =
        |position: RunPosition, end: RunPosition| position.step <= end.step && position.at <= end.at;

    // Both are followed back to their common branch. A branch has a higher number than its parent.
    let mut end = run.now();
    while is_reached(position, end) {
        if position.branch == end.branch {
            return true;
        }
        match fork_of(position.branch.max(end.branch)) {
            Some(fork) if end.branch > position.branch => end = fork,
            Some(fork) if is_reached(position, fork) => position.branch = fork.branch,
            _ => break,
        }
    }
    false
}
