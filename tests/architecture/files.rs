//! Rules for the files of every part of the repository.

use crate::{files, text};

/// A longer file of code contains a second subject.
const MAX_LINES: usize = 800;

#[test]
fn the_page_knows_only_the_package() {
    for (name, path) in files("www/src").into_iter().filter(|(name, _)| name.ends_with(".ts")) {
        let Some(text) = text(&path) else { continue };
        for word in ["web/pkg", "splitbrain_bg", "WebAssembly.instantiate", "WebAssembly.compile"] {
            assert!(!text.contains(word), "{name} reaches past the npm package: {word}");
        }
    }
}

#[test]
fn a_file_has_one_subject_and_so_an_end() {
    for (name, path) in ["core", "web", "tests", "www", "tools"].into_iter().flat_map(files) {
        let is_code =
            [".rs", ".ts", ".mjs", ".sh"].iter().any(|end| name.ends_with(end)) && !name.ends_with(".d.ts");
        let is_generated = name.ends_with("/programs/api.rs") || name.ends_with("/unstable-api.rs");
        let Some(text) = text(&path).filter(|_| is_code && !is_generated) else { continue };
        let lines = text.lines().count();
        assert!(lines <= MAX_LINES, "{name} has {lines} lines: look for the second idea in it");
    }
}

#[test]
fn no_file_names_a_machine_or_leaves_something_for_later() {
    // Each word is put together here, so that this file does not contain it.
    let words = [
        ["/wo", "rk/"],
        ["/ro", "ot/"],
        ["/ho", "me/"],
        ["/Us", "ers/"],
        ["C:", "\\\\"],
        ["TO", "DO"],
        ["FIX", "ME"],
        ["#[ig", "nore"],
        ["un", "implemented!"],
        ["to", "do!("],
    ]
    .map(|halves| halves.concat());
    let is_ours = |name: &str| !name.ends_with(".lock") && !name.ends_with("package-lock.json");
    for (name, path) in files(".").into_iter().filter(|(name, _)| is_ours(name)) {
        let Some(text) = text(&path) else { continue };
        for word in &words {
            assert!(!text.contains(word.as_str()), "{name} says {word}");
        }
    }
}
