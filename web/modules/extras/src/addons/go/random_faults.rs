//! Runs of a user's program under faults that a seed draws, with an adversary that strikes at the worst
//! moments.

use crate::addons::go::guest::{named_guest, service_form, take_limit};
use crate::mit::script_of;
use crate::{seed_of, to_js};
use serde::Serialize;
use splitbrain::base::time::Span;
use splitbrain::check::{Property, Violation};
use splitbrain::swarm::profile::{LATE_SNAPSHOTS, RAFT, VOTES};
use splitbrain::swarm::{Kind, Plan, Profile, Run};
use splitbrain_course::{ClassifiedRun, Failure, Submission, Test, Verdict, drills};
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// Like [`VOTES`], but replies come so late that they belong to an earlier election.
const LATE_VOTES: Profile = Profile {
    name: "late-votes",
    kinds: &[(Kind::Reordering, 1_000, 3), (Kind::CrashServer, 700, 1), (Kind::Loss, 500, 1)],
    ..VOTES
};

/// Like [`RAFT`], but the faults always stop, so that progress is checked.
const WITH_RECOVERY: Profile = Profile { name: "calms", recovery: 1_000, ..RAFT };

/// What a run tests: random faults drawn from a profile, or a *drill*, a scripted test of a situation that
/// random faults rarely reach.
enum Source {
    Faults(&'static Profile),
    Drill(&'static Test),
    /// The second drill runs if the first has passed.
    Drills(&'static Test, &'static Test),
}

/// The seed modulo the length of this list chooses what a run tests. Elections need little time, so more
/// seeds are about them.
const SOURCES: [Source; 12] = [
    Source::Faults(&VOTES),
    Source::Drill(&drills::FIGURE_8),
    Source::Faults(&LATE_VOTES),
    Source::Drill(&drills::LONG_LOG),
    Source::Faults(&VOTES),
    Source::Drills(&drills::CONFLICT, &drills::LATE_SNAPSHOTS),
    Source::Faults(&LATE_SNAPSHOTS),
    Source::Faults(&LATE_VOTES),
    Source::Drills(&drills::SAME_COMMAND, &drills::LATE_SNAPSHOTS),
    Source::Faults(&WITH_RECOVERY),
    Source::Faults(&LATE_VOTES),
    Source::Faults(&RAFT),
];

/// A run under faults.
#[derive(Serialize, Tsify)]
struct Trial {
    /// The seed.
    seed: u64,
    /// What went wrong first; null if everything held until the end.
    broken: Option<TrialFailure>,
    /// How long it ran, in microseconds of virtual time.
    took: u64,
    /// The run, which opens where it ended.
    script: String,
}

/// The first thing that went wrong in a run under faults.
#[derive(Serialize, Tsify)]
struct TrialFailure {
    /// The property that was broken; null if a condition of a test did not hold.
    rule: Option<BrokenRule>,
    /// The name of that property, or `linearizability` for a wrong answer of a key/value service.
    property: Option<&'static str>,
    why: String,
    at: u64,
    step: u64,
}

/// A property, with the place in the paper that states it.
#[derive(Serialize, Tsify)]
pub(crate) struct BrokenRule {
    name: &'static str,
    sentence: &'static str,
    citation: &'static str,
}

impl BrokenRule {
    pub(crate) fn of(property: Property) -> BrokenRule {
        BrokenRule { name: property.name(), sentence: property.sentence(), citation: property.citation() }
    }
}

impl TrialFailure {
    fn of(violation: &Violation) -> TrialFailure {
        let Violation { property, moment, why, .. } = violation;
        let rule = Some(BrokenRule::of(*property));
        TrialFailure {
            rule,
            property: Some(property.name()),
            why: why.clone(),
            at: moment.at.0,
            step: moment.step,
        }
    }
}

/// Runs the user's program that was passed to `setGuestProgram` as the servers of a cluster, under the faults
/// of this seed, until a property is broken or `seconds` of virtual time are over. Some seeds choose a
/// scripted test instead, which ignores `seconds`, as all do for a key/value service. `program` is the
/// program's name for messages. Returns the run and its first failure, if any.
///
/// # Errors
/// If no program was set, or if the seed is not a whole number from 0 to 2^53 - 1.
#[wasm_bindgen(unchecked_return_type = "Trial")]
pub fn trial(seed: f64, program: String, seconds: u32) -> Result<JsValue, JsError> {
    let seed = seed_of(seed)?;
    let trial = match run_under_faults(seed, program, seconds, &|_| {})? {
        Ran::Faults { violation, took, script, .. } => {
            Trial { seed, broken: violation.as_ref().map(TrialFailure::of), took: took.0, script }
        }
        Ran::Drill(ClassifiedRun { outcome, .. }) => {
            let (script, property) = (script_of(&outcome)?, outcome.violated_property());
            let broken = match outcome.report.verdict {
                Verdict::Failed(Failure { violation: Some(violation), .. }) => {
                    Some(TrialFailure::of(&violation))
                }
                Verdict::Failed(Failure { why, at, step, .. }) => {
                    Some(TrialFailure { rule: None, property, why, at: at.0, step })
                }
                // An unlucky failure can happen to a correct Raft too, so it is not reported.
                Verdict::Passed | Verdict::Unlucky(_) => None,
            };
            Trial { seed, broken, took: outcome.report.figures.took.0, script }
        }
    };
    to_js(&trial)
}

/// A run that has ended, by its [`Source`].
#[allow(clippy::large_enum_variant, reason = "there is one at a time")]
pub(crate) enum Ran {
    Faults { violation: Option<Violation>, took: Span, plan: Plan, script: String },
    Drill(ClassifiedRun),
}

impl Ran {
    fn is_failed_drill(&self) -> bool {
        matches!(self, Ran::Drill(result) if result.finding.is_some())
    }
}

/// Runs the registered program under the faults of this seed, or in the drill that the seed chooses.
/// `on_failure` gets the failure of a drill before that is repeated.
pub(crate) fn run_under_faults(
    seed: u64,
    program: String,
    seconds: u32,
    on_failure: &dyn Fn(ClassifiedRun),
) -> Result<Ran, JsError> {
    let program = named_guest(program)?;
    let run_drill = |test: &Test| {
        let submission = Submission::new(&program, &take_limit).on_failure(on_failure);
        let result = test.run_as_extra_test(seed, &submission);
        result.map(Ran::Drill).map_err(|why| Code::InvalidArgument.error(why))
    };
    if let Some(form) = service_form() {
        return run_drill(&form.worst_moments(seed));
    }
    let profile = match SOURCES[(seed % SOURCES.len() as u64) as usize] {
        Source::Faults(profile) => profile,
        Source::Drill(test) => return run_drill(test),
        Source::Drills(first, second) => {
            let ran = run_drill(first)?;
            return if ran.is_failed_drill() { Ok(ran) } else { run_drill(second) };
        }
    };
    let plan =
        Plan::draw(seed, profile, seconds.clamp(1, 3_600)).with_program(program.0.clone(), program.1.clone());
    // `trial` stops at the first violation, and also returns the recorded run.
    let (outcome, run) = Run::new(plan.clone()).trial();
    let violation = outcome.violations.first().cloned();
    // A Raft that does nothing violates nothing.
    if violation.is_none() && outcome.tally.commits == 0 {
        let drill = run_drill(&drills::CONFLICT)?;
        if drill.is_failed_drill() {
            return Ok(drill);
        }
    }
    let script = match &violation {
        Some(violation) => run.to_json_failed(&violation.why, &outcome.trace)?,
        None => run.to_json()?,
    };
    Ok(Ran::Faults { violation, took: Span(outcome.at.0), plan, script })
}

/// Repeats a run under faults with equal clocks, and returns true if it commits something and violates nothing.
pub(crate) fn passes_with_equal_clocks(mut plan: Plan) -> bool {
    plan.config.seating.dates_apart = false;
    let (outcome, _) = Run::new(plan).trial();
    // A limit of the repeated run must not count for the next one.
    take_limit();
    outcome.violations.is_empty() && outcome.tally.commits > 0
}
