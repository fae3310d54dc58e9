//! The fields that the reader does not know, and whether one of them could be the key, the time or the answer.
//!
//! A field is judged by its values alone, since it can have any name.

use super::datum::{Datum, shown};
use super::guesses::{Alternative, Guess, Scope};
use super::timestamp::{self, Timestamp};
use super::{Doubt, Options};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// If this many calls all have different values, the field probably numbers the requests.
const MIN_REQUEST_IDS: usize = 8;

/// A client's clock takes at least this many steps forward for each step back.
const MIN_STEPS_FORWARD: usize = 10;

/// The number of fields that a note lists.
const MAX_NAMES: usize = 12;

/// What a record of the file is.
#[derive(Clone, Copy)]
pub(super) enum Role {
    /// A whole operation, which has its own times.
    Operation,
    /// The call of this process.
    Call(u64),
    /// The end of the call of `process`. `can_refuse` is true for the `:ok` of a call that may answer false.
    End { process: u64, can_refuse: bool },
    /// A record whose unknown fields cannot matter.
    Other,
}

/// The information that the known fields of a file do not give.
pub(super) struct Missing {
    pub(super) keys: bool,
    /// True if there are neither times nor an `index`.
    pub(super) order: bool,
    /// True if every read is answered with nil.
    pub(super) answers: bool,
}

#[derive(Default)]
pub(super) struct UnknownFields(BTreeMap<String, Field>);

#[derive(Default)]
struct Field {
    /// Its different values in calls.
    values: BTreeSet<String>,
    calls: usize,
    /// The offset of the first call in which it has a second value.
    first_difference: Option<usize>,
    /// Its value in the open call of each process.
    open: BTreeMap<u64, String>,
    /// True if some call and its end have different values.
    changes: bool,
    /// True if some call and its end have the same value.
    repeats: bool,
    /// True if some end has it, and its call does not.
    is_added: bool,
    /// True if it is false in an `:ok` of a call that can be refused.
    may_refuse: bool,
    clock: Clock,
}

/// How much the values of a field look like times.
#[derive(Default)]
struct Clock {
    has_other_values: bool,
    has_colons: bool,
    /// True if some value is not a time after the one before it in the file.
    is_unordered: bool,
    latest: Option<Timestamp>,
    latest_of_process: BTreeMap<u64, Timestamp>,
    steps_forward: usize,
    steps_back: usize,
}

impl UnknownFields {
    /// Records a field of the record at the byte `offset`.
    pub(super) fn add(&mut self, name: &str, value: &Datum<'_>, role: Role, offset: usize) {
        let field = self.0.entry(name.into()).or_default();
        if *value == Datum::Nil {
            return;
        }

        let text = value.name().map_or_else(|| value.to_string(), String::from);
        match role {
            Role::Operation => field.add_call(text, offset),
            Role::Call(process) => {
                field.clock.add(process, &text);
                field.open.insert(process, text.clone());
                field.add_call(text, offset);
            }
            Role::End { process, can_refuse } => {
                field.clock.add(process, &text);
                let in_call = field.open.remove(&process);
                let is_new = in_call.as_ref() != Some(&text);
                field.is_added |= in_call.is_none();
                field.changes |= in_call.is_some() && is_new;
                field.repeats |= !is_new;
                field.may_refuse |= can_refuse && is_new && value.as_bool() == Some(false);
            }
            Role::Other => {}
        }
    }

    /// Returns the name of one of the fields, if there is any.
    pub(super) fn any(&self) -> Option<&String> {
        self.0.keys().next()
    }

    /// Returns a field that differs between calls, with the offset of the call in which it first does.
    pub(super) fn differing(&self) -> Option<(&String, usize)> {
        self.0.iter().find_map(|(name, field)| Some((name, field.first_difference?)))
    }

    /// Returns a sentence that lists the fields; none if there are none.
    pub(super) fn note(&self) -> Option<String> {
        let names: Vec<String> = self.0.keys().take(MAX_NAMES).map(shown).collect();
        let more = if self.0.len() > MAX_NAMES { " and more" } else { "" };
        (!names.is_empty()).then(|| format!("Ignored: {}{more}.", names.join(", ")))
    }

    /// Returns a guess for each field that could be something that the file lacks.
    pub(super) fn guesses(&self, missing: &Missing, options: &Options) -> Vec<Guess> {
        let mut guesses = Vec::new();
        for (name, field) in &self.0 {
            if missing.keys && field.values.len() > 1 && !field.changes {
                // With the numbers of requests as keys, no read could see a write, and every history would fail.
                let are_request_ids = field.calls >= MIN_REQUEST_IDS && field.values.len() == field.calls;
                let scope = if are_request_ids { Scope::NotLinearizable } else { Scope::Both };
                let other = Alternative::Key(name.clone());
                guesses.push(Guess { doubt: Doubt::about_key(name, options), other, scope });
            }

            let is_time = field.calls > 0 && field.clock.is_plausible();
            // Numbers that rise from line to line give the order of the lines.
            let may_reorder = field.clock.is_unordered || field.clock.has_colons;
            if missing.order && is_time && may_reorder && (field.values.len() > 1 || field.changes) {
                let advances = field.changes || !field.repeats;
                let other = Alternative::Time { field: name.clone(), advances };
                guesses.push(Guess { doubt: Doubt::about_time(name, options), other, scope: Scope::Both });
            }

            let is_in_answers = field.is_added || field.changes && !is_time;
            if missing.answers && is_in_answers || field.may_refuse {
                let doubt = Doubt::about_answers(name, options);
                guesses.push(Guess { doubt, other: Alternative::Unknown, scope: Scope::Both });
            }
        }
        guesses
    }
}

impl Field {
    fn add_call(&mut self, value: String, offset: usize) {
        self.calls += 1;
        self.values.insert(value);
        if self.values.len() > 1 {
            self.first_difference.get_or_insert(offset);
        }
    }
}

impl Clock {
    fn add(&mut self, process: u64, text: &str) {
        let time = timestamp::parse(text);
        let has_colon =
            text.as_bytes().windows(3).any(|three| matches!(three, [b'0'..=b'9', b':', b'0'..=b'9']));
        // A value can be a time although we cannot parse it: `10 ms`, or `May 1, 1:00:00 PM`.
        let begins_with_digit = text.starts_with(|first: char| first.is_ascii_digit());
        self.has_other_values |= time.is_none() && !has_colon && !begins_with_digit;
        self.has_colons |= has_colon;
        self.is_unordered |= time <= self.latest;
        self.latest = time;

        let Some(time) = time else { return };
        let before = self.latest_of_process.insert(process, time).unwrap_or(time);
        self.steps_forward += usize::from(time > before);
        self.steps_back += usize::from(time < before);
    }

    fn is_plausible(&self) -> bool {
        let runs_forward = self.steps_back * MIN_STEPS_FORWARD <= self.steps_forward;
        !self.has_other_values && (self.has_colons || runs_forward)
    }
}
