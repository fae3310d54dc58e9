//! Puts the facts of all servers of a part into one order.

use super::chronology::permute;
use super::clocks;
use super::corrections;
use super::hearsay;
use super::messages::{self, FactIndex};
use super::stream::{self, Stream};
use super::timed::Timed;
use crate::model::fact::{Location, Part};
use crate::reading::file::File;
use crate::reading::stamp::{Calendar, DAY};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

/// The distance between facts without a clock, in microseconds.
const STEP: u64 = 1000;

/// The facts of a part, server after server. They stay in this one list until they are the part's, since a
/// copy would double the memory.
pub(crate) struct Streams<'a> {
    part: &'a mut Part,
    files: &'a [File],
    /// The files of the part, each with what is added to its times.
    shifts: BTreeMap<u32, i64>,
    facts: Vec<Timed>,
    /// Where each server's facts begin.
    starts: Vec<usize>,
}

impl<'a> Streams<'a> {
    /// `firsts` has the time of the first fact of each file, and `total` is the number of all facts.
    pub(crate) fn new(
        part: &'a mut Part,
        files: &'a [File],
        firsts: &BTreeMap<u32, i64>,
        total: usize,
    ) -> Streams<'a> {
        let calendars: BTreeSet<Option<Calendar>> =
            firsts.keys().map(|&file| files[file as usize].reading.calendar).collect();
        part.has_cut_lines = files.iter().any(|file| file.damage.hides_facts);
        part.has_clock = !calendars.contains(&None)
            && (calendars.len() == 1 || !calendars.contains(&Some(Calendar::Elapsed)));
        Streams {
            part,
            files,
            shifts: onto_one_day(firsts, files),
            facts: Vec::with_capacity(total),
            starts: Vec::new(),
        }
    }

    /// Adds the facts of one server, which come file by file.
    pub(crate) fn add(&mut self, facts: impl Iterator<Item = Timed>, format: Option<usize>) {
        let start = self.facts.len();
        self.starts.push(start);
        facts.for_each(|timed| {
            self.facts.push(Timed { time: timed.time + self.shifts[&timed.fact.place.file], ..timed })
        });
        let stream = &mut Stream { all: &mut self.facts, start };
        stream::join(stream, self.files, self.part.has_clock, &mut self.part.disorders);
        corrections::correct(stream, format);
        stream::complete(stream);
    }

    /// Gives the part its facts.
    pub(crate) fn arrange(mut self) {
        let order = self.order();
        let Streams { part, files, shifts, mut facts, .. } = self;
        permute(&mut facts, order);
        let first = facts.first().map_or(0, |timed| timed.time);
        let reading = shifts.keys().next().map(|&file| &files[file as usize].reading);
        let dated = reading.filter(|reading| part.has_clock && reading.calendar != Some(Calendar::Elapsed));
        part.origin = dated.map(|reading| first + reading.ahead);
        let mut latest = first;
        for (timed, index) in facts.iter_mut().zip(0..) {
            latest = latest.max(timed.time);
            timed.fact.at = if part.has_clock { (latest - first) as u64 } else { index * STEP };
        }
        // The standard library collects this in place.
        part.facts = facts.into_iter().map(|timed| timed.fact).collect();
        part.facts.shrink_to_fit();
        hearsay::drop_false_leaders(part);
        messages::link(&mut part.facts);
    }

    /// Corrects the clocks, and returns the indexes of the facts in the order of their times.
    fn order(&mut self) -> Vec<u32> {
        let (part, files, used) = (&mut *self.part, self.files, self.shifts.len());
        let mut rest = self.facts.as_mut_slice();
        let mut streams: Vec<_> =
            self.starts.iter().rev().filter_map(|&start| rest.split_off_mut(start..)).collect();
        streams.reverse();
        let groups = clocks::groups(&streams);
        let mut ties = if used > 1 { messages::ties(&streams) } else { Vec::new() };
        ties.retain(|(cause, effect)| groups[cause.stream] != groups[effect.stream]);
        if part.has_clock {
            part.clocks = clocks::correct(&mut streams, &groups, &ties, files);
            ties.retain(|(cause, effect)| cause.of(&streams).time <= effect.of(&streams).time);
        } else {
            part.clocks = clocks::without(used, ties.len());
            streams.iter_mut().for_each(|stream| time_by_terms(stream, used > 1));
        }
        merge(&streams, &self.starts, &ties, files)
    }
}

/// Returns the whole days by which each file that tells less of the date than another must move, to begin as
/// near to that other as it can.
fn onto_one_day(firsts: &BTreeMap<u32, i64>, files: &[File]) -> BTreeMap<u32, i64> {
    let calendar = |file: u32| files[file as usize].reading.calendar;
    let (best, anchor) = firsts.iter().map(|(&file, &time)| (calendar(file), time)).max().unwrap_or_default();
    let shift = |(&file, first): (&u32, &i64)| {
        let own = calendar(file);
        let moves = own == Some(Calendar::Day) || (own == Some(Calendar::Year) && own < best);
        (file, if moves { (anchor - first + DAY / 2).div_euclid(DAY) * DAY } else { 0 })
    };
    firsts.iter().map(shift).collect()
}

/// Replaces the times of facts without a clock. Several files are merged by their terms, and one file keeps
/// the order of its lines.
fn time_by_terms(stream: &mut [Timed], has_several_files: bool) {
    let mut highest = 0;
    for timed in stream {
        highest = highest.max(timed.fact.term.unwrap_or(0).min(1 << 60) as i64);
        timed.time = if has_several_files { highest } else { 0 };
    }
}

/// Merges the streams by time. The effect of a tie waits for its cause, unless all streams wait.
fn merge(
    streams: &[&mut [Timed]],
    starts: &[usize],
    ties: &[(FactIndex, FactIndex)],
    files: &[File],
) -> Vec<u32> {
    let position = |Location { file, line }| {
        (file, if files[file as usize].layout.direction.is_reversed() { !line } else { line })
    };
    let mut causes: BTreeMap<FactIndex, FactIndex> =
        ties.iter().map(|&(cause, effect)| (effect, cause)).collect();
    let head = |spot: FactIndex| {
        streams[spot.stream]
            .get(spot.index)
            .map(|timed| Reverse((timed.time, position(timed.fact.place), spot)))
    };
    let mut ready: BinaryHeap<_> =
        (0..streams.len()).filter_map(|stream| head(FactIndex { stream, index: 0 })).collect();
    let mut waiting: BTreeMap<FactIndex, Vec<FactIndex>> = BTreeMap::new();
    let (mut done, mut order) =
        (vec![0; streams.len()], Vec::with_capacity(streams.iter().map(|stream| stream.len()).sum()));
    loop {
        let Some(Reverse((_, _, spot))) = ready.pop() else {
            let Some((_, stuck)) = waiting.pop_first() else { return order };
            ready.extend(stuck.into_iter().filter_map(head));
            continue;
        };
        if let Some(cause) = causes.remove(&spot).filter(|cause| done[cause.stream] <= cause.index) {
            waiting.entry(cause).or_default().push(spot);
            continue;
        }
        order.push((starts[spot.stream] + spot.index) as u32);
        done[spot.stream] += 1;
        ready.extend(
            waiting
                .remove(&spot)
                .into_iter()
                .flatten()
                .chain([FactIndex { index: spot.index + 1, ..spot }])
                .filter_map(head),
        );
    }
}
