//! Keeps a guess from deciding a verdict.
//!
//! Where a file can be read in two ways, the reader takes one and records a [`Guess`] with the other. After
//! the check, the file is read and checked in each other way. The verdict stands only if all agree.

use super::order::with_overlapping_ties;
use super::reading::Reading;
use super::{Doubt, File, Malformed, Options, Values};
use crate::check::linearizable::Model;
use alloc::collections::VecDeque;
use alloc::string::String;
use alloc::vec::Vec;

/// The limit for the other readings of a file. If there are more, its verdict is undecided.
const MAX_READINGS: usize = 32;

/// A choice that the reader had to make.
#[derive(Clone, Debug)]
pub(super) struct Guess {
    pub(super) doubt: Doubt,
    pub(super) other: Alternative,
    pub(super) scope: Scope,
}

/// Another way to read a file.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Alternative {
    /// This field has the key.
    Key(String),
    /// This field has the time. It `advances` unless the answers repeat the values of their calls.
    Time { field: String, advances: bool },
    /// The clock began again, so the smallest times are the latest.
    Unwrapped,
    /// The times say what overlaps, and not the lines.
    OrderedByTimes,
    /// Values are compared in this way.
    Values(Values),
    /// An answer without a value says nothing.
    WithoutMissingAnswers,
    /// The priority queue returns its largest value first.
    LargestFirst,
    /// The file lacks what the other reading needs, so that cannot be checked.
    Unknown,
}

/// The verdicts that a wrong guess can cause.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Scope {
    Both,
    Linearizable,
    NotLinearizable,
}

/// The guesses about a file, with what is needed to read it again.
#[derive(Debug, Default)]
pub(super) struct Guesses {
    all: Vec<Guess>,
    pub(super) options: Options,
    /// The file's text. It is empty if there are no guesses.
    text: String,
}

/// Why a text is not a history of some model. The tuple ranks the error: it is greater if the reader got
/// further.
pub(super) type ParseFailure = ((bool, u32, u32), Malformed);

impl Alternative {
    /// Returns the position of its kind. Alternatives are combined in this order, so that each combination is
    /// tried once.
    fn rank(&self) -> u8 {
        match self {
            Alternative::Key(_) => 0,
            Alternative::Time { .. } => 1,
            Alternative::Unwrapped => 2,
            Alternative::OrderedByTimes => 3,
            Alternative::Values(_) => 4,
            Alternative::WithoutMissingAnswers => 5,
            Alternative::LargestFirst => 6,
            Alternative::Unknown => 7,
        }
    }
}

impl Scope {
    fn has(self, is_linearizable: bool) -> bool {
        self != if is_linearizable { Scope::NotLinearizable } else { Scope::Linearizable }
    }
}

impl File {
    /// Parses the whole text as a history for `model`. `alternatives` replace the reader's usual choices.
    pub(super) fn parse_as(
        text: &str,
        model: Model,
        options: &Options,
        alternatives: &[Alternative],
    ) -> Result<File, ParseFailure> {
        let mut reading = Reading::new(text, model, options, alternatives);
        let parsed = reading.any_format().and_then(|()| reading.check_options());
        parsed.map_err(|wrong| ((reading.is_parsed, wrong.line, wrong.column), wrong))?;

        let all = reading.take_guesses();
        let is_read_again = alternatives.is_empty() && !all.is_empty();
        let kept_text = if is_read_again { text.into() } else { String::new() };
        let guesses = Guesses { all, options: options.clone(), text: kept_text };

        let Reading { has_events, empty_is_nil, .. } = reading;
        let ties = core::mem::take(&mut reading.ties);
        let mut failed_writes = core::mem::take(&mut reading.failed_writes);
        let (history, notes) = reading.finish();
        failed_writes.compare_with(&history.operations);
        let overlapped = with_overlapping_ties(&history.operations, &ties);
        Ok(File {
            notes,
            has_events,
            empty_is_nil,
            overlapped,
            failed_writes,
            guesses,
            ..File::of(model, history)
        })
    }

    /// Returns the doubt about a guess on which the verdict `is_linearizable` depends. `verdict_on` checks
    /// another reading of the file. Single guesses are tried before their combinations.
    pub(super) fn deciding_guess<E>(
        &self,
        is_linearizable: bool,
        mut verdict_on: impl FnMut(&File) -> Result<Option<bool>, E>,
    ) -> Result<Option<Doubt>, E> {
        let matters = |guess: &&Guess| guess.scope.has(is_linearizable);
        let mut waiting: VecDeque<(&Doubt, Vec<Alternative>)> = VecDeque::new();
        for guess in self.guesses.all.iter().filter(matters) {
            waiting.push_back((&guess.doubt, [guess.other.clone()].into()));
        }

        let mut readings = 0;
        while let Some((doubt, alternatives)) = waiting.pop_front() {
            let last = &alternatives[alternatives.len() - 1];
            readings += 1;
            if *last == Alternative::Unknown || readings > MAX_READINGS {
                return Ok(Some(doubt.clone()));
            }

            let Some(other) = self.read_again(&alternatives) else {
                // Times that contradict the lines are no reason to trust the lines. Any other reading that
                // fails is not what the file means.
                if matches!(last, Alternative::Time { advances: true, .. }) {
                    return Ok(Some(doubt.clone()));
                }
                continue;
            };
            if verdict_on(&other)? != Some(is_linearizable) {
                return Ok(Some(doubt.clone()));
            }

            // The number of a request would make every operation an instant if it outranked the lines.
            if matches!(last, Alternative::Time { advances: false, .. }) {
                continue;
            }
            for next in other.guesses.all.iter().filter(matters).map(|guess| &guess.other) {
                if next.rank() > last.rank() {
                    waiting.push_back((doubt, [&alternatives[..], core::slice::from_ref(next)].concat()));
                }
            }
        }
        Ok(None)
    }

    /// Reads the file with these alternatives; none if it cannot be read so.
    fn read_again(&self, alternatives: &[Alternative]) -> Option<File> {
        let mut options = self.guesses.options.clone();
        let mut model = self.model;
        for alternative in alternatives {
            match alternative {
                Alternative::Key(field) => options.key = Some(field.clone()),
                Alternative::Time { field, .. } => options.time = Some(field.clone()),
                Alternative::Values(values) => options.values = Some(*values),
                Alternative::LargestFirst => model = Model::MaxPriorityQueue,
                // No option stands for the others, so the reader looks for them itself.
                _ => {}
            }
        }

        let file = File::parse_as(&self.guesses.text, model, &options, alternatives).ok()?;
        Some(File { initial: self.initial.clone(), is_initial_stated: self.is_initial_stated, ..file })
    }
}
