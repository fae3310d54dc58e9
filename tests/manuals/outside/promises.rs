//! The two promises for a user of the crate, who builds without `--cfg splitbrain_unstable`. `cargo.sh` runs
//! these tests.

// `cargo.sh` links this module from tests/engine.
mod simulation;

use serde_json::Value;
use splitbrain::cluster::{Config, Watch};
use splitbrain::scenario::Scenario;
use splitbrain::sim::timeline::{SavedRun, Target, Timeline};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

#[cfg(splitbrain_unstable)]
compile_error!("this crate must be built as a user's is, without --cfg splitbrain_unstable");

/// Returns the files with this extension in a folder of every release, each with the release's commit.
fn released(folder: &str, extension: &str) -> Vec<(String, PathBuf)> {
    let list = |folder: &Path| fs::read_dir(folder).into_iter().flatten().map(|entry| entry.unwrap().path());
    let mut found = Vec::new();
    for release in list(Path::new(env!("RELEASED"))) {
        let commit = release.file_name().unwrap().to_str().unwrap();
        let files = list(&release.join(folder)).filter(|file| file.extension() == Some(extension.as_ref()));
        found.extend(files.map(|file| (commit.to_owned(), file)));
    }
    assert!(!found.is_empty(), "no release has a file {folder}/*.{extension}");
    found
}

/// Returns true if an error names the unstable flag so early that a terminal shows it in the first line.
fn begins_with_the_remedy(error: &str) -> bool {
    let first_line: String = error.chars().take_while(|&letter| letter != '\n').take(110).collect();
    first_line.contains("--cfg splitbrain_unstable")
}

#[test]
fn the_programs_of_releases_run() {
    for (commit, source) in released("programs", "rs") {
        let name = source.file_stem().unwrap().to_str().unwrap();
        let (arguments, code, text): (&[&str], _, _) = match name {
            "check-history" => (&["history.edn"], 1, "nothing explains line 4"),
            "own-protocol" => (&[], 0, "has confirmed 1, and counts 0"),
            _ => (&[], 0, ""),
        };
        let program =
            Path::new(env!("CARGO_BIN_EXE_check-history")).with_file_name(format!("{commit}-{name}"));
        let output =
            Command::new(program).args(arguments).current_dir(source.parent().unwrap()).output().unwrap();
        assert_eq!(output.status.code(), Some(code), "{commit}-{name}: {output:?}");
        assert!(String::from_utf8_lossy(&output.stdout).contains(text), "{commit}-{name}: {output:?}");
    }
}

/// `runs.test.ts` expects the same fingerprints of the WebAssembly modules, which are built with the
/// switch. A run with a newer setting must be refused, and not replayed without that setting.
#[test]
fn the_saved_runs_of_releases_end_where_they_ended() {
    let mut replayed = 0;
    for (_, file) in released("runs", "json") {
        let recorded: Value = serde_json::from_str(&fs::read_to_string(&file).unwrap()).unwrap();
        let saved = SavedRun::<Watch>::from_json(recorded["script"].as_str().unwrap());
        if recorded["needsSwitch"] == true {
            // A newer field is refused when the text is read, and a newer rule when the run is opened.
            let error = match saved.map(Timeline::from_saved_run) {
                Ok(Ok(_)) => panic!("{file:?} opens without its newer setting"),
                Ok(Err(error)) => error.to_string(),
                Err(error) => error.to_string(),
            };
            assert!(begins_with_the_remedy(&error), "{file:?}: {error}");
            continue;
        }
        let saved = saved.unwrap_or_else(|error| panic!("{file:?}: {error}"));
        // The interpreter of JavaScript is no part of the crate.
        if saved.to_json().unwrap().contains(r#""script":{"#) {
            continue;
        }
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

#[test]
fn a_newer_setting_is_refused_with_the_remedy() {
    let run = Timeline::<Watch>::open(Config::default()).unwrap().saved_run().to_json().unwrap();
    let newer = run.replacen(r#""config":{"#, r#""config":{"noOp":true,"#, 1);
    let of_run = SavedRun::<Watch>::from_json(&newer).err().unwrap().to_string();
    assert!(of_run.contains("noOp") && begins_with_the_remedy(&of_run), "{of_run}");
}

#[test]
fn a_newer_line_of_a_story_is_refused_with_the_remedy() {
    let lines = [
        ("no-op on", "no-op"),
        ("wait 1 s\nconcurrent C1 10 puts", "concurrent"),
        ("expect a reduce has fetched", "a reduce has fetched"),
        ("workers 1\nsubmit pagerank into 2", "pagerank"),
        (r#"act {"do":"concurrent","client":5,"requests":10}"#, "concurrent"),
    ];
    for (line, name) in lines {
        let error = Scenario::parse(&format!("title Newer\n{line}\nwait 1 s\n")).err().unwrap().to_string();
        assert!(error.contains(name) && begins_with_the_remedy(&error), "{error}");
    }
}

#[test]
fn the_front_page_states_the_limits_of_a_loop_of_ones_own() {
    let limits = ["`no_op` needs [the unstable flag]", "nothing is applied again", "not `Send`", "cargo add serde"];
    for limit in limits {
        assert!(include_str!("splitbrain/README.md").contains(limit), "{limit}");
    }
}
