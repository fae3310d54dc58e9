//! Rules for the code of the core. A room is a group of modules with a row in the table of ARCHITECTURE.md.

use crate::source::{Segments, Source};
use crate::{files, root, text};

/// The parts of a protocol that a checker may import: views and messages, and the types in them. The store is included
/// because it is also the sequential specification, and a program's map and reduce functions because a sequential run
/// calls them. A user's protocol is included because its claims are a part of it.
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
    "mapreduce::job",
    "mapreduce::message",
    "mapreduce::program",
    "mapreduce::script",
    "mapreduce::view",
    "mapreduce::Bytes",
    "mapreduce::Counters",
    "mapreduce::Disks",
    "mapreduce::Engine",
    "mapreduce::Hash",
    "mapreduce::Job",
    "mapreduce::Spec",
    "scripted::client",
    "scripted::interpreter",
    "scripted::node",
    "scripted::Data",
    "scripted::Mistake",
    "scripted::Program",
    "scripted::State",
    "shards::configuration",
    "shards::message",
    "shards::store",
    "shards::view",
];

/// Returns the rooms of the core with what each may import, from the table in ARCHITECTURE.md.
fn rooms() -> Vec<(String, Vec<String>)> {
    let map = text(&root().join("ARCHITECTURE.md")).expect("ARCHITECTURE.md can be read");
    let table = map.lines().skip_while(|line| !line.starts_with("| room of `core`")).skip(2);
    let named = |cell: &str| cell.split('`').skip(1).step_by(2).map(String::from).collect::<Vec<_>>();
    table
        .take_while(|line| line.starts_with('|'))
        .map(|line| {
            let cells: Vec<&str> = line.split('|').collect();
            (named(cells[1]).remove(0), named(cells[3]))
        })
        .collect()
}

struct Module {
    file: String,
    path: Segments,
    source: Source,
}

impl Module {
    fn parse(file: &str, text: &str) -> Module {
        let inside = file.trim_start_matches("core/src/").trim_end_matches(".rs").trim_end_matches("/mod");
        let path: Segments = inside.split('/').filter(|name| *name != "lib").map(String::from).collect();
        Module { file: file.into(), source: Source::parse(text, &path), path }
    }

    /// Returns a message for each path into a room that the table does not allow.
    fn forbidden_imports(&self, rooms: &[(String, Vec<String>)]) -> Vec<String> {
        let (file, own) = (&self.file, room(&self.path));
        let Some((_, allowed)) = rooms.iter().find(|(name, _)| name == own) else {
            return vec![format!("{file} is in a room that has no row in the table")];
        };
        let imported = self.source.paths.iter().map(|path| room(path));
        imported
            .filter(|other| *other != own && !allowed.iter().any(|name| name == other))
            .map(|other| format!("{file}: {own} must not import {other}"))
            .collect()
    }
}

/// Returns the modules of the core, except those that are compiled only for tests.
fn core_modules() -> Vec<Module> {
    let sources = files("core/src").into_iter().filter(|(name, _)| name.ends_with(".rs"));
    let mut modules: Vec<Module> = sources
        .map(|(name, path)| Module::parse(&name, &text(&path).expect("source code is text")))
        .collect();
    let tests: Vec<Segments> = modules.iter().flat_map(|module| module.source.test_modules.clone()).collect();
    modules.retain(|module| !tests.iter().any(|test| module.path.starts_with(test)));
    assert!(modules.iter().any(|module| module.file == "core/src/protocols/raft/mod.rs"));
    modules
}

/// What `room` returns for the crate's root and for `protocols`. A name for either would reach rooms unseen.
const SEVERAL_ROOMS: &str = "a parent of several rooms";

/// Each protocol is a room, so its paths are read from below `protocols`.
fn from_room(path: &[String]) -> &[String] {
    if path.first().is_some_and(|first| first == "protocols") { &path[1..] } else { path }
}

fn room(path: &[String]) -> &str {
    from_room(path).first().map_or(SEVERAL_ROOMS, String::as_str)
}

#[test]
fn a_room_imports_only_what_it_may() {
    let (rooms, modules) = (rooms(), core_modules());
    let in_rooms = modules.iter().filter(|module| room(&module.path) != SEVERAL_ROOMS);
    let wrong: Vec<String> = in_rooms.flat_map(|module| module.forbidden_imports(&rooms)).collect();
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_forbidden_import_is_found_however_it_is_written() {
    let found = |text| Module::parse("core/src/sim/world/mod.rs", text).forbidden_imports(&rooms());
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

#[test]
fn a_checker_sees_a_protocol_only_from_outside() {
    for Module { file, source, .. } in core_modules().iter().filter(|module| room(&module.path) == "check") {
        for path in source.paths.iter().filter(|path| path.first().is_some_and(|first| first == "protocols"))
        {
            let part = path[1..path.len().min(3)].join("::");
            assert!(SEEN_FROM_OUTSIDE.contains(&part.as_str()), "{file} imports {part}, which is internal");
        }
    }
}

#[test]
fn nothing_in_the_core_depends_on_an_address_a_rounding_or_a_machine() {
    // What writes or reads data must have a method for every type that serde knows.
    let serializers = ["core/src/base/fingerprint.rs", "core/src/base/json/mod.rs", "core/src/base/json/data.rs"];
    for Module { file, source: Source { tokens, .. }, .. } in core_modules() {
        let says = |word: &str| tokens.iter().any(|token| token.contains(word));
        for word in ["HashMap", "HashSet", "unsafe", "isize", "Instant", "SystemTime"] {
            assert!(!says(word), "{file} says {word}");
        }
        assert!(!tokens.iter().any(|token| token == "std"), "{file} says std");
        for word in ["f32", "f64"] {
            let is_allowed = serializers.contains(&file.as_str());
            assert!(is_allowed || !says(word), "{file} says {word}: a float must not change a run");
        }
        assert!(
            !tokens.windows(4).any(|four| four[0] == "pub" && four[2] == ":" && four[3] == "usize"),
            "{file} has a public field of a width that differs between targets"
        );
    }
}
