//! The program of a story whose nodes run a protocol: which lines of the story it comes from, and how it is
//! written into a story.

use crate::addons::workshop::scripted::{Protocol, ProtocolError};
use crate::cluster::examples::{self, EXAMPLES, Example};
use crate::scenario::ScenarioError;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A program that differs from an example in more bytes than this is written whole.
const MAX_CHANGE_BYTES: usize = 400;

/// The protocol that the head of a story describes. Reading it runs no code.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Source {
    /// The protocol, after all changes.
    pub protocol: Protocol,
    /// The example protocol that the head names, also if it is changed.
    pub example: Option<&'static Example>,
    /// The line of the story that names or begins the program.
    pub(in crate::scenario) line: u32,
    /// For each line of the program, the line of the story that it comes from.
    pub(in crate::scenario) origins: Vec<u32>,
    /// True if a line `nodes` gives the number of nodes. Otherwise `cluster(…)` may replace it, once the
    /// program may run.
    pub(in crate::scenario) has_nodes_line: bool,
}

impl Source {
    /// The number of nodes that run a program other than an example, if nothing says how many.
    pub const DEFAULT_NODES: u16 = 3;

    /// Reads the protocol of a story; none if the story has none.
    ///
    /// `given` is a protocol from outside the story. A head without a program, or with `protocol given`,
    /// takes it and may change it. If the head has a program, `given` takes the place of that program and of
    /// its changes. A line `nodes` always counts.
    pub fn read(text: &str, given: Option<&Protocol>) -> Result<Option<Source>, ScenarioError> {
        crate::scenario::parse::source(text, given)
    }

    /// Returns true if the program is an unchanged example. Any other program needs the reader's consent
    /// before it runs.
    pub fn is_ours(&self) -> bool {
        examples::with_code(&self.protocol.script.code).is_some()
    }

    /// Converts an error in the program into an error at the story's line from which the faulty code came. An
    /// error without a line is reported at the line that names the program.
    pub(crate) fn blame(&self, ProtocolError { line, message, .. }: &ProtocolError) -> ScenarioError {
        let Some(line) = line else { return ScenarioError { line: self.line, why: message.clone() } };
        let origin = line.checked_sub(1).and_then(|index| self.origins.get(index as usize));
        let why = format!("in line {line} of the program: {message}");
        ScenarioError { line: origin.copied().unwrap_or(self.line), why }
    }
}

/// Returns the lines of a head that describe this protocol. A program that is near to an example is written
/// as a change.
pub(in crate::scenario) fn head(Protocol { nodes, script, quiet }: &Protocol) -> Vec<String> {
    let code = &*script.code;
    // Writes the program as a change to this example; none if no short change gives it.
    let as_change = |example: &Example| {
        let (from, to) = short_change(example.code, code)?;
        let (from, to) = (quoted(from)?, quoted(to)?);
        Some(format!("protocol {}\nchange {from} to {to}", example.name))
    };
    let program = match examples::with_code(code) {
        Some(example) => format!("protocol {}", example.name),
        None => EXAMPLES.iter().find_map(as_change).unwrap_or_else(|| program_block(code)),
    };
    // A client that is not `quiet` also makes the requests that the program plans with `client(…)`.
    let planned = (!quiet).then(|| "planned-requests on".into());
    [program, format!("nodes {nodes}")].into_iter().chain(planned).collect()
}

/// Returns the short change that turns `old` into `new`: whole lines that occur once in `old`, and what
/// replaces them. Returns none if there is no such change within `MAX_CHANGE_BYTES` bytes.
fn short_change<'a>(old: &'a str, new: &'a str) -> Option<(&'a str, &'a str)> {
    let line_start = |offset: usize| {
        old.as_bytes()[..offset].iter().rposition(|&byte| byte == b'\n').map_or(0, |end| end + 1)
    };
    let common_prefix_len = old.bytes().zip(new.bytes()).take_while(|(a, b)| a == b).count();
    let bytes_from_end =
        old.bytes().skip(common_prefix_len).rev().zip(new.bytes().skip(common_prefix_len).rev());
    let common_suffix = &old.as_bytes()[old.len() - bytes_from_end.take_while(|(a, b)| a == b).count()..];
    // The change extends to the end of the last line that differs.
    let unchanged_tail_len = common_suffix.iter().skip_while(|&&byte| byte != b'\n').count();
    let mut start = line_start(common_prefix_len);
    // Add earlier lines until the replaced text occurs only once.
    loop {
        let (from, to) =
            (&old[start..old.len() - unchanged_tail_len], &new[start..new.len() - unchanged_tail_len]);
        if from.len() + to.len() > MAX_CHANGE_BYTES {
            return None;
        }
        if occurrences(old, from).eq([start]) {
            return Some((from, to));
        }
        start = line_start(start.checked_sub(1)?);
    }
}

/// Returns every byte offset at which `part` begins in `code`, also of occurrences that overlap.
pub(in crate::scenario) fn occurrences<'a>(code: &'a str, part: &'a str) -> impl Iterator<Item = usize> + 'a {
    code.char_indices().map(|(offset, _)| offset).filter(move |&offset| code[offset..].starts_with(part))
}

/// Writes a text for a `change` line: between single quotes if that saves backslashes, or else as in JSON.
/// None if JSON cannot encode the text.
fn quoted(text: &str) -> Option<String> {
    match text.contains('"') && !text.contains(|letter: char| letter == '\'' || letter.is_control()) {
        true => Some(format!("'{text}'")),
        false => serde_json::to_string(text).ok(),
    }
}

/// Writes a program between two marks that differ from all its lines.
fn program_block(code: &str) -> String {
    let mut mark = String::from("---");
    while code.lines().any(|line| line.trim() == mark) {
        mark.push('-');
    }
    format!("program {mark}\n{code}\n{mark}")
}
