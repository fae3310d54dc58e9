//! Draws the faults of one run, within the bounds of a fault model.

use crate::addons::workshop::scripted::Assumptions;
use crate::base::sort;
use crate::base::time::{Span, Time};
use crate::node::{Node, NodeId};
use crate::search::fault_model::{FaultKind, FaultModel};
use crate::search::random::FaultCategory;
use crate::sim::{Envelope, Fault, FlightAction, FlightId, LinkState, Status, World, WorldEvent};
use crate::swarm::rng::{Rng, Spans};
use alloc::collections::BTreeMap;
use alloc::vec::Vec;

/// A way to inject a fault.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tactic {
    Crash,
    CrashAll,
    Pause,
    Split,
    Isolate,
    CutOneWay,
    Drop,
    Delay,
    Duplicate,
    /// For a while, all links lose some messages.
    Loss,
    /// For a while, the latencies of messages differ widely.
    Jitter,
    Fire,
    SlowDisk,
    /// A message passes those that are ahead of it on an ordered link.
    Overtake,
    /// A message is copied, and the original is delayed.
    LateDuplicate,
    /// For a while, the links to or from one node are slow.
    SlowLinks,
    /// For a while, they lose every message.
    LossBurst,
    Postpone,
    Drift,
    /// The clocks differ from the beginning of the attack.
    Offset,
}

/// Returns the tactics, each with the kind of its faults and its weight. Their order decides which run a seed
/// gives.
fn tactics(stated: &Assumptions) -> impl Iterator<Item = (Tactic, FaultKind, u32)> {
    let has_ordered_links = !stated.allows_reordering();
    let all = [
        (Tactic::Crash, FaultKind::Crash, 8),
        (Tactic::CrashAll, FaultKind::Crash, 1),
        (Tactic::Pause, FaultKind::Pause, 2),
        (Tactic::Split, FaultKind::Partition, 3),
        (Tactic::Isolate, FaultKind::Partition, 4),
        (Tactic::CutOneWay, FaultKind::Partition, 2),
        (Tactic::Drop, FaultKind::Loss, 6),
        (Tactic::Delay, FaultKind::Delay, 6),
        (Tactic::Duplicate, FaultKind::Duplicate, 2),
        (Tactic::Loss, FaultKind::Loss, 1),
        (Tactic::Jitter, if has_ordered_links { FaultKind::Delay } else { FaultKind::Reordering }, 1),
        (Tactic::Fire, FaultKind::EarlyTimer, 4),
        (Tactic::SlowDisk, FaultKind::DiskStall, 1),
        (Tactic::Postpone, FaultKind::LateTimer, 2),
        (Tactic::Drift, FaultKind::Drift, 2),
        (Tactic::Offset, FaultKind::Offset, 2),
    ];
    // Without assumptions, pauses, partitions and retries have the same effects as these.
    let bursts = [
        (Tactic::LateDuplicate, FaultKind::Duplicate, 3),
        (Tactic::SlowLinks, FaultKind::Delay, 4),
        (Tactic::LossBurst, FaultKind::Loss, 3),
    ];
    all.into_iter()
        .chain(bursts.into_iter().filter(|_| !stated.is_empty()))
        .chain(has_ordered_links.then_some((Tactic::Overtake, FaultKind::Reordering, 6)))
}

/// The faults of one tactic.
pub(super) struct Injection {
    pub(super) kind: FaultKind,
    pub(super) faults: Vec<Fault>,
    /// The faults that end them.
    pub(super) repairs: Vec<Fault>,
    /// The time until the repairs; none for a random time.
    pub(super) lasts: Option<Span>,
}

impl Injection {
    pub(super) fn once(kind: FaultKind, fault: Fault) -> Injection {
        Injection { kind, faults: [fault].into(), repairs: Vec::new(), lasts: None }
    }

    pub(super) fn until(self, repair: Fault) -> Injection {
        Injection { repairs: [repair].into(), ..self }
    }
}

