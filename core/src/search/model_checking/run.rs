//! Model checking of the playground's cluster from one moment of a run, with the run's own checkers.

use super::checker_state::Checker;
use super::event::{Event, Limits};
use super::protocol::{Invariants, limits_within_assumptions};
use super::replay::{freeze, replay};
use super::{ModelChecker, NodeBehavior, Progress};
use crate::base::fingerprint::Fingerprint;
use crate::check::{Property, Verdicts, Violation, raft, service};
use crate::cluster::monitor::views;
use crate::cluster::nodes::KindCheckers;
use crate::cluster::{AnyNode, Config, Kind, Monitor};
use crate::node::NodeId;
use crate::protocols::kv;
use crate::protocols::kv::server::{Host, Reads};
use crate::sim::timeline::{SavedRun, Timeline};
use crate::sim::{Change, Status};
use alloc::boxed::Box;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

/// A search through all orders of events from a moment of a run.
pub struct Search {
    /// The run at that moment, while nothing happens by itself.
    run: Timeline<Monitor>,
    explorer: ModelChecker<AnyNode, Checkers>,
}

/// A way to a violation.
pub struct Counterexample {
    /// The property that it breaks, and why.
    pub violation: Violation,
    /// The events that lead to it.
    pub events: Vec<Event<AnyNode>>,
    /// A run in which exactly these events happen. It ends at the violation.
    pub script: SavedRun<Monitor>,
}

impl Search {
    /// Begins a search at the run's present moment. Fails if the cluster uses pre-votes, leases or a user's
    /// own Raft, if no node takes part, or if crashes are allowed and a disk lies about its writes.
    ///
    /// Servers, clients, the nodes of two-phase commit and those of a user's protocol take part.
    /// A protocol's assumptions are kept; if they are about time, this fails. Nothing happens to paused nodes
    /// and to those of MapReduce.
    pub fn open(mut run: Timeline<Monitor>, limits: Limits) -> Result<Search, String> {
        check_config(run.config())?;
        let limits = limits_within_assumptions(run.system(), limits)?;
        // Holds all messages and lets pending writes finish, so that nothing happens unless the search
        // chooses it.
        freeze(&mut run)?;
        let (world, roster) = (run.world(), run.system().roster());
        // Says what can happen to a node in the search.
        let part = |node: NodeId| match roster.kind(node) {
            _ if world.status(node) == Status::Paused => NodeBehavior::Still,
            // `Manager` and `Participant` are the nodes of two-phase commit, and `Scripted` those of a user's
            // protocol.
            Some(Kind::Server | Kind::Manager | Kind::Participant | Kind::Scripted) => NodeBehavior::MayCrash,
            Some(Kind::Client | Kind::Caller) => NodeBehavior::Runs,
            _ => NodeBehavior::Still,
        };
        if world.ids().all(|node| part(node) == NodeBehavior::Still) {
            return Err("no node of this cluster takes part: there must be servers or participants".into());
        }
        // True if the node's disk reports writes as durable that a crash would lose.
        let lies = |node: &NodeId| world.disk(*node).is_some_and(|disk| disk.is_lying());
        if limits.crashes != Some(0)
            && let Some(node) = world.ids().find(lies)
        {
            return Err(format!(
                "the disk of {} lies: make it honest, or search without crashes",
                roster.name(node)
            ));
        }
        let explorer = ModelChecker::new(world, limits, Checkers::from_run(&run), part);
        Ok(Search { run, explorer })
    }

    /// Explores the successors of at most `states` more states. Returns true when the search is over.
    pub fn advance(&mut self, states: u32) -> bool {
        self.explorer.advance(states)
    }

    /// Returns how far the search has come.
    pub fn progress(&self) -> Progress {
        self.explorer.progress()
    }

    /// Returns the memory that the states take, in bytes.
    pub fn bytes(&self) -> u64 {
        self.explorer.bytes()
    }

    /// Returns the violation that was found, with a run that leads to it; none if nothing was found so far.
    /// Fails if a replay of the events does not break the property.
    pub fn found(&self) -> Result<Option<Counterexample>, String> {
        let Some((violation, events)) = self.explorer.found() else { return Ok(None) };
        let mut run = self.run.clone();
        replay(&mut run, &events)?;
        let violation = run.system().verdicts().named(violation.name()).cloned();
        let violation = violation
            .ok_or("the counterexample violates no property when it is replayed: it may depend on a clock")?;
        Ok(Some(Counterexample { violation, events, script: run.saved_run() }))
    }
}

