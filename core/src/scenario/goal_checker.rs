//! Replays a user's saved run, and checks whether it has reached the scenario's goal.

use super::earlier_examples::EarlierExamples;
use super::goal::Goal;
use super::progress::{Interruption, Progress};
use super::solution::describe_actions;
use super::stage::Stage;
use super::write_head::describe_difference;
use super::{Failure, Scenario, run};
use crate::base::time::Time;
use crate::base::with_commas;
use crate::cluster::act::Act;
use crate::cluster::monitor::Monitor;
use crate::sim::timeline::{Recorded, SavedPosition, SavedRun};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The state of a user's attempt at a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum GoalState {
    /// The goal can still be reached.
    Open,
    /// The goal is reached.
    Solved,
    /// The time is over, the user did an action that is not allowed, or something forbidden has happened.
    Failed,
    /// The replay has exhausted its [`Budget`](super::Budget) before the goal was reached.
    GivenUp,
}

/// A verdict on a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalStatus {
    /// The state of the attempt.
    pub state: GoalState,
    /// The moment at which this was decided; the run's end while it is open.
    pub at: SavedPosition,
    /// The number of actions used until then, for each item of the allowance.
    pub spent: Vec<u32>,
    /// A sentence that says what is missing or was not allowed; empty if the goal is reached.
    pub why: String,
    /// The time at which the goal will be reached if the user only waits. It is none unless the facts are true
    /// already, and will stay true for long enough.
    pub due: Option<Time>,
}

/// Checks runs that go on from the moment at which a scenario's goal begins. A run that has only grown since
/// the last call costs only its new steps.
pub struct GoalChecker {
    goal: Goal,
    /// The number of actions that belong to the scenario.
    scenario_acts: usize,
    /// The replay at the moment at which the goal begins.
    start: Progress,
    /// The replay where the last call left it.
    last: Progress,
    /// The scenario, to play it again for a run of an earlier release. It is none if only its own run is checked.
    scenario: Option<Scenario>,
    /// The earlier texts of examples with which `start` was played.
    examples: EarlierExamples,
    forecast: Option<Forecast>,
}

/// Whether a run reaches its goal if it plays on. It stays valid until the actions or the time change.
struct Forecast {
    /// The student's actions.
    acts: Vec<Recorded<Act>>,
    due: Time,
    is_solved: bool,
}

impl GoalChecker {
    /// Creates the checker of a scenario's goal, by running the scenario up to that goal. Fails if it has no
    /// goal, or if a line fails.
    pub fn new(scenario: &Scenario) -> Result<GoalChecker, Failure> {
        let no_goal = || Failure { line: 1, why: "this scenario has no goal".into() };
        let goal = scenario.goal.clone().ok_or_else(no_goal)?;
        let checker = GoalChecker::starting_at(goal, run::up_to_the_goal(scenario)?);
        Ok(GoalChecker { scenario: Some(scenario.clone()), ..checker })
    }

    pub(super) fn starting_at(goal: Goal, stage: Stage) -> GoalChecker {
        let start = Progress::new(&goal, stage);
        let scenario_acts = start.stage.timeline.saved_run().acts.len();
        let examples = EarlierExamples::default();
        GoalChecker {
            goal,
            scenario_acts,
            last: start.clone(),
            start,
            scenario: None,
            examples,
            forecast: None,
        }
    }

    /// Returns a checker that goes on from `last`, and leaves this one as it is.
    fn fork(&self, last: &Progress) -> GoalChecker {
        GoalChecker {
            last: last.clone(),
            ..GoalChecker::starting_at(self.goal.clone(), self.start.stage.clone())
        }
    }

    /// Returns a checker for a run that has other texts of the examples than this checker's beginning; none
    /// if it has the same, or if the scenario fails with them.
    fn for_examples_of(&self, script: &SavedRun<Monitor>) -> Option<GoalChecker> {
        let examples = EarlierExamples::of(script);
        let scenario = self.scenario.as_ref().filter(|_| examples != self.examples)?;
        let stage = run::up_to_the_goal(&examples.put_into(scenario)).ok()?;
        let checker = GoalChecker::starting_at(self.goal.clone(), stage);
        Some(GoalChecker { scenario: Some(scenario.clone()), examples, ..checker })
    }

    /// Replays the saved run up to the moment at which it was saved, and returns the verdict: solved, failed,
    /// given up or still open. Keeps the replay, so that the next call can continue from there.
    pub fn check(&mut self, script: &SavedRun<Monitor>) -> GoalStatus {
        let status = self.verdict(script);
        let due = status.due.filter(|&due| self.is_solved_by(due, script));
        GoalStatus { due, ..status }
    }

    /// Returns true if the run, which the last verdict was about, reaches the goal if it plays on until `due`.
    fn is_solved_by(&mut self, due: Time, script: &SavedRun<Monitor>) -> bool {
        // By hand, waiting lets no time pass.
        if self.last.stage.timeline.world().is_by_hand() {
            return false;
        }
        let acts = script.acts.get(self.scenario_acts..).unwrap_or_default();
        if let Some(known) = self.forecast.as_ref().filter(|known| known.due == due && known.acts == acts) {
            return known.is_solved;
        }

        let later = SavedRun { saved: SavedPosition { at: due, step: u64::MAX }, ..script.clone() };
        let is_solved = self.fork(&self.last).verdict(&later).state == GoalState::Solved;
        self.forecast = Some(Forecast { acts: acts.to_vec(), due, is_solved });
        is_solved
    }

