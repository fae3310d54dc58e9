//! Reads a sample of a file's records, to learn which labels tell its servers apart and in which direction
//! its time runs.

use super::Layout;
use crate::reading::fields::Values;
use crate::reading::line::Line;
use crate::reading::stamp::{Calendar, DAY, SECOND};
use crate::reading::text::{Text, sample};
use std::collections::BTreeMap;

/// Fewer steps back in time can be those of a clock that was set.
const MIN_STEPS: usize = 3;

#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum Direction {
    #[default]
    Unknown,
    /// Time falls about as often as it rises.
    Mixed,
    OldestFirst,
    ProbablyNewestFirst,
    NewestFirst,
}

impl Direction {
    pub(crate) fn is_reversed(self) -> bool {
        matches!(self, Direction::ProbablyNewestFirst | Direction::NewestFirst)
    }
}

impl Layout {
    pub(super) fn inspect_sample(&mut self, text: &Text, values: &mut Values) {
        let mut line = Line::default();
        line.values = Some(std::mem::take(values));
        let (mut lasts, mut forward, mut back, mut is_notable) = (BTreeMap::new(), 0, 0, false);
        for index in sample(self.record_count) {
            self.read(text, index, &mut line);
            self.is_from_store |= line.is_from_store;
            // A store sorts by its own stamps, which can be coarser than the servers'.
            let stamp = if line.is_from_store { line.outer_stamp } else { line.stamp };
            let Some(stamp) = stamp else { continue };
            let Some(last) =
                lasts.insert((line.host.clone(), stamp.calendar, stamp.has_fraction), stamp.time)
            else {
                continue;
            };
            let step = match stamp.calendar {
                Calendar::Day => shortest(stamp.time - last, DAY),
                Calendar::Year => shortest(stamp.time - last, 366 * DAY),
                _ => stamp.time - last,
            };
            forward += usize::from(step > 0);
            back += usize::from(step < 0);
            // Concurrent threads cause smaller steps back. A time that counts from the start of the program
            // falls at each restart.
            is_notable |= step <= -SECOND && stamp.calendar != Calendar::Elapsed;
        }
        *values = line.values.unwrap_or_default();
        self.direction = match (forward, back) {
            (_, MIN_STEPS..) if back > 2 * forward => Direction::NewestFirst,
            (0, 1..) if (is_notable && back > 1) || self.is_from_store => Direction::ProbablyNewestFirst,
            _ if forward > 2 * back => Direction::OldestFirst,
            _ if is_notable || forward > 0 => Direction::Mixed,
            _ => Direction::Unknown,
        };
    }
}

/// Returns the shorter way round a clock that begins anew after each `period`.
fn shortest(step: i64, period: i64) -> i64 {
    (step + period / 2).rem_euclid(period) - period / 2
}
