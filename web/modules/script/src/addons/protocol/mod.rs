//! Runs protocols that users write: the interpreter of `splitbrain::addons::workshop::scripted`.
//!
//! A new engine takes two milliseconds, and a search calls handlers millions of times. So each protocol keeps
//! one engine. No state lives in it: a field is made from its text when a handler first reads it, and is
//! written as text again when the handler ends.
//!
//! `api.js` and `additions.js` have the protocol API, and `call_context` the Rust functions behind it. `read`
//! and `write` convert between values and texts, `cache` saves them most of the work for long fields, and
//! `error` turns errors into sentences.

mod cache;
mod call_context;
mod engine;
mod error;
mod read;
mod register;
mod source;
mod ticks;
mod write;

use std::cell::RefCell;

use splitbrain::addons::workshop::scripted::interpreter::{Answer, Task};
use splitbrain::addons::workshop::scripted::{Interpreter, ProtocolError};

use engine::Engine;

/// The number of protocols whose engines are kept.
const MAX_ENGINES: usize = 4;

/// The steps that a task may take in a new engine. They take some tens of milliseconds.
const STEPS: u64 = 1_000_000;

/// The steps that a task may take in an engine that was used before. Such an engine counts in large units,
/// and begins a task in the middle of one. With this margin, whatever passes here would also pass in a new
/// engine.
const STEPS_WHEN_USED: u64 = 900_000;

/// The interpreter of protocols.
#[derive(Default)]
pub struct Protocols(RefCell<Vec<Engine>>);

impl Interpreter for Protocols {
    fn run(&self, code: &str, nodes: u16, task: &Task) -> Result<Answer, ProtocolError> {
        match task {
            Task::Size => return Ok(Answer::Size(Engine::declared_nodes(code, nodes, STEPS))),
            Task::Load => self.0.borrow_mut().retain(|engine| !engine.runs(code, nodes)),
            _ => {}
        }
        self.with_engine(code, nodes, |engine, steps| engine.run(task, steps))
    }
}

impl Protocols {
    /// Calls `work` with the engine that is kept for a protocol, and with its limit of steps. Uses a new
    /// engine if there is none, or if the kept one exceeds a limit or is left with a promise.
    fn with_engine<T>(
        &self,
        code: &str,
        nodes: u16,
        work: impl Fn(&Engine, u64) -> Result<T, ProtocolError>,
    ) -> Result<T, ProtocolError> {
        let mut engines = self.0.borrow_mut();
        if let Some(index) = engines.iter().position(|engine| engine.runs(code, nodes)) {
            let answer = work(&engines[index], STEPS_WHEN_USED);
            if !engines[index].is_spent() {
                return answer;
            }
            engines.remove(index);
        }
        // Only a new engine decides that a limit is exceeded, so that the verdict does not depend on what ran
        // before.
        let engine = Engine::load(code, nodes, STEPS)?;
        let answer = work(&engine, STEPS);
        if !engine.is_spent() {
            engines.truncate(MAX_ENGINES - 1);
            engines.insert(0, engine);
        }
        answer
    }
}

/// In WebAssembly `==` compares texts byte by byte, which would take a twentieth of a call.
fn is_same_text(one: &str, other: &str) -> bool {
    let ((words, rest), (other_words, other_rest)) =
        (one.as_bytes().as_chunks(), other.as_bytes().as_chunks());
    one.len() == other.len()
        && (std::ptr::eq(one, other)
            || rest == other_rest
                && words
                    .iter()
                    .zip(other_words)
                    .all(|(&a, &b)| u64::from_ne_bytes(a) == u64::from_ne_bytes(b)))
}