pub(super) struct Adversary {
    pub(super) rng: Rng,
    pub(super) model: FaultModel,
    tactics: Vec<((Tactic, FaultKind), u32)>,
    /// The nodes that may fail.
    pub(super) targets: Vec<NodeId>,
    /// The lengths of faults.
    pub(super) spans: Spans,
    pub(super) faults_left: u32,
    /// The faults that end earlier ones, each with its time.
    pub(super) repairs: Vec<(Time, Fault)>,
    /// It draws no crash while this many nodes are down.
    pub(super) max_down: usize,
    /// The deadline of each copy of a message, by the step that made it.
    copies: BTreeMap<u64, Time>,
}

impl Adversary {
    /// Draws an adversary. It uses about half of the allowed tactics, and at least one. `time_scale` sets the
    /// scale for how long faults last.
    pub(super) fn new(
        seed: u64,
        model: FaultModel,
        categories: &[FaultCategory],
        targets: Vec<NodeId>,
        time_scale: Span,
    ) -> Adversary {
        let mut rng = Rng::new(seed, 0);
        let kinds = model.kinds(categories);
        let allowed = tactics(&model.stated).filter(|&(_, kind, _)| kinds.contains(&(kind, None)));
        let allowed: Vec<_> = allowed.map(|(tactic, kind, weight)| ((tactic, kind), weight)).collect();
        let preferred: Vec<_> =
            allowed.iter().copied().filter(|&((_, kind), _)| model.prefers(kind)).collect();
        let guaranteed = rng.weighted(if preferred.is_empty() { &allowed } else { &preferred });
        let tactics = allowed.into_iter().filter(|_| rng.happens(400));
        let tactics = tactics.chain(guaranteed.map(|tactic| (tactic, 4))).collect();
        // A search without the bound on delay must be able to exceed it.
        let scale = time_scale.max(model.stated.max_delay().unwrap_or(Span::ZERO));
        let part = |thousandths: u64| Span(scale.0 * thousandths / 1_000);
        let spans = Spans {
            short: (part(1), part(40)),
            medium: (part(40), part(1_000)),
            long: (part(1_000), part(4_000)),
        };
        let faults_left = rng.pick(&[3, 6, 12, 24, 60]).unwrap_or(0);
        let mut max_down = model.in_force.max_crashes().map_or(usize::MAX, usize::from).min(targets.len());
        if !model.in_force.allows_restarts() && max_down > 1 {
            // Otherwise most runs would soon have no node left.
            max_down = rng.between(1, max_down as u32) as usize;
        }
        Adversary {
            rng,
            model,
            tactics,
            targets,
            spans,
            faults_left,
            repairs: Vec::new(),
            max_down,
            copies: BTreeMap::new(),
        }
    }

    pub(super) fn uses(&self, tactic: Tactic) -> bool {
        self.tactics.iter().any(|&((used, _), _)| used == tactic)
    }

