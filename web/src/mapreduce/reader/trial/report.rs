//! The result of a trial, as the page, the command and the library get it.

use super::compare::{Difference, without};
use super::step::{Group, Output};
use crate::mapreduce::reader::files::cut_to;
use serde::Serialize;
use splitbrain::base::in_quotes;
use splitbrain::protocols::mapreduce::keys;
use tsify::Tsify;

const LINES_SHOWN: usize = 5;
const CHARACTERS_SHOWN: usize = 160;
/// The characters that are shown on each side of the place where two long lines differ.
const CONTEXT: usize = 30;

/// How far a trial has come.
#[derive(Serialize, Tsify)]
pub(in crate::mapreduce::reader) struct TrialProgress {
    /// From 0 to 1.
    pub(in crate::mapreduce::reader) fraction: f64,
    /// Null until the trial has ended.
    pub(in crate::mapreduce::reader) trial: Option<JobTrial>,
}

/// What happens to a job's output when a cluster does things differently.
#[derive(Serialize, Tsify)]
pub(in crate::mapreduce::reader) struct JobTrial {
    /// At most one of each kind, apart from warnings.
    pub(in crate::mapreduce::reader) findings: Vec<JobFinding>,
    /// Says what was varied and on how much of the data, and what could not be tried.
    pub(super) varied: String,
    /// False if something could not be varied, so that a lack of findings says little.
    pub(super) conclusive: bool,
    /// Remarks that do not make the output wrong, such as on rounding or on code that has no effect.
    pub(in crate::mapreduce::reader) notes: Vec<String>,
    /// The right form of each function that may have a wrong one, with its line.
    #[tsify(optional)]
    pub(super) advice: Vec<String>,
    /// True if a line of the output can have the same items in another order.
    #[tsify(optional)]
    pub(super) reorders: bool,
    /// True if `reduce` gets texts that look like numbers, and gives another output for numbers. One of the
    /// notes has an example.
    #[serde(rename = "textsMatter")]
    #[tsify(optional)]
    pub(super) texts_matter: bool,
    pub(super) coverage: TrialCoverage,
}

/// The data that a trial has used. Keys and pairs are summed over the jobs that it has tried.
#[derive(Default, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct TrialCoverage {
    pub(super) keys: u64,
    pub(super) all_keys: u64,
    pub(super) pairs: u64,
    pub(super) all_pairs: u64,
    /// The input that was split in other places.
    pub(super) bytes: u64,
    pub(super) all_bytes: u64,
    /// Each round of each step is a job.
    pub(super) jobs: u64,
    pub(super) all_jobs: u64,
}

/// A reason why a job can be wrong on a real cluster.
#[derive(Serialize, Tsify)]
pub(in crate::mapreduce::reader) struct JobFinding {
    pub(super) kind: FindingKind,
    title: String,
    /// The name of the step; null if the program has only one.
    step: Option<String>,
    key: Option<String>,
    /// The two results that differ; none for a warning.
    results: Vec<TrialResult>,
    remedy: String,
    /// The whole finding in a few sentences.
    pub(in crate::mapreduce::reader) text: String,
}

/// What the output depends on, or the mistake that the program makes.
#[derive(Clone, Copy, PartialEq, Eq, Serialize, Tsify)]
#[serde(rename_all = "kebab-case")]
pub(super) enum FindingKind {
    ValueOrder,
    Split,
    ReduceTasks,
    Combiner,
    LastKey,
    NoTab,
    HashSeed,
    Warning,
}

/// What a step gives under one condition.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct TrialResult {
    /// Such as “With the values reversed”.
    condition: String,
    /// The first values that reduce gets for the key, if those were varied.
    pub(super) values: Vec<String>,
    /// `values` with quotes around each text that looks like a number, if there is one.
    #[serde(skip_serializing_if = "Option::is_none")]
    #[tsify(optional)]
    pub(super) quoted_values: Option<Vec<String>>,
    /// Some of the key's lines in their real order, with the first that differs. “…” stands for more.
    lines: Vec<String>,
    /// The error, if the program fails under this condition.
    failure: Option<String>,
}

/// The part of a finding that does not depend on the data.
pub(super) struct Diagnosis {
    pub(super) kind: FindingKind,
    pub(super) title: &'static str,
    pub(super) remedy: &'static str,
}

/// A key with its two results.
pub(super) struct Counterexample {
    key: Option<String>,
    pub(super) results: [TrialResult; 2],
    /// True if the key's values were varied, and each is a text that looks like a number.
    pub(super) has_only_number_texts: bool,
}