    /// Lets a run play on to the end of the task's time. Returns it up to the moment at which it solves the task,
    /// if it does, and the work of the replay.
    pub(super) fn solved_by_waiting(
        &self,
        mut script: SavedRun<Monitor>,
    ) -> (Option<SavedRun<Monitor>>, u64) {
        script.saved = SavedPosition { at: self.start.position().at + self.goal.within, step: u64::MAX };
        let mut checker = self.fork(&self.start);
        let is_solved = checker.verdict(&script).state == GoalState::Solved;
        let Stage { timeline, meter, .. } = checker.last.stage;
        (is_solved.then(|| timeline.saved_run()), meter.spent())
    }

    /// Like [`GoalChecker::check`], but `due` assumes that the facts stay true.
    pub(super) fn verdict(&mut self, script: &SavedRun<Monitor>) -> GoalStatus {
        if let Some(checker) = self.for_examples_of(script) {
            *self = checker;
        }

        let (begin, saved) = (self.start.position(), script.saved);
        // Builds a verdict that has no `due` time.
        let status = |state, at, spent, why| GoalStatus { state, at, spent, why, due: None };
        if let Some(setting) = describe_difference(self.start.stage.timeline.config(), &script.config) {
            let why = format!("This run has other settings than the task: it has {setting}.");
            return status(GoalState::Failed, begin, Vec::new(), why);
        }
        if (saved.step, saved.at) < (begin.step, begin.at) {
            return status(GoalState::Open, saved, Vec::new(), format!("The task begins at {}.", begin.at));
        }
        if !self.adopt(script) {
            let why = "This run differs from the lesson before the task begins. Open the lesson again.";
            return status(GoalState::Failed, begin, Vec::new(), why.into());
        }
        let acts = script.acts.get(self.scenario_acts..).unwrap_or_default();
        // `refused` is the first action that the goal does not allow. The replay stops there, or at the
        // deadline.
        let (spent, refused) = self.goal.count(acts, saved.step);
        let deadline = begin.at + self.goal.within;
        let refused_at = refused.as_ref().map(|refused| refused.at);
        let until = SavedPosition {
            at: refused_at.map_or(saved.at, |end| end.at).min(deadline),
            step: refused_at.map_or(saved.step, |end| end.step),
        };
        let reached = match self.last.replay_until(&self.goal, &script.acts, until) {
            Ok(reached) => reached,
            Err(Interruption::BudgetExhausted(at)) => {
                let (spent, _) = self.goal.count(acts, at.step);
                let why = format!(
                    "By {}, this run has taken more than the limit of {} units of work, and has not reached the goal.",
                    at.at,
                    with_commas(self.last.stage.meter.limit())
                );
                return status(GoalState::GivenUp, at, spent, why);
            }
            Err(Interruption::Invalidated(at, demand)) => {
                let (spent, _) = self.goal.count(acts, at.step);
                let why = format!("Since {}, the goal can no longer be reached: {demand}.", at.at);
                return status(GoalState::Failed, at, spent, why);
            }
            Err(Interruption::Misplaced(at)) => {
                let why = format!(
                    "At {}, the times and step numbers in this run do not fit its replay. It is damaged, or was edited.",
                    at.at
                );
                return status(GoalState::Failed, at, spent, why);
            }
        };
        if let Some(reached) = reached {
            let (spent, _) = self.goal.count(acts, reached.step);
            return status(GoalState::Solved, reached, spent, String::new());
        }
        if let Some(refused) = refused.filter(|refused| refused.at.at <= deadline) {
            return status(GoalState::Failed, refused.at, spent, refused.why);
        }
        let missing = self.last.describe_missing(&self.goal, until.at);
        if saved.at >= deadline {
            let at = SavedPosition { at: deadline, step: self.last.stage.timeline.now().step };
            let why = format!("The {} are over. {missing}", self.goal.within);
            return status(GoalState::Failed, at, spent, why);
        }
        let due = self.last.goal_due(&self.goal);
        GoalStatus { due, ..status(GoalState::Open, saved, spent, missing) }
    }

    /// Checks a run independently of earlier calls, and describes its actions up to the verdict.
    pub(super) fn check_anew(&self, script: &SavedRun<Monitor>) -> (GoalStatus, Vec<String>) {
        let mut checker = self.for_examples_of(script).unwrap_or_else(|| self.fork(&self.start));
        let status = checker.verdict(script);
        // The description would take all that work again.
        if status.state == GoalState::GivenUp {
            return (status, Vec::new());
        }
        let replayed = checker.last.stage.timeline.saved_run();
        let end = status.at.step.min(replayed.saved.step);
        (status, describe_actions(replayed, checker.start.position().step, end).unwrap_or_default())
    }

    /// Makes the replay follow `script`: from where the last call left it if possible, or else from the
    /// goal's beginning. Returns false if the saved run differs from the scenario before the goal begins.
    fn adopt(&mut self, script: &SavedRun<Monitor>) -> bool {
        // `continue_as` takes over the saved run's future actions. It returns false if the saved run's past
        // is not the timeline's.
        if self.last.stage.timeline.continue_as(script) {
            return true;
        }
        self.last.clone_from(&self.start);
        self.last.stage.timeline.continue_as(script)
    }
}
