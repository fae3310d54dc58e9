//! Turns the events of clients, each a call or its end, into operations.

use super::arguments::{self, Arguments};
use super::datum::{Datum, ParseError, shown};
use super::guesses::Alternative;
use super::order::Times;
use super::reading::Reading;
use super::{Malformed, models};
use crate::check::linearizable::{Call, Model, Operation, Reply, Value};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;

/// An event of a client, as a file tells it.
pub(super) struct Event<'a> {
    pub(super) process: u64,
    /// `invoke`, `ok`, `fail` or `info`.
    pub(super) kind: &'a str,
    /// The name of the call.
    pub(super) f: &'a str,
    /// The key, where a field of its own has it.
    pub(super) key: Option<&'a Datum<'a>>,
    /// None if the event has no field for it.
    pub(super) value: Option<&'a Datum<'a>>,
    pub(super) time: Option<&'a Datum<'a>>,
}

impl<'a> Event<'a> {
    fn value_or_nil(&self) -> &'a Datum<'a> {
        self.value.unwrap_or(&Datum::Nil)
    }

    /// Returns true if the call is `:txn`, or its value has steps such as `[:r 9 nil]`.
    fn is_transaction(&self) -> bool {
        let is_step = |step: &Datum<'_>| match step {
            Datum::List(parts) if parts.len() == 3 => {
                matches!(parts[0].name(), Some("r" | "w" | "append" | "read" | "write"))
            }
            _ => false,
        };
        self.f == "txn" || matches!(self.value, Some(Datum::List(steps)) if steps.iter().any(is_step))
    }
}

/// An operation that was invoked and has not come to an end, with the place of its call.
struct Open {
    operation: Operation,
    f: String,
    has_value: bool,
    offset: usize,
}

/// Where the events of a history have their keys.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Keys {
    /// There are none: all events are about one object.
    Nowhere,
    /// The value is `[key value]`.
    InValues,
    /// In the field `:key`.
    InFields,
}

/// The calls that are under way.
#[derive(Default)]
pub(super) struct Events {
    open: BTreeMap<u64, Open>,
    /// The number of events so far. It serves as the time of calls and answers.
    count: u64,
    /// Known from the first event on.
    keys: Option<Keys>,
    arguments: Arguments,
    pub(super) times: Times,
}

impl Events {
    /// Adds the next event, which begins or ends an operation. `offset` is the event's position in the text,
    /// in bytes.
    pub(super) fn add(
        &mut self,
        reading: &mut Reading<'_>,
        event: &Event<'_>,
        offset: usize,
    ) -> Result<(), ParseError> {
        self.count += 1;
        self.arguments.record_value(event.value);
        if let Some(time) = event.time {
            reading.has_time_field = true;
            if !reading.options.ignores(reading.options.time_field()) {
                self.times.add(self.count, time, offset);
            }
        }
        // Names are compared in lower case, but a user's own model gets the names of its calls as they are
        // written.
        let f = if reading.model == Model::Own { event.f.into() } else { models::lower(event.f) };
        let kind = models::lower(event.kind);
        let is_written = kind == "invoke" && !is_cas(&f);
        let respelled = event.value.and_then(|value| reading.spellings.respell(value, is_written));
        let event = &Event { kind: &kind, f: &f, value: respelled.as_ref().or(event.value), ..*event };
        let result = match event.kind {
            "invoke" => self.handle_invoke(reading, event, offset),
            "ok" | "fail" | "info" => self.handle_completion(reading, event, offset),
            other => Err((":invoke, :ok, :fail or :info as :type".into(), format!(":{other}"))),
        };
        if result.is_err() && reading.model != Model::Own && event.is_transaction() {
            return Err(models::transaction_error());
        }
        result
    }

    /// Handles an `:invoke`: stores the call as the open operation of its process.
    /// Fails if the process already has an open operation, or if the call is not valid for the model.
    fn handle_invoke(
        &mut self,
        reading: &mut Reading<'_>,
        event: &Event<'_>,
        offset: usize,
    ) -> Result<(), ParseError> {
        let Event { process, f, .. } = *event;
        if self.open.contains_key(&process) {
            let expected = format!("the end of what process {process} has under way");
            return Err((expected, format!("another :invoke :{f}")));
        }
        // A user's own model (`Model::Own`) gets the whole value, so a pair is not split into key and value.
        let (key, value) = self.key_and_value(event, reading.model != Model::Own)?;
        let call = if is_drain(reading, f) { Call::Dequeue } else { models::call(reading.model, f, value)? };
        // Only for a store with versions is `:put` parsed as `Call::Put`. It is refused, because Jepsen's
        // events cannot express its answers. For a register or a plain store, `:put` is parsed as
        // `Call::Write` and is valid.
        if matches!(call, Call::Put(..)) {
            return Err(models::unknown_call_error(reading.model, f));
        }
        let key = key.key()?;
        // The names `:get` and `:put` mean a store in which a missing key reads as the empty string: see
        // `finish`.
        reading.empty_is_nil |= matches!(f, "get" | "put");
        let operation = Operation { process, key, call, called: self.count, returned: None };
        self.open.insert(process, Open { operation, f: f.into(), has_value: event.value.is_some(), offset });
        Ok(())
    }

