//! Plays the solution of a goal, and describes it in sentences for a user who does not know the scenario language.

use super::run::Runner;
use super::{Failure, Goal, GoalChecker, GoalState, Linter, Played, Scenario};
use crate::cluster::monitor::Monitor;
use crate::describe::describe_step;
use crate::sim::Cause;
use crate::sim::timeline::{SavedRun, Timeline};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::ops::Range;
use core::slice;

impl Runner {
    /// Runs the solution of a goal, and checks it like a user's run. Also returns, for each of its lines, the
    /// indexes of its actions in the run. Fails if a line fails, or the solution does not reach the goal.
    pub(super) fn play_solution(
        &mut self,
        goal: &Goal,
        scenario: &Scenario,
        mut linter: Option<&mut Linter>,
    ) -> Result<(Played, Vec<Range<usize>>), Failure> {
        self.text.push_str(&format!("\nTask: {}\n", self.stage.replace_names(&goal.task)));
        self.is_in_paragraph = false;
        let begin = self.goal_stage();
        let mut actions = Vec::new();
        for line in &goal.solution {
            let before = self.stage.timeline.done().len();
            self.run_lines(slice::from_ref(line), scenario, linter.as_deref_mut())?;
            actions.push(before..self.stage.timeline.done().len());
        }
        if let Some(linter) = linter {
            linter.check_goal(goal, &begin, &self.stage);
        }

        let (timeline, first) = (self.stage.timeline.clone(), begin.timeline.done().len());
        let status = GoalChecker::starting_at(goal.clone(), begin).verdict(&timeline.saved_run());
        if status.state == GoalState::Solved {
            return Ok((Played { timeline, status }, actions));
        }

        let (_, refused) = goal.count(&timeline.done()[first..], u64::MAX);
        let refused = refused.filter(|refused| refused.at == status.at);
        let culprit = refused.as_ref().and_then(|refused| {
            let position = actions.iter().position(|acts| acts.contains(&(first + refused.index)))?;
            goal.solution.get(position)
        });
        let line = culprit.or(goal.solution.last()).map_or(1, |line| line.number);
        let word = refused.map(|refused| format!(" In `allow`, that action is `{}`.", refused.what));
        let why = format!("the solution does not reach the goal. {}{}", status.why, word.unwrap_or_default());
        Err(Failure { line, why })
    }
}

impl Played {
    /// Replays the played scenario, and returns a sentence for each action (such as a crash or a client's
    /// request) after the step number `after`. These sentences tell the user how to reach the goal.
    ///
    /// # Errors
    /// If the run cannot be replayed, which would be a bug in the engine.
    pub fn describe_actions(&self, after: u64) -> Result<Vec<String>, String> {
        // A solution may go on to check the aftermath, with actions that the task does not allow.
        describe_actions(self.timeline.saved_run(), after, self.status.at.step)
    }
}

/// Replays a run, and returns a sentence for each action after the step `after`, up to the step `end`.
pub(super) fn describe_actions(
    script: SavedRun<Monitor>,
    after: u64,
    end: u64,
) -> Result<Vec<String>, String> {
    let saved = script.saved;
    let mut run = Timeline::<Monitor>::from_saved_run(script)?;
    let mut sentences = Vec::new();
    while run.now().step < end && run.step(saved.at) {
        let step = run.world().last_step();
        if step.number > after && matches!(step.cause, Cause::Action(_)) {
            sentences.push(describe_step(step, run.system().roster()).text);
        }
    }
    Ok(sentences)
}
