//! Why a call of a simulation has no result.

use crate::base::time::Time;
use crate::protocols::mapreduce::{JobFailure, JobId};
use crate::scenario::PlayError;
use alloc::string::String;
use core::fmt;

/// Why a call of a [`Simulation`](super::Simulation) has no result. The run can go on, unless a
/// replay differs.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub enum Error {
    /// The configuration is invalid, or a node or a moment does not exist.
    InvalidArgument(String),
    /// The call is not possible in this run, or at this moment.
    Refused(String),
    /// A wait has reached its timeout.
    #[non_exhaustive]
    Timeout {
        /// The time at which the run now stands.
        at: Time,
        /// What did not come.
        waiting_for: String,
        /// A sentence about the state of the cluster.
        headline: String,
    },
    /// A line of a story could not be played.
    Line(PlayError),
    /// A task of the job has failed too often.
    JobFailed(JobFailure),
    /// The job was lost with its coordinator, or its output is no longer in the storage.
    JobLost(JobId),
    /// A replay has taken other steps than the run, because a job's function is not deterministic.
    ReplayDiffers,
}

impl fmt::Display for Error {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            Error::InvalidArgument(why) | Error::Refused(why) => f.write_str(why),
            Error::Timeout { at, waiting_for, headline } => write!(
                f,
                "timed out at {at} while waiting for {waiting_for}: repair the faults, or call `set_timeout`. {headline}"
            ),
            Error::Line(error) => write!(f, "{error}"),
            Error::JobFailed(JobFailure { task, failure }) => write!(f, "{task} failed: {failure}"),
            Error::JobLost(job) => {
                write!(f, "{job} was lost with its coordinator or its files: submit it again")
            }
            Error::ReplayDiffers => {
                f.write_str("the replay differs from the run: make map and reduce deterministic")
            }
        }
    }
}

impl core::error::Error for Error {}
