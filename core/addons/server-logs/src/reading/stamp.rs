//! Time stamps, in the formats in which programs write them.

use jiff::civil::{Date, date};
use std::ops::Range;

pub(crate) const SECOND: i64 = 1_000_000;
pub(crate) const DAY: i64 = 86_400 * SECOND;

/// How far into a line a time of day is looked for, in bytes.
const MAX_SEARCHED_BYTES: usize = 80;

/// How much of the calendar a stamp tells.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Calendar {
    /// The time since the program began.
    Elapsed,
    /// The time of day.
    Day,
    /// A date without its year.
    Year,
    /// A date without its time zone, which is taken to be UTC.
    Local,
    /// A date with its time zone.
    Zoned,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct Stamp {
    /// Microseconds since the beginning of the calendar.
    pub(crate) time: i64,
    pub(crate) calendar: Calendar,
    /// True if the stamp has fractions of a second.
    pub(crate) has_fraction: bool,
    /// How far the written time zone is ahead of UTC, in microseconds.
    pub(crate) utc_offset: i64,
}

impl Stamp {
    /// Returns the other stamp only if it tells more.
    pub(crate) fn or_better(self, other: Option<Stamp>) -> Stamp {
        let precision =
            |stamp: Stamp| (stamp.calendar != Calendar::Elapsed, stamp.has_fraction, stamp.calendar);
        other.filter(|&other| precision(other) > precision(self)).unwrap_or(self)
    }
}

/// Finds the stamp near the beginning of a line, and its place.
pub(crate) fn find(line: &str) -> Option<(Stamp, Range<usize>)> {
    find_within(line, MAX_SEARCHED_BYTES)
}

/// Finds a stamp before which there is room only for a level or a process id.
pub(crate) fn find_at_start(line: &str) -> Option<(Stamp, Range<usize>)> {
    const MAX_PREFIX_BYTES: usize = 12;
    find_within(line, MAX_PREFIX_BYTES + "2024-04-05T1".len())
        .filter(|(_, place)| place.start <= MAX_PREFIX_BYTES)
}

fn find_within(line: &str, reach: usize) -> Option<(Stamp, Range<usize>)> {
    leading_number(line).or_else(|| {
        let bytes = line.as_bytes();
        let is_start = |at: usize| at == 0 || !bytes[at - 1].is_ascii_digit();
        (0..bytes.len().min(reach))
            .filter(|&at| bytes.get(at + 2) == Some(&b':') && is_start(at))
            .find_map(|at| around(bytes, at))
    })
}

/// Reads a stamp that is one number: seconds, milliseconds, microseconds or nanoseconds since 1970, told
/// apart by their size. A small number is the time since the program began, in seconds if it has a fraction
/// and otherwise in milliseconds.
pub(crate) fn of_number(text: &str) -> Option<Stamp> {
    let (whole, rest) = text.split_once('.').unwrap_or((text, ""));
    let number = i64::try_from(whole.parse::<u64>().ok()?).ok()?;
    let (part, length) = fraction(rest.as_bytes());
    let (time, calendar) = match whole.len() {
        _ if length < rest.len() => return None,
        ..=8 if length == 0 => (number * 1000, Calendar::Elapsed),
        ..=8 => (number * SECOND + part, Calendar::Elapsed),
        9..=11 => (number * SECOND + part, Calendar::Zoned),
        12..=14 => (number * 1000 + part / 1000, Calendar::Zoned),
        15..=17 => (number, Calendar::Zoned),
        _ => (number / 1000, Calendar::Zoned),
    };
    Some(Stamp {
        time,
        calendar,
        utc_offset: 0,
        has_fraction: length > 0 || !(9..=11).contains(&whole.len()),
    })
}

/// Reads a number that begins a line, if it can only be a time: `008256 VOTE`, `[12.345]`, `1234ms` or
/// `1712329729.602`.
fn leading_number(line: &str) -> Option<(Stamp, Range<usize>)> {
    let inner = line.trim_start_matches(['[', ' ', '+']);
    let (number, rest) =
        inner.split_at(inner.bytes().take_while(|byte| matches!(byte, b'0'..=b'9' | b'.')).count());
    let unit = ["ms", "s", ""]
        .into_iter()
        .find(|unit| rest.strip_prefix(unit).is_some_and(|rest| rest.starts_with([' ', ']', '\t'])))?;
    let mut stamp = of_number(number)?;
    let has_fraction = number.contains('.');
    match (unit, stamp.calendar) {
        ("ms", Calendar::Elapsed) if has_fraction => stamp.time /= 1000,
        ("s", Calendar::Elapsed) if !has_fraction => stamp.time *= 1000,
        // The course's dslogs count tenths of a millisecond.
        ("", Calendar::Elapsed) if !has_fraction && number.len() >= 6 => stamp.time /= 10,
        ("", Calendar::Elapsed) if !has_fraction => return None,
        // Seconds since 1970 have ten digits and begin with 1 until 2033. Another long number is an id.
        ("", Calendar::Zoned)
            if !number.starts_with(['1', '2']) || number.split('.').next()?.len() % 3 != 1 =>
        {
            return None;
        }
        _ => {}
    }
    let end = line.len() - rest.len() + unit.len();
    Some((stamp, 0..end + usize::from(line[end..].starts_with(']'))))
}