    /// Draws the faults of one tactic; none if no fault is left or the tactic cannot be applied now. `actor`
    /// is the node of the step just taken, which is the most likely target.
    pub(super) fn draw<N: Node>(&mut self, world: &World<N>, actor: Option<NodeId>) -> Option<Injection> {
        let rng = &mut self.rng;
        let (tactic, kind) = rng.weighted(&self.tactics).filter(|_| self.faults_left > 0)?;
        let up: Vec<NodeId> =
            self.targets.iter().copied().filter(|&node| world.status(node) == Status::Up).collect();
        let node = actor.filter(|actor| up.contains(actor) && rng.happens(700)).or_else(|| rng.pick(&up))?;
        let once = |fault| Some(Injection::once(kind, fault));
        let lasting = |fault, repair| Some(Injection::once(kind, fault).until(repair));
        let on_flight = |flight, fate| once(Fault::Flight { flight, fate });
        match tactic {
            Tactic::Crash => self.crash(world, &[node]),
            Tactic::CrashAll => self.crash(world, &up),
            Tactic::Pause => lasting(Fault::Pause { node }, Fault::Resume { node }),
            Tactic::Split => {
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
                let state = if self.model.in_force.allows_loss() { LinkState::Cut } else { LinkState::Hold };
                lasting(Fault::Link { from, to, state }, Fault::Link { from, to, state: LinkState::Open })
            }
            Tactic::Drop => on_flight(pick_flight(world, rng)?, FlightAction::Drop),
            Tactic::Duplicate | Tactic::LateDuplicate => {
                let flight = pick_flight(world, rng)?;
                // A copy has the deadline of its original.
                let link = find_flight(world, flight).map_or((node, node), |found| (found.from, found.to));
                let arrival = world.now() + world.quality(link.0, link.1).latency.1;
                let deadline = self.deadline(world, flight);
                let is_in_time = deadline.is_none_or(|deadline| arrival <= deadline);
                let mut injection = on_flight(flight, FlightAction::Duplicate).filter(|_| is_in_time)?;
                self.copies.extend(deadline.map(|deadline| (world.steps() + 1, deadline)));
                if tactic == Tactic::LateDuplicate {
                    injection.faults.extend(self.delay(world, flight));
                }
                Some(injection)
            }
            Tactic::Delay => self.delay_any(world),
            // Where no link has two messages, a delay lets a queue form.
            Tactic::Overtake => match pick_queued_flight(world, rng) {
                Some(flight) => on_flight(flight, FlightAction::Deliver),
                None => self.delay_any(world),
            },
            // Only one fault of link quality runs at a time. A second one would take the faulty quality for
            // the usual one.
            Tactic::Loss | Tactic::Jitter | Tactic::SlowLinks | Tactic::LossBurst
                if self.repairs.iter().any(|(_, one)| matches!(one, Fault::Quality { .. })) =>
            {
                None
            }
            Tactic::Loss => {
                // These faults set all links alike, so any link shows the usual quality.
                let usual = world.quality(node, node).loss;
                let usual = usual.of * 1_000 / usual.out_of.max(1);
                lasting(quality_fault(None, Some(rng.between(100, 500))), quality_fault(None, Some(usual)))
            }
            Tactic::Jitter => {
                let usual = world.quality(node, node).latency;
                let longest = usual.1 + rng.within(self.spans.medium.0, self.spans.medium.1);
                let longest = self.model.in_force.max_delay().map_or(longest, |bound| longest.min(bound));
                lasting(quality_fault(Some((usual.0, longest)), None), quality_fault(Some(usual), None))
                    .filter(|_| longest > usual.1)
            }
            Tactic::SlowLinks | Tactic::LossBurst => {
                let usual = world.quality(node, node).latency;
                let slow = usual.1 + rng.span(&self.spans);
                let slow = self.model.in_force.max_delay().map_or(slow, |bound| slow.min(bound));
                let (latency, loss) = if tactic == Tactic::SlowLinks {
                    (Some((slow, slow)), None)
                } else {
                    (None, Some(1_000))
                };
                let (from, to) = if rng.happens(500) { (Some(node), None) } else { (None, Some(node)) };
                // A change of all links also ends what was set for some.
                lasting(
                    Fault::Quality { from, to, latency, loss, duplication: None, reordering: None },
                    quality_fault(Some(usual), None),
                )
            }
            Tactic::Fire => {
                let all =
                    world.ids().flat_map(|node| world.timers(node).map(move |(timer, _)| (node, timer)));
                let (node, timer) = rng.pick(&all.collect::<Vec<_>>())?;
                once(Fault::Fire { node, timer: N::timer_name(timer) })
            }
            Tactic::Postpone => {
                let (timer, _) = rng.pick(&world.timers(node).collect::<Vec<_>>())?;
                once(Fault::Postpone { node, timer: N::timer_name(timer), by: rng.span(&self.spans) })
            }
            Tactic::SlowDisk => lasting(Fault::Stall { node }, Fault::Unstall { node }),
            Tactic::Drift => self.drift(world, node),
            Tactic::Offset => None,
        }
    }

