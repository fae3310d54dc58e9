//! The syntax of lines. One table serves the parser, its error messages and the language reference.

use super::tokens::split;
use super::{Loaded, Read};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Parses what follows the first word of a line, with the names of the story's protocol if it has one.
pub(in crate::scenario) type Reader<T> = fn(&str, Loaded<'_>) -> Result<T, LineError>;

/// The syntax of a line.
pub(in crate::scenario) struct Syntax<F> {
    /// An example of it. Its first word is the one by which the syntax is found.
    pub(in crate::scenario) example: &'static str,
    /// The meaning of the example.
    pub(in crate::scenario) means: &'static str,
    /// Parses what follows the first word.
    pub(super) read: F,
}

impl<F> Syntax<F> {
    pub(super) const fn new(example: &'static str, means: &'static str, read: F) -> Syntax<F> {
        Syntax { example, means, read }
    }

    pub(super) fn word(&self) -> &'static str {
        split(self.example).0
    }
}

/// The reason why a line could not be parsed.
pub(in crate::scenario) enum LineError {
    /// The line does not have the syntax of the examples.
    Syntax,
    /// Another error, with its message.
    Why(String),
}

impl From<String> for LineError {
    fn from(why: String) -> LineError {
        LineError::Why(why)
    }
}

/// Parses a line with the first of `syntaxes` whose example begins with `word`; none if there is no such
/// form. `run_parser` gets that form's parser, and calls it with the rest of the line. The error
/// [`LineError::Syntax`] becomes a message that lists all examples for that word.
pub(super) fn parse_by_first_word<F: Copy, T>(
    syntaxes: &[Syntax<F>],
    word: &str,
    run_parser: impl FnOnce(F) -> Result<T, LineError>,
) -> Option<Read<T>> {
    let syntax = syntaxes.iter().find(|syntax| syntax.word() == word)?;
    Some(run_parser(syntax.read).map_err(|wrong| match wrong {
        LineError::Why(why) => why,
        LineError::Syntax => {
            let examples = syntaxes.iter().filter(|syntax| syntax.word() == word);
            let examples: Vec<_> = examples.map(|syntax| format!("`{}`", syntax.example)).collect();
            format!("`{word}` is written like this: {}", examples.join(" or "))
        }
    }))
}
