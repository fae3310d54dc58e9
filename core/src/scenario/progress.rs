//! Replays a student's run step by step, and follows it through the milestones of a goal.

use super::demand::demand;
use super::event::Times;
use super::goal::{Condition, Goal, Milestone};
use super::stage::Stage;
use super::{Fact, Happened, NodeName};
use crate::base::time::{Span, Time};
use crate::cluster::act::Act;
use crate::cluster::names::LEADER;
use crate::sim::timeline::{Recorded, SavedPosition, Target};
use alloc::format;
use alloc::string::String;
use alloc::vec;
use alloc::vec::Vec;

/// A replay, with its progress towards the goal.
#[derive(Clone)]
pub(super) struct Progress {
    pub(super) stage: Stage,
    /// The index of the first milestone that is not reached yet.
    milestone: usize,
    /// For each of its conditions, the time since which the facts have been true.
    true_since: Vec<Option<Time>>,
    /// The moment at which the last milestone was reached; none before that.
    reached: Option<SavedPosition>,
    /// The moment at which an action was done after another step than its record says.
    misplaced: Option<SavedPosition>,
}

/// The reason why a replay has ended early, with its moment.
pub(super) enum Interruption {
    /// The positions in the run are wrong. A wrong step number would hide an action from the count, and a wrong
    /// time would stop the cluster while the clock goes on.
    Misplaced(SavedPosition),
    BudgetExhausted(SavedPosition),
    /// Something has happened that the goal forbids. Holds the demand that can no longer be met.
    Invalidated(SavedPosition, String),
}

impl Progress {
    /// Begins at the first milestone, with the whole budget.
    pub(super) fn new(goal: &Goal, mut stage: Stage) -> Progress {
        stage.meter.reset();
        let mut progress =
            Progress { stage, milestone: 0, true_since: Vec::new(), reached: None, misplaced: None };
        progress.begin_milestone(goal, 0);
        progress
    }

    pub(super) fn position(&self) -> SavedPosition {
        let now = self.stage.timeline.now();
        SavedPosition { at: now.at, step: now.step }
    }

    /// Replays up to `until`, and returns the moment at which the goal was reached; none if it was not.
    pub(super) fn replay_until(
        &mut self,
        goal: &Goal,
        acts: &[Recorded<Act>],
        until: SavedPosition,
    ) -> Result<Option<SavedPosition>, Interruption> {
        while self.reached.is_none() {
            if let Some(misplaced) = self.misplaced {
                return Err(Interruption::Misplaced(misplaced));
            }
            let now = self.position();
            if self.stage.meter.is_exhausted() {
                return Err(Interruption::BudgetExhausted(now));
            }

            let milestone = &goal.milestones[self.milestone];
            if let Some(fact) = milestone.facts().find(|fact| self.is_beyond_reach(fact)) {
                return Err(Interruption::Invalidated(now, self.demand_with_count(fact)));
            }
            self.evaluate(milestone);
            let due = self.due(milestone).filter(|&due| due <= until.at);
            if due.is_some_and(|due| due <= now.at) {
                self.begin_milestone(goal, self.milestone + 1);
                continue;
            }

            // A step at the very moment at which the facts have lasted long enough comes too late to matter.
            let limit = due.map_or(until.at, |due| Time(due.0 - 1));
            if self.take_step(acts, until, limit)? {
                self.stage.meter.count_facts(milestone.facts().map(Fact::parts).sum());
                continue;
            }
            let Some(at) = due else { break };
            // This moves only the clock, because its step is the present one.
            self.stage.timeline.seek(Target { at, step: Some(now.step) }, &mut || true);
            self.begin_milestone(goal, self.milestone + 1);
        }
        Ok(self.reached)
    }

    /// Returns the time at which the goal will be reached if its facts stay true; none unless only that is missing.
    pub(super) fn goal_due(&self, goal: &Goal) -> Option<Time> {
        match &goal.milestones[self.milestone..] {
            [last] => self.due(last),
            _ => None,
        }
    }

    /// Only what happens from now on counts for this milestone.
    fn begin_milestone(&mut self, goal: &Goal, index: usize) {
        let Some(milestone) = goal.milestones.get(index) else {
            self.reached = Some(self.position());
            return;
        };
        self.milestone = index;
        self.true_since = vec![None; milestone.conditions.len()];
        self.stage.tally.restart();
        self.stage.followed_events.extend(milestone.events().cloned());
    }

