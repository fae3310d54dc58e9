//! Puts the facts of all servers of a part into one order.

use super::chronology::permute;
use super::clocks;
use super::corrections;
use super::false_leaders;
use super::messages::{self, FactIndex};
use super::stream::{self, Stream};
use super::timed::Timed;
use crate::model::fact::{Fact, Kind, Location, Message, Part};
use crate::reading::file::File;
use crate::reading::stamp::{Calendar, DAY};
use std::cmp::Reverse;
use std::collections::{BTreeMap, BTreeSet, BinaryHeap};

/// The distance between facts without a clock, in microseconds.
const STEP_WITHOUT_CLOCK: u64 = 1000;

/// The lookahead limit for the step after a run of warnings. Without it, merging would take quadratic time.
const MAX_WARNINGS: usize = 32;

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
            shifts: day_shifts(firsts, files),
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

    /// Gives the part its facts, and returns the time of the first.
    pub(crate) fn arrange(mut self) -> i64 {
        let order = self.order();
        let Streams { part, files, shifts, mut facts, .. } = self;
        permute(&mut facts, order);
        let first = facts.first().map_or(0, |timed| timed.time);
        let reading = shifts
            .keys()
            .map(|&file| &files[file as usize])
            .min_by_key(|file| &file.name)
            .map(|file| &file.reading);
        let dated = reading.filter(|reading| part.has_clock && reading.calendar != Some(Calendar::Elapsed));
        part.origin = dated.map(|reading| first + reading.utc_offset);
        let mut latest = first;
        for (timed, index) in facts.iter_mut().zip(0..) {
            latest = latest.max(timed.time);
            timed.fact.at = if part.has_clock { (latest - first) as u64 } else { index * STEP_WITHOUT_CLOCK };
        }
        // The standard library collects this in place.
        part.facts = facts.into_iter().map(|timed| timed.fact).collect();
        part.facts.shrink_to_fit();
        false_leaders::drop_false_leaders(part);
        messages::link(&mut part.facts);
        first
    }

    /// Corrects the clocks, and returns the indexes of the facts in the order of their times.
    fn order(&mut self) -> Vec<u32> {
        let (part, files) = (&mut *self.part, self.files);
        let used: usize =
            self.shifts.keys().map(|&file| files[file as usize].section_writers.len().max(1)).sum();
        let mut rest = self.facts.as_mut_slice();
        let mut streams: Vec<_> =
            self.starts.iter().rev().filter_map(|&start| rest.split_off_mut(start..)).collect();
        streams.reverse();
        let groups = clocks::groups(&streams, files);
        let mut causal_pairs = if used > 1 { messages::causal_pairs(&streams) } else { Vec::new() };
        causal_pairs.retain(|(cause, effect)| groups[cause.stream] != groups[effect.stream]);
        if part.has_clock {
            part.clocks = clocks::correct(&mut streams, &groups, &causal_pairs, files);
            causal_pairs.retain(|(cause, effect)| cause.of(&streams).time <= effect.of(&streams).time);
        } else {
            part.clocks = clocks::describe_order_without_clock(used, causal_pairs.len());
            streams.iter_mut().for_each(|stream| time_by_terms(stream, used > 1));
        }
        let by_terms = used > 1 || (part.has_clock && has_misplaced_win(&streams, files));
        merge(&streams, &self.starts, &causal_pairs, files, by_terms)
    }
}

