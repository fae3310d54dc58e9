//! Tries a task before it is handed out: without any action, and without each action of its solution.
//!
//! The solution proves that the task can be solved. These runs show whether it asks for less than its author
//! thinks.

use super::goal::{Goal, are_both_directions};
use super::goal_checker::GoalChecker;
use super::parse::lines_beginning_with;
use super::run::Runner;
use super::solution::describe_actions;
use super::{Failure, Line, Scenario};
use crate::cluster::act::Act;
use crate::cluster::monitor::Monitor;
use crate::sim::timeline::{Recorded, SavedRun};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;

/// No further action is left out once the runs have taken this many budgets in all.
const MAX_BUDGETS: u64 = 3;

/// What the trial of a task has found.
#[derive(Default)]
#[non_exhaustive]
pub struct Trial {
    /// The actions of the solution that are not needed.
    pub needless: Vec<NeedlessAction>,
    /// The number of actions that were not left out, because that would take too much work.
    pub untried: u32,
}

/// An action without which the solution still solves the task.
#[non_exhaustive]
pub struct NeedlessAction {
    /// The line of the solution that has it.
    pub line: u32,
    /// The action, as a sentence.
    pub action: String,
    /// The run without it, up to the moment at which it solves the task.
    pub run: SavedRun<Monitor>,
}

impl Trial {
    /// Tries the task of `scenario`, which was parsed from `text`. Fails if it is not fit to be handed out:
    /// if nothing proves it, if a line of its goal is ignored, or if waiting alone solves it.
    pub fn of(text: &str, scenario: &Scenario) -> Result<Trial, Failure> {
        let goal = provable_goal(text, scenario)?;
        let mut runner = Runner::open(scenario)?;
        runner.run_lines(&scenario.lines, scenario, None)?;
        runner.stage.meter.reset();
        let checker = GoalChecker::starting_at(goal.clone(), runner.goal_stage());
        if let (Some(run), _) = checker.solved_by_waiting(runner.stage.timeline.saved_run()) {
            let time = run.saved.at.since(runner.stage.timeline.now().at);
            let why = format!(
                "waiting alone solves this task, after {time}, so it cannot be handed out. \
                 Make `reach` ask for what only the student can bring about"
            );
            return Err(Failure { line: goal.line, why });
        }

        let solution = Solution::play(runner.clone(), goal, scenario)?;
        Ok(solution.leave_out_each_action(runner, &checker))
    }
}

fn provable_goal<'a>(text: &str, scenario: &'a Scenario) -> Result<&'a Goal, Failure> {
    let no_task = || Failure { line: 1, why: super::parse::NO_TASK.into() };
    let goal = scenario.goal.as_ref().ok_or_else(no_task)?;
    if goal.is_solution_withheld() {
        let why =
            "the solution is withheld, so nothing proves the task. To pass it on, use the story's own link";
        return Err(Failure { line: goal.line, why: why.into() });
    }
    for word in ["allow", "within"] {
        if let [(line, _), .., (last, _)] = lines_beginning_with(word, text)[..] {
            let why =
                format!("this line is ignored, because `{word}` on line {last} replaces it: keep only one");
            return Err(Failure { line, why });
        }
    }
    Ok(goal)
}

/// The run of a solution.
struct Solution<'a> {
    run: SavedRun<Monitor>,
    /// Its lines up to the last action before the goal is reached, each with the indexes of its actions in `run`.
    lines: Vec<(&'a Line, Range<usize>)>,
}

impl<'a> Solution<'a> {
    fn play(mut runner: Runner, goal: &'a Goal, scenario: &Scenario) -> Result<Solution<'a>, Failure> {
        let (played, actions) = runner.play_solution(goal, scenario, None)?;
        let run = played.timeline.saved_run();
        let needed = run.acts.partition_point(|act| act.after < played.status.at.step);
        let lines = goal.solution.iter().zip(actions).take_while(|(_, acts)| acts.start < needed);
        let lines = lines.map(|(line, acts)| (line, acts.start..acts.end.min(needed))).collect();
        Ok(Solution { run, lines })
    }

    /// `runner` stands where the task begins.
    fn leave_out_each_action(&self, mut runner: Runner, checker: &GoalChecker) -> Trial {
        let mut trial = Trial::default();
        let mut work_left = runner.stage.meter.limit().saturating_mul(MAX_BUDGETS);
        for (index, (line, acts)) in self.lines.iter().enumerate() {
            for action in self.actions_among(acts.clone()) {
                if work_left == 0 {
                    trial.untried += 1;
                    continue;
                }
                let run = self.play_without(runner.clone(), index, &action);
                let (solved, work) = checker.solved_by_waiting(run.stage.timeline.saved_run());
                work_left = work_left.saturating_sub(work + run.stage.meter.spent());
                let found = |run| NeedlessAction { line: line.number, action: self.describe(&action), run };
                trial.needless.extend(solved.map(found));
            }
            // The line has been played before, so it does not fail.
            drop(runner.run_directive(&line.directive));
        }
        trial
    }

    /// Splits the recorded actions of a line as a task counts them: both directions of a link are one action.
    fn actions_among(&self, acts: Range<usize>) -> Vec<Range<usize>> {
        let mut actions: Vec<Range<usize>> = Vec::new();
        for index in acts {
            let completes = |pair: &&mut Range<usize>| {
                pair.len() == 1 && are_both_directions(&self.run.acts[pair.start], &self.run.acts[index])
            };
            match actions.last_mut().filter(completes) {
                Some(pair) => pair.end += 1,
                None => actions.push(index..index + 1),
            }
        }
        actions
    }

    /// Plays the lines from `index` on, without `action`, which belongs to the first of them. Like a student,
    /// it goes on if it has waited in vain, or if an action is no longer possible.
    fn play_without(&self, mut runner: Runner, index: usize, action: &Range<usize>) -> Runner {
        let (_, acts) = &self.lines[index];
        let Recorded { at, after, .. } = self.run.acts[acts.start];
        let timeline = &mut runner.stage.timeline;
        // A line about a timer first takes the steps that are due.
        while timeline.now().step < after && timeline.step(at) {}
        for other in acts.clone().filter(|other| !action.contains(other)) {
            let act: &Act = &self.run.acts[other].act;
            drop(timeline.act(act.clone()));
        }
        runner.stage.visit_new_steps(|_| {});

        for (line, _) in &self.lines[index + 1..] {
            drop(runner.run_directive(&line.directive));
        }
        runner
    }

    fn describe(&self, action: &Range<usize>) -> String {
        let (first, last) = (self.run.acts[action.start].after, self.run.acts[action.end - 1].after);
        describe_actions(self.run.clone(), first, last + 1).unwrap_or_default().join(" ")
    }
}
