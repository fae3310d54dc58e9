//! What a run of a user's program says about it: the class of its failure, and the cause.
//!
//! The first run of a test has all our checks, on a network whose runs can be saved. That network delays
//! messages, and its calls time out. The test then runs again as in MIT's tester, with MIT's conditions only
//! and on the network of `labrpc`, unless it is long and has passed.
//!
//! | the first run | the second run fails | passes | reaches a limit of the simulator |
//! | --- | --- | --- | --- |
//! | passes | [`Class::Course`] | passed | [`Class::Limit`]; passed if it is only too long |
//! | is unlucky, or exceeds a limit on time, messages or bytes | [`Class::Course`] | passed | [`Class::Limit`] |
//! | fails at any other condition | [`Class::Course`] | [`Class::Missed`] | the same, with [`Finding::course_unknown`] |

use crate::cause::{Cause, Kind};
use crate::report::{Failure, Outcome, Verdict, with_sentence};
use crate::{Finished, MitRun, Options, Setup, Test};
use alloc::format;
use alloc::string::String;
use serde::Serialize;
use splitbrain::base::time::Span;
use splitbrain::check::{Property, Violation};
use splitbrain::cluster::config;
use splitbrain::protocols::kv::Guests;

/// How often a test runs as in MIT's tester before one of MIT's own conditions is said to fail only here.
/// Most such bugs need bad luck.
const MAX_TRIES: u64 = 3;

/// A test that passes in at most this many steps also runs as in MIT's tester. That finds a server which
/// stands still while a call is open.
const MAX_STEPS_OF_SHORT_TEST: u64 = 1_000;

/// A run that reaches the limit on steps while a client has waited this long has stalled too.
const STALLED_AFTER: Span = Span::secs(5);

/// A client that waits this long has met a bug, and not bad luck.
const HANGS_AFTER: Span = Span::secs(60);

/// The advice for a failure that needs different clocks. A program may compare the times of two nodes, or
/// only seed its generator with the date, so both causes are named.
const CLOCKS_ADVICE: &str = "We set the nodes' clocks hours apart, and with equal clocks this seed passes. \
    Your code may compare the times of different nodes, or only draw its random numbers from the time.";

/// What a run that did not pass says about a user's program.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[serde(rename_all = "kebab-case")]
#[non_exhaustive]
pub enum Class {
    /// MIT's test would fail too.
    Course,
    /// The program has a bug, which a condition or a fault that we added has shown.
    Missed,
    /// The simulator cannot decide. The program may or may not pass MIT's test.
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
    /// True for a bug of the class [`Class::Missed`] if the run with MIT's conditions had no verdict.
    pub course_unknown: bool,
}

/// The result of [`Test::run_and_classify`].
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ClassifiedRun {
    /// The run to show.
    pub outcome: Outcome,
    /// None if the test passed.
    pub finding: Option<Finding>,
    /// False if only a run as in MIT's tests has failed. The report and the trace are then of that run, and
    /// the saved run is of the first.
    pub is_saved: bool,
}

/// A user's program, and its host's report of limits.
pub struct Submission<'a> {
    program: &'a (config::Program, Guests),
    take_limit: &'a dyn Fn() -> Option<Finding>,
    on_failure: &'a dyn Fn(ClassifiedRun),
}

impl<'a> Submission<'a> {
    /// `take_limit` is called after each run. It returns [`Finding::limit`] if the host has stopped a process
    /// since the last call.
    pub fn new(program: &'a (config::Program, Guests), take_limit: &'a dyn Fn() -> Option<Finding>) -> Self {
        Submission { program, take_limit, on_failure: &|_| {} }
    }

    /// Passes a failure to `on_failure` before the test is repeated to explain it. The repeats can change its
    /// class and its reason, but not that the test fails. A host that runs out of time reports the last one.
    #[must_use]
    pub fn on_failure(self, on_failure: &'a dyn Fn(ClassifiedRun)) -> Self {
        Submission { on_failure, ..self }
    }
}

impl Finding {
    /// Returns the finding for a run that has reached a limit of the simulator.
    pub fn limit(cause: String, why: String) -> Finding {
        Finding { class: Class::Limit, cause, why, course_unknown: false }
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
        Finding { class: Class::Missed, cause, why, course_unknown: false }
    }

    /// Adds to the reason that the same run passes if the nodes have equal clocks.
    pub fn name_clocks(&mut self) {
        self.why = with_sentence(&self.why, CLOCKS_ADVICE);
    }

    fn of(failure: &Failure, class: Class) -> Finding {
        let class = if failure.cause.kind() == Kind::Undecided { Class::Limit } else { class };
        Finding { class, cause: failure.cause.name(), why: failure.why.clone(), course_unknown: false }
    }
}

/// How a test ends when it runs as in MIT's tester.
#[allow(clippy::large_enum_variant, reason = "there is one at a time")]
enum SecondRun {
    Passes(Outcome),
    Fails(Failure, Outcome),
    /// The test has failed after the host reached a limit.
    FailsAtLimit(Finding, Outcome),
    /// The tester has given up, as after too many steps.
    Undecided(Finding),
}

