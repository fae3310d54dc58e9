//! Rules for the code of the core. Each top-level module, protocol and add-on has a row in the table of
//! ARCHITECTURE.md.

use crate::source::{Segments, Source};
use crate::{files, root, text};

/// The parts of a protocol that a checker may import: views and messages, and the types in them. The store is
/// included because it is also the sequential specification, and a program's map and reduce functions because
/// a sequential run calls them, in the order of their keys and steps. A user's protocol is included because
/// its properties are a part of it.
const SEEN_FROM_OUTSIDE: &[&str] = &[
    "raft::log",
    "raft::members",
    "raft::message",
    "raft::view",
    "kv::message",
    "kv::session",
    "kv::snapshot",
    "kv::store",
    "kv::text",
    "kv::view",
    "mapreduce::chain",
    "mapreduce::job",
    "mapreduce::keys",
    "mapreduce::message",
    "mapreduce::program",
    "mapreduce::script",
    "mapreduce::view",
    "mapreduce::Bytes",
    "mapreduce::Counters",
    "mapreduce::MapOutput",
    "mapreduce::Engine",
    "mapreduce::Hash",
    "mapreduce::Job",
    "mapreduce::Packed",
    "mapreduce::Spec",
    "shards::configuration",
    "shards::message",
    "shards::store",
    "shards::view",
    "workshop::scripted::client",
    "workshop::scripted::declarations",
    "workshop::scripted::interpreter",
    "workshop::scripted::node",
    "workshop::scripted::AssumptionId",
    "workshop::scripted::Assumptions",
    "workshop::scripted::Data",
    "workshop::scripted::ProtocolError",
    "workshop::scripted::Program",
    "workshop::scripted::State",
];

/// Returns the modules of the core with what each may import, from the table in ARCHITECTURE.md.
fn import_table() -> Vec<(String, Vec<String>)> {
    let map = text(&root().join("ARCHITECTURE.md")).expect("ARCHITECTURE.md can be read");
    let table = map.lines().skip_while(|line| !line.starts_with("| module of `core`")).skip(2);
    let named = |cell: &str| cell.split('`').skip(1).step_by(2).map(String::from).collect::<Vec<_>>();
    table
        .take_while(|line| line.starts_with('|'))
        .map(|line| {
            let cells: Vec<&str> = line.split('|').collect();
            (named(cells[1]).remove(0), named(cells[3]))
        })
        .collect()
}

pub(crate) struct File {
    pub(crate) name: String,
    pub(crate) path: Segments,
    pub(crate) source: Source,
}

impl File {
    fn parse(file: &str, text: &str) -> File {
        let inside = file
            .split_once("src/")
            .map_or(file, |(_, inside)| inside)
            .trim_end_matches(".rs")
            .trim_end_matches("/mod");
        let path: Segments = inside.split('/').filter(|name| *name != "lib").map(String::from).collect();
        File { name: file.into(), source: Source::parse(text, &path), path }
    }

    /// Returns a message for each path into a module that the table does not allow.
    fn forbidden_imports(&self, table: &[(String, Vec<String>)]) -> Vec<String> {
        let (file, own) = (&self.name, module_of(&self.path));
        let Some((_, allowed)) = table.iter().find(|(name, _)| name == own) else {
            return vec![format!("{file} is in a module that has no row in the table")];
        };
        let imported = self.source.paths.iter().map(|path| module_of(path));
        imported
            .filter(|other| *other != own && !allowed.iter().any(|name| name == other))
            .map(|other| format!("{file}: {own} must not import {other}"))
            .collect()
    }
}

/// Returns the files of the core, except those that are compiled only for tests.
pub(crate) fn core_files() -> Vec<File> {
    let sources = files("core/src").into_iter().filter(|(name, _)| name.ends_with(".rs"));
    let mut parsed: Vec<File> =
        sources.map(|(name, path)| File::parse(&name, &text(&path).expect("source code is text"))).collect();
    let tests: Vec<Segments> = parsed.iter().flat_map(|file| file.source.test_modules.clone()).collect();
    parsed.retain(|file| !tests.iter().any(|test| file.path.starts_with(test)));
    assert!(parsed.iter().any(|file| file.name == "core/src/protocols/raft/mod.rs"));
    parsed
}

/// What `module_of` returns for the crate's root, `protocols` and `addons`. A name for one of them would
/// reach modules unseen.
const SEVERAL_MODULES: &str = "a parent of several modules";

