//! Model checking of a user's protocol: its invariants, within its assumptions.

use super::event::Limits;
use crate::addons::workshop::checker::ProtocolChecker;
use crate::addons::workshop::scripted::AssumptionId;
use crate::base::fingerprint::fingerprint;
use crate::base::time::Time;
use crate::check::{Verdicts, Violation};
use crate::cluster::nodes::View;
use crate::cluster::{AnyNode, Monitor};
use crate::node::NodeId;
use crate::sim::timeline::Timeline;
use crate::sim::{Change, Status};
use alloc::format;
use alloc::string::String;

/// Returns the limits without the losses that a protocol excludes. Fails if the search could not keep one of
/// its assumptions.
pub(super) fn limits_within_assumptions(monitor: &Monitor, limits: Limits) -> Result<Limits, String> {
    let Some(checker) = monitor.claims() else { return Ok(limits) };
    let assumed = checker.program().assumptions();
    if let Some(timed) = assumed.get(AssumptionId::Delay).or(assumed.get(AssumptionId::Timers)) {
        let title = &timed.title;
        return Err(format!(
            "model checking has no clocks, so it cannot keep the assumption “{title}”: use a random search"
        ));
    }
    if !checker.predicates_hold() {
        return Err(
            "a condition that the protocol assumes is false at this moment: go back to before that".into()
        );
    }
    Ok(if assumed.allows_loss() { limits } else { Limits { losses: Some(0), ..limits } })
}

/// The checker of a protocol's `always` properties.
#[derive(Clone)]
pub(super) struct Invariants {
    checker: ProtocolChecker,
    verdicts_before: Verdicts,
    /// The set of the nodes that are down: bit `n` stands for node `n`.
    down: u32,
    pub(super) is_outside_assumptions: bool,
}

impl Invariants {
    pub(super) fn new(checker: &ProtocolChecker, run: &Timeline<Monitor>) -> Invariants {
        let down = run.world().ids().filter(|&node| run.world().status(node) == Status::Down);
        Invariants {
            checker: checker.clone(),
            verdicts_before: run.system().verdicts().clone(),
            down: down.fold(0, |set, node| set | 1 << node.0),
            is_outside_assumptions: false,
        }
    }

    pub(super) fn observe(&mut self, change: &Change<AnyNode>) -> Option<Violation> {
        let node = change.node;
        match change.views() {
            (before, Some(View::Scripted(view))) => {
                self.checker.observe_node(node, &view.state);
                self.checker.observe_status(node, true);
                self.down &= !(1 << node.0);
                self.is_outside_assumptions =
                    before.is_none() && !view.program.assumptions().allows_restarts();
            }
            // The time matters only to `eventually` properties, which this search does not check.
            (_, Some(View::Caller(view))) => self.checker.observe_client(view, Time::ZERO),
            // In this search writes are durable at once.
            (Some(View::Scripted(view)), None) => {
                self.checker.observe_node(node, &view.program.after_crash(&view.state));
                self.checker.observe_status(node, false);
                self.down |= 1 << node.0;
                let most = view.program.assumptions().max_crashes();
                self.is_outside_assumptions = most.is_some_and(|most| self.down.count_ones() > most.into());
            }
            _ => {}
        }
        let violation =
            new_violation(&self.verdicts_before, |verdicts| self.checker.check_invariants(verdicts));
        self.is_outside_assumptions |= !self.checker.predicates_hold();
        violation
    }

    pub(super) fn halted(&self, node: NodeId, why: &str) -> Option<Violation> {
        new_violation(&self.verdicts_before, |verdicts| self.checker.report_crash(node, why, verdicts))
    }

    pub(super) fn memory(&self) -> u64 {
        fingerprint(&(self.checker.states(), self.checker.client(), self.down))
    }
}

/// Runs `check` on a copy of `verdicts_before`, and returns the first violation that it adds.
fn new_violation(verdicts_before: &Verdicts, check: impl FnOnce(&mut Verdicts)) -> Option<Violation> {
    let mut verdicts = verdicts_before.clone();
    check(&mut verdicts);
    verdicts.violations().get(verdicts_before.violations().len()).map(|found| (**found).clone())
}
