//! Splits lines that have properties and JavaScript values in them. A word such as `and` separates nothing
//! inside quotes or brackets.

use alloc::vec::Vec;

/// Splits a text at each `separator` that is outside of all quotes and brackets.
pub(super) fn split_outside<'a>(text: &'a str, separator: &str) -> Vec<&'a str> {
    let (mut parts, mut start, mut nesting) = (Vec::new(), 0, Nesting::default());
    for (offset, letter) in text.char_indices() {
        if offset >= start && nesting.is_outside() && text[offset..].starts_with(separator) {
            parts.push(&text[start..offset]);
            start = offset + separator.len();
        }
        nesting.advance(letter);
    }
    parts.push(&text[start..]);
    parts
}

/// Splits a text at the last `separator` after which the rest has no open quote or bracket; none if there is
/// no such separator. The text before it is not checked, because prose may have a lone apostrophe.
pub(super) fn split_last<'a>(text: &'a str, separator: &str) -> Option<(&'a str, &'a str)> {
    let mut splits = text
        .rmatch_indices(separator)
        .map(|(offset, _)| (&text[..offset], &text[offset + separator.len()..]));
    splits.find(|(_, after)| {
        let mut nesting = Nesting::default();
        after.chars().for_each(|letter| nesting.advance(letter));
        nesting.is_outside()
    })
}

/// The quotes and brackets that are open at a place in a text.
#[derive(Default)]
pub(super) struct Nesting {
    quote: Option<char>,
    /// True after a backslash in quotes.
    is_escaped: bool,
    brackets: i64,
}

impl Nesting {
    pub(super) fn is_outside(&self) -> bool {
        self.quote.is_none() && self.brackets == 0
    }

    pub(super) fn advance(&mut self, letter: char) {
        match (self.quote, letter) {
            _ if self.is_escaped => self.is_escaped = false,
            (Some(_), '\\') => self.is_escaped = true,
            (Some(quote), _) if quote == letter => self.quote = None,
            (None, '"' | '\'') => self.quote = Some(letter),
            (None, '[' | '{') => self.brackets += 1,
            (None, ']' | '}') => self.brackets -= 1,
            _ => {}
        }
    }
}
