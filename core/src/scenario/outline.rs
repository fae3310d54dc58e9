//! What the text of a story says before it runs, for lists, editors and snippets.

use super::parse;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// The parts of a story. Reading them runs no code, and works also for a text that has mistakes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "StoryOutline"))]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct Outline {
    /// The title; empty if it has none.
    pub title: String,
    /// The section of the paper that it illustrates.
    pub paper: String,
    /// The paragraphs of both runs. A name such as `OLD` gets its node only in a run, so it stays.
    pub paragraphs: Vec<String>,
    /// The number of its questions.
    pub questions: u32,
    /// The `take` lines of both runs.
    pub takeaways: Vec<String>,
    /// The sentence of its `goal`.
    pub task: Option<String>,
    /// True if the text holds a solution of the task.
    pub has_solution: bool,
    /// The rule that `again with` names.
    pub second_run: Option<String>,
    /// True if it submits a MapReduce job.
    pub has_job: bool,
    /// About how long a reader needs for its first run, with the questions and the task.
    pub minutes: u32,
}

/// What a line of a story is, as an editor needs to know it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "StoryLineKind"))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum LineKind {
    /// An empty line or a comment.
    Comment,
    /// A sentence for the reader, after its first word.
    Prose,
    /// Facts, after its first word.
    Facts,
    /// Any other line of the language, such as a setting or an action.
    Instruction,
    /// A line of a program or of a job's input, or the mark that closes it.
    Block,
}

impl Outline {
    /// Reads the outline of a story. A block without an end takes the rest of the text.
    #[must_use]
    pub fn read(text: &str) -> Outline {
        parse::outline(text)
    }
}

/// Returns the kind of each line of a text.
#[must_use]
pub fn line_kinds(text: &str) -> Vec<LineKind> {
    parse::line_kinds(text)
}

/// Returns the text of a story without its `checkpoint` and its second run.
#[must_use]
pub fn first_run(text: &str) -> String {
    parse::first_run(text)
}
