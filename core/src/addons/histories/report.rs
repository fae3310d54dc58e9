//! The verdict on a file, as a text for a terminal.

use super::drawn::Answers;
use super::initial::seen_by;
use super::malformed::short;
use super::reading::reads_nil;
use super::{Checked, Doubt, File, Remedy, jepsen};
use crate::check::linearizable::{Checker, Failure, Operation, Part, Shortage, Value};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use core::fmt::{self, Display};

/// The number of operations that are listed beside the blamed one.
const MAX_LISTED: usize = 20;

const TIES_OVERLAP: &str = "In the order of its lines, the history is not linearizable. So it was checked \
    again, and events with equal times were taken to overlap.";

impl Display for Shortage {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let what = if self.is_stuck { "cannot go on" } else { "had to forget what it had tried" };
        write!(
            f,
            "The search reached its limit of memory and {what}. Its states so far take {} MiB.",
            self.needed.div_ceil(1 << 20)
        )
    }
}

impl Checked<'_> {
    /// Returns the verdict as lines of text.
    pub fn report(&self) -> String {
        let mut text = self.verdict();
        for line in self.file.drawn.iter().flat_map(Answers::explanation) {
            text += &format!("{line}\n");
        }
        let doubt = self.doubt().map(|doubt| doubt.remedies.iter().fold(doubt.text.clone(), with_remedy));
        for note in doubt.into_iter().chain(self.notes()) {
            text += &format!("note: {}\n", on_one_line(&note));
        }
        text
    }

    /// Returns the first line of the report, and the lines that explain a failure or a shortage.
    fn verdict(&self) -> String {
        let Checked { checker, file, .. } = self;
        let (operations, keys, steps) =
            (file.history.operations.len(), checker.parts().len(), checker.steps());
        let size = format!("operations: {operations}, keys: {keys}, steps: {steps}");
        if let Some(doubt) = self.deciding_doubt() {
            return format!("undecided ({size}): {}\n", on_one_line(&doubt.summary));
        }

        let has_unknown = file.drawn.as_ref().is_some_and(|answers| !answers.unknown.is_empty());
        match (checker.failed(), checker.shortage()) {
            (Some(_), _) if file.drawn.is_some() => format!("not linearizable ({size})\n"),
            (Some((part, failure)), _) => {
                format!("not linearizable ({size})\n{}", file.explain(part, failure))
            }
            _ if checker.is_linearizable().is_some() && has_unknown => format!("possible results ({size})\n"),
            _ if checker.is_linearizable().is_some() => format!("linearizable ({size})\n"),
            // A shortage means that the search reached its memory limit. If it is stuck, more steps cannot
            // help.
            (_, Some(shortage)) if shortage.is_stuck => {
                format!("undecided ({size}): give more with --memory\n{shortage}\n")
            }
            (_, Some(shortage)) => {
                format!("undecided ({size}): give more with --steps and --memory\n{shortage}\n")
            }
            (_, None) => format!("undecided ({size}): give more with --steps\n"),
        }
    }

    /// Returns what was assumed or passed over, as sentences. Show them with the verdict.
    pub fn notes(&self) -> Vec<String> {
        let mut notes = self.file.notes.clone();
        // An assumption under which the history holds is the subject of its doubt.
        let holds = self.checker.is_linearizable() == Some(true);
        if self.overlaps_ties && (!holds || self.inferred_initial.is_some()) {
            notes.push(TIES_OVERLAP.into());
        }
        if self.inferred_initial.is_some() && !holds {
            let value = short(jepsen::to_edn(&self.inferred_initial));
            notes.insert(
                0,
                format!(
                    "The initial value is taken as {value}, which an early operation saw. \
                With nil, the history is not linearizable."
                ),
            );
        }
        notes.extend(self.file.about_failed_write(&self.checker));
        notes
    }

    /// Returns the convention by which the blamed answer is wrong, if an option can change it.
    pub(super) fn convention(&self) -> Option<Doubt> {
        let Checked { checker, file, .. } = self;
        let (_, failure) = checker.failed().filter(|_| file.depends_on_conventions())?;
        if reads_nil(&file.history.operations[failure.blamed as usize]) {
            // With `empty_is_nil`, nil stands for the empty string that was really read, so it cannot mean
            // “unknown”.
            return (!file.empty_is_nil).then(Doubt::about_nil);
        }
        let (key, seen) = file.seen_before_writes(checker)?;
        let is_untried = self.inferred_initial.is_none() && !file.failed_writes.has(key, seen);
        is_untried.then(|| Doubt::about_initial(seen, checker.parts().len()))
    }
}

