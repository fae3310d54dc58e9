//! Compares the order of the events in a file with their times, and decides which of the two counts.
//!
//! A verdict depends only on which operations on a key ended before which others began. So nothing is said
//! about times that go back between two calls, between two answers, or between different keys. The other
//! cases are:
//!
//! | the file | what counts |
//! | --- | --- |
//! | has one client after the other, or each answer right after its call | the times, since the file's order says nothing |
//! | is interleaved, and only some overlaps differ | the file's order: Jepsen reads its clock a moment before it records an event |
//! | is interleaved, and the times put two operations the other way round | neither: it is an error |
//!
//! Without an index, the second case is a guess. So is that the clock did not wrap and was not rounded.

use super::datum::{Datum, shown};
use super::guesses::{Alternative, Scope};
use super::malformed::line_and_column;
use super::reading::Reading;
use super::timestamp::{self, Timestamp};
use super::wrap::Wrap;
use super::{Doubt, Malformed};
use crate::check::linearizable::{Model, Operation};
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// The minimum sample size for concluding that a file is sorted by client. If each tie has a random order,
/// the probability of a false positive is at most 2^-20, about one in a million.
const MIN_SORTED_TIES: usize = 20;

/// Maps the number of an event to that of the first event with the same time and key.
pub(super) type Ties = BTreeMap<u64, u64>;

#[derive(Default)]
pub(super) struct Times {
    /// The time and the byte offset of each event, by its number. It ends with the last event that has a
    /// time.
    stamps: Vec<Option<(Timestamp, u32)>>,
    latest: Option<Timestamp>,
    go_back: bool,
    /// True if some time is a time of day without a date.
    has_times_of_day: bool,
    /// True if some time shows all its digits.
    has_exact_times: bool,
    /// The offset and the text of the first time that cannot be read.
    unreadable: Option<(usize, String)>,
    /// True if the events have an `:index`, which says that their order in the file is meant.
    pub(super) are_indexed: bool,
    /// True for Jepsen's log, whose lines are written as the events happen, also within one millisecond.
    pub(super) are_logged: bool,
}

/// A call or an answer that has a time.
#[derive(Clone, Copy)]
struct TimedEvent {
    /// The number of the event in the file.
    number: u64,
    time: Timestamp,
    offset: u32,
    is_answer: bool,
    /// The index of its operation.
    operation: usize,
    process: u64,
}

/// The offsets of the first events at which the times and the file's order disagree.
#[derive(Clone, Copy, Default)]
struct Conflicts {
    /// The two differ on whether an operation ended before another began.
    any: Option<u32>,
    /// The two put operations in opposite orders, or the time of one client goes back.
    reversal: Option<u32>,
}

impl Times {
    /// Records the time of the event with this number, which is at the byte `offset`.
    pub(super) fn add(&mut self, number: u64, time: &Datum<'_>, offset: usize) {
        // Jepsen writes -1 for an event that has no time yet.
        if matches!(time, Datum::Nil | Datum::Word("-1")) || time.name() == Some("") {
            return;
        }
        let text = time.name().unwrap_or_default();
        let Some(time) = timestamp::parse(text) else {
            self.unreadable.get_or_insert_with(|| (offset, shown(time)));
            return;
        };
        self.has_times_of_day |= timestamp::is_time_of_day(text);
        self.has_exact_times |= !timestamp::seems_rounded(text);
        self.go_back |= Some(time) < self.latest;
        self.latest = Some(time);
        self.stamps.resize(number as usize, None);
        self.stamps.push(Some((time, offset as u32)));
    }

