//! Holds the runtime of protocols that users write, and converts what only such a run has for the page.

use crate::run::moment::Micros;
use serde::Serialize;
use splitbrain::addons::workshop::breaches;
use splitbrain::addons::workshop::scripted::{self, Runtime};
use splitbrain::base::sort;
use splitbrain::cluster::protocol::handler_line;
use splitbrain::cluster::{AnyNode, Monitor};
use splitbrain::node::NodeId;
use splitbrain::sim::World;
use std::cell::RefCell;
use tsify::Tsify;

thread_local! {
    static RUNTIME: RefCell<Option<Runtime>> = const { RefCell::new(None) };
}

/// Sets the runtime, which gives a run the interpreter of users' protocols, for the runs that are opened from
/// now on.
pub(super) fn set_runtime(runtime: Runtime) {
    RUNTIME.set(Some(runtime));
}

/// Returns the runtime that was set last; before that, one without an interpreter.
#[must_use]
pub fn runtime() -> Runtime {
    RUNTIME.with_borrow(Option::clone).unwrap_or_default()
}

/// Returns true once JavaScript has passed an interpreter of protocols.
pub(crate) fn has_interpreter() -> bool {
    RUNTIME.with_borrow(Option::is_some)
}

/// What a frame says of a user's protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct ProtocolFrame {
    /// The line of the handler that the last step called; null if it called none.
    pub line: Option<u32>,
    /// The first error with which a node has crashed so far, or else why a property could not be decided.
    pub failure: Option<ProtocolMistake>,
    /// The names of the fields that a node keeps on its disk. The other fields of `Shown` are in its memory.
    pub on_disk: Vec<String>,
    /// The number of messages that nodes have sent to other nodes so far.
    pub messages: u64,
    /// The time within which half of the answered requests were answered; null if none was.
    pub median: Option<Micros>,
    /// What the protocol states with `assume(…)`.
    pub assumptions: Vec<WatchedAssumption>,
    /// For each node of the protocol, by how many microseconds its clock is ahead of true time, or behind it
    /// if negative.
    pub clocks: Vec<i64>,
}

/// An assumption of a protocol, and whether the run has kept it so far.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct WatchedAssumption {
    /// Its stable name, such as `links` or `own-1`.
    pub id: String,
    /// What it says, for people.
    pub title: String,
    /// The line of its `assume`.
    pub line: u32,
    /// Its first breach up to this moment; null if there is none.
    pub breach: Option<Breach>,
}

/// An event that contradicts an assumption.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Breach {
    /// The stable name of the assumption.
    pub id: String,
    /// The number of the step.
    pub step: u64,
    /// The time of the step.
    pub at: Micros,
    /// The node that it concerns most.
    pub node: Option<NodeId>,
    /// What happened, as a clause without a full stop.
    pub why: String,
}

impl From<&breaches::Breach> for Breach {
    fn from(breaches::Breach { id, moment, node, why, .. }: &breaches::Breach) -> Breach {
        Breach { id: id.to_string(), step: moment.step, at: moment.at.0, node: *node, why: why.clone() }
    }
}

/// An error in a user's protocol.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct ProtocolMistake {
    /// The line, from 1; null if no line is to blame.
    pub line: Option<u32>,
    /// What is wrong and how to correct it.
    pub message: String,
}

impl From<scripted::ProtocolError> for ProtocolMistake {
    fn from(scripted::ProtocolError { line, message, .. }: scripted::ProtocolError) -> ProtocolMistake {
        ProtocolMistake { line, message }
    }
}

/// Returns what the page shows of a user's protocol at this moment; none if the nodes run none.
/// `monitor.claims()` is the checker that follows such a protocol.
pub(crate) fn frame(world: &World<AnyNode>, monitor: &Monitor) -> Option<ProtocolFrame> {
    let claims = monitor.claims()?;
    let on_disk = claims.program().outline().fields.iter().filter(|field| field.is_on_disk);
    // `asked` has every request that the run's client has made, with its answer if one has come.
    let answers = claims.client().asked.iter().filter_map(|(_, asked)| asked.answer.as_ref());
    let mut waits: Vec<Micros> = answers.map(|answer| answer.waited.0).collect();
    sort::ascending(&mut waits);
    let assumptions = claims.program().assumptions().list().iter().map(|assumption| WatchedAssumption {
        id: assumption.id.to_string(),
        title: assumption.title.clone(),
        line: assumption.line,
        breach: monitor.breaches().of(assumption.id).map(Breach::from),
    });
    let failure = claims.failure().or_else(|| claims.undecided().next().map(|(_, why)| why));
    Some(ProtocolFrame {
        assumptions: assumptions.collect(),
        clocks: (0..claims.program().nodes()).map(|node| world.clock_offset(NodeId(node))).collect(),
        messages: claims.messages(),
        median: waits.get(waits.len() / 2).copied(),
        line: handler_line(claims.program(), world.last_step()),
        failure: failure.cloned().map(ProtocolMistake::from),
        on_disk: on_disk.map(|field| field.name.clone()).collect(),
    })
}
