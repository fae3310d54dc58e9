//! Decides which rows are servers. The others number the columns, or are captions and annotations.

use super::label::{self, is_listed};
use super::row::{COLUMN_BORDERS, Row, starts_with_term};
use super::terms::merge_indexes;
use super::{Reader, Topic, counts_up, is_digit, key, quote};

/// A first row with one of these labels must be a header, unless it states a role.
pub(super) const FIRST_ROW_HEADERS: &str = "index indexes indices entry i logindex idx slot server node";

#[derive(Clone, Copy, PartialEq)]
enum Kind {
    Server,
    Header,
    Annotation,
}

/// The kind of a row, and another kind that it may have.
type Classification = (Kind, Option<Kind>);

/// Returns the rows of the servers, and the indexes of the columns if a header has them.
pub(super) fn select(rows: Vec<Row>, reader: &mut Reader) -> Result<(Vec<Row>, Vec<u64>), String> {
    let rows = label_with_numbers(rows, reader);
    let table = Table::new(&rows);
    let mut servers = Vec::new();
    let mut indexes = Vec::new();
    let mut has_label_column = false;
    let mut omits_terms = false;

    for (at, row) in rows.iter().enumerate() {
        let kind = match table.classify(at)? {
            (kind, None) => kind,
            (default, Some(other)) => ask_about(row, Topic::Server(at), [default, other], reader),
        };
        has_label_column |= kind == Kind::Header && !row.label.is_empty();
        let may_name_server = !row.label.is_empty() && !is_listed(FIRST_ROW_HEADERS, &row.label);
        omits_terms |=
            kind != Kind::Server && may_name_server && row.state().is_some_and(|state| !state.log.is_empty());
        match kind {
            Kind::Server => servers.push(row.clone()),
            Kind::Header => table.read_header(row, &mut indexes, reader)?,
            Kind::Annotation => reader.notes.push(format!(
                "Line {}: left out {}, which is not a log.",
                row.line,
                quote(&row.text)
            )),
        }
    }

    if omits_terms {
        reader.notes.push("To keep such a row as a server, add “follower” to it.".into());
    }

    // Under "server, 1, 2", the first number of a row may be its label.
    if has_label_column && let Some(row) = servers.iter().find(|row| row.label.is_empty() && !has_facts(row))
    {
        return Err(row.error("with a row of indexes, begin each row with a label such as S1"));
    }
    Ok((expand_shared_rows(servers, reader), indexes))
}

/// Takes the first number of each row for its label, if these numbers count the rows and the user says so.
fn label_with_numbers(rows: Vec<Row>, reader: &mut Reader) -> Vec<Row> {
    let relabel = |(number, row): (u64, &Row)| {
        let is_numbered = row.label.is_empty() && row.state()?.log.first() == Some(&number);
        let (_, cells) = row.text.split_once(&number.to_string()).filter(|_| is_numbered)?;
        Some(Row::read(row.line, &format!("{number}: {cells}")))
    };
    let labelled: Option<Vec<Row>> = (1..).zip(&rows).map(relabel).collect();
    let Some(labelled) = labelled.filter(|rows| rows.len() > 1 && rows.iter().any(|row| !row.is_blank))
    else {
        return rows;
    };

    let question = "The first numbers count the rows. Are they terms, or the names of the servers?".into();
    let answers = ["The first numbers are terms".into(), "The first numbers are names".into()];
    if reader.ask(Topic::RowNumbers, question, answers) { rows } else { labelled }
}

fn ask_about(row: &Row, topic: Topic, kinds: [Kind; 2], reader: &mut Reader) -> Kind {
    let name = quote(if row.label.is_empty() { &row.text } else { &row.label });
    let answers = kinds.map(|kind| match kind {
        Kind::Server => format!("{name} is a server"),
        Kind::Header => format!("{name} numbers the columns"),
        Kind::Annotation => format!("Leave out {name}"),
    });
    let question = format!("Line {} is unlike the other rows. Is {name} a server?", row.line);
    if reader.ask(topic, question, answers) { kinds[0] } else { kinds[1] }
}

