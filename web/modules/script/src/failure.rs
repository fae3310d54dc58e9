//! Converts errors into sentences for the author of the program.

use splitbrain::protocols::mapreduce::script::{Failure, FailureKind};

use crate::limits::{
    Limits, MAX_COUNTER_NAME_BYTES, MAX_COUNTERS, MAX_MESSAGE_BYTES, SPARE_STEPS, WEIGHT_OF_A_TEXT,
};
use crate::meter::Limit;
use crate::output::Output;
use crate::unsupported;

/// The file name of the program in the engine. It appears in every stack trace.
pub(crate) const PROGRAM: &str = "program";

/// The error at the limit of the stack. A run with it has no fingerprint, so the text can change. The numbers
/// are those of WebAssembly, and `web/cli/test/built-ins.test.ts` checks them.
pub(crate) const TOO_DEEP: &str = "it passed the limit of Splitbrain's interpreter on nesting: about 500 calls, or 100 through \
    a function such as forEach. If the recursion does end, write it as a loop over a list of the work that is left";

/// Creates a failure that names no place in the program and no record.
pub(crate) fn failure(kind: FailureKind, message: impl Into<String>) -> Failure {
    Failure { kind, message: message.into(), line: None, column: None, record: None }
}

pub(crate) fn of_limit(limit: Limit) -> Failure {
    match limit {
        Limit::Steps => failure(
            FailureKind::Fuel,
            "it ran for too long: look for a loop that never ends, or for work that grows much faster than the input",
        ),
        Limit::Memory => failure(
            FailureKind::Memory,
            "it used too much memory: keep less at once, and give out what is done",
        ),
        Limit::Stack => failure(FailureKind::Stack, TOO_DEEP),
        Limit::Output => {
            failure(FailureKind::Output, "it gave out too much: look for a loop that emits for ever")
        }
        Limit::Counters => failure(
            FailureKind::Output,
            format!(
                "it counted too many things: at most {MAX_COUNTERS} names of at most {MAX_COUNTER_NAME_BYTES} bytes; a count of each word is for emit"
            ),
        ),
    }
}

/// Rewords the failure of a module that has exceeded `limit`, so that it gives the limit and the way on. The
/// message of a script is in saved runs.
pub(crate) fn with_advice(failure: Failure, limit: Option<Limit>, limits: Limits) -> Failure {
    let (what, allowed) = match limit {
        Some(Limit::Steps) => (
            "ran for too long",
            format!(
                "{} million operations, and about {} million for one record or key",
                (limits.steps + SPARE_STEPS) / 1_000_000,
                limits.steps / 1_000_000
            ),
        ),
        Some(Limit::Memory) => ("used too much memory", format!("{} MiB", limits.memory >> 20)),
        Some(Limit::Output) => (
            "emitted too much",
            format!(
                "{} MiB, where a pair counts {} bytes more than its text",
                limits.output >> 20,
                2 * WEIGHT_OF_A_TEXT
            ),
        ),
        _ => return failure,
    };
    let message = format!(
        "it {what}: the limit for this task is {allowed}. If it has no endless loop, run it with “splitbrain stream all”, which has no such limit"
    );
    Failure { message, ..failure }
}

/// Returns the failure for an exception in the program `code`, with its line and column, from the exception's
/// text and stack trace. `output` tells whether this crate threw it, because a function such as `emit` was
/// used wrongly.
pub(crate) fn of_thrown(code: &str, output: &Output, text: &str, stack: &str) -> Failure {
    let position = position(stack).map(|(line, column)| (line, utf16_column(code, line, column)));
    // The text has the form `TypeError: message`. A message of this crate is shown without the class.
    let our_message =
        text.split_once(": ").map(|(_, message)| message).filter(|message| output.is_complaint(message));
    // `Wrong` is a wrong use of a function, and `Thrown` any other exception. `absent` adds why a name such
    // as `Date` is missing here.
    let (kind, message) = match our_message {
        Some(message) => (FailureKind::Wrong, message.to_string()),
        None => (FailureKind::Thrown, unsupported::explain(text).unwrap_or_else(|| text.to_string())),
    };
    let line = position.and_then(|(line, _)| code.lines().nth(line as usize - 1)).unwrap_or_default();
    let message = match text.starts_with("SyntaxError: ") {
        true => unsupported::explain_syntax(text, line).unwrap_or(message),
        false => message,
    };
    let message = shortened(&message, MAX_MESSAGE_BYTES);
    Failure {
        line: position.map(|(line, _)| line),
        column: position.map(|(_, column)| column),
        ..failure(kind, message)
    }
}

/// Returns the line and the column of the first position in a stack trace that is in the user's program; none
/// if there is none. Such a position looks like `at f (program:3:14)` or `at program:3:14`.
pub(crate) fn position(stack: &str) -> Option<(u32, u32)> {
    stack.lines().find_map(|line| {
        let line = line.trim().trim_end_matches(')');
        let (rest, column) = line.rsplit_once(':')?;
        let (file, line) = rest.rsplit_once(':')?;
        let is_program = file.strip_suffix(PROGRAM).is_some_and(|before| before.ends_with(['(', ' ']));
        let (line, column): (u32, u32) = (line.parse().ok()?, column.parse().ok()?);
        (is_program && line > 0).then_some((line, column))
    })
}

/// Converts a column in this line of `code` from bytes, which the engine counts, to UTF-16 units, which an
/// editor counts. Lines and columns begin at 1.
fn utf16_column(code: &str, line: u32, column: u32) -> u32 {
    let line = code.lines().nth(line as usize - 1).unwrap_or_default();
    let before = line.get(..(column as usize).saturating_sub(1));
    before.map_or(column, |before| before.encode_utf16().count() as u32 + 1)
}

/// Shortens a key and puts it on one line, for use in a sentence.
pub(crate) fn shown(key: &str) -> String {
    let short = shortened(key, 30);
    shortened(&short.escape_debug().to_string(), 60)
}

/// Shortens a text to about this many bytes without cutting a character.
pub(crate) fn shortened(text: &str, bytes: usize) -> String {
    match text.len() <= bytes {
        true => text.to_string(),
        false => format!("{}…", &text[..text.floor_char_boundary(bytes)]),
    }
}
