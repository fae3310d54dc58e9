//! Decides which numbers of the servers' rows are terms. All rows of a drawing use the same notation.

use super::entries::{Entry, Numbers};
use super::row::{MIXED_ENTRIES, Row, state_of};
use super::{Reader, Topic, counts_up, is_digit, key, label, quote};
use crate::drawing::spaced;
use std::collections::BTreeMap;

/// The terms of each row, and the index of each column.
#[derive(PartialEq)]
struct Logs {
    terms: Vec<Vec<u64>>,
    indexes: Vec<u64>,
}

/// Leaves only terms and facts in the `words` of each row. Returns the indexes, if the text has any.
pub(super) fn extract(rows: &mut [Row], header: Vec<u64>, reader: &mut Reader) -> Result<Vec<u64>, String> {
    if !needs_entries(rows) && !has_comma_pairs(rows, reader) {
        split_digits(rows, reader);
        return Ok(header);
    }

    check_notation(rows)?;
    let has_indexes = rows.iter().flat_map(entries).any(has_index);
    let logs = if has_indexes {
        choose_order(rows, &header, reader)?
    } else if header.is_empty() && has_only_indexes(rows, reader) {
        let terms = rows.iter().map(|row| vec![1; entries(row).len()]).collect();
        Logs { terms, indexes: header }
    } else {
        let terms = rows.iter().map(|row| indexes_and_terms(row, 0).1).collect();
        Logs { terms, indexes: header }
    };

    let mut left_out = rows.iter().flat_map(entries).map(|entry| &entry.rest).filter(|rest| !rest.is_empty());
    if let Some(example) = left_out.next() {
        reader.notes.push(format!(
            "Commands and marks such as {} are left out. Only the terms are compared.",
            quote(example)
        ));
    }
    reader.notes.extend(conflict_of_commands(rows, &logs));
    reader.notes.extend(warning_about_prime(rows));
    for (row, terms) in rows.iter_mut().zip(&logs.terms) {
        row.words = Ok(format!("{} {}", spaced(terms), row.facts));
    }
    Ok(logs.indexes)
}

/// Returns a warning if two entries differ only in their commands, because the answers take them for one entry.
fn conflict_of_commands(rows: &[Row], logs: &Logs) -> Option<String> {
    let mut commands = BTreeMap::new();
    for (row, terms) in rows.iter().zip(&logs.terms) {
        let cells = terms.iter().enumerate().zip(entries(row));
        for (column_and_term, entry) in cells.filter(|(_, entry)| !key(&entry.rest).is_empty()) {
            let known = commands.entry(column_and_term).or_insert(&entry.rest);
            if key(known) != key(&entry.rest) {
                let both = format!("{} and {}", quote(known), quote(&entry.rest));
                let why = format!(
                    "{both} have the same index and term, which Raft rules out (§5.3). The answers take \
                     them for one entry"
                );
                return Some(row.error(&why));
            }
        }
    }
    None
}

/// Returns a warning for an entry such as `2'`, which usually means "another entry of term 2".
fn warning_about_prime(rows: &[Row]) -> Option<String> {
    let row = rows.iter().find(|row| entries(row).iter().any(|entry| entry.rest == "'"))?;
    Some(
        row.error(
            "a prime does not make a different entry. In Raft, the index and the term identify it (§5.3)",
        ),
    )
}

/// Returns true if the numbers of rows such as `1:x 2:y 3:z` count the columns, and the user calls them indexes.
fn has_only_indexes(rows: &[Row], reader: &mut Reader) -> bool {
    let counts_columns = |row: &Row| {
        let (indexes, terms) = indexes_and_terms(row, 0);
        indexes == terms
    };
    // "1:x 2:y" is such a common log that no question is asked about it, and "t1:x" names its term.
    let is_ambiguous =
        |row: &Row| entries(row).len() > 2 && key(label::split(&row.text).1).starts_with(is_digit);
    if !rows.iter().all(counts_columns) || !rows.iter().any(is_ambiguous) {
        return false;
    }

    let question = "The numbers count the entries. Are they terms or indexes?".into();
    let answers = ["They are terms".into(), "They are indexes, and all terms are 1".into()];
    !reader.ask(Topic::NumberedCommands, question, answers)
}

fn entries(row: &Row) -> &[Entry] {
    row.entries.as_deref().unwrap_or_default()
}

fn has_index(entry: &Entry) -> bool {
    !matches!(entry.numbers, Numbers::Term(_))
}

/// Returns true if a row cannot be plain terms, but can be entries with indexes or commands.
fn needs_entries(rows: &[Row]) -> bool {
    // In "1 leadr", the word is more likely a typing error than a command.
    let is_unambiguous = |row: &Row| match (entries(row), row.leading_numbers()) {
        ([], _) => false,
        ([_], (numbers, _)) => {
            numbers.is_empty() || row.text.contains(['(', '[', '{']) && !entries(row)[0].rest.is_empty()
        }
        (all, (numbers, _)) => all.len() != numbers.len(),
    };
    rows.iter().any(|row| row.state().is_none() && is_unambiguous(row))
}

