//! One run: it carries out a plan, with every checker and counter.

use super::effect::{Counts, Effects};
use super::kind::Kind;
use super::plan::Plan;
use super::play::{Observer, Play, Turn};
use super::recovery::{Recovery, StableLeader};
use super::reference_store::ReferenceStore;
use super::step_limit::StepLimit;
use super::tally::{Costs, Counter, Tally};
use crate::base::time::Time;
use crate::check::{Property, StepTime, Verdicts, Violation};
use crate::cluster::act::Act;
use crate::cluster::progress::HandOvers;
use crate::cluster::{AnyNode, Monitor};
use crate::sim::World;
use crate::sim::timeline::{SavedRun, System};
use alloc::string::String;
use alloc::vec::Vec;

/// A run at one moment.
#[derive(Clone, Debug)]
pub struct Run {
    /// The simulated cluster (`world`), its own checkers (`monitor`), the plan and the adversary.
    play: Play,
    observers: Observers,
}

/// The counters and checkers that a run with random faults has in addition to the cluster's own checkers.
#[derive(Clone, Debug)]
struct Observers {
    /// Counts the faults that changed an outcome.
    effects: Effects,
    counter: Counter,
    /// Checks that the cluster makes progress in the recovery phase; none until the recovery phase begins.
    recovery: Option<Recovery>,
    stable_leader: Option<StableLeader>,
    /// Checks the key/value service against a second, simple store.
    reference_store: ReferenceStore,
    /// Limits the steps in a simulated second. Too many violate `PacedRetries`.
    step_limit: StepLimit,
    /// Checks that each transfer of leadership ends.
    hand_overs: HandOvers,
    /// The violations that the checkers above have found. All other checkers report to `monitor`.
    verdicts: Verdicts,
}

/// The outcome of a run.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    /// Its seed.
    pub seed: u64,
    /// The number of steps.
    pub steps: u64,
    /// The time at its end.
    pub at: Time,
    /// The fingerprint of all steps.
    pub fingerprint: u64,
    /// Counts of what the cluster did.
    pub tally: Tally,
    /// Its highest costs.
    pub costs: Costs,
    /// The faults that changed an outcome.
    pub faults: Counts,
    /// The time until there was a leader after all faults, in hundredths of the longest election timeout.
    pub time_to_leader: Option<u64>,
    /// The violations, oldest first.
    pub violations: Vec<Violation>,
    /// If a user's program broke a property: what its servers printed, and where they are stuck.
    pub trace: Vec<String>,
}

impl Run {
    /// Creates the run of a plan, with its cluster and all checkers, before the first step.
    ///
    /// # Panics
    /// If the plan's cluster is not valid. A drawn plan always is.
    pub fn new(plan: Plan) -> Run {
        let (monitor, world) = match Monitor::open(&plan.config) {
            Ok(opened) => opened,
            Err(why) => panic!("seed {} draws an invalid cluster: {why}", plan.seed),
        };
        let observers = Observers {
            effects: Effects::new(&plan),
            counter: Counter::new(&plan.config),
            recovery: None,
            stable_leader: StableLeader::new(&plan),
            reference_store: ReferenceStore::default(),
            step_limit: StepLimit::default(),
            hand_overs: HandOvers::new(&plan.config),
            verdicts: Verdicts::new(),
        };
        // `only_checks` keeps the verdicts the same, but skips the records that only the page needs.
        Run { play: Play::new(plan, monitor.only_checks(), world, Vec::new()), observers }
    }

    /// Returns the same run with checkers that [forget](Monitor::forgetting), as those of the page do. Call it
    /// before the first step. If they need a forgotten entry, the run starts over with checkers that keep all.
    #[must_use]
    pub fn forgetting(mut self, margin: u16) -> Run {
        self.play.monitor = self.play.monitor.forgetting(margin);
        self
    }

    /// Runs until the plan's end.
    pub fn to_the_end(self) -> Outcome {
        self.until(|_| false)
    }

    /// Runs until the plan's end, or until a property is violated for which `stops_at` returns true.
    pub fn until(mut self, stops_at: impl Fn(Property) -> bool) -> Outcome {
        self.advance_until(stops_at);
        self.outcome()
    }

    /// Runs until the plan's end, or until any property is violated. Returns the outcome and the run as a
    /// saved run, which opens where it ended.
    pub fn trial(self) -> (Outcome, SavedRun<Monitor>) {
        self.trial_until(|_| true)
    }

