//! One run of a user's program with its class and its cause, as the command and the page show it.

use crate::addons::go::guest::{explain_race, named_guest, take_limit};
use crate::addons::go::random_faults::{BrokenRule, Ran, passes_with_equal_clocks, run_under_faults};
use crate::mit::{script_of, test_named};
use crate::{seed_of, to_js};
use js_sys::Function;
use serde::Serialize;
use splitbrain::check::Violation;
use splitbrain_course::{self as mit, Class, Figures, Finding, Submission, Verdict};
use splitbrain_web::javascript::error::Code;
use tsify::Tsify;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

/// What a run says about a user's program.
#[derive(Serialize, Tsify)]
struct GuestResult {
    /// A skipped run has reached a limit of the simulator. "unlucky" does not occur, because such a run is
    /// repeated.
    #[tsify(type = r#""passed" | "failed" | "unlucky" | "skipped""#)]
    verdict: &'static str,
    /// Null if the run passed.
    finding: Option<RunFinding>,
    /// Under faults only `took` is measured.
    figures: Figures,
    servers: u16,
    /// The saved run, which opens at the failure unless the finding has a trace.
    script: String,
}

/// Why a run did not pass.
#[derive(Serialize, Tsify)]
struct RunFinding {
    /// The course's test would fail too, or only our run has shown this bug, or the simulator cannot decide.
    #[tsify(type = r#""course" | "missed" | "limit""#)]
    class: Class,
    /// Set for the class `missed` if the run with the course's conditions had no verdict.
    #[serde(rename = "courseUnknown", skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    course_unknown: Option<bool>,
    /// A short phrase that stays the same in later releases, such as `election safety` or `too many RPCs`.
    cause: String,
    why: String,
    /// The virtual time in microseconds.
    at: u64,
    /// The property that a checker found violated; null for any other cause.
    rule: Option<BrokenRule>,
    /// Set if only a run with the course's conditions has failed, which cannot be saved: what the servers
    /// printed in it.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    trace: Option<Vec<String>>,
}

impl RunFinding {
    fn of(finding: Finding, at: u64, violation: Option<&Violation>) -> RunFinding {
        let Finding { class, cause, why, course_unknown, .. } = finding;
        let rule =
            violation.filter(|_| class != Class::Limit).map(|violation| BrokenRule::of(violation.property));
        RunFinding {
            class,
            course_unknown: course_unknown.then_some(true),
            cause,
            why,
            at,
            rule,
            trace: None,
        }
    }

    fn verdict(&self) -> &'static str {
        if self.class == Class::Limit { "skipped" } else { "failed" }
    }
}

impl GuestResult {
    fn of(
        mit::ClassifiedRun { outcome, finding, is_saved, .. }: mit::ClassifiedRun,
    ) -> Result<GuestResult, JsError> {
        let (script, servers) = (script_of(&outcome)?, outcome.script.config.servers);
        let (verdict, finding) = match (&outcome.report.verdict, finding) {
            (Verdict::Failed(failure) | Verdict::Unlucky(failure), Some(finding)) => {
                let finding = RunFinding::of(finding, failure.at.0, failure.violation.as_ref());
                (
                    finding.verdict(),
                    Some(RunFinding { trace: (!is_saved).then_some(outcome.trace), ..finding }),
                )
            }
            _ => ("passed", None),
        };
        Ok(GuestResult { verdict, finding, figures: outcome.report.figures, servers, script })
    }
}

/// Runs the test called `name` on the program that was passed to `setGuestProgram`, with this seed and with
/// the conditions that the course had in `year`. A test that fails runs again as the course has it, to find
/// its class. `program` is the program's name for messages.
///
/// The repeats that explain a failure can take much longer than the run that found it. So `onFailure` gets the
/// result so far before them, for a caller that may have to stop the thread.
///
/// # Errors
/// If no program was set, if the test does not exist, or if the seed is not a whole number from 0 to
/// 2^53 - 1.
#[wasm_bindgen(js_name = testGuest, unchecked_return_type = "GuestResult")]
pub fn test_guest(
    name: &str,
    seed: f64,
    program: String,
    year: u32,
    #[wasm_bindgen(js_name = onFailure, unchecked_optional_param_type = "(soFar: GuestResult) => void")]
    on_failure: Option<Function>,
) -> Result<JsValue, JsError> {
    let (program, year) = (named_guest(program)?, u16::try_from(year).unwrap_or(u16::MAX));
    let test = test_named(name)?;
    let seed = seed_of(seed)?;
    let report = |so_far| report_failure(on_failure.as_ref(), GuestResult::of(so_far));
    let submission = Submission::new(&program, &take_limit).on_failure(&report);
    let mut result =
        test.run_and_classify(seed, year, &submission).map_err(|why| Code::InvalidArgument.error(why))?;
    if may_be_race(&result) {
        report(result.clone());
        add_race(&mut result, |finding| test.fails_with_delays(seed, year, &submission, finding));
    }
    to_js(&GuestResult::of(result)?)
}

