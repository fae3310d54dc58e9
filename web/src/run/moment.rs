//! Moments and branches of a run, and the progress of a seek.

use crate::run::Run;
use serde::Serialize;
use splitbrain::sim::timeline;
use tsify::Tsify;

/// Virtual time in microseconds since the run began.
#[tsify::declare]
pub type Micros = u64;

/// A moment of a run.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Moment {
    /// The virtual time.
    pub at: Micros,
    /// The number of the last step.
    pub step: u64,
    /// The number of the branch, from 0.
    pub branch: u32,
}

/// The progress of a call that stops when its time budget is used up.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Progress {
    /// True if the target was reached. If false, call the method again.
    pub done: bool,
    /// The moment that was reached.
    pub moment: Moment,
    /// The completed part of the way, in thousandths.
    pub thousandths: u32,
}

/// A branch of a run. A new branch begins when a user actions in the past.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub struct Branch {
    /// Its number, from 0.
    pub id: u32,
    /// The branch from which it was forked; null for the first branch.
    pub parent: Option<u32>,
    /// The moment at which it was forked.
    pub forked_at: Option<Moment>,
    /// The action with which it began.
    pub label: String,
    /// The last moment that it has reached.
    pub end: Moment,
    /// True if this is the current branch.
    pub current: bool,
}

impl From<timeline::RunPosition> for Moment {
    fn from(moment: timeline::RunPosition) -> Moment {
        Moment { at: moment.at.0, step: moment.step, branch: moment.branch }
    }
}

/// Returns all branches, oldest first.
pub(crate) fn branches(run: &Run) -> Vec<Branch> {
    let current = run.timeline().now().branch;
    let numbered = (0u32..).zip(run.timeline().branches());
    numbered
        .map(|(id, branch)| Branch {
            id,
            parent: branch.parent,
            forked_at: branch.forked_at.map(Moment::from),
            label: run.label(id).to_owned(),
            end: branch.end.into(),
            current: id == current,
        })
        .collect()
}
