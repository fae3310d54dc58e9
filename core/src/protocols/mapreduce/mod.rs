//! MapReduce as the paper describes it (Dean and Ghemawat, 2004) and as MIT's first lab builds it. Processes communicate
//! only by messages over an unreliable network.
//!
//! A [`job`] is a program, some inputs and a number of reduce tasks. Its [`program`] has two functions: *map* turns an input
//! into pairs of a key and a value, and *reduce* turns all values of one key into a line of output. The rest of MapReduce runs
//! these two functions on machines that crash, over a network that loses messages, and produces the same output as if nothing
//! had failed.
//!
//! There are three kinds of node. The [`coordinator`] (the paper's master) loads the inputs, hands out map tasks and then
//! reduce tasks to workers that ask for them, and gives a task to another worker after ten seconds. A [`worker`] asks for a
//! task, reads, computes, writes, renames, reports, and asks again. The [`store`] is the shared file system. It is a node like
//! the others: its disk can be slow, and it can crash.
//!
//! Lost and repeated [`message`]s do no harm. Requests are numbered and sent again until they are answered, a repeated request
//! to the store changes nothing, and a report names the attempt that it is about.
//!
//! Crashed and slow workers do no harm either. An attempt works on private files, which become the task's output all at once,
//! by renaming (§3.3). So any number of attempts at a task leave the output of exactly one attempt. The two functions are
//! deterministic, so it does not matter which attempt that is.
//!
//! Each of the [`rules`] can be switched off to show what goes wrong without it. The [`view`]s show the state of each node,
//! and a [`note`] explains a decision that leaves no other trace. [`config`] is the configuration of all nodes.
//!
//! The paper's refinements are here as well: backup tasks (§3.6), partitioning by the program (§4.1), combiners (§4.3),
//! skipping of bad records (§4.6) and [`counters`] (§4.9). Map output is kept in the store, as in the lab, or on the worker's
//! own disk, as in the paper; if it is lost, the map runs again. A single coordinator loses its job when it crashes. Several
//! coordinators can instead form a replicated group with one of them in charge; they store the state of the job outside
//! themselves, as [`replicated_state`] describes. A [`script`] is a program that the user writes; an [`Engine`] runs it. A [`Module`]
//! adds side files, [`keys`] that are arrays, and several steps, which run as a [`chain`] of jobs.
//!
//! By default tasks are scheduled as in the lab. With `Config::paper` the coordinator pings its workers instead of timing tasks out
//! (§3.3), maps run near the replicas of their splits (§3.4), and reduce tasks fetch while maps still run (§5.3).

pub mod job;
pub mod coordinator;
pub mod worker;
pub mod store;
pub mod message;
mod calls;
mod compute;
mod groups;
mod intermediate;
#[cfg(splitbrain_unstable)]
pub mod locality;
pub mod counters;
pub mod rules;
pub mod note;
pub mod view;
pub mod config;
#[cfg_attr(not(splitbrain_unstable), path = "newer_nop.rs")]
mod newer;
mod programs;

pub use coordinator::standby::replicated_state;
pub use programs::{chain, inspect, interpreter_cache, keys, local, program, script, user_program};

pub use crate::base::bytes::{Bytes, Hash};
pub use crate::compat::protocols::mapreduce::*;
pub use config::{Config, Disks, Nothing, Output, Refused, Request, Timer};
pub use coordinator::{Coordinator, Journal, JournalFile};
pub use counters::Counters;
pub use interpreter_cache::Engine;
pub(crate) use interpreter_cache::Packed;
pub use job::{File, FileName, Input, Job, JobError, JobId, Phase, Recipe, Records, Spec, TaskId};
pub use message::{
    Answer, Assignment, AttemptOutcome, Call, FileOutcome, FileRequest, Message, Move, Source,
};
pub use note::Note;
pub use program::Program;
pub use replicated_state::{KvReply, KvRequest};
pub use rules::{Rule, Rules};
pub use store::{Chunk, Store};
pub use user_program::Module;
pub use view::{
    Activity, CoordinatorRole, CoordinatorView, JobFailure, JobView, Run, Stage, StoreView, StoredFile, Task,
    TaskState, WorkerView,
};
pub use worker::{Worker, WorkerContent, WorkerFile};

#[cfg(test)]
pub(crate) mod tests;
