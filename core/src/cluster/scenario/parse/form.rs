//! The forms that a line can have. Each is in one table, with an example and its meaning, from which it is read, explained and corrected.

use super::Read;
use super::words::split;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Reads what follows the first word of a line.
pub(in crate::cluster::scenario) type Reader<T> = fn(&str) -> Result<T, Wrong>;

/// A form of line.
pub(in crate::cluster::scenario) struct Form<F> {
    /// An example of it. Its first word is the one by which the form is found.
    pub(in crate::cluster::scenario) example: &'static str,
    /// What the example says.
    pub(in crate::cluster::scenario) means: &'static str,
    /// Reads what follows the first word.
    pub(super) read: F,
}

impl<F> Form<F> {
    pub(super) const fn new(example: &'static str, means: &'static str, read: F) -> Form<F> {
        Form { example, means, read }
    }

    /// The word with which lines of this form begin.
    pub(super) fn word(&self) -> &'static str {
        split(self.example).0
    }
}

/// Why a line could not be read.
pub(in crate::cluster::scenario) enum Wrong {
    /// It does not have the form of the examples.
    Form,
    /// Something else, with what would be right.
    Why(String),
}

impl From<String> for Wrong {
    fn from(why: String) -> Wrong {
        Wrong::Why(why)
    }
}

/// Reads a line with the form that has its first word; none if no form has it. An error shows all examples with that word.
pub(super) fn read<F: Copy, T>(
    forms: &[Form<F>],
    word: &str,
    read: impl FnOnce(F) -> Result<T, Wrong>,
) -> Option<Read<T>> {
    let form = forms.iter().find(|form| form.word() == word)?;
    Some(read(form.read).map_err(|wrong| match wrong {
        Wrong::Why(why) => why,
        Wrong::Form => {
            let examples = forms.iter().filter(|form| form.word() == word);
            let examples: Vec<_> = examples.map(|form| format!("`{}`", form.example)).collect();
            format!("`{word}` is written like this: {}", examples.join(" or "))
        }
    }))
}