    fn evaluate(&mut self, milestone: &Milestone) {
        let now = self.stage.timeline.now().at;
        for (condition, since) in milestone.conditions.iter().zip(&mut self.true_since) {
            let holds = condition.facts.iter().all(|fact| self.stage.holds(fact) == Ok(true));
            *since = holds.then(|| since.unwrap_or(now));
        }
    }

    /// Returns true if a fact is false, and no later step can change that, because counts only grow.
    fn is_beyond_reach(&self, fact: &Fact) -> bool {
        // `leader` may stand for another server later.
        let is_fixed = |node: Option<&NodeName>| node.is_none_or(|node| node.0 != LEADER);
        let is_cumulative = |fact: &Fact| match fact {
            Fact::Happened(Happened { node, times: Times::AtLeast(_), .. }) => is_fixed(node.as_ref()),
            Fact::Noted { node, times: None, .. } | Fact::Crashed(node) => is_fixed(Some(node)),
            _ => false,
        };
        match fact {
            Fact::Not(inner) => is_cumulative(inner) && self.stage.holds(inner) == Ok(true),
            Fact::Happened(happened @ Happened { node, times: Times::Exactly(times), .. }) => {
                let count = self.stage.with_cluster(|cluster| cluster.count(happened));
                is_fixed(node.as_ref()) && count.is_ok_and(|count| count > *times)
            }
            _ => false,
        }
    }

    /// Returns the time by which all conditions will have lasted long enough; none while one is false.
    fn due(&self, milestone: &Milestone) -> Option<Time> {
        let mut conditions = milestone.conditions.iter().zip(&self.true_since);
        conditions.try_fold(Time::ZERO, |due, (condition, &since)| Some(due.max(since? + condition.lasting)))
    }

    /// Takes the run's next step, and returns false if it has none by `limit`.
    fn take_step(
        &mut self,
        acts: &[Recorded<Act>],
        until: SavedPosition,
        limit: Time,
    ) -> Result<bool, Interruption> {
        let before = self.position();
        let done = self.stage.timeline.done().len();
        let next = acts.get(done);
        if self.would_skip_steps(next, until) {
            return Err(Interruption::Misplaced(before));
        }

        let has_stepped = before.step < until.step && self.stage.timeline.step(limit);
        let has_acted = self.stage.timeline.done().len() > done;
        if has_acted && next.is_some_and(|act| act.after != before.step) {
            self.misplaced = Some(before);
        }
        self.stage.visit_new_steps(|_| {});
        Ok(has_stepped)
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

    /// Says what the present milestone lacks at the time `now`, and what must follow it.
    pub(super) fn describe_missing(&self, goal: &Goal, now: Time) -> String {
        let mut sentences = vec![self.describe_milestone(&goal.milestones[self.milestone], now)];
        for later in &goal.milestones[self.milestone + 1..] {
            let demands: Vec<String> = later.facts().map(|fact| self.demand(fact)).collect();
            sentences.push(format!("After that: {}.", demands.join("; ")));
        }
        sentences.join(" ")
    }

    fn describe_milestone(&self, milestone: &Milestone, now: Time) -> String {
        let missing = milestone.facts().filter(|fact| self.stage.holds(fact) != Ok(true));
        let missing: Vec<String> = missing.map(|fact| self.demand_with_count(fact)).collect();
        let conditions = milestone.conditions.iter().zip(&self.true_since);
        let lasting = conditions.filter_map(|(Condition { lasting, .. }, &since)| Some((since?, *lasting)));
        match lasting.max_by_key(|&(since, lasting)| since + lasting).filter(|_| missing.is_empty()) {
            None => format!("Still to do: {}.", missing.join("; ")),
            Some((since, lasting)) => match now.since(since) {
                Span::ZERO => format!("This is true now, and must stay true for {lasting}."),
                passed => format!("This has been true for {passed} of {lasting}."),
            },
        }
    }

    /// Words a fact as `S3 must lead`.
    fn demand(&self, fact: &Fact) -> String {
        demand(fact, &|word: &NodeName| self.stage.display_name(word))
    }

    /// For what must happen several times, this adds how often it has happened.
    fn demand_with_count(&self, fact: &Fact) -> String {
        let count = self.stage.with_cluster(|cluster| match fact {
            Fact::Noted { node, note, times: Some(_) } => cluster.count_notes(node, *note).ok(),
            Fact::Happened(happened) if happened.times != Times::DEFAULT => cluster.count(happened).ok(),
            _ => None,
        });
        let so_far = count.map(|count| format!(" ({count} so far)"));
        self.demand(fact) + &so_far.unwrap_or_default()
    }
}
