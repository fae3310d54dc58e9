//! The crate's column of `tools/bench-scaling.mjs`: measures one input, which is JSON on the standard input.

use crate::measure::cpu_seconds;
use serde::Deserialize;
use splitbrain::base::time::Time;
use splitbrain::cluster::Monitor;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain_tests::stories;

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Input {
    story: Option<String>,
    saved_run: Option<String>,
    /// If there are any, only going back is measured: to these shares of the run's time, and one step more.
    shares: Vec<f64>,
}

/// Returns the CPU seconds for the input.
pub(crate) fn seconds() -> f64 {
    let json = std::io::read_to_string(std::io::stdin()).expect("the input is text");
    let Input { story, saved_run, shares } = serde_json::from_str(&json).expect("it describes an input");
    let (seconds, mut run) = cpu_seconds(|| match story {
        Some(story) => play(&story),
        None => open(&saved_run.expect("an input without a story has a saved run")),
    });
    if shares.is_empty() {
        return seconds;
    }

    let end = run.now().at.0 as f64;
    let (seconds, ()) = cpu_seconds(|| {
        for share in shares {
            run.seek(Target { at: Time((share * end) as u64), step: None }, &mut || true);
            run.step_back();
        }
    });
    seconds
}

fn play(story: &str) -> Timeline<Monitor> {
    let scenario = stories::parse(story).expect("it is a story");
    scenario.run().unwrap_or_else(|failure| panic!("{failure}")).timeline
}

fn open(json: &str) -> Timeline<Monitor> {
    let saved_run = SavedRun::from_json(json).expect("it is a saved run");
    let target = Target { at: saved_run.saved.at, step: Some(saved_run.saved.step) };
    let mut run = Timeline::from_saved_run(saved_run).expect("it has a cluster");
    run.seek(target, &mut || true);
    assert_eq!(run.mismatch(), None);
    run
}
