//! A job whose map and reduce are Rust functions.

use super::interpreter_cache::{Engine, Functions, Packed};
use super::program::Program;
use super::script::{Answer, Call};
use crate::base::bytes::Bytes;
use crate::protocols::mapreduce::job::{Input, Job};
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use core::fmt;

/// A job whose map and reduce are Rust functions or closures. A [`Simulation`](crate::simulation::Simulation)
/// runs it.
///
/// The functions must be deterministic. They are called again for each attempt at a task, for the sequential
/// run and in a replay. A panic in them is not caught.
///
/// Functions cannot be stored. So a run with such a job cannot be saved or written as a story, and
/// replicated coordinators cannot run the job.
#[derive(Clone)]
pub struct RustJob {
    functions: Functions,
    reduce_tasks: u32,
    inputs: Vec<Input>,
}

impl RustJob {
    /// Creates a job with one map task for each input. As in MIT's lab, `map` gets the name and the text of
    /// an input, and returns pairs of a key and a value. `reduce` gets a key with all its values, and returns
    /// what follows the key in its line of output.
    pub fn new(
        map: impl Fn(&str, &str) -> Vec<(String, String)> + 'static,
        reduce: impl Fn(&str, &[&str]) -> String + 'static,
        reduce_tasks: u32,
        inputs: impl IntoIterator<Item = Input>,
    ) -> RustJob {
        let functions: Functions = Rc::new(move |call| {
            let mut answer = Answer::default();
            match call {
                Call::Map { records, .. } => {
                    answer.pairs = records.iter().flat_map(|(name, text)| map(name, text)).collect();
                    // A map that collects its keys in a hash table returns them in a random order. That
                    // cannot change the output, so it must not change the steps either.
                    answer.pairs.sort_by(|(one, _), (other, _)| one.cmp(other));
                }
                Call::Reduce { groups, .. } => {
                    answer.texts = groups.iter().map(|(key, values)| reduce(key, values)).collect();
                }
                // The default answer to `Check` says that there is no `partition` and no `combine`.
                Call::Check | Call::Partition { .. } | Call::Combine { .. } => {}
            }
            Rc::new(Packed::new(answer, None))
        });
        RustJob { functions, reduce_tasks, inputs: inputs.into_iter().collect() }
    }

    /// Gives the functions to `engine`, and returns the job for the coordinator. Each job in a run needs its
    /// own `number`, because sequential runs are cached by the job's hash.
    ///
    /// The result must never leave the crate. Every `Job` has a `Program`, and none describes functions, so
    /// its program is a placeholder. That is never run, and does not identify the job.
    pub(crate) fn attach_to(self, engine: &Engine, number: u32) -> Job {
        let placeholder = Program::Script { code: Bytes::default() };
        let job = Job::new(placeholder, self.reduce_tasks, self.inputs).numbered(number);
        engine.attach(job.recipe(), &self.functions);
        job
    }
}

impl fmt::Debug for RustJob {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "Rust functions over {} inputs into {}", self.inputs.len(), self.reduce_tasks)
    }
}
