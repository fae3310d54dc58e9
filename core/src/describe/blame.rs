//! Finds the fault behind a timeout. A chain of causes cannot reach it, because it follows only messages that
//! arrived.
//!
//! The answer comes from the recorded actions. Random loss and slow links are not blamed.

use super::decisive::timed_out_task;
use crate::base::time::{Span, Time};
use crate::cluster::description::as_sentence;
use crate::cluster::nodes::{AnyNode, Timer};
use crate::cluster::quorum::Quorum;
use crate::cluster::{Act, Monitor};
use crate::node::{Effect, NodeId};
use crate::protocols::raft::{self, Role};
use crate::sim::timeline::{Recorded, Timeline};
use crate::sim::{Cause, Fault, FlightAction, Found, LinkState, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A deposed leader hears of its successor within this time after the repair that reconnects it.
const MAX_REJOIN_TIME: Span = Span::millis(500);

/// The recorded fault that is to blame, if there is one.
type Culprit<'a> = Option<&'a Recorded<Act>>;

/// A fault, with the end of the sentence that says what it led to.
type Explanation<'a> = (&'a Recorded<Act>, String);

/// Returns the fault that led to `step`, and a sentence that says how; none if no fault did. `cause` is the
/// step that [caused it](Step::caused_by), which for a timeout has set the timer.
pub fn blame<'a>(
    run: &'a Timeline<Monitor>,
    step: &Step<AnyNode>,
    cause: &Step<AnyNode>,
) -> Option<(&'a Recorded<Act>, String)> {
    let node = step.node()?;
    let roster = run.system().roster();
    let name = |node| roster.name_in_sentence(node);
    let acts = &run.done()[..run.done().partition_point(|act| act.after < step.number)];
    let wait = Wait { run, acts, since: cause.at };

    let (culprit, effect) = match step.cause {
        Cause::Timeout { .. } if let Some(act) = acts.iter().rfind(|act| fires_timer(act, node, step.at)) => {
            (act, String::new())
        }
        Cause::Timeout { timer: Timer::Server(raft::Timer::Election), .. } => {
            match step.raft_change().and_then(|(_, before, _)| before.leader) {
                Some(leader) => wait.no_heartbeats(leader, node)?,
                None => wait.no_majority(node)?,
            }
        }
        Cause::Timeout { timer: Timer::Client(_), .. } => {
            let server = first_receiver(cause)?;
            wait.no_reply(node, server).or_else(|| wait.no_majority(server))?
        }
        Cause::Timeout { .. } if let Some((_, worker)) = timed_out_task(step) => {
            wait.no_reply(node, worker)?
        }
        Cause::Missed { from, .. } => (wait.fault_from_to(from, node)?, String::new()),
        _ if is_deposed(step) => {
            let since = Time(step.at.0.saturating_sub(MAX_REJOIN_TIME.0));
            Wait { since, ..wait }.no_majority(node)?
        }
        _ => return None,
    };

    let Act::Fault(fault) = &culprit.act else { return None };
    Some((culprit, as_sentence(&format!("{}{effect}.", fault.describe(&name)), roster)))
}

/// Returns true if the action made a timer of `node` run out at the time `at`.
fn fires_timer(act: &Recorded<Act>, node: NodeId, at: Time) -> bool {
    act.at == at && matches!(act.act, Act::Fault(Fault::Fire { node: fired, .. }) if fired == node)
}

/// Returns the receiver of the first message that was sent in this step.
fn first_receiver(step: &Step<AnyNode>) -> Option<NodeId> {
    step.effects.iter().find_map(|effect| match effect {
        Effect::Send { to, .. } => Some(*to),
        _ => None,
    })
}

/// Returns true if a leader became a follower in this step, although it was not transferring its leadership.
fn is_deposed(step: &Step<AnyNode>) -> bool {
    let Some((_, before, after)) = step.raft_change() else { return false };
    step.term_led_before().is_some() && before.transfer.is_none() && matches!(after.role, Role::Follower)
}

/// A time in which a node waited for a message.
#[derive(Clone, Copy)]
struct Wait<'a> {
    run: &'a Timeline<Monitor>,
    /// All actions up to the end of the wait.
    acts: &'a [Recorded<Act>],
    since: Time,
}

