//! How a coordinator handles reports from workers (§3.3): the first completion of a task counts, a failed
//! task is tried again or fails the job, and a map runs again if its output was lost.

use super::Coordinator;
use super::events::Event;
use super::task_table::TaskTable;
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::config::{Output, Timer};
use crate::protocols::mapreduce::counters::Counters;
use crate::protocols::mapreduce::job::{JobId, Phase, TaskId};
use crate::protocols::mapreduce::message::{AttemptOutcome, Call, FileRequest};
use crate::protocols::mapreduce::note::Note;
use crate::protocols::mapreduce::rules::Rule;
use crate::protocols::mapreduce::script::Failure;
use crate::protocols::mapreduce::view::{CoordinatorRole, JobFailure, Stage, TaskState};

/// The attempt that a report is about, and the number of the report.
#[derive(Clone, Copy)]
pub(super) struct ReportId {
    pub(super) call: Call,
    pub(super) job: JobId,
    pub(super) task: TaskId,
    pub(super) attempt: u32,
}

/// Handling of reports.
impl Coordinator {
    /// Handles a worker's report that the attempt in `report_id` has ended. Returns true if the report may be
    /// acknowledged now.
    pub(super) fn handle_report(
        &mut self,
        at: Time,
        worker: NodeId,
        report_id: ReportId,
        ending: &AttemptOutcome,
        out: &mut impl Outbox<Coordinator>,
    ) -> bool {
        let rules = self.config.rules;
        let ReportId { call, job: id, mut task, attempt } = report_id;
        if self.replication.is_newer_than_known(id) {
            // Another coordinator has accepted this job. The report must reach that coordinator, so the
            // worker has to send it again.
            out.note(Note::NotInCharge);
            self.suspect_successor(at);
            return false;
        }
        let Some(job) = &self.job else {
            out.note(Note::ReportOfOtherJob);
            return true;
        };

        if !rules.obeys(Rule::ReportsMatched) {
            // Without this rule the coordinator looks only at the task's number, and assumes the phase that
            // is running now.
            task.phase = if job.view.stage <= Stage::Map { Phase::Map } else { Phase::Reduce };
        } else if job.view.id != id {
            out.note(Note::ReportOfOtherJob);
            return true;
        }

        // The report is unmatched if the job has no such task, or if this attempt was never handed out.
        let known_task = job.view.task(task);
        let was_handed_out = known_task.is_some_and(|known| (1..=known.attempts).contains(&attempt));
        if known_task.is_none() || rules.obeys(Rule::ReportsMatched) && !was_handed_out {
            out.note(Note::ReportUnmatched);
            // Another coordinator may have handed out this attempt after it took charge. The report is not
            // acknowledged, so the worker sends it again until it reaches that coordinator.
            return known_task.is_none() || self.replication.role == CoordinatorRole::Alone;
        }

        match ending {
            // A worker that hears nothing repeats its report for ever. If that completed the map again, it
            // would beat every new attempt, and no reduce task could read the output.
            AttemptOutcome::Completed(_) if self.is_lost_attempt_at_open_task(worker, task, attempt) => {
                out.note(Note::ReportOfLostOutput);
                true
            }
            AttemptOutcome::Completed(counters) => {
                if self.needs_no_more_work(task) {
                    // The report is late and need not be recorded. `complete_task` notes it as late.
                    self.complete_task(at, worker, task, attempt, counters, out);
                } else if !self.replication.is_recording_completion(task) {
                    // The usual case. A single coordinator calls `complete_task` for this event at once. One
                    // with a standby does so when the event is stored.
                    let counters = counters.clone();
                    self.propose(at, Event::Completed { worker, call, task, attempt, counters }, out);
                }
                // A completion is acknowledged only when it counts. Until then the worker repeats its report,
                // to another coordinator if the one in charge has changed.
                self.needs_no_more_work(task)
            }
            AttemptOutcome::Failed(failure) => {
                self.handle_failed_attempt(at, worker, task, attempt, failure, out);
                true
            }
            AttemptOutcome::Unread { map, attempt: map_attempt, silent } => {
                // A copy of an old report says nothing about the workers as they are now.
                let is_new =
                    job.is_in_progress(task, worker, attempt) || self.is_completed_by(*map, *map_attempt);
                let Some(job) = self.job.as_mut().filter(|job| job.view.is_running()) else { return true };
                // The reduce becomes idle again, unless another attempt at it still runs.
                job.end_attempt(task, attempt);

                if silent.is_empty() {
                    self.handle_missing_output(at, *map, *map_attempt, out);
                } else if is_new {
                    self.blame_for_failed_fetch(at, worker, silent, out);
                }
                true
            }
        }
    }

