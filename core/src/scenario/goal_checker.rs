//! Replays a user's saved run, and checks whether it has reached the scenario's goal.

use super::demand::demand;
use super::earlier_examples::EarlierExamples;
use super::goal::Goal;
use super::harmless_crashes::HarmlessCrashes;
use super::solution::describe_actions;
use super::stage::Stage;
use super::write_head::describe_difference;
use super::{Fact, Failure, NodeName, Scenario, run};
use crate::base::time::{Span, Time};
use crate::base::with_commas;
use crate::cluster::act::Act;
use crate::cluster::member::Note;
use crate::cluster::watch::Watch;
use crate::protocols::mapreduce;
use crate::sim::timeline::{Recorded, SavedPosition, SavedRun};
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
    /// The time is over, or the user did an action that is not allowed.
    Failed,
    /// The replay has exhausted its [`Budget`](super::Budget) before the goal was reached.
    GivenUp,
}

/// A verdict on a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct GoalStatus {
    /// The state of the attempt.
    pub standing: Standing,
    /// The moment at which this was decided; the run's end while it is open.
    pub at: SavedPosition,
    /// The number of actions used until then, for each item of the allowance.
    pub spent: Vec<u32>,
    /// A sentence that says what is missing or was not allowed; empty if the goal is reached.
    pub why: String,
    /// The time at which the goal will be reached if its facts stay true; none while one of them is false.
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
}

/// A replay of the user's run, with its progress towards the goal.
#[derive(Clone)]
struct Progress {
    stage: Stage,
    /// The time since which all facts of the goal have been true.
    true_since: Option<Time>,
    /// The moment at which the goal was reached; none before that.
    reached: Option<SavedPosition>,
    /// The moment at which an action was done after another step than its record says.
    misplaced: Option<SavedPosition>,
    /// Kept only if the goal counts timeouts of tasks.
    harmless_crashes: Option<HarmlessCrashes>,
}

/// The reason why a replay has ended early, with its moment.
enum Interruption {
    /// The positions in the run are wrong. A wrong step number would hide an action from the count, and a wrong
    /// time would stop the cluster while the clock goes on.
    Misplaced(SavedPosition),
    BudgetExhausted(SavedPosition),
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

    pub(super) fn starting_at(goal: Goal, mut stage: Stage) -> GoalChecker {
        stage.meter.reset();
        let harmless_crashes = wants_time_outs(&goal).then(HarmlessCrashes::default);
        let start = Progress { stage, true_since: None, reached: None, misplaced: None, harmless_crashes };
        let scenario_acts = start.stage.timeline.saved_run().acts.len();
        let examples = EarlierExamples::default();
        GoalChecker { goal, scenario_acts, last: start.clone(), start, scenario: None, examples }
    }

    /// Returns a checker for a run that has other texts of the examples than this checker's beginning; none
    /// if it has the same, or if the scenario fails with them.
    fn for_examples_of(&self, script: &SavedRun<Watch>) -> Option<GoalChecker> {
        let examples = EarlierExamples::of(script);
        let scenario = self.scenario.as_ref().filter(|_| examples != self.examples)?;
        let stage = run::up_to_the_goal(&examples.put_into(scenario)).ok()?;
        let checker = GoalChecker::starting_at(self.goal.clone(), stage);
        Some(GoalChecker { scenario: Some(scenario.clone()), examples, ..checker })
    }

    fn goal_start(&self) -> SavedPosition {
        let begin = self.start.stage.timeline.now();
        SavedPosition { at: begin.at, step: begin.step }
    }

    /// Replays the saved run up to the moment at which it was saved, and returns the verdict: solved, failed,
    /// given up or still open. Keeps the replay, so that the next call can continue from there.
    pub fn check(&mut self, script: &SavedRun<Watch>) -> GoalStatus {
        if let Some(checker) = self.for_examples_of(script) {
            *self = checker;
        }

        let (begin, saved) = (self.goal_start(), script.saved);
        // Builds a verdict that has no `due` time.
        let judged = |standing, at, spent, why| GoalStatus { standing, at, spent, why, due: None };
        if let Some(setting) = describe_difference(self.start.stage.timeline.config(), &script.config) {
            let why = format!("This run has other settings than the task: it has {setting}.");
            return judged(Standing::Failed, begin, Vec::new(), why);
        }
        if (saved.step, saved.at) < (begin.step, begin.at) {
            return judged(Standing::Open, saved, Vec::new(), format!("The task begins at {}.", begin.at));
        }
        if !self.adopt(script) {
            let why = "This run differs from the lesson before the task begins. Open the lesson again.";
            return judged(Standing::Failed, begin, Vec::new(), why.into());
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
                return judged(Standing::GivenUp, at, spent, why);
            }
            Err(Interruption::Misplaced(at)) => {
                let why = format!(
                    "At {}, the times and step numbers in this run do not fit its replay. It is damaged, or was edited.",
                    at.at
                );
                return judged(Standing::Failed, at, spent, why);
            }
        };
        if let Some(reached) = reached {
            let (spent, _) = self.goal.count(acts, reached.step);
            return judged(Standing::Solved, reached, spent, String::new());
        }
        if let Some(refused) = refused.filter(|refused| refused.at.at <= deadline) {
            return judged(Standing::Failed, refused.at, spent, refused.why);
        }
        let missing = self.last.describe_missing(&self.goal, until.at);
        if saved.at >= deadline {
            let at = SavedPosition { at: deadline, step: self.last.stage.timeline.now().step };
            let why = format!("The {} are over. {missing}", self.goal.within);
            return judged(Standing::Failed, at, spent, why);
        }
        let due = self.last.true_since.map(|since| since + self.goal.lasting);
        GoalStatus { due, ..judged(Standing::Open, saved, spent, missing) }
    }

    /// Checks a run independently of earlier calls, and describes its actions up to the verdict.
    pub(super) fn check_anew(&self, script: &SavedRun<Watch>) -> (GoalStatus, Vec<String>) {
        let from_the_start = || GoalChecker::starting_at(self.goal.clone(), self.start.stage.clone());
        let mut checker = self.for_examples_of(script).unwrap_or_else(from_the_start);
        let status = checker.check(script);
        // The description would take all that work again.
        if status.standing == Standing::GivenUp {
            return (status, Vec::new());
        }
        let replayed = checker.last.stage.timeline.saved_run();
        let end = status.at.step.min(replayed.saved.step);
        (status, describe_actions(replayed, checker.goal_start().step, end).unwrap_or_default())
    }

    /// Makes the replay follow `script`: from where the last call left it if possible, or else from the
    /// goal's beginning. Returns false if the saved run differs from the scenario before the goal begins.
    fn adopt(&mut self, script: &SavedRun<Watch>) -> bool {
        // `continue_as` takes over the saved run's future actions. It returns false if the saved run's past
        // is not the timeline's.
        if self.last.stage.timeline.continue_as(script) {
            return true;
        }
        self.last.clone_from(&self.start);
        self.last.stage.timeline.continue_as(script)
    }
}

