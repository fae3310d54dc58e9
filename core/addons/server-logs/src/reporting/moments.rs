//! The times of facts and the distances between them, as a report shows them.

use crate::model::fact::Part;
use crate::model::prose::duration;
use crate::model::report::{Moment, Period};
use crate::reading::stamp::{DAY, SECOND};
use jiff::Timestamp;
use jiff::tz::Offset;

/// Writes the times of one part, no more exactly than its stamps tell them.
pub(crate) struct Clock<'a> {
    part: &'a Part,
    has_fractions: bool,
    has_several_days: bool,
}

impl<'a> Clock<'a> {
    pub(crate) fn of(part: &'a Part) -> Clock<'a> {
        let origin = part.origin.unwrap_or(0);
        let end = origin.saturating_add_unsigned(part.facts.last().map_or(0, |fact| fact.at));
        Clock {
            part,
            has_fractions: origin % SECOND != 0 || part.facts.iter().any(|fact| fact.at % SECOND as u64 != 0),
            has_several_days: origin.div_euclid(DAY) != end.div_euclid(DAY),
        }
    }

    /// Returns a fact's time, or its line if there are no time stamps.
    pub(crate) fn text(&self, fact: u32) -> String {
        self.written(fact, self.has_several_days)
    }

    pub(crate) fn moment(&self, index: u32) -> Moment {
        let fact = self.part.fact(index);
        Moment { text: self.text(index), at: fact.at, fact: index, place: fact.place }
    }

    /// Returns `from … to …`, or `at …` if both facts have one time.
    pub(crate) fn span(&self, from: u32, to: u32) -> String {
        let (from, to) = (self.text(from), self.text(to));
        if from == to { format!("at {from}") } else { format!("from {from} to {to}") }
    }

    pub(crate) fn length(&self, time: u64) -> String {
        match (time, self.has_fractions) {
            (0, false) => "less than 1 s".into(),
            (..1000, _) => "less than 1 ms".into(),
            _ => duration(time),
        }
    }

    pub(crate) fn period(&self) -> Option<Period> {
        let last = self.part.facts.len().checked_sub(1).filter(|_| self.part.has_clock)? as u32;
        let text = match self.part.between(0, last) {
            ..1000 => self.written(0, true),
            length => format!("{} to {} ({})", self.written(0, true), self.text(last), duration(length)),
        };
        Some(Period { from: self.moment(0), to: self.moment(last), text })
    }

    fn written(&self, fact: u32, with_date: bool) -> String {
        let fact = self.part.fact(fact);
        if !self.part.has_clock {
            return format!("line {}", fact.place.line);
        }
        let Some(origin) = self.part.origin else {
            return format!("+{}.{:03} s", fact.at / 1_000_000, fact.at / 1000 % 1000);
        };
        let time = origin.saturating_add_unsigned(fact.at);
        let date = match date_of(time) {
            _ if !with_date => String::new(),
            date if date.is_empty() && self.has_several_days => {
                format!("day {} ", time.div_euclid(DAY) - origin.div_euclid(DAY) + 1)
            }
            date => date,
        };
        let fraction = if self.has_fractions {
            format!(".{:03}", time.rem_euclid(SECOND) / 1000)
        } else {
            String::new()
        };
        format!("{date}{}{fraction}", time_of_day(time))
    }
}

/// Returns `from … to …` or `at …` for two times of a calendar, to the second.
pub(super) fn period_of(from: i64, to: i64) -> String {
    let first = date_of(from) + &time_of_day(from);
    if from.div_euclid(SECOND) == to.div_euclid(SECOND) {
        return format!("at {first}");
    }
    let date = Some(date_of(to)).filter(|date| *date != date_of(from)).unwrap_or_default();
    format!("from {first} to {date}{}", time_of_day(to))
}

fn time_of_day(time: i64) -> String {
    let seconds = time.rem_euclid(DAY) / SECOND;
    format!("{:02}:{:02}:{:02}", seconds / 3600, seconds / 60 % 60, seconds % 60)
}

/// Returns the date and a blank. Early years stand for a missing date and a missing year: see `Part::origin`.
fn date_of(time: i64) -> String {
    let Ok(timestamp) = Timestamp::from_microsecond(time) else { return String::new() };
    let date = Offset::UTC.to_datetime(timestamp);
    match (date.year(), date.month() as usize, date.day()) {
        (..=1970, ..) => String::new(),
        (2000 | 2001, month, day) => {
            format!("{} {day} ", &"JanFebMarAprMayJunJulAugSepOctNovDec"[3 * month - 3..3 * month])
        }
        (year, month, day) => format!("{year}-{month:02}-{day:02} "),
    }
}
