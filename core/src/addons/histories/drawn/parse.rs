//! Makes a drawing of the lines of a text. Text that looks like an operation is never left out.

use super::label::is_operation;
use super::line::{Line, Shape, has_bar_end, has_bracketed_label, is_dash, is_pipe, width};
use super::question::Question;
use super::remarks::{
    between_rows, check_line, check_row, first_gap, is_markdown_heading, outside_bar, with_result,
};
use super::words::{is_literal, is_one_word};
use super::written::WrittenValues;
use super::{Bar, Drawing, MAX_BARS, MAX_COLUMNS, too_wide};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use core::mem::take;

const MAX_LINES: usize = 200;

/// Where the labels of empty bars are.
#[derive(Clone, Copy)]
enum Placement {
    After,
    Before,
    Above,
    Below,
}

/// Returns true if a text is meant as a drawn history, and not as a log or a file of another format. It may
/// still be malformed.
pub fn is_drawing(text: &str) -> bool {
    let lines: Vec<&str> = text.lines().filter(|line| !line.trim().is_empty()).take(MAX_LINES).collect();
    if lines.iter().any(|line| line.contains("{\"") || line.contains(":invoke")) {
        return false;
    }

    let is_row = |line: &str| {
        let start: String = line.chars().take(MAX_COLUMNS as usize).collect();
        let is_label = |label: &str| is_operation(label) || (!label.is_empty() && has_bar_end(&start));
        Line::read(0, &start).bars.iter().any(|bar| bar.has_dashes && is_label(&bar.label))
    };
    // A log may have a banner that looks like a bar, but not in every third line.
    if lines.iter().filter(|line| is_row(line)).count() * 3 >= lines.len().max(1) {
        return true;
    }
    Drawing::read(text)
        .is_ok_and(|(drawing, _)| has_bar_end(text) || drawing.left_out.len() < drawing.bars.len())
}

impl Drawing {
    /// Reads bars such as `C1: |--Wx1--|`.
    ///
    /// # Errors
    /// What is not understood, and in which line.
    pub fn parse(text: &str) -> Result<Drawing, String> {
        let (drawing, doubt) = Drawing::read(text)?;
        doubt.map_or(Ok(drawing), Err)
    }

    /// Returns the drawing, and the error about the first text that it leaves out although that may matter.
    fn read(text: &str) -> Result<(Drawing, Option<String>), String> {
        let lines = read_lines(text)?;
        let mut drawing = Drawing { gap: first_gap(&lines), ..Drawing::default() };
        let lines = with_labels(lines)?;
        let labels: Vec<&str> =
            lines.iter().flat_map(|line| &line.bars).map(|bar| bar.label.as_str()).take(MAX_BARS).collect();
        let written = WrittenValues::of(&labels);
        let mut initial_keys = Vec::new();
        let mut doubt = None;

        for line in &lines {
            let with_line = |why: String| format!("line {}: {why}", line.number);
            let read = if !line.bars.is_empty() {
                drawing.add_row(line, &lines, &written)
            } else if let Some(statement) = about_initial_value(&line.text(" ")) {
                drawing.set_initial(statement).map(|keys| initial_keys.extend(keys))
            } else {
                drawing.leave_out(line, &line.text("  "))
            };
            // The heading of a second history explains more than the overlap of its bars with the first.
            read.map_err(|why| doubt.take().unwrap_or_else(|| with_line(why)))?;

            let checked =
                if line.bars.is_empty() { check_line(line, &lines) } else { check_row(line, &written) };
            doubt = doubt.or(checked.err().map(with_line));
        }

        drawing.bars.sort_by_key(|bar| (bar.start, bar.client));
        let first = drawing.bars.first().ok_or("there is no bar. Draw an operation as C1: |--Wx1--|")?;
        let origin = first.start.min(drawing.margin());
        for bar in &mut drawing.bars {
            bar.start -= origin;
            bar.end = bar.end.map(|end| end - origin);
        }

        let question = Question::of(&drawing)?;
        let mut keys = question.operations.iter().filter_map(|operation| operation.key.as_ref());
        if !initial_keys.is_empty() && keys.any(|key| !initial_keys.contains(&key.as_str().into())) {
            return Err(ONE_INITIAL_VALUE.into());
        }
        Ok((drawing, doubt))
    }

    /// Returns the columns that the clients' names take, with a colon and a space.
    pub(super) fn margin(&self) -> u32 {
        self.clients.iter().map(|name| width(name) + 2).max().unwrap_or(0)
    }

    fn add_row(&mut self, line: &Line, all: &[Line], written: &WrittenValues) -> Result<(), String> {
        let is_free =
            |name: &String| !self.clients.contains(name) && all.iter().all(|row| row.client != *name);
        let name = match line.client.as_str() {
            "" => (1..).map(|number| format!("C{number}")).find(is_free).unwrap_or_default(),
            name => name.into(),
        };
        let client = self.clients.iter().position(|known| *known == name).unwrap_or(self.clients.len());
        if client == self.clients.len() {
            self.clients.push(name);
        }

        self.leave_out(line, &line.before)?;
        for shape in &line.bars {
            let (label, remark) = with_result(shape, written);
            self.leave_out(line, remark)?;
            let Shape { start, end, .. } = *shape;
            self.bars.push(Bar { client: client as u32, label, start, end, line: line.number });
        }
        self.check_layout()
    }

