//! Puts the facts that one server wrote into one file in the order in which it wrote them.
//!
//! Time stamps outrank the order of the file. But time also falls where a clock was set back, and sorting
//! would then make terms fall. So the terms decide between the two readings. Where the order alone may have
//! made a term fall, the later fact gets `is_order_unknown`.

use super::timed::Timed;
use crate::model::disorder::{Disorder, Disorders};
use crate::model::fact::{Fact, Kind};
use crate::reading::export::Direction;
use crate::reading::file::File;
use crate::reading::stamp::{Calendar, SECOND};
use std::collections::BTreeMap;

/// Orders the facts so that their times never fall. Repeated ones move to the end. Returns the number of the
/// others.
pub(crate) fn restore(facts: &mut [Timed], file: &File, disorders: &mut Disorders) -> usize {
    forget_cut_term(facts, file, disorders);
    let has_stamps = file.reading.calendar > Some(Calendar::Elapsed);
    if has_stamps && (file.layout.direction != Direction::OldestFirst || file.layout.is_from_store) {
        reverse_ties(facts);
    }
    let sorted = has_stamps.then(|| sort(facts, file, disorders)).flatten();
    let kept = sorted.unwrap_or(facts.len());
    let facts = &mut facts[..kept];
    if has_stamps {
        mark_unproven_regressions(facts, file, sorted.is_some());
    }
    for index in 1..facts.len() {
        let (before, timed) = (facts[index - 1].time, &mut facts[index]);
        if before > timed.time {
            if before - timed.time > SECOND {
                timed.fact.is_order_unknown = true;
                disorders.add(Disorder::StepsBack, timed.fact.place);
            }
            (timed.fact.is_out_of_order, timed.time) = (true, before);
        }
    }
    kept
}

/// A file that was copied while it grew can end with `term 41` of `term 413`.
fn forget_cut_term(facts: &mut [Timed], file: &File, disorders: &mut Disorders) {
    let [earlier @ .., Timed { fact, .. }] = facts else { return };
    let (Some(last), Some(before)) = (fact.term, earlier.iter().rev().find_map(term)) else { return };
    let digits = last.to_string();
    if last < before
        && [before, before.saturating_add(1)].iter().any(|whole| whole.to_string().starts_with(&digits))
        && fact.place.line == file.text.line_count()
        && file.text.all().ends_with(&digits)
    {
        *fact =
            Fact { term: None, message_term: Default::default(), is_current: false, is_cut: true, ..*fact };
        disorders.add(Disorder::EndsInTerm, fact.place);
    }
}

fn term(timed: &Timed) -> Option<u64> {
    timed.fact.term.filter(|_| timed.fact.is_current)
}

fn regressions<'a>(facts: impl Iterator<Item = &'a Timed>) -> usize {
    let mut last = 0;
    facts.filter_map(term).filter(|&term| term < std::mem::replace(&mut last, term)).count()
}

/// Reverses the facts with equal stamps if they run against the others. Some tools that list the newest first
/// keep those oldest first.
fn reverse_ties(facts: &mut [Timed]) {
    let step = |fact: &Fact| match fact.kind {
        Kind::Stands => Some(0),
        Kind::Follows if fact.other.is_none() => Some(0),
        Kind::Sends | Kind::Votes => Some(1),
        Kind::Counts if fact.other != Some(fact.server) => Some(2),
        Kind::Leads => Some(3),
        Kind::Follows | Kind::State if fact.role.is_some() && fact.commit.get().is_none() => Some(4),
        _ => None,
    };
    let mut against = 0;
    for pair in facts.windows(2).filter(|pair| pair[0].time == pair[1].time) {
        let (first, second) = (&pair[0].fact, &pair[1].fact);
        // One falling term is not enough evidence, because it may be the bug that the user is looking for.
        against += match (first.term.zip(second.term), step(first).zip(step(second))) {
            (Some((one, other)), _) if one != other => {
                i64::from(first.is_current && second.is_current) * one.cmp(&other) as i64
            }
            (_, Some((one, other))) => 2 * Ord::cmp(&one, &other) as i64,
            _ => 0,
        };
    }
    if against > 1 {
        facts.chunk_by_mut(|a, b| a.time == b.time).for_each(<[Timed]>::reverse);
    }
}

