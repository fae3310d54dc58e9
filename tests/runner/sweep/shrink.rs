//! `cargo sweep --shrink`: for every safety rule of Raft and of the service, finds a counterexample without
//! the rule, and shrinks it.

use super::args::Args;
use crate::{Status, pool};
use cpu_time::ThreadTime;
use splitbrain::base::rules::Promise;
use splitbrain::check::Violation;
use splitbrain::cluster::Monitor;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::scenario::Scenario;
use splitbrain::search::shrink::Shrink;
use splitbrain::sim::timeline::SavedRun;
use splitbrain::swarm::mutation::MutationTest;
use std::io::{self, Write as _};

const MAX_MEDIAN_ACTIONS: usize = 12;

struct Counterexample {
    seed: u64,
    violation: Violation,
    before: usize,
    acts: usize,
    tried: u32,
    seconds: f64,
    /// The shrunk run as a scenario, or what is wrong with it.
    test: Result<String, String>,
}

/// Prints a line for every rule, and with `--only` the counterexample as well.
pub(super) fn shrink(args: &Args) -> Status {
    let of_servers = |rule: &AnyRule| {
        matches!(rule, AnyRule::Raft(_) | AnyRule::Kv(_)) && rule.about().promise == Promise::Safety
    };
    let rules: Vec<AnyRule> = AnyRule::all()
        .filter(of_servers)
        .filter(|rule| args.only.as_deref().is_none_or(|only| only == rule.name()))
        .collect();
    let out = &mut io::stdout().lock();
    writeln!(
        out,
        "{:26} {:22} {:>5} {:>5} {:>6} {:>6} {:>6}",
        "without", "violates", "seed", "found", "shrunk", "tried", "CPU s"
    )?;
    let (mut sizes, mut has_passed) = (Vec::new(), true);
    let all = pool::each(0, rules.len() as u64, args.common.threads, |index| {
        let rule = rules[index as usize];
        (rule, counterexample(rule, args))
    });
    for (rule, counterexample) in all {
        let Some(Counterexample { seed, violation, before, acts, tried, seconds, test }) = counterexample
        else {
            has_passed = false;
            writeln!(out, "{:26} NOTHING", rule.name())?;
            continue;
        };
        let broken = violation.property.name();
        writeln!(
            out,
            "{:26} {broken:22} {seed:>5} {before:>5} {acts:>6} {tried:>6} {seconds:>6.1}",
            rule.name()
        )?;
        match test {
            Ok(text) if args.only.is_some() => writeln!(out, "\n{text}")?,
            Ok(_) => {}
            Err(why) => {
                has_passed = false;
                writeln!(out, "  BUT as a scenario it fails: {why}")?;
            }
        }
        sizes.push(acts);
    }
    sizes.sort_unstable();
    let median = sizes.get(sizes.len() / 2).copied().unwrap_or(0);
    writeln!(out, "the median has {median} actions")?;
    Ok(has_passed && median <= MAX_MEDIAN_ACTIONS)
}

fn counterexample(rule: AnyRule, args: &Args) -> Option<Counterexample> {
    let (seed, violation, script) = find(MutationTest::of(rule), args)?;
    let started = ThreadTime::now();
    let mut shrink = Shrink::new(&script, violation.property).ok()?;
    let before = shrink.acts();
    while shrink.advance() {}
    Some(Counterexample {
        seed,
        before,
        acts: shrink.acts(),
        tried: shrink.tried(),
        seconds: started.elapsed().as_secs_f64(),
        test: shrink.test().and_then(|text| {
            let ran = Scenario::parse(&text).map_err(|error| error.to_string())?.run();
            ran.map(|_| text).map_err(|failure| failure.to_string())
        }),
        violation,
    })
}

/// The first seed whose run violates a property that counts.
fn find(proof: MutationTest, args: &Args) -> Option<(u64, Violation, SavedRun<Monitor>)> {
    (args.common.from..args.common.from + args.max_seeds).find_map(|seed| {
        let (outcome, script) = proof.run(seed).trial_until(|property| proof.counts(property));
        let broken = outcome.violations.into_iter().find(|violation| proof.counts(violation.property))?;
        Some((seed, broken, script))
    })
}
