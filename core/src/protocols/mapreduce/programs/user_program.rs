//! A user's program with the paper's whole programming model (§2), as `docs/mapreduce-programs.md` describes
//! it.
//!
//! A `Program::Script` keeps the narrower rules of release 1.0, because a saved run replays the errors that
//! they raise.

use super::chain::Link;
use crate::base::bytes::Bytes;
use crate::protocols::mapreduce::counters::Counters;
use alloc::collections::BTreeMap;
use alloc::string::String;
use alloc::vec::Vec;
use serde::{Deserialize, Serialize};

/// True if jobs can run modules. That needs the feature `modules` and the switch for newer settings.
pub const IS_BUILT: bool = super::module_variant::EXISTS;

/// A user's program, with everything that it can read besides its records.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
#[non_exhaustive]
pub struct Module {
    /// The source code.
    pub code: Bytes,
    /// The side files, by name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub files: BTreeMap<String, Bytes>,
    /// The parameters, by name.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub params: BTreeMap<String, String>,
    /// How far the chain has come; none in the job that a user submits.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub position: Option<Position>,
    /// The first job of the chain; none in that job itself.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub(in crate::protocols::mapreduce) link: Option<Link>,
}

/// One round of one step, with the results of the job before it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Position {
    /// The index of the step, from 0.
    pub step: u32,
    /// The index of the round, from 0.
    pub round: u32,
    /// True if the maps read the chain's first input, and not the previous job's output.
    pub reads_original: bool,
    /// The previous job's output, if `reads_original` is true.
    pub output: Bytes,
    /// What the program counted in the previous job.
    pub counters: Counters,
    /// True if this round is done, and `counters` are its own. A check then answers with the next position.
    pub is_done: bool,
}

/// What an interpreter reports about a call of a module, besides its answer.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default)]
#[non_exhaustive]
pub struct Details {
    /// The program's steps, in the answer to a check.
    pub steps: Vec<Step>,
    /// The round that runs next, in the answer to a check after a round; none at the end of the chain.
    pub next: Option<Position>,
    /// The number of pairs that each record of a map, or each group of a reduce, has emitted.
    pub emitted: Vec<u32>,
    /// Sentences about code that has no effect, or not the one that its author probably expects.
    pub notes: Vec<String>,
}

/// A step of a program.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Step {
    /// The author's name for the step, or one such as `step 2`.
    pub name: String,
    /// The number of the step's rounds; none if a counter decides that.
    pub rounds: Option<u32>,
}

impl Module {
    /// Creates a module without side files and parameters.
    pub fn new(code: Bytes) -> Module {
        Module { code, ..Module::default() }
    }
}
