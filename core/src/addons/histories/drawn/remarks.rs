//! The text around the bars. It is refused wherever it may be part of the history: between two rows, beside a
//! bar that does not state its result, and if it may give the initial value.

use super::label::{Label, stored_by};
use super::line::{Line, Shape, client_name};
use super::outcomes;
use super::question::Question;
use super::words::{Word, Words, is_literal};
use super::written::WrittenValues;
use crate::addons::histories::initial::seen_by;
use crate::check::linearizable::{Call, Operation, Reply, Value};
use alloc::format;
use alloc::string::String;
use core::ops::Range;

/// Returns the numbers of the lines after the first row of bars and before the last.
pub(super) fn between_rows(lines: &[Line]) -> Range<u32> {
    let rows = || lines.iter().filter(|line| !line.bars.is_empty()).map(|line| line.number);
    rows().min().unwrap_or(0) + 1..rows().max().unwrap_or(0)
}

/// Returns true for `## Example 2`. With a single `#`, the line is a comment.
pub(super) fn is_markdown_heading(line: &Line) -> bool {
    line.text(" ").starts_with("##")
}

/// Returns the first empty line, rule or comment between two rows.
pub(super) fn first_gap(lines: &[Line]) -> Option<u32> {
    let has_content = |line: &Line| !line.bars.is_empty() || line.text("").contains(char::is_alphanumeric);
    between_rows(lines).find(|&number| !lines.iter().any(|line| line.number == number && has_content(line)))
}

/// Fails if a line without bars may begin another history, or may be a client's row.
pub(super) fn check_line(line: &Line, all: &[Line]) -> Result<(), String> {
    let text = line.text(" ");
    let (name, rest) = text.split_once(':').unwrap_or((&text, ""));
    let name = client_name(name);
    let is_further_client = all.iter().all(|row| row.client != name)
        && all.iter().any(|row| !row.client.is_empty() && series_of(&row.client) == series_of(&name));

    if is_further_client && text.contains(':') && !rest.contains(char::is_alphanumeric) {
        return Ok(());
    }
    // Beside the clients A and B, “Q:” begins a question.
    if is_further_client && !series_of(&name).is_empty() && !rest.is_empty() {
        return Err(outside_bar(&text));
    }
    let may_be_heading = text.contains(char::is_alphanumeric) || text.starts_with("```");
    if may_be_heading && between_rows(all).contains(&line.number) {
        return Err(format!(
            "“{text}” stands between rows of bars. If it begins another history, check one history at a time. \
             If not, move it above the bars"
        ));
    }
    Ok(())
}

/// Returns a name without the character that counts the clients: “C1” and “C2” give “C”.
fn series_of(name: &str) -> &str {
    name.strip_suffix(char::is_alphanumeric).unwrap_or(name)
}

pub(super) fn outside_bar(text: &str) -> String {
    format!("“{text}” is not in a complete bar. Draw it as |--Wx1--|, or put it in a line that begins with #")
}

/// Moves a result that follows a bar, as in `|--get(x)--| returns 1 (stale)`, into the label. Returns the
/// label and the rest of the text.
pub(super) fn with_result<'a>(bar: &'a Shape, written: &WrittenValues) -> (String, &'a str) {
    let (value, remark, is_announced) = split_result(&bar.after);
    let word = Word::plain(value);
    let is_result = Label::read(&bar.label, written).is_some_and(|label| {
        let is_update = !matches!(label.call, Call::Read | Call::Dequeue | Call::Pop);
        let is_value = is_announced || is_literal(value) || written.has_value(value);
        let fills_gap = label.reply.is_none() && (is_value || (is_update && word.is_success()));
        fills_gap || (is_update && word.is_error())
    });
    if is_result && !value.is_empty() {
        (format!("{} → {value}", bar.label.trim_end_matches(['?', '→', ' '])), remark)
    } else {
        (bar.label.clone(), &bar.after)
    }
}

