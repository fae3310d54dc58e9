//! Draws the offsets and the drift of clocks. Half of the draws are at the assumed bound, because a margin
//! that is too small fails there first.

use super::adversary::{Adversary, Injection};
use crate::base::time::Span;
use crate::node::{Node, NodeId};
use crate::search::fault_model::FaultKind;
use crate::sim::{Fault, MAX_CLOCK_OFFSET, World};

const MILLION: i64 = 1_000_000;

/// The errors of a clock's rate where no bound is assumed, in parts per million.
const UNBOUNDED_DRIFTS: [u32; 5] = [10_000, 100_000, 250_000, 500_000, 1_000_000];

/// The world runs no clock at less than half speed.
const MIN_DRIFT: i32 = -500_000;

/// Clocks round to microseconds at each change of their rate, so drift stops this many short of the bound on
/// offset.
const ROUNDING: i64 = 10;

impl Adversary {
    /// Draws by how many microseconds a clock is set ahead of true time. None is set back, because no clock
    /// shows a time before zero.
    pub(super) fn offset(&mut self) -> i64 {
        let offset = match (self.model.in_force.max_offset(), self.model.stated.max_offset()) {
            (Some(bound), _) if self.rng.happens(500) => bound,
            (Some(bound), _) => self.rng.within(Span::ZERO, bound),
            (None, Some(dropped)) => {
                self.rng.within(dropped, Span(dropped.0 * 3)) + self.rng.span(&self.spans)
            }
            (None, None) => self.rng.span(&self.spans),
        };
        (offset.min(MAX_CLOCK_OFFSET).0 / 1_000 * 1_000).cast_signed()
    }

    /// Makes a node's clock run fast or slow: for good, or until it is as far from another clock as is
    /// allowed.
    pub(super) fn drift<N: Node>(&mut self, world: &World<N>, node: NodeId) -> Option<Injection> {
        let error = match self.model.in_force.max_drift_ppm() {
            Some(bound) if self.rng.happens(500) => bound,
            Some(bound) => (bound * self.rng.between(1, 9)).div_ceil(10),
            None => self.rng.pick(&UNBOUNDED_DRIFTS)?,
        };
        let ppm =
            if self.rng.happens(500) { error.cast_signed() } else { (-error.cast_signed()).max(MIN_DRIFT) };
        let injection = Injection::once(FaultKind::Drift, Fault::Drift { node, ppm });
        let Some(bound) = self.model.in_force.max_offset() else { return Some(injection) };
        let others = self.targets.iter().filter(|&&other| other != node);
        let offsets = others.flat_map(|&other| [world.clock_offset(other), self.final_offset(world, other)]);
        let lead =
            offsets.map(|offset| (world.clock_offset(node) - offset) * i64::from(ppm.signum())).max()?;
        let room = bound.0.cast_signed() - lead - ROUNDING;
        let lasts = Some(Span((room * MILLION / i64::from(ppm.abs())).try_into().ok()?));
        (world.drift(node) == 0)
            .then(|| Injection { lasts, ..injection.until(Fault::Drift { node, ppm: 0 }) })
    }

    /// Returns the offset that a node's clock will have when its present drift ends.
    fn final_offset<N: Node>(&self, world: &World<N>, node: NodeId) -> i64 {
        let end = self.repairs.iter().find(|(_, repair)| *repair == Fault::Drift { node, ppm: 0 });
        let left = end.map_or(0, |(at, _)| at.since(world.now()).0.cast_signed());
        world.clock_offset(node) + left * i64::from(world.drift(node)) / MILLION
    }
}
