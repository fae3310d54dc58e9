//! Parses the lines of a MapReduce job: `text` and `submit`.

use super::program::{quoted, quoted_line};
use super::syntax::LineError;
use super::tokens::{number, split};
use super::{Loaded, Read};
use crate::base::unstable::with_remedy;
use crate::protocols::mapreduce::{Input, Module, Program, Records, Spec, user_program};
use crate::scenario::job::EXAMPLES;
use crate::scenario::{Beat, Statement};
use alloc::format;
use alloc::vec::Vec;
use core::num::NonZeroU32;

/// Parses what follows `text` if no block does: `fox: The quick brown fox`.
pub(super) fn text(rest: &str, _: Loaded<'_>) -> Result<Beat, LineError> {
    let (name, text) = rest.split_once(':').ok_or(LineError::Syntax)?;
    Ok(Beat::Text { name: name.trim().into(), text: text.trim().into() })
}

/// Parses `"name" "text"` or `"name" from line 2 "text"`.
pub(super) fn quoted_text(rest: &str) -> Option<Beat> {
    let (file, rest) = quoted(rest)?;
    let (line, rest) = rest.strip_prefix("from line ").map_or(("1", rest), split);
    Some(part_of(&file, line.parse().ok()?, &quoted_line(rest)?))
}

/// Makes an input of a block. `name` may end with `from line 2`.
pub(super) fn text_block(name: &str, text: &str) -> Beat {
    let part = name.rsplit_once(" from line ").and_then(|(file, line)| Some((file, line.parse().ok()?)));
    let (file, line) = part.unwrap_or((name, NonZeroU32::MIN));
    part_of(file, line, text)
}

fn part_of(file: &str, first_line: NonZeroU32, text: &str) -> Beat {
    Beat::Text { name: (*Input::split(file, first_line, "").name).into(), text: text.into() }
}

/// Parses a job: `word-count into 3`, optionally with `by lines`, `combining` and `skipping` before `into`.
pub(super) fn submit(text: &str, _: Loaded<'_>) -> Result<Statement, LineError> {
    let (job_words, rest) = text.split_once(" into ").ok_or(LineError::Syntax)?;
    let mut words = job_words.split_whitespace();
    let name = words.next().unwrap_or_default();
    let (reduces, options) = split(rest);
    let app = match options.strip_prefix("for").and_then(quoted) {
        Some((pattern, "")) if name == "grep" => Program::Grep { pattern: pattern.into() },
        _ => with_params(program_named(name)?, options)?,
    };
    let reduce_tasks = number(reduces)?;
    // The inputs stay empty here. They come from the earlier `text` lines when the scenario runs.
    let (records, inputs) = (if app.module().is_some() { Records::Lines } else { Records::Whole }, [].into());
    let mut spec = Spec { app, records, combine: false, skip_bad_records: false, reduce_tasks, inputs };
    while let Some(word) = words.next() {
        match word {
            "by" => match words.next() {
                Some("lines") => spec.records = Records::Lines,
                Some("files") => spec.records = Records::Whole,
                _ => return Err(LineError::Syntax),
            },
            "combining" => spec.combine = true,
            "skipping" => spec.skip_bad_records = true,
            _ => return Err(LineError::Syntax),
        }
    }
    Ok(Statement::Submit(spec))
}

fn program_named(name: &str) -> Read<Program> {
    // The code of `program` is added from the line's block.
    let modules = || EXAMPLES.iter().chain(&[("program", "")]).filter(|_| user_program::IS_BUILT);
    let known = || {
        Program::PLAIN
            .iter()
            .map(Program::name)
            .chain(modules().map(|&(name, _)| name))
            .collect::<Vec<_>>()
            .join(", ")
    };
    let module =
        modules().find(|(known, _)| *known == name).map(|&(_, code)| Module::new(code.into()).into());
    let app = Program::PLAIN.into_iter().find(|program| program.name() == name).or(module);
    app.ok_or_else(|| with_remedy(format!("there is no program `{name}`; there are: {}", known())))
}

/// Gives a program the parameters in `rest`, each written `with "k" = "3"`.
fn with_params(app: Program, mut rest: &str) -> Result<Program, LineError> {
    if rest.is_empty() {
        return Ok(app);
    }
    let mut module = app.module().cloned().ok_or(LineError::Syntax)?;
    while !rest.is_empty() {
        let (name, after) = rest.strip_prefix("with").and_then(quoted).ok_or(LineError::Syntax)?;
        let (value, after) = after.strip_prefix('=').and_then(quoted).ok_or(LineError::Syntax)?;
        module.params.insert(name, value);
        rest = after;
    }
    Ok(module.into())
}
