//! Searches for a run in which nodes of your own violate a property of your own, and shrinks that
//! counterexample.
//!
//! Implement [`System`] beside your [`Node`], and call [`find`]. `examples/own-protocol.rs` is a whole
//! program.

use super::attack::Attack;
use super::random::FaultCategory;
use super::searchable::Searchable;
use super::shrink::Shrink;
use crate::base::time::Span;
use crate::check::{StepTime, Verdicts, Violation};
use crate::node::{Message as _, Node, NodeId};
use crate::sim::timeline::{self, SavedRun, Timeline};
use crate::sim::{Action, Cause, Fault, Found, Quality, Settings, Step, World};
use crate::swarm::rng::Rng;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use core::ops::Range;
use serde::{Deserialize, Serialize};

type Request<S> = <<S as System>::Node as Node>::Request;

/// A cluster of your own nodes with the checker of its properties. The value is what the checker remembers.
pub trait System: Clone + Debug + Default {
    /// The nodes.
    type Node: Node;

    /// About how long a node waits before it gives up on another. The lengths of faults are drawn around it.
    const TIME_SCALE: Span = Span::secs(1);

    /// Returns the configuration of each node.
    fn nodes() -> Vec<<Self::Node as Node>::Config>;

    /// Draws a request and the node that gets it; none to make no request now. It is called a few times in
    /// each `TIME_SCALE`.
    fn request(_world: &World<Self::Node>, _rng: &mut Rng) -> Option<(NodeId, Request<Self>)> {
        None
    }

    /// Checks the cluster after every step, also after those of faults and requests. [`World::last_step`] is
    /// that step. Report what is wrong with [`Verdicts::claim_broken`].
    fn check(&mut self, world: &World<Self::Node>, verdicts: &mut Verdicts);

    /// Returns the settings of the network and the disks at the start. By default no message is lost.
    fn settings(seed: u64) -> Settings {
        let quality = Quality::perfect((Span::millis(8), Span::millis(16)));
        Settings { seed, quality, disk_latency: (Span::millis(1), Span::millis(4)) }
    }
}

/// A system with its verdicts, as a [`Timeline`] runs it. Its configuration is the seed.
#[derive(Clone, Debug)]
pub struct Checked<S> {
    /// What the checker remembers.
    pub system: S,
    verdicts: Verdicts,
}

/// One thing that is done to a system.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Act<R> {
    /// A fault is injected or repaired.
    Fault(Fault),
    /// A node gets a request.
    Call(NodeId, R),
}

impl<R> From<Fault> for Act<R> {
    fn from(fault: Fault) -> Act<R> {
        Act::Fault(fault)
    }
}

/// A small run that breaks a property.
#[derive(Clone, Debug)]
pub struct Finding<S: System> {
    /// The violation with which the run ends.
    pub violation: Violation,
    /// A sentence for each action, with its time.
    pub acts: Vec<String>,
    /// The run. A [`Timeline`] replays and rewinds it, and [`SavedRun::to_json`] saves it.
    pub script: SavedRun<Checked<S>>,
}

/// Writes the actions and the violation, one in each line.
impl<S: System> fmt::Display for Finding<S> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.acts.iter().try_for_each(|act| writeln!(f, "{act}"))?;
        write!(f, "{}", self.violation)
    }
}

/// Runs a system for `lasts` under the faults of each seed. Returns the first run that breaks a property,
/// made as small as it can be.
///
/// # Panics
/// If that run does not happen again when it is replayed: a node or the checker then reads a clock, or has
/// state outside of its value.
pub fn find<S: System>(seeds: Range<u64>, lasts: Span) -> Option<Finding<S>> {
    const REPEATS: &str = "a run repeats exactly if nodes and checker depend only on their inputs";
    let (claim, script) = seeds.into_iter().find_map(|seed| {
        let mut run = Attack::<Checked<S>>::open(&seed).ok()?;
        // Runs for `lasts` under random requests and all kinds of fault, and stops at the first violation.
        run.inject(seed, lasts, &FaultCategory::ALL);
        Some((run.broken()?.name(), run.saved_run()))
    })?;
    let mut shrink = Shrink::of(&script, claim).expect(REPEATS);
    while shrink.advance() {}
    let script = shrink.saved_run();
    let mut run = Timeline::from_saved_run(script.clone()).expect(REPEATS);
    let mut acts = Vec::new();
    while run.now().step < script.saved.step && run.step(script.saved.at) {
        acts.extend(describe_act(run.world().last_step()));
    }
    Some(Finding { violation: run.system().verdicts.named(claim).expect(REPEATS).clone(), acts, script })
}

/// Describes the fault or request that caused a step, after its time; none if the step had another cause.
fn describe_act<N: Node>(step: &Step<N>) -> Option<String> {
    // For a fault on a message, `found` is that message, and `fate.done()` says in words what was done to it.
    let text = match (&step.cause, &step.found) {
        (
            Cause::Action(Action::Fault(Fault::Flight { fate, .. })),
            Some(Found::Message { from, to, body }),
        ) => {
            format!("“{}” from {from} to {to} was {}", body.kind().name, fate.done())
        }
        (Cause::Action(Action::Fault(fault)), _) => fault.describe(&|node| format!("{node}")),
        (Cause::Action(Action::Call(node, request)), _) => format!("{node} was asked: {request:?}"),
        _ => return None,
    };
    Some(format!("{}  {text}", step.at))
}

impl<S: System> timeline::System for Checked<S> {
    type Node = S::Node;
    type Config = u64;
    type Act = Act<Request<S>>;
    type Mark = ();

    /// Creates the system's nodes at time zero with this seed, and a checker that has seen nothing. It never
    /// fails.
    fn open(&seed: &u64) -> Result<(Self, World<S::Node>), String> {
        Ok((
            Checked { system: S::default(), verdicts: Verdicts::new() },
            World::new(S::nodes(), S::settings(seed)),
        ))
    }

    /// Runs the system's `check` on the step that the world has just taken.
    fn observe(&mut self, world: &World<S::Node>, _: &mut Vec<()>) {
        // Violations that the check reports get this step and time.
        self.verdicts.begin_step(StepTime { step: world.steps(), at: world.now() });
        self.system.check(world, &mut self.verdicts);
    }

    /// Converts a fault or a request into the one action that does it to the world.
    fn translate(&self, act: &Self::Act, _: &World<S::Node>) -> Result<Vec<Action<S::Node>>, String> {
        Ok(match act.clone() {
            Act::Fault(fault) => [fault.into()].into(),
            Act::Call(node, request) => [Action::Call(node, request)].into(),
        })
    }
}

impl<S: System> Searchable for Checked<S> {
    fn verdicts(&self) -> &Verdicts {
        &self.verdicts
    }

    /// Returns the fault in an action, so that a search can change its target; none for a request.
    fn fault(act: &mut Self::Act) -> Option<&mut Fault> {
        if let Act::Fault(fault) = act { Some(fault) } else { None }
    }

    /// Returns the seed in the configuration, which here is the whole configuration.
    fn seed(seed: &mut u64) -> &mut u64 {
        seed
    }

    /// Returns the system's `TIME_SCALE`, around which the lengths of faults are drawn.
    fn time_scale(_: &u64) -> Span {
        S::TIME_SCALE
    }

    /// Lets the system draw a request, and wraps it as an action; none if the system makes no request now.
    fn request(&self, world: &World<S::Node>, rng: &mut Rng) -> Option<Self::Act> {
        S::request(world, rng).map(|(node, request)| Act::Call(node, request))
    }
}
