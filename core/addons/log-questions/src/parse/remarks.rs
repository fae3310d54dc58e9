//! Separates the log of a row from what is written around it.
//!
//! A fact, such as `leader` or `term 3`, is kept. Any other text is a remark if an arrow, a comment marker or
//! parentheses mark it as one. Unmarked text stays in the log, where it is refused: it may be a typing error.

use super::label::is_listed;
use super::row::{starts_with_term, state_of, without_punctuation};
use super::{brackets, entries, is_digit};

pub(super) const ROLES: &str = "leader follower crashed down dead";
const FACTS_WITH_VALUE: &str = "term currentterm commit commitindex vote voted votedfor";
const FILLERS: &str = "for old new stale empty";
/// These words do not change the meaning of a fact: "the current leader in term 3".
const FILLERS_IN_REMARKS: &str = "the current now is in of at";

const COMMENT_MARKERS: [&str; 3] = ["//", "#", "<--"];
/// These symbols also stand between entries, and in commands.
const ARROWS: [&str; 10] = ["<-", "←", "⟵", "<=", "◄", "->", "→", "=>", "--", "—"];
const CHECK_MARKS: [char; 6] = ['✓', '✔', '✅', '✗', '✘', '❌'];

/// Without this limit, a long row of arrows would take quadratic time.
const MAX_LOOKAHEAD_BYTES: usize = 100;

/// Splits a row before the remark at its end, which may be empty.
pub(super) fn cut(text: &str) -> (&str, &str) {
    let first_word = text.find(char::is_alphanumeric).unwrap_or(text.len());
    let mut positions = brackets::top_level(text).map(|(at, _)| at).filter(|&at| at > first_word);
    let follows_gap = |at: usize| text[..at].ends_with([' ', '\t', ']', '|', '│']);
    let start = positions.find(|&at| follows_gap(at) && begins_remark(&text[at..]));
    text.split_at(start.unwrap_or(text.len()))
}

fn begins_remark(text: &str) -> bool {
    let text = &text[..text.floor_char_boundary(MAX_LOOKAHEAD_BYTES)];
    if let Some(rest) = COMMENT_MARKERS.iter().find_map(|symbol| text.strip_prefix(symbol)) {
        // "Server #1" is a label.
        return !rest.starts_with(is_digit);
    }
    let after_arrow = ARROWS.iter().find_map(|arrow| text.strip_prefix(arrow));
    let Some(rest) = after_arrow.or_else(|| text.strip_prefix(CHECK_MARKS)) else { return false };

    // "<- 3 entries" is a remark, but "1 -> 2 leader" and "x <- 3" go on with the log.
    let mut words = rest.trim_start_matches(['-', '=', '>']).split_whitespace();
    let first = words.next().unwrap_or_default();
    let is_prose = |word: &str| word.len() > 1 && word.chars().all(char::is_alphabetic) && !is_keyword(word);
    let continues_log = first.starts_with(['[', '|', '│', '-'])
        || starts_with_term(first) && !words.next().is_some_and(is_prose);
    !continues_log
}

pub(super) fn is_keyword(word: &str) -> bool {
    [ROLES, FACTS_WITH_VALUE, FILLERS].iter().any(|list| is_listed(list, word))
}

/// All that a row says besides its name and its log.
#[derive(Default)]
pub(super) struct Annotations {
    pub facts: String,
    pub remarks: Vec<String>,
}

impl Annotations {
    /// Adds a marked text. Each of its clauses is a fact or a remark as a whole, so "not the leader" is no fact.
    pub(super) fn add(&mut self, text: &str) {
        let text = text.trim_start_matches(|c| "<-=>←⟵◄→—─/# ".contains(c)).trim_end();
        let text = brackets::inside(text).unwrap_or(text);

        // After a remark, a fact may be about something else: "lacks index 3, term 2".
        let mut rest = text;
        for clause in text.split_inclusive([',', ';', '(', ')']) {
            let Some(facts) = facts_of(clause) else { break };
            self.facts += &facts;
            rest = &rest[clause.len()..];
        }
        if !rest.is_empty() {
            let rest = if brackets::are_balanced(rest) { rest } else { rest.trim_end_matches(')') };
            self.remarks.push(rest.trim().into());
        }
    }

    /// Takes the facts and the remarks in parentheses out of the cells, and returns the log that remains.
    pub(super) fn take_from(&mut self, cells: &str) -> String {
        let is_separator = |c: char| c.is_whitespace() || ",;:=|│".contains(c);
        let mut log = String::new();
        let mut first_entry = None;
        let mut needs_value = false;

        for piece in brackets::split_after(cells, is_separator) {
            let word = piece.trim_end_matches(is_separator);
            let is_bare = word.chars().all(char::is_alphabetic);
            // A command can look like a fact: "1:commit".
            let is_command = first_entry.is_some() && log.ends_with([':', '=']);

            if needs_value || is_bare && !is_command && is_keyword(word) {
                self.facts += &format!(" {}", without_punctuation(word));
                needs_value =
                    if needs_value { ["", "for"].contains(&word) } else { is_listed(FACTS_WITH_VALUE, word) };
            } else if is_bracketed_remark(word, first_entry) {
                self.add(word);
            } else if first_entry.is_none() && is_bare && is_listed("log logs entries", word) {
                log.clear();
            } else if !["->", "→", "=>"].contains(&word) {
                first_entry = first_entry.or((!word.is_empty()).then_some(word));
                log += piece;
            }
        }
        self.take_ellipsis(log)
    }

    /// Takes the dots of "1 1 2 ..." for a remark. Dots alone stay, because an unknown log is not an empty one.
    fn take_ellipsis(&mut self, log: String) -> String {
        for dots in ["...", "…"] {
            if let Some(entries) = log.trim_end().strip_suffix(dots)
                && entries.contains(is_digit)
            {
                self.remarks.push(dots.into());
                return entries.into();
            }
        }
        log
    }
}

/// Returns true for a text in brackets that is not an entry.
fn is_bracketed_remark(word: &str, first_entry: Option<&str>) -> bool {
    let Some(contents) = brackets::inside(word).filter(|text| text.contains(char::is_alphabetic)) else {
        return false;
    };
    let is_like_log = first_entry.is_none_or(|first| {
        first.chars().next() == word.chars().next() && first.contains(char::is_alphabetic)
    });
    let has_role = contents.split([' ', ',']).any(|word| is_listed(ROLES, word));
    let is_entry = entries::read(word).is_some();

    if facts_of(contents).is_some() {
        return has_role || !(is_like_log && is_entry);
    }
    let counts_something = contents.split_once(' ').is_some_and(|(count, _)| count.chars().all(is_digit));
    let may_be_entry = if is_like_log {
        contents.contains(is_digit)
    } else {
        starts_with_term(contents) && !counts_something
    };
    word.starts_with('(') && !may_be_entry
}

/// Returns the words of a clause, if it consists of facts.
fn facts_of(clause: &str) -> Option<String> {
    let clause = without_punctuation(clause.trim_end_matches([';', '.', '!'])).to_lowercase();
    let words = clause.split_whitespace().filter(|word| !is_listed(FILLERS_IN_REMARKS, word));
    let words = words.map(|word| if is_listed("died offline 宕机", word) { "crashed" } else { word });
    let facts: String = words.flat_map(|word| [" ", word]).collect();
    state_of(&facts).filter(|state| state.log.is_empty()).map(|_| facts)
}
