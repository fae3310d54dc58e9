//! An adversary for any kind of node. It knows no protocol, so it injects faults right after a node has changed its state or saved it.
//!
//! Each seed uses only some kinds of fault, at its own rate (Groce et al., "Swarm Testing", 2012): a run with all kinds at once seldom gets
//! far enough to show a bug. Every fault is recorded, so a counterexample can be replayed and shrunk.

use super::random::FaultCategory;
use super::searchable::Searchable;
use crate::base::time::{Span, Time};
use crate::check::Violation;
use crate::node::{Node, NodeId};
use crate::sim::timeline::{Recorded, SavedRun};
use crate::sim::{Cause, Fault, FlightAction, FlightId, Gate, Status, World, WorldEvent};
use crate::swarm::rng::{Rng, Spans};
use alloc::string::String;
use alloc::vec::Vec;

/// A run is given up after this many steps, so that a protocol that floods its network cannot hold up a search.
const MAX_STEPS: u64 = 100_000;

/// A run that an adversary continues.
#[derive(Clone, Debug)]
pub struct Attack<S: Searchable> {
    config: S::Config,
    /// The checkers.
    pub subject: S,
    /// The cluster.
    pub world: World<S::Node>,
    acts: Vec<Recorded<S::Act>>,
    violations_before: usize,
    /// The step at which the run is given up.
    step_limit: u64,
}