    /// Keeps the order of the operations or replaces it by that of their times, with a note. Fails if neither
    /// can be trusted.
    pub(super) fn reconcile(&mut self, reading: &mut Reading<'_>) -> Result<(), Malformed> {
        self.check_readable(reading)?;
        reading.lacks_order = self.stamps.is_empty() && !self.are_indexed;
        let may_wrap = self.record_clock_guesses(reading);
        if !self.go_back {
            self.handle_ties(reading);
            return Ok(());
        }
        if !self.are_indexed {
            reading.failed_writes.forget_times();
        }
        let (keys, are_all_stamped) = self.events_by_key(&reading.operations);
        let overall = conflicts(keys.iter().map(Vec::as_slice));
        let Some(first) = overall.any.or(overall.reversal) else {
            self.handle_ties(reading);
            return Ok(());
        };
        let within_parts = conflicts(keys.iter().flat_map(|events| joined_parts(events)));
        let is_next =
            |(one, _): &(Operation, usize)| one.returned.iter().all(|(at, _)| *at == one.called + 1);
        let is_unordered = overall.reversal.is_some()
            || within_parts.any.is_none()
            || reading.operations.iter().all(is_next);
        let error = |offset: u32, found: &str| {
            let expected = "times that agree with the order of the events";
            Err(Malformed::at(
                reading.text,
                offset as usize,
                expected,
                format!("a time that goes back{found}"),
            ))
        };
        if let Some(offset) = within_parts.reversal.filter(|_| may_wrap) {
            return error(
                offset,
                ", as at midnight: give the times their dates, or remove them if the file's order is right",
            );
        }
        if let Some(offset) = within_parts.reversal {
            return error(
                offset,
                ": sort the events by time, or remove the times if the file's order is right",
            );
        }
        let consequence = match (self.are_indexed, overall.reversal) {
            (true, Some(_)) => return error(first, " while :index goes up: remove the field that is wrong"),
            (false, _) if is_unordered && !are_all_stamped => {
                return error(first, ", and events without a time: give each event a time, or none");
            }
            (false, _) if is_unordered || reading.uses_alternative(&Alternative::OrderedByTimes) => {
                order_by_time(keys, &mut reading.operations);
                "so the events are ordered by their times, and those of several clients at one time \
                 overlap. If the clients had different clocks and the file's order is right, remove the times."
            }
            _ => {
                if are_all_stamped && !self.are_indexed && !self.are_logged {
                    reading.guess(
                        Doubt::about_order(reading.options),
                        Alternative::OrderedByTimes,
                        Scope::Both,
                    );
                }
                "but only so far that operations overlap differently. The file's order counts, as in Jepsen."
            }
        };
        let (line, _) = line_and_column(reading.text, first as usize);
        reading.note(&format!("The time goes back at line {line}, {consequence}"));
        Ok(())
    }

    /// Records the guesses that the times are neither rounded nor wrapped, or undoes the wrap if `reading` asks
    /// for that. Returns true if they may be wrapped.
    fn record_clock_guesses(&mut self, reading: &mut Reading<'_>) -> bool {
        if self.are_indexed {
            return false;
        }
        let options = reading.options;
        if !self.has_exact_times && timestamp::has_ties(self.times().collect()) {
            reading.guess(Doubt::about_rounding(Some(options)), Alternative::Unknown, Scope::Linearizable);
        }

        let Some(wrap) = self.wrap() else { return false };
        if reading.uses_alternative(&Alternative::Unwrapped) {
            self.stamps.iter_mut().flatten().for_each(|((whole, _), _)| *whole = wrap.undo(*whole));
            self.go_back = !self.times().is_sorted();
        } else if self.has_times_of_day {
            reading.guess(Doubt::about_midnight(options), Alternative::Unwrapped, Scope::Both);
        } else {
            reading.guess(Doubt::about_wrap(wrap.period, options), Alternative::Unwrapped, Scope::Both);
        }
        true
    }

    fn wrap(&self) -> Option<Wrap> {
        let whole_units = || self.times().map(|(whole, _)| whole).collect();
        if self.has_times_of_day {
            Wrap::at_midnight(whole_units(), self.go_back)
        } else if self.go_back {
            Wrap::of_counter(whole_units())
        } else {
            None
        }
    }

    fn times(&self) -> impl Iterator<Item = Timestamp> {
        self.stamps.iter().flatten().map(|&(time, _)| time)
    }

    /// Fails if a time cannot be read, unless the order of the events is known without the times.
    fn check_readable(&self, reading: &mut Reading<'_>) -> Result<(), Malformed> {
        let Some((offset, time)) = &self.unreadable else { return Ok(()) };
        let has_one_client = reading.operations.windows(2).all(|two| two[0].0.process == two[1].0.process);
        if self.are_indexed || has_one_client {
            reading.note_at(*offset, "the time is no plain number or ISO date. Such times are not compared with the order of the events.");
            return Ok(());
        }
        let found = format!("{time}: rewrite the times, or remove them if the file's order is right");
        Err(Malformed::at(
            reading.text,
            *offset,
            "a time as a number without separators or an ISO date",
            found,
        ))
    }

    /// Lets the events of a queue or a stack overlap at equal times, if the file is sorted by time and then
    /// by client. Such an order comes from sorting, and says nothing about what happened first. Other ties
    /// between clients are recorded, for a second check if the file's order fails.
    fn handle_ties(&self, reading: &mut Reading<'_>) {
        if self.are_indexed || self.stamps.is_empty() {
            return;
        }
        let (keys, are_all_stamped) = self.events_by_key(&reading.operations);
        let neighbours = keys.iter().flat_map(|events| events.iter().zip(&events[1..]));
        let ties = neighbours.filter(|(a, b)| a.time == b.time && a.process != b.process);
        let count = ties.clone().count();
        let is_queue_or_stack = matches!(reading.model, Model::Queue | Model::Stack);
        let is_sorted = !self.go_back && ties.clone().all(|(a, b)| a.process < b.process);
        if is_queue_or_stack && are_all_stamped && is_sorted && count >= MIN_SORTED_TIES {
            order_by_time(keys, &mut reading.operations);
            reading.note(
                "The events are sorted by time and then by client, so those of several clients at one time \
                 overlap. If the file's order is right, remove the times.",
            );
        } else if count > 0 && !self.are_logged {
            for tie in keys.iter().flat_map(|events| events.chunk_by(|a, b| a.time == b.time)) {
                if tie.iter().any(|event| event.process != tie[0].process) {
                    reading.ties.extend(tie[1..].iter().map(|event| (event.number, tie[0].number)));
                }
            }
        }
    }