    /// Reads `0` or `x = 0, y = 0`, and returns the keys that it names.
    fn set_initial(&mut self, statement: &str) -> Result<Vec<String>, String> {
        let mut keys = Vec::new();
        for assignment in statement.split([',', ';']) {
            let mut sides = assignment.rsplit('=').map(str::trim);
            let value = sides.next().unwrap_or_default();
            let is_word =
                !value.is_empty() && value.chars().all(|c| c.is_alphanumeric() || "-.\"'⊥".contains(c));
            if !(is_word || is_one_word(value)) || self.initial.get_or_insert_with(|| value.into()) != value {
                return Err(ONE_INITIAL_VALUE.into());
            }
            keys.extend(sides.map(String::from));
        }
        Ok(keys)
    }

    fn leave_out(&mut self, line: &Line, text: &str) -> Result<(), String> {
        if !text.contains(char::is_alphanumeric) {
            return Ok(());
        }
        let without_name = text.split_once(": ").or(text.split_once(' ')).map_or(text, |(_, rest)| rest);
        let is_list = !without_name.is_empty() && without_name.split_whitespace().all(is_operation);
        let pieces = text.split("  ").chain(text.split("--")).chain([without_name]);
        let mut phrases = pieces.map(|piece| piece.trim_matches(|c| c == ' ' || is_dash(c) || is_pipe(c)));
        let is_boxed = text.matches(is_pipe).count() > 1 || has_bracketed_label(text);
        if has_bar_end(text) || is_boxed || is_list || phrases.any(is_operation) {
            return Err(outside_bar(text));
        }
        self.left_out.push((line.number, text.trim().into()));
        Ok(())
    }
}

const ONE_INITIAL_VALUE: &str = "all keys have the same initial value, written as “initial: 0”. \
    To give a key another value, draw a write before all other bars";

/// Returns the lines without the comments.
fn read_lines(text: &str) -> Result<Vec<Line>, String> {
    if text.trim_end().lines().nth(MAX_LINES).is_some() {
        return Err(format!("a drawing can have at most {MAX_LINES} lines"));
    }

    let mut lines = Vec::new();
    let mut comments = Vec::new();
    for (number, text) in (1..).zip(text.trim_end().lines()) {
        if text.trim_end().chars().nth(MAX_COLUMNS as usize).is_some() {
            return Err(format!("line {number}: {}", too_wide()));
        }
        let line = Line::read(number, text);
        let is_axis =
            line.client.eq_ignore_ascii_case("time") && line.bars.iter().all(|bar| bar.label.is_empty());
        // A row may be named `#1`.
        if text.trim_start().strip_prefix('#').is_some_and(|rest| !rest.starts_with(char::is_numeric)) {
            comments.push(line);
        } else if !is_axis {
            lines.push(line);
        }
    }

    // A drawing that is copied from a program's comment has a `#` in every line.
    if lines.iter().all(|line| line.bars.is_empty()) {
        lines.extend(comments);
    } else {
        let between = between_rows(&lines);
        let is_heading = |line: &Line| is_markdown_heading(line) && between.contains(&line.number);
        lines.extend(comments.into_iter().filter(is_heading));
        lines.sort_by_key(|line| line.number);
    }
    Ok(lines)
}

/// Gives each empty bar the label that stands next to it. All of a drawing's labels are on the same side.
fn with_labels(lines: Vec<Line>) -> Result<Vec<Line>, String> {
    let Some(empty) = lines.iter().find(|line| line.bars.iter().any(|bar| bar.label.is_empty())) else {
        return Ok(lines);
    };
    let placements = [Placement::After, Placement::Before, Placement::Above, Placement::Below];
    let labelled = placements.into_iter().find_map(|placement| take_labels(lines.clone(), placement));
    labelled.ok_or_else(|| {
        format!("line {}: a bar has no operation. Write it inside, as in |--Wx1--|", empty.number)
    })
}

fn take_labels(mut lines: Vec<Line>, placement: Placement) -> Option<Vec<Line>> {
    for row in 0..lines.len() {
        let mut bars = take(&mut lines[row].bars);
        for bar in bars.iter_mut().filter(|bar| bar.label.is_empty()) {
            bar.label = match placement {
                Placement::After => take(&mut bar.after),
                Placement::Before => take(&mut lines[row].before),
                Placement::Above => take_phrase(lines.get_mut(row.checked_sub(1)?)?, bar)?,
                Placement::Below => take_phrase(lines.get_mut(row + 1)?, bar)?,
            };
            if !is_operation(&bar.label) {
                return None;
            }
        }
        lines[row].bars = bars;
    }
    Some(lines)
}

/// Removes the first phrase that shares a column with the bar, and returns it.
fn take_phrase(line: &mut Line, bar: &Shape) -> Option<String> {
    let end = bar.end.unwrap_or(u32::MAX);
    let index = line.phrases.iter().position(|phrase| phrase.start <= end && bar.start <= phrase.end)?;
    Some(line.phrases.remove(index).text)
}

/// Returns what follows the words with which a line states the initial value.
fn about_initial_value(line: &str) -> Option<&str> {
    let line = line.trim_start_matches(|c: char| !c.is_alphanumeric());
    let introductions = ["initial values", "initial value", "initial state", "initially", "initial"];
    let begins_line =
        |words: &&str| line.get(..words.len()).is_some_and(|start| start.eq_ignore_ascii_case(words));
    let introduction = introductions.into_iter().find(begins_line)?;
    let statement = line[introduction.len()..].strip_prefix([':', ',', '=', ' '])?;
    let statement = statement.trim_start_matches([':', '=', ' ']).trim_end_matches(['.', ')', ' ']);
    // The heading “Initial history” states no value.
    let is_word = statement.chars().all(char::is_alphabetic) && !is_literal(statement);
    let is_heading = is_word && !line.contains([':', '=']);
    (!is_heading).then_some(statement)
}
