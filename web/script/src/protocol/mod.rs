//! Runs protocols that users write: the interpreter of `splitbrain::protocols::scripted`.
//!
//! A new engine takes two milliseconds, and a search calls handlers millions of times. So each protocol keeps one engine. No state lives
//! in it: a field is made from its text when a handler first reads it, and is written as text again when the handler ends.
//!
//! `api.js` has the protocol API, and `call_context` the Rust functions behind it. `read` and `write` convert between
//! values and texts, and `error` between errors and sentences.

mod call_context;
mod engine;
mod error;
mod read;
mod write;

use std::cell::RefCell;

use splitbrain::protocols::scripted::interpreter::{Answer, Task};
use splitbrain::protocols::scripted::{Interpreter, ProtocolError};

use engine::Engine;

/// The number of protocols whose engines are kept.
const MAX_ENGINES: usize = 4;

/// The steps that a task may take in a new engine. They take some tens of milliseconds.
const STEPS: u64 = 1_000_000;

/// The steps that a task may take in an engine that was used before. Such an engine counts in large units, and begins a task in the middle
/// of one. With this margin, whatever passes here would also pass in a new engine.
const STEPS_WHEN_USED: u64 = 900_000;

/// The interpreter of protocols.
#[derive(Default)]
pub struct Protocols(RefCell<Vec<Engine>>);

impl Interpreter for Protocols {
    /// Does `task` for the protocol `code` on so many nodes, in the engine that is kept for it. Uses a new engine if there is none, if the
    /// task is `Load`, or if the kept one exceeds a limit or is left with a promise.
    fn run(&self, code: &str, nodes: u16, task: &Task) -> Result<Answer, ProtocolError> {
        let mut engines = self.0.borrow_mut();
        if let Some(index) = engines.iter().position(|engine| engine.runs(code, nodes)) {
            if *task != Task::Load {
                let answer = engines[index].run(task, STEPS_WHEN_USED);
                if !engines[index].is_spent() {
                    return answer;
                }
            }
            engines.remove(index);
        }
        // Only a new engine decides that a limit is exceeded, so that the verdict does not depend on what ran before.
        let engine = Engine::load(code, nodes, STEPS)?;
        let answer = engine.run(task, STEPS);
        if !engine.is_spent() {
            engines.truncate(MAX_ENGINES - 1);
            engines.insert(0, engine);
        }
        answer
    }
}
