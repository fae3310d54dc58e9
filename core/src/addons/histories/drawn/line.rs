//! One line of a drawing, cut into bars and the text around them.

use super::label::{Label, is_operation};
use super::words::is_number;
use super::written::WrittenValues;
use alloc::string::String;
use alloc::vec::Vec;
use unicode_width::UnicodeWidthChar;

const TAB_COLUMNS: u32 = 8;

/// A piece of text with its first and last column.
#[derive(Clone)]
pub(super) struct Span {
    pub(super) text: String,
    pub(super) start: u32,
    pub(super) end: u32,
}

/// A bar whose label may still be elsewhere.
#[derive(Clone)]
pub(super) struct Shape {
    pub(super) label: String,
    pub(super) start: u32,
    pub(super) end: Option<u32>,
    /// True if there are dashes on both sides of the label, unlike in `[-1 2]` and `[__main__]`.
    pub(super) has_dashes: bool,
    /// The text up to the next bar.
    pub(super) after: String,
}

#[derive(Clone, Default)]
pub(super) struct Line {
    pub(super) number: u32,
    pub(super) client: String,
    /// The text between the client's name and the first bar.
    pub(super) before: String,
    pub(super) bars: Vec<Shape>,
    /// The text of a line without bars, cut at each gap of two spaces.
    pub(super) phrases: Vec<Span>,
}

/// Where a bar's text ends, as a byte offset.
enum End {
    Closed(usize),
    Open(usize),
}

impl Line {
    pub(super) fn read(number: u32, text: &str) -> Line {
        let text = with_plain_spaces(text);
        let mut line = Line { number, ..Line::default() };
        let mut consumed = 0;

        for (at, opener) in text.char_indices() {
            let from = at + opener.len_utf8();
            if from < consumed {
                continue;
            }
            let Some(end) = find_end(opener, &text[from..]) else { continue };
            let (End::Closed(length) | End::Open(length)) = end;
            let inside = &text[from..from + length];
            let label = without_dashes(inside);

            // In `|--a--|--b--|`, one `|` ends a bar and begins the next.
            let shares_pipe = from == consumed;
            let is_bar = if shares_pipe {
                !label.is_empty() && inside.starts_with(is_dash) && !inside.ends_with(' ')
            } else {
                // `[R1]` could be the name of a row, so it is refused as text outside a bar.
                let could_be_name =
                    line.bars.is_empty() && opener == '[' && label.get(1..).is_some_and(is_number);
                inside.trim_start_matches([' ', '<']).starts_with(is_dash)
                    || (is_operation(label) && !could_be_name)
            };
            if !is_bar || label.starts_with('>') {
                continue;
            }

            line.add_text(&text[consumed.min(at)..at]);
            consumed = from + length;
            line.bars.push(Shape {
                label: label.into(),
                start: width(&text[..at]) + u32::from(shares_pipe),
                end: matches!(end, End::Closed(_)).then(|| width(&text[..consumed])),
                has_dashes: has_dashes(inside),
                after: String::new(),
            });
            consumed += text[consumed..].chars().next().map_or(0, char::len_utf8);
        }

        if line.bars.is_empty() {
            line.phrases = phrases(&text);
        } else {
            line.add_text(&text[consumed..]);
        }
        line
    }

    /// Returns the text of a line without bars.
    pub(super) fn text(&self, separator: &str) -> String {
        let phrases: Vec<&str> = self.phrases.iter().map(|phrase| phrase.text.as_str()).collect();
        phrases.join(separator)
    }

    /// Adds the text that follows the bars so far.
    fn add_text(&mut self, text: &str) {
        if let Some(last) = self.bars.last_mut() {
            last.after = text.trim().into();
            return;
        }
        let (name, before) = match text.split_once([':', '：']) {
            Some(both) => both,
            None if has_bar_end(text) || is_label_and_no_name(text.trim()) || has_bracketed_label(text) => {
                ("", text)
            }
            None => (text, ""),
        };
        self.client = client_name(name);
        self.before = before.trim().into();
    }
}

/// Returns true for `Wx1` and `put(x,1)`, but not for `W1` and `Read 1`, which can be names of rows.
fn is_label_and_no_name(text: &str) -> bool {
    let is_numbered = text.contains(' ') || text.get(1..).is_some_and(is_number);
    is_operation(text) && (text.contains('(') || !is_numbered)
}

/// Returns true if a text has something like `[Ab]` or `[R1]`, which may be a bar without dashes.
pub(super) fn has_bracketed_label(text: &str) -> bool {
    let mut bracketed = text.split('[').skip(1).filter_map(|rest| Some(rest.split_once(']')?.0));
    bracketed.any(|inside| Label::read(inside.trim(), &WrittenValues::default()).is_some())
}

