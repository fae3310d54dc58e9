//! The report on logs: the types that the page and the command show.

mod incident;

use serde::Serialize;

// The type of a field has the same name in TypeScript as it has here, so fields use these names.
use self::{Alert as LogAlert, Identity as LogIdentity, Incident as LogIncident};
use self::{
    FieldSummary as LogField, FileSummary as LogFile, Finding as LogFinding, NarratedEvent as LogEvent,
};
use self::{Guess as LogGuess, Outcome as LogOutcome, PartSummary as LogPart};
use self::{Piece as LogPiece, Verdict as LogVerdict};
use super::fact::Location as LogPlace;
pub use incident::{
    Basis, Cause, Incident, LeaderChange, Length, Moment, Outage, Period, Scope, Statement, UnmatchedError,
    Warning,
};

/// Declares types that cross to the page, each with its name in TypeScript.
macro_rules! report_types {
    ($($name:literal $item:item)*) => {$(
        #[derive(Clone, Debug, PartialEq, Eq, Serialize)]
        #[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = $name))]
        $item
    )*};
}
use report_types;

report_types! {
    "LogsReport"
    /// The report on the logs and their chosen part.
    pub struct Report {
        /// What must be said before all else, over all parts.
        pub alerts: Vec<LogAlert>,
        /// When the chosen part had no leader, and why.
        pub incident: LogIncident,
        /// How the servers that write were told apart, over all parts.
        pub identities: Vec<LogIdentity>,
        /// The files, in the order in which they were added.
        pub files: Vec<LogFile>,
        /// The servers of the chosen part.
        pub servers: Vec<String>,
        /// The groups or tests that the logs have.
        pub parts: Vec<LogPart>,
        /// The index of the chosen part.
        pub part: u32,
        /// What was corrected about the clocks, and where that was not possible.
        pub clocks: String,
        /// What else could change an answer.
        pub remarks: Vec<String>,
        /// One verdict for each property, over all parts.
        pub verdicts: Vec<LogVerdict>,
        /// What happened in the chosen part.
        pub story: Vec<LogEvent>,
    }

    "LogAlert"
    /// A fault that no property covers, such as separate clusters that lead at once.
    pub struct Alert {
        /// The kind of fault: `separate-clusters`, `shared-id`, `wrong-cluster` or `failed-start`.
        pub id: String,
        /// What to do about it.
        pub advice: String,
        /// What the lines say.
        pub sentence: String,
        /// The lines.
        pub places: Vec<LogPlace>,
    }

    "LogIdentity"
    /// Where a server's name comes from.
    pub struct Identity {
        /// The name that is shown.
        pub server: String,
        /// What identifies it: `line`, `column`, `label`, `prefix` or `file`.
        pub source: String,
        /// True if the lines may be those of several servers.
        pub guessed: bool,
        /// Its other names, ids and addresses.
        pub aliases: Vec<String>,
        /// All of this in plain words, with the reason for a guess.
        pub sentence: String,
    }

    "LogFile"
    /// A file, and what was found in it.
    pub struct FileSummary {
        /// The file's name.
        pub name: String,
        /// The number of its lines.
        pub lines: u32,
        /// The number of its lines that contain a fact.
        pub facts: u32,
        /// The log format in which it was read, if any matches.
        #[serde(rename = "form")]
        pub format: Option<String>,
    }

    "LogPart"
    /// A group or a test.
    pub struct PartSummary {
        /// The part's name.
        pub name: String,
        /// The number of its facts.
        pub facts: u32,
        /// True if a property is violated in it.
        pub broken: bool,
        /// The servers that wrote its lines.
        pub servers: Vec<String>,
    }

    "LogEvent"
    /// One sentence of what happened.
    pub struct NarratedEvent {
        /// The sentence.
        pub sentence: String,
        /// The index of the fact that it describes.
        pub fact: u32,
        /// That fact's time, such as `06:04:50.123`. `None` without time stamps.
        pub time: Option<String>,
    }

    "LogOutcome"
    /// The answer for one property.
    #[derive(Copy)]
    #[serde(rename_all = "lowercase")]
    pub enum Outcome {
        /// The relevant lines agree with it.
        Holds,
        /// Lines contradict it, whatever other lines may be missing.
        Broken,
        /// The logs allow no verdict.
        Unknown,
    }

    "LogVerdict"
    /// The answer for one property, with its reasons.
    pub struct Verdict {
        /// The property's name, such as `election-safety`.
        pub property: String,
        /// The property in plain words.
        pub title: String,
        /// The answer.
        pub outcome: LogOutcome,
        /// How much was seen, what was violated, or why there is no verdict.
        pub sentence: String,
        /// What violates the property. If the outcome is unknown: what looks like a violation, and may have
        /// another cause.
        pub findings: Vec<LogFinding>,
    }

    "LogFinding"
    /// Lines that contradict a property.
    pub struct Finding {
        /// What the lines say.
        pub sentence: String,
        /// The lines. The last one violates the property.
        pub places: Vec<LogPlace>,
        /// The index of the part.
        pub part: u32,
        /// The index of the last line's fact in that part.
        pub fact: u32,
        /// How many more lines say the same.
        pub repeats: u32,
        /// The name of the rule of Raft that prevents this.
        pub rule: Option<String>,
        /// The name of the story that shows it.
        pub story: Option<String>,
        /// What to check in one's own code.
        pub advice: String,
    }

    "LogSentence"
    /// All lines that differ only in their numbers and ids.
    pub struct Sentence {
        /// The number of these lines.
        pub count: u32,
        /// The first of them.
        pub place: LogPlace,
        /// That line, without the clock and the host before it.
        pub pieces: Vec<LogPiece>,
        /// The meaning that a built-in format or the user's patterns give it.
        pub meaning: Option<String>,
        /// What its words suggest.
        pub guess: LogGuess,
    }

    "LogPiece"
    /// A piece of a line.
    pub struct Piece {
        /// The text.
        pub text: String,
        /// True for a number or an id, which can be given a field.
        pub slot: bool,
    }

    "LogGuess"
    /// What the words of a sentence suggest. A guess is never used until a person accepts it.
    pub struct Guess {
        /// The name of a meaning.
        pub meaning: Option<String>,
        /// The name of a field for each slot, in the order of the slots.
        pub fields: Vec<Option<String>>,
        /// Why the guess may well be wrong. A draft pattern file then has it as a comment.
        pub doubt: Option<String>,
    }

    "LogMeaning"
    /// A meaning that a sentence can be given.
    pub struct MeaningSummary {
        /// The word that begins a pattern.
        pub name: String,
        /// The meaning in plain words.
        pub title: String,
        /// What the slots of such a sentence can be.
        pub fields: Vec<LogField>,
    }

    "LogField"
    /// What a slot can be.
    pub struct FieldSummary {
        /// The word that marks it in a pattern.
        pub name: String,
        /// The field in plain words.
        pub title: String,
        /// True if the sentence cannot have its meaning without this field.
        pub required: bool,
    }
}
