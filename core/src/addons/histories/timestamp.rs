//! The times of events, as numbers in any unit or as dates.

use super::number;
use alloc::format;
use alloc::vec::Vec;
use jiff::civil::Date;

/// A time: whole units, and billionths of a unit. For a date the unit is a second.
pub(super) type Timestamp = (i64, u32);

/// Parses a number, a date with its time (`2024-05-01T12:00:00.5Z`), or a time of day. Returns none for
/// anything else.
pub(super) fn parse(text: &str) -> Option<Timestamp> {
    if let Ok(whole) = text.parse() {
        return Some((whole, 0));
    }
    if text.contains(':') {
        return date_and_time(text);
    }
    match text.split_once(',') {
        // `1,500` could be 1.5 or 1500.
        Some((whole, fraction)) if (1..=3).contains(&whole.len()) && whole != "0" && fraction.len() == 3 => {
            None
        }
        Some((whole, fraction)) => decimal(&format!("{whole}.{fraction}")),
        None => decimal(text),
    }
}

/// Returns true for a time that [`parse`] reads as a time of day, without a date.
pub(super) fn is_time_of_day(text: &str) -> bool {
    text.split_once(':').is_some_and(|(hours, _)| hours.len() <= 2)
}

/// Returns true for a number whose exponent hides digits, as a spreadsheet shows `1700000000123` as `1.7E+12`.
pub(super) fn seems_rounded(text: &str) -> bool {
    let Some((mantissa, exponent)) = text.split_once(['e', 'E']) else { return false };
    let decimals = mantissa.split_once(['.', ',']).map_or(0, |(_, fraction)| fraction.len());
    exponent.parse::<usize>().is_ok_and(|exponent| exponent > decimals + 1)
}

/// Returns true if two of the times are equal.
pub(super) fn has_ties<T: Ord>(mut times: Vec<T>) -> bool {
    times.sort_unstable();
    times.windows(2).any(|two| two[0] == two[1])
}

fn decimal(text: &str) -> Option<Timestamp> {
    let plain = number::plain(text)?;
    let (whole, fraction) = plain.split_once('.').unwrap_or((&plain, ""));
    let digits = fraction.bytes().map(|digit| u32::from(digit - b'0')).chain(core::iter::repeat(0));
    let (whole, billionths) =
        (whole.parse::<i64>().ok()?, digits.take(9).fold(0, |sum, digit| sum * 10 + digit));
    if plain.starts_with('-') && billionths > 0 {
        return Some((whole.checked_sub(1)?, 1_000_000_000 - billionths));
    }
    Some((whole, billionths))
}

/// Takes a time apart without jiff's parser, which refuses `9:59:59`, `2024/05/01` and a final `UTC`.
fn date_and_time(text: &str) -> Option<Timestamp> {
    let (days, time) = match text.split_once(['T', ' ']) {
        Some((date, time)) if !date.contains(':') => (days(date)?, time),
        _ => (0, text),
    };
    let (time, zone) = time.split_at(time.find(['Z', '+', '-', ' ']).unwrap_or(time.len()));
    let (hours, rest) = time.split_once(':')?;
    let (minutes, seconds) = rest.split_once(':')?;
    let (seconds, billionths) = decimal(&seconds.replace(',', ".")).filter(|&(seconds, _)| seconds <= 60)?;
    let minutes = (days * 24 + small(hours)?) * 60 + small(minutes)? - minutes_ahead(zone.trim())?;
    Some((minutes * 60 + seconds, billionths))
}

/// Counts the days from the year 0 to a date such as `2024-05-01`. Returns none if there is no such day.
fn days(date: &str) -> Option<i64> {
    let (year, rest) = date.split_once(['-', '/']).filter(|(year, _)| year.len() == 4)?;
    let (month, day) = rest.split_once(['-', '/'])?;
    let date = Date::new(year.parse().ok()?, month.parse().ok()?, day.parse().ok()?).ok()?;
    Some(date.duration_since(Date::ZERO).as_hours() / 24)
}

/// Parses a time zone such as `Z`, `+02:00` or `-0500`.
fn minutes_ahead(zone: &str) -> Option<i64> {
    if ["", "Z", "UTC", "GMT"].contains(&zone) {
        return Some(0);
    }
    let digits = small(&format!("{:0<4}", zone.strip_prefix(['+', '-'])?.replace(':', "")))?;
    Some((digits / 100 * 60 + digits % 100) * if zone.starts_with('-') { -1 } else { 1 })
}

fn small(digits: &str) -> Option<i64> {
    digits.parse::<u16>().ok().map(i64::from)
}

#[cfg(test)]
mod tests {
    use super::parse;

    #[test]
    fn times_compare_as_what_they_mean() {
        let numbers = ["-1.5", "-1", "-0.25", "0,125", "0.3", "9", "1e1", "1700000000123456789"];
        let dates = [
            "9:59:59",
            "10:00:00.5",
            "2024-02-29 23:59:59,999",
            "2024-03-01T02:00:00+02:00",
            "2024/03/01 00:00:01 UTC",
            "2024-12-31T23:00:00Z",
            "2024-12-31T19:00:00-0500",
        ];
        for ascending in [&numbers[..], &dates] {
            assert!(ascending.iter().map(|text| parse(text).expect(text)).is_sorted_by(|a, b| a < b));
        }
        assert_eq!(parse("2023-12-31T23:30:00-01"), parse("2024-01-01 00:30:00"));
        for unclear in ["soon", "1,500", "01/02/2024 10:00:00", "1:00:00 PM", "10:00"] {
            assert_eq!(parse(unclear), None, "{unclear}");
        }
    }

    #[test]
    fn a_day_that_does_not_exist_is_no_time() {
        for date in ["2023-02-29", "1900-02-29", "2024-04-31", "2024-31-01", "2024-00-10", "2024-01-300"] {
            assert_eq!(parse(&alloc::format!("{date}T10:00:00Z")), None, "{date}");
        }
    }

    /// The examples of RFC 3339, §5.8.
    #[test]
    fn a_leap_second_and_an_odd_zone_are_read() {
        let leap_second = parse("1990-12-31T23:59:60Z");
        assert!(leap_second > parse("1990-12-31T23:59:59.9Z"));
        assert_eq!(leap_second, parse("1990-12-31T15:59:60-08:00"));
        assert_eq!(parse("1937-01-01T12:00:27.87+00:20"), parse("1937-01-01T11:40:27.87Z"));
    }
}
