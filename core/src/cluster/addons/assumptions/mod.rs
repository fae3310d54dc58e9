//! Watches a run for breaches of its protocol's assumptions.
//!
//! Like a checker, the monitor reads steps and the world, and changes neither. It does not know who caused a
//! step, so a search, a story and a user are judged alike. Its state grows with the nodes and the messages in
//! flight, and not with the run.

mod messages;
mod deadlines;
mod nodes;
mod timers;
mod clocks;

use crate::addons::workshop::breaches::{Breach, Breaches};
use crate::addons::workshop::checker::ProtocolChecker;
use crate::addons::workshop::scripted::{AssumptionId, Assumptions, Program};
use crate::check::StepTime;
use crate::cluster::config::Config;
use crate::cluster::nodes::AnyNode;
use crate::cluster::roster::Roster;
use crate::node::NodeId;
use crate::sim::{Action, Cause, Fault, FlightId, Step, World};
use alloc::string::String;
use clocks::Clocks;
use messages::Messages;
use nodes::Nodes;
use timers::Timers;

/// The monitor of one run.
#[derive(Clone, Debug)]
pub(in crate::cluster) struct AssumptionMonitor {
    pub(in crate::cluster) breaches: Breaches,
    program: Program,
    messages: Messages,
    nodes: Nodes,
    timers: Timers,
    clocks: Clocks,
}

impl AssumptionMonitor {
    /// Creates the monitor for a run that has taken no step.
    pub(in crate::cluster) fn new(config: &Config, program: Program) -> AssumptionMonitor {
        let nodes = usize::from(config.roster().len());
        AssumptionMonitor {
            breaches: Breaches::new(),
            messages: Messages::new(program.assumptions(), nodes),
            nodes: Nodes::new(config, nodes),
            timers: Timers::new(nodes),
            clocks: Clocks::new(program.nodes()),
            program,
        }
    }

    /// Records the breaches of the world's last step.
    pub(in crate::cluster) fn observe(
        &mut self,
        world: &World<AnyNode>,
        roster: Roster,
        claims: &ProtocolChecker,
    ) {
        let (step, assumed) = (&**world.last_step(), self.program.assumptions());
        let seen = &mut Observation { world, step, roster, assumed, breaches: &mut self.breaches };
        self.messages.observe(seen);
        self.nodes.observe(seen);
        self.timers.observe(seen);
        self.clocks.observe(seen);
        for (id, why) in claims.new_breaches() {
            seen.report(id, step.node(), &[], |_| why);
        }
    }
}

/// One step, as the parts of the monitor see it.
struct Observation<'a> {
    /// The world after the step.
    world: &'a World<AnyNode>,
    step: &'a Step<AnyNode>,
    roster: Roster,
    assumed: &'a Assumptions,
    breaches: &'a mut Breaches,
}

impl<'a> Observation<'a> {
    fn is_action(&self) -> bool {
        matches!(self.step.cause, Cause::Action(_))
    }

    fn fault(&self) -> Option<&'a Fault> {
        if let Cause::Action(Action::Fault(fault)) = &self.step.cause { Some(fault) } else { None }
    }

    fn name(&self, node: NodeId) -> String {
        self.roster.name_in_sentence(node)
    }

    /// Records a breach, if the protocol makes this assumption.
    fn report(
        &mut self,
        id: AssumptionId,
        node: Option<NodeId>,
        flights: &[FlightId],
        why: impl FnOnce(&Self) -> String,
    ) {
        if self.assumed.has(id) {
            let moment = StepTime { step: self.step.number, at: self.step.at };
            let (flights, why) = (flights.iter().map(|flight| flight.0).collect(), why(self));
            self.breaches.record(Breach { id, moment, node, flights, why });
        }
    }
}