/// Returns the row of the table that a path belongs to. Each protocol and each add-on has its own.
fn module_of(path: &[String]) -> &str {
    let inside = match path {
        [group, rest @ ..] if group == "protocols" || group == "addons" => rest,
        _ => path,
    };
    inside.first().map_or(SEVERAL_MODULES, String::as_str)
}

#[test]
fn a_module_imports_only_what_it_may() {
    let (table, files) = (import_table(), core_files());
    let ruled = files.iter().filter(|file| module_of(&file.path) != SEVERAL_MODULES);
    let wrong: Vec<String> = ruled.flat_map(|file| file.forbidden_imports(&table)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_module_of_the_log_reader_imports_only_those_that_are_declared_before_it() {
    let source =
        |file: &str| text(&root().join("core/addons/server-logs/src").join(file)).unwrap_or_default();
    let position = |file: &str, module: Option<&String>| source(file).find(&format!("mod {};", module?));
    let rank = |path: &[String]| {
        Some((position("lib.rs", path.first())?, position(&format!("{}/mod.rs", path[0]), path.get(1))))
    };
    let mut compared = 0;
    for (name, path) in files("core/addons/server-logs/src") {
        let file = File::parse(&name, &text(&path).expect("source code is text"));
        for import in file.source.paths.iter().filter(|_| !file.path.is_empty()) {
            assert!(
                rank(import).is_some_and(|used| Some(used) <= rank(&file.path)),
                "{name} imports {}",
                import.join("::")
            );
            compared += 1;
        }
    }
    assert!(compared > 100);
}

#[test]
fn a_forbidden_import_is_found_however_it_is_written() {
    let found = |text| File::parse("core/src/sim/world/mod.rs", text).forbidden_imports(&import_table());
    for text in [
        "use crate::protocols::raft::Raft;",
        "#[cfg(test)] mod tests; use crate::protocols::raft::Raft;",
        "#[cfg(test)] mod tests {} use crate::protocols::raft::Raft;",
        "use super::super::protocols::raft::Raft;",
        "use crate::{base::{json, time}, protocols::raft};",
    ] {
        assert_eq!(found(text), ["core/src/sim/world/mod.rs: sim must not import raft"], "{text}");
    }
    assert_eq!(found("use crate::protocols;").len(), 1);
    assert_eq!(found("use super::Step; use crate::node; #[cfg(test)] use crate::protocols::raft;"), [""; 0]);
}

/// The folders and files of checkers, as the beginnings of their names.
const CHECKERS: [&str; 5] = [
    "core/src/check/",
    "core/src/addons/go/check",
    "core/src/addons/histories/",
    "core/src/addons/workshop/checker/",
    "core/src/addons/workshop/breaches",
];

#[test]
fn a_checker_sees_a_protocol_only_from_outside() {
    let is_checker = |file: &&File| CHECKERS.iter().any(|start| file.name.starts_with(start));
    for File { name: file, source, .. } in core_files().iter().filter(is_checker) {
        for path in &source.paths {
            let depth = match path.as_slice() {
                [group, ..] if group == "protocols" => 3,
                [_, addon, module, ..] if addon == "workshop" && module == "scripted" => 4,
                _ => continue,
            };
            let part = path[1..path.len().min(depth)].join("::");
            assert!(SEEN_FROM_OUTSIDE.contains(&part.as_str()), "{file} imports {part}, which is internal");
        }
    }
}

#[test]
fn nothing_in_the_core_depends_on_an_address_a_rounding_or_a_machine() {
    // What writes or reads data must have a method for every type that serde knows.
    let serializers =
        ["core/src/base/fingerprint.rs", "core/src/base/json/mod.rs", "core/src/base/json/data.rs"];
    // A program's numbers are floats. One file compares their bits, and the other only decides a verdict.
    let read_numbers =
        ["core/src/protocols/mapreduce/programs/keys.rs", "core/src/check/mapreduce/harmless.rs"];
    for File { name: file, source: Source { tokens, .. }, .. } in core_files() {
        let says = |word: &str| tokens.iter().any(|token| token.contains(word));
        for word in ["HashMap", "HashSet", "unsafe", "isize", "Instant", "SystemTime"] {
            assert!(!says(word), "{file} says {word}");
        }
        assert!(!tokens.iter().any(|token| token == "std"), "{file} says std");
        for word in ["f32", "f64"] {
            let is_allowed = serializers.iter().chain(&read_numbers).any(|allowed| *allowed == file);
            assert!(is_allowed || !says(word), "{file} says {word}: a float must not change a run");
        }
        assert!(
            !tokens.windows(4).any(|four| four[0] == "pub" && four[2] == ":" && four[3] == "usize"),
            "{file} has a public field of a width that differs between targets"
        );
    }
}
