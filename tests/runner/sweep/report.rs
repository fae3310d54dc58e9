//! The report of a sweep, as text and as JSON.

use super::args::Args;
use super::sums::Sums;
use serde_json::{Map, Value, json};
use splitbrain::cluster::config::MapReduce;
use splitbrain::swarm::recovery::P99_ELECTION_TIME;
use splitbrain::swarm::{Kind, Profile};
use std::fmt::Write;
use std::time::Duration;

/// With this many seeds, every kind of event must have happened at least once.
const MIN_SEEDS_FOR_COVERAGE: u64 = 1_000;

/// The number of violations that are printed in full.
const MAX_PRINTED_VIOLATIONS: usize = 20;

/// The sums over all seeds, with the settings of the sweep.
pub(super) struct Report {
    from: u64,
    seconds: u32,
    profile: &'static Profile,
    without: Vec<String>,
    sums: Sums,
}

impl Report {
    pub(super) fn new(args: &Args, profile: &'static Profile, from: u64, sums: Sums) -> Report {
        Report { from, seconds: args.seconds, profile, without: args.common.without.clone(), sums }
    }

    /// Returns true if no property was violated and everything happened that should happen.
    pub(super) fn has_passed(&self) -> bool {
        self.sums.violations.is_empty() && self.never().is_empty() && !self.is_slow()
    }

    /// Returns true if too many clusters took too long to elect a leader after the faults. One in a hundred
    /// may. Their number varies by about its square root, so three times that is allowed on top.
    fn is_slow(&self) -> bool {
        let (runs, slow) = self.sums.slower_than(P99_ELECTION_TIME);
        let excess = (100 * slow).saturating_sub(runs);
        self.sums.seeds >= MIN_SEEDS_FOR_COVERAGE && excess * excess > 9 * 100 * runs
    }

    /// Returns what never happened, if there were enough seeds.
    fn never(&self) -> Vec<&'static str> {
        if self.sums.seeds < MIN_SEEDS_FOR_COVERAGE {
            return Vec::new();
        }
        let faults = self.kinds().filter(|&kind| self.sums.faults.of(kind) == 0).map(Kind::name);
        let counts = self.sums.tally.all().into_iter().filter(|&(_, count)| count == 0).map(|(name, _)| name);
        let has_jobs = self.profile.mapreduce > 0;
        let can_be = |name: &&str| match *name {
            "elections" => true,
            "lost" => has_jobs && self.profile.local > 0,
            "backups" => has_jobs && self.profile.backups.0 > 0,
            // In the paper's design pings find a failed worker, and no task times out.
            "reissues" => has_jobs && self.profile.scheduling != Some(MapReduce::Paper),
            "jobs" | "skipped" | "late" => has_jobs,
            "snapshots" | "installs" if self.profile.snapshots == 0 => false,
            _ => self.profile.clients.1 > 0,
        };
        counts.filter(can_be).chain(faults).collect()
    }

    /// Returns the kinds of fault that this profile can draw, and restarts if it has crashes.
    fn kinds(&self) -> impl Iterator<Item = Kind> {
        let has_mapreduce = self.profile.mapreduce > 0;
        let drawn = move |kind: Kind| {
            (has_mapreduce || !kind.needs_mapreduce())
                && self.profile.kinds.iter().any(|&(one, on, _)| one == kind && on > 0)
        };
        let crashes = [Kind::CrashServer, Kind::CrashWorker, Kind::CrashTransaction, Kind::CrashReplica];
        let restarts = crashes.into_iter().any(drawn);
        Kind::ALL.iter().copied().filter(move |&kind| drawn(kind) || restarts && kind == Kind::Restart)
    }

    /// Returns one line, for a sweep of many profiles.
    pub(super) fn line(&self, cpu: Duration) -> String {
        let (name, from) = (self.profile.name, self.from);
        let (seeds, steps) = (grouped(self.sums.seeds), grouped(self.sums.steps));
        format!(
            "{name:18} {seeds:>5} seeds from {from:<4} {steps:>11} steps {:>7.2} CPU s\n",
            cpu.as_secs_f64()
        )
    }

    pub(super) fn text(&self, cpu: Duration) -> String {
        let (sums, mut text) = (&self.sums, String::new());
        let mut line = |name: &str, what: String| {
            // Writing to a string cannot fail.
            let _ = writeln!(text, "{name:22} {what:>14}");
        };
        line("seeds", format!("{} from {}", grouped(sums.seeds), self.from));
        line("profile", self.profile.name.into());
        for rule in &self.without {
            line("without", rule.clone());
        }
        line("steps", grouped(sums.steps));
        line("median steps/s", grouped(sums.median_pace()));
        line("simulated hours", hours(sums.micros));
        for (name, count) in sums.tally.all() {
            line(name, grouped(count));
        }
        let led = [500, 900, 990, 1_000].map(|per_mille| {
            let (_, hundredths) = sums.election_delay_percentile(per_mille);
            format!("{}.{:02}", hundredths / 100, hundredths % 100)
        });
        line("elected after faults", grouped(sums.election_delay_percentile(1_000).0 as u64));
        line("after 50/90/99/100 %", format!("{} timeouts", led.join(" / ")));
        line("faults that changed an outcome", String::new());
        for kind in self.kinds() {
            line(&format!("  {}", kind.name()), grouped(sums.faults.of(kind)));
        }
        line("violations", grouped(sums.violations.len() as u64));
        line("CPU seconds", format!("{}.{:02}", cpu.as_secs(), cpu.subsec_millis() / 10));
        for broken in sums.violations.iter().take(MAX_PRINTED_VIOLATIONS) {
            let _ = writeln!(text, "seed {}, {} s: {}", broken.seed, self.seconds, broken.description);
        }
        if sums.violations.len() > MAX_PRINTED_VIOLATIONS {
            let _ = writeln!(text, "and {} more", sums.violations.len() - MAX_PRINTED_VIOLATIONS);
        }
        if self.is_slow() {
            let (runs, slow) = sums.slower_than(P99_ELECTION_TIME);
            let _ = writeln!(
                text,
                "too slow: {slow} of {runs} clusters had no leader within {P99_ELECTION_TIME} hundredths of a timeout; 1 in 100 may"
            );
        }
        for name in self.never() {
            let _ = writeln!(text, "never over {} seeds: {name}", grouped(sums.seeds));
        }
        text
    }

    pub(super) fn json(&self, cpu: Duration) -> String {
        let sums = &self.sums;
        let faults: Map<String, Value> =
            self.kinds().map(|kind| (kind.name().into(), sums.faults.of(kind).into())).collect();
        let violations: Vec<Value> = (sums.violations.iter())
            .map(|broken| {
                json!({
                    "seed": broken.seed,
                    "step": broken.step,
                    "at": broken.at,
                    "property": broken.property,
                    "why": broken.why,
                })
            })
            .collect();
        let led = [500, 900, 990, 1_000].map(|per_mille| sums.election_delay_percentile(per_mille).1);
        let report = json!({
            "from": self.from,
            "seeds": sums.seeds,
            "seconds": self.seconds,
            "profile": self.profile.name,
            "without": self.without,
            "steps": sums.steps,
            "medianStepsPerSecond": sums.median_pace(),
            "simulatedMicroseconds": sums.micros,
            "counts": sums.tally,
            "electedInCalm": {
                "runs": sums.election_delay_percentile(1_000).0,
                "hundredthsOfATimeOut": led,
            },
            "faults": faults,
            "violations": violations,
            "never": self.never(),
            "cpuMilliseconds": u64::try_from(cpu.as_millis()).unwrap_or(u64::MAX),
        });
        format!("{report:#}\n")
    }
}

