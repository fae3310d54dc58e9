//! Sentences about steps, and the people's names in them.

use crate::node::{Message, NodeId};
use alloc::format;
use alloc::string::{String, ToString};
use serde::Serialize;

/// What a step is about.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum Topic {
    /// Who leads.
    Election,
    /// Log entries and what is committed.
    Replication,
    /// Clients and their operations.
    Client,
    /// Jobs and tasks.
    Mapreduce,
    /// Writes that became durable.
    Disk,
    /// Something that was done to the cluster.
    Fault,
    /// Heartbeats and other routine.
    Quiet,
}

impl Topic {
    /// Every topic.
    pub const ALL: [Topic; 7] = [
        Topic::Election,
        Topic::Replication,
        Topic::Client,
        Topic::Mapreduce,
        Topic::Disk,
        Topic::Fault,
        Topic::Quiet,
    ];

    /// Its name in a scenario.
    pub const fn name(self) -> &'static str {
        match self {
            Topic::Election => "election",
            Topic::Replication => "replication",
            Topic::Client => "client",
            Topic::Mapreduce => "mapreduce",
            Topic::Disk => "disk",
            Topic::Fault => "fault",
            Topic::Quiet => "quiet",
        }
    }

    /// What its steps have in common.
    pub const fn about(self) -> &'static str {
        match self {
            Topic::Election => "who leads",
            Topic::Replication => "log entries, and what is committed",
            Topic::Client => "clients and their operations",
            Topic::Mapreduce => "jobs and tasks",
            Topic::Disk => "writes that became durable",
            Topic::Fault => "what was done to the cluster",
            Topic::Quiet => "heartbeats and other routine",
        }
    }
}

/// A sentence about a step, with its topic and the section of the paper that has the rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// The words.
    pub text: String,
    /// The topic.
    pub topic: Topic,
    /// The section; none where no rule of a paper is involved.
    pub section: Option<&'static str>,
}

impl Sentence {
    /// A sentence about a rule of a paper.
    pub fn new(topic: Topic, section: &'static str, text: String) -> Sentence {
        Sentence { text, topic, section: Some(section) }
    }

    /// A sentence about no rule of a paper.
    pub fn plain(topic: Topic, text: String) -> Sentence {
        Sentence { text, topic, section: None }
    }
}

/// The names of the nodes, as they stand within a sentence: `S1`, `the store`.
#[derive(Clone, Copy)]
pub struct Names<'a>(pub &'a dyn Fn(NodeId) -> String);

impl Names<'_> {
    /// The name of one node.
    pub fn of(self, node: NodeId) -> String {
        (self.0)(node)
    }

    /// The name of a node, or `none`.
    pub fn maybe(self, node: Option<NodeId>) -> String {
        node.map_or_else(|| "none".into(), |node| self.of(node))
    }
}

/// A message in words.
pub trait Phrase: Message {
    /// The message as a noun phrase: `a vote request`.
    fn phrase(&self) -> String {
        one(self)
    }

    /// The message in one line, with its fields.
    fn describe(&self) -> String {
        self.phrase()
    }
}

/// The name of a message's kind with its article: `an acknowledgement`, `entries`.
pub fn one(message: &impl Message) -> String {
    let name = message.kind().name;
    match name.chars().next() {
        // A plural has no article.
        _ if name.ends_with('s') => name.into(),
        Some('a' | 'e' | 'i' | 'o' | 'u') => format!("an {name}"),
        _ => format!("a {name}"),
    }
}

/// The text with a capital at its beginning. Only ASCII letters have one here: the tables for all others would be 12 KB of the page's
/// first load, and our sentences do not need them.
pub fn upper(text: &str) -> String {
    let mut text = text.to_string();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// The text with a small letter at its beginning.
pub fn lower(text: &str) -> String {
    let mut text = text.to_string();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_lowercase();
    }
    text
}

/// `entry 7`, `entries 5 to 7`.
pub fn entries(first: u64, last: u64) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}
