//! `cargo sweep`: runs many seeds with swarm faults, and tests that every rule is needed.

mod args;
mod profiles;
mod driven_run;
mod outages;
mod recovery;
mod sums;
mod shards;
mod report;
mod prove;
mod shrink;

pub(crate) use args::USAGE;

use crate::{Status, pool, print};
use args::{Args, Command};
use cpu_time::ProcessTime;
use driven_run::DrivenRun;
use outages::Outages;
use profiles::{Driver, SweepProfile, Tier};
use report::Report;
use splitbrain::base::rules::Promise;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::sim::timeline::System;
use splitbrain::swarm::{Outcome, Plan, Run};
use sums::Sums;

/// The checkers forget old entries, as those of the page do. With the page's margin, few runs would be long
/// enough for that.
const MARGIN: u16 = 2;

pub(crate) fn run(parser: lexopt::Parser) -> Status {
    let args = Args::parse(parser)?;
    match args.command {
        Command::Help => print(USAGE),
        Command::Rules => print(&rules()),
        Command::Sweep => sweep(&args),
        Command::Tier(tier) => sweep_tier(tier, &args),
        Command::Prove => prove::prove(&args),
        Command::Shrink => shrink::shrink(&args),
        Command::SavedRun => print_saved_run(&args),
        Command::Fingerprints => print(&fingerprints(&args)),
    }
}

/// Returns a list of the rules, one on each line, with the name first.
fn rules() -> String {
    let line = |rule: AnyRule| {
        let kind = match rule.about().promise {
            Promise::Safety => "safety",
            Promise::Liveness => "liveness",
            Promise::Cost => "cost",
        };
        format!("{:26} {kind:9} {:22} {}\n", rule.name(), rule.about().citation, rule.about().meaning)
    };
    AnyRule::all().map(line).collect()
}

fn sweep(args: &Args) -> Status {
    let sweep_profile = args.sweep_profile();
    let started = ProcessTime::now();
    let sums = shards::each(args, |from, count| sum(sweep_profile, from, count, args))?;
    let report = Report::new(args, sweep_profile.profile, args.common.from, sums);
    print(&if args.common.json { report.json(started.elapsed()) } else { report.text(started.elapsed()) })?;
    Ok(report.has_passed())
}

/// Sweeps every profile. Prints a line for each, or the whole report if it has not passed.
fn sweep_tier(tier: Tier, args: &Args) -> Status {
    let mut has_passed = true;
    for sweep_profile in profiles::ALL {
        let seeds = sweep_profile.seeds(tier);
        let started = ProcessTime::now();
        let sums = sum(sweep_profile, seeds.start, seeds.end - seeds.start, args);
        let report = Report::new(args, sweep_profile.profile, seeds.start, sums);
        let cpu = started.elapsed();
        print(&if report.has_passed() { report.line(cpu) } else { report.text(cpu) })?;
        has_passed &= report.has_passed();
    }
    Ok(has_passed)
}

/// Runs `count` seeds from `from`, and adds up their outcomes.
fn sum(sweep_profile: &SweepProfile, from: u64, count: u64, args: &Args) -> Sums {
    let mut sums = Sums::default();
    for outcome in pool::each(from, count, args.common.threads, |seed| outcome(sweep_profile, seed, args)) {
        sums.count(&outcome);
    }
    sums
}

/// Runs a seed until its end or its first violation.
fn outcome(sweep_profile: &SweepProfile, seed: u64, args: &Args) -> Outcome {
    let plan = plan(sweep_profile, seed, args);
    match driven_run_of(sweep_profile.driver, &plan) {
        Some(driven) => driven.outcome(),
        None => Run::new(plan).forgetting(MARGIN).until(|_| true),
    }
}

/// Carries out a plan with one of this program's drivers; none for a swarm, which the engine drives.
fn driven_run_of(driver: Driver, plan: &Plan) -> Option<DrivenRun> {
    let run = |prepare: fn(Monitor) -> Monitor| match driver {
        Driver::Swarm => None,
        Driver::Outages(jobs) => Some(Outages::new(plan.clone(), jobs, prepare).run()),
        Driver::Recovery => Some(recovery::run(plan.clone(), prepare)),
    };
    let driven = run(|monitor| monitor.only_checks().forgetting(MARGIN))?;
    if driven.play.monitor.needs_replay() { run(Monitor::only_checks) } else { Some(driven) }
}

fn plan(sweep_profile: &SweepProfile, seed: u64, args: &Args) -> Plan {
    let mut plan = sweep_profile.plan(seed, args.seconds);
    plan.config.without.clone_from(&args.common.without);
    plan
}

fn print_saved_run(args: &Args) -> Status {
    let plan = plan(args.sweep_profile(), args.common.from, args);
    let saved = match driven_run_of(args.sweep_profile().driver, &plan) {
        Some(driven) => driven.play.saved_run(),
        None => Run::new(plan).saved_run(),
    };
    print(&(saved.to_json()? + "\n"))
}

/// Returns the fingerprint of each seed, one on each line. Other targets must give the same list.
fn fingerprints(args: &Args) -> String {
    let outcomes = pool::each(args.common.from, args.common.count, args.common.threads, |seed| {
        outcome(args.sweep_profile(), seed, args)
    });
    outcomes.map(|outcome| format!("{} {:016x}\n", outcome.seed, outcome.fingerprint)).collect()
}
