//! The names of notes in scenarios. A note is a node's reason for refusing or ignoring an input.

use crate::base::unknown_word;
use crate::cluster::nodes::Note;
use alloc::collections::BTreeSet;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// Returns a note's name: `vote-refused-log-behind`.
pub fn name(note: Note) -> String {
    // `Kv(Raft(VoteRefusedLogBehind))`: the protocol's own name for it is the innermost.
    let nested = format!("{note:?}");
    kebab(nested.rsplit('(').next().unwrap_or_default().trim_end_matches(')'))
}

/// Returns the note with this name. If several protocols use the name, Raft's note comes first, then the
/// key/value service's.
pub(super) fn named(text: &str) -> Result<Note, String> {
    Note::all().find(|&note| name(note) == text).ok_or_else(|| {
        let valid: Vec<String> = Note::all().map(name).collect();
        unknown_word("a note", text, &valid)
    })
}

/// Returns the note of each name once.
pub(super) fn all_named() -> impl Iterator<Item = Note> {
    let mut names = BTreeSet::new();
    Note::all().filter(move |&note| names.insert(name(note)))
}

/// Converts `CamelCase` to `kebab-case`.
fn kebab(camel: &str) -> String {
    let mut kebab = String::new();
    for letter in camel.chars() {
        if letter.is_ascii_uppercase() && !kebab.is_empty() {
            kebab.push('-');
        }
        kebab.push(letter.to_ascii_lowercase());
    }
    kebab
}
