//! Finds the fault behind a timeout. A chain of causes cannot reach it, because it follows only messages that arrived.
//!
//! The answer comes from the recorded actions. Random loss and slow links are not blamed.

use super::decisive::timed_out_task;
use crate::base::time::{Span, Time};
use crate::cluster::description::as_sentence;
use crate::cluster::member::{Member, Timer};
use crate::cluster::quorum::Quorum;
use crate::cluster::{Act, Watch};
use crate::node::{Effect, NodeId};
use crate::protocols::raft::{self, Role};
use crate::sim::timeline::{Recorded, Timeline};
use crate::sim::{Cause, Fault, FlightAction, Found, Gate, Step};
use alloc::format;
use alloc::string::String;

/// A deposed leader hears of its successor within this time after the repair that reconnects it.
const MAX_REJOIN_TIME: Span = Span::millis(500);

type Culprit<'a> = Option<&'a Recorded<Act>>;

/// Returns the fault that led to `step`, and a sentence that says how; none if no fault did. `cause` is the step that
/// [caused it](Step::caused_by), which for a timeout has set the timer.
pub fn blame<'a>(
    run: &'a Timeline<Watch>,
    step: &Step<Member>,
    cause: &Step<Member>,
) -> Option<(&'a Recorded<Act>, String)> {
    let (node, roster) = (step.node()?, run.subject().roster());
    let name = |node| roster.name_in_sentence(node);
    let acts = &run.done()[..run.done().partition_point(|act| act.after < step.number)];
    let wait = Wait { run, acts, since: cause.at };
    let no_reply = |peer| {
        Some((wait.between(node, peer)?, format!(", so {} got no reply from {}", name(node), name(peer))))
    };
    let no_majority = |wait: Wait<'a>, server| {
        Some((wait.of_majority(server)?, format!(", so {} could not reach a majority", name(server))))
    };
    let forces = |act: &&Recorded<Act>| {
        act.at == step.at && matches!(act.act, Act::Fault(Fault::Fire { node: fired, .. }) if fired == node)
    };
    let change = step.raft_change();
    let (culprit, effect) = match step.cause {
        Cause::Alarm { .. } if let Some(act) = acts.iter().rfind(forces) => (act, String::new()),
        Cause::Alarm { timer: Timer::Server(raft::Timer::Election), .. } => {
            match change.and_then(|(_, before, _)| before.leader) {
                Some(leader) => (
                    wait.one_way(leader, node)?,
                    format!(", so {}'s heartbeats stopped reaching {}", name(leader), name(node)),
                ),
                None => no_majority(wait, node)?,
            }
        }
        Cause::Alarm { timer: Timer::Client(_), .. } => {
            let server = cause.effects.iter().find_map(|effect| match effect {
                Effect::Send { to, .. } => Some(*to),
                _ => None,
            })?;
            no_reply(server).or_else(|| no_majority(wait, server))?
        }
        Cause::Alarm { .. } if let Some((_, worker)) = timed_out_task(step) => no_reply(worker)?,
        Cause::Missed { from, .. } => (wait.one_way(from, node)?, String::new()),
        _ if step.term_led_before().is_some()
            && change?.1.transfer.is_none()
            && matches!(change?.2.role, Role::Follower) =>
        {
            no_majority(Wait { since: Time(step.at.0.saturating_sub(MAX_REJOIN_TIME.0)), ..wait }, node)?
        }
        _ => return None,
    };
    let Act::Fault(fault) = &culprit.act else { return None };
    Some((culprit, as_sentence(&format!("{}{effect}.", fault.describe(&name)), roster)))
}

/// A time in which a node waited for a message.
#[derive(Clone, Copy)]
struct Wait<'a> {
    run: &'a Timeline<Watch>,
    /// All actions up to the end of the wait.
    acts: &'a [Recorded<Act>],
    since: Time,
}

impl<'a> Wait<'a> {
    /// Returns the last of the faults that together kept a majority from answering `server`.
    fn of_majority(self, server: NodeId) -> Culprit<'a> {
        let quorum = Quorum::of(self.run.world(), self.run.subject().roster());
        let (mut reached, mut last) = (quorum.members().all(), None::<&Recorded<Act>>);
        reached.retain(|&peer| {
            let Some(fault) = self.between(server, peer).filter(|_| peer != server) else { return true };
            last = last.filter(|last| last.after > fault.after).or(Some(fault));
            false
        });
        last.filter(|_| !quorum.members().is_majority(&mut reached.into_iter()))
    }

    fn between(self, one: NodeId, other: NodeId) -> Culprit<'a> {
        self.one_way(one, other).or_else(|| self.one_way(other, one))
    }

    /// Returns the first fault that stopped messages from `sender` to `receiver` and still does, or else one that was repaired during the wait.
    fn one_way(self, sender: NodeId, receiver: NodeId) -> Culprit<'a> {
        let [mut at_sender, mut at_receiver, mut on_link, mut repaired]: [Culprit<'a>; 4] = [None; 4];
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
                    (&mut on_link, *state != Gate::Open)
                }
                Fault::Partition { groups } => {
                    let side = |node| groups.iter().position(|group| group.contains(&node));
                    let Some((one, other)) = side(sender).zip(side(receiver)) else { continue };
                    (&mut on_link, one != other)
                }
                Fault::Flight {
                    fate: FlightAction::Drop | FlightAction::Hold | FlightAction::Corrupt,
                    ..
                } if act.at >= self.since
                    && let Some(step) = self.run.step_at(act.after + 1)
                    && let Some(Found::Message { from, to, .. }) = step.found
                    && (from, to) == (sender, receiver) =>
                {
                    (&mut on_link, true)
                }
                _ => continue,
            };
            if stops {
                culprit.get_or_insert(act);
            } else {
                repaired = culprit.take().filter(|fault| act.at > self.since.max(fault.at)).or(repaired);
            }
        }
        [at_sender, at_receiver, on_link].iter().flatten().copied().min_by_key(|act| act.after).or(repaired)
    }
}
