//! Runs a protocol in JavaScript on many seeds under faults, and tells the first run that breaks a claim, made small.

use cpu_time::ProcessTime;
use lexopt::prelude::*;
use splitbrain::cluster::{Config, Watch};
use splitbrain::protocols::scripted::{Protocol, Runtime};
use splitbrain::search::protocol;
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::timeline::Script;
use splitbrain_script::Protocols;
use std::error::Error;
use std::process::ExitCode;
use std::rc::Rc;

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const USAGE: &str = "cargo protocol FILE [--nodes 3] [--from 1] [--count 1000] [--change OLD NEW] [--scripts]

Runs the protocol in FILE under the faults of each seed. --change replaces a text in it first.
--scripts prints each run as a line of JSON, which the page opens.
Ends with 1 if a claim breaks, and with 2 if the protocol cannot run.";

fn main() -> ExitCode {
    search().unwrap_or_else(|error| {
        eprintln!("{error}");
        ExitCode::from(2)
    })
}

fn search() -> Result<ExitCode, Box<dyn Error>> {
    let (mut code, mut nodes, mut from, mut count) = (None, 3, 1, 1_000);
    let (mut changes, mut prints_scripts) = (Vec::new(), false);
    let mut arguments = lexopt::Parser::from_env();
    while let Some(argument) = arguments.next()? {
        match argument {
            Value(file) => code = Some(std::fs::read_to_string(file)?),
            Long("nodes") => nodes = arguments.value()?.parse()?,
            Long("from") => from = arguments.value()?.parse()?,
            Long("count") => count = arguments.value()?.parse::<u64>()?,
            Long("change") => changes.push((arguments.value()?.string()?, arguments.value()?.string()?)),
            Long("scripts") => prints_scripts = true,
            _ => return Err(USAGE.into()),
        }
    }
    let mut code = code.ok_or(USAGE)?;
    for (old, new) in changes {
        if code.matches(&old).count() != 1 {
            return Err(format!("`{old}` must stand exactly once in the protocol").into());
        }
        code = code.replace(&old, &new);
    }
    let config =
        Config::of_protocol(Protocol::new(&code, nodes), &Runtime::new(Rc::new(Protocols::default())));
    protocol::trial(&config)?;
    let (began, mut steps, mut broken) = (ProcessTime::now(), 0, Vec::new());
    for seed in from..from + count {
        let run = protocol::run(&config, seed)?;
        if prints_scripts {
            println!("{}", run.script().to_json()?);
        }
        if run.is_given_up() {
            return Err(format!("seed {seed} was given up after {} steps", run.world.steps()).into());
        }
        steps += run.world.steps();
        broken.extend(run.broken().map(|violation| (seed, violation.name(), run.script())));
    }
    let spent = began.elapsed();
    let rate = u128::from(steps) * 1_000_000 / spent.as_micros().max(1);
    println!(
        "{} of {count} seeds break a claim; {steps} steps in {spent:.1?} of CPU, {rate} a second",
        broken.len()
    );
    let Some((seed, claim, script)) = broken.first() else { return Ok(ExitCode::SUCCESS) };
    println!("seed {seed} breaks “{claim}”");
    tell_small(script, claim)?;
    Ok(ExitCode::FAILURE)
}

/// Makes a run small, and prints it in words.
fn tell_small(script: &Script<Watch>, claim: &str) -> Result<(), Box<dyn Error>> {
    protocol::confirm(script)?;
    let began = ProcessTime::now();
    let mut shrink = Shrink::named(script, claim)?;
    while shrink.advance() {}
    println!("{} acts, after {} tries in {:.1?} of CPU:", shrink.acts(), shrink.tried(), began.elapsed());
    shrink.story()?.iter().for_each(|said| println!("  {}", said.text));
    Ok(())
}
