//! Achievements: instructive events that a user can cause in free play, and which of them have happened in a
//! run.

use crate::run::Run;
use serde::Serialize;
use tsify::Tsify;

/// An instructive event that a user can cause, such as a split vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Feat {
    /// The name of the achievement.
    pub name: &'static str,
    /// The section of the paper that explains it.
    pub section: &'static str,
    /// The sentence that announces the achievement to the user.
    pub sentence: &'static str,
    /// Instructions for causing the achievement.
    pub hint: &'static str,
    /// Its occurrence in this run, up to the present moment; null if it has not happened.
    pub managed: Option<Managed>,
}

/// The occurrence of an achievement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Managed {
    /// The number of the step.
    pub step: u64,
    /// A description in a few sentences.
    pub text: String,
}

pub(crate) fn achievements(run: &Run) -> Vec<Feat> {
    let all = run.timeline().system().achievements().iter();
    all.map(|(feat, occurrence)| Feat {
        name: feat.name,
        section: feat.section,
        sentence: feat.sentence,
        hint: feat.hint,
        managed: occurrence
            .map(|occurrence| Managed { step: occurrence.step, text: occurrence.text.clone() }),
    })
    .collect()
}
