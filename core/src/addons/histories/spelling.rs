//! Values whose spelling leaves open which of them are equal: `5M` and `5L`, `007` and `7`, `NA` and `None`.

use super::Doubt;
use super::datum::{Datum, shown};
use super::guesses::{Alternative, Guess, Scope};
use super::number;
use alloc::collections::{BTreeMap, BTreeSet};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

const SEPARATORS: [char; 6] = ['.', ',', '\'', ' ', '\u{a0}', '\u{202f}'];

/// How values are compared.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Values {
    /// By what they mean: all spellings of a number are equal, and so are all words for nil in a table.
    Parsed,
    /// As they are written.
    Text,
}

impl Values {
    /// Returns the choice with this name, as users type it.
    pub fn named(name: &str) -> Option<Values> {
        match name {
            "parsed" => Some(Values::Parsed),
            "text" => Some(Values::Text),
            _ => None,
        }
    }
}

/// The doubtful spellings in a file.
#[derive(Default)]
pub(super) struct Spellings {
    /// The user's choice. With one, no spelling is doubtful.
    values: Option<Values>,
    /// True for the cells of a table, in which nothing says whether a value is a number or a text.
    pub(super) are_untyped: bool,
    /// The first value that was taken as a number, and may be a text.
    taken_as_number: Option<String>,
    /// The first value that was taken as a text, and may be a number.
    taken_as_text: Option<String>,
    /// The spelling of each written number that is no plain integer, by its plainest one.
    written: BTreeMap<String, String>,
    /// The words that a table has for nil, and the first that a call writes.
    nils: BTreeSet<String>,
    written_nil: Option<String>,
}

impl Spellings {
    pub(super) fn new(values: Option<Values>) -> Spellings {
        Spellings { values, ..Spellings::default() }
    }

    /// Returns a value as the user wants it compared. Without such a choice, records its doubtful spellings
    /// and returns none. `is_written` is true for what a call writes or adds.
    pub(super) fn respell<'a>(&mut self, value: &Datum<'a>, is_written: bool) -> Option<Datum<'a>> {
        if self.values.is_none() {
            self.record(value, is_written);
        }
        self.values.map(|values| self.respelled(value, values))
    }

    /// Records a cell that was taken as nil.
    pub(super) fn record_nil(&mut self, cell: &str, is_written: bool) {
        self.nils.insert(cell.into());
        if is_written && !cell.is_empty() {
            self.written_nil.get_or_insert_with(|| cell.into());
        }
    }

    pub(super) fn guesses(&self) -> Vec<Guess> {
        let number = |word: &String| format!("{} may be a number or a text", shown(word));
        let nil = self.written_nil.as_ref().filter(|_| self.nils.len() > 1 && self.values.is_none());
        let nil = nil.map(|word| format!("{} may be nil or a text", shown(word)));

        let mut guesses = Vec::new();
        for (example, values) in [
            (self.taken_as_number.as_ref().map(number).or(nil), Values::Text),
            (self.taken_as_text.as_ref().map(number), Values::Parsed),
        ] {
            let Some(doubt) = example.map(Doubt::about_values) else { continue };
            guesses.push(Guess { doubt, other: Alternative::Values(values), scope: Scope::Both });
        }
        guesses
    }

    fn record(&mut self, value: &Datum<'_>, is_written: bool) {
        match value {
            Datum::Word(word) => self.record_word(word, is_written),
            Datum::Text(text) if self.are_untyped && self.taken_as_text.is_none() && is_ambiguous(text) => {
                self.taken_as_text = Some((&**text).into());
            }
            Datum::List(items) | Datum::Set(items) => {
                items.iter().for_each(|item| self.record(item, is_written));
            }
            Datum::Map(fields) => fields.iter().for_each(|(_, item)| self.record(item, is_written)),
            Datum::Nil | Datum::Text(_) => {}
        }
    }

    fn record_word(&mut self, word: &str, is_written: bool) {
        let Some(plain) = number::plain(word) else { return };
        if self.taken_as_number.is_some() || plain == word && !word.contains('.') {
            return;
        }

        // EDN and JSON define exponents, and EDN also `0x` and the suffixes `N` and `M`.
        let is_foreign = if self.are_untyped {
            word.contains(|letter: char| letter.is_ascii_alphabetic())
        } else {
            word.ends_with(['L', 'n']) || matches!(word.as_bytes(), [b'0', b'0'..=b'9', ..])
        };
        // A program that writes both `1.1` and `1.10` means two values.
        let is_respelled =
            is_written && self.written.entry(plain.into()).or_insert_with(|| word.into()) != word;
        if is_foreign || is_respelled {
            self.taken_as_number = Some(word.into());
        }
    }

    fn respelled<'a>(&self, value: &Datum<'a>, values: Values) -> Datum<'a> {
        let all = |items: &[Datum<'a>]| items.iter().map(|item| self.respelled(item, values)).collect();
        match (value, values) {
            (Datum::Word(word), Values::Text) if number::plain(word).is_some_and(|plain| plain != *word) => {
                Datum::Text((*word).into())
            }
            (Datum::Text(text), Values::Parsed) if self.are_untyped && is_ambiguous(text) => {
                Datum::Text(as_number(text).into())
            }
            (Datum::List(items), _) => Datum::List(all(items)),
            (Datum::Set(items), _) => Datum::Set(all(items)),
            (Datum::Map(fields), _) => Datum::Map(
                fields.iter().map(|(name, item)| (name.clone(), self.respelled(item, values))).collect(),
            ),
            _ => value.clone(),
        }
    }
}

/// Returns true for a number that can be read in two ways: it has a decimal comma, leading zeros, or what may
/// separate thousands.
pub(super) fn is_ambiguous(cell: &str) -> bool {
    let groups: Vec<&str> = cell.trim_start_matches('-').split(SEPARATORS).collect();
    let is_plain = match groups[..] {
        [whole] => whole == "0" || !whole.starts_with('0'),
        // `1.500` could be 1.5 or 1500, but `0.500`, `1234.500` and `1.50` are clear.
        [whole, fraction] => cell.contains('.') && (whole == "0" || whole.len() > 3 || fraction.len() != 3),
        _ => false,
    };
    !is_plain && groups.iter().all(|group| group.parse::<u64>().is_ok())
}

/// Returns the plainest spelling of an ambiguous number: 7 for `007`, 1.5 for `1.500` and `1,5`, and 1500 for
/// `1,500` and `1 500`. What is no number, such as `1.2.3`, stays as it is.
fn as_number(cell: &str) -> String {
    let has_thousands = cell.split(SEPARATORS).skip(1).all(|group| group.len() == 3);
    let digits = if has_thousands { cell.replace(SEPARATORS, "") } else { cell.replace(',', ".") };
    number::plain(cell).or_else(|| number::plain(&digits)).map_or_else(|| cell.into(), String::from)
}
