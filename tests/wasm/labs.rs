//! The course's tests in a browser: each passes, and reports what it reports natively.

use crate::help::breathe;
use splitbrain_course::{self as mit, Options, Report};
use wasm_bindgen_test::wasm_bindgen_test;

/// The native report of every test of labs 2 and 3 on the first seed, a line of JSON each.
/// `tests/engine/targets.rs` checks it.
const NATIVE: &str = include_str!("native.reports");

#[wasm_bindgen_test]
async fn every_test_of_the_course_ends_as_it_does_natively() {
    // Lab 1 reads a book, which the page hands over: its tests run there.
    let tests = mit::all().filter(|test| test.suite != "1");
    let mut reports: Vec<Report> = Vec::new();
    for test in tests {
        reports.push(test.run(1, &Options::default()).expect("every rule is kept").report);
        breathe().await;
    }
    assert_eq!((reports.len(), NATIVE.lines().count()), (118, 118));
    for (report, native) in reports.iter().zip(NATIVE.lines()) {
        assert!(report.passed(), "{report:?}");
        assert_eq!(serde_json::to_string(report).expect("a plain value"), native);
    }
}
