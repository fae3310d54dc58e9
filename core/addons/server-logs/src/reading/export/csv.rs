//! Tables with a header, as Grafana and CloudWatch export them (RFC 4180, also with semicolons or tabs).

use super::Record;
use crate::reading::fields::{Fields, HostSource, Key};
use crate::reading::json::position_of;
use splitbrain::addons::histories::csv::unquote;
use std::borrow::Cow;

const MAX_HEADER_BYTES: usize = 16_384;

pub(super) struct Table {
    separator: char,
    columns: Vec<(String, Key)>,
    /// Where the first row begins.
    start: usize,
}

impl Table {
    /// Reads the header, which must name a message, and a time or a writer.
    pub(super) fn of(text: &str) -> Option<Table> {
        let head = &text[..text.floor_char_boundary(MAX_HEADER_BYTES)];
        let mut start = 0;
        // An export for Excel names its separator first.
        let header = head.split_inclusive('\n').find(|line| {
            start += line.len();
            !line.starts_with("sep=") && !line.trim().is_empty()
        })?;
        [',', ';', '\t'].into_iter().find_map(|separator| {
            let (mut rest, mut columns) = (Some(header.trim()), Vec::new());
            while let Some(row) = rest {
                let name;
                (name, rest) = cell(row, separator).ok()?;
                columns.push((name.trim().to_owned(), Key::of_column(name.trim())));
            }
            let has = |wanted: fn(Key) -> bool| columns.iter().any(|(_, key)| wanted(*key));
            let is_header = !header.contains('{')
                && has(|key| matches!(key, Key::Message | Key::Line))
                && has(|key| matches!(key, Key::Time | Key::StoreTime | Key::Label(_) | Key::Labels));
            is_header.then_some(Table { separator, columns, start })
        })
    }

    pub(super) fn rows(&self, text: &str) -> Vec<Record> {
        let (mut rows, mut at, mut is_open) = (Vec::<Record>::new(), self.start, false);
        for line in text[self.start..].split_inclusive('\n') {
            let end = at + line.trim_ascii_end().len();
            // A row that lost its closing quote must not swallow the rows after it.
            match rows.last_mut().filter(|_| is_open && !self.is_row(line.trim_ascii_end())) {
                Some(row) => row.bytes.end = end as u32,
                None => {
                    is_open = false;
                    rows.extend((end > at).then(|| Record::new(at..end, 0..0)));
                }
            }
            is_open ^= line.bytes().filter(|&byte| byte == b'"').count() % 2 == 1;
            at += line.len();
        }
        rows
    }

    fn is_row(&self, line: &str) -> bool {
        let mut fields = Fields::default();
        self.read(line, &mut fields);
        fields.stamp.is_some() && !fields.message.is_empty()
    }

    pub(super) fn read(&self, row: &str, fields: &mut Fields) {
        (fields.source, fields.is_from_store) = (HostSource::Column, true);
        let mut rest = Some(row);
        for (index, (name, key)) in self.columns.iter().enumerate() {
            let Some(row) = rest else { return };
            // Scripts often leave the last column without quotes, although it has commas.
            let separator = if index + 1 == self.columns.len() { '\n' } else { self.separator };
            match cell(row, separator) {
                Ok((value, after)) => {
                    fields.add_as(*key, name, &value);
                    rest = after;
                }
                Err(beginning) => return fields.add_cut(*key, &beginning),
            }
        }
    }
}

/// Returns a row's first cell, and the other cells if there are any. Fails with the cell's beginning if its
/// closing quote is missing.
fn cell(row: &str, separator: char) -> Result<(Cow<'_, str>, Option<&str>), String> {
    let Some(quoted) = row.strip_prefix('"') else {
        return Ok(match row.split_once(separator) {
            Some((cell, others)) => (cell.into(), Some(others)),
            None => (row.into(), None),
        });
    };

    let (mut cell, after_quote) = unquote(quoted);
    // A message is read as one line. `position_of` is a quick search for three bytes.
    if position_of(cell.as_bytes(), *b"\n\r\r").is_some() {
        cell = cell.replace(['\n', '\r'], " ").into();
    }
    let Some(after_quote) = after_quote else { return Err(cell.into_owned()) };

    // Any text between the closing quote and the separator is ignored.
    let others = after_quote.split_once(separator).map(|(_, others)| others);
    Ok((cell, others))
}