    /// Returns true if a task needs no more work, because it is completed or the job has ended.
    fn needs_no_more_work(&self, task: TaskId) -> bool {
        let completed = |job: &TaskTable| job.view.task(task).is_none_or(|task| task.is_completed());
        self.job.as_ref().is_none_or(|job| !job.view.is_running() || completed(job))
    }

    /// The output of a map on an excluded worker counts as lost too, because no reduce task could fetch it.
    fn is_lost_attempt_at_open_task(&self, worker: NodeId, task: TaskId, attempt: u32) -> bool {
        let is_out_of_reach = task.phase == Phase::Map && self.is_excluded(worker);
        let is_lost = self.job.as_ref().is_some_and(|job| job.has_lost_output(task, attempt));
        self.config.ignores_lost_attempts && !self.needs_no_more_work(task) && (is_lost || is_out_of_reach)
    }

    /// Counts a task as completed by this attempt, and ends the job after its last task. A second
    /// completion is only noted as late.
    pub(super) fn complete_task(
        &mut self,
        at: Time,
        worker: NodeId,
        task: TaskId,
        attempt: u32,
        counters: &Counters,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let rules = self.config.rules;
        let Some(job) = &mut self.job else { return };
        let is_repeat = job.view.task(task).is_some_and(|task| task.is_completed());
        job.view.late_reports += u32::from(is_repeat);

        // Users can switch rules off to see what breaks. Without `FirstCompletionWins` a repeat completes the
        // task again, and without `CountersOnce` its counters are added again.
        if !job.view.is_running() || is_repeat && rules.obeys(Rule::FirstCompletionWins) {
            if job.view.is_running() && !rules.obeys(Rule::CountersOnce) {
                job.add_counters(task, counters, rules);
            }
            out.note(Note::ReportLate);
            return;
        }

        job.complete(task, worker, attempt, counters, rules);
        if job.has_all_output() {
            self.end_job(at, None, out);
        }
    }

    /// Handles a failure of the program. The task is tried again; after too many failures the job fails.
    fn handle_failed_attempt(
        &mut self,
        at: Time,
        worker: NodeId,
        task: TaskId,
        attempt: u32,
        failure: &Failure,
        out: &mut impl Outbox<Coordinator>,
    ) {
        // `accepts_failure` is true if the attempt is in progress, or has timed out while its task is still
        // not completed.
        let Some(job) = self
            .job
            .as_mut()
            .filter(|job| job.view.is_running() && job.accepts_failure(task, worker, attempt))
        else {
            out.note(Note::ReportLate);
            return;
        };

        out.note(Note::AttemptFailed);
        // If the job allows it, a record on which the program has failed twice is left out of later attempts
        // (§4.6).
        let (will_retry, skips_record) = job.record_failure(task, attempt, failure, &self.config);
        if skips_record {
            out.note(Note::RecordSkipped);
        }
        if !will_retry {
            out.note(Note::JobFailed);
            self.propose(at, Event::Failed(JobFailure { task, failure: failure.clone() }), out);
        }
    }

