//! Which picture draws which subject. The page, the linter and the reference all get that from this table.

use super::subject::{Item, Subject};
use crate::cluster::Config;

/// The pictures that a story can ask for.
pub const PICTURES: [&str; 5] = ["ring", "logs", "service", "flow", "diagram"];

/// Subjects that the same pictures draw.
#[derive(Clone, Copy, Debug)]
pub(super) struct SubjectKind {
    /// One of them, as a `show` line names it.
    pub(super) example: &'static str,
    /// All of them, for use in a sentence.
    pub(super) what: &'static str,
    /// The pictures that draw them in a figure, the best first.
    pub(super) pictures: &'static [&'static str],
}

const NODE: SubjectKind =
    SubjectKind { example: "S1", what: "a node, the last step or the history", pictures: &PICTURES };
const MESSAGE: SubjectKind = SubjectKind {
    example: "the vote to S1",
    what: "a message",
    pictures: &["ring", "service", "flow", "diagram"],
};
const ENTRIES: SubjectKind =
    SubjectKind { example: "entry 3", what: "the logs", pictures: &["service", "logs"] };
const SERVER_PART: SubjectKind =
    SubjectKind { example: "snapshots", what: "the parts of a server", pictures: &["service"] };
const STORE_KEY: SubjectKind = SubjectKind { example: "key x", what: "the stores", pictures: &["service"] };
const JOB_DATA: SubjectKind =
    SubjectKind { example: "map 0", what: "the data of a job", pictures: &["flow"] };
const ANY_KEY: SubjectKind = SubjectKind {
    example: "key whale",
    what: "a key in a cluster with both a service and workers",
    pictures: &["flow", "service"],
};

pub(super) const SUBJECT_KINDS: [SubjectKind; 7] =
    [NODE, MESSAGE, ENTRIES, SERVER_PART, STORE_KEY, JOB_DATA, ANY_KEY];

impl SubjectKind {
    /// Returns true if a picture draws this on a story's screen. There the ring has the logs beside it, and `logs`
    /// has the rows of the service.
    pub(super) fn is_on_screen_of(self, picture: &str) -> bool {
        let added = match picture {
            "ring" => "logs",
            "logs" => "service",
            _ => picture,
        };
        self.pictures.contains(&picture) || self.pictures.contains(&added)
    }

    /// Returns true if the screen of some picture draws both kinds.
    pub(super) fn shares_screen_with(self, other: SubjectKind) -> bool {
        PICTURES.iter().any(|picture| self.is_on_screen_of(picture) && other.is_on_screen_of(picture))
    }
}

impl Subject {
    /// Returns the pictures that draw this subject in a figure of such a cluster, the best first.
    #[must_use]
    pub fn pictures(&self, config: &Config) -> &'static [&'static str] {
        self.kind(config).pictures
    }

    fn kind(&self, config: &Config) -> SubjectKind {
        match self {
            Subject::Node { .. } | Subject::Step { .. } | Subject::History => NODE,
            Subject::Message { .. } => MESSAGE,
            Subject::Entries { .. } => ENTRIES,
            Subject::Part { .. } => SERVER_PART,
            Subject::Key { .. } if config.workers == 0 => STORE_KEY,
            Subject::Key { .. } if config.servers > 0 && config.clients > 0 => ANY_KEY,
            Subject::Key { .. }
            | Subject::Boxes { .. }
            | Subject::Code { .. }
            | Subject::File { .. }
            | Subject::FileList => JOB_DATA,
        }
    }
}

impl Item {
    pub(super) fn kind(&self, config: &Config) -> SubjectKind {
        match self {
            Item::Nodes(_) | Item::LastStep => NODE,
            Item::Messages(_) => MESSAGE,
            Item::Entries { .. } => ENTRIES,
            Item::Part { .. } => SERVER_PART,
            Item::Plain(subject) => subject.kind(config),
        }
    }
}
