//! The Gregorian calendar, for the dates in histories and in server logs.
//!
//! The two readers accept different formats. Only the log reader checks the ranges of the month and the day.

/// The [`day_number`] of 1 January 1970.
pub const UNIX_EPOCH: i64 = day_number(1969, 10, 1);

/// Returns the number of a day, in a count that begins with 1 on 1 March of the year 0.
///
/// Years begin in March here, so that a leap day is the last day of its year. `month` is 0 for March and 11
/// for the following February. `day` counts from 1.
#[must_use]
pub const fn day_number(year: i64, month: i64, day: i64) -> i64 {
    let leap_days = year / 4 - year / 100 + year / 400;
    // From March on, the lengths of the months repeat after five months, which have 153 days.
    let days_before_month = (153 * month + 2) / 5;
    year * 365 + leap_days + days_before_month + day
}
