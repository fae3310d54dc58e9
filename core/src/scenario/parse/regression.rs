//! Parses the lines of regression tests: `check only`, `try`, `wait up to 2 steps` and `settle`.

use super::protocol::claims;
use super::statement::{statement, verbs};
use super::tokens::{number, split};
use super::{Loaded, Read};
use crate::addons::workshop::scripted::Program;
use crate::base::unknown_word;
use crate::scenario::flights::ANY;
use crate::scenario::{Directive, Statement};
use alloc::format;
use alloc::vec::Vec;

/// Parses one of these lines; none for any other line, and in a story without a protocol.
pub(super) fn regression_line(line: &str, program: Loaded<'_>) -> Option<Read<Directive>> {
    let program = program?;
    Some(match split(line) {
        ("check", rest) => match rest.strip_prefix("only ") {
            Some(names) => claims(names, program).map(Directive::CheckOnly),
            None => Err("`check` is written like this: `check only \"no node fails\"`".into()),
        },
        ("try", action) => attempt(action, program),
        ("wait", rest) => {
            number(rest.strip_prefix("up to ")?.strip_suffix(" steps")?).map(Directive::StepsDueNow)
        }
        ("settle", "") => Ok(Directive::Settle),
        ("settle", _) => Err("`settle` stands alone on its line".into()),
        _ => return None,
    })
}

/// Parses the action after `try`. It may name a kind of message that the protocol lacks. Any other mistake is
/// an error, because a misspelt action would be skipped in every run.
fn attempt(line: &str, program: &Program) -> Read<Directive> {
    let (verb, rest) = split(line);
    let parsed =
        statement(verb, rest, Some(program)).ok_or_else(|| unknown_word("an action", verb, &verbs()))?;
    let action = match parsed {
        Ok(statement) => Ok(Directive::Do(statement).into()),
        Err(why) => {
            let kind = unknown_kind(verb, rest, program).ok_or(why)?;
            Err(format!("this protocol has no message `{kind}`"))
        }
    };
    Ok(Directive::Try { line: line.into(), action })
}

/// Returns the kind of message in an invalid action, if the action would be valid for another kind.
fn unknown_kind<'a>(verb: &str, rest: &'a str, program: &Program) -> Option<&'a str> {
    // The kind follows `the` or `every`, or else `the last`.
    [1, 2].into_iter().find_map(|position| {
        let mut words: Vec<&str> = rest.split(' ').collect();
        let kind = core::mem::replace(words.get_mut(position)?, ANY);
        let parsed = statement(verb, &words.join(" "), Some(program))?;
        matches!(parsed, Ok(Statement::Messages(..))).then_some(kind)
    })
}
