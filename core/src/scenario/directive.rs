//! The lines that let a story run on another version of its protocol, as a regression test must.
//!
//! Released programs get such a line unparsed, as a text with a name that no `text` line can give. A new kind of
//! line is a variant of [`Beat`] instead.

use super::Beat;
use alloc::string::String;
use alloc::vec::Vec;

/// A colon ends the name in a `text` line.
const CARRIER: &str = ":directive";

pub(super) enum Directive<'a> {
    /// `check only "…"`: from here on, other properties may be violated.
    CheckOnly(Vec<&'static str>),
    /// `try …`: an action that is skipped if it is not possible.
    Try {
        line: &'a str,
        /// The parsed action, or why this protocol never allows it.
        action: Result<Beat, String>,
    },
    /// `wait up to 2 steps`: only steps that are due at this moment.
    StepsDueNow(u32),
    /// `settle`: time passes until the liveness properties have been checked.
    Settle,
}

/// Returns the beat that carries the line of a directive.
pub(super) fn carry(line: &str) -> Beat {
    Beat::Text { name: CARRIER.into(), text: line.into() }
}

/// Returns the line that a beat carries; none if the beat is no directive.
pub(super) fn carried(beat: &Beat) -> Option<&str> {
    match beat {
        Beat::Text { name, text } if name == CARRIER => Some(text),
        _ => None,
    }
}
