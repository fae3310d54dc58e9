//! The stops of a story that has run: the moments at which a page waits, with what it says and highlights there.
//!
//! This is the only place that reads anything from narration, and it looks for just three things: the numbered
//! names of nodes, and the words “nextIndex” and “disk”.

use super::{Subject, Transcript};
use crate::node::NodeId;
use crate::sim::timeline::RunPosition;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// The paragraphs that have the same moment.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Stop {
    /// The moment.
    pub position: RunPosition,
    /// The paragraphs, in order.
    pub paragraphs: Vec<String>,
    /// What their `show` lines name.
    pub subjects: Vec<Subject>,
    /// Without such lines: the nodes with a numbered name, such as S1, that the paragraphs mention.
    pub mentioned: Vec<NodeId>,
}

/// The marks that the rows of logs get throughout a story, because its narration speaks of them.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Marks {
    /// The leader's nextIndex for each follower.
    pub next_index: bool,
    /// The entries that are not yet on a disk.
    pub disk: bool,
}

impl Transcript {
    /// Returns the stops. If the run takes steps after the last paragraph, a final stop repeats the text.
    #[must_use]
    pub fn stops(&self) -> Vec<Stop> {
        let paragraphs: Vec<_> = self.narration.iter().zip(&self.subjects).collect();
        let mut stops = Vec::new();
        for group in paragraphs.chunk_by(|((one, _), _), ((other, _), _)| one == other) {
            let ((position, _), _) = group[0];
            let paragraphs = group.iter().map(|((_, text), _)| text.clone()).collect();
            let subjects = group.iter().flat_map(|(_, subjects)| subjects.iter().cloned()).collect();
            stops.push(self.stop(*position, paragraphs, subjects));
        }

        let end = self.timeline.now();
        if stops.last().is_none_or(|last| last.position.step < end.step) {
            let paragraphs = stops.last().map(|last| last.paragraphs.clone()).unwrap_or_default();
            stops.push(self.stop(end, paragraphs, Vec::new()));
        }
        stops
    }

    /// Returns the index of the stop that has the takeaway: the first one from its line on at which no question
    /// waits for a later answer. Returns none if the takeaway belongs to the end of the story.
    #[must_use]
    pub fn takeaway_stop(&self, stops: &[Stop]) -> Option<usize> {
        let written = self.take_position?;
        let has_open_question = |now| {
            self.questions.iter().any(|one| is_reached(now, one.asked) && !is_reached(now, one.answered))
        };

        let mut positions = stops.iter().map(|stop| stop.position);
        let index = positions.position(|now| is_reached(now, written) && !has_open_question(now))?;
        (stops[index].position != self.timeline.now()).then_some(index)
    }

    /// Returns the marks that the narration asks for.
    #[must_use]
    pub fn marks(&self) -> Marks {
        let paragraphs = || self.narration.iter().map(|(_, text)| text);
        let mut words = paragraphs().flat_map(|text| text.split(|letter| !is_in_word(letter)));
        Marks {
            next_index: paragraphs().any(|text| text.contains("nextIndex")),
            disk: words.any(|word| matches!(word, "disk" | "disks")),
        }
    }

    fn stop(&self, position: RunPosition, paragraphs: Vec<String>, subjects: Vec<Subject>) -> Stop {
        let mentioned =
            if subjects.is_empty() { self.mentioned_in(&paragraphs.join(" ")) } else { Vec::new() };
        Stop { position, paragraphs, subjects, mentioned }
    }

    /// A name without a number, such as `store`, is also an ordinary word, so it does not count.
    fn mentioned_in(&self, text: &str) -> Vec<NodeId> {
        let words = text.split(|letter| !is_in_word(letter) && letter != '-');
        let numbered: Vec<&str> =
            words.filter(|word| word.bytes().any(|byte| byte.is_ascii_digit())).collect();

        let roster = self.timeline.system().roster();
        self.timeline.world().ids().filter(|&node| numbered.contains(&roster.name(node).as_str())).collect()
    }
}

/// Only ASCII counts, because some scripts put no space around a name.
fn is_in_word(letter: char) -> bool {
    letter.is_ascii_alphanumeric() || letter == '_'
}

fn is_reached(now: RunPosition, place: RunPosition) -> bool {
    (now.at, now.step) >= (place.at, place.step)
}