/// Cuts off the next bar of `|--a--...  |--b--|`, whose first `|` must not close the bar before it.
fn before_next_bar(rest: &str) -> &str {
    let Some((inside, after)) = rest.split_once(is_pipe) else { return rest };
    let breaks_off = inside.starts_with(is_dash) && inside.ends_with([' ', '.', '…']);
    if breaks_off && after.starts_with(is_dash) { inside } else { rest }
}

/// Returns the end of the bar that `opener` would begin.
fn find_end(opener: char, rest: &str) -> Option<End> {
    let rest = if is_pipe(opener) { before_next_bar(rest) } else { rest };
    let closer = match opener {
        '[' => rest.find(']'),
        // A label may have an arrow of its own, so the last one before the next bar counts.
        '<' => return rest.split('<').next()?.rfind("->").map(|at| End::Closed(at + 1)),
        _ if is_pipe(opener) => rest.find(is_pipe),
        _ => return None,
    };
    if let Some(at) = closer {
        return Some(End::Closed(at));
    }

    // In `|--put (x, 1)--... (crashed)`, only the second parenthesis begins a remark.
    for at in rest.match_indices(" (").map(|(at, _)| at).chain([rest.len()]) {
        let drawn = rest[..at].trim_end();
        if drawn.trim_end_matches(['.', '…', '>', ' ']).ends_with(is_dash) {
            return Some(End::Open(drawn.len()));
        }
        if drawn.contains("-->") {
            break;
        }
    }
    // In `|--get(x)-->1`, the arrow ends the bar.
    rest.rfind("-->").map(|at| End::Closed(at + 2))
}

fn has_dashes(inside: &str) -> bool {
    let inside = inside.trim_matches([' ', '<', '>', '.', '…', '_']);
    inside.starts_with(is_dash) && inside.ends_with(is_dash)
}

fn without_dashes(inside: &str) -> &str {
    let inside = inside.trim_start_matches(|c| is_dash(c) || matches!(c, ' ' | '<'));
    inside.trim_end_matches(|c| is_dash(c) || matches!(c, ' ' | '>' | '.' | '…'))
}

/// Returns a name without the marks of comments, quotations and tables around it.
pub(super) fn client_name(text: &str) -> String {
    let name = text.replace(|c: char| is_pipe(c) || c.is_whitespace() || "[]<>:：".contains(c), " ");
    name.trim_matches(|c: char| !c.is_alphanumeric() && !"()'".contains(c)).into()
}

fn phrases(text: &str) -> Vec<Span> {
    let mut phrases = Vec::new();
    let mut column = 0;
    for piece in text.split("  ") {
        let phrase = piece.trim();
        if !phrase.is_empty() {
            let start = column + u32::from(piece.starts_with(' '));
            phrases.push(Span { text: phrase.into(), start, end: start + width(phrase).saturating_sub(1) });
        }
        column += width(piece) + 2;
    }
    phrases
}

/// Replaces tabs, no-break spaces and the like by as many spaces as they are wide.
fn with_plain_spaces(text: &str) -> String {
    let mut plain = String::new();
    let mut column = 0;
    for c in text.trim_end().chars() {
        let columns = if c == '\t' { TAB_COLUMNS - column % TAB_COLUMNS } else { char_width(c) };
        if c.is_whitespace() || c.is_control() {
            plain.extend((0..columns).map(|_| ' '));
        } else {
            plain.push(c);
        }
        column += columns;
    }
    plain
}

/// Returns the columns that a text takes in a monospaced font, where a Chinese character takes two.
pub(super) fn width(text: &str) -> u32 {
    text.chars().map(char_width).sum()
}

fn char_width(c: char) -> u32 {
    c.width().unwrap_or(0) as u32
}

/// Returns true if a text has one end of a bar, such as `|-` or `-]`.
pub(super) fn has_bar_end(text: &str) -> bool {
    let begins = |(a, b)| (is_pipe(a) || a == '[') && is_dash(b);
    let ends = |(a, b)| is_dash(a) && (is_pipe(b) || b == ']');
    text.chars().zip(text.chars().skip(1)).any(|pair| begins(pair) || ends(pair))
}

pub(super) fn is_dash(c: char) -> bool {
    matches!(c, '-' | '=' | '_' | '─' | '━' | '═' | '–' | '—' | '−')
}

pub(super) fn is_pipe(c: char) -> bool {
    matches!(c, '|' | '│' | '┃' | '｜' | '├' | '┤')
}
