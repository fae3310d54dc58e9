//! Rules for the README, the manuals and the changelog.

use crate::{files, root, text};
use std::collections::BTreeSet;
use std::path::Path;

const INDEX: &str = "docs/README.md";
const MAX_HIGHLIGHTS: usize = 10;

fn document(name: &str) -> String {
    text(&root().join(name)).expect("a document can be read")
}

/// Returns the parts of a Markdown text outside its blocks of code.
fn prose(markdown: &str) -> impl Iterator<Item = &str> {
    markdown.split("```").step_by(2)
}

/// Returns the path and the anchor of each link. Web addresses and commands of the element are left out.
fn links(markdown: &str) -> impl Iterator<Item = (&str, &str)> {
    let targets = prose(markdown).flat_map(|part| part.split("](").skip(1));
    let targets = targets.filter_map(|rest| rest.split(')').next()).filter(|target| !target.contains(':'));
    targets.map(|target| target.split_once('#').unwrap_or((target, "")))
}

/// Returns the anchor that GitHub and the site give a heading.
fn anchor_of(heading: &str) -> String {
    let words = heading.trim_start_matches('#').trim().to_lowercase().replace(' ', "-");
    words.chars().filter(|&c| c.is_ascii_alphanumeric() || "-_".contains(c)).collect()
}

fn has_anchor(path: &Path, anchor: &str) -> bool {
    let file = if path.is_dir() { path.join("README.md") } else { path.into() };
    let markdown = text(&file).unwrap_or_default();
    let mut headings = prose(&markdown).flat_map(str::lines).filter(|line| line.starts_with('#'));
    headings.any(|heading| anchor_of(heading) == anchor)
}

#[test]
fn every_link_leads_to_its_file_and_section() {
    let is_ours = |name: &str| name.ends_with(".md") && !name.contains("tests/embedding-hosts/");
    let mut broken = Vec::new();
    for (name, path) in files(".").into_iter().filter(|(name, _)| is_ours(name)) {
        for (to, anchor) in links(&document(&name)) {
            let target = if to.is_empty() { path.clone() } else { path.with_file_name(to) };
            let is_found = if anchor.is_empty() { target.exists() } else { has_anchor(&target, anchor) };
            if !is_found {
                broken.push(format!("{name} links to {to}#{anchor}"));
            }
        }
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn the_index_lists_each_manual_once() {
    let index = document(INDEX);
    let paths = links(&index).map(|(to, _)| to).filter(|to| !to.starts_with("../"));
    let mut listed: Vec<String> = paths.map(|to| format!("docs/{to}")).collect();
    listed.sort_unstable();

    let names = files("docs").into_iter().map(|(name, _)| name);
    let manuals: Vec<String> = names.filter(|name| name.ends_with(".md") && name != INDEX).collect();
    assert_eq!(listed, manuals);

    let addresses: BTreeSet<_> = manuals.iter().map(|name| name.rsplit('/').next()).collect();
    assert_eq!(addresses.len(), manuals.len(), "on the site, all manuals are in one folder");
}

#[test]
fn a_release_has_few_highlights() {
    let changelog = document("CHANGELOG.md");
    let sections = changelog.split("\n#").filter(|section| section.starts_with("## Highlights"));
    let counts: Vec<usize> = sections.map(|section| section.matches("\n- ").count()).collect();

    assert!(!counts.is_empty() && counts.iter().all(|&count| count <= MAX_HIGHLIGHTS), "{counts:?}");
}
