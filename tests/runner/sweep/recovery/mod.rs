//! The test of recovery: once the faults stop, the cluster finishes its work without help.
//!
//! A swarm's own recovery phase keeps its loads and submits further jobs, which can wake a node that would
//! have waited for ever. Here nothing follows the repair. As in TigerBeetle's liveness mode, a run has one ending
//! with everything healed, and one with as many nodes left down as the cluster can do without. An idle cluster hides
//! other bugs, so in a third ending a load goes on, and a server is added. In a fourth, the workers are
//! badly connected for a whole job.

mod plan;
mod faults;
mod repair;
mod load;
mod bad_links;
mod goals;

pub(super) use plan::{PROFILE, plan};

use super::driven_run::{DrivenRun, Observers};
use faults::LastingFaults;
use goals::Goals;
use repair::Ending;
use splitbrain::base::time::Time;
use splitbrain::check::{StepTime, Verdicts};
use splitbrain::cluster::Monitor;
use splitbrain::sim::timeline::System;
use splitbrain::swarm::Plan;
use splitbrain::swarm::play::{Play, Turn};

/// One in this many seeds has two failovers in a row, which faults of random nodes hardly ever bring about.
const SEEDS_PER_FAILOVER: u64 = 5;

/// Returns the first ending that violates a property, or else the last one.
pub(super) fn run(plan: Plan, prepare: fn(Monitor) -> Monitor) -> DrivenRun {
    let (monitor, world) = Monitor::open(&plan.config).expect("a drawn cluster is valid");
    let mut observers = Observers::new(&plan);
    let has_failovers = plan.seed.is_multiple_of(SEEDS_PER_FAILOVER);
    // The adversary would heal the network, and keep the coordinator busy.
    let plan = if has_failovers { Plan { kinds: Vec::new(), has_jobs: false, ..plan } } else { plan };
    let mut play = Play::new(plan, prepare(monitor), world, Vec::new());
    if has_failovers {
        apply_failovers(&mut play, &mut observers);
    } else {
        apply_faults(&mut play, &mut observers);
    }

    let loaded = (play.plan.config.clients > 0).then_some(Ending::Loaded);
    let badly_connected = (play.plan.config.workers > 1).then_some(Ending::BadlyConnected);
    for ending in [Ending::Healed].into_iter().chain(loaded).chain(badly_connected) {
        let driven = recover(play.clone(), observers.clone(), ending);
        if !driven.holds() || driven.play.monitor.needs_replay() {
            return driven;
        }
    }
    recover(play, observers, Ending::Degraded)
}

/// Plays the plan's faults, with lasting ones between them.
fn apply_faults(play: &mut Play, observers: &mut Observers) {
    let end = play.plan.end;
    let mut faults = LastingFaults::new(&play.plan);
    loop {
        // The run ends soon after a fault, while that still matters.
        let is_last = play.world.now() >= end;
        run_until(play, observers, play.world.now() + faults.pause());
        if is_last {
            return;
        }
        for act in faults.next(play) {
            play.act(act, None, observers);
        }
    }
}

/// Lets the node in charge fail, gives its successor work, and lets that one fail too.
fn apply_failovers(play: &mut Play, observers: &mut Observers) {
    let end = play.plan.end;
    let mut faults = LastingFaults::new(&play.plan);
    run_until(play, observers, Time(end.0 / 3));
    if let Some(act) = faults.force_failover(play) {
        play.act(act, None, observers);
    }

    run_until(play, observers, end);
    for act in faults.work(&play.plan) {
        play.act(act, None, observers);
    }
    run_until(play, observers, end + faults.pause());
    if let Some(act) = faults.force_failover(play) {
        play.act(act, None, observers);
    }
}

fn recover(play: Play, mut observers: Observers, ending: Ending) -> DrivenRun {
    // A new adversary without faults, loads and jobs does nothing.
    let Play { plan, monitor, world, acts, .. } = play;
    let plan = Plan { kinds: Vec::new(), loads: Vec::new(), has_jobs: false, ..plan };
    let mut play = Play::new(plan, monitor, world, acts);
    for act in repair::acts(&play, ending) {
        play.act(act, None, &mut observers);
    }

    let mut goals = Goals::new(&play, ending);
    let mut verdicts = Verdicts::new();
    while play.monitor.verdicts().all_hold() && verdicts.all_hold() {
        let next_check = play.world.now() + play.plan.config.heartbeat;
        run_until(&mut play, &mut observers, next_check);
        if let Some(request) = goals.request_change(&play) {
            play.act(request, None, &mut observers);
        }
        verdicts.begin_step(StepTime { step: play.world.steps(), at: play.world.now() });
        if goals.are_reached(&play, &mut verdicts) {
            break;
        }
    }
    DrivenRun { play, observers, verdicts }
}

fn run_until(play: &mut Play, observers: &mut Observers, at: Time) {
    play.plan.end = at;
    while play.turn(observers) != Turn::Over {}
}
