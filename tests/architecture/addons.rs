//! The add-ons stay apart: `addon-imports.txt` lists every file outside a folder called `addons` that imports
//! from one.

use crate::imports::core_files;
use crate::page::imports;
use crate::source::{Segments, Source};
use crate::{files, root, text};
use std::collections::BTreeSet;

const LIST: &str = "tests/architecture/addon-imports.txt";

/// The extras are left out, because that module exists to carry the add-ons.
const BINDING: &str = "web/src";

const TYPESCRIPT: [&str; 4] = ["www/src", "web/cli/src", "web/shared/src", "web/simulation"];

fn is_in_addon(path: &str) -> bool {
    path.split('/').any(|folder| folder == "addons")
}

/// Returns the path under which a module re-exports a module of its folder `addons`, such as
/// `cluster::protocol`.
fn reexported_path(module: &[String]) -> Option<Segments> {
    match module {
        [parent @ .., folder, name] if folder == "addons" && !parent.is_empty() => {
            Some([parent, std::slice::from_ref(name)].concat())
        }
        _ => None,
    }
}

fn core_importers() -> Vec<String> {
    let files = core_files();
    let reexported: Vec<Segments> = files.iter().filter_map(|file| reexported_path(&file.path)).collect();
    let leads_into_addon = |path: &Segments| {
        is_in_addon(&path.join("/")) || reexported.iter().any(|module| path.starts_with(module))
    };

    files
        .into_iter()
        .filter(|file| file.source.paths.iter().any(leads_into_addon))
        .map(|file| file.name)
        .collect()
}

/// The binding names both its own add-ons and those of the core, so any path with `addons` counts.
fn binding_importers() -> Vec<String> {
    let mut importers = Vec::new();
    for (name, path) in files(BINDING).into_iter().filter(|(name, _)| name.ends_with(".rs")) {
        let source = Source::parse(&text(&path).expect("source code is text"), &[]);
        if source.tokens.iter().any(|token| token == "addons") {
            importers.push(name);
        }
    }
    importers
}

fn typescript_importers() -> Vec<String> {
    let mut importers = Vec::new();
    for (name, path) in TYPESCRIPT.into_iter().flat_map(files) {
        let targets = imports(&name, &text(&path).unwrap_or_default());
        if targets.iter().any(|target| is_in_addon(target)) {
            importers.push(name);
        }
    }
    importers
}

#[test]
fn only_the_listed_files_import_an_addon() {
    let importers = [core_importers(), binding_importers(), typescript_importers()].concat();
    let found: BTreeSet<&str> =
        importers.iter().map(String::as_str).filter(|name| !is_in_addon(name)).collect();

    let list = text(&root().join(LIST)).expect("the list can be read");
    let listed: BTreeSet<&str> =
        list.lines().filter(|line| !line.is_empty() && !line.starts_with('#')).collect();

    let unlisted: Vec<_> = found.difference(&listed).collect();
    assert!(unlisted.is_empty(), "these files import an add-on, and are not in {LIST}: {unlisted:#?}");
    let stale: Vec<_> = listed.difference(&found).collect();
    assert!(stale.is_empty(), "these files import no add-on: remove them from {LIST}: {stale:#?}");
}

#[test]
fn a_module_of_an_inner_addons_folder_is_known_by_its_reexported_path() {
    let path = |text: &str| text.split("::").map(String::from).collect::<Segments>();

    assert_eq!(reexported_path(&path("cluster::addons::protocol")), Some(path("cluster::protocol")));
    assert_eq!(reexported_path(&path("addons::go")), None);
    assert_eq!(reexported_path(&path("cluster::records::losses")), None);
}
