//! Operations as MIT's tests describe them to Porcupine. Since 2025 puts and gets have a version and an
//! error:
//!
//! ```text
//! put('x', 'a', '0') -> ('OK')
//! get('x') -> ('a', '1', 'OK')
//! ```
//!
//! Before that, and in Porcupine's own examples:
//!
//! ```text
//! put('x', 'a')   append('x', 'b')   get('x') -> 'ab'
//! ```
//!
//! Nothing in such a text is escaped. So a text that can be divided in two ways is not understood.

use crate::check::linearizable::{Call, Reply, Value};

/// The formats that are understood, for an error.
pub(super) const FORMATS: &str = "get('k') -> ('v', '1', 'OK'), put('k', 'v', '0') -> ('OK'), get('k') -> 'v', \
     put('k', 'v') and append('k', 'v')";

/// An operation as its description tells it.
#[derive(Debug, PartialEq, Eq)]
pub(super) struct ParsedOperation {
    pub(super) key: Value,
    pub(super) call: Call,
    pub(super) reply: Reply,
}

impl ParsedOperation {
    /// Returns true if the operation belongs to the store with versions.
    pub(super) fn has_version(&self) -> bool {
        // `Call::Put` is a put with a version; a plain put is a `Call::Write`. Only `ErrNoKey` gives a read
        // `Value(None)`.
        matches!(self.call, Call::Put(..))
            || self.call.is_read() && matches!(self.reply, Reply::Versioned(..) | Reply::Value(None))
    }
}

/// Parses the description of an operation, such as `get('x') -> 'ab'`; none if it is not understood.
pub(super) fn read(text: &str) -> Option<ParsedOperation> {
    let (name, rest) = text.trim().split_once('(')?;
    match name {
        "get" | "Get" => get(rest),
        "put" | "Put" => put_at_version(rest).or_else(|| {
            let (key, value) = key_and_value(rest.strip_suffix(')')?)?;
            Some(ParsedOperation { key, call: Call::Write(Some(value.into())), reply: Reply::Done })
        }),
        "append" | "Append" => {
            let (key, value) = key_and_value(rest.strip_suffix(')')?)?;
            Some(ParsedOperation { key, call: Call::Append(value.into()), reply: Reply::Done })
        }
        _ => None,
    }
}

/// Parses what follows `get(`: `'x') -> ('a', '1', 'OK')`, `'x') -> 'a'`, or `) -> 'a'` for an object without
/// keys.
fn get(text: &str) -> Option<ParsedOperation> {
    let (key, answer) = split_exactly_once(text, ") -> ")?;
    let key = if key.is_empty() { None } else { Some(unquoted(key).into()) };
    let with_version = answer.strip_prefix('(').and_then(|inside| {
        let (rest, error) = inside.strip_suffix(')')?.rsplit_once(", ")?;
        let (value, version) = rest.rsplit_once(", ")?;
        Some((unquoted(value), unquoted(version).parse().ok()?, unquoted(error)))
    });
    let reply = match with_version {
        Some((value, version, "OK")) => Reply::Versioned(value.into(), version),
        Some((_, _, "ErrNoKey")) => Reply::Value(None),
        Some(_) => return None,
        None if answer.starts_with('(') => return None,
        None => Reply::Value(Some(unquoted(answer).into())),
    };
    Some(ParsedOperation { key, call: Call::Read, reply })
}

/// Parses what follows `put(` in a put with a version: `'x', 'a', '0') -> ('OK')`. Returns none for any other
/// format.
fn put_at_version(text: &str) -> Option<ParsedOperation> {
    let (arguments, error) = text.rsplit_once(") -> ")?;
    let reply = match unquoted(error.trim_matches(['(', ')'])) {
        "OK" => Reply::Done,
        "ErrVersion" => Reply::Refused,
        "ErrNoKey" => Reply::Value(None),
        "ErrMaybe" => Reply::Maybe,
        _ => return None,
    };
    let (rest, version) = arguments.rsplit_once(", ")?;
    let (key, value) = key_and_value(rest)?;
    Some(ParsedOperation { key, call: Call::Put(Some(value.into()), unquoted(version).parse().ok()?), reply })
}

/// Parses `'x', 'a'` into the key and the value, or `'a'` into no key and the value. None if the text is
/// ambiguous or not quoted.
fn key_and_value(text: &str) -> Option<(Value, &str)> {
    // An arrow means an answer in an unknown format, which must not become a part of the value.
    let inside = text.strip_prefix('\'')?.strip_suffix('\'').filter(|inside| !inside.contains("') -> "))?;
    if !inside.contains("', '") {
        return Some((None, inside));
    }
    split_exactly_once(inside, "', '").map(|(key, value)| (Some(key.into()), value))
}

/// Splits a text at `separator`; none unless the separator occurs exactly once, because the split would be a
/// guess.
fn split_exactly_once<'a>(text: &'a str, separator: &str) -> Option<(&'a str, &'a str)> {
    text.split_once(separator).filter(|(_, after)| !after.contains(separator))
}

/// Removes the single quotes around a text, if it has both.
fn unquoted(text: &str) -> &str {
    text.strip_prefix('\'').and_then(|text| text.strip_suffix('\'')).unwrap_or(text)
}