    /// Like [`trial`](Run::trial), but only a property for which `stops_at` returns true ends the run.
    pub fn trial_until(mut self, stops_at: impl Fn(Property) -> bool) -> (Outcome, SavedRun<Monitor>) {
        self.advance_until(stops_at);
        let saved = self.play.saved_run();
        (self.outcome(), saved)
    }

    /// Runs until the plan's end and returns the run as a saved run that can be replayed and opened in the
    /// page.
    pub fn saved_run(mut self) -> SavedRun<Monitor> {
        while self.advance() {}
        self.play.saved_run()
    }

    /// Advances until the run ends, or until a property is violated for which `stops_at` returns true.
    fn advance_until(&mut self, stops_at: impl Fn(Property) -> bool) {
        while self.advance() {
            if !(self.play.monitor.verdicts().all_hold() && self.observers.verdicts.all_hold())
                && self.violations().any(|violation| stops_at(violation.property))
            {
                break;
            }
        }
    }

    /// Returns the violations so far: first those of the cluster's own checkers, then those of this run's
    /// additional checks.
    fn violations(&self) -> impl Iterator<Item = &Violation> {
        let found =
            self.play.monitor.verdicts().violations().iter().chain(self.observers.verdicts.violations());
        found.map(|violation| &**violation)
    }

    /// Ends the run and returns its summary, with the violations in the order in which they happened. If the
    /// servers ran a user's program and a property broke, adds what they printed and where they are stuck.
    fn outcome(self) -> Outcome {
        let mut violations: Vec<Violation> = self.violations().cloned().collect();
        violations.sort_by_key(|violation| violation.moment);
        let (Play { plan, world, monitor, .. }, Observers { counter, effects, recovery, .. }) =
            (&self.play, &self.observers);
        let mut trace = Vec::new();
        if let Some(first) = violations.first_mut().filter(|_| plan.config.program.is_some()) {
            trace = monitor.evidence().trace(world, monitor.roster());
            // For a lack of progress, `explain` adds which server waits for a lock or is behind.
            if first.property.is_liveness() {
                first.why = monitor.evidence().explain(&first.why, world, monitor.roster());
            }
        }
        Outcome {
            seed: plan.seed,
            steps: world.steps(),
            at: world.now(),
            fingerprint: world.fingerprint(),
            tally: counter.tally(),
            costs: counter.costs(),
            faults: effects.counts().clone(),
            time_to_leader: recovery.as_ref().and_then(|recovery| recovery.time_to_leader(plan)),
            violations,
            trace,
        }
    }

    /// Takes one step of the world or does one action of the adversary, and starts the checks of progress
    /// once all faults are over. Returns false at the end of the run, or if it takes so many steps per second
    /// that it might never end.
    fn advance(&mut self) -> bool {
        let Run { play, observers } = self;
        if observers.verdicts.of(Property::PacedRetries).is_some() {
            return false;
        }
        let turn = play.turn(observers);
        if play.monitor.needs_replay() {
            *self = Run::new(play.plan.clone());
            return true;
        }
        if turn == Turn::Stepped {
            return true;
        }
        let Play { plan, world, adversary, .. } = play;
        // The adversary must also have done the actions that end the faults, which are due at once.
        let faults_are_over = adversary.is_recovering() && adversary.due() > world.now();
        if faults_are_over && observers.recovery.is_none() && plan.recovery_from.is_some() {
            observers.recovery = Some(Recovery::new(plan, world));
        }
        // A time limit may have passed between the last step and the end of the run.
        if turn == Turn::Over
            && let Some(recovery) = &mut observers.recovery
        {
            recovery.check(world, &mut observers.verdicts);
        }
        turn != Turn::Over
    }
}

impl Observer for Observers {
    /// Shows a fault's action, before it is done, to the counter of faults that have an effect.
    fn before(&mut self, act: &Act, kind: Kind, world: &World<AnyNode>) {
        self.effects.before(act, kind, world);
    }

    /// Shows the last step to each of this run's counters and additional checkers.
    fn see(&mut self, world: &World<AnyNode>, monitor: &Monitor) {
        self.verdicts.begin_step(StepTime { step: world.steps(), at: world.now() });
        self.step_limit.see(&mut self.verdicts);
        self.reference_store.see(world, monitor, &mut self.verdicts);
        self.hand_overs.see(world, &mut self.verdicts);
        self.effects.see(world);
        self.counter.see(world.last_step());
        if let Some(stable_leader) = &mut self.stable_leader {
            stable_leader.see(world, self.recovery.is_some().then_some(&mut self.verdicts));
        }
        if let Some(recovery) = &mut self.recovery {
            recovery.see(world, &mut self.verdicts);
        }
    }
}
