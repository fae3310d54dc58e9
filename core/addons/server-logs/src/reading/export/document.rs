//! JSON that is not one record on each line: arrays, pretty-printed objects, and the answers of Loki and
//! CloudWatch.

use super::Record;
use crate::reading::fields::{Fields, Key};
use crate::reading::json::{self, value_end};
use crate::reading::slots::run_end;
use std::ops::Range;

const MAX_DEPTH: usize = 8;

/// The keys under which a service puts its records.
const LISTS: [&str; 9] =
    ["events", "logEvents", "results", "data", "result", "streams", "values", "hits", "logs"];

pub(super) fn is_document(text: &str) -> bool {
    let text = text.trim_ascii_start();
    let is_pretty = || text[1..].trim_start_matches([' ', '\r']).starts_with('\n');
    let is_list = || text.starts_with('[') && text[1..].trim_ascii_start().starts_with(['[', '{']);
    // A program can print its configuration before its log.
    let ends_with_text = || {
        value_end(text, 0)
            .is_some_and(|end| !text[end..].trim().is_empty() && !begins_value(text[end..].trim()))
    };
    begins_value(text) && (is_list() || is_envelope(text, 0, 0) || (is_pretty() && !ends_with_text()))
}

/// Returns true for the beginning of an object or an array, and false for that of a line such as `[INFO] …`.
pub(super) fn begins_value(text: &str) -> bool {
    text.starts_with(['[', '{'])
        && text.bytes().take(256).find(|byte| !b"[{ \t\r\n".contains(byte)) == Some(b'"')
}

/// Finds the records. A line outside of the JSON values is a record too.
pub(super) fn records(text: &str) -> Vec<Record> {
    let (mut records, mut at) = (Vec::new(), skip(text, 0));
    while at < text.len() {
        let end = if begins_value(&text[at..]) {
            walk(text, at, 0..0, 0, &mut records)
        } else {
            let end = line_end(text, at);
            records.push(Record::new(at..end, 0..0));
            end
        };
        at = skip(text, end);
    }
    records
}

/// Adds the records of the value that begins at `start`, and returns its end.
fn walk(
    text: &str,
    start: usize,
    mut labels: Range<usize>,
    depth: usize,
    records: &mut Vec<Record>,
) -> usize {
    if depth < MAX_DEPTH && text[start..].starts_with('[') && !is_row(text, start) {
        let mut at = skip(text, start + 1);
        while at < text.len() && !text[at..].starts_with(']') {
            at = skip(text, walk(text, at, labels.clone(), depth + 1, records));
        }
        return text.len().min(at + 1);
    }
    if !is_envelope(text, start, depth) {
        let end = value_end(text, start).unwrap_or_else(|| json::damage_end(text, start));
        records.push(Record::new(start..end, labels));
        return end;
    }
    let mut at = start + 1;
    while let Some((key, value)) = member(text, at) {
        at = if LISTS.contains(&key) && begins_value(&text[value..]) {
            walk(text, value, labels.clone(), depth + 1, records)
        } else {
            value_end(text, value).unwrap_or_else(|| line_end(text, value))
        };
        if key == "stream" {
            labels = value..at;
        }
    }
    at = skip(text, at);
    at + usize::from(text[at..].starts_with('}'))
}

/// Returns true for an array that is one record: Loki's `["time", "line"]`, or CloudWatch's
/// `[{"field": …, "value": …}, …]`.
fn is_row(text: &str, start: usize) -> bool {
    let first = skip(text, start + 1);
    text[first..].starts_with('"')
        || (text[first..].starts_with('{') && member(text, first + 1).is_some_and(|(key, _)| key == "field"))
}

/// Returns true for an object that holds records, and is none itself.
fn is_envelope(text: &str, start: usize, depth: usize) -> bool {
    if depth >= MAX_DEPTH || !text[start..].starts_with('{') {
        return false;
    }
    let mut at = Some(start + 1);
    while let Some((key, value)) = at.and_then(|at| member(text, at)) {
        if matches!(Key::of(key), Key::Time | Key::StoreTime | Key::Message | Key::Line) {
            return false;
        }
        let is_list = || text[value..].starts_with('[') && begins_value(&text[skip(text, value + 1)..]);
        if LISTS.contains(&key) && (is_list() || is_envelope(text, value, depth + 1)) {
            return true;
        }
        at = value_end(text, value);
    }
    false
}

/// Returns the key of an object's next member, and where its value begins.
fn member(text: &str, at: usize) -> Option<(&str, usize)> {
    let start = Some(skip(text, at)).filter(|&start| text[start..].starts_with('"'))?;
    let end = value_end(text, start)?;
    let colon = skip(text, end);
    text[colon..].starts_with(':').then(|| (&text[start + 1..end - 1], skip(text, colon + 1)))
}

fn skip(text: &str, at: usize) -> usize {
    run_end(text.as_bytes(), at, |byte| byte.is_ascii_whitespace() || byte == b',')
}

fn line_end(text: &str, at: usize) -> usize {
    text[at..].find('\n').map_or(text.len(), |length| at + length)
}

/// Reads a record. Returns the offset of a byte in the line of its message.
pub(super) fn read(record: &str, labels: &str, fields: &mut Fields) -> usize {
    fields.add_labels(labels);
    if !record.starts_with('[') {
        fields.is_cut |= !fields.add_json(record);
        return fields.message_offset;
    }
    fields.is_from_store = true;
    let (mut at, mut offset, mut keys) = (skip(record, 1), 0, [Key::StoreTime, Key::Line].into_iter());
    while let Some(end) = value_end(record, at) {
        let (item, mut name) = (&record[at..end], String::new());
        if item.starts_with('"') {
            fields.add_as(keys.next().unwrap_or(Key::Idle), "", &json::unescaped(&item[1..item.len() - 1]));
            offset = at;
        } else {
            json::flatten(item, &mut |key, value, end| match key {
                "field" => name = value.into(),
                _ => {
                    offset = if fields.message.is_empty() { at + end } else { offset };
                    fields.add_as(Key::of_column(&name), &name, value);
                }
            });
        }
        at = skip(record, end);
    }
    fields.is_cut |= !record[at..].starts_with(']');
    offset
}
