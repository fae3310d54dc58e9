//! Runs the course's tests on several seeds. Also tests that they can fail, and the command `cargo labs`.

#[path = "../../core/mit/tests/labs/text.rs"]
mod text;

use splitbrain_course::{self as mit, Options, Test, Verdict};
use std::process::{Command, Output};
use std::thread;

fn of_suite(suite: &str) -> impl Iterator<Item = &'static Test> {
    mit::all().filter(move |test| test.suite == suite)
}

fn options(suite: &str) -> Options {
    Options { chapters: text::chapters_for(suite), ..Options::default() }
}

/// Runs every test of a suite on this many seeds, or outside `make proofs` on a fifth of them. No test may
/// fail, and only one run may be unlucky.
fn run(suite: &str, seeds: u64) {
    let seeds = if crate::is_proof() { seeds } else { (seeds / 5).max(2) };
    let options = &options(suite);
    let failures = thread::scope(|scope| {
        let halves = [1..=seeds / 2, seeds / 2 + 1..=seeds].map(|seeds| {
            scope.spawn(move || {
                let each = seeds.flat_map(|seed| of_suite(suite).map(move |test| (seed, test)));
                each.filter_map(|(seed, test)| failure(test, seed, options)).collect::<Vec<_>>()
            })
        });
        halves.map(|half| half.join().expect("no test traps")).concat()
    });
    let unlucky = failures.iter().filter(|(unlucky, _)| *unlucky).count();
    assert!(failures.len() == unlucky && unlucky <= 1, "{failures:#?}");
}

/// Returns why a test did not pass, and true if that was bad luck. Every other seed has no pipelining.
fn failure(test: &Test, seed: u64, options: &Options) -> Option<(bool, String)> {
    let run = if seed.is_multiple_of(2) { Test::run_without_pipelining } else { Test::run };
    let report = run(test, seed, options).expect("every rule is kept").report;
    match report.verdict {
        Verdict::Passed => None,
        Verdict::Failed(failure) => Some((false, format!("{} on seed {seed}: {}", test.name, failure.why))),
        Verdict::Unlucky(failure) => Some((true, format!("{} on seed {seed}: {}", test.name, failure.why))),
    }
}

#[test]
fn lab_1_mapreduce() {
    run("1", 20);
}

#[test]
fn lab_2a_leader_election() {
    run("2A", 50);
}

#[test]
fn lab_2b_the_log() {
    run("2B", 50);
}

#[test]
fn lab_2c_persistence() {
    run("2C", 50);
}

#[test]
fn lab_2d_log_compaction() {
    run("2D", 50);
}

#[test]
fn lab_3a_a_key_value_service() {
    run("3A", 10);
}

#[test]
fn lab_3b_a_key_value_service_with_snapshots() {
    run("3B", 10);
}

#[test]
fn lab_2_a_server_with_versions_and_a_lock() {
    run("2", 20);
}

#[test]
fn lab_4a_accepts_a_refusal_whose_cause_is_a_replaced_entry() {
    let test = of_suite("4A").find(|test| test.name.contains("Leader Partition")).unwrap();
    assert_eq!(failure(test, 12, &options("4A")), None);
}

#[test]
fn lab_4a_a_replicated_state_machine() {
    run("4A", 20);
}

#[test]
fn lab_4b_a_service_with_versions() {
    run("4B", 10);
}

#[test]
fn lab_4c_a_service_with_versions_and_snapshots() {
    run("4C", 10);
}

#[test]
fn lab_5_a_sharded_service() {
    ["5A", "5B", "5C"].into_iter().for_each(|suite| run(suite, 2));
}

/// A rule, and a test that fails if the rule is off. The test is given by its function, or by its name if a
/// function contains several tests.
struct Noticed {
    rule: &'static str,
    test: &'static str,
    /// True if the course's own conditions detect it; false if only the checks after every step do.
    by_the_course: bool,
}

const fn by_the_course(rule: &'static str, test: &'static str) -> Noticed {
    Noticed { rule, test, by_the_course: true }
}

const fn by_the_checks(rule: &'static str, test: &'static str) -> Noticed {
    Noticed { rule, test, by_the_course: false }
}