    /// Returns the events of each key that have a time, in the file's order, and true if all events have one.
    fn events_by_key(&self, operations: &[(Operation, usize)]) -> (Vec<Vec<TimedEvent>>, bool) {
        let (mut keys, mut are_all_stamped) = (BTreeMap::<_, Vec<TimedEvent>>::new(), true);
        for (index, (operation, _)) in operations.iter().enumerate() {
            let answer = operation.returned.iter().map(|&(number, _)| (number, true));
            for (number, is_answer) in answer.chain([(operation.called, false)]) {
                let Some(&Some((time, offset))) = self.stamps.get(number as usize) else {
                    are_all_stamped = false;
                    continue;
                };
                let event = TimedEvent {
                    number,
                    time,
                    offset,
                    is_answer,
                    operation: index,
                    process: operation.process,
                };
                keys.entry(&operation.key).or_default().push(event);
            }
        }
        keys.values_mut().for_each(|events| events.sort_unstable_by_key(|event| event.number));
        (keys.into_values().collect(), are_all_stamped)
    }
}

/// Returns a copy of the operations in which the events of each tie overlap; none if there are no ties.
pub(super) fn with_overlapping_ties(operations: &[Operation], ties: &Ties) -> Option<Vec<Operation>> {
    if ties.is_empty() {
        return None;
    }
    let mut operations = operations.to_vec();
    for operation in &mut operations {
        let answer = operation.returned.iter_mut().map(|(number, _)| number);
        for number in answer.chain([&mut operation.called]) {
            *number = ties.get(number).copied().unwrap_or(*number);
        }
    }
    Some(operations)
}

/// Cuts events wherever no client has events on both sides, as between files that were joined.
fn joined_parts(events: &[TimedEvent]) -> impl Iterator<Item = &[TimedEvent]> {
    let mut last_of_process = BTreeMap::new();
    for event in events {
        last_of_process.insert(event.process, event.number);
    }
    let mut end = 0;
    events.chunk_by(move |event, next| {
        end = end.max(last_of_process[&event.process]);
        next.number <= end
    })
}

/// Finds the first conflicts inside any of these sequences of events.
fn conflicts<'a>(sequences: impl Iterator<Item = &'a [TimedEvent]>) -> Conflicts {
    let mut found = Conflicts::default();
    for events in sequences {
        // The latest times so far: of a call, of an answer, and of a call that has been answered.
        let (mut call, mut answer, mut answered_call) = (None, None, None);
        let (mut open, mut time_of_process) = (BTreeMap::new(), BTreeMap::new());
        for event in events {
            let time = Some(event.time);
            let mut is_reversed = time < time_of_process.insert(event.process, event.time);
            let differs = time < if event.is_answer { call } else { answer };
            if event.is_answer {
                let (called, preceding_call) = open.remove(&event.operation).unwrap_or_default();
                is_reversed |= time < preceding_call;
                (answer, answered_call) = (answer.max(time), answered_call.max(called));
            } else {
                open.insert(event.operation, (time, answered_call));
                call = call.max(time);
            }
            for (is_found, first) in [(differs, &mut found.any), (is_reversed, &mut found.reversal)] {
                if is_found && first.is_none_or(|offset| event.offset < offset) {
                    *first = Some(event.offset);
                }
            }
        }
    }
    found
}

/// Numbers the calls and answers anew, in the order of their times.
fn order_by_time(keys: Vec<Vec<TimedEvent>>, operations: &mut [(Operation, usize)]) {
    let mut all = Vec::new();
    for mut events in keys {
        events.sort_unstable_by_key(|event| (event.time, event.number));
        for same_time in events.chunk_by(|a, b| a.time == b.time) {
            let is_shared = same_time.iter().any(|event| event.process != same_time[0].process);
            // Events of several clients get one number, so they overlap. The checker keeps the order of each
            // client.
            all.extend(same_time.iter().map(|&event| (if is_shared { 0 } else { event.number }, event)));
        }
    }
    all.sort_unstable_by_key(|&(rank, event)| (event.time, rank));
    let ties = all.chunk_by(|(a, one), (b, other)| (a, one.time) == (b, other.time)).zip(1..);
    for (event, number) in ties.flat_map(|(tie, number)| tie.iter().map(move |(_, event)| (event, number))) {
        let (operation, _) = &mut operations[event.operation];
        match &mut operation.returned {
            Some((at, _)) if event.is_answer => *at = number,
            _ => operation.called = number,
        }
    }
}
