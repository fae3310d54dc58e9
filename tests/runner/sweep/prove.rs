//! `cargo sweep --prove`: shows for every rule that a checker or a budget detects when the rule is off.
//!
//! The seed that showed this last time is tried first, which saves nine tenths of the time. If it no longer
//! does, or if the rule has no recorded seed, the search begins at seed 1. `cargo sweep --prove --record`
//! updates the record.

use super::args::Args;
use crate::{Status, pool};
use cpu_time::ThreadTime;
use splitbrain::cluster::rules::AnyRule;
use splitbrain::swarm::mutation::{Evidence, MutationTest};
use std::fmt::Write as _;
use std::io::{self, Write as _};
use std::time::Duration;

/// A line for each rule, with its name and the seed that shows it to be needed.
const RECORD: &str = include_str!("proved-seeds.txt");
const RECORD_PATH: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/runner/sweep/proved-seeds.txt");

/// The result for one rule.
struct ProofResult {
    proof: MutationTest,
    /// The seed and the evidence; none if nothing was detected.
    detected: Option<(u64, Evidence)>,
    /// A seed that failed although the rule was on, and why.
    failure_with_rule: Option<(u64, String)>,
    seeds: usize,
    cpu: (Duration, Duration),
}

/// Tries to prove every rule, and prints the results.
pub(super) fn prove(args: &Args) -> Status {
    // Random faults seldom turn a lost vote of two-phase commit into harm. A test beside that protocol shows
    // what its rules are for.
    let testable = AnyRule::all().filter(|rule| !matches!(rule, AnyRule::TwoPhaseCommit(_)));
    let rules: Vec<AnyRule> =
        testable.filter(|rule| args.only.as_deref().is_none_or(|only| only == rule.name())).collect();
    let all: Vec<ProofResult> = pool::each(0, rules.len() as u64, args.common.threads, |index| {
        let proof = MutationTest::of(rules[index as usize]);
        let profile = args.sweep_profile.map_or(proof.profile, |sweep_profile| sweep_profile.profile);
        attempt(MutationTest { profile, ..proof }, seeds_to_try(proof.rule, args))
    })
    .collect();
    if args.record {
        std::fs::write(RECORD_PATH, updated_record(&all))?;
    }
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

/// Returns the seeds for a rule, in the order in which they are tried.
fn seeds_to_try(rule: AnyRule, args: &Args) -> impl Iterator<Item = u64> {
    let recorded = recorded_seed(rule).filter(|_| !args.common.has_from);
    let others =
        (args.common.from..).take(args.max_seeds as usize).filter(move |&seed| Some(seed) != recorded);
    recorded.into_iter().chain(others)
}

fn recorded_seed(rule: AnyRule) -> Option<u64> {
    let mut rows = RECORD.lines().filter_map(|line| line.split_once(' '));
    rows.find(|&(name, _)| name == rule.name())?.1.parse().ok()
}

/// Returns the record with the seeds that were just found. The other rules keep their seeds.
fn updated_record(all: &[ProofResult]) -> String {
    let line = |rule: AnyRule| {
        let proved = all.iter().find(|proved| proved.proof.rule == rule);
        let found = proved.and_then(|proved| proved.detected.as_ref()).map(|(seed, _)| *seed);
        Some(format!("{} {}\n", rule.name(), found.or(recorded_seed(rule))?))
    };
    AnyRule::all().filter_map(line).collect()
}

/// Tries seeds without the rule until something is detected, then the same seeds with the rule.
fn attempt(proof: MutationTest, mut seeds: impl Iterator<Item = u64>) -> ProofResult {
    let started = ThreadTime::now();
    let mut tried = Vec::new();
    let detected = seeds.find_map(|seed| {
        tried.push(seed);
        proof.without(seed).1.map(|notice| (seed, notice))
    });
    let without = started.elapsed();
    let failure_with_rule = tried.iter().find_map(|&seed| proof.with(seed).err().map(|why| (seed, why)));
    ProofResult {
        proof,
        detected,
        failure_with_rule,
        seeds: tried.len(),
        cpu: (without, started.elapsed() - without),
    }
}

impl ProofResult {
    fn holds(&self) -> bool {
        self.detected.is_some() && self.failure_with_rule.is_none()
    }

    fn line(&self) -> String {
        let (by, seed) = match &self.detected {
            Some((seed, Evidence::Broken(violation))) => {
                (violation.property.name().to_string(), seed.to_string())
            }
            Some((seed, Evidence::OverBudget(spent))) => (self.proof.describe(*spent), seed.to_string()),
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
        if let Some((seed, why)) = &self.failure_with_rule {
            // Writing to a string cannot fail.
            let _ = writeln!(text, "  BUT with the rule on, seed {seed} does not pass either: {why}");
        }
        text
    }
}

fn seconds(span: Duration) -> String {
    format!("{}.{}", span.as_secs(), span.subsec_millis() / 100)
}
