//! Runs of MapReduce in which failed nodes stay away.
//!
//! Every fault of a swarm ends after a while, so the return of a worker rescues a coordinator that has missed
//! its failure. These runs begin with such faults too. Where a swarm's recovery phase would begin, nodes
//! start to fail until further notice: time repairs nothing, and only the progress of a job brings the next
//! failure or repair. A job that needs a failed node therefore hangs, which violates `job-in-time`.

mod failures;
mod chain;

use super::driven_run::{DrivenRun, JOB_LIMIT, Observers, unfinished_job};
use failures::Failures;
use splitbrain::base::time::{Span, Time};
use splitbrain::check::{Property, StepTime, Verdicts};
use splitbrain::cluster::config::{Coordination, MapReduce};
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::cluster::{Act, Monitor};
use splitbrain::protocols::mapreduce::{CoordinatorRole, CoordinatorView, Engine, JobId, Stage, StoreView};
use splitbrain::sim::timeline::System;
use splitbrain::swarm::play::{Play, Turn};
use splitbrain::swarm::rng::Rng;
use splitbrain::swarm::trigger::{self, Trigger};
use splitbrain::swarm::{Plan, Profile};
use splitbrain_script::QuickJs;
use std::rc::Rc;

/// The most steps of a run, so that it also ends if time stops advancing.
const MAX_STEPS: u64 = 2_000_000;

/// The purpose of this module's random draws. It differs from all purposes of a plan.
const RNG_KEY: u64 = 100;

/// The seeds take turns at these designs: the lab, the lab with long polling, and the paper, which has the
/// most code for failures.
const DESIGNS: [Option<MapReduce>; 4] =
    [None, Some(MapReduce::Lab), Some(MapReduce::Paper), Some(MapReduce::Paper)];

/// The jobs of a run.
#[derive(Clone, Copy)]
pub(super) enum Jobs {
    /// The built-in programs, as in a swarm.
    BuiltIn,
    /// A user's program of several steps.
    Chains,
}

/// A run at one moment.
pub(super) struct Outages {
    play: Play,
    observers: Observers,
    jobs: Jobs,
    failures: Failures,
    rng: Rng,
    /// The first job that ends after this time is the last.
    end: Time,
    submitted: u32,
    /// The earliest time for the next submission.
    next_submission: Time,
    /// The latest job that has ended, by itself or as a step of a chain.
    ended: JobId,
    /// The time from which [`JOB_LIMIT`] counts.
    waiting_since: Time,
    /// The violations that this module has found. The cluster's own checkers report to its `Monitor`.
    verdicts: Verdicts,
}

/// Draws the plan of a seed.
pub(super) fn plan(seed: u64, profile: &Profile, seconds: u32) -> Plan {
    let scheduling = DESIGNS[(seed % DESIGNS.len() as u64) as usize];
    let mut plan = Plan::draw(seed, &Profile { scheduling, recovery: 1_000, ..*profile }, seconds);
    plan.config.engine = Engine::new(Rc::new(QuickJs));
    plan
}

impl Outages {
    pub(super) fn new(mut plan: Plan, jobs: Jobs, prepare: fn(Monitor) -> Monitor) -> Outages {
        let (monitor, world) = Monitor::open(&plan.config).expect("a drawn cluster is valid");
        // This run submits the jobs and decides when it is over, not the adversary.
        plan.has_jobs = false;
        let end = std::mem::replace(&mut plan.end, Time(u64::MAX));
        Outages {
            observers: Observers::new(&plan),
            jobs,
            failures: Failures::new(&plan.config),
            rng: Rng::new(plan.seed, RNG_KEY),
            end,
            submitted: 0,
            next_submission: Time::ZERO,
            ended: JobId(0),
            waiting_since: plan.recovery_from.expect("the plan has a recovery phase"),
            verdicts: Verdicts::new(),
            play: Play::new(plan, prepare(monitor), world, Vec::new()),
        }
    }

    /// Runs until the last job has ended, or until a property is violated.
    pub(super) fn run(mut self) -> DrivenRun {
        while self.verdicts.all_hold() && self.play.monitor.verdicts().all_hold() && self.advance() {}
        DrivenRun { play: self.play, observers: self.observers, verdicts: self.verdicts }
    }

