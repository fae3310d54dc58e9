//! A task as homework: its text without the solution, and the check of a student's run.
//!
//! A run is its actions, so the verdict is computed by replaying them. Nothing that a student's file says about
//! its own result is read.

use super::parse::{decisive_lines, handout, with_revision};
use super::released_tasks::RELEASED_TASKS;
use super::{Failure, GoalChecker, GoalState, Scenario, ScenarioError};
use crate::base::fingerprint::fingerprint;
use crate::cluster::Config;
use crate::cluster::monitor::Monitor;
use crate::sim::timeline::{SavedPosition, SavedRun};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The revision of the protocols in the first release that had homework.
const FIRST_REVISION: u32 = 3;

/// Checks students' runs against a teacher's copy of a task.
///
/// ```
/// use splitbrain::scenario::{Homework, Scenario};
///
/// let text = "title A\ngoal Stop S1.\nreach S1 crashed\nallow crash 1\nsolution\ncrash S1";
/// let handout = Homework::handout(text)?;
/// assert!(handout.ends_with("allow crash 1\nsolution withheld\n"));
///
/// let run = Scenario::parse("title B\ncrash S1")?.run()?.timeline.saved_run();
/// let homework = Homework::new(&handout, &Scenario::parse(&handout)?)?;
/// assert!(homework.check(&run, None).is_solved);
/// # Ok::<(), Box<dyn std::error::Error>>(())
/// ```
pub struct Homework {
    lines: Vec<String>,
    checker: GoalChecker,
}

/// The verdict on a student's run.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct CheckedSolution {
    /// True if the run reaches the goal in time, and with the allowed actions.
    pub is_solved: bool,
    /// True if the replay has exhausted its [`Budget`](super::Budget). The run is then not solved, and has no
    /// `actions`.
    pub is_given_up: bool,
    /// True if the run has come with another task than this one, and so was not replayed.
    pub is_for_other_task: bool,
    /// The moment at which this was decided.
    pub at: SavedPosition,
    /// The number of actions until then that count against a limit.
    pub spent: u32,
    /// Why it is no solution, as sentences; empty if it is one.
    pub why: String,
    /// A sentence for each of the student's actions until then.
    pub actions: Vec<String>,
}

impl Homework {
    /// Returns the text of a story as students get it: with `solution withheld` in place of its solution, and
    /// without its comments and its second run. If it allows `anything` and does not name `rule`, it gets `rule 0`.
    /// If it names no revision, it gets the latest. Fails if the story has no task, or if its solution needs what
    /// that forbids. It runs nothing, so let a [`Trial`](super::Trial) come first.
    pub fn handout(text: &str) -> Result<String, ScenarioError> {
        with_revision(&handout(text)?, Config::default().revision)
    }

    /// Like [`Homework::handout`], but a story that names no revision gets that of `run`. So a solution outlives
    /// the release in which it was made.
    pub fn handout_for(text: &str, run: &SavedRun<Monitor>) -> Result<String, ScenarioError> {
        let revision = run.config.revision.clamp(FIRST_REVISION, Config::default().revision);
        with_revision(&handout(text)?, revision)
    }

    /// Returns the version of the task `text` against which a run must be checked that has come with `their_task`.
    /// That is `text` itself, unless it is one of our lessons, and theirs is that lesson as a release had it.
    pub fn version_for<'a>(text: &'a str, their_task: Option<&'a str>) -> &'a str {
        let is_released = |theirs: &&str| {
            let pair = Homework::fingerprint(theirs).ok().zip(Homework::fingerprint(text).ok());
            pair.is_some_and(|pair| RELEASED_TASKS.contains(&pair))
        };
        their_task.filter(is_released).unwrap_or(text)
    }

    /// Returns a hash of the lines that decide which runs solve the task of a story.
    #[doc(hidden)]
    pub fn fingerprint(text: &str) -> Result<u64, ScenarioError> {
        Ok(fingerprint(&decisive_lines(&handout(text)?)?))
    }

    /// Takes the text that [`Homework::handout`] has returned, and its scenario. Fails if a line fails.
    pub fn new(handout: &str, scenario: &Scenario) -> Result<Homework, Failure> {
        let lines = decisive_lines(handout).map_err(|ScenarioError { line, why }| Failure { line, why })?;
        Ok(Homework { lines, checker: GoalChecker::new(scenario)? })
    }

    /// Returns the lines `reach`, `then`, `allow` and `within` of the task.
    pub fn conditions(&self) -> impl Iterator<Item = &str> {
        let is_condition =
            |line: &&str| ["reach ", "then ", "allow ", "within "].iter().any(|word| line.starts_with(word));
        self.lines.iter().map(String::as_str).filter(is_condition)
    }

    /// Checks a run up to the moment at which it was saved. `their_task` is the copy of the task that came
    /// with it. It may differ only in what it tells and shows.
    pub fn check(&self, run: &SavedRun<Monitor>, their_task: Option<&str>) -> CheckedSolution {
        if let Some(why) = their_task.and_then(|text| self.describe_change(text)) {
            return CheckedSolution {
                is_solved: false,
                is_given_up: false,
                is_for_other_task: true,
                at: run.saved,
                spent: 0,
                why,
                actions: Vec::new(),
            };
        }

        let (status, actions) = self.checker.check_anew(run);
        let why = match status.state {
            GoalState::Open => {
                format!("The run ends at {}, before the goal is reached. {}", run.saved.at, status.why)
            }
            GoalState::Solved | GoalState::Failed | GoalState::GivenUp => status.why,
        };
        CheckedSolution {
            is_solved: status.state == GoalState::Solved,
            is_given_up: status.state == GoalState::GivenUp,
            is_for_other_task: false,
            at: status.at,
            spent: status.spent.iter().sum(),
            why,
            actions,
        }
    }

    /// Names the first line in which another copy of the task differs; none if it is the same task.
    fn describe_change(&self, text: &str) -> Option<String> {
        let Ok(theirs) = handout(text).and_then(|handout| decisive_lines(&handout)) else {
            return Some("The task that came with this run is damaged.".into());
        };
        let same = self.lines.iter().zip(&theirs).take_while(|(ours, theirs)| ours == theirs).count();
        let (ours, theirs) = (&self.lines[same..], &theirs[same..]);
        let change = match (ours.split_first(), theirs.split_first()) {
            (None, None) => return None,
            (_, Some((added, rest))) if ours.is_empty() || rest.first() == ours.first() => {
                format!("adds {}", quote(added))
            }
            (Some((lost, rest)), _) if theirs.is_empty() || rest.first() == theirs.first() => {
                format!("lacks {}", quote(lost))
            }
            _ if quote(&ours[0]) == quote(&theirs[0]) => {
                format!("has another text after {}", quote(&ours[0]))
            }
            _ => format!("has {} in place of {}", quote(&theirs[0]), quote(&ours[0])),
        };
        Some(format!("This run was made for another task, which {change}."))
    }
}

/// Quotes the beginning of a line, without its block.
fn quote(line: &str) -> String {
    const MAX_QUOTED: usize = 120;
    let line = line.lines().next().unwrap_or_default();
    format!("`{}`", &line[..line.floor_char_boundary(MAX_QUOTED)])
}