/// Returns what may be a result, the remark after it, and true if an arrow or a verb announces the result.
fn split_result(text: &str) -> (&str, &str, bool) {
    let value = text.trim_start_matches(['-', '=']).strip_prefix('>').unwrap_or(text);
    let value = value.trim_start_matches(['→', '⇒', '=', ':', ' ']);
    let value = ["returns ", "Returns ", "returned "]
        .iter()
        .find_map(|verb| value.strip_prefix(verb))
        .unwrap_or(value);
    let is_announced = value.len() < text.len();

    let remark_at = ["  ", " (", " #", " at ", "✓", "✗", "✅", "❌", "←", "<-"]
        .iter()
        .filter_map(|mark| value.find(mark))
        .min();
    let (value, remark) = value.split_at(remark_at.unwrap_or(value.len()));
    (value.trim(), remark, is_announced)
}

/// Fails if the text beside a closed bar may be its result, as `sees 7` and `timed out` are.
pub(super) fn check_row(row: &Line, written: &WrittenValues) -> Result<(), String> {
    for (index, bar) in row.bars.iter().enumerate().filter(|(_, bar)| bar.end.is_some()) {
        let (label, remark) = with_result(bar, written);
        check_remark(remark, &label, written)?;
        if index == 0 {
            check_remark(&row.before, &label, written)?;
        }
    }
    Ok(())
}

fn check_remark(remark: &str, label: &str, written: &WrittenValues) -> Result<(), String> {
    let remark = remark.split('#').next().unwrap_or_default().trim();
    let Some(Label { reply, .. }) = Label::read(label, written) else { return Ok(()) };
    let (value, ..) = split_result(remark);
    let is_symbol = |c: char| !c.is_alphanumeric();

    let is_settled = match reply {
        None => label.contains('?'),
        Some(Reply::Done) => {
            let last_word = label.rsplit([' ', ')', ':', '>', '→', '=', '/']).next().unwrap_or_default();
            [last_word, value.trim_matches(is_symbol)].iter().any(|word| Word::plain(word).is_success())
        }
        Some(Reply::Value(stated)) if is_literal(value) => {
            Words::read(value).is_some_and(|words| words.arguments.iter().all(|word| word.value() == stated))
        }
        Some(_) => true,
    };
    if is_settled || !remark.contains(|c: char| c.is_alphanumeric() || "✗✘❌".contains(c)) {
        return Ok(());
    }
    Err(format!(
        "“{remark}” may be the result of “{label}”, and is not understood. Write a result as |--get(x) → 1--|, \
         and a call without an answer as |--Wx1--... If it is only a remark, put # before it"
    ))
}

/// Fails if a history that is not linearizable would be so with an initial value that the other text names.
pub(super) fn check_initial_value(question: &Question<'_>) -> Result<(), String> {
    let Question { drawing, operations, .. } = question;
    if drawing.initial.is_some() || !question.can_have_initial_value() {
        return Ok(());
    }

    for operation in operations {
        let Some(seen @ Some(value)) = seen_by(operation) else { continue };
        let writes_it =
            |other: &Operation| other.key == operation.key && stored_by(&other.call) == Some(seen);
        // The 1 of “Example 1” says nothing about a key to which 1 is written.
        let may_state_it = |text: &str| {
            mentions(text, seen) && (mentions(text, &operation.key) || !operations.iter().any(writes_it))
        };
        let Some((line, text)) = drawing.left_out.iter().find(|(_, text)| may_state_it(text)) else {
            continue;
        };

        let variant = Question { initial: seen.clone(), ..Question::of(drawing)? };
        if !outcomes::find(&variant)?.is_empty() {
            return Err(format!(
                "line {line}: does “{text}” give the initial value? The verdict depends on it. \
                 Add a line “initial: {}” or “initial: nil”",
                value.as_str()
            ));
        }
    }
    Ok(())
}

fn mentions(text: &str, value: &Value) -> bool {
    let words = text.split(|c: char| !c.is_alphanumeric() && !"-_.".contains(c));
    let mut words = words.map(|word| word.trim_end_matches('.'));
    value.as_ref().is_some_and(|value| words.any(|word| word == value.as_str()))
}
