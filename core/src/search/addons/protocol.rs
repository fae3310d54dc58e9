//! Runs a user's protocol under random faults. A few short runs check that it has no error, and
//! that no function keeps state outside the declared fields, because such runs would not replay.

use crate::addons::workshop::scripted::{AssumptionId, ProtocolError};
use crate::base::time::Span;
use crate::cluster::protocol::failure;
use crate::cluster::{Config, Monitor};
use crate::search::attack::Attack;
use crate::search::fault_model::{FaultCounts, FaultModel};
use crate::search::random::FaultCategory;
use crate::search::searchable::Searchable as _;
use crate::sim::timeline::{SavedRun, Target, Timeline};
use crate::swarm::rng::Rng;
use alloc::collections::BTreeMap;
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;

/// The number of runs under faults that a check takes, after one without.
const CHECK_RUNS: u64 = 3;

/// A run of the check lasts at most this long, because it is repeated at each pause in typing.
const MAX_CHECK_TIME: Span = Span::secs(4);

/// The run without faults goes on until liveness is checked, if it has had fewer steps than this and its
/// plan is short.
const FEW_STEPS: u64 = 1_000;

/// Faults go on for at most this long after the last planned request.
const AFTER_THE_PLAN: Span = Span::secs(3);

/// Draws, from `seed`, for how long faults are injected into `run`: they end while planned requests are made,
/// or somewhat later.
pub(in crate::search) fn lasts(run: &Attack<Monitor>, seed: u64) -> Span {
    let plan = run.system.claims().map_or(&[][..], |claims| &claims.program().outline().plan);
    // In microseconds from now; 0 if no request is planned or the last one is past.
    let until_last_request =
        plan.last().map_or(0, |last| Span::millis(last.at.into()).0.saturating_sub(run.world.now().0));
    let longest = Span(until_last_request) + AFTER_THE_PLAN;
    // The 1 selects another sequence of draws than the adversary's, which has the same seed.
    Rng::new(seed, 1).within(Span(longest.0 / 3), longest)
}

/// Runs a protocol from its beginning under the faults of a seed, and then without faults until all planned
/// requests are made and the `eventually` properties are checked. A violation or the limit on steps ends the
/// run sooner.
pub fn run(config: &Config, seed: u64) -> Result<Attack<Monitor>, String> {
    ProtocolSearch::new(config, None)?.run(seed)
}

/// A random search of a protocol from its beginning, under its assumptions or under all but one. The caller
/// chooses the seeds.
#[derive(Clone, Debug)]
pub struct ProtocolSearch {
    config: Config,
    model: FaultModel,
    totals: Totals,
}

impl ProtocolSearch {
    /// Creates a search that drops the assumption `without`, if one is given.
    ///
    /// # Errors
    /// If the protocol does not load, or does not state that assumption.
    pub fn new(config: &Config, without: Option<AssumptionId>) -> Result<ProtocolSearch, String> {
        let mut model = Attack::<Monitor>::open(config)?.system.fault_model();
        if let Some(id) = without {
            if !model.stated.has(id) {
                let stated: Vec<String> = model.in_force().iter().map(|one| one.id.to_string()).collect();
                let stated = if stated.is_empty() { "none".into() } else { stated.join(", ") };
                return Err(format!("`{id}` is not an assumption of this protocol: it states {stated}"));
            }
            model = model.without(id);
        }
        Ok(ProtocolSearch { config: config.clone(), model, totals: Totals::default() })
    }

    /// Does the [`run`] of a seed under this search's assumptions, and adds it to the totals.
    ///
    /// # Errors
    /// If the seed is too large for a saved run.
    pub fn run(&mut self, seed: u64) -> Result<Attack<Monitor>, String> {
        let mut run = Attack::open(&Config { seed, ..self.config.clone() })?.with_model(self.model.clone());
        run.inject(seed, lasts(&run, seed), &FaultCategory::ALL);
        run.recover(self.config.latency);
        self.totals.add(&run);
        Ok(run)
    }

    /// Returns which faults the search may inject.
    pub fn model(&self) -> &FaultModel {
        &self.model
    }

    /// Returns what it has tried so far.
    pub fn totals(&self) -> &Totals {
        &self.totals
    }
}

/// What some runs of a protocol have tried.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
#[non_exhaustive]
pub struct Totals {
    /// The number of all runs.
    pub runs: u32,
    /// The number of runs that reached the limit on steps, or in which `linearizable` did.
    pub given_up: u32,
    /// For each assumption, the number of runs that were discarded because they broke it.
    pub discarded: BTreeMap<AssumptionId, u32>,
    /// The number of the other runs that broke an assumption which the search has dropped.
    pub outside: u32,
    /// The faults of all runs.
    pub faults: FaultCounts,
}

impl Totals {
    pub(in crate::search) fn add(&mut self, run: &Attack<Monitor>) {
        self.runs += 1;
        self.faults += run.injected();
        let is_undecided = run.system.claims().is_some_and(|checker| checker.undecided().next().is_some());
        match run.discarded() {
            Some(breach) => *self.discarded.entry(breach.id).or_default() += 1,
            None if run.is_given_up() || is_undecided => self.given_up += 1,
            None => self.outside += u32::from(!run.system.breaches().is_empty()),
        }
    }
}

/// Loads the protocol of a cluster and tries it in a few short runs. Returns the first error of a handler or
/// a property in them; none if there is no error, or if the cluster has no protocol.
///
/// # Errors
/// If the protocol cannot run at all: it does not load, or it keeps state where the engine cannot see it.
pub fn trial(config: &Config) -> Result<Option<ProtocolError>, ProtocolError> {
    let Some(program) = config.loaded()? else { return Ok(None) };
    let start = Attack::<Monitor>::open(config).map_err(|why| ProtocolError::new(None, why))?;
    // `check_stateless` records each call of the protocol in these runs, repeats it afterwards, and fails
    // if an answer differs.
    program.check_stateless(|| {
        (0..=CHECK_RUNS).find_map(|seed| {
            let mut run = start.clone();
            let is_fault_free = seed == 0;
            run.inject(seed, MAX_CHECK_TIME, if is_fault_free { &[] } else { &FaultCategory::ALL });
            if is_fault_free && run.world.steps() < FEW_STEPS && lasts(&run, seed) <= MAX_CHECK_TIME {
                run.recover(config.latency);
            }
            // Returns the error that a property has made, such as an exception. Only the run without faults
            // counts for that.
            let property_error = || run.system.claims().filter(|_| is_fault_free)?.error();
            // A handler's error crashes its node and ends the run, so `failure` looks for it in the last
            // step.
            failure(run.world.last_step()).cloned().or_else(property_error)
        })
    })
}

/// Replays a run that a search has found, to check that its protocol hides no state there. Otherwise the
/// finding could not be repeated.
///
/// # Errors
/// If it does. The error names the handler.
pub fn confirm(saved_run: &SavedRun<Monitor>) -> Result<(), ProtocolError> {
    let Some(program) = saved_run.config.loaded()? else { return Ok(()) };
    let mut run = Timeline::from_saved_run(saved_run.clone()).map_err(|why| ProtocolError::new(None, why))?;
    // Replays to the saved run's end. `check_stateless` repeats each call of the protocol, and fails if an
    // answer differs.
    let end = Target { at: saved_run.saved.at, step: Some(saved_run.saved.step) };
    program.check_stateless(|| run.seek(end, &mut || true)).map(drop)
}
