//! An adversary for any kind of node. It knows no protocol, so it injects faults right after a node has
//! changed its state or saved it.
//!
//! Each seed uses only some kinds of fault, at its own rate (Groce et al., "Swarm Testing", 2012): a run with
//! all kinds at once seldom gets far enough to show a bug. Every fault is recorded, so a counterexample can
//! be replayed and shrunk.
//!
//! The adversary draws only faults that the [`FaultModel`] allows, but the cluster's monitor has the last
//! word. A fault that breaks an assumption at once is taken back, and a run that breaks one later is
//! discarded there.

mod adversary;
mod clocks;
mod crash_chain;

use super::fault_model::{FaultCounts, FaultKind, FaultModel};
use super::random::FaultCategory;
use super::searchable::Searchable;
use crate::addons::workshop::breaches::Breach;
use crate::base::time::{Span, Time};
use crate::check::Violation;
use crate::node::{Node, NodeId};
use crate::sim::timeline::{Recorded, SavedRun};
use crate::sim::{Cause, Fault, FlightAction, Found, LinkState, Status, World};
use adversary::{Adversary, Injection, Tactic, quality_fault};
use alloc::string::String;
use alloc::vec::Vec;
use crash_chain::CrashChain;

/// A run is given up after this many steps, so that a protocol that floods its network cannot hold up a
/// search.
const MAX_STEPS: u64 = 100_000;

/// A run that an adversary continues.
#[derive(Clone, Debug)]
pub struct Attack<S: Searchable> {
    config: S::Config,
    /// The checkers.
    pub system: S,
    /// The cluster.
    pub world: World<S::Node>,
    acts: Vec<Recorded<S::Act>>,
    violations_before: usize,
    steps_before: u64,
    model: FaultModel,
    injected: FaultCounts,
}

impl<S: Searchable> Attack<S> {
    /// Begins a run at time zero. Fails if the configuration is not valid.
    pub fn open(config: &S::Config) -> Result<Attack<S>, String> {
        let (system, world) = S::open(config)?;
        Ok(Attack::from(config.clone(), system.for_search(), world, Vec::new()))
    }

    /// Prepares an attack on a run that is under way. `system` holds its checkers, and `acts` is what was
    /// done to it so far.
    pub fn from(
        config: S::Config,
        system: S,
        world: World<S::Node>,
        acts: Vec<Recorded<S::Act>>,
    ) -> Attack<S> {
        let (violations_before, steps_before) = (system.verdicts().violations().len(), world.steps());
        let (model, injected) = (system.fault_model(), FaultCounts::default());
        Attack { config, system, world, acts, violations_before, steps_before, model, injected }
    }

    /// Returns the same attack under another fault model than the cluster's own.
    #[must_use]
    pub(crate) fn with_model(self, model: FaultModel) -> Attack<S> {
        Attack { model, ..self }
    }

    /// Returns how many faults of each kind the adversary has injected.
    pub(crate) fn injected(&self) -> FaultCounts {
        self.injected
    }

    /// Returns the breach at which the run was discarded. An assumption that was already broken when the
    /// attack began does not count.
    pub fn discarded(&self) -> Option<&Breach> {
        let is_new =
            |breach: &&Breach| breach.moment.step > self.steps_before && self.model.in_force.has(breach.id);
        self.system.assumption_breaches()?.first().find(is_new)
    }

    /// Returns the first violation since the attack began, unless the run was discarded. The run ends with
    /// it.
    pub fn broken(&self) -> Option<&Violation> {
        let violation = self.system.verdicts().violations().get(self.violations_before)?;
        self.discarded().is_none().then_some(violation)
    }

    /// Returns true if the run was given up, because it has taken 100,000 steps. What would have followed is
    /// not checked.
    pub fn is_given_up(&self) -> bool {
        self.world.steps() >= self.steps_before + MAX_STEPS
    }

    /// Returns the saved run that ends at this moment.
    pub fn saved_run(&self) -> SavedRun<S> {
        SavedRun::of(self.config.clone(), self.acts.clone(), &self.system, &self.world)
    }

