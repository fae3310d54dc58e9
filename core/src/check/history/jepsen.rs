//! Jepsen's forms: events in EDN or JSON, as a list of maps or one map after the other; a table of them; and the lines of its log.
//!
//! ```text
//! {:process 0, :type :invoke, :f :write, :value 1}
//! {:process 1, :type :invoke, :f :read,  :value nil}
//! {:process 0, :type :ok,     :f :write, :value 1}
//! {:process 1, :type :info,   :f :read,  :value nil}
//! ```
//! ```text
//! INFO  jepsen.util - 0  :invoke  :write  1
//! INFO  jepsen.util - 0  :ok  :write  1
//! ```
//!
//! `:ok` was done, `:fail` did not happen, `:info` may have happened or may yet; so may what has no completion at all. Where a
//! history is about many keys, the field `:key` has the key, or values are `[key value]`. Calls are `:read`, `:write`,
//! `:cas [old new]`, and, of a store, `:append` and `:delete`, of a queue `:enqueue` and `:dequeue`; `models` has all.
//!
//! `:get` and `:put` are the calls of a store in which a missing key reads as the empty string: where they occur, `""` and `nil`
//! are the same value.
//!
//! Events of the nemesis are skipped. A read of `nil` says that there was no value; Knossos takes it as unknown, and
//! [`Options`](super::Options) can do so too.
//!
//! Events happen in the order in which they stand; `:index`, where it is given, must go up with it. Values are numbers, strings,
//! keywords, symbols, `true`, `false` and `nil`. A number and the string of its digits are taken for the same.
//!
//! A `Reading` collects the operations and warnings (*notes*) of one file. A `Datum` is a parsed EDN or JSON
//! value. A `Wrong` is an error, which `datum.is_not(expected)` creates: what was expected, and what was
//! found.

use super::datum::{Datum, Wrong, quoted, shown};
use super::events::{Event, Events};
use super::reading::{FORMS, Reading};
use super::syntax::Reader;
use super::table::Table;
use super::{History, Malformed};
use crate::check::linearizable::{Call, Model, Operation, Reply, Value};
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::Write;

/// Parses a history of operations on an object of the kind `model`, such as a register or a queue.
///
/// # Errors
/// The first event that is not valid, and why.
pub fn read(text: &str, model: Model) -> Result<History, Malformed> {
    Reading::new(text, model).strictly(read_into)
}

/// Parses the text of `reading` as Jepsen's events (EDN, JSON, a table or a log), and adds their operations to `reading`.
pub(super) fn read_into(reading: &mut Reading<'_>) -> Result<(), Malformed> {
    let (mut events, mut last_index, mut has_values) = (Events::default(), None, false);
    // Handles the map of one event: checks its `:index`, remembers its unknown fields, and adds it to `events` if a client made it.
    let mut add_event = |reading: &mut Reading<'_>, map: &Datum<'_>, offset: usize| {
        check_index_order(map, &mut last_index)?;
        let Some(event) = parse_event(reading, map)? else { return Ok(()) };
        has_values |= *event.value != Datum::Nil;
        reading.pass_over(
            map,
            &["process", "type", "f", "value", "index"],
            (event.kind == "invoke").then_some(offset),
        );
        events.add(reading, &event, offset)
    };
    if let Some(reader) = Reader::of_records(reading.text) {
        reading.records(
            if reader.is_json { "an event as a JSON object" } else { "an event as an EDN map" },
            &mut add_event,
        )?;
    } else if let Some(table) = Table::of(reading.text) {
        table.read(reading, add_event)?;
    } else {
        // A log line has no named fields, so the check for values in an ignored field does not apply.
        has_values = true;
        read_log(reading, &mut events)?;
    }
    // Refuse a history whose values seem to be in an ignored field. All its values would be nil, so it would
    // wrongly pass as linearizable.
    if !has_values
        && !matches!(reading.model, Model::Lock | Model::Own)
        && let Some(other) = reading.passed_over()
        && reading.operations.iter().any(|(one, _)| !one.call.is_read())
    {
        return Err(Malformed::at(
            reading.text,
            0,
            "events with a :value",
            format!("none: if `{other}` or another field has the values, rename it"),
        ));
    }
    events.finish(reading)
}

/// Checks that an event's `:index`, if it has one, is above `last_index`, and stores it there.
fn check_index_order(map: &Datum<'_>, last_index: &mut Option<u64>) -> Result<(), Wrong> {
    // Jepsen writes -1 for an event that has no index yet.
    let Some(index) = map.field("index").filter(|index| !matches!(index, Datum::Nil | Datum::Word("-1")))
    else {
        return Ok(());
    };
    let index = index.whole().ok_or_else(|| index.is_not("a number as :index"))?;
    match last_index.replace(index) {
        Some(last) if index <= last => Err((format!("an :index above {last}"), index.to_string())),
        _ => Ok(()),
    }
}

