//! Reads entries that have more than a term: `[1:x=4]`, `(2,1)`, `2.1`, `{index: 2, term: 1}` or `x=4@1`.

use super::brackets::{self, CLOSING, OPENING};
use super::label::is_listed;
use super::row::{COLUMN_BORDERS, starts_with_term};
use super::{is_digit, is_number};

const TERM_NAMES: &str = "t term 任期";
const INDEX_NAMES: &str = "i idx index 索引";
/// The symbols that stand between the fields of an entry.
const DELIMITERS: [char; 11] = [' ', ',', ':', '.', '-', '/', '@', ';', '|', '_', '='];
const EMPTY_CELLS: [&str; 6] = ["[ ]", "[_]", "[-]", "_", "-", "—"];
/// The symbols with which people highlight an entry.
const MARKS: [char; 6] = ['*', '\'', '✓', '✔', '✗', '!'];

#[derive(Clone)]
pub(super) struct Entry {
    pub numbers: Numbers,
    /// The command or the mark, which no answer depends on. It may be empty.
    pub rest: String,
}

#[derive(Clone, Copy)]
pub(super) enum Numbers {
    Term(u64),
    /// An index and a term, in an order that only the other entries can show.
    Pair([u64; 2]),
    Named {
        index: u64,
        term: u64,
    },
}

/// Returns the entries of a log, if the whole text consists of entries.
pub(super) fn read(log: &str) -> Option<Vec<Entry>> {
    let mut log = trim(log);
    while let Some(shorter) = EMPTY_CELLS.iter().find_map(|cell| log.strip_suffix(cell)) {
        log = trim(shorter);
    }
    let log = if log.trim_start_matches('[').starts_with('<') {
        &log.replace('<', "(").replace('>', ")")
    } else {
        log
    };
    if !brackets::are_balanced(log) {
        return None;
    }
    let Some(contents) = brackets::inside(log).map(trim) else { return sequence(log) };

    // The brackets enclose either the log or its only entry. "(1, 4)" is an entry, and "[1:x, 4:y]" a log.
    let is_bare = |entry: &Entry| matches!(entry.numbers, Numbers::Term(_)) && entry.rest.is_empty();
    let only_entry = || entry(contents).map(|entry| vec![entry]);
    match sequence(contents) {
        Some(entries) if entries.iter().any(is_bare) => only_entry().or(Some(entries)),
        entries => entries.or_else(only_entry),
    }
}

fn trim(text: &str) -> &str {
    text.trim_matches(|c: char| c.is_whitespace() || ",;|│=".contains(c))
}

fn sequence(log: &str) -> Option<Vec<Entry>> {
    if log.is_empty() {
        return Some(Vec::new());
    }
    if let Some(opening) = log.chars().next().filter(|c| OPENING.contains(c)) {
        let groups = brackets::split_after(log, |c| CLOSING.contains(&c));
        let groups = groups.into_iter().filter(|group| !group.is_empty());
        let contents = |group| brackets::inside(trim(group)).filter(|_| trim(group).starts_with(opening));
        // Two borders in a row are an empty cell, which would shift the entries after it.
        let has_gap = log.split(COLUMN_BORDERS).any(|cell| cell.trim().is_empty());
        return groups.map(|group| entry(contents(group).filter(|_| !has_gap)?)).collect();
    }

    let cells = brackets::split_after(log, |c| COLUMN_BORDERS.contains(&c) || c == ';');
    if cells.len() > 1 {
        return unbracketed(&cells);
    }
    let mut words = brackets::split_after(log, char::is_whitespace);
    words.retain(|word| !word.trim().is_empty());
    unbracketed(&words).or_else(|| unbracketed(&brackets::split_after(log, |c| c == ',')))
}

/// Reads entries that no brackets enclose. A stray word could pass for a command here, so all entries must have
/// a command, or none.
fn unbracketed(cells: &[&str]) -> Option<Vec<Entry>> {
    let entries: Vec<Entry> = cells.iter().map(|cell| entry(trim(cell))).collect::<Option<_>>()?;
    let commands = entries.iter().filter(|entry| entry.rest.contains(char::is_alphabetic)).count();
    (commands == 0 || commands == entries.len()).then_some(entries)
}

fn entry(text: &str) -> Option<Entry> {
    let mut text = text.replace('"', "");
    let term = take_field(&mut text, TERM_NAMES).or_else(|| take_term_after_command(&mut text));
    let index = take_field(&mut text, INDEX_NAMES);

    let mut unnamed = Vec::new();
    let mut rest = if term.or(index).is_some() { next_field(&text) } else { text.trim() };
    while let Some((number, after)) = leading_number(rest) {
        // "1x3" may mean three entries.
        if after.starts_with(char::is_alphabetic) && after.contains(is_digit) {
            return None;
        }
        unnamed.push(number);
        rest = next_field(after);
    }

    let numbers = match (index, term, &unnamed[..]) {
        (None, Some(term), []) | (None, None, &[term]) => Numbers::Term(term),
        (None, None, &[first, second]) => Numbers::Pair([first, second]),
        (Some(index), Some(term), []) | (Some(index), None, &[term]) | (None, Some(term), &[index]) => {
            Numbers::Named { index, term }
        }
        _ => return None,
    };
    let rest = rest.trim_end_matches("()").trim_end_matches(DELIMITERS);
    is_command_or_mark(rest).then(|| Entry { numbers, rest: rest.into() })
}

fn next_field(text: &str) -> &str {
    let text = text.trim_matches(DELIMITERS);
    brackets::inside(text).map_or(text, |contents| contents.trim_matches(DELIMITERS))
}

fn leading_number(text: &str) -> Option<(u64, &str)> {
    let rest = text.trim_start_matches(is_digit);
    Some((text[..text.len() - rest.len()].parse().ok()?, rest))
}

/// Removes a field such as `term: 3` or `t3`, and returns its number.
fn take_field(text: &mut String, names: &str) -> Option<u64> {
    let mut start = 0;
    for piece in text.split_inclusive(|c: char| !c.is_alphabetic()) {
        let name = piece.trim_end_matches(|c: char| !c.is_alphabetic());
        if is_listed(names, name)
            && let Some((number, rest)) =
                leading_number(text[start + name.len()..].trim_start_matches([' ', ':', '=']))
        {
            *text = format!("{}{rest}", &text[..start]);
            return Some(number);
        }
        start += piece.len();
    }
    None
}

/// Removes the term of `x=4@1`, `x=4(1)` or `x, 1`. In `add(1)`, the number belongs to the command.
fn take_term_after_command(text: &mut String) -> Option<u64> {
    let assignment = text.strip_suffix(')').and_then(|text| text.rsplit_once('('));
    let assignment = assignment.filter(|(command, _)| command.contains(['=', '←']));
    let (command, term) = assignment.or_else(|| text.rsplit_once(['@', ',']))?;
    let term = term.trim().parse().ok().filter(|_| command.trim().starts_with(char::is_alphabetic))?;
    text.truncate(command.len());
    Some(term)
}

/// Returns false for a text that may hide further entries.
fn is_command_or_mark(text: &str) -> bool {
    let words = brackets::split_after(text, |c| c.is_whitespace() || c == ',');
    // Only the last word can be a number, as in "set x 4".
    let has_value =
        words.len() > 1 && !text.contains(',') && words.last().is_some_and(|word| is_number(word));
    let hides_entry = words[..words.len() - usize::from(has_value)].iter().any(|word| starts_with_term(word));
    let is_command = text.trim_start_matches('\'').starts_with(char::is_alphabetic) && !hides_entry;
    is_command || text.chars().all(|c| MARKS.contains(&c))
}
