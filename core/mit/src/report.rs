//! The result of one test: a verdict, and the figures that MIT's tester prints.

use super::cause::Cause;
use super::history::Operation;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;
use splitbrain::base::time::{Span, Time};
use splitbrain::check::Violation;
use splitbrain::cluster::Monitor;
use splitbrain::sim::timeline::SavedRun;

/// The figures that MIT's tester prints after a test has passed.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Figures {
    /// The duration in microseconds: virtual time here, real time in the handout.
    pub took: Span,
    /// The number of requests that were sent, including lost ones. Replies are not counted.
    pub rpcs: u64,
    /// The size of these requests and of the replies that arrived. The handout's numbers are for MIT's
    /// encoding, the others for this project's. `None` in the handout of lab 3 and in lab 1, whose testers do
    /// not print it.
    pub bytes: Option<u64>,
    /// The number of committed commands; in lab 3 of client operations that returned, in lab 1 of completed
    /// tasks.
    pub commits: u64,
}

impl Figures {
    /// Returns the difference to earlier figures.
    pub(super) fn since(&self, earlier: &Figures) -> Figures {
        let bytes = self.bytes.map(|bytes| bytes - earlier.bytes.unwrap_or_default());
        Figures {
            took: self.took - earlier.took,
            rpcs: self.rpcs - earlier.rpcs,
            bytes,
            commits: self.commits - earlier.commits,
        }
    }
}

/// How a test ended.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "LabVerdict"))]
#[serde(rename_all = "kebab-case", tag = "kind", content = "failure")]
pub enum Verdict {
    /// All conditions of MIT's tests held, and no check failed after any step.
    Passed,
    /// A condition of MIT's tests did not hold, or a check failed.
    Failed(#[cfg_attr(feature = "typescript", tsify(type = "LabFailure"))] Failure),
    /// A condition of MIT's tests did not hold, but this can also happen to a correct implementation: see
    /// [`Failure::unlucky`].
    Unlucky(#[cfg_attr(feature = "typescript", tsify(type = "LabFailure"))] Failure),
}

/// The reason why a test did not pass.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "LabFailure"))]
pub struct Failure {
    /// The reason as a sentence.
    pub why: String,
    /// When the failure was noticed.
    pub at: Time,
    /// The step after which it was noticed.
    pub step: u64,
    /// True if a correct Raft may fail in this way too. This happens when a leader accepts a command that the
    /// test offers only once, and another server begins a later term within the next two seconds. The entry
    /// can then stay uncommitted, because the new leader does not add a no-op entry. MIT's tester counts this
    /// as a failure; here it is counted separately.
    pub unlucky: bool,
    /// The violation that a check found; none if a condition of the test did not hold.
    #[serde(skip)]
    pub violation: Option<Violation>,
    #[serde(skip)]
    pub(crate) cause: Cause,
    /// True if MIT's test would not have failed at this moment.
    #[serde(skip)]
    pub(crate) is_extra: bool,
}

/// The report on one run of a test.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "LabReport"))]
pub struct Report {
    /// The name that MIT's tester prints, such as `wc test`, `Test (2A): initial election` or
    /// `Test: one client (3A)`.
    pub name: &'static str,
    /// The lab or the part of a lab: one of [`ALL_SUITES`](crate::ALL_SUITES).
    pub suite: &'static str,
    /// The seed.
    pub seed: u64,
    /// How the test ended.
    #[cfg_attr(feature = "typescript", tsify(type = "LabVerdict"))]
    pub verdict: Verdict,
    /// The measured figures.
    pub figures: Figures,
    /// The figures in MIT's handout. `None` for tests that the handout of that year did not have.
    pub handout: Option<Figures>,
    /// The number of steps of the simulated world.
    pub steps: u64,
}

/// The complete result of one run of a test.
#[derive(Clone, Debug)]
pub struct Outcome {
    /// The report.
    pub report: Report,
    /// The saved run. It opens at the moment of the failure, or at the most interesting moment of a test that
    /// passed.
    pub script: SavedRun<Monitor>,
    /// All operations of a service's clients, in the order in which they were called; empty in the tests of
    /// MapReduce and Raft.
    pub history: Vec<Operation>,
    /// If a user's program did not pass: what its servers printed, and where they are stuck.
    pub trace: Vec<String>,
}

impl Outcome {
    /// Returns the name of the property that the test violated: the one that a checker found, or
    /// `linearizability` if the service gave a wrong answer. Returns `None` if the test passed, or if it
    /// failed on another condition.
    pub fn violated_property(&self) -> Option<&'static str> {
        let Verdict::Failed(failure) = &self.report.verdict else { return None };
        match &failure.violation {
            Some(violation) => Some(violation.property.name()),
            None => (failure.cause == Cause::NotLinearizable).then_some("linearizability"),
        }
    }
}

impl Report {
    /// Returns true if the test passed.
    pub fn passed(&self) -> bool {
        self.verdict == Verdict::Passed
    }
}

impl Failure {
    /// Returns the failure for a violation that a check found. Such a failure is never marked as unlucky.
    pub(super) fn found(violation: &Violation, is_extra: bool) -> Failure {
        Failure {
            why: alloc::format!("{violation}"),
            at: violation.moment.at,
            step: violation.moment.step,
            unlucky: false,
            violation: Some(violation.clone()),
            cause: Cause::Property(violation.property),
            is_extra,
        }
    }
}

/// Appends a sentence to the reason of a failure. After a list, as that of a deadlock, it begins a new line.
pub(super) fn with_sentence(why: &str, sentence: &str) -> String {
    let gap = if why.contains('\n') { '\n' } else { ' ' };
    alloc::format!("{}.{gap}{sentence}", why.trim_end_matches('.'))
}