impl<'a> Wait<'a> {
    fn no_heartbeats(self, leader: NodeId, follower: NodeId) -> Option<Explanation<'a>> {
        let fault = self.fault_from_to(leader, follower)?;
        Some((
            fault,
            format!(", so {}'s heartbeats stopped reaching {}", self.name(leader), self.name(follower)),
        ))
    }

    fn no_reply(self, node: NodeId, peer: NodeId) -> Option<Explanation<'a>> {
        let fault = self.fault_between(node, peer)?;
        Some((fault, format!(", so {} got no reply from {}", self.name(node), self.name(peer))))
    }

    /// Blames the last of the faults that together kept a majority from answering `server`.
    fn no_majority(self, server: NodeId) -> Option<Explanation<'a>> {
        let quorum = Quorum::of(self.run.world(), self.run.system().roster());
        let mut reached = Vec::new();
        let mut last: Culprit<'a> = None;
        for peer in quorum.members().all() {
            match self.fault_between(server, peer).filter(|_| peer != server) {
                None => reached.push(peer),
                Some(fault) if last.is_none_or(|last| last.after <= fault.after) => last = Some(fault),
                Some(_) => {}
            }
        }

        if quorum.members().is_majority(&mut reached.into_iter()) {
            return None;
        }
        Some((last?, format!(", so {} could not reach a majority", self.name(server))))
    }

    fn name(self, node: NodeId) -> String {
        self.run.system().roster().name_in_sentence(node)
    }

    /// Returns a fault that stopped messages between two nodes, in either direction.
    fn fault_between(self, one: NodeId, other: NodeId) -> Culprit<'a> {
        self.fault_from_to(one, other).or_else(|| self.fault_from_to(other, one))
    }

    /// Returns the first fault that stopped messages from `sender` to `receiver` and still does, or else one
    /// that was repaired during the wait.
    fn fault_from_to(self, sender: NodeId, receiver: NodeId) -> Culprit<'a> {
        let mut at_sender: Culprit<'a> = None;
        let mut at_receiver: Culprit<'a> = None;
        let mut on_link: Culprit<'a> = None;
        let mut repaired: Culprit<'a> = None;

        for act in self.acts {
            let Act::Fault(fault) = &act.act else { continue };
            let at_node = match fault.node() {
                Some(node) if node == sender => &mut at_sender,
                Some(node) if node != receiver => continue,
                _ => &mut at_receiver,
            };
            let (culprit, stops) = match fault {
                Fault::Crash { .. } | Fault::Wipe { .. } | Fault::Pause { .. } => (at_node, true),
                Fault::Restart { .. } | Fault::Resume { .. } => (at_node, false),
                Fault::Isolate { .. } => (&mut on_link, true),
                Fault::Heal => (&mut on_link, false),
                Fault::Link { from, to, state } if (*from, *to) == (sender, receiver) => {
                    (&mut on_link, *state != LinkState::Open)
                }
                Fault::Partition { groups } => {
                    let side = |node| groups.iter().position(|group| group.contains(&node));
                    let Some((one, other)) = side(sender).zip(side(receiver)) else { continue };
                    (&mut on_link, one != other)
                }
                Fault::Flight { fate, .. } if self.stops_message(act, *fate, (sender, receiver)) => {
                    (&mut on_link, true)
                }
                _ => continue,
            };

            if stops {
                culprit.get_or_insert(act);
            } else if let Some(fault) = culprit.take()
                && act.at > self.since.max(fault.at)
            {
                repaired = Some(fault);
            }
        }

        let lasting = [at_sender, at_receiver, on_link].into_iter().flatten();
        lasting.min_by_key(|act| act.after).or(repaired)
    }

    /// Returns true if `act`, which gave one message this `fate`, stopped a message on `link` during the
    /// wait.
    fn stops_message(self, act: &Recorded<Act>, fate: FlightAction, link: (NodeId, NodeId)) -> bool {
        let is_stopped = matches!(fate, FlightAction::Drop | FlightAction::Hold | FlightAction::Corrupt);
        if !is_stopped || act.at < self.since {
            return false;
        }
        let Some(step) = self.run.step_at(act.after + 1) else { return false };
        matches!(step.found, Some(Found::Message { from, to, .. }) if (from, to) == link)
    }
}
