//! Achievements: instructive events that a user can cause in free play, and which of them have happened in a
//! run.

use crate::run::Run;
use serde::Serialize;
use tsify::Tsify;

/// An instructive event that a user can cause, such as a split vote.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Achievement {
    /// The name of the achievement.
    pub name: &'static str,
    /// The section of the paper that explains it.
    pub section: &'static str,
    /// The sentence that announces the achievement to the user.
    pub sentence: &'static str,
    /// Instructions for causing the achievement.
    pub hint: &'static str,
    /// Its occurrence in this run, up to the present moment; null if it has not happened.
    pub occurrence: Option<Occurrence>,
}

/// The occurrence of an achievement.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Tsify)]
pub struct Occurrence {
    /// The number of the step.
    pub step: u64,
    /// A description in a few sentences.
    pub text: String,
}

pub(crate) fn achievements(run: &Run) -> Vec<Achievement> {
    let all = run.timeline().system().achievements().iter();
    all.map(|(achievement, occurrence)| Achievement {
        name: achievement.name,
        section: achievement.section,
        sentence: achievement.sentence,
        hint: achievement.hint,
        occurrence: occurrence
            .map(|occurrence| Occurrence { step: occurrence.step, text: occurrence.text.clone() }),
    })
    .collect()
}
