//! Runs *map* and *reduce* functions that users write in JavaScript. The interpreter is QuickJS, natively and
//! in WebAssembly. It also runs their models for the linearizability checker; see [`Model`]. And it runs
//! their protocols; see [`Protocols`].
//!
//! A program depends only on its input: it has no clock, no random numbers and no network, and everything it
//! uses is limited. So a call always has the same answer, and MapReduce needs that to repeat tasks (§3.3).
//! The modules are in reading order: the limits, the counting of what a program uses, the environment of a
//! program, and the calls.
//!
//! Three kinds of work are not charged exactly:
//! - Operators and built-in iteration (`a + b`, `a === b`, `[...a]`, `{...o}`, `new Set(a)`, arithmetic on
//!   BigInts with a million bits) cost one step each, regardless of the size of the data.
//! - Each use of a regular expression has a fixed cost, and up to 10,000 of its steps are free beyond that.
//! - If a program makes a list longer while a built-in function is working on it, the charge is for the old
//!   length.
//!
//! So a program may run much longer than its steps suggest. A caller that needs a strict time limit must be
//! able to stop the thread, as a page can terminate a worker.
//!
//! The error of a handler or of a MapReduce task is an effect of its node, so its message is part of the
//! run's fingerprint. Rewording such a message makes saved runs replay differently. Errors of loading a
//! protocol, of properties and of models can be reworded.

mod limits;
mod meter;
mod memory;
mod math;
mod output;
mod unsupported;
mod failure;
mod direct;
mod trace;
mod sandbox;
mod built_ins;
mod shortcuts;
mod console;
mod program;
mod module;
mod calls;
mod request;
mod addons;
#[cfg(target_arch = "wasm32")]
mod web;

use splitbrain::protocols::mapreduce::script::{Answer, Call, Failure, Interpreter};
use splitbrain::protocols::mapreduce::user_program::{Details, Module};

pub use addons::model::Model;
pub use addons::protocol::Protocols;
pub use calls::run_with_console;
pub use request::answer;
#[cfg(target_arch = "wasm32")]
pub use web::{Model as WebModel, run, run_protocol};

/// The interpreter. It creates a new QuickJS runtime for each call.
#[derive(Clone, Copy, Debug, Default)]
pub struct QuickJs;

impl Interpreter for QuickJs {
    /// Loads the MapReduce program `code` into a new engine, and makes one call of it, such as to map a list
    /// of records.
    fn run(&self, code: &str, call: &Call<'_>) -> Result<Answer, Failure> {
        run_with_console(code, call).0
    }

    fn run_module(&self, module: &Module, call: &Call<'_>) -> Result<(Answer, Details), Failure> {
        let outcome = calls::run_quickly(&module.code.text(), Some(module), call, calls::Errors::Plain);
        Ok((outcome.answer?, outcome.details))
    }
}
