//! The record of a test for the page: its operations with their times, and what the tester and the student
//! wrote into it.

use crate::addons::histories::HistoryOperation;
use serde::Serialize;
use splitbrain::addons::histories::record::{Note, Record, Times};
use splitbrain::check::linearizable::{Model, Operation};
use splitbrain_web::raft::server::abbreviate;
use tsify::Tsify;

/// What the record of a test has besides its operations.
#[derive(Serialize, Tsify)]
pub(crate) struct TestRecord<'a> {
    /// The test's function in the course's code, such as `TestReElection3A`; null if the record does not name
    /// it.
    test: Option<&'a str>,
    /// The numbers of the clients. The process of an operation is a place in this list.
    clients: Vec<f64>,
    /// In the order of their beginnings.
    #[tsify(type = "TestNote[]")]
    notes: Vec<Note>,
    /// `exact`: microseconds since the earliest moment. `estimated`: the same, but those of notes are
    /// estimated from the operations before and after them. `order`: they only give the order.
    times: Times,
    #[tsify(type = "HistoryModel")]
    model: &'static str,
}

/// Returns the divisor that converts a record's times to the page's microseconds; 1 if the times only give an
/// order.
fn time_divisor(record: &Record) -> u64 {
    // A record's real times are in nanoseconds.
    if record.times == Times::Order { 1 } else { 1_000 }
}

pub(crate) fn drawn_record(record: &Record, model: Model) -> TestRecord<'_> {
    let time_divisor = time_divisor(record);
    // Converts a note's times to the page's unit, and shortens the name of its row.
    let note = |note: &Note| Note {
        tag: abbreviate(&note.tag),
        from: note.from / time_divisor,
        to: note.to / time_divisor,
        ..note.clone()
    };
    TestRecord {
        test: record.test.as_deref(),
        clients: record.clients.iter().map(|&client| client as f64).collect(),
        notes: record.notes.iter().map(note).collect(),
        times: record.times,
        model: if model == Model::Versions { "versions" } else { "kv" },
    }
}

/// Converts a record's operations for the page. `understood` has their parsed forms, in the same order. An
/// operation without a parsed form shows the test's own description.
pub(crate) fn operations(record: &Record, understood: &[Operation]) -> Vec<HistoryOperation> {
    let time_divisor = time_divisor(record);
    // Converts the operation at the index `place` for the page.
    let for_page = |(place, bar): (usize, &splitbrain::addons::histories::record::Bar)| {
        let operation = understood.get(place);
        HistoryOperation {
            process: bar.client as f64,
            key: operation.and_then(|operation| operation.key.as_ref()).map(|key| abbreviate(key.as_str())),
            text: abbreviate(&operation.map_or_else(|| bar.description.clone(), ToString::to_string)),
            reads: operation.is_some_and(|operation| operation.call.is_read()),
            called: (bar.called / time_divisor) as f64,
            returned: Some((bar.returned / time_divisor) as f64),
            line: None,
            origin: None,
        }
    };
    record.bars.iter().enumerate().map(for_page).collect()
}