/// Returns an error for a configuration that the search cannot check, such as one in which servers depend on
/// their clocks.
fn check_config(config: &Config) -> Result<(), String> {
    if config.pre_vote || config.reads == Reads::Lease {
        return Err("with pre-votes or leases, servers depend on their clocks, and model checking has no clocks: set up a cluster without them"
            .into());
    }
    if config.program.is_some() {
        return Err(
            "this searches clusters of our own servers only: a program can hide a part of its state".into()
        );
    }
    Ok(())
}

#[derive(Clone)]
enum Checkers {
    /// The checkers of the built-in protocols.
    Ours(Box<Safety>),
    Protocol(Box<Invariants>),
}

impl Checkers {
    /// Copies the checkers that the search needs from the run: the properties if it runs a user's protocol,
    /// else our safety checkers.
    fn from_run(run: &Timeline<Monitor>) -> Checkers {
        match run.system().claims() {
            Some(checker) => Checkers::Protocol(Box::new(Invariants::new(checker, run))),
            None => Checkers::Ours(Box::new(Safety::from_run(run))),
        }
    }
}

impl Checker<AnyNode> for Checkers {
    fn observe(&mut self, change: &Change<AnyNode>) -> Option<Violation> {
        match self {
            Checkers::Ours(safety) => safety.observe(change),
            Checkers::Protocol(invariants) => invariants.observe(change),
        }
    }

    fn halted(&self, node: NodeId, why: &str) -> Option<Violation> {
        if let Checkers::Protocol(invariants) = self { invariants.halted(node, why) } else { None }
    }

    fn is_outside_assumptions(&self) -> bool {
        matches!(self, Checkers::Protocol(invariants) if invariants.is_outside_assumptions)
    }

    fn memory(&self) -> u64 {
        match self {
            Checkers::Ours(safety) => safety.memory(),
            Checkers::Protocol(invariants) => invariants.memory(),
        }
    }
}

/// The checkers that need only the views of one node before and after an event: Raft's five properties
/// (Figure 3) and what goes with them, those of the key/value service, and those of two-phase commit.
#[derive(Clone)]
struct Safety {
    raft: raft::Checker<kv::Command>,
    /// None if a tester executes the commands.
    service: Option<service::Checker>,
    /// The checkers of other protocols, such as two-phase commit.
    checks: KindCheckers,
    /// The properties that the run had broken before the search.
    broken: Rc<[Property]>,
}

impl Safety {
    /// Copies the run's safety checkers, and notes which properties are already broken.
    fn from_run(run: &Timeline<Monitor>) -> Safety {
        let monitor = Monitor::complete(run);
        let (raft, service, checks) = monitor.checkers();
        // The service's checker applies only if the key/value service executes the commands, and not a
        // tester.
        let service = Some(service).filter(|_| run.config().host == Host::Service);
        let violations = run.system().verdicts().violations().iter();
        let broken = violations.map(|violation| violation.property).collect();
        Safety { raft: raft.clone(), service: service.cloned(), checks: checks.clone(), broken }
    }

    /// Shows a node's change to the checkers, and returns a violation of a property that was not broken
    /// before the search.
    fn observe(&mut self, change: &Change<AnyNode>) -> Option<Violation> {
        let mut verdicts = Verdicts::new();
        self.checks.observe(change, &mut verdicts);
        if let Some((before, after)) = views::<kv::Server>(change) {
            let rafts = (before.map(|view| &view.raft), after.map(|view| &view.raft));
            self.raft.observe(change.node, rafts.0, rafts.1, &mut verdicts);
            if let Some(service) = &mut self.service {
                service.observe_server(change.node, before, after, self.raft.applied_log(), &mut verdicts);
            }
        } else if let (Some((before, after)), Some(service)) = (views::<kv::Clerk>(change), &mut self.service)
        {
            service.observe_clerk(change.node, before, after, &mut verdicts);
        }
        let found = verdicts.violations().iter().find(|found| !self.broken.contains(&found.property));
        found.map(|found| (**found).clone())
    }

    /// Returns a hash of everything that the checkers remember, so that the search can tell their states
    /// apart.
    fn memory(&self) -> u64 {
        let mut memory = Fingerprint::default();
        memory.word(self.raft.memory());
        memory.word(self.service.as_ref().map_or(0, service::Checker::memory));
        // The other protocols' checkers are hashed through their debug text.
        memory.bytes(format!("{:?}", self.checks).as_bytes());
        memory.value()
    }
}
