//! What copying from a terminal does to lines: a pager cuts them, or the terminal wraps them.

use super::json::value_end;
use super::patterns::FORMATS;
use super::stamp::{self, Calendar};
use super::text::Text;
use std::collections::BTreeSet;
use std::ops::RangeInclusive;

const WIDTHS: RangeInclusive<usize> = 40..=500;

const TAB: usize = 8;

/// The width is judged by this many lines.
const MAX_SAMPLE: u32 = 2000;

/// Wrapping affects many lines. A rare line without a time stamp after the longest line would be a false
/// positive.
const MAX_LINES_PER_BREAK: usize = 12;

/// A file counts as truncated only if this many of its longest lines end differently. Lines of one message
/// often have equal lengths.
const MIN_DISTINCT_ENDINGS: usize = 4;

/// Returns what is left of a line that was cut: at `width`, or with the `>` of a pager.
pub(super) fn before_cut(line: &str, width: Option<usize>, widest: usize) -> Option<&str> {
    let marked = line.trim_ascii_end().strip_suffix('>').filter(|rest| {
        // `<nil>` and `<term 4>` end a whole line.
        let opens =
            rest.match_indices('<').filter(|(at, _)| !rest[at + 1..].starts_with(['-', ' ', '='])).count();
        let closes =
            rest.match_indices('>').filter(|(at, _)| !rest[..*at].ends_with(['-', ' ', '='])).count();
        // A subject of NATS can end with the wildcard `>`.
        let is_wildcard =
            rest.strip_suffix('.').is_some_and(|subject| !subject.ends_with(|c: char| c.is_ascii_digit()));
        (rest.ends_with(char::is_alphanumeric) || (line.len() + TAB >= widest && !is_wildcard))
            && line.len() >= *WIDTHS.start()
            && opens <= closes
            && !rest.ends_with('>')
            && !rest.ends_with("==")
            && !rest.ends_with("--")
    });
    marked.or_else(|| width.filter(|&width| letters(line) == width).map(|_| line))
}

/// Returns the part of a journal's message before the ellipsis that `systemctl status` puts near its end.
pub(crate) fn before_ellipsis(message: &str) -> Option<&str> {
    let from = message.floor_char_boundary(message.len().saturating_sub(24));
    let tail = &message.as_bytes()[from..];
    let at = from + tail.windows(3).position(|three| three == b"..." || three == "…".as_bytes())?;
    let after = &message[at + 3..];
    let is_pause = after.starts_with(' ') && !message[..at].ends_with(|c: char| c.is_ascii_digit());
    (after.contains(char::is_alphanumeric) && !is_pause).then_some(&message[..at])
}

/// Returns the width at which the lines were cut without a mark, as by `cut -c`.
pub(super) fn cut_width(text: &Text) -> Option<usize> {
    let lines = first_lines(text);
    let width =
        lines.iter().map(|line| letters(line)).max().filter(|width| (70..=*WIDTHS.end()).contains(width))?;
    let full: Vec<&str> =
        lines.iter().copied().filter(|line| letters(line.trim_ascii_end()) == width).collect();
    // The letters up to `f` can belong to ids.
    let ending = |line: &&str| {
        line.bytes().rev().filter(|byte| (b'g'..=b'z').contains(byte)).take(12).collect::<Vec<_>>()
    };
    let nearly = lines.iter().filter(|line| (width - 2..width).contains(&letters(line))).count();
    let is_cut = full.iter().map(ending).collect::<BTreeSet<_>>().len() >= MIN_DISTINCT_ENDINGS
        && full.len() > 2 * nearly
        && !full.iter().all(|line| line.ends_with(['}', '|', '.']));
    is_cut.then_some(width)
}

/// Moves the pieces of each wrapped line into its first, and leaves their lines empty so that all keep their
/// numbers. Returns the width and the number of repaired lines.
pub(super) fn join_wrapped(text: &mut Text) -> Option<(usize, usize)> {
    let sample = first_lines(text);
    let wrap = [letters, columns].into_iter().find_map(|measure| Wrap::of(&sample, measure))?;
    let (mut joined, mut repaired, mut pieces) = (String::with_capacity(text.all().len() + 1), 0, 0);
    let mut lines = text.all().lines().peekable();
    while let Some(line) = lines.next() {
        joined.push_str(line);
        pieces += 1;
        if wrap.is_full(line) && lines.peek().is_some_and(|next| wrap.is_piece(next)) {
            joined.extend(std::iter::repeat_n(' ', wrap.width - (wrap.measure)(line)));
        } else {
            repaired += usize::from(pieces > 1);
            joined.extend(std::iter::repeat_n('\n', std::mem::take(&mut pieces)));
        }
    }
    *text = Text::of(joined);
    Some((wrap.width, repaired))
}

struct Wrap {
    width: usize,
    measure: fn(&str) -> usize,
    /// How the lines begin that follow a short line, and so are no pieces.
    openings: BTreeSet<Opening>,
}

#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Opening {
    /// The offset of an object, and its first bytes.
    Json(usize, [u8; 5]),
    Stamp(usize, Calendar),
}

impl Opening {
    fn of(line: &str) -> Option<Opening> {
        let stamp = stamp::find(line);
        match line.find("{\"").filter(|&at| stamp.as_ref().is_none_or(|(_, place)| at < place.start)) {
            Some(at) => Some(Opening::Json(at, *line.as_bytes()[at..].first_chunk()?)),
            None => stamp.map(|(stamp, place)| Opening::Stamp(place.start, stamp.calendar)),
        }
    }
}

