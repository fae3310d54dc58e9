//! `cargo sweep`: runs many seeds with swarm faults, and proves that every rule is needed.

mod args;
#[path = "../pool.rs"]
mod pool;
mod sums;
mod shards;
mod report;
mod prove;
mod shrink;

use args::{Args, Command};
use cpu_time::ProcessTime;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::swarm::{Plan, Run};
use std::io::{self, Write};
use std::process::ExitCode;

#[global_allocator]
static MEMORY: mimalloc::MiMalloc = mimalloc::MiMalloc;

fn main() -> ExitCode {
    let args = match args::parse() {
        Ok(args) => args,
        Err(why) => {
            eprintln!("sweep: {why}\n\n{}", args::USAGE);
            return ExitCode::from(2);
        }
    };
    let done = match args.command {
        Command::Help => say(args::USAGE),
        Command::Rules => say(&rules()),
        Command::Sweep => sweep(&args),
        Command::Prove => prove::prove(&args),
        Command::Shrink => shrink::shrink(&args),
        Command::Script => script(&args),
        Command::Fingerprints => say(&fingerprints(&args)),
    };
    match done {
        Ok(code) => code,
        // The program that reads the output may have ended early, for example `head`.
        Err(why) if why.kind() == io::ErrorKind::BrokenPipe => ExitCode::SUCCESS,
        Err(why) => {
            eprintln!("sweep: {why}");
            ExitCode::from(2)
        }
    }
}

fn say(text: &str) -> io::Result<ExitCode> {
    io::stdout().lock().write_all(text.as_bytes())?;
    Ok(ExitCode::SUCCESS)
}

/// Returns a list of the rules, one on each line, with the name first.
fn rules() -> String {
    let line = |rule: AnyRule| {
        let kind = match rule.about().promise {
            splitbrain::base::rules::Promise::Safety => "safety",
            splitbrain::base::rules::Promise::Liveness => "liveness",
            splitbrain::base::rules::Promise::Cost => "cost",
        };
        format!("{:26} {kind:9} {:22} {}\n", rule.name(), rule.about().citation, rule.about().meaning)
    };
    AnyRule::all().map(line).collect()
}

fn sweep(args: &Args) -> io::Result<ExitCode> {
    let started = ProcessTime::now();
    let sums = shards::each(args, |from, count| {
        let outcomes = pool::each(from, count, args.threads, |seed| {
            let mut plan = Plan::draw(seed, args.profile(), args.seconds);
            plan.config.without.clone_from(&args.without);
            Run::new(plan).until(|_| true)
        });
        let mut sums = sums::Sums::default();
        outcomes.for_each(|outcome| sums.count(&outcome));
        sums
    })?;
    let report = report::Report::new(args, sums);
    let told = if args.json { report.json(started.elapsed()) } else { report.text(started.elapsed()) };
    say(&told)?;
    Ok(if report.is_sound() { ExitCode::SUCCESS } else { ExitCode::FAILURE })
}

/// Writes the run of one seed as a script that the page can open.
fn script(args: &Args) -> io::Result<ExitCode> {
    let mut plan = Plan::draw(args.from, args.profile(), args.seconds);
    plan.config.without.clone_from(&args.without);
    let script = Run::new(plan).script();
    let json = script.to_json().map_err(|why| io::Error::other(why.to_string()))?;
    say(&format!("{json}\n"))
}

/// Returns the fingerprint of each seed, one on each line. Other targets must give the same list.
fn fingerprints(args: &Args) -> String {
    let outcomes = pool::each(args.from, args.count, args.threads, |seed| {
        (seed, Run::new(Plan::draw(seed, args.profile(), args.seconds)).to_the_end().fingerprint)
    });
    outcomes.map(|(seed, fingerprint)| format!("{seed} {fingerprint:016x}\n")).collect()
}
