//! Finds every way to fill in the unknown results of a drawing so that it is linearizable.

use super::candidates;
use super::question::Question;
use crate::addons::histories::describe::ShortValue;
use crate::check::linearizable::{Checker, Model, Operation, Reply, Verdict};
use alloc::format;
use alloc::string::{String, ToString};
use alloc::vec::Vec;
use serde::Serialize;

const MAX_OUTCOMES: usize = 2000;

/// The limit for all checks together. Setting up a check counts as one step for each operation.
const MAX_STEPS: u64 = 300_000;

/// Results with which a drawing is linearizable.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Outcome {
    /// The result of each bar in [`Answers::unknown`](super::Answers::unknown).
    pub values: Vec<String>,
    /// The bars of all keys, in an order that gives these results. An unanswered one may be missing.
    pub order: Vec<u32>,
    #[serde(skip)]
    pub(super) replies: Vec<Reply>,
}

struct Search<'a> {
    question: &'a Question<'a>,
    history: Vec<Operation>,
    steps_left: u64,
    found: Vec<Outcome>,
}

pub(super) fn find(question: &Question<'_>) -> Result<Vec<Outcome>, String> {
    let too_many = || {
        format!(
            "this drawing has too many orders to try, or more than {MAX_OUTCOMES} possible results. \
             Let fewer bars overlap, or replace a ? by a value"
        )
    };
    let mut choices = Vec::new();
    for &bar in &question.unknown {
        let replies = candidates::replies(question, bar as usize).ok_or_else(too_many)?;
        choices.push((bar as usize, replies));
    }

    let history = question.operations.clone();
    let mut search = Search { question, history, steps_left: MAX_STEPS, found: Vec::new() };
    search.fill_in(&choices).ok_or_else(too_many)?;
    Ok(search.found)
}

impl Search<'_> {
    /// Tries each reply of each bar in `choices`. Returns none at a limit.
    fn fill_in(&mut self, choices: &[(usize, Vec<Reply>)]) -> Option<()> {
        // The remaining bars have no answer yet. An answer only adds constraints, so a “no” is final.
        let checker = self.question.check(&self.history, self.steps_left);
        self.steps_left = self.steps_left.checked_sub(checker.steps() + self.history.len() as u64)?;
        if !checker.is_linearizable()? {
            return Some(());
        }

        let Some(((bar, replies), later)) = choices.split_first() else {
            self.found.push(self.outcome(&checker));
            return (self.found.len() <= MAX_OUTCOMES).then_some(());
        };
        drop(checker);

        let end = self.question.drawing.bars[*bar].end;
        for reply in replies {
            self.history[*bar].returned = end.map(|end| (end.into(), reply.clone()));
            self.fill_in(later)?;
        }
        self.history[*bar].returned = None;
        Some(())
    }

    fn outcome(&self, checker: &Checker<'_>) -> Outcome {
        let reply_of = |&bar: &u32| self.history[bar as usize].reply().cloned();
        let replies: Vec<Reply> = self.question.unknown.iter().filter_map(reply_of).collect();
        let values = replies.iter().map(|reply| self.format(reply)).collect();
        Outcome { values, order: merge_orders(checker, &self.history), replies }
    }

    fn format(&self, reply: &Reply) -> String {
        match (reply, self.question.model) {
            (Reply::Value(None), Model::Versions) => "ErrNoKey".into(),
            (Reply::Value(None), _) if self.question.has_appends() => "\"\"".into(),
            (Reply::Value(value), _) => ShortValue(value).to_string(),
            (Reply::Versioned(value, version), _) => format!("{value} (version {version})"),
            (Reply::Refused, Model::Versions) => "ErrVersion".into(),
            (Reply::Refused, _) => "refused".into(),
            (Reply::Maybe, _) => "ErrMaybe".into(),
            _ => "ok".into(),
        }
    }
}

/// Merges the orders of the keys. Each operation takes effect as early as its key's order allows, which is
/// within its bar, so sorting by these times keeps the real-time order.
fn merge_orders(checker: &Checker<'_>, history: &[Operation]) -> Vec<u32> {
    let mut points = Vec::new();
    for part in checker.parts() {
        let Verdict::Yes(order) = &part.verdict else { continue };
        let mut time = 0;
        for &bar in order {
            time = time.max(history[bar as usize].called);
            points.push((time, bar));
        }
    }
    points.sort_by_key(|&(time, _)| time);
    points.into_iter().map(|(_, bar)| bar).collect()
}