/// Writes a number with commas: `12,345,678`.
pub(super) fn grouped(n: u64) -> String {
    let digits = n.to_string();
    let mut text = String::new();
    for (index, digit) in digits.chars().enumerate() {
        if index > 0 && (digits.len() - index).is_multiple_of(3) {
            text.push(',');
        }
        text.push(digit);
    }
    text
}

fn hours(micros: u64) -> String {
    let hundredths = micros / 36_000_000;
    format!("{}.{:02}", grouped(hundredths / 100), hundredths % 100)
}

#[cfg(test)]
mod tests {
    use super::*;
    use splitbrain::swarm::profile::{JOBS, PAPER, RAFT, SERVICE, SWARM};

    /// A report on seeds in which nothing was counted.
    fn report(profile: &'static Profile, election_delays: Vec<u64>) -> Report {
        let mut sums = Sums::default();
        (sums.seeds, sums.election_delays) = (MIN_SEEDS_FOR_COVERAGE, election_delays);
        Report { from: 1, seconds: 20, profile, without: Vec::new(), sums }
    }

    #[test]
    fn only_what_a_profile_can_bring_about_is_missed() {
        let of_jobs = ["jobs", "reissues", "backups", "lost", "skipped", "late"];
        let missed = |profile| {
            let never = report(profile, Vec::new()).never();
            assert!(never.contains(&"elections"));
            of_jobs.iter().filter(|&count| never.contains(count)).count()
        };
        assert_eq!([&RAFT, &SERVICE, &SWARM, &JOBS, &PAPER].map(missed), [0, 0, 6, 6, 5]);
    }

    #[test]
    fn a_snapshot_that_no_follower_ever_takes_over_is_missed() {
        for profile in [&RAFT, &SERVICE, &SWARM] {
            let report = report(profile, Vec::new());
            assert!(report.never().contains(&"installs") && !report.has_passed());
        }
    }

    #[test]
    fn a_few_slow_elections_among_a_few_are_random_and_many_are_not() {
        let is_slow = |slow: usize, of: usize| {
            let mut election_delays = vec![P99_ELECTION_TIME; of];
            election_delays[..slow].fill(P99_ELECTION_TIME + 1);
            report(&SWARM, election_delays).is_slow()
        };
        assert!(!is_slow(2, 145) && is_slow(10, 145));
        assert!(!is_slow(100, 10_000) && is_slow(140, 10_000));
        assert!(!is_slow(0, 0));
    }
}
