//! The facts of one server: joined from its files, and completed by what its neighbouring lines tell.

use super::chronology::{permute, restore};
use super::timed::Timed;
use crate::model::disorder::{Disorder, Disorders};
use crate::model::fact::{Fact, Kind, MAX_SHUTDOWN_TIME, Role};
use crate::reading::file::File;
use crate::reading::stamp::{Calendar, SECOND};
use std::collections::BTreeMap;
use std::ops::{Deref, DerefMut};

/// One server's facts, at the end of the list of all.
pub(crate) struct Stream<'a> {
    pub(crate) all: &'a mut Vec<Timed>,
    pub(crate) start: usize,
}

impl Deref for Stream<'_> {
    type Target = [Timed];

    fn deref(&self) -> &[Timed] {
        &self.all[self.start..]
    }
}

impl DerefMut for Stream<'_> {
    fn deref_mut(&mut self) -> &mut [Timed] {
        &mut self.all[self.start..]
    }
}

impl Stream<'_> {
    pub(crate) fn retain(&mut self, mut keeps: impl FnMut(&Timed) -> bool) {
        self.all.extract_if(self.start.., |timed| !keeps(timed)).for_each(drop);
    }

    /// Removes each fact that repeats the last one kept.
    pub(crate) fn dedup_by(&mut self, repeats: impl Fn(&Timed, &Timed) -> bool) {
        let mut last = None;
        self.retain(|next| {
            let is_new = last.as_ref().is_none_or(|last| !repeats(next, last));
            if is_new {
                last = Some(*next);
            }
            is_new
        });
    }
}

/// Puts a server's facts, which come file by file, into the order in which it wrote them. Afterwards their
/// times never fall.
pub(crate) fn join(stream: &mut Stream, files: &[File], has_clock: bool, disorders: &mut Disorders) {
    let mut start = 0;
    while let Some(file) = stream.get(start).map(|timed| timed.fact.place.file) {
        let end = start + stream[start..].partition_point(|timed| timed.fact.place.file == file);
        start += restore(&mut stream[start..end], &files[file as usize], disorders);
        stream.all.drain(stream.start + start..stream.start + end);
    }
    if stream
        .first()
        .zip(stream.last())
        .is_some_and(|(first, last)| first.fact.place.file != last.fact.place.file)
    {
        join_files(stream, files, has_clock, disorders);
    }
}

fn join_files(stream: &mut Stream, files: &[File], has_clock: bool, disorders: &mut Disorders) {
    let mut pieces: Vec<&[Timed]> = stream.chunk_by(|a, b| a.fact.place.file == b.fact.place.file).collect();
    let time = |timed: &Timed| if has_clock { timed.time } else { 0 };
    let span = |piece: &[Timed]| (time(&piece[0]), time(&piece[piece.len() - 1]));
    let terms = |piece: &[Timed]| {
        let known_terms = || piece.iter().filter_map(|timed| timed.fact.term);
        (known_terms().next(), known_terms().next_back())
    };
    pieces.sort_by_cached_key(|piece| (span(piece), terms(piece), piece[0].fingerprint));
    let calendar = |piece: &[Timed]| files[piece[0].fact.place.file as usize].reading.calendar;
    let is_known = pieces.windows(2).all(|pair| {
        calendar(pair[0]) >= Some(Calendar::Local)
            && calendar(pair[0]) == calendar(pair[1])
            && span(pair[0]).1 < span(pair[1]).0
    });
    let indexes = |piece: &[Timed]| {
        let start = stream.partition_point(|timed| timed.fact.place.file < piece[0].fact.place.file);
        start as u32..(start + piece.len()) as u32
    };
    let mut order: Vec<u32> = pieces.into_iter().flat_map(indexes).collect();
    order.sort_by_key(|&index| time(&stream[index as usize]));
    permute(stream, order);
    // Files can overlap. A line with the same time and words in another file is the same line.
    let (mut seen, mut now) = (BTreeMap::new(), 0);
    stream.retain(|timed| {
        if std::mem::replace(&mut now, time(timed)) != now {
            seen.clear();
        }
        let file = timed.fact.place.file;
        let is_new = is_known || *seen.entry((timed.time, timed.fingerprint)).or_insert(file) == file;
        if !is_new {
            disorders.add(Disorder::Overlaps, timed.fact.place);
        }
        is_new
    });
    for index in 1..stream.len() {
        stream[index].fact.is_order_unknown |=
            !is_known && stream[index - 1].fact.place.file != stream[index].fact.place.file;
    }
}

