//! The exports that check a user's program: before its job is submitted, and after it is done.

use super::notes::Notes;
use super::snapshot::Snapshot;
use super::trial::{self, JobTrial, Trial, TrialProgress};
use super::{Answer, JobReader, preview, problems};
use crate::javascript::clock::Deadline;
use crate::javascript::convert::{budget, from_js, to_js, whole_number};
use crate::mapreduce::job::{JobInput, phase};
use crate::mapreduce::job_methods::check_size;
use crate::{Playground, engine};
use splitbrain::protocols::mapreduce::Stage;
use wasm_bindgen::prelude::wasm_bindgen;
use wasm_bindgen::{JsError, JsValue};

#[wasm_bindgen]
impl JobReader {
    /// Tries whether the output depends on something that a real cluster may do differently; null unless the
    /// job of a module is done. With `milliseconds`, it stops after about that much real time: call it again
    /// until the answer has a trial.
    #[wasm_bindgen(unchecked_return_type = "TrialProgress | null")]
    pub fn trial(
        &mut self,
        run: &Playground,
        #[wasm_bindgen(unchecked_optional_param_type = "number")] milliseconds: &JsValue,
    ) -> Answer {
        let deadline = Deadline::after(budget(milliseconds)?);
        let done = self.snapshot(run).filter(|job| phase(&job.view) == Stage::Done);
        let Some(mut trial) = done.and_then(|job| self.take_trial(&job, run)) else {
            return Ok(JsValue::NULL);
        };
        while trial.advance() {
            if !deadline.has_time_left() {
                let fraction = trial.fraction();
                self.trial = Some(trial);
                return to_js(&TrialProgress { fraction, trial: None });
            }
        }
        to_js(&TrialProgress { fraction: 1.0, trial: Some(trial.finish()) })
    }

    /// Returns the findings and the notes of `trial` as sentences.
    #[cfg(feature = "page")]
    pub fn notes(&mut self, run: &Playground) -> Vec<String> {
        let Some(trial) = self.snapshot(run).and_then(|job| self.take_trial(&job, run)) else {
            return Vec::new();
        };
        let JobTrial { findings, notes, .. } = trial.finish();
        findings.into_iter().map(|finding| finding.text).chain(notes).collect()
    }

    /// Returns the trial of this job that is under way, or a new one; none if the program is no module.
    fn take_trial(&mut self, job: &Snapshot, run: &Playground) -> Option<Trial> {
        job.program().module()?;
        let resumed = self.trial.take().filter(|trial| trial.is_of(job));
        Some(resumed.unwrap_or_else(|| Trial::new(job, Notes::of_chain(job, run.run().timeline().system()))))
    }
}

/// Runs `map` on the first `limit` records of a job, without a cluster, and returns what it emits and prints
/// for each. It then runs `reduce` on the first `limit` keys of those pairs.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = previewJob, unchecked_return_type = "JobPreview")]
pub fn preview_job(
    #[wasm_bindgen(unchecked_param_type = "JobInput")] job: &JsValue,
    #[wasm_bindgen(unchecked_param_type = "number")] limit: &JsValue,
) -> Answer {
    let job: JobInput = from_js("a job", job)?;
    let limit = usize::try_from(whole_number("a number of records", limit)?).unwrap_or(usize::MAX);
    to_js(&preview::preview(&job.job(), limit, &engine()))
}

/// Returns true if a job's mapper may emit other pairs for its splits than for whole files, as a script does
/// that skips its first line.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = needsWholeFiles)]
pub fn needs_whole_files(
    #[wasm_bindgen(unchecked_param_type = "JobInput")] job: &JsValue,
) -> Result<bool, JsError> {
    let job = from_js::<JobInput>("a job", job)?.job();
    Ok(trial::needs_whole_files(&job, &engine()))
}

/// Runs a job without a cluster, and returns the problem that would make it fail, with the record quoted;
/// null if there is none. Throws if the job's size is not allowed.
#[cfg(feature = "page")]
#[wasm_bindgen(js_name = findJobProblem, unchecked_return_type = "JobProblem | null")]
pub fn find_job_problem(#[wasm_bindgen(unchecked_param_type = "JobInput")] job: &JsValue) -> Answer {
    let job = from_js::<JobInput>("a job", job)?.job();
    check_size(&job)?;
    to_js(&problems::first_of(&job, &engine()))
}