    /// Ends the open operation of a process: `:ok` adds it to `reading` with its answer, `:info` adds it
    /// without one, `:fail` drops it. A `:drain` is added as one dequeue for each value. Fails if the event
    /// does not match an open call.
    fn handle_completion(
        &mut self,
        reading: &mut Reading<'_>,
        event: &Event<'_>,
        offset: usize,
    ) -> Result<(), ParseError> {
        let Event { process, kind, f, .. } = *event;
        let Some(Open { mut operation, f: invoked_f, has_value, offset: call_offset }) =
            self.open.remove(&process)
        else {
            return Err((format!("an :invoke of process {process} first"), format!(":{kind} :{f}")));
        };
        if invoked_f != f {
            return Err((
                format!("the end of :{invoked_f}, which process {process} has under way"),
                format!(":{f}"),
            ));
        }
        if let Some(key) = event.key
            && key.key()? != operation.key
        {
            return Err(("the key of the call".into(), shown(key)));
        }
        match kind {
            "fail" => {
                reading.failed_writes.add(&operation);
                Ok(())
            }
            "info" if is_drain(reading, f) => Err(unanswered_drain_error()),
            "info" => {
                self.arguments.unanswered(&mut operation.call, has_value, call_offset);
                reading.add(operation, call_offset).map(drop)
            }
            _ => {
                let value = event.value_or_nil();
                let answer = event.value.map(|value| self.strip_key(&operation, value).unwrap_or(value));
                self.arguments.answered(reading, &mut operation.call, has_value, answer, offset)?;
                if is_drain(reading, f) {
                    return self.add_drain(reading, &operation, value, offset);
                }
                let lacks_answer = answer.is_none() && arguments::returns_value(&operation.call);
                if lacks_answer && reading.uses_alternative(&Alternative::WithoutMissingAnswers) {
                    return reading.add(operation, offset).map(drop);
                }
                let reply = self.reply(reading.model, &operation, value)?;
                if matches!((&operation.call, &reply), (Call::CompareAndSet(..), Reply::Refused)) {
                    reading.note_at(
                        offset,
                        "a :cas that ends with :ok and false is taken as refused: the old value was another.",
                    );
                }
                operation.returned = Some((self.count, reply));
                reading.add(operation, offset).map(drop)
            }
        }
    }

    /// Adds a completed `:drain` to `reading`, as one copy of `dequeue` for each value in the list `values`.
    fn add_drain(
        &self,
        reading: &mut Reading<'_>,
        dequeue: &Operation,
        values: &Datum<'_>,
        offset: usize,
    ) -> Result<(), ParseError> {
        reading.note("A drain is taken as one dequeue for each of its values, in any order. It need not leave the queue empty.");
        for value in self.strip_key(dequeue, values)?.scalars()? {
            let returned = Some((self.count, Reply::Value(value)));
            reading.add(Operation { returned, ..dequeue.clone() }, offset)?;
        }
        Ok(())
    }

