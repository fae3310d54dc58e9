//! Earlier names in [`crate::cluster`].

pub use crate::cluster::examples as shelf;
pub use crate::describe::{Diagram, diagram};
pub use crate::scenario;

/// The earlier name of [`crate::describe`].
pub mod tell {
    pub use crate::cluster::achievements::{FEATS, Feat, Feats, Told as ToldFeat};
    pub use crate::cluster::news::News;
    pub use crate::describe::{HEADLINES, HINTS, Headline, StateSentence, Told, Topic, headline, tell};
}
