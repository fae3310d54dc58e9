//! `cargo sweep --prove`: shows for every rule that a checker or a budget detects when the rule is off.

use super::args::Args;
use crate::{Status, pool};
use cpu_time::ThreadTime;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::swarm::mutation::{Evidence, MutationTest};
use std::fmt::Write as _;
use std::io::{self, Write as _};
use std::time::Duration;

/// The result for one rule.
struct Proved {
    proof: MutationTest,
    /// The seed and the evidence; none if nothing was detected.
    noticed: Option<(u64, Evidence)>,
    /// A seed that failed although the rule was on, and why.
    unsound: Option<(u64, String)>,
    seeds: u64,
    cpu: (Duration, Duration),
}

/// Tries to prove every rule, and prints the results.
pub(super) fn prove(args: &Args) -> Status {
    // Random faults seldom turn a lost vote of two-phase commit into harm. A test beside that protocol shows what its rules are for.
    let swept = AnyRule::all().filter(|rule| !matches!(rule, AnyRule::TwoPhaseCommit(_)));
    let rules: Vec<AnyRule> =
        swept.filter(|rule| args.only.as_deref().is_none_or(|only| only == rule.name())).collect();
    let all: Vec<Proved> = pool::each(0, rules.len() as u64, args.common.threads, |index| {
        let proof = MutationTest::of(rules[index as usize]);
        attempt(
            MutationTest { profile: args.profile.unwrap_or(proof.profile), ..proof },
            args.common.from,
            args.max_seeds,
        )
    })
    .collect();
    let out = &mut io::stdout().lock();
    writeln!(
        out,
        "{:26} {:12} {:24} {:>8} {:>6} {:>9}",
        "without", "profile", "detected by", "at seed", "seeds", "CPU s"
    )?;
    for proved in &all {
        out.write_all(proved.line().as_bytes())?;
    }
    let cpu: Duration = all.iter().map(|proved| proved.cpu.0 + proved.cpu.1).sum();
    let missed = all.iter().filter(|proved| !proved.holds()).count();
    writeln!(
        out,
        "{} of {} rules are shown to be needed; {} CPU s",
        all.len() - missed,
        all.len(),
        seconds(cpu)
    )?;
    Ok(missed == 0)
}

/// Tries seeds without the rule until something is detected, then the same seeds with the rule.
fn attempt(proof: MutationTest, from: u64, max_seeds: u64) -> Proved {
    let started = ThreadTime::now();
    let noticed =
        (from..from + max_seeds).find_map(|seed| proof.without(seed).1.map(|notice| (seed, notice)));
    let without = started.elapsed();
    let seeds = noticed.as_ref().map_or(max_seeds, |(seed, _)| seed - from + 1);
    let unsound = (from..from + seeds).find_map(|seed| proof.with(seed).err().map(|why| (seed, why)));
    Proved { proof, noticed, unsound, seeds, cpu: (without, started.elapsed() - without) }
}

impl Proved {
    fn holds(&self) -> bool {
        self.noticed.is_some() && self.unsound.is_none()
    }

    fn line(&self) -> String {
        let (by, seed) = match &self.noticed {
            Some((seed, Evidence::Broken(violation))) => {
                (violation.property.name().to_string(), seed.to_string())
            }
            Some((seed, Evidence::Overspent(spent))) => (self.proof.describe(*spent), seed.to_string()),
            None => ("NOTHING".into(), "-".into()),
        };
        let mut text = format!(
            "{:26} {:12} {by:24} {seed:>8} {:>6} {:>4}+{}\n",
            self.proof.rule.name(),
            self.proof.profile.name,
            self.seeds,
            seconds(self.cpu.0),
            seconds(self.cpu.1),
        );
        if let Some((seed, why)) = &self.unsound {
            // Writing to a string cannot fail.
            let _ = writeln!(text, "  BUT with the rule on, seed {seed} does not pass either: {why}");
        }
        text
    }
}

fn seconds(span: Duration) -> String {
    format!("{}.{}", span.as_secs(), span.subsec_millis() / 100)
}
