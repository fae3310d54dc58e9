//! A run for tests and programs, with calls that wait for a leader, a reply or a job. Start with
//! [`Simulation`]; the [front page](crate) has examples.
//!
//! The waiting calls are those of `splitbrain/simulation` in JavaScript. This module also exports the types
//! that they take, so that one `use` is enough.

mod service;
mod jobs;
mod error;
#[doc(hidden)]
pub mod waits;

pub use crate::base::time::Span;
pub use crate::cluster::Config;
pub use crate::protocols::kv::{Op, Reply};
pub use crate::protocols::mapreduce::{Input, Job, JobId, Program, RustJob};
pub use error::Error;
pub use jobs::{AnyJob, JobOutput};

use crate::base::time::Time;
use crate::check::Verdicts;
use crate::cluster::{Act, Monitor, names};
use crate::node::NodeId;
use crate::scenario::Session;
use crate::sim::timeline::{MAX_TIME, RunPosition, Target, Timeline};
use alloc::format;
use alloc::string::String;
use core::fmt;
use waits::Waits;

const DEFAULT_TIMEOUT: Span = Span::secs(30);

/// A run of a cluster that can wait for results. Simulated time passes only within its calls.
///
/// A violated property does not make a call fail: see [`verdicts`](Simulation::verdicts).
pub struct Simulation {
    timeline: Timeline<Monitor>,
    session: Session,
    timeout: Option<Span>,
    /// The number of [`RustJob`]s that were submitted, in all branches.
    rust_jobs: u32,
}

impl Simulation {
    /// Opens a run at time zero. The same configuration and calls always give the same run.
    pub fn open(mut config: Config) -> Result<Simulation, Error> {
        // The engine will hold the functions of jobs, which must be freed with this run.
        config.engine = config.engine.detached();
        let timeline = Timeline::open(config).map_err(Error::InvalidArgument)?;
        Ok(Simulation { timeline, session: Session::default(), timeout: None, rust_jobs: 0 })
    }

    /// Plays one or more lines of the [scenario language](crate::scenario), such as `crash leader` or
    /// `until a worker is busy`. The lines before a failed one keep their effect. In JavaScript this is `do`.
    pub fn play(&mut self, lines: &str) -> Result<(), Error> {
        self.session.play(&mut self.timeline, lines).map_err(Error::Line)?;
        self.check_usable()
    }

    /// Does an [`Act`] or a [`Fault`](crate::sim::Fault) at this moment. A refused one changes nothing.
    pub fn act(&mut self, act: impl Into<Act>) -> Result<(), Error> {
        self.timeline.act(act).map_err(Error::Refused)
    }

    /// Returns the node with a name such as `S1`, `C1` or `leader`. Only lines know the names that
    /// a `name` line gives.
    pub fn node(&self, name: &str) -> Result<NodeId, Error> {
        let roster = self.timeline.system().roster();
        names::node(name, roster, Some(self.timeline.world()), &[]).map_err(Error::InvalidArgument)
    }

    /// Runs for a duration. A run lasts at most one simulated day.
    pub fn run_for(&mut self, duration: Span) -> Result<(), Error> {
        let at = self.now().at + duration;
        if at > MAX_TIME {
            return Err(Error::InvalidArgument(format!("a run ends at {MAX_TIME}: use a shorter duration")));
        }
        while self.timeline.step(at) {}
        self.check_usable()
    }

    /// Takes steps until the condition holds. It takes none if the condition holds already.
    pub fn until(&mut self, mut condition: impl FnMut(&Simulation) -> bool) -> Result<(), Error> {
        self.wait(self.deadline(DEFAULT_TIMEOUT), "the condition", |run| condition(run).then_some(()))
    }

    /// Sets how long each later call waits, in simulated time. The default is 30 seconds, and an hour for a
    /// job. An `until` line has its own limit: `until a leader within 5 s`.
    pub fn set_timeout(&mut self, timeout: Span) {
        self.timeout = Some(timeout);
    }

    /// Returns the present moment.
    pub fn now(&self) -> RunPosition {
        self.timeline.now()
    }

    /// Goes to a moment that [`now`](Simulation::now) has returned. From there, waiting replays the recorded
    /// actions, and a new action starts a branch.
    pub fn seek(&mut self, moment: RunPosition) -> Result<(), Error> {
        let branch = self.timeline.branches().nth(moment.branch as usize);
        if branch.is_none_or(|branch| moment.step > branch.end.step) || moment.at > MAX_TIME {
            return Err(Error::InvalidArgument("this run has no such moment: use one from `now`".into()));
        }
        if moment.branch != self.now().branch {
            self.timeline.switch(moment.branch).map_err(Error::InvalidArgument)?;
        }
        self.timeline.seek(Target { at: moment.at, step: Some(moment.step) }, &mut || true);
        self.check_usable()
    }

    /// Returns the properties that were violated up to this moment.
    pub fn verdicts(&self) -> &Verdicts {
        self.timeline.system().verdicts()
    }

    /// Writes the run up to this moment as a story, which the page and the command can play. It is refused
    /// once the run has a [`RustJob`].
    pub fn story(&self, title: &str) -> Result<String, Error> {
        self.session.story(self.timeline()?, Some(title)).map_err(Error::Refused)
    }

    /// Returns the timeline, which has every node and step, and saves the run. It is refused once the run has
    /// a [`RustJob`], because a timeline shows and saves each job as a [`Program`].
    pub fn timeline(&self) -> Result<&Timeline<Monitor>, Error> {
        if self.rust_jobs > 0 {
            let why = "a timeline or a story cannot hold the functions of a `RustJob`: to repeat this run, run \
                       your program again with the same seed";
            return Err(Error::Refused(why.into()));
        }
        Ok(&self.timeline)
    }

    fn deadline(&self, default_timeout: Span) -> Time {
        MAX_TIME.min(self.now().at + self.timeout.unwrap_or(default_timeout))
    }
}

impl Waits for Simulation {
    fn present(&self) -> &Timeline<Monitor> {
        &self.timeline
    }

    fn step_until(&mut self, deadline: Time) -> bool {
        self.timeline.step(deadline)
    }

    fn check_usable(&self) -> Result<(), Error> {
        if self.timeline.mismatch().is_some() { Err(Error::ReplayDiffers) } else { Ok(()) }
    }
}

impl fmt::Debug for Simulation {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_struct("Simulation").field("now", &self.now()).finish_non_exhaustive()
    }
}
