//! The same seed gives the same steps natively and in the browser.

use crate::help::breathe;
use splitbrain::swarm::fingerprint;
use wasm_bindgen_test::wasm_bindgen_test;

/// What the native engine comes to: a seed, the simulated seconds and the fingerprint on each line.
/// `tests/engine/targets.rs` checks it.
const NATIVE: &str = include_str!("native.fingerprints");

#[wasm_bindgen_test]
async fn a_hundred_runs_under_faults_are_what_they_are_natively() {
    for line in NATIVE.lines() {
        let [seed, seconds, native] = line.split(' ').collect::<Vec<_>>()[..] else { panic!("{line}") };
        let here = fingerprint(seed.parse().expect("a seed"), seconds.parse().expect("a number"));
        assert_eq!(format!("{here:016x}"), native, "seed {seed}");
        breathe().await;
    }
    assert_eq!(NATIVE.lines().count(), 100);
}
