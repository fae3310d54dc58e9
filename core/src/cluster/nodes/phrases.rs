//! Building blocks of the sentences that describe steps: topics, names of nodes, and phrases for messages.

use crate::node::{Kind, Message, NodeId};
use alloc::format;
use alloc::string::{String, ToString};
use serde::Serialize;

/// Declares an enum whose variants can be named in scenarios. A row has the variant, its name, and a few
/// words about it. The method `$about` returns these words, and the documentation of a variant has them after
/// `$doc`.
macro_rules! named {
    ($(#[$meta:meta])* pub enum $list:ident: $doc:literal, $vis:vis fn $about:ident;
     $($item:ident $name:literal $words:literal;)+) => {
        #[derive(Clone, Copy, Debug, PartialEq, Eq)]
        $(#[$meta])*
        pub enum $list { $(#[doc = concat!($doc, " ", $words, ".")] $item,)+ }

        impl $list {
            /// Every variant.
            pub const ALL: [$list; [$($name),+].len()] = [$($list::$item),+];

            /// Returns its name in a scenario.
            pub const fn name(self) -> &'static str {
                match self { $($list::$item => $name,)+ }
            }

            /// Describes it in a few words, which can be a part of a sentence.
            $vis const fn $about(self) -> &'static str {
                match self { $($list::$item => $words,)+ }
            }
        }
    };
}

pub(crate) use named;

named! {
    /// The topic of a step, by which steps are filtered.
    #[derive(Serialize)]
    #[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
    #[serde(rename_all = "kebab-case")]
    pub enum Topic: "Steps about", pub fn about;
    Election "election" "who leads";
    Replication "replication" "log entries, and what is committed";
    Client "client" "clients and their operations";
    Mapreduce "mapreduce" "jobs and tasks";
    Disk "disk" "writes that became durable";
    Fault "fault" "what was done to the cluster";
    Quiet "quiet" "heartbeats and other routine";
}

/// A sentence about a step, with its topic and the section of the paper that has the rule.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sentence {
    /// The sentence itself.
    pub text: String,
    /// The topic.
    pub topic: Topic,
    /// The section; none where no rule of a paper is involved.
    pub section: Option<&'static str>,
}

impl Sentence {
    /// Creates a sentence that cites a section of a paper.
    pub fn new(topic: Topic, section: &'static str, text: String) -> Sentence {
        Sentence { text, topic, section: Some(section) }
    }

    /// Creates a sentence without a citation.
    pub fn plain(topic: Topic, text: String) -> Sentence {
        Sentence { text, topic, section: None }
    }

    /// Creates a sentence about a routine step, which cites no section.
    pub(crate) fn quiet(text: String) -> Sentence {
        Sentence::plain(Topic::Quiet, text)
    }
}

/// A function that gives a node's name for use in a sentence: `S1`, `the store`.
#[derive(Clone, Copy)]
pub struct Names<'a>(pub &'a dyn Fn(NodeId) -> String);

impl Names<'_> {
    /// Returns the name of a node.
    pub fn of(self, node: NodeId) -> String {
        (self.0)(node)
    }

    /// Returns the name of a node, or the word `none`.
    pub fn maybe(self, node: Option<NodeId>) -> String {
        node.map_or_else(|| "none".into(), |node| self.of(node))
    }
}

/// A message that can be described in words.
pub trait Phrase: Message {
    /// Returns the message as a noun phrase: `a vote request`.
    fn phrase(&self) -> String {
        one(self)
    }

    /// Formats the message in one line, with its fields.
    fn describe(&self) -> String {
        self.phrase()
    }
}

/// Returns the name of a message's kind with its article: `an acknowledgement`, `entries`.
pub fn one(message: &impl Message) -> String {
    let &Kind { name, is_plural, .. } = message.kind();
    match name.chars().next() {
        _ if is_plural => name.into(),
        Some('a' | 'e' | 'i' | 'o' | 'u') => format!("an {name}"),
        _ => format!("a {name}"),
    }
}

/// Returns `was` or `were`, whichever agrees with the message's [phrase](Phrase::phrase).
pub(crate) fn was_or_were(message: &impl Message) -> &'static str {
    if message.kind().is_plural { "were" } else { "was" }
}

/// Returns the text with its first letter in upper case. Only ASCII letters change, because our sentences
/// begin with no others.
pub fn upper(text: &str) -> String {
    let mut text = text.to_string();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_uppercase();
    }
    text
}

/// Returns the text with its first letter in lower case, if that is an ASCII letter.
pub fn lower(text: &str) -> String {
    let mut text = text.to_string();
    if let Some(first) = text.get_mut(..1) {
        first.make_ascii_lowercase();
    }
    text
}

/// Names a range of log entries: `entry 7`, `entries 5 to 7`.
pub fn entries(first: u64, last: u64) -> String {
    if first == last { format!("entry {first}") } else { format!("entries {first} to {last}") }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
    enum Example {
        Entries,
        List,
    }

    impl Message for Example {
        crate::node::kinds! {
            Example::Entries => request(0, "entries", "A").plural();
            Example::List => request(1, "list of map outputs", "T");
        }
    }

    #[test]
    fn the_kind_says_whether_a_name_is_a_plural_whatever_it_ends_with() {
        let subject = |message: Example| format!("{} {}", one(&message), was_or_were(&message));
        assert_eq!(subject(Example::Entries), "entries were");
        assert_eq!(subject(Example::List), "a list of map outputs was");
    }
}
