//! How a file holds its records: as lines, as the rows of a CSV table, or in a JSON document, and in which
//! direction.

mod csv;
mod document;
mod sample;

use super::fields::{Values, Varying};
use super::line::Line;
use super::prefix::Tool;
use super::terminal;
use super::text::Text;
use crate::model::prose::count;
use csv::Table;
pub(crate) use sample::Direction;
use std::ops::Range;

#[derive(Default)]
pub(crate) struct Layout {
    shape: Shape,
    /// Empty if each line is a record.
    records: Vec<Record>,
    pub(crate) record_count: u32,
    pub(crate) varying: Varying,
    /// The width at which lines were cut without a mark.
    cut_width: Option<usize>,
    widest: usize,
    pub(crate) direction: Direction,
    /// True if the records come from a log store, which sorts by time and forgets the order of writing.
    pub(crate) is_from_store: bool,
    /// What was done to the file, as sentences without their subject.
    pub(crate) notes: Vec<String>,
}

#[derive(Default)]
enum Shape {
    #[default]
    Lines,
    Prefixed(Tool),
    Table(Table),
    Document,
}

struct Record {
    bytes: Range<u32>,
    /// Where the labels are that Loki writes once for many records.
    labels: Range<u32>,
}

impl Record {
    fn new(bytes: Range<usize>, labels: Range<usize>) -> Record {
        let narrow = |range: Range<usize>| range.start as u32..range.end as u32;
        Record { bytes: narrow(bytes), labels: narrow(labels) }
    }
}

impl Layout {
    /// Finds the layout. Joins the lines that a terminal wrapped, and splits those that hold several records.
    /// Adds the file's labels to `values`.
    pub(crate) fn of(text: &mut Text, values: &mut Values) -> Layout {
        let mut layout = Layout::default();
        if let Some(table) = Table::of(text.all()) {
            layout.records = table.rows(text.all());
            layout.shape = Shape::Table(table);
        } else if document::is_document(text.all()) {
            (layout.shape, layout.records) = (Shape::Document, document::records(text.all()));
            if text.separate(layout.records.iter().map(|record| record.bytes.start)) {
                layout
                    .notes
                    .push("has several records in one line. Each is numbered as a line of its own.".into());
            }
        } else {
            match terminal::join_wrapped(text) {
                Some((width, lines)) => layout.notes.push(format!(
                    "was wrapped at {width} columns, as by a terminal. The pieces of {} were joined.",
                    count(lines, "line")
                )),
                None => layout.cut_width = terminal::cut_width(text),
            }
            layout.widest = terminal::widest(text);
            layout.shape = Tool::of(text).map_or(Shape::Lines, Shape::Prefixed);
        }
        layout.record_count = match layout.shape {
            Shape::Lines | Shape::Prefixed(_) => text.line_count(),
            Shape::Table(_) | Shape::Document => layout.records.len() as u32,
        };
        layout.inspect_sample(text, values);
        if layout.direction.is_reversed() {
            layout.notes.push("has its newest lines first. It is read in reverse, oldest first.".into());
        }
        layout
    }

    /// Returns the index of the record that is read after `done` others.
    pub(crate) fn next(&self, done: u32) -> u32 {
        if self.direction.is_reversed() { self.record_count - 1 - done } else { done }
    }

    pub(crate) fn raw<'a>(&self, text: &'a Text, index: u32) -> &'a str {
        self.records
            .get(index as usize)
            .map_or_else(|| text.line(index + 1), |record| slice(text.all(), &record.bytes))
    }

    /// Reads a record into `line`. Returns the number of the line that shows its message.
    pub(crate) fn read(&self, text: &Text, index: u32, line: &mut Line) -> u32 {
        let raw = self.raw(text, index);
        line.clear(self.varying);
        let Some(record) = self.records.get(index as usize) else {
            let whole = terminal::before_cut(raw, self.cut_width, self.widest);
            let tool = if let Shape::Prefixed(tool) = self.shape { Some(tool) } else { None };
            line.read_text(whole.unwrap_or(raw), tool, whole.is_some());
            return index + 1;
        };
        let mut offset = 0;
        if let Shape::Table(table) = &self.shape {
            line.read_fields(|fields| table.read(raw, fields));
        } else if document::begins_value(raw) {
            line.read_fields(|fields| {
                offset = document::read(raw, slice(text.all(), &record.labels), fields)
            });
        } else {
            line.read_text(raw, None, false);
        }
        text.line_at(record.bytes.start + offset as u32)
    }

    /// Returns the index of the record to which a line belongs.
    pub(crate) fn record_at(&self, text: &Text, line: u32) -> u32 {
        let begun =
            self.records.partition_point(|record| (record.bytes.start as usize) < text.bytes_in(line));
        begun.checked_sub(1).map_or(line - 1, |index| index as u32)
    }
}

fn slice<'a>(text: &'a str, bytes: &Range<u32>) -> &'a str {
    &text[bytes.start as usize..bytes.end as usize]
}
