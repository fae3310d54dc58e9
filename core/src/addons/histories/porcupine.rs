//! Writes a checked history as the data that Porcupine's page draws. Put it where Porcupine's
//! `visualization/index.html` has its data.
//!
//! Since version 1.0.2 that page expects ranks times 100 as `Start` and `End`, and the times as texts beside
//! them. It has a row for each number up to the highest client's, so clients are numbered by rank too.

use super::describe::ShortValue;
use crate::check::linearizable::{Checker, Operation, Part, Value, Verdict};
use alloc::collections::BTreeMap;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde::Serialize;

/// The distance of two neighbouring ranks in `Start` and `End`.
const RANK_STEP: u64 = 100;

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Drawing {
    partitions: Vec<Partition>,
    annotations: [(); 0],
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Partition {
    history: Vec<Bar>,
    partial_linearizations: Vec<Vec<Point>>,
    /// For each operation, the place of the longest partial linearization that contains it.
    largest: BTreeMap<String, usize>,
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Bar {
    client_id: u64,
    start: u64,
    original_start: String,
    end: u64,
    original_end: String,
    description: String,
    metadata: String,
}

#[derive(Serialize)]
#[serde(rename_all = "PascalCase")]
struct Point {
    index: usize,
    state_description: String,
}

/// Returns the JSON that Porcupine's page draws: the operations of `history`, and the orders that `checker`
/// has found for them.
pub fn write(history: &[Operation], checker: &Checker<'_>) -> String {
    let all_times = history
        .iter()
        .flat_map(|operation| [operation.called, operation.returned.as_ref().map_or(0, |&(at, _)| at)]);
    // If the end of an operation is unknown, its bar reaches past all others.
    let end = all_times.clone().max().unwrap_or_default().saturating_add(1);
    let ranks = [
        sorted_distinct(all_times.chain([end])),
        sorted_distinct(history.iter().map(|operation| operation.process)),
    ];
    let partitions =
        checker.parts().iter().map(|part| partition(history, checker, part, end, &ranks)).collect();
    serde_json::to_string(&Drawing { partitions, annotations: [] }).unwrap_or_default()
}

/// Sorts numbers and removes repetitions, so that a number's index is its rank.
fn sorted_distinct(numbers: impl Iterator<Item = u64>) -> Vec<u64> {
    let mut numbers: Vec<u64> = numbers.collect();
    numbers.sort_unstable();
    numbers.dedup();
    numbers
}

/// Builds the bars and the orders of one key. `end` is the time at which unanswered operations end; `times`
/// and `clients` are sorted lists in which ranks are looked up.
fn partition(
    history: &[Operation],
    checker: &Checker<'_>,
    part: &Part,
    end: u64,
    [times, clients]: &[Vec<u64>; 2],
) -> Partition {
    // The index of `number` in the sorted list `all`.
    let rank = |all: &[u64], number: u64| all.partition_point(|&other| other < number) as u64;
    // Builds the bar of the operation with this index in `history`.
    let bar = |&position: &u32| {
        let operation = &history[position as usize];
        // `returned_at` is `u64::MAX` for an operation without an answer.
        let (client_id, end) = (rank(clients, operation.process), operation.returned_at().min(end));
        Bar {
            client_id,
            start: RANK_STEP * rank(times, operation.called),
            original_start: operation.called.to_string(),
            end: RANK_STEP * rank(times, end),
            original_end: end.to_string(),
            metadata: if client_id == operation.process {
                String::new()
            } else {
                alloc::format!("process {}", operation.process)
            },
            description: operation.to_string(),
        }
    };
    // One order if the key's history is linearizable; otherwise the longest orders that explain the answers
    // before the failure.
    let mut orders: Vec<&[u32]> = match &part.verdict {
        Verdict::Yes(order) => Vec::from([&order[..]]),
        Verdict::No(failure) => failure.partial.iter().map(|order| &order[..]).collect(),
        Verdict::Undecided => Vec::new(),
    };
    orders.sort_by_key(|order| core::cmp::Reverse(order.len()));
    let mut largest = BTreeMap::new();
    // Converts an order to its linearization points. Also records in `largest` the first, and so longest,
    // order with each operation.
    let points = |(number, order): (usize, &&[u32])| -> Vec<Point> {
        // Builds the point of one operation. `contents` is what the object holds after it.
        let point = |(&position, contents): (&u32, Vec<Value>)| {
            // Porcupine counts operations within their partition, not within the whole history.
            let index = part.operations.partition_point(|&other| other < position);
            largest.entry(index.to_string()).or_insert(number);
            let contents: Vec<String> = contents.iter().map(|value| ShortValue(value).to_string()).collect();
            Point { index, state_description: contents.join(" ") }
        };
        // The contents of the object after each operation, from the first on.
        let mut states = Vec::new();
        checker.previews(order, 1, |contents| states.push(contents));
        order.iter().zip(states).map(point).collect()
    };
    Partition {
        history: part.operations.iter().map(bar).collect(),
        partial_linearizations: orders.iter().enumerate().map(points).collect(),
        largest,
    }
}
