//! Jepsen's events as a spreadsheet saves them: a row of column names, and then a row for each event.

use super::csv::unquote;
use super::datum::{Datum, ParseError, shown};
use super::jepsen_log::{TYPES, mentions_event};
use super::reading::Reading;
use super::spelling::is_ambiguous;
use super::syntax::Reader;
use super::{Malformed, Options, Values};
use crate::check::linearizable::Model;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The columns that have a meaning, besides that of the key. The first three make a row the header.
const COLUMNS: [&str; 6] = ["process", "type", "f", "value", "time", "index"];

/// A table whose header was found.
pub(super) struct Table<'a> {
    separator: char,
    /// The lines above the header.
    title: &'a str,
    /// The header and all rows after it.
    rows: &'a str,
}

#[derive(Default)]
struct Cell {
    /// What stands between its quotes, or else between its separators.
    text: String,
    is_quoted: bool,
}

impl<'a> Table<'a> {
    /// Finds the header row in the first ten lines, since a title may stand above it, and detects the
    /// separator. Returns none if no line has the columns `process`, `type` and `f`.
    pub(super) fn of(text: &'a str) -> Option<Table<'a>> {
        let mut offset = 0;
        for line in text.split_inclusive('\n').take(10) {
            let is_header =
                |&separator: &char| take_row(&mut { line }, separator).is_ok_and(|row| is_header(&row));
            if let Some(separator) = [',', ';', '\t', '|'].into_iter().find(is_header) {
                return Some(Table { separator, title: &text[..offset], rows: &text[offset..] });
            }
            offset += line.len();
        }
        None
    }

    /// Calls `take` with each row, as a map from column names to cells, and with the row's byte offset.
    pub(super) fn read(
        mut self,
        reading: &mut Reading<'_>,
        mut take: impl FnMut(&mut Reading<'_>, &Datum<'_>, usize) -> Result<(), ParseError>,
    ) -> Result<(), Malformed> {
        self.check_title(reading)?;
        if mentions_event(self.title) {
            reading.note("The lines above the names of the columns are skipped. If they are events, move the names to the top.");
        }
        let (has_appends, mut names) = (reading.model == Model::KeyValue && self.has_appends(), Vec::new());
        reading.spellings.are_untyped = !has_appends;
        while !self.rows.is_empty() {
            let offset = reading.text.len() - self.rows.len();
            let row = take_row(&mut self.rows, self.separator).map_err(|wrong| reading.at(offset, wrong))?;
            // Files that were joined have a header each.
            if is_header(&row) {
                names = column_names(&row, reading.options).map_err(|wrong| reading.at(offset, wrong))?;
                continue;
            }
            match row.iter().rposition(|cell| !cell.text.trim().is_empty()) {
                None => continue,
                // The fence of a block in Markdown.
                Some(0) if row[0].text.starts_with("```") => continue,
                Some(last) if last >= names.len() => {
                    return Err(reading.at(offset, (format!("{} columns", names.len()), "more".into())));
                }
                Some(_) => reading.has_events = true,
            }
            let map = parse_row(reading, &names, &row, has_appends, offset);
            take(reading, &map, offset).map_err(|wrong| reading.at(offset, wrong))?;
        }
        Ok(())
    }

    /// Fails if a row with an event stands above the header, as after sorting the file.
    fn check_title(&self, reading: &Reading<'_>) -> Result<(), Malformed> {
        let mut offset = 0;
        for line in self.title.split_inclusive('\n') {
            let row = take_row(&mut { line }, self.separator).unwrap_or_default();
            let has_process = row.iter().any(|cell| cell.name().parse::<u64>().is_ok());
            if has_process && row.iter().any(|cell| TYPES.iter().any(|kind| cell.is(kind))) {
                let found = "an event above them: move the names to the top";
                return Err(Malformed::at(reading.text, offset, "the names of the columns", found));
            }
            offset += line.len();
        }
        Ok(())
    }

    fn has_appends(&self) -> bool {
        let (mut rows, mut column) = (self.rows, None);
        while let (false, Ok(row)) = (rows.is_empty(), take_row(&mut rows, self.separator)) {
            if is_header(&row) {
                column = row.iter().position(|cell| cell.is("f"));
            } else if column.and_then(|column| row.get(column)).is_some_and(|cell| cell.is("append")) {
                return true;
            }
        }
        false
    }
}

impl Cell {
    /// Returns the text without blanks around it or a leading colon.
    fn name(&self) -> &str {
        self.text.trim().trim_start_matches(':')
    }

    fn is(&self, name: &str) -> bool {
        self.name().eq_ignore_ascii_case(name)
    }

