//! The run of a scenario at one moment, with the names that the scenario has given to nodes.

use super::budget::{Budget, Meter};
use super::fact::{ClusterMoment, Fact};
use super::tally::Tally;
use super::{Happened, NodeName};
use crate::addons::workshop::scripted::Program;
use crate::base::time::Time;
use crate::cluster::monitor::Monitor;
use crate::cluster::names::{self, LEADER};
use crate::cluster::nodes::AnyNode;
use crate::cluster::roster::Roster;
use crate::node::NodeId;
use crate::sim::Step;
use crate::sim::timeline::Timeline;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A run, with the names and the counts that the facts of a scenario refer to.
#[derive(Clone)]
pub(super) struct Stage {
    pub(super) timeline: Timeline<Monitor>,
    pub(super) names: BTreeMap<String, NodeId>,
    /// What has happened since the scenario's last `>` line, or since the present milestone of its goal began.
    pub(super) tally: Tally,
    /// The events of a goal so far, to which `that entry` and the like refer.
    pub(super) followed_events: Vec<Happened>,
    /// The last step that [`Stage::visit_new_steps`] has seen.
    pub(super) last_visited_step: u64,
    /// The work of the steps that have been seen.
    pub(super) meter: Meter,
}

impl Stage {
    pub(super) fn new(timeline: Timeline<Monitor>, budget: Budget) -> Stage {
        let meter = Meter::new(budget);
        Stage {
            timeline,
            names: BTreeMap::new(),
            tally: Tally::default(),
            followed_events: Vec::new(),
            last_visited_step: 0,
            meter,
        }
    }

    /// Returns the user's own protocol that the nodes run; none for a cluster of built-in nodes, such as Raft
    /// servers.
    pub(super) fn program(&self) -> Option<&Program> {
        // Only such a cluster has a checker of properties, and that checker holds the loaded program.
        self.timeline.system().claims().map(|claims| claims.program())
    }

    pub(super) fn is_step_due(&self, by: Time) -> bool {
        // The step is tried on a copy, so the run does not move.
        self.timeline.world().clone().step_until(by).is_some()
    }

    /// Passes each step since the last call to `visit`, oldest first, and counts its events, its notes and its work.
    pub(super) fn visit_new_steps(&mut self, mut visit: impl FnMut(&Step<AnyNode>)) {
        let is_interpreted = self.program().is_some();
        let selection = |event: &Happened| event.selection(&|word| self.node(word)).ok();
        let followed: Vec<_> = self.followed_events.iter().filter_map(selection).collect();
        self.timeline.visit_steps_after(self.last_visited_step, |step| {
            self.meter.count_step(step, is_interpreted);
            self.last_visited_step = step.number;
            self.tally.add(step, self.timeline.system(), &followed);
            visit(step);
        });
    }

    /// Returns true if the fact holds now. Fails if it names an unknown node, or a node of the wrong kind.
    pub(super) fn holds(&self, fact: &Fact) -> Result<bool, String> {
        self.with_cluster(|cluster| cluster.is(fact))
    }

    /// Returns true if the fact is false, but version 0.1.0 took it for true, because it accepted a client's
    /// answer to an earlier operation. This finds the `until` lines of old scenarios that now wait longer.
    pub(super) fn held_only_in_old_release(&self, fact: &Fact) -> bool {
        // An error counts as false.
        let holds = |fact| self.holds(fact) == Ok(true);
        let held_before = match fact {
            Fact::Answer { client, answer } => {
                self.with_cluster(|cluster| cluster.was_answered(client, answer))
            }
            Fact::All(facts) => facts.iter().all(|fact| holds(fact) || self.held_only_in_old_release(fact)),
            _ => false,
        };
        held_before && !holds(fact)
    }

    /// Calls `evaluate` with a `ClusterMoment`: the present state of the cluster, with the methods that evaluate and
    /// describe facts.
    pub(super) fn with_cluster<T>(&self, evaluate: impl FnOnce(ClusterMoment<'_>) -> T) -> T {
        let resolve = |word: &NodeName| self.node(word);
        let (world, monitor) = (self.timeline.world(), self.timeline.system());
        evaluate(ClusterMoment {
            world,
            monitor,
            tally: &self.tally,
            followed_events: &self.followed_events,
            resolve: &resolve,
        })
    }

    /// Returns a node's name for the reader: `S1`. `leader` becomes `the leader`, because that node can
    /// change.
    pub(super) fn display_name(&self, word: &NodeName) -> String {
        match self.node(word) {
            _ if word.0 == LEADER && self.program().is_none() => "the leader".into(),
            Ok(node) => self.timeline.system().roster().name_in_sentence(node),
            Err(_) => word.0.clone(),
        }
    }

    /// Replaces names such as `OLD` in a text by the nodes that they mean at this moment.
    pub(super) fn replace_names(&self, text: &str) -> String {
        replace_names(text, &self.names, self.timeline.system().roster())
    }

    /// Returns the node that a word means: a name from a `name` line, `leader`, or a node's own name such as
    /// `S1`. Fails if the word is unknown, or is `leader` while no server leads.
    pub(super) fn node(&self, word: &NodeName) -> Result<NodeId, String> {
        self.node_among(word, &[])
    }

    /// Like [`Stage::node`], at a place where `further_words` are valid too, so that the error can offer them.
    pub(super) fn node_among(&self, word: &NodeName, further_words: &[&str]) -> Result<NodeId, String> {
        if let Some(&named) = self.names.get(&word.0) {
            return Ok(named);
        }
        let mut words: Vec<&str> = self.names.keys().map(String::as_str).collect();
        words.extend_from_slice(further_words);
        let node = names::node(&word.0, self.timeline.system().roster(), Some(self.timeline.world()), &words);

        // Facts and `name` lines say `the leader` and `a follower`, so authors try these in actions too.
        let is_description = matches!(word.0.as_str(), "the" | "a" | "follower") && self.program().is_none();
        if node.is_err() && is_description {
            return Err(format!(
                "`{}` is not a node: write one word, such as `S1`, `leader`, or `F` after `name F a follower`",
                word.0
            ));
        }
        node
    }
}

/// Replaces names such as `OLD` in a text by the names of their nodes. A name with lower-case letters, or of
/// a single letter, is left alone, because it could be an ordinary word.
pub(super) fn replace_names(text: &str, names: &BTreeMap<String, NodeId>, roster: Roster) -> String {
    let is_name = |word: &str| word.chars().count() > 1 && !word.contains(char::is_lowercase);
    let node_name = |word: &str| names.get(word).filter(|_| is_name(word)).map(|&node| roster.name(node));
    let ends_word = |letter: char| !letter.is_alphanumeric() && letter != '_';
    // Chinese, Japanese and Thai put no space around a name, and Korean joins a particle to it. The letters
    // of these scripts have no case.
    let has_no_case =
        |letter: char| letter.is_alphabetic() && !letter.is_lowercase() && !letter.is_uppercase();
    let with_names =
        |word: &str| node_name(word).or_else(|| Some(replace_words(word, has_no_case, &node_name)));
    replace_words(text, ends_word, &with_names)
}

/// Replaces each word of a text for which `replacement` returns something.
fn replace_words(
    text: &str,
    ends_word: fn(char) -> bool,
    replacement: &dyn Fn(&str) -> Option<String>,
) -> String {
    let mut replaced = String::new();
    for part in text.split_inclusive(ends_word) {
        let word = part.trim_end_matches(ends_word);
        replaced.push_str(replacement(word).as_deref().unwrap_or(word));
        replaced.push_str(&part[word.len()..]);
    }
    replaced
}