/// Returns true if rows such as `1,1 2,2`, which could be plain terms too, are to be read as pairs.
fn has_comma_pairs(rows: &[Row], reader: &mut Reader) -> bool {
    // "1,1, 2,2" is a list with uneven spaces.
    let is_grouped =
        |row: &&Row| entries(row).len() > 1 && !row.text.contains(", ") || row.text.contains("[(");
    let Some(row) = rows.iter().filter(is_grouped).find(|row| entries(row).iter().any(has_index)) else {
        return false;
    };
    let starts: Vec<u64> =
        (0..2).filter_map(|at| with_index_at(rows, at, &[]).ok()?.indexes.first().copied()).collect();
    if check_notation(rows).is_err() || !rows.iter().flat_map(entries).all(has_index) || starts.is_empty() {
        return false;
    }

    let question =
        format!("Line {}: are these pairs of an index and a term, or is every number a term?", row.line);
    let answers = ["They are pairs".into(), "Every number is a term".into()];
    reader.ask(Topic::Commas, question, answers)
}

/// Checks that every row consists of entries, and that all entries have an index, or none.
fn check_notation(rows: &[Row]) -> Result<(), String> {
    let has_indexes = rows.iter().flat_map(entries).any(has_index);
    // A first entry "1" means the same, whether that is its index or its term.
    let fits = |(column, entry): (usize, &Entry)| {
        has_index(entry) == has_indexes || column == 0 && matches!(entry.numbers, Numbers::Term(1))
    };
    let differs = |row: &&Row| row.entries.is_none() || !entries(row).iter().enumerate().all(fits);
    rows.iter().find(differs).map_or(Ok(()), |row| Err(row.error(MIXED_ENTRIES)))
}

/// Finds out which number of each pair is the index: the one that counts up in every row.
fn choose_order(rows: &[Row], header: &[u64], reader: &mut Reader) -> Result<Logs, String> {
    let starts_at_one = |logs: &Logs| logs.indexes.first().is_some_and(|&index| index <= 1);
    let (logs, order) = match [0, 1].map(|at| with_index_at(rows, at, header)) {
        // The order that fits more rows is probably the intended one.
        [Err(line), Err(other)] => {
            return Err(format!(
                "Line {}: in pairs of an index and a term, the index must count up from the same start in every row.",
                line.max(other)
            ));
        }
        [Ok(logs), Err(_)] => (logs, "an index and then a term"),
        [Err(_), Ok(logs)] => (logs, "a term and then an index"),
        [Ok(first), Ok(second)] if first == second => (first, "an index and a term"),
        [Ok(first), Ok(second)] => {
            let is_index_first = if starts_at_one(&first) || starts_at_one(&second) {
                first.indexes < second.indexes
            } else {
                let question =
                    format!("Line {}: both numbers of the pairs count up. Which is the term?", rows[0].line);
                reader.ask(
                    Topic::Order,
                    question,
                    ["The second is the term".into(), "The first is the term".into()],
                )
            };
            if is_index_first {
                (first, "an index and then a term")
            } else {
                (second, "a term and then an index")
            }
        }
    };

    let has_pairs = rows.iter().flat_map(entries).any(|entry| matches!(entry.numbers, Numbers::Pair(_)));
    if has_pairs && !reader.questions.iter().any(|question| question.must_choose()) {
        reader.notes.push(format!("Each entry is read as {order}."));
    }
    Ok(logs)
}

/// Reads the pairs with the index at this position. The error is the first line whose indexes do not fit.
fn with_index_at(rows: &[Row], position: usize, header: &[u64]) -> Result<Logs, usize> {
    let mut logs = Logs { terms: Vec::new(), indexes: header.to_vec() };
    for row in rows {
        let (indexes, terms) = indexes_and_terms(row, position);
        if !counts_up(&indexes) || !merge_indexes(&mut logs.indexes, &indexes) {
            return Err(row.line);
        }
        logs.terms.push(terms);
    }
    Ok(logs)
}

/// Extends the known indexes by those of another row. Returns false if the two disagree.
pub(super) fn merge_indexes(known: &mut Vec<u64>, more: &[u64]) -> bool {
    known.extend(more.iter().skip(known.len()));
    known.starts_with(more)
}

fn indexes_and_terms(row: &Row, index_position: usize) -> (Vec<u64>, Vec<u64>) {
    let index_and_term = |(column, entry): (u64, &Entry)| match entry.numbers {
        Numbers::Term(term) => (column, term),
        Numbers::Pair(pair) => (pair[index_position], pair[1 - index_position]),
        Numbers::Named { index, term } => (index, term),
    };
    (1..).zip(entries(row)).map(index_and_term).unzip()
}

/// Reads `112` as three entries, if the user says so or if a number is too large to be a term.
fn split_digits(rows: &mut [Row], reader: &mut Reader) {
    let mut runs = Vec::new();
    let mut split_rows = Vec::new();
    for row in rows.iter() {
        let Ok(words) = row.words.as_deref().map(str::trim) else { return };
        let facts = words.trim_start_matches(|c| ('1'..='9').contains(&c));
        if !state_of(facts).is_some_and(|state| state.log.is_empty()) {
            return;
        }
        let run = &words[..words.len() - facts.len()];
        runs.push(run);
        split_rows.push(run.chars().flat_map(|digit| [digit, ' ']).chain(facts.chars()).collect());
    }
    let Some(longest) = runs.into_iter().filter(|run| run.len() > 1).max_by_key(|run| run.len()) else {
        return;
    };

    if state_of(longest).is_some() {
        let question = format!("Is “{longest}” one entry of term {longest}, or is each digit an entry?");
        if reader.ask(
            Topic::Digits,
            question,
            ["Each number is an entry".into(), "Each digit is an entry".into()],
        ) {
            return;
        }
    }
    reader.notes.push("Each digit is read as the term of one entry.".into());
    for (row, words) in rows.iter_mut().zip(split_rows) {
        row.words = Ok(words);
    }
}
