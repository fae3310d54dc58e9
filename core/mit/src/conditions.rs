//! How a test states its conditions: those of MIT's test, and those that we added.

use super::cause::{Cause, UnmetCondition};
use super::harness::{Harness, Lab, TestResult};
use super::report::Failure;
use alloc::format;
use alloc::string::String;
use splitbrain::cluster::evidence::guest;
use splitbrain::cluster::nodes::client::op;

impl<L: Lab> Harness<L> {
    /// Makes the test fail unless a condition of MIT's test holds.
    pub(super) fn require(&self, cause: Cause, holds: bool, why: impl FnOnce() -> String) -> TestResult<()> {
        if holds { Ok(()) } else { self.fail_at(cause, why) }
    }

    /// Like [`Harness::require`], for a condition that MIT's test does not have.
    pub(super) fn require_extra(
        &self,
        cause: Cause,
        holds: bool,
        why: impl FnOnce() -> String,
    ) -> TestResult<()> {
        if holds { Ok(()) } else { self.check_met(Err(cause.extra_because(why()))) }
    }

    /// Like [`Harness::require`], for a condition that only the built-in programs can fail.
    pub(super) fn expect(&self, holds: bool, why: impl FnOnce() -> String) -> TestResult<()> {
        self.require(Cause::Unnamed, holds, why)
    }

    /// Makes the test fail at a condition of MIT's test.
    pub(super) fn fail_at<T>(&self, cause: Cause, why: impl FnOnce() -> String) -> TestResult<T> {
        Err(self.failure(cause.because(why())))
    }

    /// Like [`Harness::fail_at`], for a condition that only the built-in programs can fail.
    pub(super) fn fail<T>(&self, why: impl FnOnce() -> String) -> TestResult<T> {
        self.fail_at(Cause::Unnamed, why)
    }

    /// Makes the test fail with `why`, a sentence about missing progress, and with what [`Harness::stalled`]
    /// adds to it.
    pub(super) fn fail_stalled<T>(&self, cause: Cause, why: &str) -> TestResult<T> {
        self.fail_at(cause, || self.stalled(why))
    }

    /// Returns `why`, a sentence about missing progress, and adds what keeps a user's program from it.
    pub(super) fn stalled(&self, why: &str) -> String {
        let (world, roster) = (self.world(), self.monitor().roster());
        let (mut why, mut cause) = (String::from(why), None);
        if self.config().program.is_some() && self.counts.figures().rpcs == 0 {
            return format!(
                "{why}. No {} has sent a message.",
                if self.has_own_service() { "node" } else { "server" }
            );
        }
        if let Some(waiting) = self.lab.longest_waiting().filter(|_| self.has_own_service()) {
            why += &format!(
                ". {}'s “{}” was called at {}",
                roster.name(waiting.client),
                op(&waiting.op),
                waiting.called
            );
            cause = self.requests.explain(waiting.client, world, roster);
        }
        let without_index = |server| {
            let index = guest(world, server)?.started_at().filter(|&index| index < 0)?;
            Some(format!("On the leader {}, Start returned {index} as the index", roster.name(server)))
        };
        match cause.or_else(|| roster.servers().find_map(without_index)) {
            Some(cause) => format!("{why}. {cause}."),
            None => self.monitor().evidence().explain(&why, world, roster),
        }
    }

    /// Makes the test fail if `result` is an error, unless that is of a condition that we added and only
    /// MIT's conditions decide.
    pub(super) fn check_met(&self, result: Result<(), UnmetCondition>) -> TestResult<()> {
        match result {
            Err(unmet) if !(unmet.is_extra && self.course_only) => Err(self.failure(unmet)),
            _ => Ok(()),
        }
    }

    /// Runs the lab's check of the whole test so far, such as the linearizability of the clients' history.
    pub(super) fn check_so_far(&self) -> TestResult<()> {
        self.check_met(self.lab.check_at_end())
    }

    /// Returns the failure for this condition, at the present moment.
    pub(super) fn failure(&self, UnmetCondition { cause, is_extra, why }: UnmetCondition) -> Failure {
        let (at, step) = (self.now(), self.world().steps());
        Failure { why, at, step, unlucky: false, violation: None, cause, is_extra }
    }
}
