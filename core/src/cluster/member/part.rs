//! What the lab needs to know of a kind of node besides its protocol.

use super::turn::Turn;
use super::words::{Names, Sentence, Topic};
use crate::base::rules::{Rule, Rules};
use crate::check::Verdicts;
use crate::cluster::config::Config;
use crate::node::{FileOp, Node, NodeId};
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use serde::Serialize;

/// A kind of node: how many a cluster has, what they are told at boot, and the words for what they do.
pub trait Part: Node {
    /// The names of such nodes.
    const CALLED: Called;

    /// What the checker of this kind remembers; `()` if there is none here.
    type Judge: Clone + Debug + Default;

    /// How many nodes of this kind a cluster has.
    fn count(config: &Config) -> u16;

    /// What the node with this number is told at boot.
    fn config(id: NodeId, setup: &Setup<'_>) -> Self::Config;

    /// The names of the rules that a node with this configuration does not keep.
    fn rules_off(_config: &Self::Config) -> Vec<&'static str> {
        Vec::new()
    }

    /// A timer's name.
    fn timer(timer: Self::Timer) -> String {
        format!("{}", Named(timer))
    }

    /// A disk write in a few words.
    fn written(_write: &FileOp<Self::File, Self::Content>, _names: Names<'_>) -> String {
        "its state".into()
    }

    /// What the node did with its input, in one sentence.
    fn tell(turn: &Turn<'_, Self>, names: Names<'_>) -> Sentence;

    /// What changed in the node's state, field by field, in the paper's names.
    fn changes(_before: &Self::View, _after: &Self::View, _names: Names<'_>) -> Vec<String> {
        Vec::new()
    }

    /// What a person can ask of such a node. Clients and coordinators have acts of their own.
    fn asks() -> Vec<Ask<Self::Request>> {
        Vec::new()
    }

    /// The state, for a page that has no drawing for this kind; none if the page has one.
    fn show(_view: &Self::View, _names: Names<'_>) -> Option<Shown> {
        None
    }

    /// Judges a change of a node's state.
    fn judge(_seen: &mut Self::Judge, _node: NodeId, _after: &Self::View, _verdicts: &mut Verdicts) {}
}

/// Writes a variant without fields by its name in scripts: `take-over`.
struct Named<T>(T);

impl<T: Serialize> fmt::Display for Named<T> {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.0.serialize(f)
    }
}

/// Something that a person can ask of a node.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
pub struct Ask<R> {
    /// Its name in scripts and scenarios.
    pub name: &'static str,
    /// Its name on a button.
    pub title: &'static str,
    /// The request.
    #[serde(skip)]
    pub request: R,
}

/// A node's state, as a page shows it that knows nothing else of this kind of node.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
pub struct Shown {
    /// What the node does, in a word or two.
    pub role: String,
    /// The number that colours the node, such as a term.
    pub number: u64,
    /// The fields of its state, with their values.
    pub fields: Vec<(String, String)>,
}

/// How people call the nodes of one kind.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Called {
    /// By a letter and a number: `S1`, `S2`.
    Letter(char),
    /// By a name for each: `the coordinator`, `the standby`.
    Names(&'static [&'static str]),
}

/// What configurations of nodes are made of.
pub struct Setup<'a> {
    /// The cluster's configuration.
    pub config: &'a Config,
    /// The names of the rules that are off.
    pub off: &'a [&'static str],
    /// The nodes of a kind, by the names that they have.
    pub nodes: &'a dyn Fn(Called) -> Rc<[NodeId]>,
}

impl Setup<'_> {
    /// The nodes of a kind, in order.
    pub fn all<P: Part>(&self) -> Rc<[NodeId]> {
        (self.nodes)(P::CALLED)
    }

    /// The rules of a protocol that are kept.
    pub fn rules<R: Rule>(&self) -> Rules<R> {
        let off = R::ALL.iter().filter(|rule| self.off.contains(&rule.name()));
        off.fold(Rules::ALL, |rules, &rule| rules.without(rule))
    }
}

/// The sentence for a routine message, which changed nothing worth describing.
pub(super) fn heard(turn: &Turn<'_, impl Node>, names: Names<'_>, from: NodeId) -> Sentence {
    Sentence::plain(Topic::Quiet, format!("{} heard from {}.", names.of(turn.node), names.of(from)))
}