/// Parses a map as a client's event. Returns none for an event of the nemesis, the process with which Jepsen injects faults.
/// Also returns none, and adds a note to `reading`, if the process is another keyword.
fn parse_event<'a>(reading: &mut Reading<'_>, map: &'a Datum<'a>) -> Result<Option<Event<'a>>, Wrong> {
    if !matches!(map, Datum::Map(_)) {
        return Err(map.is_not("an event as a map"));
    }
    // The keyword or string in the field `name`. `missing` is what the error expects if there is no such field.
    let word = |name: &str, missing: &str| {
        let found = map.field(name).ok_or_else(|| map.is_not(missing))?;
        found.name().ok_or_else(|| found.is_not(format!("a keyword as :{name}")))
    };
    let process = map.field("process").ok_or_else(|| map.is_not("an event with a :process"))?;
    let Some(process) = process.whole() else {
        return match process {
            _ if process.name() == Some("nemesis") => Ok(None),
            // Each such keyword adds a note. After 100 notes it is an error, so that the notes stay few.
            Datum::Word(word) if word.starts_with(':') && reading.notes.len() < 100 => {
                reading.note(&format!(
                    "Passed over: the events of {}. Only a process with a number is a client.",
                    shown(word)
                ));
                Ok(None)
            }
            _ => Err(process.is_not("a client's number or :nemesis as :process")),
        };
    };
    let value = map.field("value").unwrap_or(&Datum::Nil);
    // Histories for Elle, Jepsen's checker of transactions, may leave out `:f`, because their only call is `:txn`.
    let is_transaction = matches!(value, Datum::List(steps) if matches!(steps.first(), Some(Datum::List(_))));
    let f =
        if is_transaction && map.field("f").is_none() { "txn" } else { word("f", "an event with an :f")? };
    let kind = word("type", "an event with a :type")?;
    Ok(Some(Event { process, kind, f, key: map.field(reading.key), value }))
}

/// Parses the lines of Jepsen's log that contain an event, and adds them to `events`. Other lines are skipped.
fn read_log(reading: &mut Reading<'_>, events: &mut Events) -> Result<(), Malformed> {
    let (text, mut offset) = (reading.text, 0);
    for line in text.split_inclusive('\n') {
        let start = offset;
        offset += line.len();
        let Some((process, kind, f, value)) = split_log_line(line.trim_start_matches('\u{feff}')) else {
            continue;
        };
        // Parse one EDN value. The 1 is its depth of nesting, as for a field of an event's map.
        let value = Reader::new(value)
            .datum(1)
            .map_err(|found| Malformed::at(text, start, "a value in EDN", found))?;
        reading.has_events = true;
        events
            .add(reading, &Event { process, kind, f, key: None, value: &value }, start)
            .map_err(|wrong| reading.at(start, wrong))?;
    }
    if !reading.has_events {
        return Err(Malformed::at(text, 0, FORMS, shown(&text.trim().lines().next().unwrap_or(""))));
    }
    Ok(())
}

/// Splits a log line such as `… 0 :invoke :write 1` into process, type, call and value; none if the line has no event.
fn split_log_line(line: &str) -> Option<(u64, &str, &str, &str)> {
    let (mut before, mut rest) = split_first_word(line);
    while !rest.is_empty() {
        let (next, after) = split_first_word(rest);
        if let (Ok(process), Some(kind)) = (before.parse(), next.strip_prefix(':')) {
            let (f, value) = split_first_word(after);
            let value = value.trim();
            return Some((process, kind, f.strip_prefix(':')?, if value.is_empty() { "nil" } else { value }));
        }
        (before, rest) = (next, after);
    }
    None
}

/// Splits a text into its first word and the rest.
fn split_first_word(text: &str) -> (&str, &str) {
    let text = text.trim_start();
    text.split_at(text.find(char::is_whitespace).unwrap_or(text.len()))
}