/// Repeats a row such as `S1, S2: 1 1` for each of its servers, if the user says so.
fn expand_shared_rows(rows: Vec<Row>, reader: &mut Reader) -> Vec<Row> {
    let Some(shared) = rows.iter().find(|row| label::names_in(&row.label).is_some()) else { return rows };
    let name = quote(&shared.label);
    let question = format!("Line {}: is {name} one server, or several with the same log?", shared.line);
    if reader.ask(
        Topic::SharedRows,
        question,
        [format!("{name} is one server"), format!("{name} are several servers")],
    ) {
        return rows;
    }

    let mut expanded = Vec::new();
    for row in rows {
        let names = label::names_in(&row.label).unwrap_or_else(|| vec![row.label.clone()]);
        expanded.extend(names.into_iter().map(|label| Row { label, ..row.clone() }));
    }
    expanded
}

struct Table<'a> {
    rows: &'a [Row],
    /// For each row, whether its label belongs to a series such as S1, S2.
    is_in_series: Vec<bool>,
    /// For each row, whether its label or its facts show that it is a server.
    is_typical: Vec<bool>,
    /// The logs of the typical rows. A log is empty here if it is not written as plain terms.
    logs: Vec<Vec<u64>>,
}

impl Table<'_> {
    fn new(rows: &[Row]) -> Table<'_> {
        let stems: Vec<String> = rows.iter().map(series_of).collect();
        let unlabelled = rows.iter().filter(|row| row.label.is_empty() && row.is_readable()).count();
        let has_colons = rows.iter().any(|row| label::split(&row.text).0.ends_with(':'));
        let mut table = Table { rows, is_in_series: Vec::new(), is_typical: Vec::new(), logs: Vec::new() };

        for (row, stem) in rows.iter().zip(&stems) {
            let is_in_series = if row.label.is_empty() {
                2 * unlabelled > rows.len()
            } else {
                rows.iter().zip(&stems).any(|(other, its_stem)| its_stem == stem && other.label != row.label)
            };
            let has_facts_in_label = !row.facts.trim().is_empty() && row.is_readable();
            let looks_like_server =
                is_in_series || label::suggests_server(&row.label) || has_facts(row) || has_facts_in_label;
            // Beside "Case 1: 1 2", the row "Case 2:" is an empty log.
            let series_has_log =
                rows.iter().zip(&stems).any(|(other, its_stem)| its_stem == stem && has_log(other));
            let is_caption =
                row.is_blank && label::suggests_annotation(&row.label) && !(is_in_series && series_has_log);
            let is_command = row.is_assignment() && has_colons;
            let is_typical = looks_like_server && !is_caption && !is_command;

            table.is_in_series.push(is_in_series);
            table.is_typical.push(is_typical);
            if is_typical {
                table.logs.push(row.state().unwrap_or_default().log);
            }
        }
        table
    }

    fn classify(&self, at: usize) -> Result<Classification, String> {
        let row = &self.rows[at];
        let is_axis = row.text.starts_with("---") && !row.text.contains(':');

        if is_variable(row) && !self.logs.is_empty() || is_title_of_logs(row) || is_axis {
            return Ok((Kind::Annotation, None));
        }
        if self.is_header(at)? {
            return Ok((Kind::Header, None));
        }

        let is_head = row.is_table_head && !self.is_in_series[at] && key(&row.label).len() > 1;
        if is_head && self.counts_columns(row) && row.facts.trim().is_empty() && !row.text.contains(':') {
            return Ok((Kind::Header, Some(Kind::Server)));
        }
        if !self.is_typical[at] && self.logs.len() >= 2 {
            return Ok(self.classify_unusual(at));
        }

        let is_short = row.label.trim_end_matches(is_digit).len() == 1;
        if at == 0 && row.is_blank && !is_short && row.state().is_none_or(|state| state.term.is_none()) {
            return Err(format!(
                "Line {} looks like a heading. Remove it, or write “{}: empty” if it is a server.",
                row.line, row.label
            ));
        }
        let is_ambiguous = !self.is_typical[at] && (is_phrase(row) || label::suggests_annotation(&row.label));
        Ok((Kind::Server, is_ambiguous.then_some(Kind::Annotation)))
    }

    fn is_header(&self, at: usize) -> Result<bool, String> {
        let row = &self.rows[at];
        let (numbers, rest) = header_numbers(row);
        if rest.iter().any(|word| ["leader", "follower"].contains(word)) {
            return Ok(false);
        }

        let is_increasing = !numbers.is_empty() && numbers.is_sorted_by(|a, b| a < b);
        if at == 0 && is_listed(FIRST_ROW_HEADERS, &row.label) {
            return if is_increasing {
                Ok(true)
            } else {
                Err(row.error("indexes are increasing numbers from 1 up"))
            };
        }
        if !is_increasing || self.rows.len() == 1 {
            return Ok(false);
        }

        if row.label.is_empty() {
            let others_have_labels = self.rows.iter().filter(|other| other.label.is_empty()).count() == 1;
            // No log begins with term 0.
            let is_from_zero = numbers[0] == 0;
            let stands_apart = match at {
                0 => others_have_labels || is_from_zero && self.rows[1].state().is_some(),
                _ => others_have_labels && is_from_zero && counts_up(&numbers),
            };
            return Ok(stands_apart && row.words.as_ref().is_ok_and(|words| words.trim().contains(' ')));
        }
        Ok(label::suggests_indexes(&row.label) && counts_up(&numbers) && !has_facts(row))
    }

    /// Classifies a row whose label is unlike those of the servers around it.
    fn classify_unusual(&self, at: usize) -> Classification {
        let row = &self.rows[at];
        if label::suggests_annotation(&row.label) && !has_facts(row) && !self.names_log(row)
            || at == 0 && row.is_blank
        {
            return (Kind::Annotation, None);
        }
        if is_listed(label::FACT_WORDS, &row.label) {
            return (Kind::Annotation, Some(Kind::Server));
        }
        if self.counts_columns(row) {
            // "Name: 1 2 3" and "Name = [1, 2, 3]" are how people write a server of any name.
            let is_at_edge = at == 0 || at + 1 == self.rows.len();
            let is_header = row.label.is_empty()
                || !row.text.contains([':', '=', '['])
                    && (is_phrase(row) || is_at_edge && self.contradicts_logs(row));
            return if is_header {
                (Kind::Header, Some(Kind::Server))
            } else {
                (Kind::Server, Some(Kind::Header))
            };
        }
        if row.is_readable() || row.is_assignment() {
            let is_text = is_phrase(row) || row.is_assignment();
            return if is_text {
                (Kind::Annotation, Some(Kind::Server))
            } else {
                (Kind::Server, Some(Kind::Annotation))
            };
        }

        // A log with a mistake is refused as a server. So are titles of columns, since a column may not hold entries.
        let (_, cells) = label::split(&row.text);
        let has_columns = at == 0 && (cells.contains(COLUMN_BORDERS) || cells.trim().contains("  "));
        let may_be_log = !is_phrase(row) && (starts_with_term(cells) || cells.trim_start().starts_with('['));
        (if may_be_log || has_columns { Kind::Server } else { Kind::Annotation }, None)
    }

    /// Returns true if a row has a log, although its label suggests an annotation.
    fn names_log(&self, row: &Row) -> bool {
        let (_, cells) = label::split(&row.text);
        // "majority: 3" is a count, but "majority: 1 1 2" is a log.
        let is_count =
            [label::FACT_WORDS, label::NUMBERED_WORDS].iter().any(|list| is_listed(list, &row.label))
                && row.state().is_none_or(|state| state.log.len() < 2);
        // Each server may have a row "value" below it.
        let is_repeated = self.rows.iter().filter(|other| other.label == row.label).count() > 1;
        let has_terms = starts_with_term(cells) || cells.trim() == "[]";
        row.is_readable() && has_terms && !is_count && !is_repeated
    }

    /// Returns true if the row counts up, with a number for each column.
    fn counts_columns(&self, row: &Row) -> bool {
        let (numbers, rest) = header_numbers(row);
        let covers_logs = self.logs.iter().all(|log| log.len() <= numbers.len());
        numbers.len() > 1 && rest.is_empty() && counts_up(&numbers) && covers_logs
    }

    /// Returns true if the row cannot be a log, because a term begins at the same index in all logs (§5.3).
    fn contradicts_logs(&self, row: &Row) -> bool {
        let Some(state) = row.state() else { return true };
        let begins_elsewhere = |(column, term): (usize, &u64)| {
            let mut beginnings =
                self.logs.iter().filter_map(|log| log.iter().position(|other| other == term));
            beginnings.any(|beginning| beginning != column)
        };
        state.log.iter().enumerate().any(begins_elsewhere)
    }

    fn read_header(&self, row: &Row, indexes: &mut Vec<u64>, reader: &mut Reader) -> Result<(), String> {
        let (numbers, rest) = header_numbers(row);
        if !merge_indexes(indexes, &numbers) {
            return Err(row.error("these indexes differ from those above"));
        }
        if let Some(title) = rest.iter().find(|word| word.contains(char::is_alphabetic))
            && self.logs.iter().any(|log| log.len() > numbers.len())
        {
            return Err(
                row.error(&format!("remove the column {}, whose numbers are not entries", quote(title)))
            );
        }

        if row.label != "index" {
            reader.notes.push(format!("Line {} is read as the indexes of the columns.", row.line));
        }
        let mut left_out = row.remarks.clone();
        left_out.extend((!rest.is_empty()).then(|| rest.join(" ")));
        reader.leave_out(row.line, &left_out);
        Ok(())
    }
}

