//! Parses the lines that describe a goal.

use super::fact;
use super::tokens::{number, span, split};
use super::{Loaded, Part, Read};
use crate::base::time::Span;
use crate::base::unknown_word;
use crate::scenario::Fact;
use crate::scenario::goal::{Allowed, Condition, Goal, Milestone, words};
use alloc::string::String;
use alloc::vec::Vec;

const DEFAULT_TIME_LIMIT: Span = Span::secs(60);

/// Creates a goal from its first line: `line` is that line's number, and `task` is its text for the user.
/// Later lines fill in the rest.
pub(super) fn begin(line: u32, task: &str) -> Goal {
    Goal { line, task: task.into(), within: DEFAULT_TIME_LIMIT, ..Goal::default() }
}

/// Parses the line with this `number` between `goal` and `solution` into the goal. `word` is the line's first word
/// and `rest` the others; `program` is the user's protocol that the nodes run, if any.
pub(super) fn line(goal: &mut Goal, number: u32, word: &str, rest: &str, program: Loaded<'_>) -> Read<()> {
    match word {
        "then" if goal.milestones.is_empty() => {
            return Err("`then` says what must follow a `reach` line: write that line first".into());
        }
        "reach" | "then" => {
            let condition = condition(number, rest, program)?;
            let mut milestone = goal.milestones.pop_if(|_| word == "reach").unwrap_or_default();
            check_followed(&condition, &goal.milestones)?;
            milestone.conditions.push(condition);
            goal.milestones.push(milestone);
        }
        "allow" => goal.allowance = rest.split(',').map(allowed).collect::<Read<_>>()?,
        "within" => goal.within = span(rest)?,
        "hint" => goal.hints.push(rest.into()),
        _ => {
            let valid = ["reach", "then", "allow", "within", "hint", "take", "solution"];
            return Err(unknown_word("a line of a goal", word, &valid));
        }
    }
    Ok(())
}

/// Parses facts, and an ending such as `for 5 s`. Without that ending, one moment is enough.
fn condition(line: u32, text: &str, program: Loaded<'_>) -> Read<Condition> {
    let lasting = text.rsplit_once(" for ").and_then(|(facts, time)| Some((facts, span(time).ok()?)));
    let (facts, lasting) = lasting.unwrap_or((text, Span::ZERO));
    let facts =
        fact::split_at_and(facts, program).into_iter().map(|text| fact::fact_or_correction(text, program));
    match facts.collect() {
        Ok(facts) => Ok(Condition { line, facts, lasting }),
        Err(_) if text.contains(" then ") => Err("`then` begins a line of its own, below `reach`".into()),
        Err(why) => Err(why),
    }
}

/// Fails if a condition says `that entry` or the like, and none of the `earlier` milestones says which that is.
fn check_followed(condition: &Condition, earlier: &[Milestone]) -> Read<()> {
    for fact in &condition.facts {
        let positive = if let Fact::Not(inner) = fact { inner } else { fact };
        if let Fact::Happened(happened) = positive {
            happened.check_followed(earlier.iter().flat_map(Milestone::events))?;
        }
    }
    Ok(())
}

/// Parses one item of an `allow` line: an action that the user may do, and how often. `crash 2` allows two
/// crashes, and `heal` without a number sets no limit.
fn allowed(text: &str) -> Read<Allowed> {
    let (what, most) = split(text.trim());
    if !words().any(|word| word == what) {
        let valid: Vec<&str> = words().collect();
        return Err(unknown_word("an action that can be allowed", what, &valid));
    }
    let most = if most.is_empty() { None } else { Some(number(most)?) };
    Ok(Allowed { what: String::from(what), most })
}

/// Returns an error message if the goal is incomplete; none if it is complete. `part` is the part in which
/// the text ended.
pub(super) fn missing_part(goal: &Goal, part: Part) -> Option<&'static str> {
    if goal.milestones.is_empty() {
        Some("a goal needs a fact: `reach no leader for 5 s`")
    } else if goal.allowance.is_empty() {
        Some("a goal needs what is allowed: `allow crash 1, heal`, or `allow anything`")
    } else if part != Part::Withheld && goal.solution.is_empty() {
        Some(
            "a goal needs a line `solution`, and after it what reaches the goal. That proves the task, and the link for homework leaves it out",
        )
    } else {
        None
    }
}