/// Sorts by time, unless the order of the file is the likelier one. Returns the number of facts without the
/// repeated ones.
fn sort(facts: &mut [Timed], file: &File, disorders: &mut Disorders) -> Option<usize> {
    let first_step = facts.windows(2).find(|pair| pair[0].time > pair[1].time)?[1].fact;
    let Sorting { mut order, repeated, runs, changes } = Sorting::of(facts);
    let (before, after) =
        (regressions(facts.iter()), regressions(order.iter().map(|&index| &facts[index as usize])));
    let is_far = runs > 1;
    let is_exported = file.layout.is_from_store || file.layout.direction.is_reversed();
    // Rotated files follow each other, or one fills a gap. The lines after a clock was set back mix with
    // those before.
    let is_rotated = changes < runs || (changes < 2 * runs && runs > 2 && after < before);
    let is_better =
        if is_far { is_rotated || (file.layout.is_from_store && after == before) } else { is_exported };
    if after > before && repeated.is_empty() {
        if is_far && is_rotated {
            disorders.add(Disorder::Undecided, first_step.place);
        }
        return None;
    }
    let is_shuffled = !is_far && after == 0 && before > 2 && !file.is_test();
    if !is_better && !is_shuffled && repeated.is_empty() {
        return None;
    }
    if is_far || !file.layout.direction.is_reversed() {
        disorders.add(Disorder::Sorted, first_step.place);
    }
    repeated.iter().for_each(|&index| disorders.add(Disorder::Repeats, facts[index as usize].fact.place));
    let kept = order.len();
    order.extend(repeated);
    // If two facts were not adjacent in the file, only the clock says that the term fell between them.
    let mut last: Option<usize> = None;
    for index in order[..kept].iter().map(|&index| index as usize) {
        if term(&facts[index]).is_some()
            && let Some(last) = last.replace(index)
            && term(&facts[last]) > term(&facts[index])
        {
            facts[index].fact.is_order_unknown |=
                last > index || facts[last + 1..index].iter().any(|timed| term(timed).is_some());
        }
    }
    permute(facts, order);
    Some(kept)
}

/// The order by time, as indexes.
struct Sorting {
    order: Vec<u32>,
    /// The facts that another run has too.
    repeated: Vec<u32>,
    /// The number of runs in the file. A run ends where time falls by more than concurrent threads can
    /// explain.
    runs: usize,
    /// How often `order` goes from one run to another.
    changes: usize,
}

impl Sorting {
    fn of(facts: &[Timed]) -> Sorting {
        let at = |index: u32| &facts[index as usize];
        let (mut runs, mut start) = (Vec::new(), 0);
        for run in facts.chunk_by(|a, b| a.time <= b.time) {
            runs.push(start..start + run.len() as u32);
            start += run.len() as u32;
        }
        // A file can be rotated between two lines with one stamp. The run that began earlier then has the
        // earlier line.
        runs.sort_by_key(|run| (at(run.start).time, at(run.end - 1).time));
        let mut all: Vec<(u32, u32)> = runs
            .iter()
            .zip(0..)
            .flat_map(|(run, number)| run.clone().map(move |index| (index, number)))
            .collect();
        all.sort_by_key(|&(index, _)| at(index).time);
        let is_jump = |&index: &u32| {
            let (before, time) = (at(index - 1).time, at(index).time);
            before - time > SECOND || (index > 2 && time < before && time < facts[0].time)
        };
        let jumps: Vec<u32> = (1..start).filter(is_jump).collect();
        let mut sorting = Sorting {
            order: Vec::with_capacity(all.len()),
            repeated: Vec::new(),
            runs: jumps.len() + 1,
            changes: 0,
        };
        let mut last = None;
        for tie in all.chunk_by(|a, b| at(a.0).time == at(b.0).time) {
            let mut seen = BTreeMap::new();
            for &(index, run) in tie {
                if tie.len() > 1 && *seen.entry(at(index).fingerprint).or_insert(run) != run {
                    sorting.repeated.push(index);
                } else {
                    let segment = jumps.partition_point(|&jump| jump <= index);
                    sorting.changes += usize::from(last.replace(segment).is_some_and(|last| last != segment));
                    sorting.order.push(index);
                }
            }
        }
        sorting
    }
}

/// Sets `is_order_unknown` where a term falls, if the file does not prove the order of its two lines.
fn mark_unproven_regressions(facts: &mut [Timed], file: &File, is_sorted: bool) {
    /// The number of earlier lines in which a repeated line is looked for.
    const MAX_LOOKBACK: usize = 64;
    let (direction, is_from_store) = (file.layout.direction, file.layout.is_from_store);
    let are_ties_known = direction == Direction::OldestFirst && !is_from_store && !is_sorted;
    let mut last: Option<usize> = None;
    for index in 0..facts.len() {
        let low = &facts[index];
        let high = term(low).and_then(|_| last.replace(index));
        let Some(high) = high.filter(|&high| term(&facts[high]) > term(low)) else { continue };
        let is_repeated = facts[..index]
            .iter()
            .rev()
            .take(MAX_LOOKBACK)
            .any(|other| (other.time, other.fingerprint) == (low.time, low.fingerprint));
        // A store mixes the lines from before and after a clock was set back, and leaves no trace of it.
        let restarts =
            facts[high + 1..facts.len().min(index + 2)].iter().any(|timed| timed.fact.kind == Kind::Starts);
        facts[index].fact.is_order_unknown |= is_repeated
            || (facts[high].time == low.time && !are_ties_known)
            || (is_from_store && !restarts)
            || matches!(direction, Direction::ProbablyNewestFirst | Direction::Mixed);
    }
}

/// Moves the item at `order[i]` to `i`, without a second copy of the items.
pub(crate) fn permute<T: Copy>(items: &mut [T], mut order: Vec<u32>) {
    for start in 0..order.len() {
        let (first, mut at) = (items[start], start);
        while order[at] as usize != at {
            let from = std::mem::replace(&mut order[at], at as u32) as usize;
            items[at] = if from == start { first } else { items[from] };
            at = from;
        }
    }
}
