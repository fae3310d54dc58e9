//! Parses the smallest parts of a line: names, numbers, lengths of time and selections of messages.

use super::{Loaded, Read};
use crate::base::spelling::{is_one_typo, refusal};
use crate::base::time::Span;
use crate::base::{units, unknown_word};
use crate::scenario::flights::{Flights, Which, kinds_of};
use crate::scenario::values::BANDWIDTH_UNITS;
use crate::scenario::{Ends, NodeName};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// Parses the name of exactly one node.
pub(super) fn word(text: &str) -> Read<NodeName> {
    match text.trim() {
        "" => Err("a node is missing here: name one, such as S1".into()),
        text if text.contains(char::is_whitespace) => Err(format!("`{text}` is more than one node")),
        text => Ok(NodeName(text.to_string())),
    }
}

pub(super) fn nodes(text: &str) -> Read<Vec<NodeName>> {
    if text.trim().is_empty() {
        // This always fails, with the message of `word` for a missing node.
        return word(text).map(|word| alloc::vec![word]);
    }
    text.split_whitespace().map(word).collect()
}

/// Parses links: `S1 -> S2 S3`, or `S1 <-> others` for both directions.
pub(super) fn ends(text: &str) -> Read<Ends> {
    let (from, to, both) = match (text.split_once("<->"), text.split_once("->")) {
        (Some((from, to)), _) => (from, to, true),
        (None, Some((from, to))) => (from, to, false),
        (None, None) => {
            return Err("a link is given as `S1 -> S2`, one direction, or as `S1 <-> S2`, both".into());
        }
    };
    Ok(Ends { from: nodes(from)?, to: nodes(to)?, both })
}

/// Parses a selection of messages: `the vote from S3 to S1`, `every heartbeat from S1`.
pub(super) fn flights(text: &str, program: Loaded<'_>) -> Read<Flights> {
    let (which, rest) = [("every ", Which::Every), ("the last ", Which::Last), ("the ", Which::First)]
        .into_iter()
        .find_map(|(prefix, which)| Some((which, text.trim().strip_prefix(prefix)?)))
        .ok_or_else(|| {
            format!(
                "`{text}` is not a message: say which, such as `the vote from S3 to S1`, `the last` or `every`"
            )
        })?;
    addressed(rest, which, program)
}

/// Parses a kind of message with an optional sender and receiver: `vote from S3 to S1`. `which` says which of
/// the matching messages are selected: the first, the last or all.
pub(super) fn addressed(text: &str, which: Which, program: Loaded<'_>) -> Read<Flights> {
    let kinds = kinds_of(program);
    // The “to” in `answer to a ping` names no receiver.
    let is_in_kind =
        |before: &str| kinds.iter().any(|kind| kind.len() > before.len() && text.starts_with(kind));
    let is_mistyped_kind = |to: &str| to.contains(' ') && kinds.iter().any(|kind| is_one_typo(text, kind));
    let (rest, to) = match text.rsplit_once(" to ") {
        Some((rest, to)) if !is_in_kind(rest) && !is_mistyped_kind(to) => (rest, Some(word(to)?)),
        _ => (text, None),
    };
    let (kind, from) = match rest.rsplit_once(" from ") {
        Some((kind, from)) => (kind, Some(word(from)?)),
        None => (rest, None),
    };
    let known = kinds.iter().copied().find(|known| *known == kind.trim());
    let kind = known.ok_or_else(|| unknown_word("a kind of message", kind, &kinds))?;
    Ok(Flights { which, kind, from, to })
}

/// Parses a number. Fails if the text is no number or does not fit the type `T`.
pub(super) fn number<T: core::str::FromStr>(text: &str) -> Read<T> {
    amount(text, units::NONE)
}

/// Like [`number`], with one of [`units`] for the error.
pub(super) fn amount<T: core::str::FromStr>(text: &str, unit: &str) -> Read<T> {
    text.trim().parse().map_err(|_| not_a_number(text, unit))
}

/// Returns the error for a text that is no number, or too large a number.
pub(super) fn not_a_number(text: &str, unit: &str) -> String {
    format!("`{}` is not a number that fits here: write {unit}", text.trim())
}

/// Parses `on` or `off`.
pub(super) fn switch(text: &str) -> Read<bool> {
    match text {
        "on" => Ok(true),
        "off" => Ok(false),
        // Both are offered, because the nearest word to `no` means the opposite.
        _ => Err(refusal("the state of a switch", text, &[], &["on", "off"])),
    }
}

/// Parses a range of time: `5 ms to 9 ms`, or `5 ms` for both ends.
pub(super) fn range(text: &str) -> Read<(Span, Span)> {
    match text.split_once(" to ") {
        Some((from, to)) => Ok((span(from)?, span(to)?)),
        None => span(text).map(|span| (span, span)),
    }
}

/// Parses a length of time of at most an hour: `50 us`, `300 ms`, `2.5 s`.
pub(super) fn span(text: &str) -> Read<Span> {
    let wrong = || format!("`{text}` is not a length of time: write 300 ms, 2 s or 50 us");
    let (count, unit) = text.trim().split_once(' ').ok_or_else(wrong)?;
    // The number of decimal places between this unit and microseconds.
    let decimals = match unit {
        "us" => 0,
        "ms" => 3,
        "s" => 6,
        _ => return Err(wrong()),
    };
    let (whole, fraction) = count.split_once('.').unwrap_or((count, ""));
    if fraction.len() > decimals {
        return Err(wrong());
    }
    match format!("{whole}{fraction:0<decimals$}").parse() {
        Ok(micros) if micros <= 3_600_000_000 => Ok(Span(micros)),
        Ok(_) => Err(format!("`{text}` is longer than an hour")),
        Err(_) => Err(wrong()),
    }
}

/// Parses a bandwidth into bytes per second: `100 MB/s`, or `unlimited`.
pub(super) fn bandwidth(text: &str) -> Read<Option<u64>> {
    if text == "unlimited" {
        return Ok(None);
    }
    let (count, word) = split(text);
    let unit = BANDWIDTH_UNITS.iter().find(|&&(name, _)| name == word);
    if unit.is_none() && !word.is_empty() {
        // All are offered, because `Mb/s` is nearest to `MB/s`, and means `Mbit/s`.
        return Err(refusal("a unit of bandwidth", word, &[], &BANDWIDTH_UNITS.map(|(name, _)| name)));
    }
    let bytes = unit.and_then(|&(_, bytes)| bytes.checked_mul(count.parse().ok()?));
    bytes.map(Some).ok_or_else(|| {
        format!("`{text}` is not a bandwidth: write a whole number and a unit, such as 1 Gbit/s or 500 kB/s, or `unlimited`")
    })
}

/// Splits a line into its first word and the rest.
pub(super) fn split(line: &str) -> (&str, &str) {
    let (word, rest) = line.split_once(char::is_whitespace).unwrap_or((line, ""));
    (word, rest.trim())
}
