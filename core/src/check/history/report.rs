//! A file of any known form, and its verdict as a text for a terminal.

use super::{History, record};
use crate::check::linearizable::{Failure, Judge, Model, Part};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

/// A history that was read from a file, with all that is needed to judge it and to tell the verdict.
#[non_exhaustive]
pub struct File {
    /// What it is a history of.
    pub model: Model,
    /// Its operations.
    pub history: History,
    /// The numbers that the record of a test has for its clients.
    clients: Vec<i64>,
}

impl File {
    /// Reads a history. The record of a test tells its model itself.
    ///
    /// # Errors
    /// Why there is no history to judge.
    pub fn read(bytes: &[u8], model: Model) -> Result<File, String> {
        let text = str::from_utf8(bytes)
            .map_err(|why| format!("byte {} is not UTF-8: histories are text", why.valid_up_to() + 1))?;
        if !record::is_one(text) {
            let history = super::read(text, model).map_err(|why| why.to_string())?;
            return Ok(File { model, history, clients: Vec::new() });
        }
        let record = record::read(text).map_err(|why| why.to_string())?;
        let (model, operations) = record.history.map_err(|unclear| unclear.to_string())?;
        if operations.is_empty() {
            return Err(
                "this record of a test has no operations of clients, so there is nothing to judge".into()
            );
        }
        Ok(File { model, history: History { operations, lines: Vec::new() }, clients: record.clients })
    }

    /// Returns the verdict of a judge of this history, as lines of text.
    pub fn report(&self, judge: &Judge<'_>) -> String {
        let (operations, keys, steps) = (self.history.operations.len(), judge.parts().len(), judge.steps());
        let size = format!("operations: {operations}, keys: {keys}, steps: {steps}");
        match (judge.is_linearizable(), judge.failed()) {
            (_, Some((part, failure))) => {
                format!("not linearizable ({size})\n{}", self.explain(part, failure))
            }
            (Some(_), None) => format!("linearizable ({size})\n"),
            (None, None) => format!("undecided ({size}): give more with --steps\n"),
        }
    }

    /// Names the operation that no order can explain, and the end of the longest order that was found before it.
    fn explain(&self, part: &Part, failure: &Failure) -> String {
        let mut text = format!("nothing explains {}\n", self.operation(failure.blamed));
        for &place in failure.unplaced.iter().filter(|&&place| place != failure.blamed) {
            text += &format!("  nor, with it, {}\n", self.operation(place));
        }
        let longest = failure.partial.first().map_or(&[][..], |order| order);
        let (explained, of) = (longest.len(), part.operations.len());
        text += &format!("explained before it: {explained} of {of} operations, the last of them\n");
        for &place in longest.iter().skip(explained.saturating_sub(5)) {
            text += &format!("  {}\n", self.operation(place));
        }
        text
    }

    fn operation(&self, place: u32) -> String {
        let operation = &self.history.operations[place as usize];
        // The record of a test has all operations on one line.
        let line =
            self.history.lines.get(place as usize).map(|line| format!("line {line}: ")).unwrap_or_default();
        match self.clients.get(operation.process as usize) {
            Some(client) => format!("{line}client {client}: {operation}"),
            None => format!("{line}process {}: {operation}", operation.process),
        }
    }
}
