//! The reasons that nodes give, by name.

use crate::cluster::member::Note;
use alloc::format;
use alloc::string::String;

/// A note's name: `vote-refused-log-behind`.
pub fn name(note: Note) -> String {
    // `Kv(Raft(VoteRefusedLogBehind))`: the protocol's own name for it is the innermost.
    let nested = format!("{note:?}");
    kebab(nested.rsplit('(').next().unwrap_or_default().trim_end_matches(')'))
}

/// The note with that name. A few say the same of several: then it is Raft's, or else the service's.
pub(super) fn named(text: &str) -> Option<Note> {
    Note::all().find(|&note| name(note) == text)
}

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
