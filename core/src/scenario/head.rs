//! What a page must know about a story besides its run: which cluster it needs, and what it shows.

use super::ScenarioError;
use crate::cluster::config::Config;
use alloc::string::String;

/// The head of a story. Reading it runs no code, and works even if this build cannot run the story.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Head {
    /// The settings of the cluster, unchecked and without a protocol: [`Source::read`](super::Source::read)
    /// finds that.
    pub config: Config,
    /// What the page shows.
    pub shown: Shown,
}

/// What the page shows of a story. It changes nothing in the run.
#[derive(Clone, Debug, Default, PartialEq, Eq, serde::Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Shown {
    /// `ring`, `logs`, `service`, `flow` or `diagram`.
    pub picture: Option<String>,
    /// What is selected, such as `S2`.
    pub select: Option<String>,
    /// The job's key or the client's operation that is highlighted.
    pub follow: Option<String>,
}

impl Head {
    /// Reads the head of a story. It skips a wrong setting, which [`Scenario::parse`](super::Scenario::parse)
    /// reports.
    pub fn read(text: &str) -> Result<Head, ScenarioError> {
        super::parse::read_head(text)
    }
}
