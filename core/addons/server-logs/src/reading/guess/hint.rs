//! What a slot of a sentence seems to be, by the words and punctuation around it.

use super::words;
use crate::model::report::Piece;
use crate::reading::meaning::{Field, Meaning};
use crate::reading::slots::SERVER_WORDS;

const TERM_WORDS: [&str; 8] = ["term", "t", "epoch", "view", "round", "ballot", "era", "generation"];
const GROUP_WORDS: [&str; 9] =
    ["queue", "tablet", "group", "shard", "region", "partition", "gid", "g", "range"];
const OTHER_WORDS: [&str; 9] = ["for", "to", "from", "by", "candidate", "src", "dst", "follows", "following"];

/// What a slot seems to be.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Hint {
    Is(Field),
    /// A server that is named as the other one: after `for`, `to` or `from`.
    Other,
    Server,
    /// The writer, named for a second time.
    Repeated,
    /// A number or an id about which the words say nothing.
    Bare,
    Nothing,
}

/// A slot with what stands around it.
struct Slot<'a> {
    value: &'a str,
    before: &'a str,
    after: &'a str,
    /// The last word before the slot, and the one before that.
    last: &'a str,
    second: &'a str,
    /// The text before the previous slot, and the next slot.
    earlier: &'a str,
    next: &'a str,
    is_first: bool,
    meaning: Option<Meaning>,
}

/// Returns the hint for the slot at `index` of a sentence that may have this meaning.
pub(crate) fn hint(pieces: &[Piece], index: usize, meaning: Option<Meaning>, in_thread: bool) -> Hint {
    let text = |index: Option<usize>| {
        index.and_then(|index| pieces.get(index)).map_or("", |piece| piece.text.as_str())
    };
    let [earlier, before] = [3, 1].map(|back| text(index.checked_sub(back)));
    let [value, after, next] = [0, 1, 2].map(|utc_offset| text(Some(index + utc_offset)));
    let all = words(before);
    let [second, last] = [2, 1].map(|back| all.len().checked_sub(back).map_or("", |word| all[word].as_str()));
    let slot = Slot { value, before, after, last, second, earlier, next, is_first: index <= 1, meaning };
    // `[node-1]` is a server, and `[grpc-worker-1]` is not.
    if in_thread && !(is_server_word(last) && after.starts_with(']')) {
        return Hint::Nothing;
    }
    // Beside a term, a round is an attempt within that term.
    if last == "round" && pieces.iter().any(|piece| piece.text.contains("term")) {
        return Hint::Nothing;
    }
    let as_number = || value.parse::<i64>().ok().and_then(|_| slot.as_number());
    slot.by_punctuation().or_else(as_number).unwrap_or_else(|| slot.as_name())
}

pub(super) fn is_server_word(word: &str) -> bool {
    SERVER_WORDS.contains(&word) || ["s", "n", "p", "r", "raft"].contains(&word)
}