    /// Runs for the time `lasts` with random requests, and random faults of the categories `categories`;
    /// `seed` determines both. Stops early at a violation or at the limit on steps. Faults may still last
    /// when it returns: `recover` ends them.
    pub(crate) fn inject(&mut self, seed: u64, lasts: Span, categories: &[FaultCategory]) {
        let (end, time_scale) = (self.world.now() + lasts, S::time_scale(&self.config));
        let targets = self.world.ids().filter(|&node| self.system.may_fail(node)).collect();
        let mut adversary = Adversary::new(seed, self.model.clone(), categories, targets, time_scale);
        let mut chain = CrashChain::draw(seed, &self.model, categories, &adversary.targets);
        if chain.is_some() {
            adversary.max_down = 0;
        }
        self.skew_clocks(&mut adversary);
        // Of 1,000 steps that change or save a node's state, this many are followed by a fault; of other
        // steps a tenth as many.
        let faults_per_mille = adversary.rng.pick(&[15, 40, 100, 250]).unwrap_or(0);
        // Faults also come at random times, as requests do. These are the longest pauses between two of them.
        let fault_gap = Span(time_scale.0 * u64::from(adversary.rng.between(1, 12)) / 4);
        let request_gap = Span(time_scale.0 / u64::from(adversary.rng.between(1, 10)));
        let mut next_fault = self.world.now() + adversary.rng.within(Span::ZERO, fault_gap);
        let mut next_request = self.world.now() + adversary.rng.within(Span::ZERO, request_gap);
        while !self.is_over() {
            let next_repair = adversary.repairs.iter().map(|&(at, _)| at).min().unwrap_or(end);
            if self.step(next_repair.min(next_fault).min(next_request).min(end)) {
                if let Some(chain) = &mut chain {
                    self.continue_chain(chain, &mut adversary);
                }
                let step = self.world.last_step();
                // `change` is set if the node's visible state changed, and `Durable` means that one of its
                // writes was completed.
                let changes_state = step.change.is_some() || matches!(step.cause, Cause::Durable { .. });
                let per_mille = if changes_state { faults_per_mille } else { faults_per_mille / 10 };
                if adversary.rng.happens(per_mille) {
                    self.inject_random(&mut adversary, step.node());
                }
            } else if self.world.now() >= end {
                return;
            } else if self.world.now() >= next_repair {
                let due = adversary.repairs.extract_if(.., |(at, _)| *at <= next_repair);
                due.for_each(|(_, repair)| self.repair(repair));
            } else if self.world.now() >= next_fault {
                next_fault += adversary.rng.within(Span(1), fault_gap);
                self.inject_random(&mut adversary, None);
            } else {
                next_request += adversary.rng.within(Span(1), request_gap);
                if let Some(request) = self.system.request(&self.world, &mut adversary.rng) {
                    self.act(request);
                }
            }
        }
    }

    /// Ends all faults, and runs until nothing is left to check, for at most an hour. `latency` is how long
    /// messages usually take.
    pub(crate) fn recover(&mut self, latency: (Span, Span)) {
        let bound = self.model.stated.max_delay().unwrap_or(latency.1);
        for repair in repairs(&self.world, (latency.0.min(bound), latency.1.min(bound))) {
            self.repair(repair);
        }
        let end = self.world.now() + Span::secs(3_600);
        while !self.is_over() && !self.system.is_settled() && self.step(end) {}
    }

    /// Does and records an action, if it is possible and the run is not over.
    pub fn act(&mut self, act: S::Act) {
        // `translate` turns the `Act` into the world's actions. It is done only if all of them are allowed.
        let Ok(actions) = self.system.translate(&act, &self.world) else { return };
        if self.is_over() || actions.iter().any(|action| self.world.validate(action).is_err()) {
            return;
        }
        self.acts.push(Recorded { at: self.world.now(), after: self.world.steps(), act });
        for action in actions {
            if self.world.act(action).is_ok() {
                self.check_last_step();
            }
        }
    }

    /// Gives about half of the nodes an offset and half of them a drift, if the adversary uses these tactics.
    fn skew_clocks(&mut self, adversary: &mut Adversary) {
        let targets = adversary.targets.clone();
        for &node in &targets {
            if adversary.uses(Tactic::Offset)
                && adversary.rng.happens(500)
                && let Some(act) = S::clock_action(node, adversary.offset())
            {
                self.try_fault(FaultKind::Offset, act);
            }
        }
        for &node in &targets {
            if adversary.uses(Tactic::Drift) && adversary.rng.happens(500) {
                let drift = adversary.drift(&self.world, node);
                self.carry_out(adversary, drift);
            }
        }
    }

    /// Predicates are checked only once all nodes have started, so an earlier fault could not be taken back.
    fn is_too_early(&self) -> bool {
        self.world.now() == Time::ZERO && self.model.stated.predicates().next().is_some()
    }

    fn continue_chain(&mut self, chain: &mut CrashChain, adversary: &mut Adversary) {
        if !self.is_too_early()
            && let Some((victim, unsent)) = chain.next(&self.world, &adversary.targets)
            && self.carry_out(adversary, adversary.crash_all(&[victim]))
            && !unsent.is_empty()
        {
            self.injected.record(FaultKind::PartialSend);
            for flight in unsent.into_iter().rev() {
                self.act(Fault::Flight { flight, fate: FlightAction::Drop }.into());
            }
        }
    }

