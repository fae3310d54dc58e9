//! Submitting a MapReduce job, and waiting for its output.

use super::waits::Waits;
use super::{Error, Simulation};
use crate::base::time::Span;
use crate::cluster::attempts::Attempts;
use crate::cluster::config::Coordination;
use crate::cluster::nodes::{self, View};
use crate::cluster::{Act, Monitor, roster};
use crate::node::NodeId;
use crate::protocols::mapreduce::{
    CoordinatorRole, CoordinatorView, Job, JobFailure, JobId, JobView, Output, Refused, RustJob, Stage, chain,
};
use crate::sim::timeline::Timeline;
use alloc::string::{String, ToString};
use alloc::vec::Vec;

const DEFAULT_JOB_TIMEOUT: Span = Span::secs(3_600);

const STILL_RUNNING: &str = "another job is still running: wait for it with `until_output`";

/// A job that a [`Simulation`] can run. Its calls convert a [`Job`] or a [`RustJob`] by themselves.
#[derive(Clone, Debug)]
#[non_exhaustive]
pub enum AnyJob {
    /// A job with a built-in program or a script.
    Program(Job),
    /// A job with two Rust functions.
    Rust(RustJob),
}

/// The output of a finished job.
#[derive(Clone, Debug, PartialEq, Eq)]
#[non_exhaustive]
pub struct JobOutput {
    /// The text of each output file, from `mr-out-0` on.
    pub files: Vec<String>,
    /// True if the output equals that of a sequential run. Otherwise [`Simulation::verdicts`] has the first
    /// difference.
    pub equal: bool,
}

/// MapReduce.
impl Simulation {
    /// Submits a job, runs until it has ended, and returns its output.
    pub fn run_job(&mut self, job: impl Into<AnyJob>) -> Result<JobOutput, Error> {
        let deadline = self.deadline(DEFAULT_JOB_TIMEOUT);
        let job = self.submit(job)?;
        self.wait_for_output(job, deadline)
    }

    /// Submits a job, and runs only until the coordinator has accepted it. Add faults after this, and then
    /// call [`until_output`](Simulation::until_output).
    pub fn submit(&mut self, job: impl Into<AnyJob>) -> Result<JobId, Error> {
        if coordinator(&self.timeline).is_none() {
            return Err(Error::Refused("this cluster has no workers: open one with workers".into()));
        }
        if coordinator_view(&self.timeline).is_some_and(|view| view.is_running() || view.is_claiming) {
            return Err(Error::Refused(STILL_RUNNING.into()));
        }

        match job.into() {
            AnyJob::Program(job) => self.act(Act::Submit { job })?,
            AnyJob::Rust(job) => self.submit_rust_job(job)?,
        }
        self.wait_for_acceptance(self.deadline(DEFAULT_JOB_TIMEOUT))
    }

    /// Runs until a job has ended, and returns its output. Jobs are numbered from 1, also those of `submit`
    /// lines.
    pub fn until_output(&mut self, job: JobId) -> Result<JobOutput, Error> {
        self.wait_for_output(job, self.deadline(DEFAULT_JOB_TIMEOUT))
    }

    /// Returns the workers' attempts at the tasks of the last job.
    pub fn attempts(&self) -> &Attempts {
        self.timeline.system().attempts()
    }

    fn submit_rust_job(&mut self, job: RustJob) -> Result<(), Error> {
        let config = self.timeline.config();
        if config.coordinator == Coordination::Replicated {
            let why =
                "replicated coordinators cannot store the functions of a `RustJob`: use a plain coordinator";
            return Err(Error::Refused(why.into()));
        }

        let job = job.attach_to(&config.engine, self.rust_jobs);
        self.act(Act::Submit { job })?;
        self.rust_jobs += 1;
        // Asking for the trace makes the timeline record its latest steps, and compare a replay with them.
        drop(self.timeline.trace());
        Ok(())
    }
}

/// Returns how a job has ended; none while it runs, or while the storage is down.
pub(super) fn outcome(run: &Timeline<Monitor>, job: JobId) -> Option<Result<JobOutput, Error>> {
    let monitor = run.system();
    let last = last_of_chain(monitor, job)?;
    if let Some(failure) = &last.failure {
        return Some(Err(Error::JobFailed(JobFailure::clone(failure))));
    }
    if last.stage != Stage::Done {
        let view = coordinator_view(run)?;
        // A coordinator that works alone may crash before it has saved the job's number.
        let has_died =
            view.died == Some(last.id) || view.role == CoordinatorRole::Alone && view.job.is_none();
        let is_replaced = monitor.known_job(None)?.id > last.id;
        return (has_died || is_replaced).then_some(Err(Error::JobLost(job)));
    }

    let equal = monitor.output_is_equal(last.id)?;
    let View::Store(store) = run.world().view(monitor.roster().store()?)? else { return None };
    let files: Vec<String> = store.outputs(last.id).map(|(_, file)| file.text()).collect();
    if files.len() < last.job.output_files() as usize {
        return Some(Err(Error::JobLost(job)));
    }
    Some(Ok(JobOutput { files, equal }))
}

/// Returns the job itself or, if its program has several steps, the job of its latest step.
fn last_of_chain(monitor: &Monitor, first: JobId) -> Option<&JobView> {
    let newest = monitor.known_job(None)?.id;
    let mut jobs = (first.0..=newest.0).filter_map(|number| monitor.known_job(Some(JobId(number))));
    jobs.rfind(|view| view.id == first || chain::first_job(&view.job.spec().app) == Some(first))
}

pub(super) fn coordinator(run: &Timeline<Monitor>) -> Option<NodeId> {
    roster::in_charge(run.world(), run.system().roster())
}

fn coordinator_view(run: &Timeline<Monitor>) -> Option<&CoordinatorView> {
    roster::coordinator(run.world(), coordinator(run)?)
}

pub(super) fn answer_to_submission(output: &nodes::Output) -> Option<Result<JobId, Error>> {
    let nodes::Output::Coordinator(output) = output else { return None };
    let why = match output {
        Output::Accepted { job } => return Some(Ok(*job)),
        Output::Refused(Refused::Running { .. }) => STILL_RUNNING.into(),
        Output::Refused(Refused::NotInCharge) => {
            "the coordinator is not in charge: submit the job again".into()
        }
        Output::Refused(Refused::InvalidJob(error)) => error.to_string(),
        _ => return None,
    };
    Some(Err(Error::Refused(why)))
}

impl From<Job> for AnyJob {
    fn from(job: Job) -> AnyJob {
        AnyJob::Program(job)
    }
}

impl From<RustJob> for AnyJob {
    fn from(job: RustJob) -> AnyJob {
        AnyJob::Rust(job)
    }
}
