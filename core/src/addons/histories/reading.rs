//! One attempt to parse a history file for one model: the settings, the operations so far, and the fields
//! that were ignored.

use super::datum::{Datum, ParseError, shown};
use super::fields::{Missing, Role, UnknownFields};
use super::guesses::{Alternative, Guess, Scope};
use super::initial::FailedWrites;
use super::malformed::line_and_column;
use super::order::Ties;
use super::spelling::Spellings;
use super::syntax::Reader;
use super::{Doubt, History, MAX_OPERATIONS, Malformed, Options, etcd, jepsen, lines, number};
use crate::check::linearizable::{Call, Model, Operation, Reply};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The formats that are read, for an error.
pub(super) const FORMATS: &str = "Jepsen's events (EDN, JSON, CSV or its log), a line of JSON for each \
    operation, etcd's operations.json, a page of Porcupine, or bars such as |--Wx1--|";

/// Files that people take for histories: a field of their first record, and what they are.
const NOT_HISTORIES: [(&str, &str); 6] = [
    ("valid?", "Jepsen's results.edn: take the history.edn beside it"),
    ("Responses", "etcd's watch.json: take the files operations.json"),
    ("caller", "a server's log or a trace of etcd's Raft, which has no operations of clients"),
    ("acts", "a saved run: open it in the laboratory, and choose “This run” under History"),
    ("traceEvents", "a trace for Perfetto"),
    ("src", "Maelstrom's messages: take the history.edn of the run"),
];

/// Jepsen's usual fields, which say nothing about what was asked of which object.
const IRRELEVANT: [&str; 8] =
    ["time", "error", "exception", "node", "debug", "final?", "latency", "duration"];

/// The fields without which a history would mean something else, so that they cannot be ignored.
const REQUIRED: [&str; 8] = ["process", "type", "f", "value", "index", "call", "called", "returned"];

impl Options {
    pub(super) fn key_field(&self) -> &str {
        self.key.as_deref().map_or("key", |key| key.trim_start_matches(':'))
    }

    pub(super) fn time_field(&self) -> &str {
        self.time.as_deref().map_or("time", |time| time.trim_start_matches(':'))
    }

    pub(super) fn ignores(&self, field: &str) -> bool {
        let Some(list) = &self.ignore else { return false };
        let is_listed = |part: &str| {
            list.split(',').any(|name| name.trim().trim_start_matches(':').eq_ignore_ascii_case(part.trim()))
        };
        // The name of a column can have a comma itself.
        field.split(',').all(is_listed)
    }
}

/// The state of one attempt to read a text: its settings, and the operations and notes so far.
pub(super) struct Reading<'a> {
    pub(super) text: &'a str,
    pub(super) model: Model,
    pub(super) options: &'a Options,
    /// What replaces the usual choices, if the file is read again to test a guess.
    alternatives: &'a [Alternative],
    guesses: Vec<Guess>,
    /// True if some event has the field of the time.
    pub(super) has_time_field: bool,
    /// True if the events are in an order that neither times nor an `index` confirm.
    pub(super) lacks_order: bool,
    /// True if the file has any event or operation, even one that failed.
    pub(super) has_events: bool,
    /// True if calls are `:get` and `:put`, as of a store in which a missing key reads as the empty string.
    pub(super) empty_is_nil: bool,
    /// True once every record is parsed. An error after that does not mean that the model is wrong.
    pub(super) is_parsed: bool,
    pub(super) notes: BTreeSet<String>,
    /// Notes about single lines, each with the offset of its first line and the number of further lines.
    line_notes: BTreeMap<&'static str, (usize, u64)>,
    unknown_fields: UnknownFields,
    pub(super) spellings: Spellings,
    /// The operations, each with the offset of its answer, or of its call if it has none.
    pub(super) operations: Vec<(Operation, usize)>,
    /// The ties between clients whose order in the file may be arbitrary.
    pub(super) ties: Ties,
    pub(super) failed_writes: FailedWrites,
}

