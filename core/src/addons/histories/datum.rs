//! Plain data, whether it was written as EDN, as JSON or in a table.

use super::number;
use crate::check::linearizable::Value;
use alloc::borrow::Cow;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};

/// A parse error without a position: what was expected, and what was found.
pub(super) type ParseError = (String, String);

/// One parsed value of a history file. EDN is Clojure's notation for data, in which Jepsen writes histories.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Datum<'a> {
    Nil,
    /// A number, a keyword, a symbol, `true` or `false`, as it was written.
    Word(&'a str),
    Text(Cow<'a, str>),
    /// A vector, a list or an array.
    List(Vec<Datum<'a>>),
    Set(Vec<Datum<'a>>),
    Map(Vec<(Datum<'a>, Datum<'a>)>),
}

impl<'a> Datum<'a> {
    /// Returns the text of a word or a string, without a keyword's leading colon; none for any other datum.
    pub(super) fn name(&self) -> Option<&str> {
        let text: &str = match self {
            Datum::Word(word) => word,
            Datum::Text(text) => text,
            _ => return None,
        };
        Some(text.strip_prefix(':').unwrap_or(text))
    }

    /// Returns the keys and values of a map. Other data have none.
    pub(super) fn fields(&self) -> &[(Datum<'a>, Datum<'a>)] {
        if let Datum::Map(fields) = self { fields } else { &[] }
    }

    /// Returns the value of a map's field; none if the field is missing or this datum is not a map.
    pub(super) fn field(&self, name: &str) -> Option<&Datum<'a>> {
        self.fields().iter().find(|(key, _)| key.name() == Some(name)).map(|(_, value)| value)
    }

    /// Returns the two items of a list; none if the datum is not a list of exactly two.
    pub(super) fn pair(&self) -> Option<&[Datum<'a>; 2]> {
        if let Datum::List(items) = self { items[..].try_into().ok() } else { None }
    }

    /// Parses the datum as a `u64`, also if it is written as `1.0` or in quotes; none if it is not such a
    /// number.
    pub(super) fn as_u64(&self) -> Option<u64> {
        number::plain(self.name()?)?.parse().ok()
    }

    /// Parses `true` or `false`, in upper or lower case.
    pub(super) fn as_bool(&self) -> Option<bool> {
        self.name()?.to_ascii_lowercase().parse().ok()
    }

    /// Converts a word or a string to its text, and nil to none. All unquoted spellings of a number give the
    /// same text. Fails for a list, a set or a map.
    pub(super) fn scalar(&self) -> Result<Value, ParseError> {
        match self {
            Datum::Nil => Ok(None),
            Datum::Text(text) => Ok(Some((&**text).into())),
            Datum::Word(word) => Ok(Some(number::plain(word).as_deref().unwrap_or(word).into())),
            _ => Err(self.type_error("a number, a string, a keyword or nil")),
        }
    }

    /// Like `scalar`, but a number with a fraction keeps its spelling: as keys, `1.1` and `1.10` are names.
    pub(super) fn key(&self) -> Result<Value, ParseError> {
        match self {
            Datum::Word(word)
                if word.contains('.') && number::plain(word).is_some_and(|plain| plain.contains('.')) =>
            {
                Ok(Some((*word).into()))
            }
            _ => self.scalar(),
        }
    }

    /// Converts each item of a list or a set with `scalar`. Nil counts as an empty list. Fails for any other
    /// datum, and for nested ones.
    pub(super) fn scalars(&self) -> Result<Vec<Value>, ParseError> {
        match self {
            Datum::List(items) | Datum::Set(items) => items.iter().map(Datum::scalar).collect(),
            Datum::Nil => Ok(Vec::new()),
            _ => Err(self.type_error("a list of values")),
        }
    }

    /// Returns the datum as JSON. Keywords become strings, and so do whole numbers that JavaScript would
    /// round.
    pub(super) fn json(&self) -> String {
        match self {
            Datum::Nil => "null".into(),
            Datum::Text(text) => quoted(text),
            Datum::Word(word @ ("true" | "false")) => (*word).into(),
            Datum::Word(word) => match number::plain(word) {
                Some(plain) if plain.contains('.') || is_safe_integer(&plain) => plain.into(),
                Some(plain) => quoted(&plain),
                None => quoted(self.name().unwrap_or(word)),
            },
            Datum::List(items) | Datum::Set(items) => {
                format!("[{}]", items.iter().map(Datum::json).collect::<Vec<_>>().join(","))
            }
            Datum::Map(fields) => {
                // Writes one field as `"key":value`. JSON needs a string as the key, so any other key is
                // written as its EDN text.
                let field = |(key, value): &(Datum<'_>, Datum<'_>)| {
                    format!(
                        "{}:{}",
                        key.name().map_or_else(|| quoted(&key.to_string()), quoted),
                        value.json()
                    )
                };
                format!("{{{}}}", fields.iter().map(field).collect::<Vec<_>>().join(","))
            }
        }
    }

    /// Returns the error for a datum of the wrong kind. `expected` describes the right kind, such as "a list
    /// of values".
    pub(super) fn type_error(&self, expected: impl Into<String>) -> ParseError {
        (expected.into(), shown(self))
    }
}

impl Display for Datum<'_> {
    /// Writes the datum in EDN notation, for error messages.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let spaced =
            |items: &[Datum<'_>]| items.iter().map(ToString::to_string).collect::<Vec<_>>().join(" ");
        match self {
            Datum::Nil => f.write_str("nil"),
            Datum::Word(word) => f.write_str(word),
            Datum::Text(text) => f.write_str(&quoted(text)),
            Datum::List(items) => write!(f, "[{}]", spaced(items)),
            Datum::Set(items) => write!(f, "#{{{}}}", spaced(items)),
            Datum::Map(fields) => write!(
                f,
                "{{{}}}",
                fields.iter().map(|(key, value)| format!("{key} {value}")).collect::<Vec<_>>().join(", ")
            ),
        }
    }
}

/// Returns true for a whole number that JavaScript represents exactly.
fn is_safe_integer(number: &str) -> bool {
    number.parse::<i64>().is_ok_and(|whole| whole.unsigned_abs() < 1 << 53)
}

/// Returns `text` as a string literal, with quotes and escapes, that is valid in both JSON and EDN.
pub(super) fn quoted(text: &str) -> String {
    serde_json::to_string(text).unwrap_or_default()
}

/// Formats a value for an error: in backticks, and cut after 60 characters.
pub(super) fn shown(value: &impl ToString) -> String {
    const MAX_CHARS: usize = 60;
    let text = value.to_string();
    match text.char_indices().nth(MAX_CHARS) {
        Some((end, _)) => format!("`{}…`", &text[..end]),
        None => format!("`{text}`"),
    }
}