impl Wrap {
    fn of(lines: &[&str], measure: fn(&str) -> usize) -> Option<Wrap> {
        let width = lines.iter().map(|line| measure(line)).max().filter(|width| WIDTHS.contains(width))?;
        let mut wrap = Wrap { width, measure, openings: BTreeSet::new() };
        let heads =
            lines.windows(2).filter(|pair| !wrap.is_full(pair[0])).map(|pair| pair[1]).chain([lines[0]]);
        wrap.openings = heads.filter_map(Opening::of).collect();
        // Banners and a tester's lines have no stamps either, so only the first break of a line with a stamp
        // is evidence.
        let full = || {
            let is_head = |line| wrap.openings.is_empty() || !wrap.is_piece(line);
            lines.windows(2).filter(|pair| wrap.is_full(pair[0])).filter(move |pair| is_head(pair[0]))
        };
        let is_own_line = |line: &str| {
            ["\t", "  ", "Test", "---", "===", "PASS", "FAIL"].iter().any(|start| line.starts_with(start))
        };
        let breaks = || full().filter(|pair| wrap.is_piece(pair[1]) && !is_own_line(pair[1]));
        let is_clear = |pair: &[&str]| {
            let splits_number = pair[0].ends_with(|c: char| c.is_ascii_digit())
                && pair[1].starts_with(|c: char| c.is_ascii_digit());
            let is_open = pair[0].contains("{\"") && !pair[0].ends_with(['}', '>']);
            (splits_number || is_open) && Opening::of(pair[1]).is_none()
        };
        // In a short excerpt, it is enough that every line without a stamp follows a full one.
        let explains_all = lines.len() <= MAX_LINES_PER_BREAK * breaks().count()
            && lines.windows(2).all(|pair| wrap.is_full(pair[0]) || !wrap.is_piece(pair[1]));
        let endings: BTreeSet<_> = breaks().map(|pair| pair[1]).collect();
        let exact = || breaks().filter(|pair| measure(pair[0]) == width);
        let is_common = 6 * breaks().count() >= full().filter(|pair| measure(pair[0]) == width).count();
        let is_wrapped = is_common
            && (explains_all || (endings.len() >= 3 && exact().count() >= 2) || exact().any(is_clear))
            && !breaks().all(|pair| is_finished(pair[0]));
        // If every line broke at a blank, the terminal was wider than any of them.
        let is_wider = is_wrapped
            && exact().next().is_some()
            && lines
                .windows(2)
                .filter(|pair| measure(pair[0]) == width && wrap.is_piece(pair[1]))
                .all(|pair| is_between_words(pair[0], pair[1]));
        is_wrapped.then_some(Wrap { width: width + usize::from(is_wider), ..wrap })
    }

    /// A terminal drops the blanks at the end of a line when it is copied.
    fn is_full(&self, line: &str) -> bool {
        (self.width - 2..=self.width).contains(&(self.measure)(line))
    }

    fn is_piece(&self, line: &str) -> bool {
        if self.openings.is_empty() {
            return super::names::is_number(line.trim());
        }
        // Within JSON a stamp is followed by a quote, so one that is followed by a blank begins a line.
        let has_own_stamp = stamp::find_at_start(line).is_some_and(|(stamp, place)| {
            stamp.calendar >= Calendar::Year
                && place.start <= "raft".len()
                && line[place.end..].starts_with([' ', '\t'])
        });
        !line.is_empty()
            && !has_own_stamp
            && Opening::of(line).is_none_or(|opening| !self.openings.contains(&opening))
    }
}

fn is_finished(line: &str) -> bool {
    line.ends_with('>') || line.find("{\"").is_some_and(|start| value_end(line, start) == Some(line.len()))
}

/// Judges a break by the words of the built-in formats.
fn is_between_words(before: &str, after: &str) -> bool {
    let is_gap = |c: char| !c.is_ascii_alphanumeric();
    let is_known = |word: &str| {
        let lines =
            FORMATS.iter().flat_map(|format| format.text.lines()).filter(|line| !line.starts_with('#'));
        word.len() > 1
            && !word.bytes().all(|byte| byte.is_ascii_hexdigit())
            && lines.flat_map(|line| line.split(is_gap)).any(|known| known == word)
    };
    let [left, right] =
        [before.rsplit(is_gap).next(), after.split(is_gap).next()].map(Option::unwrap_or_default);
    left.len() > 1
        && right.len() > 1
        && (is_known(left) || is_known(right))
        && !is_known(&format!("{left}{right}"))
}

/// Returns the width of the longest line near the beginning.
pub(super) fn widest(text: &Text) -> usize {
    first_lines(text).into_iter().map(letters).max().unwrap_or(0)
}

fn first_lines(text: &Text) -> Vec<&str> {
    (1..=text.line_count().min(MAX_SAMPLE)).map(|number| text.line(number)).collect()
}

fn letters(line: &str) -> usize {
    line.chars().count()
}

fn columns(line: &str) -> usize {
    line.chars()
        .take(WIDTHS.end() + 1)
        .fold(0, |column, letter| if letter == '\t' { column / TAB * TAB + TAB } else { column + 1 })
}
