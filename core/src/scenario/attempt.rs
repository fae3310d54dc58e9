//! Runs a story for its author, who needs the run most when it fails.

use super::{FailedRun, Linter, Scenario, SecondRun, Transcript, run};
use crate::cluster::config::setting::SETTINGS;

const HOLDS_WITHOUT_PIPELINING: &str =
    ". This run holds with the line `pipelining off`, which makes a leader send entries as in Figure 2";

impl Linter {
    /// Like [`Linter::run`], but a failure comes with the run up to its line.
    pub fn attempt(&mut self, scenario: &Scenario) -> Result<Transcript, FailedRun> {
        self.check_story(scenario);
        let holds = |other| run::run(&other, None).is_ok();
        run::run(scenario, Some(self)).map_err(|failed| blame_pipelining(failed, scenario, holds))
    }

    /// Like [`Linter::run_second`], but a failure comes with the run up to its line.
    pub fn attempt_second(&mut self, second: &SecondRun) -> Result<Transcript, FailedRun> {
        self.check_story(&second.scenario);
        let holds = |scenario| SecondRun { scenario, ..second.clone() }.run().is_ok();
        second.run_with(Some(self)).map_err(|failed| blame_pipelining(failed, &second.scenario, holds))
    }
}

/// Adds to the message that the scenario `holds` without pipelining, if it does. Pipelining is on by default,
/// whereas an author expects the Raft of the paper.
fn blame_pipelining(
    mut failed: FailedRun,
    scenario: &Scenario,
    holds: impl Fn(Scenario) -> bool,
) -> FailedRun {
    // A job's program may have failed by its timeout, which a second run would wait for again.
    let is_suspect = scenario.config.servers > 1 && scenario.own_job_programs().is_none();
    // A run that has exhausted its budget must not take it a second time.
    if is_suspect && failed.so_far.is_some() && without_pipelining(scenario).is_some_and(holds) {
        let why = &mut failed.failure.why;
        why.truncate(why.trim_end_matches('.').len());
        why.push_str(HOLDS_WITHOUT_PIPELINING);
    }
    failed
}

/// Returns none if pipelining is off already, or if this build lacks the setting.
fn without_pipelining(scenario: &Scenario) -> Option<Scenario> {
    let setting = SETTINGS.iter().find(|setting| setting.name == "pipelining")?;
    let mut other = scenario.clone();
    (setting.set)(&mut other.config, false.into()).ok()?;
    (other.config != scenario.config).then_some(other)
}