/// Makes one event of the two lines that some programs write for it, and infers the terms that lines lack.
pub(crate) fn complete(stream: &mut [Timed]) {
    let mut before: Option<usize> = None;
    for index in 0..stream.len() {
        if !stream[index].fact.kind.is_diagnostic()
            && let Some(before) = before.replace(index)
            && let [first, .., second] = &mut stream[before..=index]
        {
            pair(&mut first.fact, &mut second.fact, second.time - first.time <= SECOND);
        }
    }
    find_unfinished_stops(stream);
    infer_terms(stream);
}

/// A server that is asked to stop may go on for a while. It has stopped if its next step is a start, or comes
/// later than a shutdown lasts: old versions and filtered logs have no line about the start.
fn find_unfinished_stops(stream: &mut [Timed]) {
    let mut later = [None; 2];
    let mut next_time = 0;
    for Timed { fact, time, .. } in stream.iter_mut().rev().filter(|timed| !timed.fact.kind.is_diagnostic()) {
        let is_silent =
            matches!(later, [None | Some(Kind::Starts), _] | [Some(Kind::Follows), Some(Kind::Starts)]);
        let goes_on = later[0] == Some(Kind::Stops) || next_time - *time <= MAX_SHUTDOWN_TIME as i64;
        later = [Some(fact.kind), later[0]];
        next_time = *time;
        if fact.kind == Kind::Stops && !is_silent && goes_on {
            fact.kind = Kind::Stopping;
        }
    }
}

fn pair(first: &mut Fact, second: &mut Fact, is_near: bool) {
    let is_same_term = second.term.is_none() || second.term == first.term;
    match (first.kind, second.kind) {
        // etcd and raft-rs say that they follow, and only then that they start.
        (Kind::Follows, Kind::Starts)
            if is_near
                && is_same_term
                && first.other.is_none()
                && first.term.is_some()
                && second.commit.get().is_some() =>
        {
            (first.kind, second.kind) = (Kind::Starts, Kind::State);
        }
        // hashicorp/raft says that it stands before it asks for pre-votes.
        (Kind::Stands, Kind::Probes)
            if is_near && second.term.is_some() && is_same_term && first.term.is_some() =>
        {
            *first = Fact {
                kind: Kind::State,
                role: Some(Role::Follower),
                term: None,
                is_current: false,
                ..*first
            };
        }
        (Kind::Leads, Kind::Leads) if is_near && is_same_term => second.kind = Kind::State,
        _ => {}
    }
}

/// Gives a win or a counted vote the term in which the server stands, and a vote the last term that the
/// server named.
fn infer_terms(stream: &mut [Timed]) {
    let (mut last, mut is_candidate) = (None, false);
    for Timed { fact, .. } in stream {
        match fact.kind {
            Kind::Stands | Kind::Starts => (last, is_candidate) = (None, fact.kind == Kind::Stands),
            Kind::Follows | Kind::Probes => is_candidate = false,
            _ => {}
        }
        if fact.is_current {
            last = fact.term;
        }
        let can_infer =
            fact.kind == Kind::Votes || (is_candidate && matches!(fact.kind, Kind::Leads | Kind::Counts));
        if fact.term.is_none() && last.is_some() && can_infer {
            (fact.term, fact.inferred, fact.message_term) = (last, true, fact.message.and(last).into());
        }
        if fact.kind == Kind::Leads && fact.inferred {
            is_candidate = false;
        }
    }
}
