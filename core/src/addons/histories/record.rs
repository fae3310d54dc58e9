//! Records of tests: the pages `porcupine-*.html` that MIT's tester writes since 2025 when a test fails. They
//! have the operations of the clients, the faults, the results of the tester's checks, and the student's own
//! notes.
//!
//! The page may come from anywhere, so its HTML and scripts never run. Only the JSON in `const data = {…}` is
//! read. The pages of 2021 to 2024 have only the list of partitions there.
//!
//! Since Porcupine 1.0.2, `Start` and `End` are not times but ranks: 0 for the earliest moment of the page,
//! 100 for the next. Operations keep their times in other fields, notes do not. So the time of a note is
//! estimated from the operations before and after it; without operations only the order is known.

use super::clock::Clock;
use super::operation_text::{self, ParsedOperation};
use super::{MAX_OPERATIONS, Malformed};
use crate::check::linearizable::{Model, Operation};
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// What a page tells about a test.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Record {
    /// The test's function in MIT's code, such as `TestReElection3A`, if the page names it.
    pub test: Option<String>,
    /// The clients' numbers on the page. A process of an operation is a place in this list.
    pub clients: Vec<i64>,
    /// What the clients did, in the order of the calls.
    pub bars: Vec<Bar>,
    /// The same as operations that can be checked, or why that is not possible.
    pub history: Result<(Model, Vec<Operation>), UnparsedOperations>,
    /// Faults, checks and notes, in the order of their beginnings.
    pub notes: Vec<Note>,
    /// How exact the times of the record are.
    pub times: Times,
}

/// How exact the times of a record are.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "kebab-case")]
pub enum Times {
    /// All are nanoseconds since the earliest moment.
    Exact,
    /// The same for operations. Those of notes are estimated from the operations before and after them.
    Estimated,
    /// They only tell the order.
    Order,
}

/// An operation as the page shows it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Bar {
    /// The place of the client in the list of clients.
    pub client: u64,
    /// The time of the call.
    pub called: u64,
    /// The time of the answer.
    pub returned: u64,
    /// The operation in the words of the test.
    pub description: String,
}

/// Descriptions that are not understood. A history without them could get a wrong verdict.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct UnparsedOperations {
    /// Their number.
    pub count: u32,
    /// The first of them.
    pub first: String,
}

impl core::fmt::Display for UnparsedOperations {
    fn fmt(&self, f: &mut core::fmt::Formatter<'_>) -> core::fmt::Result {
        let UnparsedOperations { count, first } = self;
        let first: String = first.chars().take(200).collect();
        let which =
            if *count == 1 { "One description is".into() } else { format!("{count} descriptions are") };
        write!(
            f,
            "No verdict. {which} not understood, and the verdict could depend on it. The first is `{first}`. Supported formats: {}",
            operation_text::FORMATS
        )
    }
}

/// Something that the tester or the student wrote into the record.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "TestNote"))]
pub struct Note {
    /// Who wrote it, and about what.
    #[cfg_attr(feature = "typescript", tsify(type = "TestNoteKind"))]
    pub kind: Kind,
    /// The name of its row on the page, such as `Server 0`.
    pub tag: String,
    /// The note.
    pub text: String,
    /// More about it; empty if there is no more than the text.
    pub details: String,
    /// The time at which it begins.
    pub from: u64,
    /// The time at which it ends.
    pub to: u64,
}

