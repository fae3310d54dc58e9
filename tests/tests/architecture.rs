//! Tests of the repository's structure: which room of the core may import which, and what must not be in any file. A room
//! is a group of modules with a row in the table of ARCHITECTURE.md.

use std::fs;
use std::path::{Path, PathBuf};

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

/// The limit for the length of a file of code, in lines. A longer file contains a second subject.
const LONGEST: usize = 800;

fn root() -> PathBuf {
    Path::new(env!("CARGO_MANIFEST_DIR")).join("..")
}

/// Returns all files in a folder of the repository with their paths from its root, except built and installed ones.
fn files(under: &str) -> Vec<(String, PathBuf)> {
    let mut found = Vec::new();
    let mut folders = vec![root().join(under)];
    while let Some(folder) = folders.pop() {
        for entry in fs::read_dir(&folder).expect("a folder of the repository can be read") {
            let entry = entry.expect("an entry of a folder can be read");
            let (path, name) = (entry.path(), entry.file_name().to_string_lossy().into_owned());
            let kind = entry.file_type().expect("an entry has a type");
            if kind.is_dir() {
                if !matches!(name.as_str(), "target" | "node_modules" | "dist" | ".git" | "pkg") {
                    folders.push(path);
                }
            } else if kind.is_file() && name != ".git" {
                let short = path.strip_prefix(root()).unwrap_or(&path).to_string_lossy().replace('\\', "/");
                found.push((short, path));
            }
        }
    }
    found.sort();
    found
}

fn text(path: &Path) -> Option<String> {
    fs::read_to_string(path).ok()
}

/// Returns the code of a file without comments and tests. Tests may import more than the code.
fn code(text: &str) -> String {
    let lines = text.lines().take_while(|line| !line.trim_start().starts_with("#[cfg(test)]"));
    lines.filter(|line| !line.trim_start().starts_with("//")).collect::<Vec<_>>().join("\n")
}

fn core_code() -> impl Iterator<Item = (String, String)> {
    let is_test = |name: &str| name.contains("/tests/") || name.ends_with("/tests.rs");
    let sources =
        files("core/src").into_iter().filter(move |(name, _)| name.ends_with(".rs") && !is_test(name));
    sources.filter_map(|(name, path)| text(&path).map(|text| (name, code(&text))))
}

/// Returns the room of a file of the core. Each protocol is a room.
fn room(name: &str) -> &str {
    let inside = name.trim_start_matches("core/src/").trim_start_matches("protocols/");
    inside.split(['/', '.']).next().unwrap_or(inside)
}

/// Returns every path that begins at the crate's root, cut to two words: `node::NodeId` for `use crate::node::{NodeId,
/// ..}`. A protocol's path begins with the protocol: `raft::log` for `use crate::protocols::raft::log`.
fn paths_from_the_root(code: &str) -> Vec<String> {
    let mut paths = Vec::new();
    for (place, _) in code.match_indices("crate::") {
        let rest = &code[place + "crate::".len()..];
        // `use crate::{kv, raft}` and `use crate::kv::{store, text}` give one path for each name in the braces.
        let (stem, list) =
            match rest.find(|letter: char| !letter.is_alphanumeric() && letter != '_' && letter != ':') {
                Some(end) if rest[end..].starts_with('{') => {
                    let close = rest[end..].find('}').map_or(rest.len(), |close| end + close);
                    (&rest[..end], rest[end + 1..close].split(',').map(str::trim).collect())
                }
                Some(end) => (&rest[..end], vec![""]),
                None => (rest, vec![""]),
            };
        paths.extend(list.iter().map(|one| {
            let whole = format!("{stem}{one}");
            whole
                .trim_start_matches("protocols::")
                .split("::")
                .map(|word| word.split_whitespace().next().unwrap_or(""))
                .take(2)
                .collect::<Vec<_>>()
                .join("::")
        }));
    }
    paths.retain(|path| !path.is_empty());
    paths
}

