//! Sums over many seeds. They can be saved, read again and added up.

use serde::{Deserialize, Serialize};
use splitbrain::swarm::Outcome;
use splitbrain::swarm::effect::Counts;
use splitbrain::swarm::tally::Tally;

/// The results of some seeds.
#[derive(Default, Serialize, Deserialize)]
pub(super) struct Sums {
    pub(super) seeds: u64,
    pub(super) steps: u64,
    pub(super) micros: u64,
    /// The steps in a simulated second, for each seed.
    #[serde(rename = "paces")]
    steps_per_second: Vec<u64>,
    pub(super) tally: Tally,
    pub(super) faults: Counts,
    /// The time until there was a leader after the faults, in hundredths of the longest election timeout, for
    /// each run whose faults stopped.
    #[serde(rename = "led_after")]
    pub(super) election_delays: Vec<u64>,
    pub(super) violations: Vec<SeedViolation>,
}

/// A violation of a property.
#[derive(Serialize, Deserialize)]
pub(super) struct SeedViolation {
    pub(super) seed: u64,
    pub(super) step: u64,
    pub(super) at: u64,
    pub(super) property: String,
    pub(super) why: String,
    /// All of that as one line of text.
    #[serde(rename = "told")]
    pub(super) description: String,
}

impl Sums {
    /// Adds the outcome of one seed.
    pub(super) fn count(&mut self, outcome: &Outcome) {
        self.seeds += 1;
        self.steps += outcome.steps;
        self.micros += outcome.at.0;
        self.steps_per_second.push(outcome.steps * 1_000_000 / outcome.at.0.max(1));
        self.election_delays.extend(outcome.time_to_leader);
        self.tally.add(&outcome.tally);
        self.faults.add(&outcome.faults);
        self.violations.extend(outcome.violations.iter().map(|violation| SeedViolation {
            seed: outcome.seed,
            step: violation.moment.step,
            at: violation.moment.at.0,
            property: violation.property.name().into(),
            why: violation.why.clone(),
            description: violation.to_string(),
        }));
    }

    /// Adds the sums of later seeds.
    pub(super) fn add(&mut self, other: Sums) {
        self.seeds += other.seeds;
        self.steps += other.steps;
        self.micros += other.micros;
        self.steps_per_second.extend(other.steps_per_second);
        self.election_delays.extend(other.election_delays);
        self.tally.add(&other.tally);
        self.faults.add(&other.faults);
        self.violations.extend(other.violations);
    }

    /// Returns how many runs had no leader when faults stopped and elected one later, and the time within
    /// which this share of them did so.
    pub(super) fn election_delay_percentile(&self, per_mille: usize) -> (usize, u64) {
        let mut spans: Vec<u64> = self.election_delays.iter().copied().filter(|&span| span > 0).collect();
        spans.sort_unstable();
        let index = (spans.len() * per_mille).div_ceil(1_000).max(1) - 1;
        (spans.len(), spans.get(index).copied().unwrap_or(0))
    }

    /// Returns the number of runs that had to elect a leader after the faults, and how many of them took
    /// longer than this.
    pub(super) fn slower_than(&self, hundredths: u64) -> (u64, u64) {
        let count = |least: u64| self.election_delays.iter().filter(|&&span| span > least).count() as u64;
        (count(0), count(hundredths))
    }

    /// Returns the median of the steps in a simulated second.
    pub(super) fn median_pace(&self) -> u64 {
        let mut steps_per_second = self.steps_per_second.clone();
        steps_per_second.sort_unstable();
        steps_per_second.get(steps_per_second.len() / 2).copied().unwrap_or(0)
    }
}
