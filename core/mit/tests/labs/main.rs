//! Runs each test of labs 1 to 3 as a test of Cargo, under its name in the course: `cargo test 2A`,
//! `cargo test TestFigure82C`.
//!
//! The tests are a table, so `libtest_mimic` registers them in place of `#[test]`. Each runs on one seed
//! here. `cargo labs` runs them on any number of seeds, and `tests/engine/labs.rs` shows that they can fail.

mod text;

use libtest_mimic::{Arguments, Failed, Trial};
use splitbrain_course::{Options, Test, Verdict};
use std::process::ExitCode;

/// The labs and their parts, with their numbers of 2023.
const SUITES: [&str; 7] = ["1", "2A", "2B", "2C", "2D", "3A", "3B"];

const SEED: u64 = 1;

fn main() -> ExitCode {
    let tests = splitbrain_course::all().filter(|test| SUITES.contains(&test.suite));
    let trials = tests.map(|test| Trial::test(name_of(test), || run(test))).collect();
    libtest_mimic::run(&Arguments::from_args(), trials).exit_code()
}

/// Returns the name of the test's function. One function of lab 3 contains three tests, which add their titles.
fn name_of(test: &Test) -> String {
    let with_same_function = splitbrain_course::all().filter(|other| other.function == test.function).count();
    if with_same_function == 1 { test.function.into() } else { format!("{} - {}", test.function, test.name) }
}

fn run(test: &Test) -> Result<(), Failed> {
    let options = Options { chapters: text::chapters_for(test.suite), ..Options::default() };
    match test.run(SEED, &options)?.report.verdict {
        Verdict::Passed => Ok(()),
        Verdict::Failed(failure) | Verdict::Unlucky(failure) => {
            Err(format!("seed {SEED}, step {}, {}: {}", failure.step, failure.at, failure.why).into())
        }
    }
}
