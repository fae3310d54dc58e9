//! Spends the whole budget of crashes on one chain: a node crashes right after a send, and the receiver of that message is next.
//!
//! This is the run in the proof that consensus needs f + 1 rounds. Independent random crashes hardly ever form it.

use crate::node::{Node, NodeId};
use crate::search::fault_model::{FaultKind, FaultModel};
use crate::search::random::FaultCategory;
use crate::sim::{Cause, FlightId, Status, World, WorldEvent};
use crate::swarm::rng::Rng;
use alloc::vec::Vec;

/// How many of 1,000 runs have a chain.
const SHARE: u32 = 333;

pub(super) struct CrashChain {
    rng: Rng,
    crashes_left: usize,
    victim: NodeId,
    /// The previous victim's last message, until it has arrived.
    awaited: Option<FlightId>,
    /// The number of messages to other running nodes that the victim sends before its last one.
    sends_left: usize,
    cuts_sends: bool,
    /// True if each victim crashes after its first send. A long chain is unlikely otherwise.
    is_prompt: bool,
}

impl CrashChain {
    /// Draws the chain of a run, if it has one. Without assumptions no run has: loss and partitions then have the same effect.
    pub(super) fn draw(
        seed: u64,
        model: &FaultModel,
        categories: &[FaultCategory],
        targets: &[NodeId],
    ) -> Option<CrashChain> {
        let (mut rng, kinds) = (Rng::new(seed, 2), model.kinds(categories));
        let is_allowed = !model.stated.is_empty() && kinds.contains(&(FaultKind::Crash, None));
        // A search without the bound on crashes exceeds it by one.
        let exceeded = model.stated.max_crashes().map(|bound| usize::from(bound) + 1);
        let victim = rng.pick(targets).filter(|_| is_allowed && rng.happens(SHARE))?;
        let is_prompt = rng.happens(333);
        Some(CrashChain {
            is_prompt,
            crashes_left: model
                .in_force
                .max_crashes()
                .map(usize::from)
                .or(exceeded)
                .unwrap_or(targets.len() - 1),
            victim,
            awaited: None,
            sends_left: if is_prompt { 0 } else { mostly_small(&mut rng, 6) },
            cuts_sends: kinds.contains(&(FaultKind::PartialSend, None)),
            rng,
        })
    }

    /// Returns the node that crashes in the world's last step, if one does, and the messages of that step that it does not send.
    pub(super) fn next<N: Node>(
        &mut self,
        world: &World<N>,
        targets: &[NodeId],
    ) -> Option<(NodeId, Vec<FlightId>)> {
        let (step, victim) = (world.last_step(), self.victim);
        self.awaited
            .take_if(|awaited| matches!(step.cause, Cause::Arrival { flight, .. } if flight == *awaited));
        if self.crashes_left == 0 || self.awaited.is_some() {
            return None;
        }
        let sent = step.deeds.iter().filter_map(|deed| match *deed {
            WorldEvent::Departed { flight, from, to, .. } if from == victim => Some((flight, to)),
            _ => None,
        });
        let to_others = sent
            .clone()
            .filter(|&(_, to)| to != victim && targets.contains(&to) && world.status(to) != Status::Down);
        let Some((last, receiver)) = to_others.clone().nth(self.sends_left) else {
            self.sends_left -= to_others.count();
            return None;
        };
        // A node may also save its state, and crash before it tells any other.
        let is_sent = self.is_prompt || !self.cuts_sends || self.rng.happens(850);
        self.crashes_left -= 1;
        (self.victim, self.awaited) = (receiver, is_sent.then_some(last));
        self.sends_left = if self.is_prompt { 0 } else { mostly_small(&mut self.rng, 2) };
        let is_cut = |flight: &FlightId| self.cuts_sends && flight.0 >= last.0 + u64::from(is_sent);
        Some((victim, sent.map(|(flight, _)| flight).filter(is_cut).collect()))
    }
}

/// Draws a number of at most `bits` bits.
fn mostly_small(rng: &mut Rng, bits: u32) -> usize {
    let bound = 1 << rng.between(0, bits);
    rng.below(bound) as usize
}
