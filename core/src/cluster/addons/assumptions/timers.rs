//! The assumption `timers`: a timer runs out within the range that its node asked for, measured on that
//! node's clock.
//!
//! So drift does not break it. Neither does a pause, in which a timer runs out on time and the node notices
//! late.

use super::Observation;
use crate::addons::workshop::scripted::AssumptionId;
use crate::base::time::{Span, Time};
use crate::cluster::nodes::Timer;
use crate::node::{Effect, NodeId};
use crate::sim::Fault;
use alloc::vec::Vec;
use alloc::{format, vec};

/// The rate of true time, in microseconds per second.
const TRUE_RATE: u64 = 1_000_000;

#[derive(Clone, Debug)]
pub(super) struct Timers(Vec<OfNode>);

#[derive(Clone, Debug)]
struct OfNode {
    /// The rate of the node's clock, in microseconds per second.
    rate: u64,
    /// The last setting of each timer. It does not matter whether the timer still runs, because no action can
    /// move one that does not.
    windows: Vec<Window>,
}

/// The true times between which a timer may run out.
#[derive(Clone, Copy, Debug)]
struct Window {
    timer: Timer,
    earliest: Time,
    latest: Time,
}

impl Timers {
    pub(super) fn new(nodes: usize) -> Timers {
        Timers(vec![OfNode { rate: TRUE_RATE, windows: Vec::new() }; nodes])
    }

    pub(super) fn observe(&mut self, seen: &mut Observation<'_>) {
        let Some(node) = seen.step.node().filter(|_| seen.assumed.has_exact_timers()) else { return };
        let (timers, now) = (&mut self.0[node.index()], seen.step.at);
        timers.follow_rate(TRUE_RATE.saturating_add_signed(seen.world.drift(node).into()), now);
        for effect in &seen.step.effects {
            if let Effect::SetTimer { which, within } = *effect {
                timers.set(which, within, now);
            }
        }
        if let Some(fault @ (Fault::Fire { timer, .. } | Fault::Postpone { timer, .. })) = seen.fault() {
            timers.check(node, timer, matches!(fault, Fault::Fire { .. }), seen);
        }
    }
}

impl OfNode {
    fn set(&mut self, timer: Timer, (shortest, longest): (Span, Span), now: Time) {
        let end = |span| now + scaled(span, TRUE_RATE, self.rate);
        let window = Window { timer, earliest: end(shortest), latest: end(longest) };
        self.windows.retain(|other| other.timer != timer);
        self.windows.push(window);
    }

    /// Stretches what is left of each window to a new rate of the clock.
    fn follow_rate(&mut self, rate: u64, now: Time) {
        let old = core::mem::replace(&mut self.rate, rate);
        if old != rate {
            let ends = self.windows.iter_mut().flat_map(|window| [&mut window.earliest, &mut window.latest]);
            ends.filter(|end| **end > now).for_each(|end| *end = now + scaled(end.since(now), old, rate));
        }
    }

    /// Reports the timer called `name` if the action has moved it out of its window.
    fn check(&self, node: NodeId, name: &str, is_fired: bool, seen: &mut Observation<'_>) {
        let Some((timer, armed)) = seen.world.timers(node).find(|(timer, _)| timer.name() == name) else {
            return;
        };
        let Some(window) = self.windows.iter().find(|window| window.timer == timer) else { return };
        let (verb, by, how) = match is_fired {
            true => ("ran out", window.earliest.since(armed.due), "early"),
            false => ("was put off, and runs out", armed.due.since(window.latest), "late"),
        };
        if by > Span::ZERO {
            seen.report(AssumptionId::Timers, Some(node), &[], |seen| {
                format!("{}'s timer “{name}” {verb} {by} {how}", seen.name(node))
            });
        }
    }
}

fn scaled(span: Span, by: u64, out_of: u64) -> Span {
    Span((u128::from(span.0) * u128::from(by) / u128::from(out_of)).try_into().unwrap_or(u64::MAX))
}