    /// Handles a report that a map's worker does not have the output of the attempt `map_attempt` (§3.3). The map
    /// runs again, and then the reduce.
    fn handle_missing_output(
        &mut self,
        at: Time,
        map: u32,
        map_attempt: u32,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let Some(job) = &self.job else { return };

        // With the paper's scheduling all maps of that worker run again, because they are as hard to read.
        if self.config.is_paper()
            && let Some(Some(source)) = job.sources().get(map as usize)
            && source.attempt == map_attempt
        {
            return self.rerun_maps_of(at, source.worker, out);
        }

        if self.is_completed_by(map, map_attempt) && self.obeys(Rule::RerunLostMaps) {
            self.propose(at, Event::Lost { map, attempt: map_attempt }, out);
        }
    }

    /// Ends the attempts of a failed worker, and runs its completed maps again.
    pub(super) fn reset_worker(&mut self, at: Time, worker: NodeId, out: &mut impl Outbox<Coordinator>) {
        let Some(job) = &mut self.job else { return };
        job.end_attempts_of(worker);
        self.rerun_maps_of(at, worker, out);
    }

    /// Runs all maps again that a worker has completed, because their output is on its disk (§3.3).
    fn rerun_maps_of(&mut self, at: Time, worker: NodeId, out: &mut impl Outbox<Coordinator>) {
        if !self.obeys(Rule::RerunLostMaps) {
            return;
        }
        // Without reduce tasks, the output of a map is safe in the shared file system.
        let Some(job) = self.job.as_ref().filter(|job| !job.view.job.is_map_only()) else { return };

        for (map, source) in (0..).zip(job.sources().iter()) {
            if let Some(source) = source
                && source.worker == worker
            {
                self.propose(at, Event::Lost { map, attempt: source.attempt }, out);
            }
        }
    }

    /// Handles the loss of the output of this attempt at the map task `map`: the task runs again if this
    /// attempt had completed it.
    pub(super) fn rerun_lost_map(&mut self, map: u32, attempt: u32, out: &mut impl Outbox<Coordinator>) {
        if self.is_completed_by(map, attempt)
            && let Some(job) = self.job.as_mut().filter(|job| job.view.is_running())
        {
            out.note(Note::OutputLost);
            job.reset_lost_map(map);
        }
    }

    /// Returns true if the map task `map` counts as completed by the attempt with the number `map_attempt`.
    fn is_completed_by(&self, map: u32, map_attempt: u32) -> bool {
        let state = self.job.as_ref().and_then(|job| job.view.task(TaskId::map(map))).map(|task| task.state);
        matches!(state, Some(TaskState::Completed { attempt, .. }) if attempt == map_attempt)
    }

    /// Ends the job, as failed if `failure` is given and otherwise as done: saves the journal, tells the
    /// host, and removes the temporary files. If another job of its chain follows, that begins when they are
    /// removed.
    pub(super) fn end_job(
        &mut self,
        at: Time,
        failure: Option<JobFailure>,
        out: &mut impl Outbox<Coordinator>,
    ) {
        let Some(job) = &mut self.job else { return };
        let id = job.view.id;

        // Replicated coordinators use the end time in the shared state, so that all of them show the same
        // time.
        let shared_end = self.replication.state.job.as_ref().and_then(|job| job.over_at);
        job.finish(shared_end.unwrap_or(at), failure, &self.config.engine);
        if job.disarm_timer() {
            out.cancel_timer(Timer::Overdue);
        }

        if job.next_job.is_none() {
            let output = if job.view.failure.is_some() {
                Output::JobFailed { job: id }
            } else {
                Output::JobDone { job: id }
            };
            self.journal.running = None;
            self.save_journal(out);
            out.output(output);
        }
        self.remove_temporary_files(id, out);
    }

    /// Asks the shared file system to remove the temporary files that attempts of the job `id` have left
    /// behind.
    pub(super) fn remove_temporary_files(&mut self, id: JobId, out: &mut impl Outbox<Coordinator>) {
        self.send_file_request(FileRequest::RemoveTemporary { job: id }, out);
    }
}