/// Reads the time of day at `at`, with the date before it and the time zone after it.
fn around(bytes: &[u8], at: usize) -> Option<(Stamp, Range<usize>)> {
    let [hour, minute, second] = [0, 3, 6].map(|offset| digits(bytes, at + offset, 2));
    let (hour, minute, second) = (
        hour.filter(|&hour| hour < 24)?,
        minute.filter(|&minute| minute < 60)?,
        second.filter(|&second| second < 62)?,
    );
    if bytes[at + 5] != b':' {
        return None;
    }
    let (part, length) = if matches!(bytes.get(at + 8), Some(b'.' | b',' | b':' | b'_')) {
        fraction(&bytes[at + 9..])
    } else {
        (0, 0)
    };
    let mut end = at + 8 + if length > 0 { length + 1 } else { 0 };
    let (days, calendar, start) = date_before(bytes, at).unwrap_or((0, Calendar::Day, at));
    let time = days * DAY + (hour * 3600 + minute * 60 + second) * SECOND + part;
    let mut stamp = Stamp { time, calendar, has_fraction: length > 0, utc_offset: 0 };
    if let Some((utc_offset, length)) = zone(&bytes[end..]).filter(|_| calendar == Calendar::Local) {
        stamp = Stamp { time: time - utc_offset, calendar: Calendar::Zoned, utc_offset, ..stamp };
        end += length;
    }
    Some((stamp, start..end))
}

/// Reads `2024-04-05`, `Apr  5` or glog's `I0405` before the time of day. Returns the days since 1970, and
/// where the date begins.
fn date_before(bytes: &[u8], at: usize) -> Option<(i64, Calendar, usize)> {
    // A date without a year is put into a leap year, which has every date.
    const ANY_YEAR: i64 = 2000;
    let full = || {
        let start = at.checked_sub(11).filter(|start| b"-/.".contains(&bytes[start + 4]))?;
        Some((
            days(digits(bytes, start, 4)?, digits(bytes, start + 5, 2)?, digits(bytes, start + 8, 2)?)?,
            Calendar::Local,
            start,
        ))
    };
    let named = |width: usize| {
        let start = at.checked_sub(width)?;
        let month = b"JanFebMarAprMayJunJulAugSepOctNovDec"
            .chunks(3)
            .position(|name| bytes[start..].starts_with(name))?;
        let day = digits(bytes, at - 3, 2).or_else(|| digits(bytes, at - 2, 1))?;
        Some((days(ANY_YEAR, month as i64 + 1, day)?, Calendar::Year, start))
    };
    let glog = || {
        let start = at.checked_sub(6).filter(|&start| b"IWEFD".contains(&bytes[start]))?;
        Some((
            days(ANY_YEAR, digits(bytes, start + 1, 2)?, digits(bytes, start + 3, 2)?)?,
            Calendar::Year,
            start,
        ))
    };
    // `stern --timestamps=short` writes `04-05`.
    let short = || {
        let days = days(ANY_YEAR, digits(bytes, 0, 2)?, digits(bytes, 3, 2)?)?;
        (at == 6 && bytes[2] == b'-').then_some((days, Calendar::Year, 0))
    };
    full().or_else(|| named(7)).or_else(|| named(6)).or_else(glog).or_else(short)
}

/// Returns the days from 1970 to a date; none if there is no such day.
fn days(year: i64, month: i64, day: i64) -> Option<i64> {
    let written = Date::new(year.try_into().ok()?, month.try_into().ok()?, day.try_into().ok()?).ok()?;
    Some(written.duration_since(date(1970, 1, 1)).as_hours() / 24)
}

/// Reads `Z`, `UTC`, `+02:00` or `-0700`. Returns how far the zone is ahead of UTC, and its length.
fn zone(bytes: &[u8]) -> Option<(i64, usize)> {
    let blank = usize::from(bytes.first() == Some(&b' '));
    let sign = match &bytes[blank..] {
        [b'Z', ..] if blank == 0 => return Some((0, 1)),
        [b'U', b'T', b'C', ..] => return Some((0, blank + 3)),
        [b'+', ..] => 1,
        [b'-', ..] => -1,
        _ => return None,
    };
    let minutes_at = blank + 3 + usize::from(bytes.get(blank + 3) == Some(&b':'));
    let minutes = digits(bytes, blank + 1, 2)? * 60 + digits(bytes, minutes_at, 2)?;
    Some((sign * minutes * 60 * SECOND, minutes_at + 2))
}

fn digits(bytes: &[u8], at: usize, count: usize) -> Option<i64> {
    bytes
        .get(at..at + count)?
        .iter()
        .try_fold(0, |sum, byte| byte.is_ascii_digit().then(|| sum * 10 + i64::from(byte - b'0')))
}

/// Reads the digits after a decimal point as millionths, and counts them.
fn fraction(bytes: &[u8]) -> (i64, usize) {
    let length = bytes.iter().take_while(|byte| byte.is_ascii_digit()).count();
    let used = length.min(6);
    (digits(bytes, 0, used).unwrap_or(0) * 10_i64.pow(6 - used as u32), length)
}
