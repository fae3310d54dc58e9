//! Silent events: those that make no step, because they have become void or because a paused, slow or busy
//! node puts them off.
//!
//! A saved run records after which step an action happened, but it cannot record whether a silent event came
//! before that action. Therefore all silent events that are due are handled before an action. So the world at
//! a moment depends only on the last step and on the time, not on how often or where a replay paused in
//! between.

use super::World;
use crate::base::time::Time;
use crate::node::Node;

impl<N: Node> World<N> {
    /// Handles the silent events that are due by `limit`, up to the first event that makes a step. That event
    /// goes back in the event queue unhandled: with `true`, `dispatch` only reports that it would make a
    /// step.
    pub(super) fn handle_silent_events(&mut self, limit: Time) {
        while let Some(event) = self.queue.pop_until(limit) {
            let before = self.now;
            self.now = self.now.max(event.at);
            if self.dispatch(event, true) {
                self.now = before;
                self.queue.push(event);
                return;
            }
        }
    }
}