    /// Crashes as many of these nodes as may be down.
    fn crash<N: Node>(&self, world: &World<N>, nodes: &[NodeId]) -> Option<Injection> {
        let down = self.targets.iter().filter(|&&node| world.status(node) == Status::Down).count();
        self.crash_all(&nodes[..nodes.len().min(self.max_down.saturating_sub(down))])
    }

    pub(super) fn crash_all(&self, nodes: &[NodeId]) -> Option<Injection> {
        let restarted = nodes.iter().filter(|_| self.model.in_force.allows_restarts());
        (!nodes.is_empty()).then(|| Injection {
            kind: FaultKind::Crash,
            faults: nodes.iter().map(|&node| Fault::Crash { node }).collect(),
            repairs: restarted.map(|&node| Fault::Restart { node }).collect(),
            lasts: None,
        })
    }

    fn delay_any<N: Node>(&mut self, world: &World<N>) -> Option<Injection> {
        let flight = pick_flight(world, &mut self.rng)?;
        Some(Injection::once(FaultKind::Delay, self.delay(world, flight)?))
    }

    /// Delays a message, at most until its deadline.
    fn delay<N: Node>(&mut self, world: &World<N>, flight: FlightId) -> Option<Fault> {
        let mut by = self.rng.span(&self.spans);
        if let Some(deadline) = self.deadline(world, flight) {
            by = Some(by.min(deadline.since(find_flight(world, flight)?.arrives_at?)))
                .filter(|by| by.0 > 0)?;
        }
        Some(Fault::Flight { flight, fate: FlightAction::Delay(by) })
    }

    /// Returns the time by which a message must arrive; none if delays are unbounded.
    fn deadline<N: Node>(&self, world: &World<N>, id: FlightId) -> Option<Time> {
        let bound = self.model.in_force.max_delay()?;
        let flight = find_flight(world, id)?;
        Some(self.copies.get(&flight.sent_in).copied().unwrap_or(flight.sent_at + bound))
    }
}

fn find_flight<N: Node>(world: &World<N>, id: FlightId) -> Option<&Envelope<N>> {
    world.flights().find(|flight| flight.id == id)
}

/// Picks a message in flight as the target of a fault: one that the last step has sent, or else any; none if
/// there is no message.
fn pick_flight<N: Node>(world: &World<N>, rng: &mut Rng) -> Option<FlightId> {
    let sent = world.last_step().events.iter().filter_map(|event| match event {
        WorldEvent::Departed { flight, .. } => Some(*flight),
        _ => None,
    });
    let all = || world.flights_in_order().map(|flight| flight.id).collect::<Vec<_>>();
    rng.pick(&sent.collect::<Vec<_>>()).or_else(|| rng.pick(&all()))
}

/// Picks a message that travels behind another on its link.
fn pick_queued_flight<N: Node>(world: &World<N>, rng: &mut Rng) -> Option<FlightId> {
    let moving = world.flights().filter(|flight| flight.arrives_at.is_some() && !flight.lost);
    let mut moving: Vec<_> = moving.map(|flight| ((flight.from, flight.to), flight.id)).collect();
    sort::ascending(&mut moving);
    let queued = moving.windows(2).filter(|pair| pair[0].0 == pair[1].0).map(|pair| pair[1].1);
    rng.pick(&queued.collect::<Vec<_>>())
}

/// Returns the fault that gives all links this range of latency or this loss, in thousandths. `None` leaves a
/// setting as it is.
pub(super) fn quality_fault(latency: Option<(Span, Span)>, loss: Option<u32>) -> Fault {
    Fault::Quality { from: None, to: None, latency, loss, duplication: None, reordering: None }
}
