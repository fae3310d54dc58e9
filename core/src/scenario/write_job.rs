//! Writes a job as lines that an author can edit.

use super::job::{LANGUAGES, as_submitted, example_with_code, with_texts};
use super::parse::NO_NEWLINE;
use super::{Directive, Scenario, Statement};
use crate::cluster::{Act, Config};
use crate::protocols::mapreduce::{Job, Program, Records, Spec};
use alloc::format;
use alloc::string::{String, ToString as _};
use alloc::vec::Vec;
use serde_json::Value;

/// Returns the lines that submit exactly this job. Fails if only the hash of an input is known.
pub(super) fn job_lines(job: &Job, config: &Config) -> Result<String, String> {
    let spec = job.spec();
    let mut lines = Vec::new();
    for input in spec.inputs.iter() {
        let name = &*input.name;
        let Some(text) = &input.text else {
            return Err(format!(
                "a story must contain its input, and `{name}` is one of the long samples: \
                 share this run as a link, or start a new run with a short text"
            ));
        };
        lines.push(text_line(name, input.first_line.get(), &text.text()));
    }
    let side_files = spec.app.module().into_iter().flat_map(|module| &module.files);
    lines.extend(side_files.map(|(name, text)| text_line(name, 1, &text.text())));
    lines.push(submit_line(spec));

    // Not every job can be written in this form, so the lines are read back and compared.
    let lines = lines.join("\n");
    let read_back = parse_job(&lines).map(|job| as_submitted(job, config));
    if read_back.as_ref() == Some(job) { Ok(lines) } else { act_line(job) }
}

/// Writes a text in the most readable form that keeps every byte.
fn text_line(name: &str, first_line: u32, text: &str) -> String {
    let from = if first_line == 1 { String::new() } else { format!(" from line {first_line}") };
    let name_needs_quotes = !is_plain(name) || name.contains(':') || name.contains("from line");

    if name_needs_quotes || text.contains(is_fragile) {
        format!("text-quoted {}{from} {}", Value::from(name), Value::from(text))
    } else if from.is_empty() && is_plain(text) {
        format!("text {name}: {text}")
    } else {
        format!("text {name}{from} {}", block(text))
    }
}

/// Returns true if a text can stand in a line without quotes.
pub(super) fn is_plain(text: &str) -> bool {
    !text.is_empty() && text.trim() == text && !text.contains(|letter| letter == '\n' || is_fragile(letter))
}

/// Returns true for a character that editors and the parser may change or drop.
fn is_fragile(letter: char) -> bool {
    letter == '\u{feff}' || (letter.is_control() && !matches!(letter, '\n' | '\t'))
}

/// Writes a text between two marks with which none of its lines begins.
fn block(text: &str) -> String {
    let longest = text.lines().map(leading_dashes).fold(2, usize::max);
    let mark = "-".repeat(longest + 1);
    if text.is_empty() || text.ends_with('\n') {
        format!("{mark}\n{text}{mark}")
    } else {
        format!("{mark}\n{text}\n{mark} {NO_NEWLINE}")
    }
}

fn leading_dashes(line: &str) -> usize {
    line.trim().bytes().take_while(|&byte| byte == b'-').count()
}

/// Writes the line `submit`, and after it the program if that is neither built in nor an example.
fn submit_line(spec: &Spec) -> String {
    let mut name = spec.app.name();
    let mut options = String::new();
    if let Program::Grep { pattern } = &spec.app {
        options = format!(" for {}", Value::from(&**pattern));
    }
    if let Some(module) = spec.app.module() {
        if let Some((word, _)) = LANGUAGES.iter().find(|&&(_, language)| module.language == Some(language)) {
            options += &format!(" in {word}");
        }
        for (name, value) in &module.params {
            options += &format!(" with {} = {}", Value::from(&**name), Value::from(&**value));
        }
        let code = module.code.text();
        let example = example_with_code(&code);
        name = example.unwrap_or("program");
        if example.is_none() {
            options += &format!(" {}", block(&code));
        }
    }

    let records = match (spec.records, spec.app.module()) {
        (Records::Lines, None) => " by lines",
        (Records::Whole, Some(_)) => " by files",
        _ => "",
    };
    let combining = if spec.combine { " combining" } else { "" };
    let skipping = if spec.skip_bad_records { " skipping" } else { "" };
    format!("submit {name}{records}{combining}{skipping} into {}{options}", spec.reduce_tasks)
}

/// Returns the job that these lines submit.
fn parse_job(lines: &str) -> Option<Job> {
    let mut texts = Vec::new();
    for line in Scenario::parse(&format!("title A job\n{lines}")).ok()?.lines {
        match line.directive {
            Directive::Text(input) => texts.push(input),
            Directive::Do(Statement::Submit(spec)) => return Some(with_texts(&spec, texts)),
            _ => break,
        }
    }
    None
}

/// Writes a job that `submit` cannot express, such as one whose side file is also an input. Without hashes,
/// its texts can still be edited.
fn act_line(job: &Job) -> Result<String, String> {
    let mut act =
        serde_json::to_value(Act::Submit { job: job.clone() }).map_err(|error| error.to_string())?;
    let inputs = act.pointer_mut("/job/inputs").and_then(Value::as_array_mut);
    for input in inputs.into_iter().flatten().filter_map(Value::as_object_mut) {
        input.remove("hash");
    }
    Ok(format!("act {act}"))
}
