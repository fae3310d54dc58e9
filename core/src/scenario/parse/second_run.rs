//! Parses `checkpoint` and `again with RULE`, which give a story a second run.

use super::blanks::plain_line;
use super::program::StoryLine;
use super::tokens::split;
use super::{Part, Read, parse_body_line};
use crate::cluster::rules::AnyRule;
use crate::scenario::{Directive, Scenario, ScenarioError, SecondRun};
use alloc::format;

/// Returns true if the first run ends before this line.
pub(super) fn begins_at(line: &StoryLine<'_>) -> bool {
    split(line.text).0 == "again"
}

/// Returns the lines of the first run, and those from `again with` on.
pub(super) fn split_runs<'a, 'b>(lines: &'a [StoryLine<'b>]) -> (&'a [StoryLine<'b>], &'a [StoryLine<'b>]) {
    lines.split_at(lines.iter().position(begins_at).unwrap_or(lines.len()))
}

/// Checks a line `checkpoint` in this part of a story. `earlier` is the line of a checkpoint before it.
pub(super) fn check_checkpoint(rest: &str, part: Part, earlier: Option<u32>) -> Read<()> {
    match earlier {
        Some(line) => Err(format!("a story has only one `checkpoint`, and line {line} has it already")),
        None if !rest.is_empty() => Err("`checkpoint` stands alone on its line".into()),
        None if part != Part::Story => Err("`checkpoint` comes before the goal".into()),
        None => Ok(()),
    }
}

/// Builds the second run from the first, the line of its checkpoint, and the lines from `again with` on.
pub(super) fn parse(
    first: &Scenario,
    checkpoint: Option<u32>,
    lines: &[StoryLine<'_>],
) -> Result<Option<SecondRun>, ScenarioError> {
    let Some((again, ending)) = lines.split_first() else {
        let why = "no run returns to this checkpoint: after the first ending, write `again with` and a rule";
        return checkpoint.map_or(Ok(None), |line| Err(ScenarioError { line, why: why.into() }));
    };
    let failed = |why: &str| ScenarioError { line: again.number, why: why.into() };
    let rule = rule(again.text, first).map_err(|why| failed(&why))?;
    let checkpoint = checkpoint
        .ok_or_else(|| failed("write `checkpoint` on an earlier line, where the two runs begin to differ"))?;
    if ending.is_empty() {
        return Err(failed("the second run is empty: after this line, write what happens with the rule"));
    }

    let mut scenario = first.clone();
    scenario.config.without.retain(|name| name != rule.name());
    scenario.breaks.clear();
    scenario.take = None;
    scenario.take_line = None;
    scenario.goal = None;
    let asks = |directive: &Directive| matches!(directive, Directive::Question(_) | Directive::Answered);
    scenario.lines.retain(|line| line.number < checkpoint && !asks(&line.directive));

    for line in ending {
        add_line(line, &mut scenario).map_err(|why| ScenarioError { line: line.number, why })?;
    }
    Ok(Some(SecondRun { rule, scenario, line: again.number }))
}

/// Parses the line `again with RULE`.
fn rule(line: &str, first: &Scenario) -> Read<AnyRule> {
    let (with, name) = split(split(line).1);
    if with != "with" || name.split_whitespace().count() != 1 {
        return Err("`again` is written with one rule, like this: `again with one-vote-a-term`".into());
    }
    if first.source.is_some() {
        return Err("a protocol in JavaScript has no rules to switch on: write a second story".into());
    }
    let rule = AnyRule::named(name)?;
    if !first.config.without.iter().any(|off| off == name) {
        return Err(format!("the first run must begin without this rule: add `without {name}` to the head"));
    }
    Ok(rule)
}

/// Parses a line after `again with` into the second run.
fn add_line(line: &StoryLine<'_>, scenario: &mut Scenario) -> Read<()> {
    let text = plain_line(line.text, false);
    match split(&text).0 {
        "again" => Err("a story has only one `again with`: write another story for another rule".into()),
        word @ ("checkpoint" | "question" | "answered" | "goal") => {
            Err(format!("`{word}` belongs to the first run, before `again with`"))
        }
        _ => parse_body_line(Part::SecondRun, line.number, &text, line.block, scenario, None).map(drop),
    }
}
