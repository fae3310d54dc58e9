//! Lists the errors that no pattern matches, which often hold the real cause: a full disk, a port in use.

use super::moments::period_of;
use crate::identity::servers::Servers;
use crate::model::prose::{list, times};
use crate::model::report::{Basis, Statement, UnmatchedError};
use crate::reading::errors::ErrorKind;
use crate::reading::file::File;
use crate::reading::names::Names;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The limit for the listed kinds of error. It applies once to those that may have stopped a server, and once
/// to the others.
const MAX_LISTED: usize = 5;

/// The number of lines from which an error is quoted in the first paragraph.
const FREQUENT: u32 = 10;

#[derive(Default)]
pub(crate) struct ErrorList {
    pub(crate) listed: Vec<UnmatchedError>,
    pub(crate) omitted_lines: u32,
    /// The sentence for the first paragraph.
    pub(crate) chief: Option<Statement>,
}

/// A kind of error in all files, with the names of the servers that logged it.
struct LoggedError {
    kind: ErrorKind,
    writers: BTreeSet<String>,
}

impl ErrorList {
    pub(crate) fn of(files: &[File], servers: &Servers, names: &mut Names) -> ErrorList {
        let errors = most_important(merge_files(files, servers, names));
        let listed: Vec<_> = errors.iter().map(LoggedError::describe).collect();

        let has_chief =
            errors.first().is_some_and(|first| first.kind.is_fatal || first.kind.count >= FREQUENT);
        let chief = listed.first().filter(|_| has_chief).map(|error| Statement {
            sentence: error.sentence.clone(),
            basis: Basis::Logged,
            places: vec![error.place],
        });

        let all_lines: u32 = files.iter().map(|file| file.reading.errors.lines).sum();
        let listed_lines: u32 = listed.iter().map(|error| error.count).sum();
        ErrorList { listed, omitted_lines: all_lines - listed_lines, chief }
    }
}

/// Merges the errors of all files and hosts that have the same fingerprint.
fn merge_files(files: &[File], servers: &Servers, names: &mut Names) -> Vec<LoggedError> {
    let mut merged: BTreeMap<u64, LoggedError> = BTreeMap::new();
    for (index, file) in files.iter().enumerate() {
        for ((fingerprint, host), kind) in &file.reading.errors.kinds {
            let host = (!host.is_empty()).then(|| names.of(host));
            let writer = match servers.only_writer((index, host)).or(host) {
                Some(writer) => servers.shown(writer, names),
                None => "A server".into(),
            };
            let error = merged
                .entry(*fingerprint)
                .and_modify(|known| known.kind.merge(kind))
                .or_insert_with(|| LoggedError { kind: kind.clone(), writers: BTreeSet::new() });
            error.writers.insert(writer);
        }
    }
    merged.into_values().collect()
}

/// Returns the errors to list: the fatal ones first, and then the most frequent.
fn most_important(mut errors: Vec<LoggedError>) -> Vec<LoggedError> {
    errors.sort_by_key(|LoggedError { kind, .. }| (!kind.is_fatal, Reverse(kind.count), kind.place));
    let mut stopping = 0;
    let mut others = 0;
    errors.retain(|error| {
        let seen = if error.kind.may_have_stopped_server() { &mut stopping } else { &mut others };
        *seen += 1;
        *seen <= MAX_LISTED
    });
    errors
}

impl LoggedError {
    fn describe(&self) -> UnmatchedError {
        let kind = &self.kind;
        let writers = list(&self.writers);
        let fatal = if kind.is_fatal { "fatal " } else { "" };
        let how_often = times(kind.count as usize);
        let period = kind.period.map(|(from, to)| format!(", {}", period_of(from, to))).unwrap_or_default();
        let before_start = if kind.is_before_start { ", as the last one before a start" } else { "" };
        let text = kind.text.split_whitespace().collect::<Vec<_>>().join(" ");

        let sentence =
            format!("{writers} logged this {fatal}error {how_often}{period}{before_start}: “{text}”.");
        UnmatchedError { sentence, count: kind.count, place: kind.place }
    }
}
