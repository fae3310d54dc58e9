//! `cargo sweep`: runs many seeds with swarm faults, and tests that every rule is needed.

mod args;
mod sums;
mod shards;
mod report;
mod prove;
mod shrink;

pub(crate) use args::USAGE;

use crate::{Status, pool, print};
use args::{Args, Command};
use cpu_time::ProcessTime;
use splitbrain::base::rules::Promise;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::swarm::{Plan, Run};

pub(crate) fn run(parser: lexopt::Parser) -> Status {
    let args = Args::parse(parser)?;
    match args.command {
        Command::Help => print(USAGE),
        Command::Rules => print(&rules()),
        Command::Sweep => sweep(&args),
        Command::Prove => prove::prove(&args),
        Command::Shrink => shrink::shrink(&args),
        Command::SavedRun => print(&(start(args.common.from, &args).saved_run().to_json()? + "\n")),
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

fn start(seed: u64, args: &Args) -> Run {
    let mut plan = Plan::draw(seed, args.profile(), args.seconds);
    plan.config.without.clone_from(&args.common.without);
    Run::new(plan)
}

fn sweep(args: &Args) -> Status {
    let started = ProcessTime::now();
    let sums = shards::each(args, |from, count| {
        let mut sums = sums::Sums::default();
        pool::each(from, count, args.common.threads, |seed| start(seed, args).until(|_| true))
            .for_each(|outcome| sums.count(&outcome));
        sums
    })?;
    let report = report::Report::new(args, sums);
    print(&if args.common.json { report.json(started.elapsed()) } else { report.text(started.elapsed()) })?;
    Ok(report.is_sound())
}

/// Returns the fingerprint of each seed, one on each line. Other targets must give the same list.
fn fingerprints(args: &Args) -> String {
    let outcomes = pool::each(args.common.from, args.common.count, args.common.threads, |seed| {
        (seed, Run::new(Plan::draw(seed, args.profile(), args.seconds)).to_the_end().fingerprint)
    });
    outcomes.map(|(seed, fingerprint)| format!("{seed} {fingerprint:016x}\n")).collect()
}
