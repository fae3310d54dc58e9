//! Earlier names in [`crate::cluster`].

pub use crate::describe::Diagram;

use crate::check::Property;
use crate::cluster::Watch;
use crate::cluster::achievements::Achievements;
use crate::describe::Description;
use crate::node::NodeId;
use crate::scenario::{GoalChecker, GoalStatus, Played, Source, Transcript};
use crate::sim::timeline::Script;
use alloc::string::String;
use alloc::vec::Vec;

/// The earlier name of [`crate::cluster::examples`].
pub mod shelf {
    pub use crate::cluster::examples::{EXAMPLES as SHELF, Example as Shelved, named, with_code};
}

/// The earlier name of [`crate::describe`], with the news and achievements of [`crate::cluster`].
pub mod tell {
    pub use crate::cluster::achievements::{
        ACHIEVEMENTS as FEATS, Achievement as Feat, Achievements as Feats, Occurrence as ToldFeat,
    };
    pub use crate::cluster::news::News;
    pub use crate::describe::{Description as Told, Template as StateSentence, describe_step as tell};
    pub use crate::describe::{HEADLINES, HINTS, Headline, Topic, headline};
}

/// The earlier path of [`crate::describe::diagram`].
pub mod diagram {
    pub use crate::describe::diagram::{EventKind as What, MAX_EVENTS as MOST, MessagePath as Way, *};
}

/// The earlier path of [`crate::scenario`].
pub mod scenario {
    pub use crate::scenario::{
        EntryKind as Written, GoalChecker as Judge, GoalStatus as Judged, Narration as Said,
        NodeName as Word, NodeSelector as Who, NodeStatement as NodeDeed, Statement as Deed,
        Transcript as Telling, *,
    };
}

impl Watch {
    /// The earlier name of [`Watch::achievements`].
    pub fn feats(&self) -> &Achievements {
        self.achievements()
    }

    /// The earlier name of [`Watch::checks`].
    pub fn judges(&self, property: Property) -> bool {
        self.checks(property)
    }
}

impl Diagram {
    /// The earlier name of [`Diagram::describe`].
    pub fn tell(&self, step: u64, to: Option<NodeId>) -> Option<Description> {
        self.describe(step, to)
    }
}

impl Source {
    /// The earlier name of [`Source::DEFAULT_NODES`].
    pub const USUAL_NODES: u16 = Source::DEFAULT_NODES;
}

impl GoalChecker {
    /// The earlier name of [`GoalChecker::check`].
    pub fn judge(&mut self, script: &Script<Watch>) -> GoalStatus {
        self.check(script)
    }
}

impl Played {
    /// The earlier name of [`Played::describe_actions`].
    pub fn deeds(&self, after: u64) -> Result<Vec<String>, String> {
        self.describe_actions(after)
    }
}

impl Transcript {
    /// The earlier name of [`Transcript::resolve_names`].
    pub fn told(&self, text: &str) -> String {
        self.resolve_names(text)
    }
}