/// Passes a failure to the caller's function. Errors are ignored, because the final result follows.
fn report_failure(on_failure: Option<&Function>, so_far: Result<GuestResult, JsError>) {
    if let Some(on_failure) = on_failure
        && let Ok(so_far) = so_far.and_then(|so_far| to_js(&so_far))
    {
        let _ = on_failure.call1(&JsValue::NULL, &so_far);
    }
}

/// Returns true if a run with delayed goroutines has failed, and a search for a race is worthwhile.
fn may_be_race(result: &mit::ClassifiedRun) -> bool {
    let mit::ClassifiedRun { outcome, finding: Some(finding), is_saved: true, .. } = result else {
        return false;
    };
    let Verdict::Failed(failure) = &outcome.report.verdict else { return false };
    // The search repeats the run several times. That is cheap if a violation ends the run early, and otherwise
    // pays only if the test passes with the course's conditions, which have no delays.
    let is_worthwhile = match finding.class {
        Class::Missed => true,
        Class::Course => failure.violation.is_some(),
        _ => false,
    };
    is_worthwhile && outcome.script.config.seating.delays_goroutines
}

/// If a run has failed by a race, adds its description to the finding and to the saved failure.
fn add_race(result: &mut mit::ClassifiedRun, fails_again: impl Fn(&Finding) -> bool) {
    let mit::ClassifiedRun { outcome, finding: Some(finding), .. } = result else { return };
    let Verdict::Failed(failure) = &mut outcome.report.verdict else { return };
    if let Some(race) = explain_race(failure, || fails_again(finding)) {
        for why in [&mut finding.why, &mut failure.why] {
            *why = format!("{}.\n{race}", why.trim_end_matches('.'));
        }
    }
}

/// Like `trial`, but returns the class and the cause of a failure. The course has no such test, so the class
/// is never `course`. `onFailure` is called as in `testGuest`.
///
/// # Errors
/// If no program was set, or if the seed is not a whole number from 0 to 2^53 - 1.
#[wasm_bindgen(js_name = testGuestUnderFaults, unchecked_return_type = "GuestResult")]
pub fn test_guest_under_faults(
    seed: f64,
    program: String,
    seconds: u32,
    #[wasm_bindgen(js_name = onFailure, unchecked_optional_param_type = "(soFar: GuestResult) => void")]
    on_failure: Option<Function>,
) -> Result<JsValue, JsError> {
    let report = |so_far| report_failure(on_failure.as_ref(), GuestResult::of(so_far));
    let result = match run_under_faults(seed_of(seed)?, program, seconds, &report)? {
        Ran::Drill(result) => GuestResult::of(result)?,
        Ran::Faults { violation, took, plan, script } => {
            let servers = plan.config.servers;
            let result_of = |finding: Option<RunFinding>| GuestResult {
                verdict: finding.as_ref().map_or("passed", RunFinding::verdict),
                finding,
                figures: Figures { took, ..Figures::default() },
                servers,
                script: script.clone(),
            };
            let limit = take_limit();
            let Some(violation) = violation else { return to_js(&result_of(None)) };
            let failed =
                |finding| result_of(Some(RunFinding::of(finding, violation.moment.at.0, Some(&violation))));

            let mut finding = limit.unwrap_or_else(|| Finding::under_faults(&violation));
            if finding.class == Class::Missed {
                report_failure(on_failure.as_ref(), Ok(failed(finding.clone())));
                if passes_with_equal_clocks(plan) {
                    finding.name_clocks();
                }
            }
            failed(finding)
        }
    };
    to_js(&result)
}