const NOTICED: &[Noticed] = &[
    by_the_course("reduce-after-all-maps", "wc"),
    by_the_course("partition-by-hash", "indexer"),
    by_the_course("sort-by-key", "wc"),
    by_the_course("reissue-after-timeout", "crash"),
    by_the_course("report-after-rename", "crash"),
    by_the_checks("atomic-rename", "crash"),
    by_the_checks("counters-once", "crash"),
    by_the_course("first-completion-wins", "crash"),
    by_the_course("ask-again", "early_exit"),
    by_the_course("random-election-timeout", "TestInitialElection2A"),
    by_the_course("majority-to-win", "TestReElection2A"),
    by_the_course("step-down-on-higher-term", "TestReElection2A"),
    by_the_course("new-term-new-vote", "TestReElection2A"),
    by_the_course("stand-again", "TestReElection2A"),
    by_the_course("one-vote-a-term", "TestManyElections2A"),
    by_the_course("retry", "TestBasicAgree2B"),
    by_the_course("match-from-request", "TestFailAgree2B"),
    by_the_course("heartbeats-checked", "TestRejoin2B"),
    by_the_course("apply-only-committed", "TestRejoin2B"),
    by_the_course("log-consistency-check", "TestFailAgree2B"),
    by_the_course("majority-to-commit", "TestFailNoAgree2B"),
    by_the_course("truncate-only-on-conflict", "TestCount2B"),
    by_the_course("commit-only-verified", "TestRejoin2B"),
    by_the_course("entries-persisted", "TestPersist12C"),
    by_the_course("term-persisted", "TestPersist22C"),
    by_the_course("election-restriction", "TestPersist22C"),
    by_the_course("stale-requests-refused", "TestPersist22C"),
    // Of the 28 tests of lab 2 only this one detects a leader that backs up one entry at a time.
    by_the_course("fast-backup", "TestFigure8Unreliable2C"),
    by_the_course("snapshot-only-applied", "TestSnapshotBasic2D"),
    // The course's tester takes an older snapshot in the place of what a server has delivered.
    by_the_checks("snapshot-monotone", "TestSnapshotBasic2D"),
    by_the_course("keep-tail-after-snapshot", "TestSnapshotBasic2D"),
    // The course's own conditions detected neither of these on 200 seeds of this test. The first rule was not
    // detected in any other test either.
    by_the_checks("vote-persisted", "TestFigure82C"),
    by_the_checks("current-term-commit", "TestFigure82C"),
    by_the_course("retry-until-answered", "TestUnreliable3A"),
    by_the_course("duplicate-detection", "TestUnreliable3A"),
    by_the_course("reads-through-the-log", "Test: no progress in minority (3A)"),
    by_the_course("answer-after-apply", "Test: no progress in minority (3A)"),
    by_the_course("answer-only-own-operation", "Test: completion after heal (3A)"),
    by_the_course("restore-before-delivery", "TestSnapshotRecover3B"),
    by_the_course("sessions-in-snapshot", "TestSnapshotUnreliableRecover3B"),
    // No test of lab 2 detects this by the course's own conditions.
    by_the_course("reset-timer-only-when", "TestBasic3A"),
    by_the_course("versions-checked", "TestPutConcurrentReliable"),
    by_the_course("maybe-after-retry", "TestUnreliableNet"),
    by_the_course("lock-read-after-maybe", "TestManyClientsUnreliable"),
    // The answers to clients do not show this.
    by_the_checks("progress-reset-at-election", "TestManyPartitionsOneClient3A"),
];

#[test]
fn a_rule_that_is_off_is_noticed_by_the_test_that_is_about_it() {
    for Noticed { rule, test: name, by_the_course } in NOTICED {
        let test =
            mit::all().find(|test| [test.function, test.name].contains(name)).expect("a test of that name");
        let options =
            Options { without: vec![(*rule).into()], course_only: *by_the_course, ..options(test.suite) };
        let fails = |seed: u64| {
            let report = test.run(seed, &options).expect("a rule of that name").report;
            matches!(report.verdict, Verdict::Failed(_))
        };
        assert!((1..=20).any(fails), "{name} does not notice that {rule} is off");
    }
}

