//! The forms that a line can have. One table of forms serves the parser, its error messages and the language reference.

use super::tokens::split;
use super::{Loaded, Read};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Parses what follows the first word of a line, with the names of the story's protocol if it has one.
pub(in crate::scenario) type Reader<T> = fn(&str, Loaded<'_>) -> Result<T, Wrong>;

/// A form of line.
pub(in crate::scenario) struct Form<F> {
    /// An example of it. Its first word is the one by which the form is found.
    pub(in crate::scenario) example: &'static str,
    /// The meaning of the example.
    pub(in crate::scenario) means: &'static str,
    /// Parses what follows the first word.
    pub(super) read: F,
}

impl<F> Form<F> {
    pub(super) const fn new(example: &'static str, means: &'static str, read: F) -> Form<F> {
        Form { example, means, read }
    }

    /// Returns the word with which lines of this form begin.
    pub(super) fn word(&self) -> &'static str {
        split(self.example).0
    }
}

/// The reason why a line could not be parsed.
pub(in crate::scenario) enum Wrong {
    /// The line does not have the form of the examples.
    Form,
    /// Another mistake, with its message.
    Why(String),
}

impl From<String> for Wrong {
    fn from(why: String) -> Wrong {
        Wrong::Why(why)
    }
}

/// Parses a line with the first of `forms` whose example begins with `word`; none if there is no such form.
/// `run_parser` gets that form's parser, and calls it with the rest of the line. The error [`Wrong::Form`]
/// becomes a message that lists all examples for that word.
pub(super) fn parse_by_first_word<F: Copy, T>(
    forms: &[Form<F>],
    word: &str,
    run_parser: impl FnOnce(F) -> Result<T, Wrong>,
) -> Option<Read<T>> {
    let form = forms.iter().find(|form| form.word() == word)?;
    Some(run_parser(form.read).map_err(|wrong| match wrong {
        Wrong::Why(why) => why,
        Wrong::Form => {
            let examples = forms.iter().filter(|form| form.word() == word);
            let examples: Vec<_> = examples.map(|form| format!("`{}`", form.example)).collect();
            format!("`{word}` is written like this: {}", examples.join(" or "))
        }
    }))
}
