//! The assumptions `drift` and `offset`.

use super::Observation;
use crate::addons::workshop::scripted::AssumptionId;
use crate::base::time::Span;
use crate::node::NodeId;
use crate::sim::{Action, Cause, Fault, Found};
use alloc::vec::Vec;
use alloc::{format, vec};

#[derive(Clone, Debug)]
pub(super) struct Clocks {
    /// For each node of the protocol, true once it has taken a step, in which it may have read its clock.
    has_started: Vec<bool>,
    /// False as long as every clock is sure to show true time.
    may_differ: bool,
    are_too_far_apart: bool,
}

impl Clocks {
    pub(super) fn new(nodes: u16) -> Clocks {
        Clocks { has_started: vec![false; nodes.into()], may_differ: false, are_too_far_apart: false }
    }

    pub(super) fn observe(&mut self, seen: &mut Observation<'_>) {
        if let Some(&Fault::Drift { node, ppm }) = seen.fault() {
            self.may_differ = true;
            check_rate(node, ppm, seen);
        }
        if let Some(node) = seen.step.node()
            && let Some(has_started) = self.has_started.get_mut(node.index())
        {
            *has_started |= !seen.is_action();
            if matches!(seen.step.cause, Cause::Action(Action::SetClock(..))) {
                self.may_differ = true;
                // A jump spoils every duration that is measured across it, as an unbounded rate would. A
                // lease that is safe under bounded drift, whatever the offsets are, is not safe under jumps.
                if *has_started && seen.step.found != Some(Found::Already) {
                    seen.report(AssumptionId::Drift, Some(node), &[], |seen| {
                        format!("{}'s clock jumped after the node had started", seen.name(node))
                    });
                }
            }
        }
        if let Some(bound) = seen.assumed.max_offset().filter(|_| self.may_differ) {
            self.check_offset(bound, seen);
        }
    }

    /// Compares the clocks in every step, because drift moves them apart without an action.
    fn check_offset(&mut self, bound: Span, seen: &mut Observation<'_>) {
        let nodes = seen.world.ids().take(self.has_started.len());
        let mut clocks = nodes.map(|node| (seen.world.clock(node), node));
        let Some(first) = clocks.next() else { return };
        let ((earliest, behind), (latest, ahead)) =
            clocks.fold((first, first), |(least, most), clock| (least.min(clock), most.max(clock)));
        let difference = latest.since(earliest);
        let were_too_far_apart = core::mem::replace(&mut self.are_too_far_apart, difference > bound);
        if self.are_too_far_apart && !were_too_far_apart {
            seen.report(AssumptionId::Offset, Some(ahead), &[], |seen| {
                let (ahead, behind) = (seen.name(ahead), seen.name(behind));
                format!("{ahead}'s clock is {difference} ahead of {behind}'s, which is more than {bound}")
            });
        }
    }
}

fn check_rate(node: NodeId, ppm: i32, seen: &mut Observation<'_>) {
    let error = ppm.unsigned_abs();
    if seen.assumed.max_drift_ppm().is_some_and(|bound| error > bound) {
        seen.report(AssumptionId::Drift, Some(node), &[], |seen| {
            let percent = format!("{}.{:04}", error / 10_000, error % 10_000);
            let percent = percent.trim_end_matches('0').trim_end_matches('.');
            format!("{}'s clock runs {percent}% {}", seen.name(node), if ppm > 0 { "fast" } else { "slow" })
        });
    }
}
