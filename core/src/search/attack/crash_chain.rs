//! Spends the whole budget of crashes on one chain: a node crashes right after a send, and the receiver of
//! that message is next.
//!
//! This is the run in the proof that consensus needs f + 1 rounds. Independent random crashes hardly ever
//! form it.

use crate::node::{Node, NodeId};
use crate::search::fault_model::{FaultKind, FaultModel};
use crate::search::random::FaultCategory;
use crate::sim::{Cause, FlightId, Status, World, WorldEvent};
use crate::swarm::rng::Rng;
use alloc::vec::Vec;

/// How many of 1,000 runs have a chain.
const SHARE: u32 = 333;

/// The part of a chain of crashes that is still to come.
pub(super) struct CrashChain {
    rng: Rng,
    crashes_left: usize,
    /// The node that crashes next.
    victim: NodeId,
    /// The previous victim's last message, until it has arrived.
    awaited: Option<FlightId>,
    /// The number of messages to other running nodes that the victim sends before its last one.
    sends_left: usize,
    /// True if a crash may keep the victim from sending the last messages of its step.
    cuts_sends: bool,
    /// True if each victim crashes after its first send. A long chain is unlikely otherwise.
    is_prompt: bool,
}

impl CrashChain {
    /// Draws the chain of a run, if it has one. A protocol without assumptions gets no chain, because loss
    /// and partitions then have the same effect.
    pub(super) fn draw(
        seed: u64,
        model: &FaultModel,
        categories: &[FaultCategory],
        targets: &[NodeId],
    ) -> Option<CrashChain> {
        let mut rng = Rng::new(seed, 2);
        let kinds = model.kinds(categories);
        let is_allowed = !model.stated.is_empty() && kinds.contains(&(FaultKind::Crash, None));
        let victim = rng.pick(targets)?;
        if !is_allowed || !rng.happens(SHARE) {
            return None;
        }

        let crashes_left = match (model.in_force.max_crashes(), model.stated.max_crashes()) {
            (Some(bound), _) => usize::from(bound),
            // A search without the stated bound on crashes exceeds it by one.
            (None, Some(stated)) => usize::from(stated) + 1,
            (None, None) => targets.len() - 1,
        };
        let is_prompt = rng.happens(333);
        let sends_left = if is_prompt { 0 } else { mostly_small(&mut rng, 6) };
        let cuts_sends = kinds.contains(&(FaultKind::PartialSend, None));
        Some(CrashChain { rng, crashes_left, victim, awaited: None, sends_left, cuts_sends, is_prompt })
    }

    /// Returns the node that crashes in the world's last step, if one does, and the messages of that step
    /// that it does not send.
    pub(super) fn next<N: Node>(
        &mut self,
        world: &World<N>,
        targets: &[NodeId],
    ) -> Option<(NodeId, Vec<FlightId>)> {
        let step = world.last_step();
        if matches!(step.cause, Cause::Arrival { flight, .. } if Some(flight) == self.awaited) {
            self.awaited = None;
        }
        if self.crashes_left == 0 || self.awaited.is_some() {
            return None;
        }

        let victim = self.victim;
        let sent = step.events.iter().filter_map(|event| match *event {
            WorldEvent::Departed { flight, from, to, .. } if from == victim => Some((flight, to)),
            _ => None,
        });
        let can_be_next =
            |node| node != victim && targets.contains(&node) && world.status(node) != Status::Down;
        let to_others = sent.clone().filter(|&(_, to)| can_be_next(to));
        let Some((last, receiver)) = to_others.clone().nth(self.sends_left) else {
            self.sends_left -= to_others.count();
            return None;
        };

        // A node may also save its state, and crash before it tells any other.
        let is_sent = self.is_prompt || !self.cuts_sends || self.rng.happens(850);
        self.crashes_left -= 1;
        self.victim = receiver;
        self.awaited = is_sent.then_some(last);
        self.sends_left = if self.is_prompt { 0 } else { mostly_small(&mut self.rng, 2) };

        let first_unsent = last.0 + u64::from(is_sent);
        let unsent =
            sent.map(|(flight, _)| flight).filter(|flight| self.cuts_sends && flight.0 >= first_unsent);
        Some((victim, unsent.collect()))
    }
}

/// Draws a number of at most `bits` bits.
fn mostly_small(rng: &mut Rng, bits: u32) -> usize {
    let bound = 1 << rng.between(0, bits);
    rng.below(bound) as usize
}
