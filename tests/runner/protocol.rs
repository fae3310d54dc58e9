//! `cargo protocol`: runs a protocol in JavaScript on many seeds under faults, and shrinks the first
//! counterexample.

use crate::{Status, print};
use cpu_time::ProcessTime;
use lexopt::prelude::*;
use splitbrain::addons::workshop::scripted::{Protocol, Runtime};
use splitbrain::cluster::{Config, Monitor};
use splitbrain::search::protocol::{self, ProtocolSearch};
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::timeline::SavedRun;
use splitbrain_script::Protocols;
use std::rc::Rc;

pub(crate) const USAGE: &str = "\
cargo protocol FILE [--nodes 3] [--from 1] [--count 1000] [--change OLD NEW] [--without ID] [--scripts]

Runs the protocol in FILE under the faults of each seed. --change replaces a text in it first.
--without drops an assumption. --scripts prints each run as a line of JSON, which the page opens.
Exits with 1 if a property is violated, and with 2 if the protocol cannot run.
";

pub(crate) fn run(mut parser: lexopt::Parser) -> Status {
    let (mut code, mut nodes, mut from, mut count) = (None, None, 1, 1_000);
    let (mut changes, mut without, mut prints_runs) = (Vec::new(), None, false);
    while let Some(argument) = parser.next()? {
        match argument {
            Value(file) => code = Some(std::fs::read_to_string(file)?),
            Long("nodes") => nodes = Some(parser.value()?.parse()?),
            Long("without") => without = Some(parser.value()?.parse()?),
            Long("from") => from = parser.value()?.parse()?,
            Long("count") => count = parser.value()?.parse::<u64>()?,
            Long("change") => changes.push((parser.value()?.string()?, parser.value()?.string()?)),
            Long("scripts") => prints_runs = true,
            other => return Err(other.unexpected().into()),
        }
    }
    let mut code = code.ok_or_else(|| lexopt::Error::from("FILE is missing"))?;
    for (old, new) in changes {
        if code.matches(&old).count() != 1 {
            return Err(format!("`{old}` must occur exactly once in the protocol").into());
        }
        code = code.replace(&old, &new);
    }
    let runtime = Runtime::new(Rc::new(Protocols::default()));
    let nodes = nodes.or_else(|| runtime.declared_nodes(&code)).unwrap_or(3);
    let config = Config::of_protocol(Protocol::new(&code, nodes), &runtime);
    protocol::trial(&config)?;
    let mut search = ProtocolSearch::new(&config, without)?;
    let (began, mut steps, mut violations) = (ProcessTime::now(), 0, Vec::new());
    for seed in from..from + count {
        let run = search.run(seed)?;
        if prints_runs {
            print(&(run.saved_run().to_json()? + "\n"))?;
        }
        if run.is_given_up() {
            return Err(format!("seed {seed} was aborted after {} steps", run.world.steps()).into());
        }
        steps += run.world.steps();
        violations.extend(run.broken().map(|violation| (seed, violation.name(), run.saved_run())));
    }
    let spent = began.elapsed();
    let rate = u128::from(steps) * 1_000_000 / spent.as_micros().max(1);
    let summary = format!("{} of {count} seeds violate a property", violations.len());
    print(&format!("{summary}; {steps} steps in {spent:.1?} of CPU, {rate} a second\n"))?;
    for (id, runs) in &search.totals().discarded {
        print(&format!("{runs} runs were discarded, because they broke the assumption `{id}`\n"))?;
    }
    let Some((seed, property, script)) = violations.first() else { return Ok(true) };
    print(&format!("seed {seed} violates “{property}”\n"))?;
    print_counterexample(script, property)?;
    Ok(false)
}

fn print_counterexample(script: &SavedRun<Monitor>, property: &str) -> Status {
    protocol::confirm(script)?;
    let began = ProcessTime::now();
    let mut shrink = Shrink::named(script, property)?;
    while shrink.advance() {}
    print(&format!(
        "{} actions, after {} tries in {:.1?} of CPU:\n",
        shrink.acts(),
        shrink.tried(),
        began.elapsed()
    ))?;
    print(&shrink.story()?.iter().map(|said| format!("  {}\n", said.text)).collect::<String>())
}