impl Test {
    /// Runs the test with a seed and with the conditions that it had in `year`, and classifies its failure.
    ///
    /// # Errors
    /// If this test cannot run a user's program.
    pub fn run_and_classify(
        &self,
        seed: u64,
        year: u16,
        submission: &Submission<'_>,
    ) -> Result<ClassifiedRun, String> {
        let options = Options::default();
        let setup = Setup { program: Some(submission.program), year, ..Setup::from(&options) };
        let (first, limit) = self.run_first(seed, setup, submission)?;
        let Finished { mut outcome, failure, had_long_handler, .. } = first;
        let Some(failure) = failure else {
            if !had_long_handler && outcome.report.steps > MAX_STEPS_OF_SHORT_TEST {
                return Ok(ClassifiedRun::of(outcome, None));
            }
            let (finding, second) = match self.run_as_mit_does(seed, None, setup, submission)? {
                SecondRun::Fails(failure, second) => (Finding::of(&failure, Class::Course), second),
                SecondRun::FailsAtLimit(limit, second) => (limit, second),
                SecondRun::Passes(_) | SecondRun::Undecided(_) => {
                    return Ok(ClassifiedRun::of(outcome, None));
                }
            };
            let outcome = Outcome { script: outcome.script, ..second };
            return Ok(ClassifiedRun { outcome, finding: Some(finding), is_saved: false });
        };
        if limit.is_some() || failure.cause.kind() == Kind::Undecided {
            return Ok(ClassifiedRun::of(
                outcome,
                limit.or_else(|| Some(Finding::of(&failure, Class::Limit))),
            ));
        }
        if !failure.can_be_bad_luck() {
            let finding = Finding { course_unknown: true, ..Finding::of(&failure, Class::Missed) };
            (submission.on_failure)(ClassifiedRun::of(outcome.clone(), Some(finding)));
        }
        let with = |class, more: &str| {
            let why = with_sentence(&failure.why, &format!("With the course's conditions alone{more}"));
            Finding { why, ..Finding::of(&failure, class) }
        };
        let finding = match self.run_as_mit_does(seed, Some(&failure), setup, submission)? {
            SecondRun::Fails(second, _) if failure.unlucky && second.unlucky => with(
                Class::Course,
                &format!(
                    " that happened in {MAX_TRIES} of {MAX_TRIES} runs, each time with a new election, so it is not bad luck"
                ),
            ),
            SecondRun::Fails(second, _) if second.cause == failure.cause => {
                Finding::of(&failure, Class::Course)
            }
            SecondRun::Fails(second, _) => with(Class::Course, &format!(": {}", second.why)),
            // The second run cannot be saved, so the first one stays for the page.
            SecondRun::Passes(Outcome { report, .. }) if failure.can_be_bad_luck() => {
                return Ok(ClassifiedRun::of(Outcome { report, ..outcome }, None));
            }
            SecondRun::Undecided(limit) | SecondRun::FailsAtLimit(limit, _) if failure.can_be_bad_luck() => {
                limit
            }
            SecondRun::Undecided(limit) | SecondRun::FailsAtLimit(limit, _) => Finding {
                course_unknown: true,
                ..with(Class::Missed, &format!(" there was no verdict: {}", limit.why))
            },
            SecondRun::Passes(_) => with(Class::Missed, " this test passed"),
        };
        outcome.report.verdict = Verdict::Failed(Failure { unlucky: false, ..failure });
        self.check_clocks(ClassifiedRun::of(outcome, Some(finding)), seed, setup, submission)
    }

    /// Runs a test that MIT's labs do not have. Its failures are of the class [`Class::Missed`].
    ///
    /// # Errors
    /// Like [`Test::run_and_classify`].
    pub fn run_as_extra_test(&self, seed: u64, submission: &Submission<'_>) -> Result<ClassifiedRun, String> {
        let options = Options::default();
        let setup = Setup { program: Some(submission.program), ..Setup::from(&options) };
        let Finished { outcome, failure, .. } = self.run_with(seed, setup)?;
        let limit = (submission.take_limit)();
        let missed = |failure: Failure| match &failure.violation {
            Some(violation) => Finding::under_faults(violation),
            None => Finding::of(&failure, Class::Missed),
        };
        let finding = failure.map(|failure| limit.unwrap_or_else(|| missed(failure)));
        self.check_clocks(ClassifiedRun::of(outcome, finding), seed, setup, submission)
    }

    /// Repeats the first run of [`Test::run_and_classify`], and returns true if it fails with the cause of `finding`. A
    /// host that leaves out a delay learns from this whether the failure needs that delay.
    pub fn fails_with_delays(
        &self,
        seed: u64,
        year: u16,
        submission: &Submission<'_>,
        finding: &Finding,
    ) -> bool {
        let options = Options::default();
        let program = Some(submission.program);
        let setup = Setup { program, year, delays_goroutines: true, ..Setup::from(&options) };
        let failure = self.run_with(seed, setup).ok().and_then(|run| run.failure);
        failure.is_some_and(|failure| failure.cause.name() == finding.cause)
    }

