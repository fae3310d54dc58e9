//! Checks that the calls of a history have their values, and takes a value from the answer if only that has
//! it.

use super::datum::{Datum, ParseError};
use super::guesses::{Alternative, Scope};
use super::reading::Reading;
use super::{Doubt, Malformed};
use crate::check::linearizable::{Call, Model, Value};
use alloc::format;

/// What was seen of the values in a file. The offsets are those of the first such events.
#[derive(Default)]
pub(super) struct Arguments {
    has_value_field: bool,
    has_values: bool,
    /// True if some event spells out nil.
    has_nil: bool,
    /// True if the value of some call was taken from its answer.
    has_late_values: bool,
    /// A call that needs a value has no field for it.
    missing: Option<usize>,
    /// An answer that needs a value has no field for it.
    missing_answer: Option<usize>,
    /// A call without an answer has nil as its value.
    unanswered_nil: Option<usize>,
    /// An answer has another value than its call.
    differing: Option<usize>,
}

impl Arguments {
    /// Records the field `value` of any event of a client.
    pub(super) fn record_value(&mut self, value: Option<&Datum<'_>>) {
        self.has_value_field |= value.is_some();
        self.has_nil |= value == Some(&Datum::Nil);
        self.has_values |= value.is_some_and(|value| *value != Datum::Nil);
    }

    /// Records a call that gets no answer.
    pub(super) fn unanswered(&mut self, call: &mut Call, has_field: bool, offset: usize) {
        if let Some(None) = argument(call) {
            let first = if has_field { &mut self.unanswered_nil } else { &mut self.missing };
            first.get_or_insert(offset);
        }
    }

    /// Compares a call with the value of its `:ok`, and completes it. `has_field` is true if the call has the
    /// field `value`.
    pub(super) fn answered(
        &mut self,
        reading: &mut Reading<'_>,
        call: &mut Call,
        has_field: bool,
        answer: Option<&Datum<'_>>,
        offset: usize,
    ) -> Result<(), ParseError> {
        if answer.is_none() && returns_value(call) {
            self.missing_answer.get_or_insert(offset);
            reading.note_at(offset, "the answer has no value, so it is taken as nil.");
        }
        let is_of_set = Model::Set.has(call);
        let Some(argument) = argument(call) else { return Ok(()) };
        // A set's own answers, true and false, are no elements.
        let is_flag = |answer: &Datum<'_>| answer.as_bool().is_some() || answer.pair().is_some();
        match answer.filter(|&answer| *answer != Datum::Nil && !(is_of_set && is_flag(answer))) {
            None if !has_field => _ = self.missing.get_or_insert(offset),
            Some(answer) if argument.is_none() => {
                (*argument, self.has_late_values) = (answer.scalar()?, true);
                reading
                    .note_at(offset, "the call has its value only in its answer, so it is taken from there.");
            }
            Some(answer) if !is_of_set && answer.scalar().as_ref() != Ok(argument) => {
                self.differing.get_or_insert(offset);
                reading
                    .note_at(offset, "the answer has another value than its call. That of the call counts.");
            }
            _ => {}
        }
        Ok(())
    }

    /// Fails if values are missing or in doubt. Without them almost any history would be linearizable.
    pub(super) fn check(&self, reading: &mut Reading<'_>) -> Result<(), Malformed> {
        let error =
            |offset, expected: &str, found: &str| Err(Malformed::at(reading.text, offset, expected, found));
        let operations = || reading.operations.iter().map(|(operation, _)| operation);
        let needs_values = !matches!(reading.model, Model::Lock | Model::Own);
        let lacks_values = needs_values && !self.has_values && operations().any(|one| !one.call.is_read());
        let lacks_field = !self.has_value_field && self.missing.or(self.missing_answer).is_some();
        let other_field = reading.ignored_field();
        if lacks_field || lacks_values && other_field.is_some() {
            let advice =
                other_field.map(|other| format!(": if `{other}` or another field has the values, rename it"));
            return error(0, "a column or field `value`", &format!("none{}", advice.unwrap_or_default()));
        }
        if let Some(offset) = self.missing {
            return error(
                offset,
                "a value in the call or its answer",
                "none: write nil or null if that is meant",
            );
        }
        if let Some(offset) = self.unanswered_nil.or(self.differing).filter(|_| self.has_late_values) {
            let found = "values that only answers have, so this call is unclear: give each :invoke its value";
            return error(offset, "the value of each call in its :invoke", found);
        }
        if lacks_values {
            reading.note("Every value in the file is nil, so the verdict says little about the system.");
        }
        // A program that leaves out every nil means nil. In any other file the value was lost.
        if self.missing_answer.is_some() && self.has_nil {
            let doubt = Doubt::about_missing_answer();
            reading.guess(doubt, Alternative::WithoutMissingAnswers, Scope::NotLinearizable);
        }
        Ok(())
    }
}

/// Returns true for a call whose answer is a value.
pub(super) fn returns_value(call: &Call) -> bool {
    matches!(call, Call::Read | Call::Dequeue | Call::Pop | Call::Poll | Call::Peek)
}

/// Returns the single value that a call writes or asks about; none for a call that has no such value.
pub(super) fn argument(call: &mut Call) -> Option<&mut Value> {
    match call {
        Call::Write(value) | Call::Enqueue(value) | Call::Push(value) | Call::Insert(value) => Some(value),
        Call::Add(value) | Call::Remove(value) | Call::Contains(value) => Some(value),
        _ => None,
    }
}
