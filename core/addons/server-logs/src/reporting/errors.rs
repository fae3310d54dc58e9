//! Lists the errors that no pattern matches, which often hold the real cause: a full disk, a port in use.
//! An error that kept a server from starting is an alert.

use super::moments::period_of;
use crate::identity::servers::{Servers, labels};
use crate::model::prose::{list, times};
use crate::model::report::{Alert, Basis, Statement, UnmatchedError};
use crate::reading::errors::ErrorKind;
use crate::reading::file::File;
use crate::reading::names::Names;
use crate::reading::sentences::template_hash;
use crate::reading::startup::Failure;
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet};

/// The limit for the listed kinds of error. It applies once to those that may have stopped a server, and once
/// to the others.
const MAX_LISTED: usize = 5;

/// The number of lines from which an error is quoted in the first paragraph.
const MIN_FREQUENT_LINES: u32 = 10;

#[derive(Default)]
pub(crate) struct ErrorList {
    pub(crate) listed: Vec<UnmatchedError>,
    pub(crate) omitted_lines: u32,
    /// The sentence for the first paragraph.
    pub(crate) main_error: Option<Statement>,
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

        let has_main_error =
            errors.first().is_some_and(|first| first.kind.is_fatal || first.kind.count >= MIN_FREQUENT_LINES);
        let main_error = listed.first().filter(|_| has_main_error).map(|error| Statement {
            sentence: error.sentence.clone(),
            basis: Basis::Logged,
            places: vec![error.place],
        });

        let all_lines: u32 = files.iter().map(|file| file.reading.errors.lines).sum();
        let listed_lines: u32 = listed.iter().map(|error| error.count).sum();
        ErrorList { listed, omitted_lines: all_lines - listed_lines, main_error }
    }
}

/// Returns an alert for each kind of error that kept servers from starting.
pub(crate) fn failed_starts(files: &[File]) -> Vec<Alert> {
    let mut kinds: BTreeMap<_, BTreeMap<String, &Failure>> = BTreeMap::new();
    let labels = labels(files);
    for (file, label) in files.iter().zip(&labels) {
        for (writer @ (host, _), failure) in file.reading.startups.failures() {
            let mut rotated = files.iter().zip(&labels).filter(|(_, other)| *other == label);
            // Without `node.log`, the numbers of `node.log.1` and `node.log.2` may be those of servers.
            let has_current_file = rotated.clone().any(|(other, _)| other.name_without_number().is_none());
            if has_current_file && rotated.any(|(other, _)| other.reading.startups.ran_after(writer, failure))
            {
                continue;
            }
            let site = if host.is_empty() { format!("in {}", file.name) } else { format!("on {host}") };
            let kind = (failure.program, failure.is_fatal, template_hash(&failure.text, &BTreeSet::new()));
            kinds.entry(kind).or_default().insert(site, failure);
        }
    }
    kinds.values().filter_map(failed_start).collect()
}

/// Describes failures of one kind. Their keys say where each happened.
fn failed_start(failures: &BTreeMap<String, &Failure>) -> Option<Alert> {
    let (first_site, Failure { program, text, is_fatal, .. }) = failures.first_key_value()?;
    let text = text.replace('\t', " ");
    let sites = list(failures.keys());
    let event = if *is_fatal { "failed to start" } else { "exited with an error" };
    let line = if *is_fatal { "fatal line" } else { "last line" };
    let quoted_site = if failures.len() > 1 { format!(" {first_site}") } else { String::new() };
    Some(Alert {
        id: "failed-start".into(),
        advice: "Look for the cause in this line and those before it. No later line of the file shows the server running. \
            To check only other logs, leave this file out.".into(),
        sentence: format!("{program} {event} {sites}. Its {line}{quoted_site} is “{text}”."),
        places: failures.values().map(|failure| failure.place).collect(),
    })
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
