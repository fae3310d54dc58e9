//! Jepsen's formats: events in EDN or JSON, as a list of maps or one map after the other; a table of them;
//! and the lines of its log.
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
//! `:ok` was done, `:fail` did not happen, `:info` may have happened or may yet; so may what has no
//! completion at all. Where a history is about many keys, the field `:key` has the key, or values are
//! `[key value]`. Calls are `:read`, `:write`, `:cas [old new]`, and, of a store, `:append` and `:delete`, of
//! a queue `:enqueue` and `:dequeue`; `models` has all.
//!
//! `:get` and `:put` are the calls of a store in which a missing key reads as the empty string: where they
//! occur, `""` and `nil` are the same value.
//!
//! Events of the nemesis are skipped. A read of `nil` says that there was no value; Knossos takes it as
//! unknown, and [`Options`](super::Options) can do so too.
//!
//! Events happen in the order in which they stand; `:index`, where it is given, must go up with it. If the
//! events have a `:time` and stand client by client, they are ordered by it. Other contradictions between the
//! two are errors. Values are numbers, strings, keywords, symbols, `true`, `false` and `nil`. A number and
//! the string of its digits are taken for the same.

use super::datum::{Datum, ParseError, quoted, shown};
use super::events::{Event, Events};
use super::fields::Role;
use super::reading::Reading;
use super::syntax::Reader;
use super::table::Table;
use super::{History, Malformed, jepsen_log, models};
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
    Reading::strictly(text, model, read_into)
}

/// Parses the text of `reading` as Jepsen's events (EDN, JSON, a table or a log), and adds their operations
/// to `reading`.
pub(super) fn read_into(reading: &mut Reading<'_>) -> Result<(), Malformed> {
    let (mut events, mut last_index) = (Events::default(), None);
    // Handles the map of one event: checks its `:index`, remembers its unknown fields, and adds it to
    // `events` if a client made it.
    let mut add_event = |reading: &mut Reading<'_>, map: &Datum<'_>, offset: usize| {
        check_index_order(map, &mut last_index)?;
        let Some(event) = parse_event(reading, map)? else { return Ok(()) };
        reading.ignore_unknown_fields(
            map,
            &["process", "type", "f", "value", "index"],
            role_of(&event),
            offset,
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
        jepsen_log::read(reading, &mut events)?;
        events.times.are_logged = true;
    }
    events.times.are_indexed = last_index.is_some();
    events.finish(reading)
}

fn role_of(event: &Event<'_>) -> Role {
    if event.kind.eq_ignore_ascii_case("invoke") {
        return Role::Call(event.process);
    }
    let is_conditional =
        matches!(&*models::lower(event.f), "cas" | "compare-and-set" | "acquire" | "lock" | "add" | "remove");
    Role::End { process: event.process, can_refuse: is_conditional && event.kind.eq_ignore_ascii_case("ok") }
}

/// Checks that an event's `:index`, if it has one, is above `last_index`, and stores it there.
fn check_index_order(map: &Datum<'_>, last_index: &mut Option<u64>) -> Result<(), ParseError> {
    // Jepsen writes -1 for an event that has no index yet.
    let Some(index) = map.field("index").filter(|index| !matches!(index, Datum::Nil | Datum::Word("-1")))
    else {
        return Ok(());
    };
    let index = index.as_u64().ok_or_else(|| index.type_error("a number as :index"))?;
    match last_index.replace(index) {
        Some(last) if index <= last => Err((format!("an :index above {last}"), index.to_string())),
        _ => Ok(()),
    }
}

/// Parses a map as a client's event. Returns none if its process is no client.
fn parse_event<'a>(reading: &mut Reading<'_>, map: &'a Datum<'a>) -> Result<Option<Event<'a>>, ParseError> {
    if !matches!(map, Datum::Map(_)) {
        return Err(map.type_error("an event as a map"));
    }
    // The keyword or string in the field `name`. `missing` is what the error expects if there is no such
    // field.
    let word = |name: &str, missing: &str| {
        let found = map.field(name).ok_or_else(|| map.type_error(missing))?;
        found.name().ok_or_else(|| found.type_error(format!("a keyword as :{name}")))
    };
    let process = map.field("process").ok_or_else(|| map.type_error("an event with a :process"))?;
    let kind = map.field("type").and_then(Datum::name).unwrap_or_default();
    let Some(process) = client(reading, process, kind)? else { return Ok(None) };
    let value = map.field("value");
    // Histories for Elle, Jepsen's checker of transactions, may leave out `:f`, because their only call is
    // `:txn`.
    let is_transaction =
        matches!(value, Some(Datum::List(steps)) if matches!(steps.first(), Some(Datum::List(_))));
    let f =
        if is_transaction && map.field("f").is_none() { "txn" } else { word("f", "an event with an :f")? };
    let kind = word("type", "an event with a :type")?;
    let key = map.field(reading.options.key_field());
    let time = map.field(reading.options.time_field());
    Ok(Some(Event { process, kind, f, key, value, time }))
}