#[test]
fn slow_back_up_is_noticed_by_one_test_of_lab_2_only() {
    let options = Options { without: vec!["fast-backup".into()], course_only: true, ..Options::default() };
    for seed in 1..=if crate::is_proof() { 3 } else { 1 } {
        for test in ["2A", "2B", "2C", "2D"].into_iter().flat_map(of_suite) {
            let passed = test.run(seed, &options).expect("a rule of that name").report.passed();
            assert_eq!(passed, test.function != "TestFigure8Unreliable2C", "{} on seed {seed}", test.name);
        }
    }
}

fn labs(args: &[&str]) -> Output {
    Command::new(env!("CARGO_BIN_EXE_runner")).arg("labs").args(args).output().expect("the command starts")
}

fn told(output: &Output) -> String {
    String::from_utf8_lossy(&output.stdout).into_owned()
}

#[test]
fn the_command_prints_a_line_for_each_test_with_the_figures_of_the_handout() {
    let output = labs(&["--suite", "2A,2b", "--count", "2"]);
    assert_eq!(output.status.code(), Some(0), "{}", told(&output));
    let told = told(&output);
    assert_eq!(told.lines().filter(|line| line.starts_with("Test (2")).count(), 13);
    assert!(told.contains("3.5 / 58 / 16840 / 0") && told.contains("2 seeds, "), "{told}");
}

#[test]
fn the_handout_of_lab_3_has_no_bytes_and_operations_in_place_of_commits() {
    let output = labs(&["--test", "InstallSnapshot"]);
    let told = told(&output);
    let line = told.lines().find(|line| line.starts_with("Test: InstallSnapshot RPC (3B)")).expect("a line");
    assert!(line.ends_with("   4.0 / 289 / - / 63"), "{line}");
    // Both have the same number of operations, because the test consists of them.
    assert!(line.contains(" 63   4.0"), "{line}");
}

#[test]
fn a_failure_ends_badly_and_says_where_it_was() {
    let args = ["--test", "Figure 8 (unreliable)", "--without", "fast-backup", "--from", "5"];
    let output = labs(&args);
    assert_eq!(output.status.code(), Some(1));
    let told = told(&output);
    assert!(told.contains("failed: Test (2C): Figure 8 (unreliable) on seed 5, step "), "{told}");
    let json = labs(&[&args[..], &["--json"]].concat());
    let line: serde_json::Value = serde_json::from_slice(&json.stdout).expect("one line of JSON");
    assert_eq!((&line["verdict"]["kind"], &line["seed"]), (&"failed".into(), &5.into()));
    assert!(
        line["verdict"]["failure"]["step"].as_u64() > Some(0) && line["figures"]["rpcs"].as_u64() > Some(0)
    );
}

#[test]
fn one_test_is_written_down_for_the_page() {
    let output = labs(&["--script", "--test", "TestBackup2B", "--from", "9"]);
    let script =
        splitbrain::sim::timeline::SavedRun::<splitbrain::cluster::Monitor>::from_json(&told(&output));
    let script = script.expect("it is a script");
    assert!(script.config.servers == 5 && script.acts.len() > 200 && script.fingerprint.is_some());
}

#[test]
fn what_cannot_be_meant_is_refused_with_a_hint() {
    for (args, hint) in [
        (
            &["--suite", "2E"][..],
            "there is no suite `2E`: there are 1, 2A, 2B, 2C, 2D, 3A, 3B, 2, 4A, 4B, 4C",
        ),
        (&["--test", "gravity"], "no test has `gravity` in its name: cargo labs --list"),
        (&["--without", "gravity"], "there is no rule `gravity`"),
        (&["--count", "0"], "--count at least 1"),
        (&["--script"], "--script needs one test, but 125 are selected"),
        (&["--loud"], "--loud"),
    ] {
        let output = labs(args);
        assert_eq!(output.status.code(), Some(2));
        let narration = String::from_utf8_lossy(&output.stderr);
        assert!(narration.contains(hint) && narration.contains("cargo labs --list"), "{narration}");
    }
}
