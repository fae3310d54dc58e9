//! What a run of a user's program says about it: the class of its failure, and the cause.
//!
//! The first run of a test has all our checks, on a network whose runs can be saved. That network delays messages, and its calls time out.
//! If the run fails, the test runs again as MIT has it: with MIT's conditions only, on the network of `labrpc`.
//!
//! | the first run fails at | the second run fails | the second run passes |
//! | --- | --- | --- |
//! | a limit on time, messages or bytes | [`Class::Course`] | the test has passed |
//! | any other condition | [`Class::Course`] | [`Class::Missed`] |
//!
//! If the second run reaches a limit of the simulator, the first row gives [`Class::Limit`], and the second [`Class::Missed`].

use super::cause::{Cause, Kind, Stop};
use super::report::Outcome;
use super::{AsCourse, Finished, Options, Program, Setup, Test};
use alloc::format;
use alloc::string::String;
use serde::Serialize;
use splitbrain::check::{Property, Violation};
use splitbrain::cluster::act::MitNetwork;
use splitbrain::cluster::config;
use splitbrain::protocols::kv::Guests;

/// How often a test runs as MIT has it before one of MIT's own conditions is said to fail only here. Most such bugs need bad luck.
const TRIES: u64 = 3;

/// What a run that did not pass says about a user's program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Class {
    /// MIT's test would fail too.
    Course,
    /// The program has a bug that MIT's test does not show.
    Missed,
    /// The simulator cannot decide. This says nothing about the program.
    Limit,
}

/// Why a run did not pass.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct Finding {
    /// What the run says about the program.
    pub class: Class,
    /// A short phrase that stays the same in later releases, such as `election safety` or `too many RPCs`.
    pub cause: String,
    /// The reason as a sentence.
    pub why: String,
}

/// The result of [`Test::judge`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct Judgement {
    /// The run to show.
    pub outcome: Outcome,
    /// None if the test passed.
    pub finding: Option<Finding>,
}

/// A user's program, and its host's report of limits.
pub struct Candidate<'a> {
    program: &'a (config::Program, Guests),
    take_limit: &'a dyn Fn() -> Option<Finding>,
}

impl<'a> Candidate<'a> {
    /// `take_limit` is called after each run. It returns [`Finding::limit`] if the host has stopped a process since the last call.
    pub fn new(program: &'a (config::Program, Guests), take_limit: &'a dyn Fn() -> Option<Finding>) -> Self {
        Candidate { program, take_limit }
    }
}

impl Finding {
    /// Returns the finding for a run that has reached a limit of the simulator.
    pub fn limit(cause: String, why: String) -> Finding {
        Finding { class: Class::Limit, cause, why }
    }

    /// Returns the finding for a violation under faults that MIT's tests do not have.
    pub fn under_faults(violation: &Violation) -> Finding {
        let Violation { property, why, .. } = violation;
        let cause = Cause::Property(*property).name();
        // The paper says nothing about panics.
        let why = match property {
            Property::KeepsRunning => why.clone(),
            _ => format!("The property “{cause}” is violated ({}): {why}", property.citation()),
        };
        Finding { class: Class::Missed, cause, why }
    }

    fn of(stop: &Stop, class: Class) -> Finding {
        let class = if stop.cause.kind() == Kind::Undecided { Class::Limit } else { class };
        Finding { class, cause: stop.cause.name(), why: stop.failure.why.clone() }
    }
}

/// How a test ends when it runs as MIT has it.
#[allow(clippy::large_enum_variant, reason = "there is one at a time")]
enum Second {
    Passes(Outcome),
    Fails(Stop),
    Undecided(Finding),
}

