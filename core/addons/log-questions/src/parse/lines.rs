//! Divides a text into rows. A line can hold several servers, and a server can take several lines.

use super::row::Row;
use super::{MAX_SERVERS, brackets, is_digit, key, label, remarks, wrong_number_of_rows};

/// Each server may have a heading, and rows of indexes, terms and commands.
const MAX_ROWS: usize = 5 * MAX_SERVERS;

/// The line `servers: 5`.
#[derive(Clone, Copy)]
pub(super) struct Size {
    pub line: usize,
    pub servers: usize,
}

/// Returns the rows without borders and comments, and the cluster's size if it is stated.
pub(super) fn read(text: &str) -> Result<(Vec<Row>, Option<Size>), String> {
    let text = text.replace('\u{feff}', "").replace("\r\n", "\n").replace('\r', "\n");
    let text = text.replace('：', ":").replace(['，', '、'], ",").replace('（', "(").replace('）', ")");

    let mut rows: Vec<Row> = Vec::new();
    let mut size = None;
    let mut is_below_pointer = false;
    for (line, text) in (1..).zip(without_margin(&text)) {
        if text.starts_with('#') || text.starts_with("```") {
            continue;
        }
        let text = if text.starts_with('`') { &text.replace('`', "") } else { text };

        if is_border(text) {
            if let [first] = &mut rows[..] {
                first.is_table_head |= text.contains("--") && text.contains('|');
            }
        } else if let Some(servers) = stated_size(text) {
            if size.replace(Size { line, servers }).is_some() {
                return Err(format!("Line {line}: the number of servers is already given."));
            }
        } else if is_below_pointer && !text.contains(|c| is_digit(c) || c == ':') {
            // The words under a pointer are its caption, and not the name of a server without entries.
            rows.push(Row::read(line, &format!("↑ {text}")));
        } else {
            rows.extend(rows_of_line(line, text));
        }
        is_below_pointer = is_border(text) && text.contains(['↑', '^', '▲']);

        if rows.len() > MAX_ROWS {
            return Err(wrong_number_of_rows());
        }
    }
    Ok((join_blocks(rows), size))
}

/// Returns the lines without the symbols that all of them begin with, as in a quotation or a program's
/// comment.
fn without_margin(text: &str) -> Vec<&str> {
    const MARGINS: [&str; 10] = [">", "///", "//!", "//", "#", ";;", "-- ", "* ", "- ", "<p>"];

    let mut lines: Vec<&str> = text.lines().map(str::trim).collect();
    for margin in MARGINS {
        let mut written = lines.iter().filter(|line| !is_border(line) && !line.starts_with("```"));
        if written.clone().count() > 1 && written.all(|line| line.starts_with(margin)) {
            lines = lines.iter().map(|line| line.strip_prefix(margin).unwrap_or(line).trim()).collect();
        }
    }
    lines
}

fn is_border(text: &str) -> bool {
    !text.contains(char::is_alphanumeric) && !matches!(text, "[]" | "[]," | "-" | "_")
}

fn stated_size(text: &str) -> Option<usize> {
    let (name, number) = remarks::cut(text).0.split_once([':', '=', ' '])?;
    let number = number.trim_start_matches([':', '=', ' ']).trim();
    number.parse().ok().filter(|_| name.eq_ignore_ascii_case("servers"))
}

fn rows_of_line(line: usize, text: &str) -> Vec<Row> {
    if text.starts_with("[[") {
        return text.split("],").map(|log| Row::read(line, log)).collect();
    }
    let whole = Row::read(line, text);
    if whole.state().is_some() || whole.is_assignment() {
        return vec![whole];
    }

    let text = brackets::inside(text).unwrap_or(text);
    let rows: Vec<Row> = split_at_labels(text).into_iter().map(|part| Row::read(line, part)).collect();
    let are_servers = rows.len() > 1 && rows.iter().all(|row| !row.is_blank && row.is_readable());
    if are_servers { rows } else { vec![whole] }
}

/// Splits `S1: 1 3  S2: 1` before each label that is like the first.
fn split_at_labels(text: &str) -> Vec<&str> {
    let mut symbols = brackets::top_level(remarks::cut(text).0).filter(|(_, c)| [':', '='].contains(c));
    let Some((first_end, symbol)) = symbols.next() else { return vec![text] };
    let first = &text[..first_end];

    let mut parts = Vec::new();
    let mut start = 0;
    let mut previous_end = first_end;
    for (end, _) in symbols.filter(|&(_, c)| c == symbol) {
        let gaps = text[previous_end..end].match_indices([' ', '\t', ',', ';', '|']);
        let mut word_starts = gaps.map(|(at, _)| previous_end + at + 1);
        if let Some(next) = word_starts.find(|&at| label::can_follow(first, &text[at..end])) {
            parts.push(text[start..next].trim_end_matches([' ', ',', ';', '/']));
            start = next;
        }
        previous_end = end;
    }
    parts.push(&text[start..]);
    parts
}

/// Gives a row such as `log: 1 1 2` or `term: 1 1 2` to the server whose name stands alone above it.
fn join_blocks(rows: Vec<Row>) -> Vec<Row> {
    // Beside a row `log`, a row `term` is the server's own term.
    let has_logs = rows.iter().any(|row| key(&row.label) == "log");
    let labels: &[&str] = if has_logs { &["log"] } else { &["term", "terms", "任期"] };

    let mut joined: Vec<Row> = Vec::new();
    let mut heading = None;
    for row in rows {
        if labels.contains(&key(&row.label).as_str())
            && let Some(at) = heading.take()
        {
            let Row { text: name, .. } = &joined[at];
            let (_, cells) = label::split(&row.text);
            joined[at] = Row::read(row.line, &format!("{}: {cells}", name.trim_end_matches(':')));
            continue;
        }
        if label::suggests_server(&row.label) {
            heading = (row.is_blank && remarks::cut(&row.text).1.is_empty()).then_some(joined.len());
        }
        joined.push(row);
    }
    joined
}