impl Progress {
    /// Replays up to `until`, and returns the moment at which all facts of the goal had been true for
    /// `goal.lasting`; none if that has not happened.
    fn replay_until(
        &mut self,
        goal: &Goal,
        acts: &[Recorded<Act>],
        until: SavedPosition,
    ) -> Result<Option<SavedPosition>, Interruption> {
        let facts = goal.reach.iter().map(|wanted| wanted.fact.parts()).sum();
        while self.reached.is_none() {
            if let Some(misplaced) = self.misplaced {
                return Err(Interruption::Misplaced(misplaced));
            }
            let before = self.stage.timeline.now();
            let position = SavedPosition { at: before.at, step: before.step };
            if self.stage.meter.is_exhausted() {
                return Err(Interruption::BudgetExhausted(position));
            }

            if let Some(crashes) = &mut self.harmless_crashes {
                crashes.look(&self.stage);
            }
            let holds = goal.reach.iter().all(|wanted| self.stage.holds(&wanted.fact).unwrap_or(false));
            self.true_since = if holds { self.true_since.or(Some(before.at)) } else { None };

            let done = self.stage.timeline.done().len();
            let next = acts.get(done);
            if self.would_skip_steps(next, until) {
                return Err(Interruption::Misplaced(position));
            }
            let has_stepped = before.step < until.step && self.stage.timeline.step(until.at);
            let has_acted = self.stage.timeline.done().len() > done;
            if has_acted && next.is_some_and(|act| act.after != before.step) {
                self.misplaced = Some(position);
            }

            // This counts the reasons that nodes gave in the step, which facts such as `S3 noted …` read.
            self.stage.visit_new_steps(|_| {});
            // The facts were checked before the step, so they held up to the time of the step.
            let now = if has_stepped { self.stage.timeline.now().at } else { until.at };
            let reached = self.true_since.map(|since| since + goal.lasting).filter(|&at| at <= now);
            let reached = reached.map(|at| SavedPosition { at, step: before.step });
            if !has_stepped {
                // The result is not stored, because the run may still continue differently from this step.
                return Ok(reached);
            }
            self.stage.meter.count_facts(facts);
            self.reached = reached;
        }
        Ok(self.reached)
    }

    /// Returns true if the replay would now move the clock past a step, to the action `next` or to `until`.
    fn would_skip_steps(&self, next: Option<&Recorded<Act>>, until: SavedPosition) -> bool {
        let now = self.stage.timeline.now();
        let target = match next.filter(|act| act.after <= now.step) {
            _ if now.step >= until.step => until.at,
            Some(act) => act.at.min(until.at),
            None => return false,
        };
        target > now.at && self.stage.is_step_due(Time(target.0 - 1))
    }

    fn describe_missing(&self, goal: &Goal, now: Time) -> String {
        if let Some(since) = self.true_since {
            return match now.since(since) {
                Span::ZERO => format!("This is true now, and must stay true for {}.", goal.lasting),
                passed => format!("This has been true for {passed} of {}.", goal.lasting),
            };
        }
        let missing = goal.reach.iter().filter(|wanted| !self.stage.holds(&wanted.fact).unwrap_or(false));
        let missing: Vec<_> = missing.map(|wanted| self.describe_demand(&wanted.fact)).collect();
        let mut sentences = alloc::vec![format!("Still to do: {}.", missing.join("; "))];
        sentences.extend(self.harmless_crashes.iter().flat_map(|crashes| crashes.sentences.clone()));
        sentences.join(" ")
    }

    /// Words a fact as `S3 must lead`. For a note that must come several times, it adds how often it has
    /// come.
    fn describe_demand(&self, fact: &Fact) -> String {
        let demand = demand(fact, &|word: &NodeName| self.stage.display_name(word));
        let Fact::Noted { node, note, times: Some(_) } = fact else { return demand };
        let count = self.stage.node(node).ok().and_then(|node| self.stage.note_counts.get(&(node, *note)));
        format!("{demand} ({} so far)", count.unwrap_or(&0))
    }
}

/// Returns true if the goal wants tasks to reach their timeout.
fn wants_time_outs(goal: &Goal) -> bool {
    let overdue = Note::from(mapreduce::Note::Overdue);
    goal.reach.iter().any(|wanted| matches!(wanted.fact, Fact::Noted { note, .. } if note == overdue))
}