#[test]
fn a_room_imports_only_what_it_may() {
    let (rooms, mut wrong) = (rooms(), Vec::new());
    let front_doors = ["core/src/lib.rs", "core/src/protocols/mod.rs"];
    for (name, code) in core_code().filter(|(name, _)| !front_doors.contains(&name.as_str())) {
        let room = room(&name).to_string();
        let Some((_, may)) = rooms.iter().find(|(one, _)| *one == room) else {
            wrong.push(format!("{name} is in a room that has no place in the table"));
            continue;
        };
        for path in paths_from_the_root(&code) {
            let wanted = path.split("::").next().unwrap_or_default();
            if wanted != room && !may.iter().any(|one| one == wanted) {
                wrong.push(format!("{name}: {room} must not know {wanted}"));
            }
        }
    }
    assert!(wrong.is_empty(), "{}", wrong.join("\n"));
}

#[test]
fn a_checker_sees_a_protocol_only_from_outside() {
    let protocols = ["raft", "kv", "mapreduce", "scripted", "shards"];
    for (name, code) in core_code().filter(|(name, _)| room(name) == "check") {
        for path in paths_from_the_root(&code) {
            let of_protocol = path.split("::").next().is_some_and(|first| protocols.contains(&first));
            let seen = SEEN_FROM_OUTSIDE.contains(&path.as_str());
            assert!(!of_protocol || seen, "{name} knows {path}, which cannot be seen from outside");
        }
    }
}

#[test]
fn no_path_climbs_out_of_its_room_unseen() {
    for (name, code) in core_code() {
        let inside = name.trim_start_matches("core/src/").trim_end_matches(".rs").trim_end_matches("/mod");
        let depth = inside.split('/').count();
        let climb = "super::".repeat(depth + 1);
        assert!(!code.contains(&climb), "{name} climbs to the crate's root: write crate:: instead");
    }
}

#[test]
fn nothing_in_the_core_depends_on_an_address_a_rounding_or_a_machine() {
    for (name, code) in core_code() {
        for word in ["HashMap", "HashSet", "std::", "unsafe", "isize", "Instant", "SystemTime"] {
            assert!(!code.contains(word), "{name} says {word}");
        }
        // What writes or reads data must have a method for every type that serde knows.
        if !["core/src/base/fingerprint.rs", "core/src/base/json.rs", "core/src/base/json/data.rs"]
            .contains(&name.as_str())
        {
            for word in ["f32", "f64"] {
                assert!(!code.contains(word), "{name} says {word}: a float must not change a run");
            }
        }
        assert!(
            !code.lines().any(|line| line.trim_start().starts_with("pub ") && line.contains(": usize,")),
            "{name} has a public field of a width that differs between targets"
        );
    }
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
    for (name, path) in ["core", "web", "tests", "www", "tools"].into_iter().flat_map(files) {
        let is_code =
            [".rs", ".ts", ".mjs", ".sh"].iter().any(|end| name.ends_with(end)) && !name.ends_with(".d.ts");
        let Some(text) = text(&path).filter(|_| is_code) else { continue };
        let lines = text.lines().count();
        assert!(lines <= LONGEST, "{name} has {lines} lines: look for the second idea in it");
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

#[test]
fn every_rule_of_this_file_would_notice() {
    assert_eq!(
        paths_from_the_root("use crate::protocols::{kv, raft::log};\nlet x = crate::node::NodeId(1);"),
        ["kv", "raft::log", "node::NodeId"]
    );
    assert_eq!(
        paths_from_the_root("use crate::sim::{Action,\n Step as Other};"),
        ["sim::Action", "sim::Step"]
    );
    assert_eq!(room("core/src/check/raft/mod.rs"), "check");
    assert_eq!(room("core/src/protocols/raft/log.rs"), "raft");
    assert!(rooms().iter().any(|(room, may)| room == "kv" && may.iter().any(|one| one == "raft")));
    assert_eq!(code("use a;\n// use b;\n  #[cfg(test)]\nuse c;"), "use a;");
}
