//! The signs that a guess is wrong. A wrong `leads` or `votes` makes a healthy cluster look broken, so a
//! draft leaves such a guess out.

use super::has_phrase;
use super::hint::{Hint, is_server_word};
use crate::model::report::Piece;
use crate::reading::meaning::{Field, Meaning};

/// A longer line lists a state or settings, in which any keyword can occur.
const MAX_WORDS: usize = 40;

/// A line about the start of a whole server has at most this many words besides the server.
const MAX_START_WORDS: usize = 2;

const NOT_YET: &str = "will|would|may|might|should|could|if|until|unless|try*|attempt*|wait*|about to|not|never|no longer|unable|skip*";
const MESSAGES: &str = "send*|sent|receiv*|recv|repl*|resp*|connect*|request*";
const WINS: &str =
    "becom* leader|became leader|now leader|leader now|candidate to leader|won|wins|majority|i am leader";
const GROUPS: &str = "queue|tablet|shard|region|partition";

/// A sentence with its guess.
pub(super) struct Guessed<'a> {
    pub(super) pieces: &'a [Piece],
    pub(super) words: &'a [&'a str],
    pub(super) has_code: bool,
    pub(super) meaning: Meaning,
    /// The hint and the field of each slot.
    pub(super) hints: &'a [Hint],
    pub(super) fields: &'a [Option<Field>],
}

impl Guessed<'_> {
    pub(super) fn doubt(&self) -> Option<&'static str> {
        let is_claim =
            matches!(self.meaning, Meaning::Leads | Meaning::Votes | Meaning::Counts | Meaning::Follows);
        if self.meaning == Meaning::Test {
            None
        } else if self.marks_part_of_a_name() {
            Some("A marked number is only a part of a name.")
        } else if self.has(GROUPS) && !self.marks(Field::Group) {
            Some("The line seems to name a group, and none is marked.")
        } else if self.words.len() > MAX_WORDS {
            Some("The line is long, and may only list a state or settings.")
        } else if is_claim && self.has(NOT_YET) {
            Some("The line may tell of something that has not happened.")
        } else {
            self.doubt_of_meaning()
        }
    }

    fn doubt_of_meaning(&self) -> Option<&'static str> {
        let is_marked_without_hint =
            self.slots().any(|(_, hint, field)| field.is_some() && hint == Hint::Bare);
        Some(match self.meaning {
            Meaning::Leads if self.names_another() || (!self.has(WINS) && self.has(MESSAGES)) => {
                "The leader in this line may be another server than its writer."
            }
            Meaning::Leads if !self.has(WINS) && self.has("timeout|timed out|lost|was|previous|old") => {
                "The line mentions a leader, and may not tell of a win."
            }
            Meaning::Leads if self.has("false") => {
                "The line has the word `false`, and may not tell of a win."
            }
            Meaning::Probes if self.has("result|passed|fail*|receiv*|reject*") => {
                "The line may tell how a pre-vote ended, and not that one begins."
            }
            Meaning::Votes if self.has("receiv*|recv|got|reply|replies|resp*") => {
                "The line may tell of a vote that the server got or refused, and not of one that it gave."
            }
            Meaning::Follows if self.has("send*|sent|replicat*|connect*") => {
                "The follower in this line may be another server than its writer."
            }
            Meaning::Stands
                if self.value(Field::Term) == Some("0")
                    || self.has("role from follower to candidate at term") =>
            {
                "The term may be the one before the election. If so, mark it as `term-before`."
            }
            Meaning::Stands if !self.marks(Field::Term) => {
                "The line has no term, and the server may only ask for pre-votes."
            }
            Meaning::Starts | Meaning::Stops if !self.is_about_server() => {
                "The line may be about a task or a connection, and not about the whole server."
            }
            Meaning::Committed | Meaning::Applied if self.has_code && is_marked_without_hint => {
                "No word says what the marked number is."
            }
            Meaning::Committed | Meaning::Applied if self.names_another() || self.has(MESSAGES) => {
                "The index may be that of another server or of a message."
            }
            _ => return None,
        })
    }

    fn is_about_server(&self) -> bool {
        let rest = self
            .words
            .iter()
            .filter(|word| !is_server_word(word) && !["info", "at", "in", "term", "t"].contains(word));
        self.marks(Field::Who)
            && !self.has_code
            && rest.count() <= MAX_START_WORDS + usize::from(self.marks(Field::Term))
    }

    /// Returns true if an unmarked slot seems to be another server. What follows a win, such as its voters,
    /// does not count.
    fn names_another(&self) -> bool {
        self.slots().any(|(index, hint, field)| {
            let before: Vec<String> =
                self.pieces[..index].iter().flat_map(|piece| super::words(&piece.text)).collect();
            field.is_none()
                && matches!(hint, Hint::Server | Hint::Other)
                && self.value(Field::Who) != Some(&self.pieces[index].text)
                && !has_phrase(&before.iter().map(String::as_str).collect::<Vec<_>>(), WINS)
        })
    }

    fn marks_part_of_a_name(&self) -> bool {
        self.slots().any(|(index, _, field)| {
            let after = self.pieces.get(index + 1).map_or("", |piece| &piece.text);
            // `S1T3` is a server and its term.
            field.is_some() && after.len() > 1 && after.starts_with(|c: char| c.is_ascii_alphabetic())
        })
    }

    /// Returns each slot's index among the pieces, its hint and its field.
    fn slots(&self) -> impl Iterator<Item = (usize, Hint, Option<Field>)> {
        let indexes = (0..self.pieces.len()).filter(|&index| self.pieces[index].slot);
        indexes.enumerate().map(|(slot, index)| (index, self.hints[slot], self.fields[slot]))
    }

    fn value(&self, field: Field) -> Option<&str> {
        self.slots().find(|slot| slot.2 == Some(field)).map(|(index, ..)| self.pieces[index].text.as_str())
    }

    fn marks(&self, field: Field) -> bool {
        self.fields.contains(&Some(field))
    }

    fn has(&self, phrases: &str) -> bool {
        has_phrase(self.words, phrases)
    }
}
