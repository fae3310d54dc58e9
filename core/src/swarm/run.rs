//! One run: it carries out a plan, with every checker and counter.
//!
//! The *plan* has the cluster and the faults that a seed has drawn, and the *adversary* causes these faults. A *script* is the record from
//! which a run can be replayed.

use super::calm::{Calm, Standing};
use super::effect::{Counts, Effects};
use super::endings::HandOvers;
use super::kind::Kind;
use super::pace::Pace;
use super::plain::Plain;
use super::plan::Plan;
use super::play::{Onlooker, Play, Turn};
use super::tally::{Costs, Counter, Tally};
use crate::base::time::Time;
use crate::check::{Moment, Property, Verdicts, Violation};
use crate::cluster::act::Act;
use crate::cluster::{Member, Watch};
use crate::sim::World;
use crate::sim::timeline::{Script, Subject};
use alloc::string::String;
use alloc::vec::Vec;

/// A run at one moment.
#[derive(Clone, Debug)]
pub struct Run {
    play: Play,
    seen: Seen,
}

/// What a sweep counts and judges besides what every run does.
#[derive(Clone, Debug)]
struct Seen {
    effects: Effects,
    counter: Counter,
    calm: Option<Calm>,
    standing: Option<Standing>,
    plain: Plain,
    pace: Pace,
    hand_overs: HandOvers,
    /// The violations that the checkers above have found. All other checkers report to `watch`.
    overdue: Verdicts,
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
    /// The time until there was a leader after all faults, in hundredths of the longest election time-out.
    pub led_after: Option<u64>,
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
        let (watch, world) = match Watch::open(&plan.config) {
            Ok(opened) => opened,
            Err(why) => panic!("seed {} draws a cluster that cannot be: {why}", plan.seed),
        };
        let seen = Seen {
            effects: Effects::new(&plan),
            counter: Counter::new(&plan.config),
            calm: None,
            standing: Standing::new(&plan),
            plain: Plain::default(),
            pace: Pace::default(),
            hand_overs: HandOvers::new(&plan.config),
            overdue: Verdicts::new(),
        };
        Run { play: Play::new(plan, watch.only_checks(), world, Vec::new()), seen }
    }

    /// Runs until the plan's end.
    pub fn to_the_end(self) -> Outcome {
        self.until(|_| false)
    }

    /// Runs until the plan's end, or until a property is violated for which `counts` returns true.
    pub fn until(mut self, counts: impl Fn(Property) -> bool) -> Outcome {
        self.go_until(counts);
        self.outcome()
    }

    /// Runs until the plan's end, or until any property is violated. Returns the outcome and the run as a script, which opens
    /// where it ended.
    pub fn trial(self) -> (Outcome, Script<Watch>) {
        self.trial_until(|_| true)
    }

    /// Like [`trial`](Run::trial), but only a property for which `counts` returns true ends the run.
    pub fn trial_until(mut self, counts: impl Fn(Property) -> bool) -> (Outcome, Script<Watch>) {
        self.go_until(counts);
        let script = self.play.script();
        (self.outcome(), script)
    }

    /// Runs until the plan's end and returns the run as a script that can be replayed and opened in the page.
    pub fn script(mut self) -> Script<Watch> {
        while self.advance() {}
        self.play.script()
    }

    /// Advances until the run ends, or until a property is violated for which `counts` returns true.
    fn go_until(&mut self, counts: impl Fn(Property) -> bool) {
        while self.advance() {
            if !(self.play.watch.verdicts().all_hold() && self.seen.overdue.all_hold())
                && self.violations().any(|violation| counts(violation.property))
            {
                break;
            }
        }
    }

    /// Returns the violations so far: first those of the cluster's own checkers, then those of this run's additional checks.
    fn violations(&self) -> impl Iterator<Item = &Violation> {
        let found = self.play.watch.verdicts().violations().iter().chain(self.seen.overdue.violations());
        found.map(|violation| &**violation)
    }

    /// Ends the run and returns its summary, with the violations in the order in which they happened. If the servers ran a user's program
    /// and a property broke, adds what they printed and where they are stuck.
    fn outcome(self) -> Outcome {
        let mut violations: Vec<Violation> = self.violations().cloned().collect();
        violations.sort_by_key(|violation| violation.moment);
        let (Play { plan, world, watch, .. }, Seen { counter, effects, calm, .. }) = (&self.play, &self.seen);
        let mut trace = Vec::new();
        if let Some(first) = violations.first_mut().filter(|_| plan.config.program.is_some()) {
            trace = watch.evidence().trace(world, watch.roster());
            if first.property.is_liveness() {
                first.why = watch.evidence().explain(&first.why, world, watch.roster());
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
            led_after: calm.as_ref().and_then(|calm| calm.led_after(plan)),
            violations,
            trace,
        }
    }

    /// Takes one step of the world or does one act of the adversary, and starts the checks of progress once all faults are over.
    /// Returns false at the end of the run, or if it takes so many steps per second that it might never end.
    fn advance(&mut self) -> bool {
        let Run { play, seen } = self;
        if seen.overdue.of(Property::PacedRetries).is_some() {
            return false;
        }
        let turn = play.turn(seen);
        if turn == Turn::Stepped {
            return true;
        }
        let Play { plan, world, adversary, .. } = play;
        let mended = adversary.is_calm() && adversary.due() > world.now();
        if mended && seen.calm.is_none() && plan.calm_from.is_some() {
            seen.calm = Some(Calm::new(plan, world));
        }
        if turn == Turn::Over
            && let Some(calm) = &mut seen.calm
        {
            calm.judge(world, &mut seen.overdue);
        }
        turn != Turn::Over
    }
}

impl Onlooker for Seen {
    /// Shows a fault's act, before it is done, to the counter of faults that have an effect.
    fn before(&mut self, act: &Act, kind: Kind, world: &World<Member>) {
        self.effects.before(act, kind, world);
    }

    /// Shows the last step to each of this run's counters and additional checkers.
    fn see(&mut self, world: &World<Member>, watch: &Watch) {
        self.overdue.begin_step(Moment { step: world.steps(), at: world.now() });
        self.pace.see(&mut self.overdue);
        self.plain.see(world, watch.applied_log(), &mut self.overdue);
        self.hand_overs.see(world, &mut self.overdue);
        self.effects.see(world);
        self.counter.see(world.last_step());
        if let Some(standing) = &mut self.standing {
            standing.see(world, self.calm.is_some().then_some(&mut self.overdue));
        }
        if let Some(calm) = &mut self.calm {
            calm.see(world, &mut self.overdue);
        }
    }
}