    fn inject_random(&mut self, adversary: &mut Adversary, actor: Option<NodeId>) {
        if self.is_too_early() {
            return;
        }
        let injection = adversary.draw(&self.world, actor);
        let is_injected = self.carry_out(adversary, injection);
        adversary.faults_left -= u32::from(is_injected);
    }

    /// Injects faults, and plans their repair. Returns false if there are none that keep the assumptions.
    fn carry_out(&mut self, adversary: &mut Adversary, injection: Option<Injection>) -> bool {
        let drawn = adversary.rng.span(&adversary.spans);
        let Some(Injection { kind, faults, repairs, lasts }) = injection else { return false };
        let mut is_injected = false;
        for fault in faults {
            let is_delay = matches!(fault, Fault::Flight { fate: FlightAction::Delay(_), .. });
            is_injected |= self.try_fault(if is_delay { FaultKind::Delay } else { kind }, fault.into());
        }
        if is_injected {
            let end = self.world.now() + lasts.unwrap_or(drawn);
            adversary.repairs.extend(repairs.into_iter().map(|repair| (end, repair)));
        }
        is_injected
    }

    /// Does and counts a fault. If it breaks an assumption, takes it back and returns false.
    fn try_fault(&mut self, kind: FaultKind, act: S::Act) -> bool {
        let (steps, acts) = (self.world.steps(), self.acts.len());
        let before = (!self.model.in_force.is_empty()).then(|| (self.system.clone(), self.world.clone()));
        self.act(act);
        if let Some(before) = before
            && self
                .system
                .assumption_breaches()
                .is_some_and(|breaches| breaches.breaks(&self.model.in_force, steps))
        {
            (self.system, self.world) = before;
            self.acts.truncate(acts);
            return false;
        }
        if self.acts.len() > acts && !matches!(self.world.last_step().found, Some(Found::Already)) {
            self.injected.record(kind);
        }
        true
    }

    /// Ends a fault. A repair is never taken back, because liveness is checked only when all faults have
    /// ended.
    fn repair(&mut self, repair: Fault) {
        let (is_restart, acts) = (matches!(repair, Fault::Restart { .. }), self.acts.len());
        if !is_restart || self.model.in_force.allows_restarts() {
            self.act(repair.into());
        }
        if is_restart && self.acts.len() > acts {
            self.injected.record(FaultKind::Restart);
        }
    }

    fn is_over(&self) -> bool {
        self.broken().is_some() || self.discarded().is_some() || self.is_given_up()
    }

    /// Takes the next step up to this time, and shows it to the checkers. Returns false if there is none.
    fn step(&mut self, until: Time) -> bool {
        let stepped = self.world.step_until(until).is_some();
        if stepped {
            self.check_last_step();
        }
        stepped
    }

    fn check_last_step(&mut self) {
        // The list would receive marks for the page's timeline, which a search does not need.
        self.system.observe(&self.world, &mut Vec::new());
    }
}

/// Returns the repairs, such as restarts and healed links, that make a world healthy again. A repair has the
/// type `Fault` too. `latency` is how long messages usually take.
fn repairs<N: Node>(world: &World<N>, latency: (Span, Span)) -> Vec<Fault> {
    let links = || world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
    // True if a link loses messages or has an unusual latency.
    let is_bad =
        |(from, to)| world.quality(from, to).loss.of > 0 || world.quality(from, to).latency != latency;
    let mut repairs = Vec::new();
    repairs.extend(links().any(is_bad).then(|| quality_fault(Some(latency), Some(0))));
    repairs.extend(
        links().any(|(from, to)| world.link_state(from, to) != LinkState::Open).then_some(Fault::Heal),
    );
    // A message without a time of arrival is being held.
    let held = world.flights_in_order().filter(|flight| flight.arrives_at.is_none());
    repairs.extend(held.map(|flight| Fault::Flight { flight: flight.id, fate: FlightAction::Release }));
    for node in world.ids() {
        repairs.extend(world.disk(node).filter(|disk| disk.stalled).map(|_| Fault::Unstall { node }));
        repairs.extend((world.slowness(node) > Span::ZERO).then_some(Fault::Slow { node, by: Span::ZERO }));
        repairs.extend((world.drift(node) != 0).then_some(Fault::Drift { node, ppm: 0 }));
        match world.status(node) {
            Status::Down => repairs.push(Fault::Restart { node }),
            Status::Paused => repairs.push(Fault::Resume { node }),
            Status::Up => {}
        }
    }
    repairs
}
