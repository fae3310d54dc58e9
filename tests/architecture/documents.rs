//! Rules for the README, the manuals and the changelog.

use crate::{files, root, text};

const MAX_HIGHLIGHTS: usize = 10;

fn document(name: &str) -> String {
    text(&root().join(name)).expect("a document can be read")
}

/// Returns the paths that a Markdown text links to, without their anchors. Web addresses are left out.
fn linked_paths(markdown: &str) -> Vec<&str> {
    let prose = markdown.split("```").step_by(2);
    let targets = prose.flat_map(|part| part.split("](").skip(1));
    let paths = targets.filter_map(|target| target.split([')', '#']).next());
    paths.filter(|path| !path.is_empty() && !path.contains(':')).collect()
}

#[test]
fn every_link_to_a_file_leads_to_one() {
    let is_ours = |name: &str| name.ends_with(".md") && !name.contains("tests/embedding-hosts/");
    let mut broken = Vec::new();
    for (name, path) in files(".").into_iter().filter(|(name, _)| is_ours(name)) {
        let markdown = document(&name);
        let missing = linked_paths(&markdown).into_iter().filter(|to| !path.with_file_name(to).exists());
        broken.extend(missing.map(|to| format!("{name} links to {to}")));
    }
    assert!(broken.is_empty(), "{}", broken.join("\n"));
}

#[test]
fn the_readme_lists_each_manual_once() {
    let readme = document("README.md");
    let table = readme.split("\n## ").find(|section| section.starts_with("Manuals"));
    let table = table.expect("the README has a table of manuals");
    let mut listed: Vec<&str> =
        linked_paths(table).into_iter().filter(|to| to.starts_with("docs/")).collect();
    listed.sort_unstable();

    let manuals = files("docs").into_iter().map(|(name, _)| name).filter(|name| name.ends_with(".md"));
    assert_eq!(listed, manuals.collect::<Vec<_>>());
}

#[test]
fn a_release_has_few_highlights() {
    let changelog = document("CHANGELOG.md");
    let sections = changelog.split("\n#").filter(|section| section.starts_with("## Highlights"));
    let counts: Vec<usize> = sections.map(|section| section.matches("\n- ").count()).collect();

    assert!(!counts.is_empty() && counts.iter().all(|&count| count <= MAX_HIGHLIGHTS), "{counts:?}");
}
