//! Rules for the files of every part of the repository.

use crate::{files, text};

/// A longer file of code contains a second subject.
const MAX_LINES: usize = 800;

/// The formatters leave strings, templates and comments as they are, so this limit is wider than theirs.
const MAX_COLUMNS: usize = 160;

/// These files quote lines of logs and histories, or have sentences that the editor reads line by line.
const WITH_LONG_DATA: [&str; 5] = [
    "core/addons/server-logs/tests/logs/excerpts.rs",
    "core/src/addons/histories/evidence_tests.rs",
    "core/src/addons/histories/file_tests.rs",
    "core/src/addons/histories/record_tests.rs",
    "web/package/protocol-all.d.ts",
];

/// Returns our own source files with their texts. Stored data is left out, because it never changes.
fn sources() -> Vec<(String, String)> {
    let is_code =
        |name: &str| [".rs", ".ts", ".js", ".mjs", ".go", ".py", ".sh"].iter().any(|end| name.ends_with(end));

    ["core", "web", "tests", "www", "tools"]
        .into_iter()
        .flat_map(files)
        .filter(|(name, _)| is_code(name) && !is_stored(name))
        .filter_map(|(name, path)| Some((name, text(&path)?)))
        .collect()
}

/// Returns true for a file of a release, whose folder has the name of its commit.
fn is_stored(name: &str) -> bool {
    let Some(inside) = name.strip_prefix("tests/stored/") else { return false };
    let Some((folder, _)) = inside.split_once('/') else { return false };
    folder.bytes().all(|byte| byte.is_ascii_hexdigit())
}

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
    // A student saves a file in Go beside a lab, so it cannot be divided.
    for (name, text) in sources().into_iter().filter(|(name, _)| !name.ends_with(".go")) {
        let lines = text.lines().count();
        assert!(lines <= MAX_LINES, "{name} has {lines} lines: look for the second idea in it");
    }
}

#[test]
fn no_line_of_source_is_too_long() {
    let mut wrong = Vec::new();
    for (name, text) in sources().into_iter().filter(|(name, _)| !WITH_LONG_DATA.contains(&name.as_str())) {
        let long = (1..).zip(text.lines()).filter(|(_, line)| line.chars().count() > MAX_COLUMNS);
        wrong.extend(long.map(|(number, _)| format!("{name}:{number}")));
    }
    assert!(wrong.is_empty(), "these lines exceed {MAX_COLUMNS} characters:\n{}", wrong.join("\n"));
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
