//! The assumptions `crashes`, `restarts`, `pauses` and `partitions`. Only an action can break them.

use super::Observation;
use crate::addons::workshop::scripted::AssumptionId;
use crate::base::join_with_and;
use crate::base::time::Span;
use crate::cluster::config::Config;
use crate::node::NodeId;
use crate::sim::{Fault, Found, LinkState};
use alloc::vec::Vec;
use alloc::{format, vec};

#[derive(Clone, Debug)]
pub(super) struct Nodes {
    /// The nodes that are down because of an action. One that has crashed by its own error is the protocol's
    /// fault, and is not listed.
    crashed: Vec<NodeId>,
    /// For each link, true if it is cut or holds its messages.
    is_closed: Vec<bool>,
    longest_write: Span,
}

impl Nodes {
    pub(super) fn new(config: &Config, nodes: usize) -> Nodes {
        let (is_closed, longest_write) = (vec![false; nodes * nodes], config.disk_latency.1);
        Nodes { crashed: Vec::new(), is_closed, longest_write }
    }

    pub(super) fn observe(&mut self, seen: &mut Observation<'_>) {
        let Some(fault) = seen.fault().filter(|_| seen.step.found != Some(Found::Already)) else { return };
        check_disk(fault, seen);
        self.check_crashes(seen);
        self.check_pace(fault, seen);
        if !seen.assumed.allows_partitions() {
            self.check_links(seen);
        }
    }

    fn check_crashes(&mut self, seen: &mut Observation<'_>) {
        let Some(change) = &seen.step.change else { return };
        let node = change.node;
        match change.views() {
            (None, Some(_)) => {
                self.crashed.retain(|&other| other != node);
                seen.report(AssumptionId::Restarts, Some(node), &[], |seen| {
                    format!("{} restarted", seen.name(node))
                });
            }
            (Some(_), None) => {
                if seen.assumed.max_crashes().is_some_and(|most| self.crashed.len() >= most.into()) {
                    seen.report(AssumptionId::Crashes, Some(node), &[], |seen| {
                        let others: Vec<_> = self.crashed.iter().map(|&other| seen.name(other)).collect();
                        match &others[..] {
                            [] => format!("{} crashed", seen.name(node)),
                            [other] => format!("{} crashed while {other} was down", seen.name(node)),
                            _ => format!(
                                "{} crashed while {} were down",
                                seen.name(node),
                                join_with_and(&others)
                            ),
                        }
                    });
                }
                self.crashed.push(node);
            }
            _ => {}
        }
    }

    fn check_pace(&self, fault: &Fault, seen: &mut Observation<'_>) {
        let (node, what) = match *fault {
            Fault::Pause { node } => (node, " was paused".into()),
            Fault::Slow { node, by } if by > Span::ZERO => {
                (node, format!(" was slowed down by {by} per message"))
            }
            Fault::Stall { node } => (node, "'s disk stalled".into()),
            Fault::Disk { node, latency: (_, longest) } if longest > self.longest_write => {
                (node, format!("'s disk was slowed down to {longest} a write"))
            }
            _ => return,
        };
        seen.report(AssumptionId::Pauses, Some(node), &[], |seen| format!("{}{what}", seen.name(node)));
    }

    fn check_links(&mut self, seen: &mut Observation<'_>) {
        let world = seen.world;
        let links = world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
        let mut newly_closed = Vec::new();
        for ((from, to), was_closed) in links.zip(&mut self.is_closed) {
            let is_closed = world.link_state(from, to) != LinkState::Open;
            if !core::mem::replace(was_closed, is_closed) && is_closed {
                newly_closed.push((from, to));
            }
        }
        let Some(&(from, to)) = newly_closed.first() else { return };
        seen.report(AssumptionId::Partitions, seen.step.node(), &[], |seen| {
            let (sender, receiver) = (seen.name(from), seen.name(to));
            match world.link_state(from, to) {
                _ if newly_closed.len() > 1 => format!("a partition separated {sender} from {receiver}"),
                LinkState::Hold => format!("the link from {sender} to {receiver} began to hold its messages"),
                _ => format!("the link from {sender} to {receiver} was cut"),
            }
        });
    }
}

/// Reports a disk that forgets what it has called durable. Every model of crashes excludes that, however many
/// it allows.
fn check_disk(fault: &Fault, seen: &mut Observation<'_>) {
    let (node, what) = match *fault {
        Fault::Wipe { node } => (node, "was wiped"),
        Fault::Lie { node } => (node, "began to lie about its writes"),
        _ => return,
    };
    let id =
        if seen.assumed.has(AssumptionId::Crashes) { AssumptionId::Crashes } else { AssumptionId::Restarts };
    seen.report(id, Some(node), &[], |seen| format!("{}'s disk {what}", seen.name(node)));
}
