//! A fast check without a search, for histories in which every text can have been built in one way only.
//! There each read shows which write its value begins with, and which appends followed in which order. Such a
//! history is called traceable (Kingsbury and Alvaro, "Elle", 2020).
//!
//! - A write begins a *group*: the write, the appends that a read saw after it, and the reads that saw them.
//!   Any other write or append between them would have been seen too. So the order within a group is known,
//!   and groups do not overlap. A write or append that no read saw is a group by itself, or is left out if it
//!   has no answer either. What was seen before any write is the first group.
//! - Group A must come before group B if an operation in A was answered before an operation in B was called,
//!   that is, if A's first answer is before B's last call. Unless B must also come before A, B's first answer
//!   is not before A's last call. The sum of both inequalities says that A has the smaller sum of first
//!   answer and last call. So if groups are sorted by this sum, each comes after those that must precede it
//!   (Gibbons and Korach, "Testing shared memories", 1997, compare the same two times).
//! - So it is enough to check this one order: if the times contradict it, they contradict every order.
//! - The answer to blame is the first one for which there is no order. The answers before it still have one.
//!
//! An `op` is an index into `Traceable::ops`. Answers are numbered from 0 in the order of their times.

use super::operation::{Call, Operation, Reply, Value};
use super::search::{Failure, Found};
use alloc::vec;
use alloc::vec::Vec;

/// Returns the verdict on the operations in `indexes`, which are sorted by call, for an object that holds
/// `initial` at first. Returns none if they are not traceable, so that they must be searched.
pub(super) fn check(history: &[Operation], indexes: &[u32], initial: &Value) -> Option<Found> {
    if initial.is_none() {
        return Some(Traceable::new(history, indexes.to_vec())?.check());
    }
    // The initial value is a write before everything else, which the verdict does not mention. It happens at
    // time 0, so all other times are shifted by 1.
    let call = Call::Write(initial.clone());
    let mut with_initial =
        vec![Operation { process: 0, key: None, call, called: 0, returned: Some((0, Reply::Done)) }];
    for &position in indexes {
        let mut operation = history[position as usize].clone();
        operation.called = operation.called.checked_add(1)?;
        if let Some((at, _)) = &mut operation.returned {
            *at = at.checked_add(1)?;
        }
        with_initial.push(operation);
    }
    let mut traceable = Traceable::new(&with_initial, (0..with_initial.len() as u32).collect())?;
    traceable.indexes = [&[NEVER], indexes].concat();
    Some(traceable.check())
}

struct Traceable<'a> {
    /// The operations in the order of their calls.
    ops: Vec<&'a Operation>,
    /// The place of each in the history.
    indexes: Vec<u32>,
    /// The answered operations, in the order of their answers.
    answered: Vec<u32>,
    /// For each operation, the number of its answer in that order.
    answer_number: Vec<u32>,
    /// For each write and append, the first answer in which it was seen.
    first_seen: Vec<u32>,
    /// For each operation, the append that followed it. The last entry is for the empty object.
    next: Vec<Option<u32>>,
    /// For each operation, the reads that saw its result. The last entry is for the empty object.
    reads: Vec<Vec<u32>>,
    /// The number of answers, from the first, that do not contradict each other.
    consistent_answers: u32,
}

/// Stands for a missing number: the answer of an operation that has none, the `first_seen` of a text that no
/// read saw, or the place of the write that is added for the initial value.
const NEVER: u32 = u32::MAX;