impl Test {
    /// Runs the test with a seed and with the conditions that it had in `year`, and classifies its failure.
    ///
    /// # Errors
    /// If this test cannot run a user's program.
    pub fn judge(&self, seed: u64, year: u16, candidate: &Candidate<'_>) -> Result<Judgement, String> {
        let options = Options::default();
        let setup = Setup { program: Some(candidate.program), year, ..Setup::from(&options) };
        let Finished { outcome, stop, .. } = self.run_with(seed, setup)?;
        let (limit, Some(stop)) = ((candidate.take_limit)(), stop) else {
            return Ok(Judgement { outcome, finding: None });
        };
        if limit.is_some() || self.is_decided_by(&stop) {
            return Ok(Judgement {
                outcome,
                finding: limit.or_else(|| Some(Finding::of(&stop, Class::Course))),
            });
        }
        let is_budget = stop.cause.kind() == Kind::Budget;
        let tries = if is_budget || stop.is_added { 1 } else { TRIES };
        let finding = match self.run_as_course(seed, tries, setup, candidate)? {
            Second::Fails(second) if second.cause == stop.cause => Finding::of(&stop, Class::Course),
            Second::Fails(second) => {
                let (first, second) = (stop.failure.why.trim_end_matches('.'), second.failure.why);
                let why = format!("{first}. With the course's conditions alone: {second}");
                Finding { why, ..Finding::of(&stop, Class::Course) }
            }
            // The second run cannot be saved, so the first one stays for the page.
            Second::Passes(Outcome { report, .. }) if is_budget => {
                return Ok(Judgement { outcome: Outcome { report, ..outcome }, finding: None });
            }
            Second::Undecided(limit) if is_budget => limit,
            Second::Undecided(limit) => {
                let first = stop.failure.why.trim_end_matches('.');
                let why = format!(
                    "{first}. A run with the course's conditions alone had no verdict: {}",
                    limit.why
                );
                Finding { why, ..Finding::of(&stop, Class::Missed) }
            }
            Second::Passes(_) => Finding::of(&stop, Class::Missed),
        };
        Ok(Judgement { outcome, finding: Some(finding) })
    }

    /// Runs a test that MIT's labs do not have. Its failures are of the class [`Class::Missed`].
    ///
    /// # Errors
    /// Like [`Test::judge`].
    pub fn judge_as_extra(&self, seed: u64, candidate: &Candidate<'_>) -> Result<Judgement, String> {
        let options = Options::default();
        let setup = Setup { program: Some(candidate.program), ..Setup::from(&options) };
        let Finished { outcome, stop, .. } = self.run_with(seed, setup)?;
        let limit = (candidate.take_limit)();
        let missed = |stop: Stop| match &stop.failure.violation {
            Some(violation) => Finding::under_faults(violation),
            None => Finding::of(&stop, Class::Missed),
        };
        Ok(Judgement { outcome, finding: stop.map(|stop| limit.unwrap_or_else(|| missed(stop))) })
    }

    /// Returns true if a second run could not change what `stop` says.
    fn is_decided_by(&self, stop: &Stop) -> bool {
        // MIT's unreliable network reorders the messages of Raft as much as ours does.
        let is_as_harsh = matches!(self.program, Program::Raft(_)) && self.network != MitNetwork::Reliable;
        let kind = stop.cause.kind();
        stop.failure.unlucky
            || kind == Kind::Undecided
            || is_as_harsh && kind == Kind::Wrong && !stop.is_added
    }

    /// Runs the test as MIT has it, up to `tries` times, until it does not pass.
    fn run_as_course(
        &self,
        seed: u64,
        tries: u64,
        setup: Setup<'_>,
        candidate: &Candidate<'_>,
    ) -> Result<Second, String> {
        let options = Options { course_only: true, ..Options::default() };
        let run =
            |as_course| self.run_with(seed, Setup { options: &options, as_course: Some(as_course), ..setup });
        let mut attempt = 0;
        loop {
            let mut finished = run(AsCourse { attempt, dates_apart: false })?;
            // Servers that seed their generators with the date in seconds never elect a leader here. In MIT's tests they share a generator.
            if finished.stop.is_some() && !finished.had_leader && self.servers > 1 {
                finished = run(AsCourse { attempt, dates_apart: true })?;
            }
            attempt += 1;
            match ((candidate.take_limit)(), finished.stop) {
                (_, None) if attempt == tries => return Ok(Second::Passes(finished.outcome)),
                (_, None) => {}
                (Some(limit), _) => return Ok(Second::Undecided(limit)),
                // A correct Raft can be unlucky too, so such a run decides nothing.
                (None, Some(stop)) if stop.failure.unlucky && attempt < tries => {}
                (None, Some(stop)) if stop.failure.unlucky || stop.cause.kind() == Kind::Undecided => {
                    return Ok(Second::Undecided(Finding::of(&stop, Class::Limit)));
                }
                (None, Some(stop)) => return Ok(Second::Fails(stop)),
            }
        }
    }
}
