//! What a protocol declares about its cluster and its assumptions, and the conditions that it states.

use super::assumptions::Assumptions;
use super::interpreter::Verdict;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// What a protocol declares beyond its [`Outline`](super::interpreter::Outline).
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Declarations {
    /// What it states with `assume(…)`.
    pub assumptions: Assumptions,
    /// True if it may call `now()`.
    pub reads_clock: bool,
    /// The nodes that it states with `cluster(…)`; empty without that call.
    pub cluster: Vec<DeclaredNode>,
    /// For each handler, the set of the nodes that have it: bit `n` stands for node `n`. All nodes have a
    /// handler that is left out.
    pub handler_nodes: Vec<u32>,
    /// The indexes of the planned requests that are sent only once, in ascending order.
    pub sent_once: Vec<u16>,
}

impl Declarations {
    /// Returns true if `node` has the handler with this index.
    pub fn has_handler(&self, node: u16, handler: usize) -> bool {
        self.handler_nodes.get(handler).is_none_or(|set| set.unbounded_shr(node.into()) & 1 == 1)
    }
}

/// A node that a protocol states with `cluster(…)`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct DeclaredNode {
    /// Its name.
    pub name: String,
    /// Its role; none if the cluster has no roles.
    pub role: Option<String>,
}

impl DeclaredNode {
    /// Creates a node with this name and role.
    pub fn new(name: String, role: Option<String>) -> DeclaredNode {
        DeclaredNode { name, role }
    }
}

/// A function of a protocol that looks at the whole cluster and returns true or false.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub enum Condition {
    /// The property with this index.
    Property(u8),
    /// The predicate of `assume(…)` with this index.
    Predicate(u8),
}

/// What a condition may read beside fields and requests.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Environment {
    /// True time, in milliseconds.
    pub now: u64,
    /// The clock of each node, in milliseconds. A node that is left out has true time.
    pub clocks: Vec<u64>,
    /// The set of the nodes that are down: bit `n` stands for node `n`.
    pub down: u32,
}

/// The result of one condition.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Evaluation {
    /// Whether it holds, and the fields that it read.
    pub verdict: Verdict,
    /// True if it called `now()`.
    pub read_clock: bool,
    /// True if it called `isUp(…)`.
    pub read_is_up: bool,
    /// True if `linearizable(…)` ran out of steps. The verdict then has an error that says so.
    pub is_undecided: bool,
}

/// Creates the evaluation of a condition that read only fields and requests.
impl From<Verdict> for Evaluation {
    fn from(verdict: Verdict) -> Evaluation {
        Evaluation { verdict, read_clock: false, read_is_up: false, is_undecided: false }
    }
}