    /// Takes one turn, and reacts to it. Returns false after the last job.
    fn advance(&mut self) -> bool {
        let turn = self.play.turn(&mut self.observers);
        let now = self.play.world.now();
        self.verdicts.begin_step(StepTime { step: self.play.world.steps(), at: now });
        self.check_progress();
        if turn != Turn::Stepped {
            return true;
        }
        if self.play.plan.recovery_from < Some(now) {
            self.fail_or_repair();
        }
        // A deposed coordinator looks idle, and another job would tell it that it is deposed.
        if now < self.next_submission || unfinished_job(&self.play).is_some() {
            return true;
        }
        let Some((idle, store)) = self.idle_coordinator().cloned().zip(self.store().cloned()) else {
            return true;
        };
        self.check_last_job(&idle, &store);
        if now >= self.end {
            return false;
        }
        self.submit();
        true
    }

    /// Reports a violation if no job has ended for too long.
    fn check_progress(&mut self) {
        let Play { world, monitor, .. } = &self.play;
        if let Some(job) = monitor.known_job(None).filter(|job| job.id > self.ended && !job.is_running()) {
            self.ended = job.id;
            self.waiting_since = self.waiting_since.max(world.now());
        }
        if world.now() > self.waiting_since + JOB_LIMIT {
            let since = self.waiting_since;
            let failed = self.failures.describe();
            let why = || format!("no job has ended since {since}. These nodes have failed: {failed}.");
            self.verdicts.broken(Property::JobInTime, &[], why);
        }
        if world.steps() > MAX_STEPS {
            let why = || format!("the run has taken more than {MAX_STEPS} steps.");
            self.verdicts.broken(Property::PacedRetries, &[], why);
        }
    }

    /// Applies the failure or repair that is due, if a worker has made progress in the last step.
    fn fail_or_repair(&mut self) {
        if !matches!(trigger::after(self.play.world.last_step()), Some((Trigger::Worked, _))) {
            return;
        }
        for fault in self.failures.after_progress(&mut self.rng) {
            self.play.act(fault.into(), None, &mut self.observers);
            self.waiting_since = self.play.world.now();
        }
    }

    /// Returns the coordinator in charge, if it is ready for a job.
    fn idle_coordinator(&self) -> Option<&CoordinatorView> {
        let Play { world, monitor, .. } = &self.play;
        let view = coordinator(world, in_charge(world, monitor.roster())?)?;
        let leads = matches!(view.role, CoordinatorRole::Alone | CoordinatorRole::InCharge);
        let is_idle = !view.is_running() && !view.is_claiming;
        (leads && is_idle).then_some(view)
    }

    /// Returns the shared file system, if it is up.
    fn store(&self) -> Option<&StoreView> {
        match self.play.world.view(self.play.monitor.roster().store()?)? {
            View::Store(store) => Some(store),
            _ => None,
        }
    }

    /// Checks how the last job of an idle coordinator has ended.
    fn check_last_job(&mut self, idle: &CoordinatorView, store: &StoreView) {
        let Play { plan, monitor, .. } = &self.play;
        if let (Some(last), Jobs::Chains) = (&idle.job, self.jobs)
            && let Err(why) = chain::compare(last, store, monitor, &plan.config.engine)
        {
            self.verdicts.broken(Property::OutputEqualsSequential, &[], || why);
        }
        if let Some(lost) = idle.died
            && plan.config.coordinator == Coordination::Replicated
            && was_loaded(lost, monitor)
        {
            let why = || format!("{lost} was lost in a take-over, although its inputs were in the store.");
            self.verdicts.broken(Property::NoTaskForgotten, &[], why);
        }
    }

    fn submit(&mut self) {
        let built_in = self.play.plan.job(self.submitted);
        let job = match self.jobs {
            Jobs::BuiltIn => built_in,
            Jobs::Chains => chain::draw(&built_in, &mut self.rng),
        };
        self.submitted += 1;
        self.next_submission = self.play.world.now() + self.rng.within(Span::millis(1), Span::secs(2));
        self.failures.begin_job(&mut self.rng);
        self.play.act(Act::Submit { job }, None, &mut self.observers);
    }
}

/// Returns true if the inputs of a job have reached the store. Until then, only the coordinator that accepted
/// the job has them.
fn was_loaded(job: JobId, monitor: &Monitor) -> bool {
    match monitor.known_job(Some(job)) {
        Some(known) => known.stage != Stage::Loading,
        // The job has not begun. In a chain, its inputs are the output of the job before.
        None => {
            monitor.known_job(Some(JobId(job.0 - 1))).is_some_and(|before| before.stage.is_between_steps())
        }
    }
}
