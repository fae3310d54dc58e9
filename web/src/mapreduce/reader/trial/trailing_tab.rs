//! Gives a Streaming reducer the tab that Hadoop adds to a line without one. A pipe adds none.

use super::report::{Counterexample, Diagnosis, FindingKind};
use super::step::Output;
use super::subject::{Outcome, Subject, Tried};

const CONDITIONS: [&str; 2] = ["With the lines as in a pipe", "With a tab after each key"];

const TRAILING_TAB: Diagnosis = Diagnosis {
    kind: FindingKind::NoTab,
    title: "Hadoop adds a tab to a line that has none",
    remedy: "The reducer gets a key, a tab and a value, even if the value is empty. Remove that tab with \
             line.rstrip().",
};

pub(super) fn check(subject: &Subject) -> Tried {
    let Subject { step, sample, usual, .. } = subject;
    let has_empty_value = sample.groups.iter().any(|group| group.values.iter().any(|value| value.is_empty()));
    if !step.details.streaming || !has_empty_value {
        return Ok(Outcome::NotApplicable);
    }

    let usual = trimmed(usual.clone());
    let varied = trimmed(step.separating_all().reduce(&sample.groups));
    match subject.difference(&usual, &varied, CONDITIONS)? {
        Some(difference) => {
            subject.found(TRAILING_TAB, Counterexample::new(&difference.in_context(&usual), CONDITIONS))
        }
        None => Ok(Outcome::NotApplicable),
    }
}

/// Removes the tab at the end of each line, which a reducer that copies its input passes on.
fn trimmed(mut output: Output) -> Output {
    for line in output.iter_mut().flatten() {
        line.text.truncate(line.text.trim_end_matches('\t').len());
    }
    output
}