    /// Returns an event's key (nil if it has none) and its value. If `may_split_pair` is true, a pair is read
    /// as `[key value]`. Remembers where the first event has its key, and fails if a later event has it
    /// elsewhere.
    fn key_and_value<'a>(
        &mut self,
        event: &Event<'a>,
        may_split_pair: bool,
    ) -> Result<(&'a Datum<'a>, &'a Datum<'a>), ParseError> {
        let whole = event.value_or_nil();
        let is_cas = is_cas(event.f);
        let (found, key, value) = match (event.key, whole.pair()) {
            (Some(key), _) => (Keys::InFields, key, whole),
            // [old new] is a pair without a key; [key [old new]] is one with a key.
            (None, Some([key, value])) if may_split_pair && (!is_cas || matches!(value, Datum::List(_))) => {
                (Keys::InValues, key, value)
            }
            (None, _) => (Keys::Nowhere, &Datum::Nil, whole),
        };
        let expected = match *self.keys.get_or_insert(found) {
            keys if keys == found => return Ok((key, value)),
            Keys::Nowhere => "a value without a key, as in events before",
            Keys::InValues => "[key value], as in events before",
            Keys::InFields => "a :key, as in events before",
        };
        Err((expected.into(), shown(whole)))
    }

    /// Converts the value of an `:ok` to the kind of reply that the operation's call has.
    fn reply(&self, model: Model, operation: &Operation, value: &Datum<'_>) -> Result<Reply, ParseError> {
        let answer = || self.strip_key(operation, value);
        Ok(match &operation.call {
            Call::Own(..) => Reply::Own(value.json().into()),
            Call::Read if model == Model::Set => Reply::Values(answer()?.scalars()?),
            Call::Read | Call::Dequeue | Call::Pop | Call::Poll | Call::Peek => {
                Reply::Value(answer()?.scalar()?)
            }
            // An answer that is nil or only repeats the element does not say whether the set changed.
            Call::Add(element) | Call::Remove(element)
                if *value == Datum::Nil || answer()?.scalar().as_ref() == Ok(element) =>
            {
                Reply::Done
            }
            // Otherwise a set answers true or false, alone or as `[element answer]`.
            Call::Add(element) | Call::Remove(element) | Call::Contains(element) => {
                let flag = match answer()?.pair() {
                    Some([answered_element, flag]) if answered_element.scalar()? == *element => flag,
                    _ => answer()?,
                };
                Reply::Whether(
                    flag.as_bool().ok_or_else(|| flag.type_error("true or false as the answer of a set"))?,
                )
            }
            Call::Acquire | Call::Release | Call::CompareAndSet(..)
                if answer().is_ok_and(|answer| answer.as_bool() == Some(false)) =>
            {
                Reply::Refused
            }
            // The value does not matter, but a key in it must be that of the call.
            _ if value.pair().is_some() => answer().map(|_| Reply::Done)?,
            _ => Reply::Done,
        })
    }

    /// Returns the value of an `:ok`. If values are `[key value]` in this history, strips the key, and fails
    /// unless it is that of `operation`.
    fn strip_key<'a>(
        &self,
        operation: &Operation,
        value: &'a Datum<'a>,
    ) -> Result<&'a Datum<'a>, ParseError> {
        match (self.keys, value.pair()) {
            (Some(Keys::InValues), Some([key, answer])) if key.key()? == operation.key => Ok(answer),
            (Some(Keys::InValues), Some([key, _])) => Err(key.type_error("the key of the call")),
            (Some(Keys::InValues), None) => Err(value.type_error("[key value]")),
            _ => Ok(value),
        }
    }

    /// Adds the calls that never ended to `reading`, as operations without an answer; fails for an open
    /// `:drain`. If the history uses `:get` or `:put`, also replaces empty strings by nil in all operations,
    /// and drops appends of the empty string. Fails also if values are missing, or if the times of the events
    /// contradict their order.
    pub(super) fn finish(mut self, reading: &mut Reading<'_>) -> Result<(), Malformed> {
        reading.is_parsed = true;
        for Open { mut operation, f, has_value, offset } in self.open.into_values() {
            if is_drain(reading, &f) {
                return Err(reading.at(offset, unanswered_drain_error()));
            }
            self.arguments.unanswered(&mut operation.call, has_value, offset);
            reading.add(operation, offset).map_err(|wrong| reading.at(offset, wrong))?;
        }
        self.arguments.check(reading)?;
        self.times.reconcile(reading)?;
        if reading.empty_is_nil {
            reading.operations.retain_mut(|(operation, _)| replace_empty_by_nil(operation));
        }
        Ok(())
    }
}

fn is_cas(f: &str) -> bool {
    matches!(f, "cas" | "compare-and-set")
}

/// Returns true for the call `:drain`, which takes many values from a queue at the end of Jepsen's tests.
fn is_drain(reading: &Reading<'_>, f: &str) -> bool {
    f == "drain" && reading.model == Model::Queue
}

fn unanswered_drain_error() -> ParseError {
    ("a :drain that lists its values".into(), "one without an answer: check the history before it".into())
}

/// Replaces the empty string by nil, for a store in which a missing key reads as the empty string. Returns
/// false for an operation that then does nothing: it appends the empty string.
fn replace_empty_by_nil(operation: &mut Operation) -> bool {
    // Replaces the value by nil if it is the empty string.
    let none_if_empty = |value: &mut Value| {
        if value.as_ref().is_some_and(|text| text.is_empty()) {
            *value = None;
        }
    };
    match &mut operation.call {
        Call::Append(more) => return !more.is_empty(),
        Call::Write(value) => none_if_empty(value),
        Call::CompareAndSet(old, new) => [old, new].into_iter().for_each(none_if_empty),
        _ => {}
    }
    if let Some((_, Reply::Value(value))) = &mut operation.returned {
        none_if_empty(value);
    }
    true
}
