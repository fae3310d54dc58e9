//! The judge of goals: replays a user's run from its script, and says whether it has reached the scenario's goal.
//!
//! A *script* is a saved run: its configuration, its acts and the moment at which it was saved. A `Stage` is a running scenario: its
//! timeline, and the names that it has given to nodes.

use super::demand::demand;
use super::goal::Goal;
use super::stage::Stage;
use super::{Failure, Scenario, Word, run};
use crate::base::time::{Span, Time};
use crate::cluster::watch::Watch;
use crate::sim::timeline::{Place, Script};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The state of a user's attempt at a goal.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Standing {
    /// The goal can still be reached.
    Open,
    /// The goal is reached.
    Solved,
    /// The time is over, or the user did an act that is not allowed.
    Failed,
}

/// A verdict on a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Judged {
    /// The state of the attempt.
    pub standing: Standing,
    /// The moment at which this was decided; the run's end while it is open.
    pub at: Place,
    /// The number of acts used until then, for each item of the allowance.
    pub spent: Vec<u32>,
    /// A sentence that says what is missing or was not allowed; empty if the goal is reached.
    pub why: String,
    /// The time at which the goal will be reached if its facts stay true; none while one of them is false.
    pub due: Option<Time>,
}

/// Judges runs that go on from the moment at which a scenario's goal begins. A run that has only grown since the last call costs
/// only its new steps.
pub struct Judge {
    goal: Goal,
    /// The number of acts that belong to the scenario.
    given: usize,
    /// The replay at the moment at which the goal begins.
    start: Progress,
    /// The replay where the last call left it.
    last: Progress,
}

/// A replay of the user's run, with its progress towards the goal.
#[derive(Clone)]
struct Progress {
    stage: Stage,
    /// The time since which all facts of the goal have been true.
    since: Option<Time>,
    reached: Option<Place>,
}

impl Judge {
    /// Creates the judge of a scenario's goal, by running the scenario up to that goal. Fails if it has no goal, or if a line fails.
    pub fn new(scenario: &Scenario) -> Result<Judge, Failure> {
        // The failure for a scenario without a goal.
        let why = || Failure { line: 1, why: "this scenario has no goal".into() };
        let goal = scenario.goal.clone().ok_or_else(why)?;
        Ok(Judge::at(goal, run::up_to_the_goal(scenario)?))
    }

    /// Creates the judge of a goal that begins at the stage's present moment.
    pub(super) fn at(goal: Goal, stage: Stage) -> Judge {
        let start = Progress { stage, since: None, reached: None };
        let given = start.stage.timeline.script().acts.len();
        Judge { goal, given, last: start.clone(), start }
    }

    /// Returns the moment at which the goal begins.
    fn begin(&self) -> Place {
        let begin = self.start.stage.timeline.now();
        Place { at: begin.at, step: begin.step }
    }

    /// Replays the script up to the moment at which it was saved, and returns the verdict: solved, failed or still open. Keeps the replay,
    /// so that the next call can continue from there.
    pub fn judge(&mut self, script: &Script<Watch>) -> Judged {
        let (begin, saved) = (self.begin(), script.saved);
        // Builds a verdict that has no `due` time.
        let judged = |standing, at, spent, why| Judged { standing, at, spent, why, due: None };
        if (saved.step, saved.at) < (begin.step, begin.at) {
            return judged(Standing::Open, saved, Vec::new(), format!("The task begins at {}.", begin.at));
        }
        if !self.last.stage.timeline.go_on_as(script) {
            self.last.clone_from(&self.start);
            if !self.last.stage.timeline.go_on_as(script) {
                let why = "This run differs from the lesson before the task begins. Open the lesson again.";
                return judged(Standing::Failed, begin, Vec::new(), why.into());
            }
        }
        let acts = script.acts.get(self.given..).unwrap_or_default();
        let (spent, refused) = self.goal.count(acts, saved.step);
        let deadline = begin.at + self.goal.within;
        let ends = refused.as_ref().map(|refused| refused.at);
        let until = Place {
            at: ends.map_or(saved.at, |end| end.at).min(deadline),
            step: ends.map_or(saved.step, |end| end.step),
        };
        if let Some(reached) = self.last.replay_until(&self.goal, until) {
            let (spent, _) = self.goal.count(acts, reached.step);
            return judged(Standing::Solved, reached, spent, String::new());
        }
        if let Some(refused) = refused.filter(|refused| refused.at.at <= deadline) {
            return judged(Standing::Failed, refused.at, spent, refused.why);
        }
        let missing = self.last.missing(&self.goal, until.at);
        if saved.at >= deadline {
            let at = Place { at: deadline, step: self.last.stage.timeline.now().step };
            let why = format!("The {} are over. {missing}", self.goal.within);
            return judged(Standing::Failed, at, spent, why);
        }
        let due = self.last.since.map(|since| since + self.goal.lasting);
        Judged { due, ..judged(Standing::Open, saved, spent, missing) }
    }
}

impl Progress {
    /// Replays up to `until`, and returns the moment at which all facts of the goal had been true for `goal.lasting`; none if that has not
    /// happened.
    fn replay_until(&mut self, goal: &Goal, until: Place) -> Option<Place> {
        while self.reached.is_none() {
            let before = self.stage.timeline.now();
            let holds = goal.reach.iter().all(|wanted| self.stage.is(&wanted.fact).unwrap_or(false));
            self.since = if holds { self.since.or(Some(before.at)) } else { None };
            let goes_on = before.step < until.step && self.stage.timeline.step(until.at);
            self.stage.look(|_| {});
            // The facts were checked before the step, so they held up to the time of the step.
            let now = if goes_on { self.stage.timeline.now().at } else { until.at };
            let reached = self.since.map(|since| since + goal.lasting).filter(|&at| at <= now);
            let reached = reached.map(|at| Place { at, step: before.step });
            if !goes_on {
                // The result is not stored, because the run may still continue differently from this step.
                return reached;
            }
            self.reached = reached;
        }
        self.reached
    }

    /// Returns a sentence that says what the goal still needs at this moment.
    fn missing(&self, goal: &Goal, now: Time) -> String {
        if let Some(since) = self.since {
            return match now.since(since) {
                Span::ZERO => format!("This is so now, and must stay so for {}.", goal.lasting),
                passed => format!("This has been so for {passed} of {}.", goal.lasting),
            };
        }
        let missing = goal.reach.iter().filter(|wanted| !self.stage.is(&wanted.fact).unwrap_or(false));
        // The name by which the user knows a node.
        let name = |word: &Word| self.stage.called(word);
        let missing: Vec<_> = missing.filter_map(|wanted| demand(&wanted.fact, &name)).collect();
        match missing[..] {
            [] => "It has not happened yet.".into(),
            _ => format!("Still to do: {}.", missing.join("; ")),
        }
    }
}