/// Returns what the labels of one series have in common, whether digits or letters count them: "Log A", "Log B".
fn series_of(row: &Row) -> String {
    match row.label.rsplit_once(' ') {
        Some((name, counter)) if counter.len() == 1 && has_log(row) => label::stem(name),
        _ => label::stem(&row.label),
    }
}

fn has_log(row: &Row) -> bool {
    !row.is_blank && row.is_readable()
}

/// Returns the numbers of a header such as `1 2 3` or `Index 1 | Index 2`, and the words after them.
fn header_numbers(row: &Row) -> (Vec<u64>, Vec<&str>) {
    let (numbers, rest) = row.leading_numbers();
    let titled = rest.iter().filter(|word| !label::suggests_indexes(word));
    match titled.map(|word| word.parse().ok()).collect() {
        Some(titled) if numbers.is_empty() => (titled, Vec::new()),
        _ => (numbers, rest),
    }
}

/// Returns true for a row such as `nextIndex: 3` or `current term 2`.
fn is_variable(row: &Row) -> bool {
    let name = row.text.trim_end_matches(is_digit).trim_end_matches([' ', ':', '=']);
    let is_spelled_out =
        name.chars().all(|c| c.is_alphabetic() || c == ' ') && label::is_variable(&key(name));
    is_spelled_out || label::is_variable(&row.label) && !has_facts(row)
}

/// Returns true for the head of a table with two columns, such as `| Server | Log |`.
fn is_title_of_logs(row: &Row) -> bool {
    let columns = row.text.trim_matches('|').split('|').count();
    row.is_table_head && columns == 2 && !row.text.contains(is_digit) && !has_facts(row)
}

/// Returns true if the cells state a fact such as `leader`, which only a server's row does.
fn has_facts(row: &Row) -> bool {
    let (_, cells) = label::split(&row.text);
    row.is_readable() && cells.split(|c: char| !c.is_alphabetic()).any(super::remarks::is_keyword)
}

/// Returns true if the label may be the beginning of a sentence: "as in figure 7".
fn is_phrase(row: &Row) -> bool {
    row.label.contains(' ') && !row.text.contains([':', '|', '│', '\t', '['])
}