/// Returns the whole days by which each file that tells less of the date than another must move, to begin as
/// near to that other as it can.
fn day_shifts(firsts: &BTreeMap<u32, i64>, files: &[File]) -> BTreeMap<u32, i64> {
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

/// Returns true if the lines of one file are not in the order of the events, as after `cat *.log`: of two
/// wins with one time stamp, the later term comes first.
fn has_misplaced_win(streams: &[&mut [Timed]], files: &[File]) -> bool {
    let facts = streams.iter().flat_map(|stream| stream.iter());
    let mut wins: Vec<&Timed> =
        facts.filter(|timed| timed.fact.kind == Kind::Leads && timed.fact.term.is_some()).collect();
    wins.sort_by_key(|win| (win.time, position(win.fact.place, files)));
    wins.windows(2).any(|pair| pair[0].time == pair[1].time && pair[0].fact.term > pair[1].fact.term)
}

/// Returns a key that sorts lines as they were written, and files by their names.
fn position(Location { file, line }: Location, files: &[File]) -> (&str, u32) {
    let file = &files[file as usize];
    (&file.name, if file.layout.direction.is_reversed() { !line } else { line })
}

/// The stages of a term, in their order.
#[derive(PartialEq, Eq, PartialOrd, Ord)]
enum Stage {
    Candidacy,
    Voting,
    Win,
    Leadership,
    Timeout,
}

/// Returns a fact's logical time, which orders facts with equal time stamps. A fact without a term has none,
/// and so stays right after its server's previous fact.
fn logical_time(fact: &Fact) -> Option<(u64, Stage)> {
    let stage = match fact.kind {
        Kind::Stands => Stage::Candidacy,
        Kind::Leads => Stage::Win,
        Kind::Follows if fact.other.is_some() => Stage::Leadership,
        Kind::Receives if fact.message == Some(Message::Append) => Stage::Leadership,
        Kind::TimesOut | Kind::LosesQuorum => Stage::Timeout,
        _ => Stage::Voting,
    };
    // A pre-vote carries a term that has not begun.
    let is_pre_vote = matches!(fact.message, Some(Message::PreVote | Message::PreVoteReply));
    let term = fact.term.max(fact.message_term.get().filter(|_| !is_pre_vote))?;
    Some((term, stage))
}

/// Merges the streams by time, then by logical time if `by_terms` is true, and then by position. The effect
/// in a causal pair waits for its cause, unless all streams wait.
fn merge(
    streams: &[&mut [Timed]],
    starts: &[usize],
    causal_pairs: &[(FactIndex, FactIndex)],
    files: &[File],
    by_terms: bool,
) -> Vec<u32> {
    let mut causes: BTreeMap<FactIndex, FactIndex> =
        causal_pairs.iter().map(|&(cause, effect)| (effect, cause)).collect();
    let head = |fact_index: FactIndex| {
        let Timed { fact, time, .. } = streams[fact_index.stream].get(fact_index.index)?;
        // A warning stays with the step that follows it, as when a paused leader wakes up after an election.
        let mut simultaneous = streams[fact_index.stream][fact_index.index..]
            .iter()
            .take(MAX_WARNINGS)
            .take_while(|next| next.time == *time);
        let step = simultaneous.find(|next| next.fact.term.is_some() || !next.fact.kind.is_warning());
        let logical = step.filter(|_| by_terms).and_then(|step| logical_time(&step.fact));
        Some(Reverse((*time, logical, position(fact.place, files), fact_index)))
    };
    let mut ready: BinaryHeap<_> =
        (0..streams.len()).filter_map(|stream| head(FactIndex { stream, index: 0 })).collect();
    let mut waiting: BTreeMap<FactIndex, Vec<FactIndex>> = BTreeMap::new();
    let (mut done, mut order) =
        (vec![0; streams.len()], Vec::with_capacity(streams.iter().map(|stream| stream.len()).sum()));
    loop {
        let Some(Reverse((.., fact_index))) = ready.pop() else {
            let Some((_, stuck)) = waiting.pop_first() else { return order };
            ready.extend(stuck.into_iter().filter_map(head));
            continue;
        };
        if let Some(cause) = causes.remove(&fact_index).filter(|cause| done[cause.stream] <= cause.index) {
            waiting.entry(cause).or_default().push(fact_index);
            continue;
        }
        order.push((starts[fact_index.stream] + fact_index.index) as u32);
        done[fact_index.stream] += 1;
        ready.extend(
            waiting
                .remove(&fact_index)
                .into_iter()
                .flatten()
                .chain([FactIndex { index: fact_index.index + 1, ..fact_index }])
                .filter_map(head),
        );
    }
}
