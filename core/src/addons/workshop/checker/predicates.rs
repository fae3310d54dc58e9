//! Checks the predicates that a protocol gives to `assume(…)`.

use super::{NO_NODE_FAILS, ProtocolChecker, Reads};
use crate::addons::workshop::scripted::declarations::Condition;
use crate::addons::workshop::scripted::{AssumptionId, ProtocolError};
use crate::check::Verdicts;
use alloc::format;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

#[derive(Clone, Debug, Default)]
pub(super) struct Predicate {
    /// None before its first check.
    reads: Option<Reads>,
    /// Why it became false; none while it holds.
    why_false: Option<Rc<str>>,
    /// True if the latest check of the invariants found it false, and the one before did not.
    has_just_failed: bool,
}

impl ProtocolChecker {
    /// Returns true if no predicate of `assume(…)` was false when the invariants were last checked.
    pub(crate) fn predicates_hold(&self) -> bool {
        self.predicates.iter().all(|predicate| predicate.why_false.is_none())
    }

    /// Returns the predicates that have become false in the last step, each with the reason.
    pub(crate) fn new_breaches(&self) -> impl Iterator<Item = (AssumptionId, String)> {
        let failed = (0..=u8::MAX).zip(&self.predicates).filter(|(_, predicate)| predicate.has_just_failed);
        failed.filter_map(|(index, one)| Some((AssumptionId::Own(index), one.why_false.as_deref()?.into())))
    }

    pub(super) fn check_predicates(&mut self, changed: Reads, verdicts: &mut Verdicts) {
        // A predicate may rely on the state that `start` sets up.
        if self.not_started != 0 {
            return;
        }
        let mut due = Vec::new();
        for (index, predicate) in (0..=u8::MAX).zip(&mut self.predicates) {
            predicate.has_just_failed = false;
            due.extend(predicate.reads.is_none_or(|reads| reads.overlaps(changed)).then_some(index));
        }
        let evaluations = self.evaluate_each(&due, Condition::Predicate);
        for (index, evaluation) in due.into_iter().zip(evaluations) {
            let Some(assumption) = self.program.assumptions().get(AssumptionId::Own(index)) else { continue };
            let (title, before) = (&assumption.title, &self.predicates[usize::from(index)]);
            let reads = Reads::of(&evaluation);
            let mut after = Predicate { reads: Some(reads), ..Predicate::default() };
            match evaluation.verdict.explanation.transpose() {
                // As a breach, the error would make a search discard its runs and report no failure.
                Err(error) => {
                    let why = || format!("the assumption “{title}” cannot be checked: {error}");
                    verdicts.claim_broken(NO_NODE_FAILS, &[], why);
                    self.predicate_error.get_or_insert(Rc::new(error));
                    after.reads = Some(Reads::default());
                }
                Ok(_) if evaluation.verdict.holds => {}
                Ok(_) if before.why_false.is_some() => after.why_false.clone_from(&before.why_false),
                Ok(note) => {
                    let why = note.or_else(|| self.describe(reads));
                    let why = why.unwrap_or_else(|| "the predicate returned false".into());
                    if before.reads.is_none() {
                        let message = format!(
                            "the assumption “{title}” is false as soon as the nodes have started, so no run keeps it: {why}"
                        );
                        let error = ProtocolError::new(Some(assumption.line), message);
                        self.predicate_error.get_or_insert(Rc::new(error));
                    }
                    (after.why_false, after.has_just_failed) = (Some(why.into()), true);
                }
            }
            self.predicates[usize::from(index)] = after;
        }
    }
}