impl Counterexample {
    pub(super) fn new(difference: &Difference, [usual, varied]: [&str; 2]) -> Counterexample {
        let results = [
            TrialResult::new(usual, &difference.usual, &difference.varied),
            TrialResult::new(varied, &difference.varied, &difference.usual),
        ];
        Counterexample { key: difference.key().map(shortened), results, has_only_number_texts: false }
    }

    /// Like `new`, for a difference that is known to come from this group.
    pub(super) fn of_group(
        group: &Group,
        mut difference: Difference,
        conditions: [&str; 2],
    ) -> Counterexample {
        // Beside a failure stands the whole other output.
        if difference.usual.is_err() || difference.varied.is_err() {
            difference.retain(|line| line.group.key == group.key);
        }
        let key = Some(shortened(keys::text(&group.key)));
        Counterexample { key, ..Counterexample::new(&difference, conditions) }
    }

    /// Returns a sentence for each result.
    pub(super) fn sentences(&self) -> String {
        let subject = self.key.as_ref().map_or("the job".into(), |key| format!("the key {}", in_quotes(key)));
        let [usual, varied] = &self.results;
        format!("{} {}", usual.sentence(&subject), varied.sentence("it"))
    }
}

impl TrialResult {
    fn new(condition: &str, output: &Output, other: &Output) -> TrialResult {
        TrialResult {
            condition: condition.into(),
            values: Vec::new(),
            quoted_values: None,
            lines: shown_lines(output, other),
            failure: output.as_ref().err().map(|failure| failure.message.clone()),
        }
    }

    fn sentence(&self, subject: &str) -> String {
        let quoted: Vec<_> = self.lines.iter().map(|line| in_quotes(&line.replace('\t', " "))).collect();
        let outcome = match &self.failure {
            Some(failure) => format!("fails ({failure})"),
            None if quoted.is_empty() => "gives no line".into(),
            None => format!("gives {}", quoted.join(", ")),
        };
        format!("{}, {subject} {outcome}.", self.condition)
    }
}

impl JobFinding {
    pub(super) fn new(diagnosis: Diagnosis, step: Option<String>, example: Counterexample) -> JobFinding {
        let Diagnosis { kind, title, remedy } = diagnosis;
        let place = step.as_ref().map(|name| format!(" ({name})")).unwrap_or_default();
        JobFinding {
            text: format!("{title}{place}. {} {remedy}", example.sentences()),
            kind,
            title: title.into(),
            step,
            key: example.key,
            results: example.results.into(),
            remedy: remedy.into(),
        }
    }

    /// Makes a finding of an interpreter's warning. That is one text, which includes its remedy.
    pub(super) fn of_warning(text: String) -> JobFinding {
        JobFinding {
            kind: FindingKind::Warning,
            title: "The program may not work on a real cluster".into(),
            step: None,
            key: None,
            results: Vec::new(),
            remedy: text.clone(),
            text,
        }
    }
}

/// Returns a few consecutive lines of an output, among them the first that `other` lacks.
fn shown_lines(output: &Output, other: &Output) -> Vec<String> {
    let [all, others] = [output, other].map(|output| output.as_deref().unwrap_or_default());
    let differing = without(all, others).into_iter().next();
    let place = differing.and_then(|differing| all.iter().position(|line| line.text == differing.text));
    let counterpart = without(others, all).into_iter().next();
    let start = place.unwrap_or(0).saturating_sub(LINES_SHOWN - 1);

    let mut shown = Vec::from_iter((start > 0).then(|| "…".into()));
    for (index, line) in all.iter().enumerate().skip(start).take(LINES_SHOWN) {
        shown.push(match &counterpart {
            Some(other) if place == Some(index) => around_difference(&line.text, &other.text),
            _ => shortened(&line.text),
        });
    }
    shown.extend((all.len() > start + LINES_SHOWN).then(|| "…".into()));
    shown
}

/// Shortens a line so that the place where it first differs from `other` stays in sight.
fn around_difference(line: &str, other: &str) -> String {
    let shared = line.chars().zip(other.chars()).take_while(|(one, other)| one == other).count();
    if shared < CHARACTERS_SHOWN - CONTEXT {
        return shortened(line);
    }
    let rest: String = line.chars().skip(shared - CONTEXT).collect();
    shortened(&format!("…{rest}"))
}

pub(super) fn shortened(text: &str) -> String {
    cut_to(text, CHARACTERS_SHOWN)
}