impl Slot<'_> {
    /// Knows the ways in which some libraries write a group and a server.
    fn by_punctuation(&self) -> Option<Hint> {
        let is_five_digits =
            |value: &str| value.len() == 5 && value.bytes().all(|byte| byte.is_ascii_digit());
        let is_pair = is_five_digits(self.value) && is_five_digits(self.next);
        Some(match (self.before, self.after) {
            // dragonboat writes the term of its last entry, and then `[shard:replica]`.
            (",t:", _) => Hint::Nothing,
            (_, ":") if is_pair => Hint::Is(Field::Group),
            (":", _) if is_five_digits(self.value) => Hint::Server,
            // braft writes `group:address`, and NATS `[process] RAFT [server - group]`.
            (_, after) if after.ends_with("RAFT [") => Hint::Nothing,
            (_, ":") if self.next.contains(':') => Hint::Is(Field::Group),
            (" - ", after) if after.starts_with(']') => Hint::Is(Field::Group),
            // YugabyteDB and Kudu write `T tablet P peer`.
            (before, " P ") if before.ends_with("T ") => Hint::Is(Field::Group),
            (" P ", _) if self.earlier.ends_with("T ") => Hint::Is(Field::Who),
            // The end of a subject such as `$NRG.R.9FBg2EkM`.
            (before, _) if before.contains('$') && before.ends_with('.') => Hint::Nothing,
            // ClickHouse writes `[ thread ] {query}`.
            (before, after) if before.ends_with("[ ") && after.starts_with(" ] {") => Hint::Nothing,
            _ => return None,
        })
    }

    fn as_number(&self) -> Option<Hint> {
        let is_arrow = |text: &str| ["->", "=>", "to"].contains(&text.trim());
        let is_old = ["last", "prev", "old", "previous"].contains(&self.second);
        let applies = self.meaning == Some(Meaning::Applied);
        Some(match self.last {
            // Of `term 3 -> 4` the second number counts.
            word if is_arrow(self.after) && !is_server_word(word) && !self.is_first => Hint::Nothing,
            _ if is_arrow(self.before) && words(self.earlier).iter().any(|word| word == "term") => {
                Hint::Is(Field::Term)
            }
            "go" | "rs" | "cpp" | "cxx" | "cc" | "java" | "py" | "pid" | "thread" | "tid" => Hint::Nothing,
            word if TERM_WORDS.contains(&word)
                && (is_old || ["log", "entry", "from"].contains(&self.second)) =>
            {
                Hint::Nothing
            }
            word if TERM_WORDS.contains(&word) => Hint::Is(Field::Term),
            "commit" | "committed" | "ci" if !applies => Hint::Is(Field::Commit),
            "index" | "idx" if self.second == "commit" && !applies => Hint::Is(Field::Commit),
            "index" | "idx" if is_old => Hint::Nothing,
            "index" | "idx" | "slot" | "entry" | "at" | "i" => Hint::Is(Field::Index),
            _ => return None,
        })
    }

    fn as_name(&self) -> Hint {
        // In `for server 2` and `candidate_id=2` the word before the last tells what the slot is.
        let role = if is_server_word(self.last) && !self.second.is_empty() { self.second } else { self.last };
        // `Candidate 1 asks …` begins with its subject, and `candidate=1` is a key.
        let is_subject = self.is_first && !self.before.contains('=');
        match (role, self.meaning) {
            _ if GROUP_WORDS.contains(&self.last)
                || (self.last == "id" && GROUP_WORDS.contains(&self.second)) =>
            {
                Hint::Is(Field::Group)
            }
            ("cmd" | "command" | "value" | "op" | "data" | "val", _) => Hint::Is(Field::Entry),
            _ if ["me", "self", "who"].contains(&self.last) || role == "my" => Hint::Is(Field::Who),
            ("voter", Some(Meaning::Counts)) => Hint::Other,
            ("voter", _) => Hint::Is(Field::Who),
            ("to" | "from", Some(Meaning::Applied | Meaning::Committed)) => Hint::Bare,
            ("candidate", Some(Meaning::Stands | Meaning::Counts | Meaning::Asks | Meaning::Leads))
                if self.is_first =>
            {
                Hint::Server
            }
            ("candidate", _) if is_subject => Hint::Server,
            ("leader" | "follows" | "following" | "to", Some(Meaning::Follows)) if !is_subject => {
                Hint::Is(Field::Leader)
            }
            (word, _) if OTHER_WORDS.contains(&word) => Hint::Other,
            _ if is_server_word(self.last) || self.value.parse::<i64>().is_err() => Hint::Server,
            _ if is_server_word(self.second) && self.before.contains('=') => Hint::Server,
            // A longer number at the beginning is that of a process or a thread.
            _ if self.is_first && self.value.len() > 2 => Hint::Nothing,
            ("leader" | "follower" | "", _) if self.is_first => Hint::Server,
            _ if self.is_first && self.before.ends_with('[') => Hint::Server,
            ("grants" | "backs" | "supports" | "endorses" | "voted" | "votes", Some(Meaning::Votes)) => {
                Hint::Other
            }
            _ => Hint::Bare,
        }
    }
}
