//! What checkers remember of the past.
//!
//! Some properties are about more than one moment: a second leader of a term breaks one even if the first has
//! long stepped down. So two orders of events can lead to the same nodes and messages, and only after one of
//! them the next event breaks a property. A search that visits those nodes and messages once would miss it.
//! Therefore the memory of the checkers is part of a state: states that differ only in it are visited
//! separately, and no violation is missed.

use super::table::Table;
use super::turns::Turns;
use crate::check::Violation;
use crate::node::{Node, NodeId};
use crate::sim::Change;
use alloc::vec::Vec;

/// The checkers of a search. A clone must be cheap.
pub trait Checker<N: Node>: Clone {
    /// Updates the checkers with one node's change. Returns the first violation that the change causes; none
    /// if it breaks nothing.
    fn observe(&mut self, change: &Change<N>) -> Option<Violation>;
    /// Returns the violation, if any, that a node causes by ending its own process for the reason `_why`. By
    /// default there is none.
    fn halted(&self, _node: NodeId, _why: &str) -> Option<Violation> {
        None
    }
    /// Returns true if the last change broke an assumption. The search then ignores that event, and any
    /// violation that it causes.
    fn is_outside_assumptions(&self) -> bool {
        false
    }
    /// Returns a hash of all that the checkers remember. The search treats checkers with equal hashes as the
    /// same.
    fn memory(&self) -> u64;
}

/// No checkers, for a search that only counts.
impl<N: Node> Checker<N> for () {
    /// Finds no violation, because there are no checkers.
    fn observe(&mut self, _: &Change<N>) -> Option<Violation> {
        None
    }
    /// Returns a constant hash, because there are no checkers that remember anything.
    fn memory(&self) -> u64 {
        0
    }
}

/// Stands for the checkers' state after an event that breaks an assumption.
pub(super) const OUTSIDE: u32 = u32::MAX;

/// Every state of the checkers that the search has met, with what they remember. Each has a number.
pub(super) struct CheckerStates<J> {
    checker_states: Vec<J>,
    /// The number of the state with this hash.
    number_of_hash: Table<u32>,
    /// The state that follows from a state and a turn.
    transitions: Table<u32>,
}

impl<J> CheckerStates<J> {
    /// Creates the table with `first`, the checkers at the start of the search, as state number 0.
    pub(super) fn new<N: Node>(first: J) -> CheckerStates<J>
    where
        J: Checker<N>,
    {
        let mut number_of_hash = Table::new();
        // A `Table` does not allow the key 0.
        number_of_hash.add(first.memory().max(1), 0);
        CheckerStates { checker_states: [first].into(), number_of_hash, transitions: Table::new() }
    }

    /// Shows the turn numbered `turn` to the checkers' state numbered `before`. Returns the number of their
    /// new state, or the violation. A turn is one node's handling of one event. `node` is that node's index,
    /// and `node_state` the number of its state before the turn.
    #[inline]
    pub(super) fn after<N: Node>(
        &mut self,
        before: u32,
        turn: u32,
        (node, node_state): (usize, u32),
        turns: &Turns<N>,
    ) -> Result<u32, Violation>
    where
        J: Checker<N>,
    {
        // A `Table` does not allow the key 0, hence the `+ 1` here and the `max(1)` on hashes.
        let key = (u64::from(before) << 32 | u64::from(turn)) + 1;
        match self.transitions.get(key) {
            Some(after) => Ok(after),
            None => {
                let mut check = self.checker_states[before as usize].clone();
                // `change` has the node's views before and after the turn. A halt reason is there if the node
                // ended its own process.
                let change = turns.change(node, node_state, turns.get(turn));
                let halted = turns.halt_reason(turn).and_then(|why| check.halted(change.node, why));
                let violation = halted.or_else(|| check.observe(&change));
                if check.is_outside_assumptions() {
                    self.transitions.add(key, OUTSIDE);
                    return Ok(OUTSIDE);
                }
                if let Some(violation) = violation {
                    return Err(violation);
                }
                let hash = check.memory().max(1);
                let after = self.number_of_hash.get(hash).unwrap_or_else(|| {
                    self.checker_states.push(check);
                    self.number_of_hash.add(hash, self.checker_states.len() as u32 - 1);
                    self.checker_states.len() as u32 - 1
                });
                self.transitions.add(key, after);
                Ok(after)
            }
        }
    }
}