/// Returns the number of the client that made an event of the type `kind`. Returns none for the nemesis, the
/// process with which Jepsen injects faults. Also returns none, with a note, for another keyword that only
/// informs, as a nemesis does.
pub(super) fn client(
    reading: &mut Reading<'_>,
    process: &Datum<'_>,
    kind: &str,
) -> Result<Option<u64>, ParseError> {
    if let Some(number) = process.as_u64() {
        return Ok(Some(number));
    }
    let is_of_client = ["invoke", "ok"].iter().any(|known| known.eq_ignore_ascii_case(kind));
    match process {
        _ if process.name().is_some_and(|name| name.eq_ignore_ascii_case("nemesis")) => Ok(None),
        // Each such keyword adds a note. After 100 notes it is an error, so that the notes stay few.
        Datum::Word(word)
            if word.starts_with(':')
                && (!is_of_client || word.contains("nemesis"))
                && reading.notes.len() < 100 =>
        {
            reading.note(&format!("Ignored: the events of {}, which is not a client's number.", shown(word)));
            Ok(None)
        }
        _ => Err(process.type_error("a client's number or :nemesis as :process")),
    }
}

/// Formats a history as Jepsen's EDN: one event a line, in the order in which they happened. Puts with
/// versions, and calls of etcd or of a user's model, cannot be parsed again from this format; use
/// [`lines`](super::lines) for them.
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
            // A refused call had no effect, which is `:fail`. Only a lock's refusal is written as `:ok` with
            // the value false.
            Some(Reply::Refused) if !Model::Lock.has(&operation.call) => "fail",
            // A put with a version gets this reply if its key does not exist, and then has no effect.
            Some(Reply::Value(None)) if matches!(operation.call, Call::Put(..)) => "fail",
            Some(Reply::Maybe) => "info",
            _ => "ok",
        };
        let (f, value) = f_and_value(operation, is_completion);
        let value = if keyed { format!("[{} {value}]", to_edn(&operation.key)) } else { value };
        let process = processes[position];
        // Writing to a string cannot fail.
        let _ = writeln!(
            text,
            "{{:process {process}, :type :{kind}, :f :{f}, :value {value}, :time {at}, :index {index}}}"
        );
    }
    text
}

/// Returns the process number to write for each operation. Jepsen allows a process one open call, so a client
/// that calls again before its answer goes on under a new number. `events` are sorted; each is a time, true
/// for an answer, and its operation's index.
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
        Some(Reply::Value(value)) if is_completion => to_edn(value),
        Some(Reply::Versioned(value, version)) if is_completion => {
            format!("[{} {version}]", to_edn(&Some(value.clone())))
        }
        Some(Reply::Values(values)) if is_completion => {
            format!("[{}]", values.iter().map(to_edn).collect::<Vec<_>>().join(" "))
        }
        Some(Reply::Refused) if is_completion => "false".into(),
        Some(Reply::Etcd(response)) if is_completion => quoted(&response.to_string()),
        Some(Reply::Own(answer)) if is_completion => quoted(answer.as_str()),
        _ => "nil".into(),
    };
    // The `:value` of a call on a set: the element, or `[element answer]` in a completion that says true or
    // false.
    let set_value = |value: &Value| match operation.reply() {
        Some(Reply::Whether(answer)) if is_completion => format!("[{} {answer}]", to_edn(value)),
        _ => to_edn(value),
    };
    match &operation.call {
        Call::Read => ("read", answer),
        Call::Write(value) => ("write", to_edn(value)),
        Call::CompareAndSet(old, new) => ("cas", format!("[{} {}]", to_edn(old), to_edn(new))),
        Call::Append(more) => ("append", to_edn(&Some(more.clone()))),
        Call::Delete => ("delete", "nil".into()),
        Call::Enqueue(value) => ("enqueue", to_edn(value)),
        Call::Dequeue => ("dequeue", answer),
        Call::Push(value) => ("push", to_edn(value)),
        Call::Insert(value) => ("insert", to_edn(value)),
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
        Call::Put(value, version) => ("put", format!("[{} {version}]", to_edn(value))),
    }
}

/// Formats a value as EDN: `nil`, a number if the text is a plain integer, or else a quoted string.
pub(super) fn to_edn(value: &Value) -> String {
    let Some(text) = value else { return "nil".into() };
    let number = text.as_str().parse::<i64>().ok().filter(|number| number.to_string() == text.as_str());
    number.map_or_else(|| quoted(text.as_str()), |number| number.to_string())
}
