//! What was noticed about the order of the files.

use super::location::Location;
use std::collections::BTreeMap;

/// A way in which the lines of a file are not simply in order.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Disorder {
    /// The lines had to be sorted by their time stamps.
    Sorted,
    /// The file has some lines twice.
    Repeats,
    /// Another file has some of the same lines.
    Overlaps,
    /// The time steps back, and sorting does not repair that.
    StepsBack,
    /// Either a clock was set back, or rotated files were joined in which a term falls.
    Undecided,
    /// The last line seems to be cut off within the digits of its term.
    EndsInTerm,
}

impl Disorder {
    /// Returns the remark on this disorder in the file `name`, where it first occurs at `line`.
    fn remark(self, name: &str, line: u32) -> String {
        match self {
            Disorder::Sorted => format!(
                "{name} is out of order at line {line}, as when rotated files are joined. Its lines were \
                 sorted by their time stamps."
            ),
            Disorder::Repeats => {
                format!("{name} has some lines twice, first line {line}. They are read once.")
            }
            Disorder::Overlaps => {
                format!(
                    "{name} overlaps another file, from line {line}. The lines that both have are read once."
                )
            }
            Disorder::StepsBack => format!(
                "The time in {name} steps back at line {line}, and the lines do not fit together when \
                 sorted. A clock may have been set back, so the order of the file is kept. Times and \
                 durations after that line may be wrong."
            ),
            Disorder::Undecided => format!(
                "If {name} was joined from rotated files at line {line}, a term falls in it. Give those \
                 files one by one."
            ),
            Disorder::EndsInTerm => format!(
                "{name} seems to be cut off within the term in its last line, {line}. That term is not used."
            ),
        }
    }
}

/// The first line at which each file has each disorder.
#[derive(Clone, Debug, Default)]
pub(crate) struct Disorders(BTreeMap<(u32, Disorder), u32>);

impl Disorders {
    pub(crate) fn add(&mut self, disorder: Disorder, place: Location) {
        let line = self.0.entry((place.file, disorder)).or_insert(place.line);
        *line = place.line.min(*line);
    }

    /// Returns true if a term may fall in a file without the checks noticing it.
    pub(crate) fn may_hide_a_regression(&self) -> bool {
        self.0.keys().any(|&(_, disorder)| disorder == Disorder::Undecided)
    }

    /// Returns one remark for each disorder of each file. `name` gives the name of a file.
    pub(crate) fn remarks<'a>(
        parts: impl Iterator<Item = &'a Disorders>,
        name: impl Fn(u32) -> &'a str,
    ) -> impl Iterator<Item = String> {
        let all: BTreeMap<_, _> = parts.flat_map(|part| &part.0).collect();
        all.into_iter().map(move |(&(file, disorder), &line)| disorder.remark(name(file), line))
    }
}
