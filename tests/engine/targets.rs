//! What every target must come to. The files `tests/wasm/native.*` say what the native engine does; this test
//! holds them to the truth, and the tests in the browser compare with them. They change only when the engine,
//! a protocol, the swarm or a test of the course does:
//! `UPDATE_GOLDEN=1 cargo test --workspace --test engine targets::` writes them anew.

use splitbrain::swarm::fingerprint;
use splitbrain_course::{self as mit, Options};
use std::fs;
use std::thread;

/// How many seeds are compared, and how long each run is, in simulated seconds. The browser takes both from
/// the file.
const SEEDS: u64 = 100;
const SECONDS: u32 = 10;

/// Compares with a file beside the browser's tests, or writes it.
fn holds(file: &str, native: &str) {
    let path = format!("{}/wasm/{file}", env!("CARGO_MANIFEST_DIR"));
    if std::env::var_os("UPDATE_GOLDEN").is_some() {
        fs::write(&path, native).expect("the file can be written");
    }
    let written = fs::read_to_string(&path).expect("the file is there");
    for (line, (native, written)) in (1..).zip(native.lines().zip(written.lines())) {
        assert_eq!(native, written, "line {line} of {file}");
    }
    assert_eq!(native.lines().count(), written.lines().count());
}

#[test]
fn the_fingerprints_that_the_browser_compares_with_are_the_native_ones() {
    let line = |seed| format!("{seed} {SECONDS} {:016x}\n", fingerprint(seed, SECONDS));
    let lines: String = thread::scope(|scope| {
        let halves = [1..=SEEDS / 2, SEEDS / 2 + 1..=SEEDS]
            .map(|seeds| scope.spawn(move || seeds.map(line).collect::<String>()));
        halves.map(|half| half.join().expect("no run traps")).concat()
    });
    holds("native.fingerprints", &lines);
}

/// Lab 1 reads a book, which the page hands over: its tests run there.
#[test]
fn the_reports_of_the_course_that_the_browser_compares_with_are_the_native_ones() {
    let tests = mit::all().filter(|test| test.suite != "1");
    let report = |test: &mit::Test| test.run(1, &Options::default()).expect("every rule is kept").report;
    let lines = tests.map(|test| serde_json::to_string(&report(test)).expect("a plain value") + "\n");
    holds("native.reports", &lines.collect::<String>());
}
