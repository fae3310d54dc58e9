//! A user's crate gets the same engine as the page: it has every fix, and replays what the page has saved.

use serde_json::Value;
use splitbrain::cluster::Monitor;
use splitbrain::protocols::mapreduce::MapOutput;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use splitbrain::simulation::{Config, Error, Input, Job, Program, Simulation};
use std::fs;
use std::path::{Path, PathBuf};

/// The output of W1's map is lost, but W1 repeats its report. If that report completed the map again, the job
/// would never end.
#[test]
fn a_job_ends_although_a_worker_with_its_map_output_is_cut_off() -> Result<(), Error> {
    let config =
        Config { servers: 0, clients: 0, workers: 2, intermediate: MapOutput::Local, ..Config::default() };
    let mut run = Simulation::open(config)?;
    run.play("speed W2 1\npause W2")?;
    let job = run.submit(Job::new(Program::WordCount, 1, [Input::new("a", "the whale and the ship")]))?;
    run.play("until a worker is busy\ncut coordinator -> W1\ncut W2 -> W1\nresume W2")?;

    let output = run.until_output(job)?;
    assert_eq!(output.files, ["and 1\nship 1\nthe 2\nwhale 1\n"]);
    assert_eq!(run.now().at.to_string(), "7.495 s");
    Ok(())
}

/// tests/stored/runs.test.ts expects the same fingerprints of the WebAssembly modules.
#[test]
fn every_stored_run_without_user_code_ends_where_it_ended() {
    let mut replayed = 0;
    for file in stored_runs() {
        let recorded: Value = serde_json::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
        let script = recorded["script"].as_str().unwrap();
        // The interpreters of JavaScript and Python are not part of the crate.
        if script.contains(r#""code":"#) {
            continue;
        }

        let saved = SavedRun::<Monitor>::from_json(script).unwrap_or_else(|error| panic!("{file:?}: {error}"));
        let mut run = Timeline::from_saved_run(saved).unwrap_or_else(|error| panic!("{file:?}: {error}"));
        let at = serde_json::from_value(recorded["end"]["at"].clone()).unwrap();
        run.seek(Target { at, step: None }, &mut || true);

        assert_eq!(recorded["end"]["step"], run.now().step, "{file:?}");
        assert_eq!(recorded["fingerprint"], format!("{:016x}", run.world().fingerprint()), "{file:?}");
        replayed += 1;
    }
    assert!(replayed > 0, "every run was skipped");
    println!("{replayed} runs were replayed");
}

/// Returns the files in the folder `runs` of every release.
fn stored_runs() -> Vec<PathBuf> {
    let releases = entries(Path::new(env!("STORED")));
    let folders = releases.map(|release| release.join("runs")).filter(|folder| folder.is_dir());
    folders.flat_map(|folder| entries(&folder)).collect()
}

fn entries(folder: &Path) -> impl Iterator<Item = PathBuf> + use<> {
    fs::read_dir(folder).unwrap().map(|entry| entry.unwrap().path())
}