impl File {
    /// Returns a note if the blamed operation saw the value of a failed write.
    fn about_failed_write(&self, checker: &Checker<'_>) -> Option<String> {
        let (key, seen) = self.seen_before_writes(checker)?;
        let value = short(jepsen::to_edn(seen));
        let note = format!(
            "A write of {value} failed, so {value} is not taken as the initial value unless you state it."
        );
        self.failed_writes.has(key, seen).then_some(note)
    }

    /// Returns the key and the value that the blamed operation saw, if that could be the initial value.
    fn seen_before_writes(&self, checker: &Checker<'_>) -> Option<(&Value, &Value)> {
        let (part, failure) = checker.failed().filter(|_| self.assumes_initial())?;
        let operation_at = |&index: &u32| &self.history.operations[index as usize];
        let blamed = operation_at(&failure.blamed);
        let wrote_before = |other: &Operation| !other.call.is_read() && other.returned_at() < blamed.called;
        let is_early = !part.operations.iter().map(operation_at).any(wrote_before);
        seen_by(blamed).filter(|seen| is_early && seen.is_some()).map(|seen| (&blamed.key, seen))
    }

    /// Returns true if a verdict on this file can rest on the initial value or on the meaning of nil.
    pub(super) fn depends_on_conventions(&self) -> bool {
        // Only registers and key/value stores have these doubts. A history without line numbers, such as a
        // page of Porcupine, has none, and a drawing has its assumptions in its notes.
        self.holds_single_values() && !self.history.lines.is_empty() && self.drawn.is_none()
    }

    /// Describes a failure in lines of text: the blamed operation, the others that fit into no order either,
    /// and the last five of the longest order that explains its answers. One of the others that was answered
    /// before the blamed one may be the real mistake.
    fn explain(&self, part: &Part, failure: &Failure) -> String {
        let mut text = format!("nothing explains {}\n", self.describe_operation(failure.blamed));
        // The time at which an operation was answered.
        let answered_at = |index: u32| self.history.operations[index as usize].returned_at();
        for &index in failure.unplaced.iter().filter(|&&index| index != failure.blamed).take(MAX_LISTED) {
            let how = if answered_at(index) < answered_at(failure.blamed) {
                "perhaps wrong before it:"
            } else {
                "nor, with it,"
            };
            text += &format!("  {how} {}\n", self.describe_operation(index));
        }
        if failure.unplaced.len() > MAX_LISTED + 1 {
            text += &format!("  and {} more\n", failure.unplaced.len() - MAX_LISTED - 1);
        }
        let longest = failure.partial.first().map_or(&[][..], |order| order);
        let (explained, total) = (longest.len(), part.operations.len());
        let list = if explained > 0 { ", the last of them" } else { "" };
        text += &format!("explained before it: {explained} of {total} operations{list}\n");
        for &index in longest.iter().skip(explained.saturating_sub(5)) {
            text += &format!("  {}\n", self.describe_operation(index));
        }
        text
    }

    /// Describes the operation at this place of the history, with its line and its client.
    fn describe_operation(&self, index: u32) -> String {
        let operation = &self.history.operations[index as usize];
        // The record of a test has all operations on one line.
        let line =
            self.history.lines.get(index as usize).map(|line| format!("line {line}: ")).unwrap_or_default();
        let description = on_one_line(&short(operation.to_string()));
        match self.record.as_ref().and_then(|record| record.clients.get(operation.process as usize)) {
            Some(client) => format!("{line}client {client}: {description}"),
            None => format!("{line}process {}: {description}", operation.process),
        }
    }
}

/// Appends a sentence that names an option as it is typed into a shell.
fn with_remedy(text: String, Remedy { option, value, condition, .. }: &Remedy) -> String {
    let is_word = value.starts_with(|first: char| first.is_ascii_alphabetic())
        && value.chars().all(|c| c.is_ascii_alphanumeric() || "_-,".contains(c));
    let argument =
        if is_word { format!(" {value}") } else { format!("='{}'", short(value.replace('\'', "'\\''"))) };
    format!("{text} {condition}, add --{option}{argument}.")
}

/// Escapes control characters, so that a value from the file cannot add a line to the report.
fn on_one_line(text: &str) -> String {
    text.chars().map(|c| if c.is_control() { c.escape_default().to_string() } else { c.into() }).collect()
}
