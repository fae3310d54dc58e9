//! Earlier names in [`crate::cluster`].

#[doc(no_inline)]
pub use crate::cluster::headline_events as news;
pub use crate::describe::Diagram;

use crate::check::Property;
use crate::cluster::Watch;
use crate::cluster::achievements::Achievements;
use crate::describe::Description;
use crate::node::NodeId;
use crate::scenario::{GoalChecker, GoalStatus, Played, Source, Transcript};
use crate::sim::timeline::SavedRun;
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
    pub use crate::cluster::headline_events::News;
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
    renamed_methods! {
        fn feats(self: &Self) -> &Achievements = achievements;
        fn judges(self: &Self, property: Property) -> bool = checks;
    }
}

impl Diagram {
    renamed_methods! { fn tell(self: &Self, step: u64, to: Option<NodeId>) -> Option<Description> = describe; }
}

impl Source {
    /// The earlier name of [`Source::DEFAULT_NODES`].
    pub const USUAL_NODES: u16 = Source::DEFAULT_NODES;
}

impl GoalChecker {
    renamed_methods! { fn judge(self: &mut Self, script: &SavedRun<Watch>) -> GoalStatus = check; }
}

impl Played {
    renamed_methods! { fn deeds(self: &Self, after: u64) -> Result<Vec<String>, String> = describe_actions; }
}

impl Transcript {
    renamed_methods! { fn told(self: &Self, text: &str) -> String = resolve_names; }
}
