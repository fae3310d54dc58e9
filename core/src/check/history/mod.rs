//! Reading and writing of history files, which record what the clients of any system saw.
//!
//! Two formats are read: Jepsen's, in EDN or as its log ([`jepsen`]), and this project's own, a line of JSON for each operation
//! ([`lines`]). Both are written as well, and a judged history can be written as the data that Porcupine's page draws
//! ([`porcupine`]). The pages that the course's tests write with Porcupine are read too ([`record`]).

pub mod jepsen;
pub mod lines;
pub mod porcupine;
pub mod record;
mod report;
mod told;
mod clock;
mod events;
mod describe;
mod place;
#[cfg(test)]
mod tests;
#[cfg(test)]
mod record_tests;

pub use place::Malformed;
pub use report::File;

use crate::check::linearizable::{Model, Operation};
use alloc::vec::Vec;

/// The size limit of a file, in bytes.
pub const LONGEST: usize = 64 << 20;

/// The limit for the number of operations in a file.
pub const MOST: usize = 1_000_000;

/// The operations in a file.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct History {
    /// The operations in the order of their calls.
    pub operations: Vec<Operation>,
    /// For each operation, the line (from 1) with its answer, or with its call if there is no answer.
    pub lines: Vec<u32>,
}

/// Reads a history of an object of this kind. The format is recognised by the beginning of the text.
///
/// # Errors
/// The place where the text is not a valid history, and what is expected there.
pub fn read(text: &str, model: Model) -> Result<History, Malformed> {
    if text.len() > LONGEST {
        return Err(Malformed::at(text, 0, "a file of at most 64 MiB", "one that is longer"));
    }
    let first = text.trim_start_matches(['[', ' ', '\t', '\r', '\n', '\u{feff}']);
    let is_json = first.strip_prefix('{').is_some_and(|inside| inside.trim_start().starts_with(['"', '}']));
    if is_json { lines::read(text, model) } else { jepsen::read(text, model) }
}

/// Returns the model with this name, as users type it.
pub fn model_named(name: &str) -> Option<Model> {
    match name {
        "register" => Some(Model::Register),
        "kv" => Some(Model::KeyValue),
        "queue" => Some(Model::Queue),
        "versions" => Some(Model::Versions),
        _ => None,
    }
}
