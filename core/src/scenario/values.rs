//! Formats times and bandwidths as a story writes them, so that the parser reads back exactly the same value.

use crate::base::time::Span;
use alloc::format;
use alloc::string::String;

/// The units of bandwidth with their bytes per second, in the order in which the writer prefers them.
pub(super) const BANDWIDTH_UNITS: [(&str, u64); 6] = [
    ("GB/s", 1_000_000_000),
    ("Gbit/s", 125_000_000),
    ("MB/s", 1_000_000),
    ("Mbit/s", 125_000),
    ("kB/s", 1_000),
    ("B/s", 1),
];

/// Formats a length of time without rounding: `300 ms`, `2.163591 s`.
pub(super) fn format_span(span: Span) -> String {
    let (whole, fraction, unit) = match span.0 {
        0 => return "0 s".into(),
        us if us < 1_000 => return format!("{us} us"),
        us if us < 1_000_000 => (us / 1_000, format!("{:03}", us % 1_000), "ms"),
        us => (us / 1_000_000, format!("{:06}", us % 1_000_000), "s"),
    };
    match fraction.trim_end_matches('0') {
        "" => format!("{whole} {unit}"),
        fraction => format!("{whole}.{fraction} {unit}"),
    }
}

/// Formats a range of time without rounding: `5 ms to 9 ms`.
pub(super) fn format_range((from, to): (Span, Span)) -> String {
    format!("{} to {}", format_span(from), format_span(to))
}

/// Formats bytes per second in the first unit that gives a whole number: `1 Gbit/s`.
pub(super) fn format_bandwidth(bytes: u64) -> String {
    let unit = BANDWIDTH_UNITS.into_iter().find(|&(_, size)| bytes.is_multiple_of(size));
    let (unit, size) = unit.expect("the last unit is one byte a second");
    format!("{} {unit}", bytes / size)
}
