//! Parses `show` lines, which name the subject of the next paragraph.

use super::syntax::{LineError, Reader, Syntax};
use super::tokens::{flights, nodes, number, split, word};
use super::{Loaded, Read};
use crate::scenario::subject::{Item, JobColumn, ServerPart, Showing, Subject};
use crate::scenario::{Directive, Line, ScenarioError};
use alloc::format;
use alloc::string::String;

pub(in crate::scenario) const SHOW: &[Syntax<Reader<Directive>>] = &[
    Syntax::new("show S1 S2", "these nodes", show),
    Syntax::new("show entry 3", "the entry at this index in every log; also `entries 2 to 4`", show),
    Syntax::new(
        "show entry 3 of S2",
        "the entry in the log of S2 only. If S2 lacks the entry, it is shown as missing",
        show,
    ),
    Syntax::new(
        "show the vote request from S1 to S2",
        "a message that is now in flight, drawn as an arrow with its name. In place of `the`, you can write `the last` or `every`",
        show,
    ),
    Syntax::new(
        "show step",
        "the last step: its node, the message that it got, and the checks that it made",
        show,
    ),
    Syntax::new("show key x", "this key in the servers' stores, or on its way through the job", show),
    Syntax::new(
        "show stores",
        "the store of every server; also `last requests`, `snapshots`, `log sizes` and `disks`",
        show,
    ),
    Syntax::new(
        "show store of S2",
        "the store of one server; also `last requests`, `snapshot`, `log size` and `disk`",
        show,
    ),
    Syntax::new("show history", "the clients' operations as bars, in place of the picture", show),
    Syntax::new(
        "show maps",
        "all map tasks of the job; also `splits`, `files`, `reduces` and `outputs`",
        show,
    ),
    Syntax::new(
        "show map 0, files of map 0",
        "one task, and its files; also `split 0`, `reduce 0` and `output 0`",
        show,
    ),
    Syntax::new(
        "show code of map 0",
        "the program, with what this task gets and emits; also `code of reduce 0`",
        show,
    ),
    Syntax::new("show file mr-0-1", "this intermediate file, as it is stored", show),
    Syntax::new("show file list", "the names of all files in the job's storage", show),
];

/// Each part of a server, with its words for one server and for all.
const PARTS: [(ServerPart, &str, &str); 5] = [
    (ServerPart::Store, "store", "stores"),
    (ServerPart::Table, "last requests", "last requests"),
    (ServerPart::Snapshot, "snapshot", "snapshots"),
    (ServerPart::LogSize, "log size", "log sizes"),
    (ServerPart::Disk, "disk", "disks"),
];

/// Each column of a job, with the words before a task's number and the word for all tasks.
const COLUMNS: [(JobColumn, &str, &str); 5] = [
    (JobColumn::Splits, "split", "splits"),
    (JobColumn::Maps, "map", "maps"),
    (JobColumn::Files, "files of map", "files"),
    (JobColumn::Reduces, "reduce", "reduces"),
    (JobColumn::Outputs, "output", "outputs"),
];

impl Subject {
    /// Returns the words with which a `show` line names a subject of this sort, without nodes and numbers.
    #[must_use]
    pub fn words(&self) -> String {
        match self {
            Subject::Key { key } => format!("key {key}"),
            Subject::Message { name, .. } => format!("the {name}"),
            Subject::Part { node, part } => {
                let rows = PARTS.iter().filter(|(known, ..)| known == part);
                rows.map(|&(_, one, all)| if node.is_some() { one } else { all }).collect()
            }
            Subject::Boxes { column, .. } => {
                COLUMNS.iter().filter(|(known, ..)| known == column).map(|&(.., all)| all).collect()
            }
            Subject::Node { .. } => "node".into(),
            Subject::Entries { .. } => "entries".into(),
            Subject::Code { .. } => "code".into(),
            Subject::File { .. } => "file".into(),
            Subject::FileList => "file list".into(),
            Subject::Step { .. } => "step".into(),
            Subject::History => "history".into(),
        }
    }
}