    /// Repeats a run of the class [`Class::Missed`] with equal clocks. If it then passes, the finding and the
    /// saved failure say so.
    fn check_clocks(
        &self,
        mut classified: ClassifiedRun,
        seed: u64,
        setup: Setup<'_>,
        submission: &Submission<'_>,
    ) -> Result<ClassifiedRun, String> {
        let Some(mut finding) = classified.finding.clone().filter(|finding| finding.class == Class::Missed)
        else {
            return Ok(classified);
        };
        (submission.on_failure)(classified.clone());

        let delays_goroutines = classified.outcome.script.config.seating.delays_goroutines;
        let repeated = self.run_with(seed, Setup { equal_dates: true, delays_goroutines, ..setup })?;
        // A limit of the repeated run must not count for the next one.
        (submission.take_limit)();

        if repeated.failure.is_none() {
            finding.name_clocks();
            classified.finding = Some(finding);
            if let Verdict::Failed(failure) = &mut classified.outcome.report.verdict {
                failure.why = with_sentence(&failure.why, CLOCKS_ADVICE);
            }
        }
        Ok(classified)
    }

    /// Runs the test with delayed goroutines. Delays can cost a correct program an election or a time limit,
    /// so after such a failure it runs again without them. Also returns the limit that the host has reached.
    fn run_first(
        &self,
        seed: u64,
        setup: Setup<'_>,
        submission: &Submission<'_>,
    ) -> Result<(Finished, Option<Finding>), String> {
        let run = |delays_goroutines| {
            self.run_with(seed, Setup { delays_goroutines, ..setup })
                .map(|run| (run, (submission.take_limit)()))
        };
        let (first, limit) = run(!self.measures_speed)?;
        let is_final = first.is_deadlocked
            || first.failure.as_ref().is_none_or(|failure| failure.cause.is_safety_violation());
        if is_final || self.measures_speed || limit.is_some() { Ok((first, limit)) } else { run(false) }
    }

    /// Runs the test as MIT's tester does, up to [`MAX_TRIES`] times. `first` is the failure of the first
    /// run.
    fn run_as_mit_does(
        &self,
        seed: u64,
        first: Option<&Failure>,
        setup: Setup<'_>,
        submission: &Submission<'_>,
    ) -> Result<SecondRun, String> {
        let options = Options { course_only: true, ..Options::default() };
        let needs_one_pass = first.is_none_or(|first| first.can_be_bad_luck() || first.is_extra);
        let (mut passed, mut failed, mut unlucky) = (None, None, None);
        for attempt in 0..MAX_TRIES {
            let setup = Setup { options: &options, mit_run: Some(MitRun { attempt }), ..setup };
            let mut finished = self.run_with(seed, Setup { equal_dates: true, ..setup })?;
            // Servers that seed their generators with the date in seconds never elect a leader here. In MIT's
            // tests they share a generator.
            if finished.failure.is_some() && !finished.had_leader && self.servers > 1 {
                finished = self.run_with(seed, setup)?;
            }
            let Finished { outcome, failure, waited, .. } = finished;
            match ((submission.take_limit)(), failure) {
                (_, None) if needs_one_pass && failed.is_none() => return Ok(SecondRun::Passes(outcome)),
                (_, None) => passed = Some(SecondRun::Passes(outcome)),
                (Some(limit), _) => return Ok(SecondRun::FailsAtLimit(limit, outcome)),
                (None, Some(failure)) if failure.cause.kind() == Kind::Undecided => {
                    return Ok(
                        match first.filter(|first| first.cause == Cause::NoAnswer && !first.is_extra) {
                            Some(first) if waited >= STALLED_AFTER => {
                                SecondRun::Fails(first.clone(), outcome)
                            }
                            _ => SecondRun::Undecided(Finding::of(&failure, Class::Limit)),
                        },
                    );
                }
                (None, Some(failure)) if failure.unlucky => {
                    unlucky = Some(SecondRun::Fails(failure, outcome))
                }
                // A correct program fails MIT's limits now and then, so it takes two failures to outweigh a
                // pass.
                (None, Some(failure)) if first.is_none() && failed.is_none() && waited < HANGS_AFTER => {
                    failed = Some(SecondRun::Fails(failure, outcome))
                }
                (None, Some(failure)) => return Ok(SecondRun::Fails(failure, outcome)),
            }
        }
        Ok(passed.or(failed).or(unlucky).expect("each try has set one of them"))
    }
}

impl ClassifiedRun {
    fn of(outcome: Outcome, finding: Option<Finding>) -> ClassifiedRun {
        ClassifiedRun { outcome, finding, is_saved: true }
    }
}

impl Failure {
    /// Returns true if bad luck or our slower network can fail a correct program in this way.
    fn can_be_bad_luck(&self) -> bool {
        self.unlucky || self.cause.kind() == Kind::Budget
    }
}
