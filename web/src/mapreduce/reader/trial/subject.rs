//! A job under trial, with the rule that decides whether a difference in its output matters.

use super::compare::{Comparison, Difference, compare};
use super::later::{Effect, LaterJobs};
use super::report::{Counterexample, Diagnosis, JobFinding};
use super::sample::Sample;
use super::step::{Line, Output, Step};
use splitbrain::base::sort;
use splitbrain::check::mapreduce::harmless::Harmless;
use splitbrain::protocols::mapreduce::script::FailureKind;
use std::cell::{Cell, RefCell};
use std::collections::BTreeMap;
use std::rc::Rc;

const UNKNOWN_EFFECT: &str =
    "The output of an earlier step can vary. Try a smaller input to see whether that reaches the last step.";

/// How a variation has ended.
pub(super) enum Outcome {
    Passed,
    Found(Box<JobFinding>),
    /// The job has nothing of this kind to vary.
    NotApplicable,
}

/// The program cannot be run on the sample, or has reached a limit of the interpreter.
pub(super) struct CannotTell;

pub(super) type Tried = Result<Outcome, CannotTell>;

pub(super) struct Subject {
    pub(super) step: Step,
    pub(super) sample: Sample,
    /// The output for the sample when nothing is varied.
    pub(super) usual: Output,
    pub(super) later: LaterJobs,
    /// True if every map task has got advice on the form of `map`.
    pub(super) has_wrong_map: bool,
    /// A note for each kind of difference that is no finding, with an example.
    pub(super) remarks: RefCell<BTreeMap<&'static str, String>>,
    /// True once a variation has only moved items within the lines of the chain's output.
    pub(super) reorders: Cell<bool>,
}

impl Subject {
    pub(super) fn new(step: Step, mut sample: Sample, later: LaterJobs, has_wrong_map: bool) -> Subject {
        // A script gets its values sorted, as in a pipe, so each variation starts from that order.
        if step.details.streaming {
            sample.groups.iter_mut().for_each(|group| sort::ascending(Rc::make_mut(&mut group.values)));
        }

        let mut usual = step.reduce(&sample.groups);
        // The reducer may need an earlier key that the sample lacks.
        if usual.is_err() && sample.leading > 0 && !sample.is_whole {
            sample.groups.truncate(sample.leading);
            usual = step.reduce(&sample.groups);
        }
        Subject {
            step,
            sample,
            usual,
            later,
            has_wrong_map,
            remarks: RefCell::default(),
            reorders: Cell::new(false),
        }
    }

    /// Returns the usual output, if there is one to compare with.
    pub(super) fn usual_lines(&self) -> Result<&[Line], CannotTell> {
        let is_left_out = self.sample.groups.is_empty() && !self.sample.last.is_empty();
        self.usual.as_deref().ok().filter(|_| !is_left_out).ok_or(CannotTell)
    }

    /// Returns how two outputs differ, unless that is harmless or later jobs make the same of both.
    pub(super) fn difference(
        &self,
        usual: &Output,
        varied: &Output,
        conditions: [&str; 2],
    ) -> Result<Option<Difference>, CannotTell> {
        if has_reached_limit(usual) || has_reached_limit(varied) {
            return Err(CannotTell);
        }
        let remark = |note: &'static str, lines: &Difference| {
            let example = Counterexample::new(lines, conditions);
            self.remarks.borrow_mut().entry(note).or_insert(example.sentences());
        };
        let (difference, effect) = match compare(usual, varied) {
            Comparison::Equal => return Ok(None),
            Comparison::Different(difference) => (difference, Effect::of_difference(usual, varied)),
            // A later job may take the first item of a list.
            Comparison::Harmless(Harmless::ItemOrder, lines) => (lines, Effect::Reorders),
            Comparison::Harmless(cause, lines) => {
                remark(note_on(cause), &lines);
                self.reorders
                    .update(|known| known || (cause == Harmless::EntryOrder && self.later.is_empty()));
                return Ok(None);
            }
        };

        let effect = self.later.effect(effect, usual, varied, self.sample.is_whole);
        self.reorders.update(|known| known || matches!(effect, Effect::Reorders | Effect::SwapsColumns));
        match effect {
            Effect::Removed => {}
            Effect::Reorders => remark(note_on(Harmless::ItemOrder), &difference),
            Effect::SwapsColumns | Effect::Remains => return Ok(Some(difference)),
            Effect::Unknown => {
                remark(UNKNOWN_EFFECT, &difference.in_context(usual));
                return Err(CannotTell);
            }
        }
        Ok(None)
    }

    pub(super) fn found(&self, diagnosis: Diagnosis, example: Counterexample) -> Tried {
        Ok(Outcome::Found(Box::new(JobFinding::new(diagnosis, self.step.name(), example))))
    }
}

pub(super) fn note_on(cause: Harmless) -> &'static str {
    match cause {
        Harmless::Rounding => "A cluster may add fractions in another order, which changes the rounding.",
        Harmless::EntryOrder | Harmless::ItemOrder => {
            "A cluster may write the same items in another order. That is a mistake if their places have a \
             meaning, as the columns of a join do: then tag or sort the values."
        }
    }
}

fn has_reached_limit(output: &Output) -> bool {
    let Err(failure) = output else { return false };
    !failure.kind.is_portable() || matches!(failure.kind, FailureKind::Fuel | FailureKind::Output)
}