fn show(rest: &str, program: Loaded<'_>) -> Result<Directive, LineError> {
    if rest.is_empty() {
        return Err(LineError::Why("`show` needs a subject, as in `show S1, entry 2`".into()));
    }
    let items = rest.split(',').map(|text| item(text.trim(), program)).collect::<Read<_>>()?;
    Ok(Directive::Show(Showing { text: rest.into(), items }))
}

fn item(text: &str, program: Loaded<'_>) -> Read<Item> {
    if let Some(subject) = part_of_job(text)? {
        return Ok(Item::Plain(subject));
    }
    let (what, owner) = text.rsplit_once(" of ").map_or((text, None), |(what, owner)| (what, Some(owner)));
    let is_named =
        |&&(_, one, all): &&(ServerPart, &str, &str)| what == if owner.is_some() { one } else { all };
    if let Some(&(part, ..)) = PARTS.iter().find(is_named) {
        return Ok(Item::Part { node: owner.map(word).transpose()?, part });
    }

    Ok(match split(text) {
        ("step", "") => Item::LastStep,
        ("history", "") => Item::Plain(Subject::History),
        ("key", "") => return Err("`key` needs the key, as in `show key x`".into()),
        ("key", key) => Item::Plain(Subject::Key { key: key.into() }),
        ("entry" | "entries", _) => {
            let (first, last) = indexes(split(what).1)?;
            Item::Entries { node: owner.map(word).transpose()?, first, last }
        }
        ("the" | "every", _) => Item::Messages(flights(text, program)?),
        _ if owner.is_some() => {
            return Err(format!(
                "`{what}` is not a part of a server: use `entry 1`, `store`, `last requests`, `snapshot`, `log size` or `disk`"
            ));
        }
        _ => Item::Nodes(nodes(text)?),
    })
}

/// Parses `3` or `2 to 4`.
fn indexes(text: &str) -> Read<(u64, u64)> {
    let (first, last) = text.split_once(" to ").unwrap_or((text, text));
    let (first, last) = (number(first)?, number(last)?);
    if first == 0 || last < first {
        return Err(format!(
            "`{text}` names no entry: the first has index 1, and the lower index comes first"
        ));
    }
    Ok((first, last))
}

/// Returns none if the text is about something else than a job.
fn part_of_job(text: &str) -> Read<Option<Subject>> {
    let after = |words: &str| text.strip_prefix(words).and_then(|rest| rest.strip_prefix(' '));
    for (column, one, all) in COLUMNS {
        if text == all {
            return Ok(Some(Subject::Boxes { column, task: None }));
        }
        if let Some(task) = after(one) {
            return Ok(Some(Subject::Boxes { column, task: Some(number(task)?) }));
        }
    }
    for (column, words) in [(JobColumn::Maps, "code of map"), (JobColumn::Reduces, "code of reduce")] {
        if let Some(task) = after(words) {
            return Ok(Some(Subject::Code { column, task: number(task)? }));
        }
    }

    let Some(name) = after("file") else { return Ok(None) };
    if name == "list" {
        return Ok(Some(Subject::FileList));
    }
    let numbers = name.strip_prefix("mr-").and_then(|numbers| numbers.split_once('-'));
    let (map, reduce) =
        numbers.ok_or_else(|| format!("`{name}` is not an intermediate file, such as `mr-0-1`"))?;
    Ok(Some(Subject::File { map: number(map)?, reduce: number(reduce)? }))
}

/// Fails if a `show` line has no paragraph after it, and so would show nothing.
pub(super) fn check_paragraph_follows(lines: &[Line]) -> Result<(), ScenarioError> {
    let mut after_last_paragraph =
        lines.iter().rev().take_while(|line| !matches!(line.directive, Directive::Say(_)));
    match after_last_paragraph.find(|line| matches!(line.directive, Directive::Show(_))) {
        Some(line) => Err(ScenarioError {
            line: line.number,
            why: "`show` names the subject of the next paragraph, but none follows: write it before the `>` line".into(),
        }),
        None => Ok(()),
    }
}
