//! Explains why a drawing is not linearizable.
//!
//! Dropping a read or stretching a bar can only allow more orders. So both are done wherever the verdict stays
//! “no”, and the reads and ends of bars that remain are the cause.

use super::question::Question;
use crate::base::join_with_and;
use crate::check::linearizable::{Call, Operation, Reply};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A check that needs more steps keeps its constraint. The explanation is then longer, but still true.
const STEPS_PER_CHECK: u64 = 3000;

/// A time after the end of every bar.
const AFTER_ALL_BARS: u64 = u32::MAX as u64;

/// The reason why a drawing is not linearizable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct Conflict {
    /// The bars that the text names.
    pub bars: Vec<u32>,
    /// One or two sentences.
    pub text: String,
}

pub(super) fn find(question: &Question<'_>) -> Conflict {
    let history = relaxed(question);
    let drawing = question.drawing;

    let mut bars: Vec<u32> =
        (0..).zip(&history).filter(|(_, one)| observes(one)).map(|(bar, _)| bar).collect();
    let results = join_with_and(&drawing.names_of(&bars));

    let mut ordered: Vec<u32> = Vec::new();
    let mut facts: Vec<String> = Vec::new();
    for (ended, begun) in precedences(&history) {
        let begin = if begun.len() == 1 { "begins" } else { "begin" };
        let have = if ended.len() == 1 { "has" } else { "have" };
        let later = join_with_and(&drawing.names_of(&begun));
        let earlier = join_with_and(&drawing.names_of(&ended));
        facts.push(format!("{later} {begin} after {earlier} {have} ended"));
        ordered.extend(ended.iter().chain(&begun));
    }

    let text = if facts.is_empty() {
        format!("No order of the operations explains {results}, wherever the bars begin and end.")
    } else {
        format!("{}. No order that respects this explains {results}.", facts.join(", and then "))
    };
    bars.extend(ordered);
    bars.sort_unstable();
    bars.dedup();
    Conflict { bars, text }
}

/// Returns the history with only the constraints that the verdict needs.
fn relaxed(question: &Question<'_>) -> Vec<Operation> {
    let mut history = question.operations.clone();
    for (process, operation) in (0..).zip(&mut history) {
        operation.process = process;
    }

    let relaxations: [fn(&mut Operation); 3] = [
        |operation| {
            if observes(operation) {
                operation.returned = None;
            }
        },
        |operation| operation.called = 0,
        |operation| operation.returned.iter_mut().for_each(|(time, _)| *time = AFTER_ALL_BARS),
    ];
    for relax in relaxations {
        for index in (0..history.len()).rev() {
            let before = history[index].clone();
            relax(&mut history[index]);
            if question.check(&history, STEPS_PER_CHECK).is_linearizable() != Some(false) {
                history[index] = before;
            }
        }
    }

    // If only the unknown results fail, as of a dequeue that must take something, their ends count too.
    if question.check(&history, STEPS_PER_CHECK).is_linearizable() != Some(false) {
        for &bar in &question.unknown {
            let end = question.drawing.bars[bar as usize].end;
            history[bar as usize].returned = end.map(|end| (end.into(), Reply::Done));
        }
    }
    history
}

/// Returns true if the operation's answer depends on what the object holds.
fn observes(operation: &Operation) -> bool {
    let depends = matches!(
        operation.call,
        Call::Read | Call::Dequeue | Call::Pop | Call::CompareAndSet(..) | Call::Put(..)
    );
    depends && operation.returned.is_some()
}

/// Returns, from left to right, each group of bars that end with the group of bars that begin next.
fn precedences(history: &[Operation]) -> Vec<(Vec<u32>, Vec<u32>)> {
    let mut events = Vec::new();
    for (bar, operation) in (0..).zip(history) {
        events.push((operation.called, false, bar));
        events.push((operation.returned_at(), true, bar));
    }
    events.sort_unstable();

    let groups: Vec<Vec<u32>> = events
        .chunk_by(|(_, is_end, _), (_, next_is_end, _)| is_end == next_is_end)
        .map(|group| group.iter().map(|&(.., bar)| bar).collect())
        .collect();
    // The first group has the bars that begin before any has ended.
    groups[1..].chunks_exact(2).map(|pair| (pair[0].clone(), pair[1].clone())).collect()
}