/// Formats a history as Jepsen's EDN: one event a line, in the order in which they happened. Puts with versions, and calls of etcd or of a
/// user's model, cannot be parsed again from this format; use [`lines`](super::lines) for them.
pub fn write(operations: &[Operation]) -> String {
    let keyed = operations.iter().any(|operation| operation.key.is_some());
    // Each event is its time, true for a completion, and the position of its operation.
    let mut events: Vec<(u64, bool, usize)> = Vec::new();
    for (position, operation) in operations.iter().enumerate() {
        events.push((operation.called, false, position));
        events.extend(operation.returned.as_ref().map(|&(at, _)| (at, true, position)));
    }
    // What happens at one time overlaps, so calls come first.
    events.sort_unstable();
    let processes = sequential_processes(operations, &events);
    let mut text = String::new();
    for (index, (at, is_completion, position)) in events.into_iter().enumerate() {
        let operation = &operations[position];
        let kind = match operation.reply() {
            _ if !is_completion => "invoke",
            // A refused call had no effect, which is `:fail`. Only a lock's refusal is written as `:ok` with the value false.
            Some(Reply::Refused) if !Model::Lock.has(&operation.call) => "fail",
            // A put with a version gets this reply if its key does not exist, and then has no effect.
            Some(Reply::Value(None)) if matches!(operation.call, Call::Put(..)) => "fail",
            Some(Reply::Maybe) => "info",
            _ => "ok",
        };
        let (f, value) = f_and_value(operation, is_completion);
        let value = if keyed { format!("[{} {value}]", written(&operation.key)) } else { value };
        let process = processes[position];
        // Writing to a string cannot fail.
        let _ = writeln!(
            text,
            "{{:process {process}, :type :{kind}, :f :{f}, :value {value}, :time {at}, :index {index}}}"
        );
    }
    text
}

/// Returns the process number to write for each operation. Jepsen allows a process one open call, so a client that calls again before its
/// answer goes on under a new number. `events` are sorted; each is a time, true for an answer, and its operation's index.
fn sequential_processes(operations: &[Operation], events: &[(u64, bool, usize)]) -> Vec<u64> {
    let mut processes: Vec<u64> = operations.iter().map(|operation| operation.process).collect();
    let used: BTreeSet<u64> = processes.iter().copied().collect();
    let mut unused = (0..).filter(|number| !used.contains(number));
    // The number under which each client goes on now, and the numbers that have an open call.
    let (mut current, mut open) = (BTreeMap::new(), BTreeSet::new());
    for &(_, is_completion, position) in events {
        if is_completion {
            open.remove(&processes[position]);
            continue;
        }
        let process = current.entry(processes[position]).or_insert(processes[position]);
        while !open.insert(*process) {
            *process = unused.next().expect("there are more numbers than operations");
        }
        processes[position] = *process;
    }
    processes
}

/// Returns the `:f` and the `:value` to write for an operation's call or, with `is_completion`, for its
/// completion.
fn f_and_value(operation: &Operation, is_completion: bool) -> (&str, String) {
    let answer = match operation.reply() {
        Some(Reply::Value(value)) if is_completion => written(value),
        Some(Reply::Versioned(value, version)) if is_completion => {
            format!("[{} {version}]", written(&Some(value.clone())))
        }
        Some(Reply::Values(values)) if is_completion => {
            format!("[{}]", values.iter().map(written).collect::<Vec<_>>().join(" "))
        }
        Some(Reply::Refused) if is_completion => "false".into(),
        Some(Reply::Etcd(response)) if is_completion => quoted(&response.to_string()),
        Some(Reply::Own(answer)) if is_completion => quoted(answer.as_str()),
        _ => "nil".into(),
    };
    // The `:value` of a call on a set: the element, or `[element answer]` in a completion that says true or false.
    let set_value = |value: &Value| match operation.reply() {
        Some(Reply::Whether(answer)) if is_completion => format!("[{} {answer}]", written(value)),
        _ => written(value),
    };
    match &operation.call {
        Call::Read => ("read", answer),
        Call::Write(value) => ("write", written(value)),
        Call::CompareAndSet(old, new) => ("cas", format!("[{} {}]", written(old), written(new))),
        Call::Append(more) => ("append", written(&Some(more.clone()))),
        Call::Delete => ("delete", "nil".into()),
        Call::Enqueue(value) => ("enqueue", written(value)),
        Call::Dequeue => ("dequeue", answer),
        Call::Push(value) => ("push", written(value)),
        Call::Insert(value) => ("insert", written(value)),
        Call::Add(value) => ("add", set_value(value)),
        Call::Remove(value) => ("remove", set_value(value)),
        Call::Contains(value) => ("contains", set_value(value)),
        Call::Pop => ("pop", answer),
        Call::Poll => ("poll", answer),
        Call::Peek => ("peek", answer),
        Call::Acquire => ("acquire", answer),
        Call::Release => ("release", answer),
        Call::Etcd(request) => ("etcd", if is_completion { answer } else { quoted(&request.to_string()) }),
        Call::Own(name, argument) => {
            (name.as_str(), if is_completion { answer } else { quoted(argument.as_str()) })
        }
        Call::Put(value, version) => ("put", format!("[{} {version}]", written(value))),
    }
}

/// Formats a value as EDN: `nil`, a number if the text is a plain integer, or else a quoted string.
pub(super) fn written(value: &Value) -> String {
    let Some(text) = value else { return "nil".into() };
    let number = text.as_str().parse::<i64>().ok().filter(|number| number.to_string() == text.as_str());
    number.map_or_else(|| quoted(text.as_str()), |number| number.to_string())
}
