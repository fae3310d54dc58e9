//! What the runs of `outages` and `recovery` share. They drive a [`Play`] themselves, and add checks of their own.

use splitbrain::base::time::Span;
use splitbrain::check::Verdicts;
use splitbrain::cluster::roster::coordinator;
use splitbrain::cluster::{Act, AnyNode, Monitor};
use splitbrain::protocols::mapreduce::{CoordinatorRole, CoordinatorView, JobView};
use splitbrain::sim::World;
use splitbrain::swarm::effect::Effects;
use splitbrain::swarm::play::{Observer, Play};
use splitbrain::swarm::tally::Counter;
use splitbrain::swarm::{Kind, Outcome, Plan};

/// The time in which a job must make progress. A deposed coordinator needs up to 30 s to notice, a take-over
/// up to 9 s, and each lost map about 4 s.
pub(super) const JOB_LIMIT: Span = Span::secs(90);

/// A run at its end.
pub(super) struct DrivenRun {
    pub(super) play: Play,
    pub(super) observers: Observers,
    /// The violations that the driver has found. The cluster's own checkers report to its `Monitor`.
    pub(super) verdicts: Verdicts,
}

#[derive(Clone)]
pub(super) struct Observers {
    effects: Effects,
    counter: Counter,
}

impl DrivenRun {
    pub(super) fn holds(&self) -> bool {
        self.verdicts.all_hold() && self.play.monitor.verdicts().all_hold()
    }

    pub(super) fn outcome(&self) -> Outcome {
        let Play { plan, world, monitor, .. } = &self.play;
        let violations = monitor.verdicts().violations().iter().chain(self.verdicts.violations());
        Outcome {
            seed: plan.seed,
            steps: world.steps(),
            at: world.now(),
            fingerprint: world.fingerprint(),
            tally: self.observers.counter.tally(),
            costs: self.observers.counter.costs(),
            faults: self.observers.effects.counts().clone(),
            time_to_leader: None,
            violations: violations.map(|violation| (**violation).clone()).collect(),
            trace: Vec::new(),
        }
    }
}

/// Returns the latest job that any coordinator has accepted, unless it has ended or is lost.
pub(super) fn unfinished_job(play: &Play) -> Option<&JobView> {
    let job = play.monitor.known_job(None).filter(|job| job.is_running() || job.stage.is_between_steps())?;
    // A coordinator that works alone may crash before it has saved the job's number.
    let is_lost = |view: &CoordinatorView| {
        view.died >= Some(job.id) || view.role == CoordinatorRole::Alone && view.job.is_none()
    };
    let mut views = play.monitor.roster().coordinators().filter_map(|node| coordinator(&play.world, node));
    (!views.any(is_lost)).then_some(job)
}

impl Observers {
    pub(super) fn new(plan: &Plan) -> Observers {
        Observers { effects: Effects::new(plan), counter: Counter::new(&plan.config) }
    }
}

impl Observer for Observers {
    fn before(&mut self, act: &Act, kind: Kind, world: &World<AnyNode>) {
        self.effects.before(act, kind, world);
    }

    fn see(&mut self, world: &World<AnyNode>, _: &Monitor) {
        self.effects.see(world);
        self.counter.see(world.last_step());
    }
}
