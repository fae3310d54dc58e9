//! What the adversary and the shrinker need to know of a cluster, so that they work for any kind of node.

use super::fault_model::FaultModel;
use crate::addons::workshop::breaches::Breaches;
use crate::addons::workshop::checker::ProtocolChecker;
use crate::addons::workshop::scripted::client::RETRY_TIMEOUT;
use crate::base::time::Span;
use crate::check::Verdicts;
use crate::cluster::{Act, Config, Kind, Monitor};
use crate::node::NodeId;
use crate::sim::timeline::System;
use crate::sim::{Fault, World};
use crate::swarm::rng::Rng;
use core::fmt::Debug;

/// A cluster with its checkers, in which runs can be searched and shrunk. [`own`](super::own) implements it
/// for your own nodes.
pub trait Searchable: System<Config: Debug + Eq, Act: Debug + Eq + From<Fault>> + Debug {
    /// Returns the violations found so far.
    fn verdicts(&self) -> &Verdicts;

    /// Returns the fault in an action, so that the shrinker can read or change its target; none for another
    /// action, such as a request.
    fn fault(act: &mut Self::Act) -> Option<&mut Fault>;

    /// Returns the seed in a configuration, so that the shrinker can try other seeds.
    fn seed(config: &mut Self::Config) -> &mut u64;

    /// Returns about how long a node waits before it gives up on another. The lengths of faults are drawn
    /// around it.
    fn time_scale(config: &Self::Config) -> Span;

    /// Returns the same checkers without the records that only a page needs.
    #[must_use]
    fn for_search(self) -> Self {
        self
    }

    /// Returns true if the adversary may crash this node and cut it off.
    fn may_fail(&self, _node: NodeId) -> bool {
        true
    }

    /// Returns true if `node` of this cluster is of the same kind as `other_node` of the cluster `other`. The
    /// shrinker uses it to check that a smaller run still fails at the same kind of node.
    fn are_alike(&self, _node: NodeId, _other: &Self, _other_node: NodeId) -> bool {
        true
    }

    /// Draws a request to make now; none if the cluster makes its own requests.
    fn request(&self, _world: &World<Self::Node>, _rng: &mut Rng) -> Option<Self::Act> {
        None
    }

    /// Returns true if nothing is left to check once the faults are over.
    fn is_settled(&self) -> bool {
        true
    }

    /// Returns which faults the adversary may inject.
    fn fault_model(&self) -> FaultModel {
        FaultModel::default()
    }

    /// Returns where the run has gone outside the assumptions of its fault model; none if nothing monitors
    /// them.
    fn assumption_breaches(&self) -> Option<&Breaches> {
        None
    }

    /// Returns the action that sets a node's clock `offset` microseconds ahead of true time; none if clocks
    /// cannot be set.
    fn clock_action(_node: NodeId, _offset: i64) -> Option<Self::Act> {
        None
    }
}

impl Searchable for Monitor {
    fn verdicts(&self) -> &Verdicts {
        Monitor::verdicts(self)
    }

    fn fault(act: &mut Act) -> Option<&mut Fault> {
        if let Act::Fault(fault) = act { Some(fault) } else { None }
    }

    fn seed(config: &mut Config) -> &mut u64 {
        &mut config.seed
    }

    /// Returns the client's retry timeout for a user's protocol, and the longest election timeout for Raft.
    fn time_scale(config: &Config) -> Span {
        if config.protocol.is_some() { RETRY_TIMEOUT } else { config.election_timeout.1 }
    }

    /// Turns off the records that only the page shows, so that a search runs faster.
    fn for_search(self) -> Monitor {
        self.only_checks()
    }

    /// Returns true for every node except the client of a user's protocol, which holds the requests that the
    /// checkers read.
    fn may_fail(&self, node: NodeId) -> bool {
        self.roster().kind(node) != Some(Kind::Caller)
    }

    /// Returns true if `node` here and `other_node` in `other` are of one kind, such as both servers.
    fn are_alike(&self, node: NodeId, other: &Monitor, other_node: NodeId) -> bool {
        self.roster().kind(node) == other.roster().kind(other_node)
    }

    /// Returns true if the properties of a user's protocol need no more steps to be checked. Always true for
    /// other clusters.
    fn is_settled(&self) -> bool {
        self.claims().is_none_or(ProtocolChecker::is_settled)
    }

    fn fault_model(&self) -> FaultModel {
        self.claims().map(|checker| FaultModel::of(checker.program())).unwrap_or_default()
    }

    fn assumption_breaches(&self) -> Option<&Breaches> {
        Some(self.breaches())
    }

    fn clock_action(node: NodeId, offset: i64) -> Option<Act> {
        Some(Act::SetClock { node, offset })
    }
}
