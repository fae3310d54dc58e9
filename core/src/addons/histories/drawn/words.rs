//! The words of a label after its verb. Authors differ in their punctuation, so only its place matters.

use crate::check::linearizable::Value;
use alloc::string::String;
use alloc::vec::Vec;

const SUCCESS: [&str; 6] = ["ok", "done", "ack", "void", "true", "success"];
const FAILURE: [&str; 7] = ["false", "fail", "fails", "failed", "error", "refused", "errversion"];
const OTHER_ERRORS: [&str; 6] = ["timeout", "pending", "crashed", "errmaybe", "errnokey", "errwrongleader"];
const NOTHING: [&str; 9] = ["nil", "null", "none", "empty", "undefined", "notfound", "errnokey", "⊥", "∅"];

#[derive(Clone)]
pub(super) struct Word {
    pub(super) text: String,
    /// A quoted word is never a keyword.
    pub(super) is_quoted: bool,
}

impl Word {
    pub(super) fn plain(text: &str) -> Word {
        Word { text: text.into(), is_quoted: false }
    }

    pub(super) fn is_one_of(&self, keywords: &[&str]) -> bool {
        !self.is_quoted && keywords.iter().any(|keyword| keyword.eq_ignore_ascii_case(&self.text))
    }

    pub(super) fn is_success(&self) -> bool {
        self.is_one_of(&SUCCESS)
    }

    pub(super) fn is_failure(&self) -> bool {
        self.is_one_of(&FAILURE)
    }

    pub(super) fn is_error(&self) -> bool {
        self.is_failure() || self.is_one_of(&OTHER_ERRORS)
    }

    pub(super) fn is_unknown(&self) -> bool {
        !self.is_quoted && self.text.contains('?')
    }

    /// Returns the value, where the empty string is no value, as in MIT's labs.
    pub(super) fn value(&self) -> Value {
        let is_nothing = self.text.is_empty() || self.is_one_of(&NOTHING);
        (!is_nothing).then(|| self.text.as_str().into())
    }
}

/// The words before and after the closing parenthesis or the arrow.
#[derive(Default)]
pub(super) struct Words {
    pub(super) arguments: Vec<Word>,
    pub(super) results: Vec<Word>,
}

impl Words {
    /// Returns none if the text has an unmatched quote or parenthesis, a missing argument, or a sign with no
    /// known meaning, such as `+`.
    pub(super) fn read(mut text: &str) -> Option<Words> {
        let mut words = Words::default();
        let mut depth: u32 = 0;
        let mut in_results = false;

        while let Some(first) = text.chars().next() {
            if let Some((word, rest)) = next_word(text) {
                text = rest;
                let is_wrapper = word.is_one_of(&["some"]) && rest.starts_with(['(', ' ']);
                let is_filler =
                    is_wrapper || (depth == 0 && word.is_one_of(&["return", "returns", "returned"]));
                in_results |=
                    depth == 0 && (is_filler || word.is_one_of(&["ok", "done", "ack", "failed", "timeout"]));
                if !is_filler {
                    let list = if in_results { &mut words.results } else { &mut words.arguments };
                    list.push(word);
                }
                continue;
            }

            let after_dashes = text.trim_start_matches(['-', '=', '─']);
            if let Some(rest) = after_dashes.strip_prefix('>').filter(|_| first != '>') {
                in_results = true;
                text = rest;
                continue;
            }

            match first {
                '(' => depth += 1,
                ')' => {
                    depth = depth.checked_sub(1)?;
                    in_results = true;
                }
                ',' | '=' if text[1..].trim_start().starts_with([')', ',']) => return None,
                '→' | '⇒' => in_results = true,
                ' ' | ',' | ':' | '=' | '/' | '-' | '─' | '←' => {}
                _ => return None,
            }
            text = if first == '-' { text.trim_start_matches('-') } else { &text[first.len_utf8()..] };
        }
        (depth == 0).then_some(words)
    }
}

/// Returns the word with which a text begins, and the rest.
fn next_word(text: &str) -> Option<(Word, &str)> {
    for quotes in [['"', '“', '”'], ['\'', '‘', '’']] {
        if let Some(quoted) = text.strip_prefix(quotes) {
            let (inside, rest) = quoted.split_once(quotes)?;
            return Some((Word { text: inside.into(), is_quoted: true }, rest));
        }
    }

    let unsigned = text.strip_prefix('-').filter(|rest| rest.starts_with(|c: char| c.is_ascii_digit()));
    let rest =
        unsigned.unwrap_or(text).trim_start_matches(|c: char| c.is_alphanumeric() || "_.?$⊥∅".contains(c));
    let word = &text[..text.len() - rest.len()];
    // A hyphen may join two words or separate them.
    let has_hyphen = rest.strip_prefix('-').is_some_and(|rest| rest.starts_with(char::is_alphanumeric));
    (!word.is_empty() && !has_hyphen).then(|| (Word::plain(word), rest))
}

pub(super) fn is_one_word(text: &str) -> bool {
    matches!(next_word(text), Some((word, "")) if !word.is_unknown())
}

/// Returns true if a text can only be a value, and not a remark: `1`, `a`, `"old"` or `nil`.
pub(super) fn is_literal(text: &str) -> bool {
    let Some((word, "")) = next_word(text) else { return false };
    let is_letter = matches!(text.as_bytes(), [b'a'..=b'z']);
    is_number(text) || is_letter || word.is_quoted || word.value().is_none()
}

pub(super) fn is_number(text: &str) -> bool {
    let digits = text.strip_prefix('-').unwrap_or(text);
    !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit())
}