    fn has_outer_blanks(&self) -> bool {
        self.text.trim().len() < self.text.len()
    }
}

fn is_header(row: &[Cell]) -> bool {
    COLUMNS[..3].iter().all(|name| row.iter().any(|cell| cell.is(name)))
}

/// Returns the names in lower case, but those of the key and the time as the user spells them. Fails if a
/// column with a meaning is there twice.
fn column_names(header: &[Cell], options: &Options) -> Result<Vec<String>, ParseError> {
    let named = [options.key_field(), options.time_field()];
    let is_repeated = |name: &&str| header.iter().filter(|cell| cell.is(name)).count() > 1;
    if let Some(name) = COLUMNS.into_iter().chain(named).find(is_repeated) {
        return Err(("each column once".into(), format!("{} twice", shown(&name))));
    }
    let name_of = |cell: &Cell| match named.into_iter().find(|name| cell.is(name)) {
        Some(name) => name.into(),
        None => cell.name().to_ascii_lowercase(),
    };
    Ok(header.iter().map(name_of).collect())
}

/// Converts a row to a map. Keys are texts, whatever they look like. So are values if the table has appends,
/// which join texts.
fn parse_row<'a>(
    reading: &mut Reading<'_>,
    names: &'a [String],
    row: &'a [Cell],
    has_appends: bool,
    offset: usize,
) -> Datum<'a> {
    // The cell of the type shows whether the file's writer quotes or pads cells that do not need it.
    let style = names.iter().zip(row).find(|(name, _)| *name == "type").map(|(_, cell)| cell);
    let (quotes_all, pads) = style.map_or((false, false), |cell| (cell.is_quoted, cell.has_outer_blanks()));
    let has = |column: &str, words: &[&str]| {
        names.iter().zip(row).any(|(name, cell)| name == column && words.iter().any(|word| cell.is(word)))
    };
    let is_cas = has("f", &["cas", "compare-and-set"]);
    let keeps_words = reading.options.values == Some(Values::Text);
    // With a column for the key, the only list of a register or a store is the pair of a compare-and-set.
    let holds_single_values = matches!(reading.model, Model::Register | Model::KeyValue);
    let may_be_list =
        is_cas || !holds_single_values || !names.iter().any(|name| name == reading.options.key_field());
    let mut fields = Vec::with_capacity(row.len());
    for (name, cell) in names.iter().zip(row) {
        let (is_key, is_value) = (name == reading.options.key_field(), name == "value");
        let is_text = is_key || is_value && has_appends;
        let keeps_blanks = if cell.is_quoted { is_key || is_value } else { is_value && has_appends && !pads };
        let text = if keeps_blanks { &cell.text } else { cell.text.trim() };
        let list = if is_value && may_be_list { parse_list(text, reading.model) } else { None };
        let datum = match list {
            Some(list) => parse_items(list, is_text),
            None if text.is_empty() && is_value => Datum::Nil,
            None if text.is_empty() => continue,
            None if keeps_blanks && cell.has_outer_blanks() => {
                if !cell.is_quoted {
                    reading.note_at(
                        offset,
                        "the blanks around the value are a part of it, because the table has appends.",
                    );
                }
                Datum::Text(text.into())
            }
            None if is_key || is_value && is_nil(text) && (keeps_words || cell.is_quoted && !quotes_all) => {
                Datum::Text(text.into())
            }
            None => parse_word(text, is_text),
        };
        if is_value && datum == Datum::Nil {
            // A write has its value in its call, and a read in its answer.
            let writes = has("f", &["write", "put", "enqueue", "push", "insert", "add"]);
            if has("type", &[if writes { "invoke" } else { "ok" }]) {
                reading.spellings.record_nil(text, writes);
            }
        }
        fields.push((Datum::Word(name), datum));
    }
    Datum::Map(fields)
}

/// Parses a cell in brackets. A map is a text like any other, except for a user's own model.
fn parse_list(text: &str, model: Model) -> Option<Datum<'_>> {
    let begins_with = |bracket: &str| text.trim_start().starts_with(bracket);
    if model == Model::Own && ["{", "[", "(", "#{"].into_iter().any(begins_with) {
        let is_json = text.contains("\":") || text.contains("':");
        return Reader::only_in_cell(text, is_json).or_else(|| Reader::only_in_cell(text, !is_json));
    }
    ["[", "(", "#{"].into_iter().any(begins_with).then(|| Reader::only_in_cell(text, false)).flatten()
}

/// Reads the words in a list as it would read each alone in a cell.
fn parse_items(datum: Datum<'_>, is_text: bool) -> Datum<'_> {
    let parse = |item| parse_items(item, is_text);
    match datum {
        Datum::Word(word) => parse_word(word, is_text),
        Datum::List(items) => Datum::List(items.into_iter().map(parse).collect()),
        Datum::Set(items) => Datum::Set(items.into_iter().map(parse).collect()),
        Datum::Map(fields) => {
            Datum::Map(fields.into_iter().map(|(name, value)| (name, parse(value))).collect())
        }
        Datum::Nil | Datum::Text(_) => datum,
    }
}

/// Parses a word. With `is_text`, a number keeps its spelling.
fn parse_word(word: &str, is_text: bool) -> Datum<'_> {
    match word {
        _ if is_nil(word) => Datum::Nil,
        _ if is_text || is_ambiguous(word) => Datum::Text(word.into()),
        _ => Datum::Word(word),
    }
}

fn is_nil(word: &str) -> bool {
    matches!(word, "nil" | "null" | "NULL" | "None" | "NA" | "N/A" | "#N/A" | "NaN")
}

/// Removes the first CSV row (RFC 4180) from `text` and returns its cells. Blanks around a quoted cell are
/// allowed.
fn take_row(text: &mut &str, separator: char) -> Result<Vec<Cell>, ParseError> {
    let mut row = Vec::new();
    let mut cell = Cell::default();
    // U+FEFF is the byte order mark, and U+001A is the end-of-file mark of DOS.
    let mut characters = text.trim_start_matches(['\u{feff}', '\u{1a}']).chars();
    while let Some(character) = characters.next() {
        match character {
            '\n' | '\r' => break,
            _ if character == separator => row.push(core::mem::take(&mut cell)),
            _ if cell.is_quoted && character.is_whitespace() => {}
            _ if cell.is_quoted => {
                return Err((
                    "the end of the cell after its closing quotation mark".into(),
                    shown(&character),
                ));
            }
            '"' if cell.text.trim().is_empty() => {
                let (quoted, Some(rest)) = unquote(characters.as_str()) else {
                    return Err(("a closing quotation mark".into(), "the end of the text".into()));
                };
                cell = Cell { text: quoted.into_owned(), is_quoted: true };
                characters = rest.chars();
            }
            _ => cell.text.push(character),
        }
    }
    *text = characters.as_str();
    row.push(cell);
    Ok(row)
}