/// Declares the tactics: for each its variant, its category and its weight.
macro_rules! tactics {
    ($($(#[$doc:meta])* $tactic:ident $category:ident $weight:literal;)+) => {
        /// A kind of fault.
        #[derive(Clone, Copy, Debug)]
        enum Tactic { $($(#[$doc])* $tactic,)+ }

        /// The tactics, each with its category and its weight.
        const TACTICS: &[(Tactic, FaultCategory, u32)] = &[$((Tactic::$tactic, FaultCategory::$category, $weight)),+];
    };
}

tactics! {
    Crash Crashes 8;
    CrashAll Crashes 1;
    Pause Crashes 2;
    Split Partitions 3;
    Isolate Partitions 4;
    CutOneWay Partitions 2;
    Drop Messages 6;
    Delay Messages 6;
    Duplicate Messages 2;
    /// For a while, all links lose some messages.
    Loss Messages 1;
    /// For a while, the times of messages differ widely, so that they overtake each other.
    Jitter Messages 1;
    Fire Timers 4;
    SlowDisk Disks 1;
}

struct Adversary {
    rng: Rng,
    tactics: Vec<(Tactic, u32)>,
    targets: Vec<NodeId>,
    /// The lengths of faults.
    spans: Spans,
    /// The number of faults that it may still inject.
    faults_left: u32,
    /// The faults that end earlier ones, each with its time.
    repairs: Vec<(Time, Fault)>,
}

impl<S: Searchable> Attack<S> {
    /// Begins a run at time zero. Fails if the configuration is not valid.
    pub fn open(config: &S::Config) -> Result<Attack<S>, String> {
        let (subject, world) = S::open(config)?;
        Ok(Attack::from(config.clone(), subject.for_search(), world, Vec::new()))
    }

    /// Prepares an attack on a run that is under way. `subject` holds its checkers, and `acts` is what was done to it so far.
    pub fn from(
        config: S::Config,
        subject: S,
        world: World<S::Node>,
        acts: Vec<Recorded<S::Act>>,
    ) -> Attack<S> {
        let (violations_before, step_limit) =
            (subject.verdicts().violations().len(), world.steps() + MAX_STEPS);
        Attack { config, subject, world, acts, violations_before, step_limit }
    }

    /// Returns the first violation since the attack began. The run ends with it.
    pub fn broken(&self) -> Option<&Violation> {
        self.subject.verdicts().violations().get(self.violations_before).map(|violation| &**violation)
    }

    /// Returns true if the run was given up, because it has taken 100,000 steps. What would have followed is not checked.
    pub fn is_given_up(&self) -> bool {
        self.world.steps() >= self.step_limit
    }

    /// Returns the saved run that ends at this moment.
    pub fn saved_run(&self) -> SavedRun<S> {
        SavedRun::of(self.config.clone(), self.acts.clone(), &self.subject, &self.world)
    }

    /// Runs for the time `lasts` with random requests, and random faults of the categories `categories`; `seed` determines both. Stops early
    /// at a violation or at the limit on steps. Faults may still last when it returns: `recover` ends them.
    pub fn inject(&mut self, seed: u64, lasts: Span, categories: &[FaultCategory]) {
        let (end, patience) = (self.world.now() + lasts, S::patience(&self.config));
        let targets = self.world.ids().filter(|&node| self.subject.may_fail(node)).collect();
        let mut adversary = Adversary::new(seed, categories, targets, patience);
        // Of 1,000 steps that change or save a node's state, this many are followed by a fault; of other steps a tenth as many.
        let faults_per_mille = adversary.rng.pick(&[15, 40, 100, 250]).unwrap_or(0);
        // Strikes also come at random times, as requests do. These are the longest pauses between two of them.
        let fault_gap = Span(patience.0 * u64::from(adversary.rng.between(1, 12)) / 4);
        let request_gap = Span(patience.0 / u64::from(adversary.rng.between(1, 10)));
        let mut next_fault = self.world.now() + adversary.rng.within(Span::ZERO, fault_gap);
        let mut next_request = self.world.now() + adversary.rng.within(Span::ZERO, request_gap);
        while !self.is_over() {
            let next_repair = adversary.repairs.iter().map(|&(at, _)| at).min().unwrap_or(end);
            let mut faults = Vec::new();
            if self.step(next_repair.min(next_fault).min(next_request).min(end)) {
                let step = self.world.last_step();
                // `change` is set if the node's visible state changed, and `Durable` means that one of its writes was completed.
                let changes_state = step.change.is_some() || matches!(step.cause, Cause::Durable { .. });
                let per_mille = if changes_state { faults_per_mille } else { faults_per_mille / 10 };
                if adversary.rng.happens(per_mille) {
                    faults = adversary.inject(&self.world, step.node());
                }
            } else if self.world.now() >= end {
                return;
            } else if self.world.now() >= next_repair {
                faults.extend(
                    adversary.repairs.extract_if(.., |(at, _)| *at <= next_repair).map(|(_, fault)| fault),
                );
            } else if self.world.now() >= next_fault {
                next_fault += adversary.rng.within(Span(1), fault_gap);
                faults = adversary.inject(&self.world, None);
            } else {
                next_request += adversary.rng.within(Span(1), request_gap);
                if let Some(request) = self.subject.request(&self.world, &mut adversary.rng) {
                    self.act(request);
                }
            }
            faults.into_iter().for_each(|fault| self.act(fault.into()));
        }
    }

    /// Ends all faults, and runs until nothing is left to check, for at most an hour. `latency` is how long messages usually take.
    pub fn recover(&mut self, latency: (Span, Span)) {
        for repair in repairs(&self.world, latency) {
            self.act(repair.into());
        }
        let end = self.world.now() + Span::secs(3_600);
        while !self.is_over() && !self.subject.is_settled() && self.step(end) {}
    }

    /// Does and records an action, if it is possible and the run is not over.
    pub fn act(&mut self, act: S::Act) {
        // `translate` turns the `Act` into the world's actions. It is done only if all of them are allowed.
        let Ok(actions) = self.subject.translate(&act, &self.world) else { return };
        if self.is_over() || actions.iter().any(|action| self.world.allows(action).is_err()) {
            return;
        }
        self.acts.push(Recorded { at: self.world.now(), after: self.world.steps(), act });
        for action in actions {
            if self.world.act(action).is_ok() {
                self.check_last_step();
            }
        }
    }

    /// Returns true if the run has a new violation or was given up.
    fn is_over(&self) -> bool {
        self.broken().is_some() || self.is_given_up()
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
        self.subject.observe(&self.world, &mut Vec::new());
    }
}

impl Adversary {
    /// Draws an adversary. It uses about half of the tactics that `categories` allows, and at least one. `targets` are the nodes that may
    /// fail, and `patience` sets the scale for how long faults last.
    fn new(seed: u64, categories: &[FaultCategory], targets: Vec<NodeId>, patience: Span) -> Adversary {
        let mut rng = Rng::new(seed, 0);
        let allowed = TACTICS.iter().filter(|(_, category, _)| categories.contains(category));
        let allowed: Vec<(Tactic, u32)> = allowed.map(|&(tactic, _, weight)| (tactic, weight)).collect();
        // One tactic is always in use, with the weight 4. Each allowed tactic also joins with a probability of 40%.
        let guaranteed = rng.weighted(&allowed).map(|tactic| (tactic, 4));
        let tactics = allowed.into_iter().filter(|_| rng.happens(400)).chain(guaranteed).collect();
        // Returns this many thousandths of the time-out.
        let part = |thousandths: u64| Span(patience.0 * thousandths / 1_000);
        let spans = Spans {
            short: (part(1), part(40)),
            medium: (part(40), part(1_000)),
            long: (part(1_000), part(4_000)),
        };
        let faults_left = rng.pick(&[3, 6, 12, 24, 60]).unwrap_or(0);
        Adversary { rng, tactics, targets, spans, faults_left, repairs: Vec::new() }
    }

    /// Draws the faults of one tactic, and plans their end. The list is empty if the tactic has no target or no fault is left.
    /// `actor` is the node of the step just taken, which is the most likely target.
    fn inject<N: Node>(&mut self, world: &World<N>, actor: Option<NodeId>) -> Vec<Fault> {
        let (faults, repairs) = self.draw(world, actor).unwrap_or_default();
        self.faults_left -= u32::from(!faults.is_empty());
        // `span` draws a short, a medium or a long time from these ranges.
        let end = world.now() + self.rng.span(&self.spans);
        self.repairs.extend(repairs.into_iter().map(|repair| (end, repair)));
        faults
    }

    /// Draws faults of one tactic, and the faults that end them; none if no fault is left or the tactic cannot be applied now.
    fn draw<N: Node>(&mut self, world: &World<N>, actor: Option<NodeId>) -> Option<(Vec<Fault>, Vec<Fault>)> {
        let rng = &mut self.rng;
        let tactic = rng.weighted(&self.tactics).filter(|_| self.faults_left > 0)?;
        let up: Vec<NodeId> =
            self.targets.iter().copied().filter(|&node| world.status(node) == Status::Up).collect();
        let node = actor.filter(|actor| up.contains(actor) && rng.happens(700)).or_else(|| rng.pick(&up))?;
        // The result for a fault that lasts until `repair` ends it.
        let lasting = |fault, repair| Some(([fault].into(), [repair].into()));
        // The result for a fault that needs no repair.
        let once = |fault| Some(([fault].into(), Vec::new()));
        // A fault that hits one message in flight.
        let on_flight = |flight, fate| once(Fault::Flight { flight, fate });
        match tactic {
            Tactic::Crash => lasting(Fault::Crash { node }, Fault::Restart { node }),
            Tactic::CrashAll => {
                Some(up.iter().map(|&node| (Fault::Crash { node }, Fault::Restart { node })).unzip())
            }
            Tactic::Pause => lasting(Fault::Pause { node }, Fault::Resume { node }),
            Tactic::Split => {
                // Draws whether a node is on the same side of the partition as `node`.
                let with_node = |other: &NodeId| *other == node || rng.happens(400);
                let (one, other): (Vec<_>, Vec<_>) = self.targets.iter().copied().partition(with_node);
                lasting(Fault::Partition { groups: [one, other].into() }, Fault::Heal)
            }
            // The node keeps its clients, so that it can tell them something wrong.
            Tactic::Isolate => {
                let others = self.targets.iter().copied().filter(|&other| other != node).collect();
                lasting(Fault::Partition { groups: [[node].into(), others].into() }, Fault::Heal)
            }
            Tactic::CutOneWay => {
                let other = rng.pick(&self.targets).filter(|&other| other != node)?;
                let (from, to) = if rng.happens(500) { (node, other) } else { (other, node) };
                lasting(
                    Fault::Link { from, to, state: Gate::Cut },
                    Fault::Link { from, to, state: Gate::Open },
                )
            }
            Tactic::Drop => on_flight(pick_flight(world, rng)?, FlightAction::Drop),
            Tactic::Duplicate => on_flight(pick_flight(world, rng)?, FlightAction::Duplicate),
            Tactic::Delay => on_flight(pick_flight(world, rng)?, FlightAction::Delay(rng.span(&self.spans))),
            // Only one fault of link quality runs at a time. A second one would take the faulty quality for the usual one.
            Tactic::Loss | Tactic::Jitter
                if self.repairs.iter().any(|(_, one)| matches!(one, Fault::Quality { .. })) =>
            {
                None
            }
            Tactic::Loss => {
                // These faults set all links alike, so any link shows the usual quality. The ratio is converted to thousandths.
                let usual = world.quality(node, node).loss;
                let usual = usual.of * 1_000 / usual.out_of.max(1);
                lasting(quality_fault(None, Some(rng.between(100, 500))), quality_fault(None, Some(usual)))
            }
            Tactic::Jitter => {
                let usual = world.quality(node, node).latency;
                let longest = usual.1 + rng.within(self.spans.medium.0, self.spans.medium.1);
                lasting(quality_fault(Some((usual.0, longest)), None), quality_fault(Some(usual), None))
            }
            Tactic::Fire => {
                let all =
                    world.ids().flat_map(|node| world.timers(node).map(move |(timer, _)| (node, timer)));
                let (node, timer) = rng.pick(&all.collect::<Vec<_>>())?;
                once(Fault::Fire { node, timer: N::timer_name(timer) })
            }
            Tactic::SlowDisk => lasting(Fault::Stall { node }, Fault::Unstall { node }),
        }
    }
}

/// Picks a message in flight as the target of a fault: one that the last step has sent, or else any; none if there is no message.
fn pick_flight<N: Node>(world: &World<N>, rng: &mut Rng) -> Option<FlightId> {
    // A step's `deeds` are what the world did in it, and `Departed` is a message that left its sender.
    let sent = world.last_step().deeds.iter().filter_map(|event| match event {
        WorldEvent::Departed { flight, .. } => Some(*flight),
        _ => None,
    });
    let all = || world.flights_in_order().map(|flight| flight.id).collect::<Vec<_>>();
    rng.pick(&sent.collect::<Vec<_>>()).or_else(|| rng.pick(&all()))
}

/// Returns the fault that gives all links this range of latency or this loss, in thousandths. `None` leaves a setting as it is.
fn quality_fault(latency: Option<(Span, Span)>, loss: Option<u32>) -> Fault {
    Fault::Quality { from: None, to: None, latency, loss, duplication: None, reordering: None }
}

/// Returns the repairs, such as restarts and healed links, that make a world healthy again. A repair has the type `Fault` too. `latency` is
/// how long messages usually take.
fn repairs<N: Node>(world: &World<N>, latency: (Span, Span)) -> Vec<Fault> {
    let links = || world.ids().flat_map(|from| world.ids().map(move |to| (from, to)));
    // True if a link loses messages or has an unusual latency.
    let is_bad =
        |(from, to)| world.quality(from, to).loss.of > 0 || world.quality(from, to).latency != latency;
    let mut repairs = Vec::new();
    repairs.extend(links().any(is_bad).then(|| quality_fault(Some(latency), Some(0))));
    repairs.extend(links().any(|(from, to)| world.gate(from, to) != Gate::Open).then_some(Fault::Heal));
    // A message without a time of arrival is being held.
    let held = world.flights_in_order().filter(|flight| flight.arrives_at.is_none());
    repairs.extend(held.map(|flight| Fault::Flight { flight: flight.id, fate: FlightAction::Release }));
    for node in world.ids() {
        repairs.extend(world.disk(node).filter(|disk| disk.stalled).map(|_| Fault::Unstall { node }));
        repairs.extend((world.slowness(node) > Span::ZERO).then_some(Fault::Slow { node, by: Span::ZERO }));
        match world.status(node) {
            Status::Down => repairs.push(Fault::Restart { node }),
            Status::Paused => repairs.push(Fault::Resume { node }),
            Status::Up => {}
        }
    }
    repairs
}