impl<'a> Traceable<'a> {
    /// Traces the reads in these places back to their writes. Returns none if a text may have been built in
    /// more than one way, or if there are other calls than read, write and append.
    fn new(history: &'a [Operation], indexes: Vec<u32>) -> Option<Traceable<'a>> {
        let ops: Vec<&Operation> = indexes.iter().map(|&position| &history[position as usize]).collect();
        let texts = Texts::of(&ops)?;
        let mut answered: Vec<u32> = (0..ops.len() as u32).collect();
        answered.retain(|&op| ops[op as usize].returned.is_some());
        answered.sort_by_key(|&op| ops[op as usize].returned_at());
        let mut answer_number = vec![NEVER; ops.len()];
        (0..).zip(&answered).for_each(|(at, &op)| answer_number[op as usize] = at);
        let mut traceable = Traceable {
            consistent_answers: answered.len() as u32,
            first_seen: vec![NEVER; ops.len()],
            next: vec![None; ops.len() + 1],
            reads: vec![Vec::new(); ops.len() + 1],
            ops,
            indexes,
            answered,
            answer_number,
        };
        traceable.trace(&texts)?;
        Some(traceable)
    }

    /// Finds for each read the write or append whose result it saw, and stores that in `reads`. Goes through
    /// the answers in order; at the first impossible one it sets `consistent_answers` and stops. Returns none
    /// if the history turns out not to be traceable.
    fn trace(&mut self, texts: &Texts<'_>) -> Option<()> {
        for (number, op) in (0..).zip(self.answered.clone()) {
            let text = match (&self.ops[op as usize].call, self.ops[op as usize].reply()) {
                (Call::Read, Some(Reply::Value(value))) => value.as_ref().map_or("", |text| text.as_str()),
                (Call::Read, _) => return None,
                _ => continue,
            };
            match self.trace_text(text, number, texts)? {
                Some(last_writer) => self.reads[last_writer as usize].push(op),
                None => {
                    self.consistent_answers = number;
                    break;
                }
            }
        }
        self.reads.iter_mut().for_each(|reads| reads.sort_unstable());
        Some(())
    }

    /// Splits `text`, which the answer number `number` returned, into a write and appends, and records them
    /// in `next` and `first_seen`. Returns the last of them, or `ops.len()` for the empty text. Returns
    /// `Some(None)` if the operations cannot have built the text or it contradicts earlier reads, and `None`
    /// if it may have been built in several ways.
    fn trace_text(&mut self, text: &str, number: u32, texts: &Texts<'_>) -> Option<Option<u32>> {
        let empty_object = self.ops.len() as u32;
        let (mut last, mut rest) = (empty_object, text);
        while !rest.is_empty() {
            let next = self.next[last as usize];
            if let Some(next) = next
                && let Some(after) = rest.strip_prefix(text_of(self.ops[next as usize]))
            {
                (last, rest) = (next, after);
                continue;
            }
            let Some((op, after)) = texts.split_first(rest)? else { return Some(None) };
            let is_new = self.first_seen[op as usize] == NEVER;
            let is_write = self.ops[op as usize].call.replaces();
            match is_write {
                // A write can only be the first part of a text.
                true if last == empty_object => {}
                // An append has only one predecessor, and only one append follows each operation.
                false if is_new && next.is_none() => self.next[last as usize] = Some(op),
                _ => return Some(None),
            }
            if is_new {
                self.first_seen[op as usize] = number;
            }
            (last, rest) = (op, after);
        }
        Some(Some(last))
    }

    /// Returns the `op`s in an order that explains the first `answer_count` answers; none if no order does.
    fn order(&self, answer_count: u32) -> Option<Vec<u32>> {
        if answer_count > self.consistent_answers {
            return None;
        }
        // True if the operation's answer is among the first `answer_count`.
        let is_known = |op: u32| self.answer_number[op as usize] < answer_count;
        // Each write that a read saw begins a group. An answered write or append that no read saw is a group
        // by itself.
        let mut groups = Vec::new();
        for op in 0..self.ops.len() as u32 {
            let call = &self.ops[op as usize].call;
            if self.first_seen[op as usize] < answer_count {
                if call.replaces() {
                    groups.push(self.group(op, answer_count));
                }
            } else if is_known(op) && !call.is_read() {
                groups.push(vec![op]);
            }
        }
        // The time of the answer. An operation with a later answer than those counts as unanswered.
        let returned_at = |op: u32| if is_known(op) { self.ops[op as usize].returned_at() } else { u64::MAX };
        let called = |op: u32| self.ops[op as usize].called;
        // Sorted by this sum, each group comes after all groups that must precede it; the top of this file
        // has the proof.
        groups.sort_by_cached_key(|group| {
            let first_answer = group.iter().map(|&op| returned_at(op)).min().unwrap_or_default();
            let last_call = group.iter().map(|&op| called(op)).max().unwrap_or_default();
            u128::from(first_answer) + u128::from(last_call)
        });
        // The group before any write comes first.
        let mut order = self.group(self.ops.len() as u32, answer_count);
        order.extend(groups.into_iter().flatten());
        let mut last_call = 0;
        // Goes along the order. False for an operation that was answered before an earlier one in the order
        // was called.
        let in_time = |&op: &u32| {
            last_call = last_call.max(called(op));
            returned_at(op) >= last_call
        };
        order.iter().all(in_time).then_some(order)
    }

    /// Returns the `op`s of the group that begins with `write`, in order, as far as the first `answer_count`
    /// answers show them. For the group before any write, `write` is `ops.len()`.
    fn group(&self, write: u32, answer_count: u32) -> Vec<u32> {
        let mut group = Vec::new();
        let mut next_writer = Some(write);
        while let Some(writer) = next_writer {
            group.extend((writer != self.ops.len() as u32).then_some(writer));
            group.extend(
                self.reads[writer as usize]
                    .iter()
                    .filter(|&&read| self.answer_number[read as usize] < answer_count),
            );
            next_writer =
                self.next[writer as usize].filter(|&next| self.first_seen[next as usize] < answer_count);
        }
        group
    }

    /// Returns an order, or the operation to blame if there is none.
    fn check(&self) -> Found {
        // Converts `op`s to places, and drops the write that stands for the initial value.
        let in_history = |order: Vec<u32>| {
            order
                .into_iter()
                .map(|op| self.indexes[op as usize])
                .filter(|&position| position != NEVER)
                .collect()
        };
        if let Some(order) = self.order(self.answered.len() as u32) {
            return Found::Order(in_history(order));
        }
        // True if some order explains all answers up to and including that of `op`.
        let is_explained = |&op: &u32| self.order(self.answer_number[op as usize] + 1).is_some();
        let explained = self.answered.partition_point(is_explained);
        let partial: Vec<u32> = in_history(self.order(explained as u32).unwrap_or_default());
        // Other operations may have been answered at the same time as the first one that is not explained.
        let answered_at = |op: u32| self.ops[op as usize].returned_at();
        let rest = &self.answered[explained..];
        let together = rest.iter().take_while(|&&op| answered_at(op) == answered_at(rest[0]));
        let unplaced =
            together.map(|&op| self.indexes[op as usize]).filter(|position| !partial.contains(position));
        Found::None(Failure {
            blamed: self.indexes[rest[0] as usize],
            unplaced: unplaced.collect(),
            partial: vec![partial],
        })
    }
}

/// Returns the text that an operation writes or appends; the empty text for any other operation.
fn text_of(operation: &Operation) -> &str {
    match &operation.call {
        Call::Write(Some(text)) | Call::Append(text) => text.as_str(),
        _ => "",
    }
}

/// The texts that are written and appended, sorted.
struct Texts<'a>(Vec<Written<'a>>);

