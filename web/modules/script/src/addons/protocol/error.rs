//! Converts what a protocol has thrown, and the limits that it has exceeded, into sentences for its author.

use splitbrain::addons::workshop::scripted::ProtocolError;

use crate::failure::{TOO_DEEP, position, shortened};
use crate::limits::MAX_MESSAGE_BYTES;
use crate::meter::Limit;
use crate::output::Output;
use crate::unsupported;

/// Returns the error of a protocol that exceeded a limit in this line, if the line is known. It is portable
/// if it happens on every machine, which is not so for memory and stack.
pub(super) fn of_limit(limit: Limit, line: Option<u32>) -> ProtocolError {
    let (message, is_portable) = match limit {
        Limit::Memory => ("it used too much memory: keep less at once", false),
        Limit::Stack => (TOO_DEEP, false),
        _ => (
            "it ran for too long: look for a loop that never ends. To wait, return, and go on in a timer or a message",
            true,
        ),
    };
    ProtocolError { line, message: message.into(), is_portable }
}

/// Returns the line of the first empty loop, such as `while (true) {}` or `for (;;);`, from the line `from`
/// on or, without `from`, in all of `code`; none if there is none. It is the line to blame when a protocol
/// runs for too long.
///
/// The engine knows lines only for calls and operators. It blames a loop without any on the statement before.
pub(super) fn empty_loop(code: &str, from: Option<u32>) -> Option<u32> {
    // `Some(true)` if the text after `while` or `for` is a head without calls or operators other than `!`,
    // and then an empty body.
    let is_empty_loop = |rest: &str| {
        let (head, body) = rest.trim_start().strip_prefix('(')?.split_once(')')?;
        let is_plain = head.chars().all(|letter| letter.is_alphanumeric() || " ;!".contains(letter));
        let body = body.trim_start();
        Some(is_plain && (body.starts_with(';') || body.strip_prefix('{')?.trim_start().starts_with('}')))
    };
    let words = ["while", "for"].into_iter().flat_map(|word| code.match_indices(word));
    let loops = words.filter(|(at, word)| is_empty_loop(&code[at + word.len()..]) == Some(true));
    loops.map(|(at, _)| code[..at].matches('\n').count() as u32 + 1).filter(|&line| Some(line) >= from).min()
}

/// Returns the error for an exception, from its text and its stack trace. `output` tells whether this crate
/// threw it; such a message needs no further explanation.
pub(super) fn of_thrown(output: &Output, text: &str, stack: &str) -> ProtocolError {
    // The text has the form `TypeError: message`. A message of this crate is shown without the class.
    let our_message =
        text.split_once(": ").map(|(_, message)| message).filter(|message| output.is_complaint(message));
    let message = match (our_message, explain(text)) {
        (Some(our_message), _) => our_message.to_string(),
        (None, Some(why)) => format!("{text}: {why}"),
        (None, None) => text.to_string(),
    };
    ProtocolError::new(position(stack).map(|(line, _)| line), shortened(&message, MAX_MESSAGE_BYTES))
}

/// Returns advice for the JavaScript error `text`, if the protocol tried to change a constant or used
/// something that is missing here, such as `Date`; otherwise none.
fn explain(text: &str) -> Option<&'static str> {
    let is_frozen = ["is read-only", "not extensible", "not configurable", "could not delete"];
    if text.starts_with("TypeError: ") && is_frozen.iter().any(|words| text.contains(words)) {
        return Some(
            "what stands outside of the handlers is constant, since all nodes would share it; keep state in memory({…}) or disk({…})",
        );
    }
    let name = text.strip_prefix("ReferenceError: ")?.strip_suffix(" is not defined")?;
    Some(match name {
        "Date" | "performance" | "Temporal" => {
            "there is no real clock here; now() gives the milliseconds on the node's clock"
        }
        "setTimeout" | "setInterval" | "setImmediate" | "queueMicrotask" => {
            "after(100, \"name\") starts a timer, and timer(\"name\", …) handles it"
        }
        "crypto" => "random(6) gives one of 0 to 5",
        "fetch" | "XMLHttpRequest" | "WebSocket" => "nodes reach only each other, with send(…)",
        "localStorage" | "sessionStorage" | "indexedDB" => "disk({…}) keeps what must survive a crash",
        // Other names of browsers and Node.js get general advice, because the texts of `reason` are about
        // MapReduce.
        _ => unsupported::reason(name)
            .map(|_| "a protocol is one text, and has only the language and its own words")?,
    })
}
