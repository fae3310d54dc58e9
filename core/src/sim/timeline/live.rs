//! The current state of a timeline: the world, its checkers, and the number of actions that have been done.

use super::checkpoint::{Checkpoint, Checkpoints};
use super::{Recorded, System, continue_move};
use crate::base::time::Time;
use crate::sim::World;
use alloc::rc::Rc;
use alloc::vec::Vec;

/// Called with the world after each new step.
pub type StepObserver<'a, S> = &'a mut dyn FnMut(&World<<S as System>::Node>);

/// The cluster and its checkers at one moment.
#[derive(Clone)]
pub(super) struct Live<S: System> {
    pub(super) world: World<S::Node>,
    pub(super) system: S,
    /// The number of actions of the branch that have been done.
    pub(super) done: usize,
}

impl<S: System> Live<S> {
    /// Does the next action if it is due, or takes the next step of the world, up to `limit`. Returns false
    /// if there is neither.
    /// The checkers add notable events to `marks`, and `observer` is called with the world after each step.
    pub(super) fn advance(
        &mut self,
        acts: &[Recorded<S::Act>],
        limit: Time,
        marks: &mut Vec<S::Mark>,
        observer: StepObserver<'_, S>,
    ) -> bool {
        let next = acts.get(self.done);
        // An action follows the step after which it was recorded, also if several steps have the same time.
        if next.is_none_or(|next| next.after > self.world.steps()) {
            let until = next.map_or(limit, |next| next.at.min(limit));
            if self.world.step_until(until).is_some() {
                observer(&self.world);
                self.system.observe(&self.world, marks);
                continue_move(&self.system, &mut self.world, acts[..self.done].last());
                return true;
            }
        }
        let Some(recorded) = next.filter(|next| next.at <= limit) else {
            self.world.wait_until(limit);
            return false;
        };
        self.done += 1;
        self.world.wait_until(recorded.at);
        // A new action was checked by `Timeline::act`. It is translated again here, so that it takes the same
        // way as in a replay. An action that is not possible does nothing. A saved run from elsewhere may
        // contain such actions.
        for action in self.system.translate(&recorded.act, &self.world).unwrap_or_default() {
            if self.world.act(action).is_ok() {
                observer(&self.world);
                self.system.observe(&self.world, marks);
            }
        }
        true
    }

    /// Adds a copy of this state to the checkpoints, unless they have one nearby.
    pub(super) fn keep_in(&self, checkpoints: &mut Checkpoints<Rc<Self>>) {
        checkpoints
            .keep(self.world.steps(), || self.system.is_cheap_to_keep().then(|| Rc::new(self.clone())));
    }

    /// Predicts the world's step count after the next `advance`: one more for an ordinary step, or one more
    /// for each action of a due action. A seek uses it to stop before it would pass its target step.
    pub(super) fn next_step_end(&self, acts: &[Recorded<S::Act>]) -> u64 {
        let steps = self.world.steps();
        let act = acts.get(self.done).filter(|next| next.after <= steps);
        let taken = act.map_or(1, |next| {
            self.system.translate(&next.act, &self.world).map_or(0, |actions| actions.len() as u64)
        });
        steps + taken
    }
}

impl<S: System> Checkpoint for Rc<Live<S>> {
    fn unshared_bytes(&self, later: &Self) -> u64 {
        S::unshared_bytes(&self.world, &later.world)
    }
}
