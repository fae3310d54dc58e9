//! Checks that a leader's hand-over ends. A hand-over without a time limit succeeds as soon as the faults
//! stop, so this is checked under faults.

use crate::check::{Property, Verdicts};
use crate::cluster::nodes::{Request, Timer};
use crate::cluster::roster::server;
use crate::cluster::{AnyNode, Config, Roster};
use crate::node::NodeId;
use crate::protocols::raft;
use crate::sim::{Action, Cause, Fault, World};
use alloc::collections::BTreeMap;
use alloc::format;

/// Follows the hand-overs of a run, also under faults. It counts heartbeats instead of time, because a leader
/// can be paused.
#[derive(Clone, Debug)]
pub(crate) struct HandOvers {
    /// The heartbeats in three of the longest election timeouts. A hand-over is given up after one.
    most_heartbeats: u64,
    /// The heartbeats of each leader since it was asked to hand over.
    heartbeats: BTreeMap<NodeId, u64>,
    roster: Roster,
}

impl HandOvers {
    /// Creates the checker, which allows a hand-over as many heartbeats as fit into three of the longest
    /// election timeouts.
    pub(crate) fn new(config: &Config) -> HandOvers {
        let most_heartbeats = 3 * config.election_timeout.1.0.div_ceil(config.heartbeat.0);
        HandOvers { most_heartbeats, heartbeats: BTreeMap::new(), roster: config.roster() }
    }

    /// Counts a leader's heartbeats during its hand-over, and reports a hand-over that takes too many. Call
    /// it after every step.
    pub(crate) fn see(&mut self, world: &World<AnyNode>, verdicts: &mut Verdicts) {
        match &world.last_step().cause {
            // A step with a note means that the request was refused. That must not restart the count of an
            // earlier hand-over.
            Cause::Action(Action::Call(node, Request::Server(raft::Request::Transfer { .. })))
                if world.last_step().notes().next().is_none() =>
            {
                self.heartbeats.insert(*node, 0);
            }
            // A leader whose timers are tampered with cannot keep a time limit.
            Cause::Action(Action::Fault(
                Fault::Postpone { node, .. } | Fault::Fire { node, .. } | Fault::Slow { node, .. },
            )) => {
                self.heartbeats.remove(node);
            }
            Cause::Timeout { node, timer: Timer::Server(raft::Timer::Heartbeat), .. } => {
                let Some(heartbeats) = self.heartbeats.get_mut(node) else { return };
                let Some(to) = server(world, *node).and_then(|view| view.raft.transfer) else { return };
                *heartbeats += 1;
                if *heartbeats > self.most_heartbeats {
                    verdicts.broken(Property::HandOverInTime, &[*node, to], || {
                        let (leader, to) = (self.roster.name(*node), self.roster.name(to));
                        format!("{leader} has refused commands for {heartbeats} heartbeats, because it still waits for {to} to take over.")
                    });
                }
            }
            _ => {}
        }
    }
}