struct Written<'a> {
    text: &'a str,
    op: u32,
    /// True if another text begins with this one or is its beginning, so that they could be confused.
    is_ambiguous: bool,
}

impl<'a> Texts<'a> {
    /// Collects the texts and marks the ambiguous ones. Returns none if there are other calls than read,
    /// write and append, or if an empty text is written or appended.
    fn of(ops: &[&'a Operation]) -> Option<Texts<'a>> {
        let mut texts = Vec::new();
        for (op, &operation) in (0..).zip(ops) {
            match (&operation.call, text_of(operation)) {
                (Call::Read, _) => {}
                (_, "") => return None,
                (_, text) => texts.push(Written { text, op, is_ambiguous: false }),
            }
        }
        texts.sort_unstable_by_key(|written| written.text);
        // A register has no appends, so only equal texts can be confused.
        let appends = ops.iter().any(|operation| matches!(operation.call, Call::Append(_)));
        // True if a read could confuse the two texts. `first` sorts before `second`, or equals it.
        let can_be_confused =
            |first: &str, second: &str| first == second || appends && second.starts_with(first);
        let mut group_start = 0;
        for index in 1..texts.len() {
            if can_be_confused(texts[group_start].text, texts[index].text) {
                texts[group_start].is_ambiguous = true;
                texts[index].is_ambiguous = true;
            } else {
                group_start = index;
            }
        }
        Some(Texts(texts))
    }

    /// Finds the write or append whose text is a prefix of `text`, and returns its `op` and the rest of
    /// `text`. Returns `Some(None)` if there is no such operation, and `None` if several operations could be
    /// meant.
    fn split_first<'t>(&self, text: &'t str) -> Option<Option<(u32, &'t str)>> {
        // This is the last written text that does not sort after `text`. If `text` begins with another
        // written text, then this one begins with that text too, and is ambiguous.
        let after = self.0.partition_point(|written| written.text <= text);
        let Some(written) = after.checked_sub(1).map(|position| &self.0[position]) else { return Some(None) };
        if written.is_ambiguous {
            return None;
        }
        Some(text.strip_prefix(written.text).map(|rest| (written.op, rest)))
    }
}
