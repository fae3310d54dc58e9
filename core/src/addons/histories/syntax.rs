//! The reader of EDN and JSON, one record at a time.
//!
//! It is not a library's, because a checker needs each number's own digits: 64-bit values and times in
//! nanoseconds do not survive floating point. It also takes comments, trailing commas, Python's literals and
//! the fences of Markdown.
//!
//! EDN is Clojure's notation for data, in which Jepsen writes histories. A parameter `depth` counts the
//! brackets around a value, so that deep nesting is an error and not a stack overflow.

use super::Malformed;
use super::datum::{Datum, shown};
use alloc::borrow::Cow;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

const MAX_DEPTH: u32 = 100;

/// A place in a text.
#[derive(Clone)]
pub(super) struct Reader<'a> {
    text: &'a str,
    /// The byte offset of the next character to read.
    pub(super) at: usize,
    pub(super) is_json: bool,
    /// True in a cell of a table, where a list may be written as in EDN, JSON or Python.
    is_cell: bool,
    /// The bracket that ends the list of records, while the reader is in one.
    closing: Option<char>,
}

/// A map at the top of a file, or in a list there.
pub(super) struct Record<'a> {
    pub(super) datum: Datum<'a>,
    pub(super) offset: usize,
}

impl<'a> Reader<'a> {
    /// Creates a reader of EDN.
    pub(super) fn new(text: &'a str) -> Reader<'a> {
        Reader { text, at: 0, is_json: false, is_cell: false, closing: None }
    }

    /// Creates a reader for a sequence or a list of maps, and detects from the first map whether they are
    /// JSON or EDN. Returns none if the text begins with something else, such as a table or a log.
    pub(super) fn of_records(text: &'a str) -> Option<Reader<'a>> {
        let mut lookahead = Reader::new(text);
        if matches!(lookahead.peek_at_top(), Some('[' | '(')) {
            lookahead.at += 1;
        }
        let is_json = match lookahead.peek_at_top() {
            Some('{') => {
                lookahead.at += 1;
                // A key in EDN begins with `:`. A quote, a bare name, a `//` comment or an empty map means
                // JSON.
                matches!(lookahead.peek(), Some('"' | '\'' | '}' | 'a'..='z' | '/'))
            }
            None | Some('#' | ']' | ')') => false,
            _ => return None,
        };
        Some(Reader { is_json, ..Reader::new(text) })
    }

    /// Reads the next top-level value; none at the end. `expected` describes a record in the message of a
    /// syntax error.
    pub(super) fn record(&mut self, expected: &str) -> Result<Option<Record<'a>>, Malformed> {
        let is_first = self.at == 0;
        if let Some(open @ ('[' | '(')) = self.peek_at_top().filter(|_| is_first) {
            self.closing = Some(if open == '[' { ']' } else { ')' });
            self.at += 1;
        }
        let next = self.peek_at_top();
        // A list of records must end with its closing bracket, and nothing may follow it.
        if let Some(closing) = self.closing.filter(|&closing| next.is_none_or(|next| next == closing)) {
            self.at += usize::from(next.is_some());
            let found = match (next, self.peek_at_top()) {
                (None, _) => "the end of the text",
                (_, Some(_)) => "more after it",
                (_, None) => return Ok(None),
            };
            return Err(Malformed::at(
                self.text,
                self.at,
                format!("`{closing}` at the end of the history"),
                found,
            ));
        }
        let offset = self.at;
        let datum = next
            .map(|_| self.datum(0))
            .transpose()
            .map_err(|found| Malformed::at(self.text, self.at, expected, found))?;
        Ok(datum.map(|datum| Record { datum, offset }))
    }

    /// Parses a text that is exactly one value of EDN; none if it is invalid or more follows.
    pub(super) fn only(text: &'a str) -> Option<Datum<'a>> {
        Reader::new(text).whole_text()
    }

    /// Like [`Reader::only`], but also takes Python's strings, and reads JSON if `is_json` is true.
    pub(super) fn only_in_cell(text: &'a str, is_json: bool) -> Option<Datum<'a>> {
        Reader { is_json, is_cell: true, ..Reader::new(text) }.whole_text()
    }

    fn whole_text(mut self) -> Option<Datum<'a>> {
        self.datum(0).ok().filter(|_| self.peek().is_none())
    }

    /// Reads the next value, which is nested inside `depth` brackets. The error says what was found instead.
    pub(super) fn datum(&mut self, depth: u32) -> Result<Datum<'a>, String> {
        if depth > MAX_DEPTH {
            return Err(format!("more than {MAX_DEPTH} brackets inside each other"));
        }
        match self.peek().ok_or("the end of the text")? {
            '[' => self.items(']', depth).map(Datum::List),
            '(' => self.items(')', depth).map(Datum::List),
            '{' => self.map(depth),
            '"' => self.string('"'),
            '\'' if self.is_json || self.is_cell => self.string('\''),
            closing @ (']' | ')' | '}') => Err(format!("a `{closing}` that closes nothing")),
            '“' | '”' | '‘' | '’' => {
                Err("a curly quotation mark: replace these by straight ones".into())
            }
            // `##Inf` and `##NaN` are words in EDN, and `#N/A` is one in a spreadsheet.
            '#' if !self.rest().starts_with("##") && !self.rest().starts_with("#N/A") => self.tagged(depth),
            _ => Ok(match (self.word(), self.is_json) {
                ("nil", _) | ("null" | "None", true) => Datum::Nil,
                ("True", true) => Datum::Word("true"),
                ("False", true) => Datum::Word("false"),
                (word, _) => Datum::Word(word),
            }),
        }
    }

    /// Reads a value that begins with `#`: a set, a regular expression, a variable, or a tagged value, whose
    /// tag is dropped.
    fn tagged(&mut self, depth: u32) -> Result<Datum<'a>, String> {
        self.at += 1;
        match self.rest().chars().next() {
            Some('{') => self.items('}', depth).map(Datum::Set),
            Some('"' | '\'') => self.datum(depth + 1),
            _ => {
                self.word();
                self.datum(depth + 1)
            }
        }
    }

