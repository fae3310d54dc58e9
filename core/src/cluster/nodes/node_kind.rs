//! The trait [`NodeKind`], which makes a node usable in a cluster, and the types that its methods use.

use super::phrases::{Names, Sentence};
use super::turn::Turn;
use crate::base::rules::{Rule, Rules};
use crate::check::Verdicts;
use crate::cluster::config::Config;
use crate::node::{FileOp, Node, NodeId};
use crate::protocols::raft;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use serde::Serialize;

/// A kind of node in a cluster: the number of such nodes, their configuration, and the sentences that
/// describe their steps.
pub trait NodeKind: Node {
    /// The names of such nodes.
    const NAMING: Naming;

    /// If `Config::others` has the number of such nodes: an example of the line that sets it in a story, and
    /// the meaning of that example. The line begins with the plural of the kind's name.
    const COUNT_LINE: Option<(&'static str, &'static str)> = None;

    /// The state of the checker in [`NodeKind::check`]; `()` if this kind has none.
    type Checker: Clone + Debug + Default;

    /// Returns the number of nodes of this kind in a cluster.
    fn count(config: &Config) -> u16;

    /// Returns the configuration with which the node `id` boots.
    fn config(id: NodeId, setup: &Setup<'_>) -> Self::Config;

    /// Returns the names of the rules that are off in this configuration.
    fn rules_off(_config: &Self::Config) -> Vec<&'static str> {
        Vec::new()
    }

    /// Returns a timer's name, as saved runs and scenarios write it.
    fn timer(timer: Self::Timer) -> String {
        format!("{}", Named(timer))
    }

    /// Describes a disk write in a few words.
    fn written(_write: &FileOp<Self::File, Self::Content>, _names: Names<'_>) -> String {
        "its state".into()
    }

    /// Describes in one sentence what the node did with its input. `turn` is one step of the node; `names`
    /// gives the names of nodes.
    fn describe_turn(turn: &Turn<'_, Self>, names: Names<'_>) -> Sentence;

    /// Lists the fields of the node's state that changed, with the paper's names for them.
    fn changes(_before: &Self::View, _after: &Self::View, _names: Names<'_>) -> Vec<String> {
        Vec::new()
    }

    /// Returns the requests that a user can make to such a node by name, such as `begin`. Empty for clients
    /// and coordinators, because their requests are variants of `Act`.
    fn asks() -> Vec<NamedRequest<Self::Request>> {
        Vec::new()
    }

    /// Returns the state for the page's generic drawing; none if the page has a special drawing for this
    /// kind.
    fn show(_view: &Self::View, _names: Names<'_>) -> Option<GenericView> {
        None
    }

    /// Checks the state of `node` after a step, and reports violated properties to the verdicts. `checker` is
    /// the checker's own memory, which all nodes of this kind share.
    fn check(_checker: &mut Self::Checker, _node: NodeId, _after: &Self::View, _verdicts: &mut Verdicts) {}
}

/// Displays a variant without fields by its serialised name: `take-over`.
struct Named<T>(T);

impl<T: Serialize> fmt::Display for Named<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.serialize(f)
    }
}

/// A request that a user can make to a node by name.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct NamedRequest<R> {
    /// Its name in saved runs and scenarios.
    pub name: &'static str,
    /// The label of its button.
    pub title: &'static str,
    /// The request.
    #[serde(skip)]
    pub request: R,
}

/// A node's state in a generic form, which the page can draw without knowing the kind of node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct GenericView {
    /// The node's role or activity, in a word or two.
    pub role: String,
    /// The number that colours the node, such as a term.
    pub number: u64,
    /// The fields of its state, with their values.
    pub fields: Vec<(String, String)>,
}

/// The naming scheme for the nodes of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Naming {
    /// By a letter and a number: `S1`, `S2`.
    Letter(char),
    /// By a name for each: `the coordinator`, `the standby`.
    Names(&'static [&'static str]),
    /// By a letter, the number of a group of this size, and a small letter for the place in that group:
    /// `G1a`, `G1b`.
    Groups(char, u16),
}

/// The facts about a cluster from which [`NodeKind::config`] builds a node's configuration.
pub struct Setup<'a> {
    /// The cluster's configuration.
    pub config: &'a Config,
    /// The names of the rules that are off.
    pub off: &'a [&'static str],
    /// Returns the nodes of the kind that has this naming scheme.
    pub nodes: &'a dyn Fn(Naming) -> Rc<[NodeId]>,
}

impl Setup<'_> {
    /// Returns the nodes of the kind `P`, in order.
    pub fn all<P: NodeKind>(&self) -> Rc<[NodeId]> {
        (self.nodes)(P::NAMING)
    }

    /// Returns the configuration of Raft, without leases, for the node `id` of the group `peers`.
    pub(super) fn raft(&self, id: NodeId, peers: Rc<[NodeId]>) -> raft::Config {
        let cluster = self.config;
        raft::Config {
            no_op: cluster.no_op,
            batching: cluster.batching,
            parallel_write: cluster.parallel_write,
            pipelining: cluster.pipelining,
            replication_budget: cluster.replication_budget(),
            replication_window: cluster.replication_window(),
            protects_snapshots: cluster.fixes().protects_snapshots,
            limits_resends: cluster.fixes().limits_resends,
            confirms_reads_alone: cluster.fixes().confirms_reads_alone,
            heartbeat: cluster.heartbeat,
            election_timeout: cluster.election_timeout,
            snapshot_chunk: cluster.snapshot_chunk,
            pre_vote: cluster.pre_vote,
            check_quorum: cluster.check_quorum,
            entries_per_message: cluster.entries_per_message,
            lease_check_interval: cluster.lease_look,
            rules: self.rules(),
            ..raft::Config::new(id, peers)
        }
    }

    /// Returns the set of rules of one protocol, whose type of rule is `R`, without those that `off` names.
    pub fn rules<R: Rule>(&self) -> Rules<R> {
        let off = R::ALL.iter().filter(|rule| self.off.contains(&rule.name()));
        off.fold(Rules::ALL, |rules, &rule| rules.without(rule))
    }
}

/// Returns the sentence for a routine message, which changed nothing worth describing.
pub(super) fn describe_routine(turn: &Turn<'_, impl Node>, names: Names<'_>, from: NodeId) -> Sentence {
    Sentence::quiet(format!("{} heard from {}.", names.of(turn.node), names.of(from)))
}
