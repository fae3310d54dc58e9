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

/// So many of the most frequent kinds are listed, and as many more that may have stopped a server.
const MAX_LISTED: usize = 5;

/// An error with so many lines is quoted in the first paragraph.
const FREQUENT: u32 = 10;

#[derive(Default)]
pub(crate) struct ErrorList {
    pub(crate) listed: Vec<UnmatchedError>,
    pub(crate) omitted_lines: u32,
    /// The sentence for the first paragraph.
    pub(crate) chief: Option<Statement>,
}

impl ErrorList {
    pub(crate) fn of(files: &[File], servers: &Servers, names: &mut Names) -> ErrorList {
        let mut merged: BTreeMap<u64, (ErrorKind, BTreeSet<String>)> = BTreeMap::new();
        for (index, file) in files.iter().enumerate() {
            for ((print, host), kind) in &file.reading.errors.kinds {
                let host = (!host.is_empty()).then(|| names.of(host));
                let writer = servers.only_writer((index, host)).or(host);
                let entry = merged.entry(*print).and_modify(|(known, _)| known.merge(kind));
                let (_, writers) = entry.or_insert_with(|| (kind.clone(), BTreeSet::new()));
                writers.insert(writer.map_or("A server".into(), |writer| servers.shown(writer, names)));
            }
        }
        let mut kinds: Vec<_> = merged.into_values().collect();
        kinds.sort_by_key(|(kind, _)| (!kind.is_fatal, Reverse(kind.count), kind.place));
        let mut seen = [0; 2];
        kinds.retain(|(kind, _)| {
            let seen = &mut seen[usize::from(kind.may_have_stopped_server())];
            *seen += 1;
            *seen <= MAX_LISTED
        });
        let listed: Vec<_> = kinds.iter().map(|(kind, writers)| describe(kind, writers)).collect();
        let chief = listed.first().filter(|first| first.count >= FREQUENT || kinds[0].0.is_fatal);
        let lines: u32 = files.iter().map(|file| file.reading.errors.lines).sum();
        ErrorList {
            chief: chief.map(|error| Statement {
                sentence: error.sentence.clone(),
                basis: Basis::Logged,
                places: vec![error.place],
            }),
            omitted_lines: lines - listed.iter().map(|error| error.count).sum::<u32>(),
            listed,
        }
    }
}

fn describe(kind: &ErrorKind, writers: &BTreeSet<String>) -> UnmatchedError {
    let sentence = format!(
        "{} logged this {}error {}{}{}: “{}”.",
        list(writers),
        if kind.is_fatal { "fatal " } else { "" },
        times(kind.count as usize),
        kind.period.map(|(from, to)| format!(", {}", period_of(from, to))).unwrap_or_default(),
        if kind.is_before_start { ", as the last one before a start" } else { "" },
        kind.text.split_whitespace().collect::<Vec<_>>().join(" "),
    );
    UnmatchedError { sentence, count: kind.count, place: kind.place }
}
