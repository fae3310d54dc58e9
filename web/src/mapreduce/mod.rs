//! MapReduce for the page: the state of a job, the methods that submit and inspect one, and users' programs.

pub mod job;
pub mod job_methods;
pub mod reader;
pub(crate) mod interpreter;
mod pairs;
