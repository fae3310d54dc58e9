//! The results of the tests, as a table or as lines of JSON.

use super::args::Args;
use splitbrain_course::{Figures, Report, Verdict};
use std::fmt::Write;
use std::time::Duration;

/// The number of seeds in ten thousand that may be unlucky.
const UNLUCKY_LIMIT: u64 = 50;

const MAX_PRINTED_FAILURES_PER_TEST: usize = 3;

/// The reports so far, by test.
pub(super) struct Table {
    seeds: u64,
    rows: Vec<Row>,
    pub(super) json: String,
}

#[derive(Default)]
struct Row {
    name: &'static str,
    suite: &'static str,
    handout: Option<Figures>,
    sum: Figures,
    steps: u64,
    passed: u64,
    unlucky: Vec<Report>,
    failed: Vec<Report>,
}

impl Table {
    pub(super) fn new(args: &Args) -> Table {
        let row = |test: &&splitbrain_course::Test| Row {
            name: test.name,
            suite: test.suite,
            handout: test.handout,
            ..Row::default()
        };
        Table { seeds: args.common.count, rows: args.tests.iter().map(row).collect(), json: String::new() }
    }

    pub(super) fn add(&mut self, report: Report) {
        if let Ok(line) = serde_json::to_string(&report) {
            self.json.push_str(&line);
            self.json.push('\n');
        }
        let Some(row) = self.rows.iter_mut().find(|row| row.name == report.name) else { return };
        let Figures { took, rpcs, bytes, commits } = report.figures;
        row.sum.took = row.sum.took + took;
        row.sum.rpcs += rpcs;
        row.sum.bytes = row.sum.bytes.or(Some(0)).zip(bytes).map(|(sum, bytes)| sum + bytes);
        row.sum.commits += commits;
        row.steps += report.steps;
        match report.verdict {
            Verdict::Passed => row.passed += 1,
            Verdict::Unlucky(_) => row.unlucky.push(report),
            Verdict::Failed(_) => row.failed.push(report),
        }
    }

    /// Returns true if no test failed, and no test was unlucky too often.
    pub(super) fn has_passed(&self) -> bool {
        self.rows.iter().all(|row| {
            let unlucky = row.unlucky.len() as u64;
            // A single unlucky seed is always allowed, also if there are only a few seeds.
            row.failed.is_empty() && (unlucky <= 1 || unlucky * 10_000 <= self.seeds * UNLUCKY_LIMIT)
        })
    }

    pub(super) fn text(&self, cpu: Duration) -> String {
        let mut text = format!(
            "{:86} {:>6} {:>7} {:>6}  {:>7} {:>7} {:>10} {:>7}   handout: s / RPCs / bytes / commits or ops\n",
            "means over all seeds", "passed", "unlucky", "failed", "seconds", "RPCs", "bytes", "commits"
        );
        for row in &self.rows {
            let Figures { took, rpcs, bytes, commits } = row.sum;
            let mean = |sum: u64| sum / self.seeds;
            let _ = write!(
                text,
                "{:86} {:>6} {:>7} {:>6}  {:>7} {:>7} {:>10} {:>7}   ",
                row.name,
                row.passed,
                row.unlucky.len(),
                row.failed.len(),
                tenths(mean(took.0)),
                mean(rpcs),
                or_dash(bytes.map(mean)),
                mean(commits)
            );
            let _ = match row.handout {
                Some(Figures { took, rpcs, bytes, commits }) => {
                    writeln!(text, "{} / {rpcs} / {} / {commits}", tenths(took.0), or_dash(bytes))
                }
                None if row.suite == "1" => writeln!(text, "lab 1 has no figures"),
                None => writeln!(text, "not in its year"),
            };
        }
        for report in self
            .rows
            .iter()
            .flat_map(|row| row.failed.iter().chain(&row.unlucky).take(MAX_PRINTED_FAILURES_PER_TEST))
        {
            let (Verdict::Failed(failure) | Verdict::Unlucky(failure)) = &report.verdict else { continue };
            let luck = if failure.unlucky { "unlucky" } else { "failed" };
            let (seed, step, at, why) = (report.seed, failure.step, failure.at, &failure.why);
            let _ = writeln!(text, "{luck}: {} on seed {seed}, step {step}, {at}: {why}", report.name);
        }
        let steps: u64 = self.rows.iter().map(|row| row.steps).sum();
        let per_seed = cpu.as_micros() / u128::from(self.seeds);
        let _ = writeln!(
            text,
            "{} seeds, {steps} steps, {}.{:03} CPU seconds a seed",
            self.seeds,
            per_seed / 1_000_000,
            per_seed / 1_000 % 1_000
        );
        text
    }
}

/// Returns a figure as text, or a dash if there is none.
fn or_dash(figure: Option<u64>) -> String {
    figure.map_or_else(|| "-".into(), |figure| figure.to_string())
}

/// Returns microseconds as seconds with one decimal.
fn tenths(micros: u64) -> String {
    let tenths = (micros + 50_000) / 100_000;
    format!("{}.{}", tenths / 10, tenths % 10)
}