/// The kinds of notes.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "TestNoteKind"))]
#[serde(rename_all = "kebab-case")]
pub enum Kind {
    /// Servers are crashed or partitioned, or again as they should be.
    Fault,
    /// A check by the tester that has another result than the next two.
    Check,
    /// A check that passed.
    Passed,
    /// A check that failed.
    Failed,
    /// What the tester says about the test, such as its name.
    Test,
    /// A note by the student.
    Own,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Data {
    partitions: Option<Vec<Partition>>,
    annotations: Option<Vec<Annotation>>,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Partition {
    history: Option<Vec<Element>>,
}

/// An operation as the page's JSON has it.
#[derive(Deserialize)]
#[serde(rename_all = "PascalCase")]
struct Element {
    client_id: i64,
    start: i64,
    end: i64,
    #[serde(default)]
    original_start: String,
    #[serde(default)]
    original_end: String,
    description: String,
}

#[derive(Deserialize)]
#[serde(rename_all = "PascalCase", default)]
#[derive(Default)]
struct Annotation {
    client_id: i64,
    tag: String,
    start: i64,
    end: i64,
    description: String,
    details: String,
    background_color: String,
}

/// Returns true if a text looks like a page of Porcupine, or the data of one, and not like a history in
/// another format.
pub(crate) fn is_this_format(text: &str) -> bool {
    let text = text.trim_start_matches('\u{feff}').trim_start();
    let inside = text.strip_prefix('[').unwrap_or(text).trim_start().strip_prefix('{').map(str::trim_start);
    text.starts_with('<')
        || inside.is_some_and(|inside| {
            ["\"Partitions\"", "\"Annotations\"", "\"History\""].iter().any(|name| inside.starts_with(name))
        })
}

/// Parses a page of Porcupine, or only its JSON data, into a record.
///
/// # Errors
/// The place where the data is not what Porcupine writes, and what is expected there.
pub fn read(text: &str) -> Result<Record, Malformed> {
    if text.len() > super::MAX_FILE_BYTES {
        return Err(Malformed::too_long());
    }
    let (data, begin) = parse_page_data(text)?;
    let mut elements = Vec::new();
    for partition in data.partitions.unwrap_or_default() {
        elements.extend(partition.history.unwrap_or_default());
    }
    let mut annotations = data.annotations.unwrap_or_default();
    // Drop a quirk of MIT's tester: if it ends a fault while none is active, it writes a fault without a
    // description that begins in 1970.
    annotations.retain(|one| !(one.tag == FAULT && one.description.is_empty()));
    // An error about the data as a whole, placed at its beginning.
    let wrong = |expected: &str, found: &str| Malformed::at(text, begin, expected, found);
    if elements.len() > MAX_OPERATIONS || annotations.len() > MAX_OPERATIONS {
        return Err(wrong("at most 1,000,000 operations and as many notes", "more"));
    }
    let times = (elements.iter().map(Element::moments).collect::<Option<Vec<_>>>())
        .ok_or_else(|| wrong("whole numbers as `OriginalStart` and `OriginalEnd`", "another text"))?;
    if times.iter().any(|[called, returned]| returned.at < called.at) {
        return Err(wrong("operations that end after their beginning", "one that ends before"));
    }
    // The clock converts the page's times and ranks to times since its earliest moment.
    let clock =
        Clock::new(times.iter().flatten().copied(), annotations.iter().map(|one| [one.start, one.end]))
            .ok_or_else(|| wrong("times within fifty days", "times that are further apart"))?;

    let last_call = elements.iter().map(|element| element.start).max().unwrap_or(i64::MIN);
    let clients: BTreeSet<i64> = elements.iter().map(|element| element.client_id).collect();
    let clients: Vec<i64> = clients.into_iter().collect();
    // Converts an operation of the page: its client becomes an index into `clients`, and its times count from
    // the earliest moment.
    let bar = |(element, [called, returned]): (Element, [super::clock::Endpoint; 2])| Bar {
        client: clients.partition_point(|&client| client < element.client_id) as u64,
        called: clock.since_first(called.at),
        returned: clock.since_first(returned.at),
        description: element.description,
    };
    let mut bars: Vec<Bar> = elements.into_iter().zip(times).map(bar).collect();
    bars.sort_by_key(|bar| bar.called);
    Ok(Record {
        test: annotations.iter().find_map(test_name),
        history: parse_operations(&bars),
        notes: to_notes(annotations, last_call, &clock),
        times: clock.times(),
        clients,
        bars,
    })
}

/// Finds and parses the JSON data of a page. Returns it with the byte offset at which it begins.
fn parse_page_data(text: &str) -> Result<(Data, usize), Malformed> {
    // The offset of the JSON after a `const data` at `index`; none unless `=` and an opening bracket follow.
    let json_after = |(index, name): (usize, &str)| {
        let rest = text[index + name.len()..].trim_start().strip_prefix('=')?.trim_start();
        rest.starts_with(['{', '[']).then_some(text.len() - rest.len())
    };
    let is_bare_json = !text.trim_start_matches('\u{feff}').trim_start().starts_with('<');
    let begin = if is_bare_json {
        text.find(['{', '['])
    } else {
        text.match_indices("const data").find_map(json_after)
    };
    let begin = begin.ok_or_else(|| {
        let expected = "`const data = {…}`, as in the pages porcupine-*.html that the course's tests write";
        Malformed::at(
            text,
            0,
            expected,
            if text.contains("class=\"ops\"") {
                "Jepsen's timeline.html: take the history.edn beside it"
            } else {
                "a page without it"
            },
        )
    })?;
    let mut reader = serde_json::Deserializer::from_str(&text[begin..]);
    // The pages of 2021 to 2024 have only the list of partitions.
    let data = if text[begin..].starts_with('[') {
        serde_path_to_error::deserialize(&mut reader).map(|partitions| Data { partitions, annotations: None })
    } else {
        serde_path_to_error::deserialize(&mut reader)
    };
    let data = data.map_err(|error| {
        let inner: &serde_json::Error = error.inner();
        let lines = text[begin..].split_inclusive('\n').take(inner.line().saturating_sub(1));
        let at = begin + lines.map(str::len).sum::<usize>() + inner.column().saturating_sub(1);
        let words = super::malformed::without_type_names(&inner.to_string());
        Malformed::at(text, at, "the data of Porcupine's page", format!("in `{}`: {words}", error.path()))
    })?;
    let mut values = reader.into_iter::<serde::de::IgnoredAny>();
    let end = begin + values.byte_offset();
    let has_more = if is_bare_json {
        values.next().is_some()
    } else {
        text.match_indices("const data")
            .filter(|&(index, _)| index >= end)
            .any(|found| json_after(found).is_some())
    };
    if has_more {
        return Err(Malformed::at(
            text,
            end,
            "the data of one test",
            "more after it: check one page at a time",
        ));
    }
    Ok((data, begin))
}

impl Element {
    /// Returns the moments of the call and of the answer; none if `OriginalStart` or `OriginalEnd` is not a
    /// number.
    fn moments(&self) -> Option<[super::clock::Endpoint; 2]> {
        // Older pages have no `time`. There `rank`, the `Start` or `End`, is the time itself.
        let moment = |rank: i64, time: &str| {
            let at = if time.is_empty() { rank } else { time.parse().ok()? };
            Some(super::clock::Endpoint { rank, at, is_ranked: !time.is_empty() })
        };
        Some([moment(self.start, &self.original_start)?, moment(self.end, &self.original_end)?])
    }
}

/// Parses the descriptions of the bars into operations, and chooses their model. Fails if any is not
/// understood.
fn parse_operations(bars: &[Bar]) -> Result<(Model, Vec<Operation>), UnparsedOperations> {
    let mut parsed: Vec<Option<ParsedOperation>> =
        bars.iter().map(|bar| operation_text::read(&bar.description)).collect();
    let has_versions = parsed.iter().flatten().any(ParsedOperation::has_version);
    // A test has one service, so a put without a version is not understood beside puts with versions.
    parsed.iter_mut().for_each(|one| *one = one.take().filter(|parsed| parsed.has_version() == has_versions));
    // The bars whose descriptions are not understood.
    let unclear = || bars.iter().zip(&parsed).filter(|(_, parsed)| parsed.is_none()).map(|(bar, _)| bar);
    if let Some(first) = unclear().next() {
        return Err(UnparsedOperations { count: unclear().count() as u32, first: first.description.clone() });
    }
    let model = if has_versions { Model::Versions } else { Model::KeyValue };
    let operation = |(bar, ParsedOperation { key, call, reply }): (&Bar, ParsedOperation)| Operation {
        process: bar.client,
        key,
        call,
        called: bar.called,
        returned: Some((bar.returned, reply)),
    };
    Ok((model, bars.iter().zip(parsed.into_iter().flatten()).map(operation).collect()))
}

/// The rows of the tester's own annotations.
const FAULT: &str = "$ Failure";
const CHECK: &str = "$ Checker";
const TEST: &str = "$ Test Info";

/// The background colours by which the tester tells the results of its checks.
const GREEN: &str = "#C8E6C9";
const RED: &str = "#FFCDD2";

/// Returns the test's function, if the annotation names it: `TestReElection3A (3 servers)`.
fn test_name(annotation: &Annotation) -> Option<String> {
    let name = annotation.description.split(' ').next()?;
    let is_function = name.len() > 4 && name.chars().all(char::is_alphanumeric);
    (annotation.tag == TEST && name.starts_with("Test") && is_function).then(|| name.to_string())
}

/// Converts annotations to notes, sorted by their beginnings, and adds a note “healed” wherever all faults
/// have ended. `last_call` is the `Start` of the last operation.
fn to_notes(annotations: Vec<Annotation>, last_call: i64, clock: &Clock) -> Vec<Note> {
    let mut notes: Vec<(i64, Note)> = heal_times(&annotations, last_call)
        .into_iter()
        .map(|at| {
            let (from, text) = (clock.of_rank(at), "healed: no partition and no crash".into());
            (at, Note { kind: Kind::Fault, tag: FAULT.into(), text, details: String::new(), from, to: from })
        })
        .collect();
    notes.extend(annotations.into_iter().map(|one| {
        let kind = match (one.tag.as_str(), one.background_color.as_str()) {
            (FAULT, _) => Kind::Fault,
            (CHECK, GREEN) => Kind::Passed,
            (CHECK, RED) => Kind::Failed,
            (CHECK, _) => Kind::Check,
            (TEST, _) => Kind::Test,
            _ => Kind::Own,
        };
        let note = Note {
            kind,
            tag: if one.tag.is_empty() { format!("Client {}", one.client_id) } else { one.tag },
            from: clock.of_rank(one.start),
            to: clock.of_rank(one.end.max(one.start)),
            details: if one.details == one.description { String::new() } else { one.details },
            text: one.description,
        };
        (one.start, note)
    }));
    notes.sort_by_key(|(start, _)| *start);
    notes.into_iter().map(|(_, note)| note).collect()
}

/// Returns the moments at which the cluster was healed, since the page has no annotation for them: the `End`
/// of each fault at which no other fault starts. Leaves out a fault that lasts until the end of the test.
/// Such a fault ends after `last_call`, the `Start` of the last operation, and after the `Start` of all
/// annotations but at most one.
fn heal_times(annotations: &[Annotation], last_call: i64) -> Vec<i64> {
    let faults = || annotations.iter().filter(|one| one.tag == FAULT);
    let mut starts: Vec<i64> = annotations.iter().map(|one| one.start).collect();
    starts.sort_unstable();
    let second_last_start = starts.len().checked_sub(2).map_or(i64::MIN, |index| starts[index]);
    let last_activity = second_last_start.max(last_call);
    let heals =
        faults().filter(|one| one.end <= last_activity && !faults().any(|next| next.start == one.end));
    heals.map(|one| one.end).collect()
}
