//! Jepsen's events as a spreadsheet saves them: a row of column names, and then a row for each event.

use super::Malformed;
use super::datum::{Datum, Wrong};
use super::reading::Reading;
use super::syntax::Reader;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A table whose column names were found.
pub(super) struct Table<'a> {
    names: Vec<String>,
    separator: char,
    rows: &'a str,
}

impl<'a> Table<'a> {
    /// Finds the header row in the first ten lines, since a title may stand above it, and detects the separator.
    /// Returns none if no line has the columns `process`, `type` and `f`.
    pub(super) fn of(text: &'a str) -> Option<Table<'a>> {
        let mut rows = text.trim_start_matches('\u{feff}');
        for line in rows.split_inclusive('\n').take(10) {
            rows = &rows[line.len()..];
            for separator in [',', ';', '\t', '|'] {
                // A header cell as a column name: in lower case, without spaces around it or a leading colon.
                let name = |cell: &String| cell.trim().trim_start_matches(':').to_ascii_lowercase();
                let names: Vec<String> =
                    take_row(&mut { line }, separator).unwrap_or_default().iter().map(name).collect();
                if ["process", "type", "f"].iter().all(|wanted| names.iter().any(|name| name == wanted)) {
                    return Some(Table { names, separator, rows });
                }
            }
        }
        None
    }

    /// Calls `take` with each row, as a map from column names to cells, and with the row's byte offset.
    pub(super) fn read(
        mut self,
        reading: &mut Reading<'_>,
        mut take: impl FnMut(&mut Reading<'_>, &Datum<'_>, usize) -> Result<(), Wrong>,
    ) -> Result<(), Malformed> {
        // The column names were converted to lower case, so the key's column gets back the spelling that `reading.key` has.
        for name in self.names.iter_mut().filter(|name| name.eq_ignore_ascii_case(reading.key)) {
            *name = reading.key.into();
        }
        while !self.rows.is_empty() {
            let offset = reading.text.len() - self.rows.len();
            // An error at the beginning of this row.
            let wrong = |expected: String, found: &str| Malformed::at(reading.text, offset, expected, found);
            let row = take_row(&mut self.rows, self.separator)
                .ok_or_else(|| wrong("a closing quotation mark".into(), "the end of the text"))?;
            match row.iter().rposition(|cell| !cell.trim().is_empty()) {
                None => continue,
                Some(last) if last >= self.names.len() => {
                    return Err(wrong(format!("{} columns", self.names.len()), "more"));
                }
                Some(_) => reading.has_events = true,
            }
            if row.iter().any(|cell| is_ambiguous(cell.trim())) {
                reading.note("Numbers such as 1.000, 1,5, 1 000 or 007 can be read in two ways, so they are compared as they are written. For a priority queue, save them without separators and leading zeros.");
            }
            let fields = self.names.iter().zip(&row).filter(|(_, cell)| !cell.trim().is_empty());
            let map =
                Datum::Map(fields.map(|(name, cell)| (Datum::Word(name), parse_cell(cell.trim()))).collect());
            take(reading, &map, offset).map_err(|wrong| reading.at(offset, wrong))?;
        }
        Ok(())
    }
}

/// Parses a cell. The usual spellings of a missing value become nil, and a cell in brackets is read as EDN.
fn parse_cell(cell: &str) -> Datum<'_> {
    match cell {
        "nil" | "null" | "NULL" | "None" | "NA" | "N/A" | "#N/A" | "NaN" => Datum::Nil,
        _ if cell.starts_with(['[', '(', '{', '#']) => Reader::only(cell).unwrap_or(Datum::Word(cell)),
        _ if is_ambiguous(cell) => Datum::Text(cell.into()),
        _ => Datum::Word(cell),
    }
}

/// Returns true for a number that can be read in two ways: it has a decimal comma, leading zeros, or what may separate thousands.
fn is_ambiguous(cell: &str) -> bool {
    const SEPARATORS: [char; 6] = ['.', ',', '\'', ' ', '\u{a0}', '\u{202f}'];
    let groups: Vec<&str> = cell.trim_start_matches('-').split(SEPARATORS).collect();
    let is_plain = match groups[..] {
        [whole] => whole == "0" || !whole.starts_with('0'),
        // `1.500` could be 1.5 or 1500, but `0.500`, `1234.500` and `1.50` are clear.
        [whole, fraction] => cell.contains('.') && (whole == "0" || whole.len() > 3 || fraction.len() != 3),
        _ => false,
    };
    !is_plain && groups.iter().all(|group| group.parse::<u64>().is_ok())
}

/// Removes the first CSV row (RFC 4180) from `text` and returns its cells; none if a quotation mark is not closed.
fn take_row(text: &mut &str, separator: char) -> Option<Vec<String>> {
    let (mut row, mut cell, mut is_quoted) = (Vec::new(), String::new(), false);
    let mut characters = text.chars();
    while let Some(character) = characters.next() {
        match character {
            '"' if is_quoted && characters.as_str().starts_with('"') => cell.extend(characters.next()),
            '"' if is_quoted || cell.trim().is_empty() => is_quoted = !is_quoted,
            '\n' if !is_quoted => break,
            _ if character == separator && !is_quoted => row.push(core::mem::take(&mut cell)),
            _ => cell.push(character),
        }
    }
    *text = characters.as_str();
    row.push(cell);
    (!is_quoted).then_some(row)
}