impl<'a> Reading<'a> {
    /// Begins to read `text` as a history for `model`.
    pub(super) fn new(
        text: &'a str,
        model: Model,
        options: &'a Options,
        alternatives: &'a [Alternative],
    ) -> Reading<'a> {
        Reading {
            text,
            model,
            options,
            alternatives,
            guesses: Vec::new(),
            has_time_field: false,
            lacks_order: false,
            has_events: false,
            empty_is_nil: false,
            is_parsed: false,
            notes: BTreeSet::new(),
            line_notes: BTreeMap::new(),
            unknown_fields: UnknownFields::default(),
            spellings: Spellings::new(options.values),
            operations: Vec::new(),
            ties: Ties::new(),
            failed_writes: FailedWrites::default(),
        }
    }

    /// Detects the format of the text from its first record, and parses the whole text in that format.
    pub(super) fn any_format(&mut self) -> Result<(), Malformed> {
        // A text that does not begin with maps can only be a table or a log of Jepsen's events.
        let Some(mut reader) = Reader::of_records(self.text) else { return jepsen::read_into(self) };
        // If the first record is missing or malformed, the likelier parser runs and reports any error.
        let Ok(Some(first)) = reader.record("") else {
            return if reader.is_json { lines::read_into(self) } else { jepsen::read_into(self) };
        };
        // True if the first record has this field.
        let has = |name: &str| first.datum.field(name).is_some();
        // `call` and `called` are fields of this project's lines of JSON; `process` and `f` are fields of
        // Jepsen's events.
        if etcd::is_this_format(self.text) {
            etcd::read_into(self)
        } else if (has("call") || has("called")) && !has("f") {
            lines::read_into(self)
        } else if has("process") || has("f") {
            jepsen::read_into(self)
        } else {
            let other = NOT_HISTORIES.iter().find(|(field, _)| has(field));
            Err(Malformed::at(
                self.text,
                first.offset,
                FORMATS,
                other.map_or_else(|| shown(&first.datum), |&(_, advice)| advice.into()),
            ))
        }
    }

    /// Parses the text record by record, and calls `take` with each record and its byte offset. Stops at the
    /// first error. `expected` describes a record in the message of a syntax error, for example "an operation
    /// as a line of JSON".
    pub(super) fn records(
        &mut self,
        expected: &str,
        take: &mut dyn FnMut(&mut Self, &Datum<'a>, usize) -> Result<(), ParseError>,
    ) -> Result<(), Malformed> {
        let mut reader = Reader::of_records(self.text).unwrap_or(Reader::new(self.text));
        while let Some(record) = reader.record(expected)? {
            self.has_events = true;
            take(self, &record.datum, record.offset).map_err(|wrong| self.at(record.offset, wrong))?;
        }
        Ok(())
    }

    /// Turns what was expected and found into an error with the line and column of this byte.
    pub(super) fn at(&self, offset: usize, (expected, found): ParseError) -> Malformed {
        Malformed::at(self.text, offset, expected, found)
    }

    /// Adds a sentence to show with the verdict, unless it is already there.
    pub(super) fn note(&mut self, note: &str) {
        if !self.notes.contains(note) {
            self.notes.insert(note.into());
        }
    }

    /// Adds a note about the line at the byte `offset`. Further lines with the same note are only counted.
    pub(super) fn note_at(&mut self, offset: usize, note: &'static str) {
        self.line_notes.entry(note).and_modify(|(_, more)| *more += 1).or_insert((offset, 0));
    }

    /// Adds the operation found at the byte `offset` and returns true. If it is a read of nil and
    /// `nil_is_unknown` is set, adds a note instead and returns false. Fails if the history already has
    /// `MAX_OPERATIONS` operations.
    pub(super) fn add(&mut self, operation: Operation, offset: usize) -> Result<bool, ParseError> {
        if self.options.nil_is_unknown && reads_nil(&operation) {
            self.note("Reads of nil are taken as unknown, as Jepsen takes them, and are left out.");
            return Ok(false);
        }
        if self.operations.len() == MAX_OPERATIONS {
            return Err(("at most 1,000,000 operations".into(), "one more".into()));
        }
        self.operations.push((operation, offset));
        Ok(true)
    }

    /// Records that the file could also be read in the way `other`.
    pub(super) fn guess(&mut self, doubt: Doubt, other: Alternative, scope: Scope) {
        self.guesses.push(Guess { doubt, other, scope });
    }

    /// Returns true if the file is to be read in the way `other`.
    pub(super) fn uses_alternative(&self, other: &Alternative) -> bool {
        self.alternatives.contains(other)
    }

    /// Remembers the unknown fields of the record at the byte `offset`. `known` names those that the parser
    /// knows.
    pub(super) fn ignore_unknown_fields(
        &mut self,
        record: &Datum<'_>,
        known: &[&str],
        role: Role,
        offset: usize,
    ) {
        let named = [self.options.key_field(), self.options.time_field()];
        for (name, value) in record.fields() {
            let name = name.name().unwrap_or("?");
            let is_known = known.contains(&name) || named.contains(&name) || IRRELEVANT.contains(&name);
            if !is_known && !self.options.ignores(name) {
                self.unknown_fields.add(name, value, role, offset);
            }
        }
    }

    /// Returns the name of one unknown field that the parser ignored, if there was any.
    pub(super) fn ignored_field(&self) -> Option<&String> {
        self.unknown_fields.any()
    }

    /// Fails if an option would have no effect on the text that was read.
    pub(super) fn check_options(&self) -> Result<(), Malformed> {
        let mut required = REQUIRED.into_iter().chain([self.options.key_field()]);
        if let Some(field) = required.find(|field| self.options.ignores(field)) {
            return Err(Malformed::at(self.text, 0, "a field that can be ignored", shown(&field)));
        }
        if self.options.time.is_some() && self.has_events && !self.has_time_field {
            let expected = format!("events with their time in {}", shown(&self.options.time_field()));
            return Err(Malformed::at(self.text, 0, expected, "none"));
        }
        Ok(())
    }

    /// Returns all guesses about the text that was read, and forgets them.
    pub(super) fn take_guesses(&mut self) -> Vec<Guess> {
        let operations = || self.operations.iter().map(|(operation, _)| operation);
        let answers =
            || operations().filter_map(Operation::reply).filter(|reply| matches!(reply, Reply::Value(_)));
        let missing = Missing {
            keys: operations().all(|operation| operation.key.is_none()),
            order: self.lacks_order,
            answers: answers().next().is_some() && answers().all(|reply| *reply == Reply::Value(None)),
        };
        if self.model == Model::PriorityQueue && self.options.model.is_none() {
            self.guess(Doubt::about_priority(), Alternative::LargestFirst, Scope::NotLinearizable);
        }

        let mut guesses = self.unknown_fields.guesses(&missing, self.options);
        guesses.append(&mut self.guesses);
        guesses.extend(self.spellings.guesses());
        guesses
    }

    /// Runs the parser `read` and returns the history without notes. An unknown field that could be a key is
    /// then an error, since a bare history cannot carry a doubt.
    pub(super) fn strictly(
        text: &str,
        model: Model,
        read: fn(&mut Reading<'_>) -> Result<(), Malformed>,
    ) -> Result<History, Malformed> {
        let options = Options::default();
        let mut reading = Reading::new(text, model, &options, &[]);
        read(&mut reading)?;
        if let Some((name, offset)) = reading.unknown_fields.differing() {
            let found = format!("`{name}`: call it :key if it says which object is meant, or else remove it");
            return Err(Malformed::at(text, offset, "no unknown field that differs between calls", found));
        }
        Ok(reading.finish().0)
    }

    /// Returns the history, sorted by call and with a line number for each operation, and the warnings,
    /// including those about ignored fields.
    pub(super) fn finish(mut self) -> (History, Vec<String>) {
        self.notes.extend(self.unknown_fields.note());
        self.note_similar_keys();
        for (note, &(offset, more)) in &self.line_notes {
            let (line, _) = line_and_column(self.text, offset);
            let more = if more == 0 { String::new() } else { format!(" and {more} more") };
            self.notes.insert(format!("Line {line}{more}: {note}"));
        }
        self.operations.sort_unstable_by_key(|(operation, offset)| (operation.called, *offset));
        let lines = self.line_numbers();
        let operations = self.operations.into_iter().map(|(operation, _)| operation).collect();
        (History { operations, lines }, self.notes.into_iter().collect())
    }

    /// Adds a warning if two keys are spellings of one number, since a spreadsheet may have changed one of
    /// them.
    fn note_similar_keys(&mut self) {
        let keys =
            || self.operations.iter().filter_map(|(operation, _)| Some(operation.key.as_ref()?.as_str()));
        let respelled: BTreeMap<_, _> =
            keys().filter_map(|key| Some((number::plain(key).filter(|plain| plain != key)?, key))).collect();
        if respelled.is_empty() {
            return;
        }
        let similar = keys().find_map(|key| {
            respelled.get(&number::plain(key)?).filter(|&&other| other != key).map(|other| (key, other))
        });
        if let Some((key, other)) = similar {
            let (key, other) = (shown(&key), shown(&other));
            self.notes.insert(format!(
                "The keys {key} and {other} are the same number, but are taken as two keys."
            ));
        }
    }

    /// Returns the line of each operation, from 1. Visits the operations by offset, to scan the text only
    /// once.
    fn line_numbers(&self) -> Vec<u32> {
        let mut offsets: Vec<(usize, usize)> =
            self.operations.iter().map(|&(_, offset)| offset).zip(0..).collect();
        offsets.sort_unstable();
        let (mut lines, mut line, mut scanned) = (alloc::vec![0; offsets.len()], 1, 0);
        for (offset, index) in offsets {
            line += self.text[scanned..offset].matches('\n').count() as u32;
            (lines[index], scanned) = (line, offset);
        }
        lines
    }
}

pub(super) fn reads_nil(operation: &Operation) -> bool {
    operation.call == Call::Read && operation.reply() == Some(&Reply::Value(None))
}