    /// Reads the values from the opening bracket, at which the reader stands, up to and including `closing`.
    /// Skips values marked with `#_`. The keys and values of a map are returned alternately.
    fn items(&mut self, closing: char, depth: u32) -> Result<Vec<Datum<'a>>, String> {
        self.at += 1;
        let mut items = Vec::with_capacity(if depth == 0 { 16 } else { 0 });
        while self.peek() != Some(closing) {
            let is_discarded = self.rest().starts_with("#_");
            self.at += if is_discarded { 2 } else { 0 };
            let item = self.datum(depth + 1)?;
            if !is_discarded {
                items.push(item);
            }
            // In a JSON object a colon follows each key.
            if self.is_json && closing == '}' && items.len() % 2 == 1 {
                if self.peek().ok_or("the end of the text")? != ':' {
                    return Err(format!("no `:` after {}", shown(&items[items.len() - 1])));
                }
                self.at += 1;
            }
        }
        self.at += 1;
        Ok(items)
    }

    /// Reads a map from its `{` on. A key without a value and a repeated key are errors.
    fn map(&mut self, depth: u32) -> Result<Datum<'a>, String> {
        let mut items = self.items('}', depth)?.into_iter();
        let mut fields: Vec<(Datum<'a>, Datum<'a>)> = Vec::with_capacity(items.len() / 2);
        let mut later_keys = BTreeSet::new();
        while let Some(key) = items.next() {
            let value = items.next().ok_or_else(|| format!("{} without a value", shown(&key)))?;
            // Records have few fields, which are found by name. A large map must not take quadratic time.
            let name = key.name().filter(|_| depth == 0);
            let is_same =
                |other: &Datum<'_>| if name.is_some() { other.name() == name } else { *other == key };
            let is_repeated = fields.iter().take(32).any(|(other, _)| is_same(other))
                || fields.len() >= 32 && !later_keys.insert(key.to_string());
            if is_repeated {
                return Err(format!("{} twice", shown(&key)));
            }
            fields.push((key, value));
        }
        Ok(Datum::Map(fields))
    }

    /// Reads a string from its opening quote on, and resolves its escapes.
    fn string(&mut self, quote: char) -> Result<Datum<'a>, String> {
        let (mut rest, mut text) = (&self.rest()[1..], Cow::Borrowed(""));
        loop {
            let (plain, after) = rest.split_at(rest.find([quote, '\\']).ok_or("a string that does not end")?);
            text += plain;
            if after.starts_with(quote) {
                self.at = self.text.len() - after.len() + 1;
                return Ok(Datum::Text(text));
            }
            // An escape that means nothing, as in a regular expression, stays as it is.
            let (character, length) = decode_escape(after).unwrap_or(('\\', 1));
            text.to_mut().push(character);
            rest = &after[length..];
        }
    }

    /// Reads a number, a keyword or a symbol: everything up to the next white space or delimiter.
    fn word(&mut self) -> &'a str {
        let rest = self.rest();
        // True for a character that ends a word.
        let ends_word = |c: char| {
            c.is_whitespace()
                || matches!(c, ',' | '[' | ']' | '(' | ')' | '{' | '}' | '"' | ';')
                || c == ':' && self.is_json
        };
        // `\(` is a character.
        let mut after = rest.char_indices().skip(if rest.starts_with('\\') { 2 } else { 1 });
        let length = after.find(|&(_, c)| ends_word(c)).map_or(rest.len(), |(at, _)| at);
        self.at += length;
        &rest[..length]
    }

    /// Returns the part of the text that is not read yet.
    fn rest(&self) -> &'a str {
        &self.text[self.at..]
    }

    /// Moves past white space, commas and comments, and returns the next character without consuming it; none
    /// at the end of the text.
    fn peek(&mut self) -> Option<char> {
        loop {
            match self.rest().chars().next()? {
                // Right after a JSON object it separates records. As a comment it would hide the rest of the
                // line.
                ';' if self.is_json
                    && self.text[..self.at].ends_with('}')
                    && self.rest()[1..].trim_start().starts_with('{') =>
                {
                    self.at += 1
                }
                ';' => self.skip_line(),
                '/' if self.is_json && self.rest().starts_with("//") => self.skip_line(),
                // U+FEFF is the byte order mark, and U+001A is the end-of-file mark of DOS.
                next if next.is_whitespace() || matches!(next, ',' | '\u{feff}' | '\u{1a}') => {
                    self.at += next.len_utf8()
                }
                next => return Some(next),
            }
        }
    }

    /// Like [`Reader::peek`], but also skips what may stand between records: values marked with `#_`,
    /// Markdown fences, and lines that begin with `# ` or `//`.
    fn peek_at_top(&mut self) -> Option<char> {
        loop {
            let next = self.peek()?;
            let mut discarded = Reader { at: self.at + 2, ..*self };
            if self.rest().starts_with("#_") && discarded.datum(0).is_ok() {
                self.at = discarded.at;
            } else if let Some(after) = self.rest().strip_prefix("```") {
                self.at = self.text.len()
                    - after.trim_start_matches(|c| !matches!(c, '\n' | '\r' | '{' | '[')).len();
            } else if ["# ", "//"].iter().any(|mark| self.rest().starts_with(mark)) {
                self.skip_line();
            } else {
                return Some(next);
            }
        }
    }

    /// Moves to the end of the current line, before its line break.
    fn skip_line(&mut self) {
        self.at += self.rest().find(['\n', '\r']).unwrap_or(self.rest().len());
    }
}

/// Decodes the backslash escape at the beginning of `text` into its character and its length in bytes; none
/// if it is no known escape.
fn decode_escape(text: &str) -> Option<(char, usize)> {
    let character = match text.as_bytes().get(1)? {
        b'n' => '\n',
        b't' => '\t',
        b'r' => '\r',
        b'b' => '\u{8}',
        b'f' => '\u{c}',
        &same @ (b'"' | b'\'' | b'\\' | b'/') => same.into(),
        _ => {
            // The UTF-16 code unit of a `\uXXXX` at this offset. One character may take two of them.
            let unit = |at: usize| u16::from_str_radix(text.get(at..at + 6)?.strip_prefix("\\u")?, 16).ok();
            let character = char::decode_utf16([0, 6].into_iter().map_while(unit)).next()?.ok()?;
            return Some((character, 6 * character.len_utf16()));
        }
    };
    Some((character, 2))
}
