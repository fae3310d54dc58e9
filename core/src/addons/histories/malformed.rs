//! The error of a text that is not a valid history, with its place.

use alloc::string::String;
use core::fmt::{self, Display};

/// What was expected at a place in the text, and what was found.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Malformed {
    /// The line, from 1.
    pub line: u32,
    /// The character in the line, from 1.
    pub column: u32,
    /// What was expected.
    pub expected: String,
    /// What was found.
    pub found: String,
}

impl Malformed {
    /// Returns the error for a file above the size limit.
    pub(super) fn too_long() -> Malformed {
        Malformed::at("", 0, "a file of at most 512 MiB", "one that is longer")
    }

    /// Creates the error for the byte `offset` of `text`. `expected` describes what should be there, and
    /// `found` what is there.
    pub(super) fn at(
        text: &str,
        offset: usize,
        expected: impl Into<String>,
        found: impl Into<String>,
    ) -> Malformed {
        let (line, column) = line_and_column(text, offset);
        Malformed { line, column, expected: short(expected.into()), found: short(found.into()) }
    }
}

/// Rewrites an error of the JSON reader without the names of Rust's types.
pub(super) fn without_type_names(error: &str) -> String {
    let error = error.split(" at line ").next().unwrap_or_default();
    let error = error
        .replace("invalid type: ", "")
        .replace("invalid value: ", "")
        .replace("unknown variant", "unknown kind");
    let Some((found, expected)) = error.rsplit_once(", expected ") else {
        return error.replace("EOF while parsing", "the text ends inside");
    };
    let expected = match expected {
        "i64" | "u64" | "u32" => "a whole number",
        "a sequence" => "a list",
        _ if expected.starts_with("struct ") => "an object",
        _ if expected.starts_with("enum ") => "a name",
        _ => expected,
    };
    [found, " in place of ", expected].concat()
}

/// Cuts a text after 200 characters, so that a message which quotes a file stays readable.
pub(super) fn short(mut text: String) -> String {
    const MAX_CHARS: usize = 200;
    if let Some((end, _)) = text.char_indices().nth(MAX_CHARS) {
        text.truncate(end);
        text.push('…');
    }
    text
}

/// Returns the line and the column of the byte at `offset`, both from 1. The column counts characters.
pub(super) fn line_and_column(text: &str, offset: usize) -> (u32, u32) {
    let mut offset = offset.min(text.len());
    while !text.is_char_boundary(offset) {
        offset -= 1;
    }
    let before = &text[..offset];
    let line = before.bytes().filter(|&byte| byte == b'\n').count() + 1;
    let column = before.chars().rev().take_while(|&c| c != '\n').count() + 1;
    (line as u32, column as u32)
}

impl Display for Malformed {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Malformed { line, column, expected, found } = self;
        write!(f, "line {line}, column {column}: expected {expected}, found {found}")
    }
}

impl core::error::Error for Malformed {}
