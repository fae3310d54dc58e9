//! Rewrites the text of a story as homework.

use super::blanks::plain_line;
use super::program::{self, StoryLine};
use super::second_run;
use super::tokens::split;
use crate::scenario::{ANYTHING, ScenarioError};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

pub(super) const WITHHELD: &str = "solution withheld";
pub(in crate::scenario) const NO_TASK: &str =
    "this story has no task: end it with `goal`, `reach`, `allow` and `solution`";
const REVISION: &str = "revision";

/// The first words of the lines that change only what the reader is told or shown.
const FOR_THE_READER: [&str; 18] = [
    "title",
    "paper",
    "report",
    "panel",
    "picture",
    "select",
    "follow",
    "follow-quoted",
    ">",
    "show",
    "tell",
    "question",
    "answer",
    "because",
    "answered",
    "hint",
    "take",
    "checkpoint",
];

fn first_word<'a>(line: &StoryLine<'a>) -> &'a str {
    split(line.text).0
}

/// Returns a story without its solution, and without its comments and its second run, which may give the solution
/// away.
pub(in crate::scenario) fn handout(text: &str) -> Result<String, ScenarioError> {
    let lines = program::lines(text)?;
    let (first_run, _) = second_run::split_runs(&lines);
    let Some(solution_start) = first_run.iter().position(|line| first_word(line) == "solution") else {
        return Err(ScenarioError { line: lines.last().map_or(1, |line| line.number), why: NO_TASK.into() });
    };
    let (task, solution) = first_run.split_at(solution_start);

    // A student could reach almost any goal by breaking the protocol, so homework must allow that by name.
    let switches_rule = solution.iter().any(|line| first_word(line) == "rule");
    if switches_rule && let Some(allow) = task.iter().find(|line| allows_rules_unnamed(line)) {
        let why = "in homework, `anything` does not include switching a rule, which the solution does: add `rule 1`";
        return Err(ScenarioError { line: allow.number, why: why.into() });
    }
    let written = |line: &StoryLine<'_>| {
        let ban = if allows_rules_unnamed(line) { ", rule 0" } else { "" };
        format!("{}{ban}\n", line.written.trim_end())
    };
    let mut handout: String =
        task.iter().filter(|line| first_word(line) != "checkpoint").map(written).collect();
    handout.push_str(WITHHELD);
    handout.push('\n');
    Ok(handout)
}

/// Returns the text of a story with a line for this revision after its title, unless it names a revision.
pub(in crate::scenario) fn with_revision(text: &str, revision: u32) -> Result<String, ScenarioError> {
    let lines = program::lines(text)?;
    if lines.iter().any(|line| first_word(line) == REVISION) {
        return Ok(text.into());
    }

    let mut written: Vec<String> =
        lines.iter().map(|line| format!("{}\n", line.written.trim_end())).collect();
    let after_title = lines.iter().position(|line| first_word(line) == "title").map_or(0, |title| title + 1);
    written.insert(after_title, format!("{REVISION} {revision}\n"));
    Ok(written.concat())
}

/// Returns true for a line `allow` that lets `anything` stand for switching a rule.
fn allows_rules_unnamed(line: &StoryLine<'_>) -> bool {
    let (word, items) = split(line.text);
    let names = |action| items.split(',').any(|item| split(item.trim()).0 == action);
    word == "allow" && names(ANYTHING) && !names("rule")
}

/// Returns the lines before the solution that decide which runs solve the task. Each has its block. The
/// revision is left out, because earlier handouts lack it. A run must have the task's settings anyway.
pub(in crate::scenario) fn decisive_lines(text: &str) -> Result<Vec<String>, ScenarioError> {
    let lines = program::lines(text)?;
    let task = lines.iter().take_while(|line| first_word(line) != "solution");
    let is_decisive = |word| !FOR_THE_READER.contains(&word) && word != "goal" && word != REVISION;
    let decisive = task.filter(|line| is_decisive(first_word(line)));
    let with_block = |line: &StoryLine<'_>| {
        let block = line.block.map(|block| format!("\n{}", block.replace("\r\n", "\n")));
        plain_line(line.text, false) + &block.unwrap_or_default()
    };
    Ok(decisive.map(with_block).collect())
}
