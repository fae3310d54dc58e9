//! Checks if an action is possible at this moment. This runs before the action changes anything.

use super::fault::validate_range;
use super::{Status, World};
use crate::base::rng::Ratio;
use crate::node::{Node, NodeId};
use crate::sim::MAX_CLOCK_OFFSET;
use crate::sim::action::{Action, ActionError};
use alloc::string::String;
use alloc::vec::Vec;

impl<N: Node> World<N> {
    /// Returns an error with the reason if an action is not possible at this moment.
    pub(crate) fn validate(&self, action: &Action<N>) -> Result<(), ActionError> {
        match action {
            Action::Fault(fault) => self.validate_fault(fault),
            Action::Quality(link, quality) => {
                if let Some((from, to)) = link {
                    self.require_node(*from).and(self.require_node(*to))?;
                }
                // A range of delays must not end before it begins, or above one hour.
                validate_range(quality.latency).and(validate_range(quality.long_delay))?;
                // Replies can have their own delays and their own rate of reordering, which are checked too.
                let mut replies = Ratio::NEVER;
                if let Some(apart) = quality.replies {
                    validate_range(apart.latency).and(validate_range(apart.long_delay))?;
                    replies = apart.reordering;
                }
                let ratios = [quality.loss, quality.duplication, quality.reordering, replies];
                // A ratio is a probability, so it must not be above 1.
                if ratios.iter().all(|ratio| ratio.of <= ratio.out_of) {
                    Ok(())
                } else {
                    Err(ActionError::BadRange)
                }
            }
            Action::SetClock(node, offset) => {
                let is_possible = offset.unsigned_abs() <= MAX_CLOCK_OFFSET.0
                    && self.now.0.checked_add_signed(*offset).is_some();
                self.require_node(*node).and(if is_possible { Ok(()) } else { Err(ActionError::BadRange) })
            }
            Action::Call(node, _) => match self.require_running(*node).map(|()| self.status(*node))? {
                Status::Paused => Err(ActionError::Paused(*node)),
                _ => Ok(()),
            },
            Action::Configure(node, _) => self.require_node(*node),
        }
    }

    pub(super) fn require_node(&self, node: NodeId) -> Result<(), ActionError> {
        if node.index() < self.nodes.len() {
            Ok(())
        } else {
            Err(ActionError::NoSuchNode { node, nodes: self.len() })
        }
    }

    /// Returns an error if the node does not exist or is down. A paused node counts as running.
    pub(super) fn require_running(&self, node: NodeId) -> Result<(), ActionError> {
        match self.require_node(node).map(|()| self.status(node))? {
            Status::Down => Err(ActionError::Down(node)),
            _ => Ok(()),
        }
    }

    /// Returns the node's running timer with this name; an error if there is none, or if the node is down.
    pub(super) fn running_timer(&self, node: NodeId, name: &str) -> Result<N::Timer, ActionError> {
        self.require_running(node)?;
        let names = || self.timers(node).map(|(timer, _)| N::timer_name(timer));
        let found = names().position(|timer| timer == name).and_then(|index| self.timers(node).nth(index));
        found.map(|(timer, _)| timer).ok_or_else(|| {
            let running = names().collect::<Vec<String>>().join(", ");
            ActionError::NotArmed { node, timer: name.into(), running }
        })
    }
}
