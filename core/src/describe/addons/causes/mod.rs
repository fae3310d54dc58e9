//! The causal chain of a violation in a user's protocol: the few steps that explain it, as sentences and for
//! the space-time diagram.
//!
//! Almost every step happened before the violation in Lamport's sense, so that order selects too little. The
//! chain is a dynamic slice instead: from the values that the property read, it goes back along messages,
//! timers and the fields on which a handler depended. The nearest causes are told first, until the lines are
//! used up. The chain of a liveness property also has the last steps of the nodes.

mod trace;
mod what_if;
mod last_steps;
mod slice;
mod groups;
mod sentences;
mod faults;

use crate::addons::workshop::checker::RECOVERY_TIME;
use crate::base::sort;
use crate::base::time::Time;
use crate::check::Violation;
use crate::cluster::Monitor;
use crate::cluster::roster::Roster;
use crate::node::NodeId;
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;
use trace::Outcome;
pub(crate) use trace::Trace;

/// A chain has at most this many lines, unless its faults leave fewer than `MIN_HANDLER_LINES` for what the
/// nodes did.
const MAX_LINES: usize = 15;
const MIN_HANDLER_LINES: usize = 6;

/// What led to a violation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[non_exhaustive]
pub struct CausalChain {
    /// The sentences in the order of their steps. The last one names the violation.
    #[cfg_attr(feature = "typescript", tsify(type = "CausalChainLine[]"))]
    pub lines: Vec<Line>,
    /// The steps of nodes that are a part of the chain, in ascending order. A line can stand for several.
    pub steps: Vec<u64>,
    /// The messages of the chain that were lost on the way or are in flight: the step in which each left, and
    /// its receiver.
    pub undelivered: Vec<(u64, NodeId)>,
    /// The time at which the chain begins.
    pub from: Time,
    /// The time at which it ends. The wait for the check of a liveness property does not count.
    pub to: Time,
}

/// One or a few sentences about a step, or about several steps that are alike.
#[derive(Clone, Debug, PartialEq, Eq, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify), tsify(rename = "CausalChainLine"))]
#[non_exhaustive]
pub struct Line {
    /// The step after which it is told.
    pub step: u64,
    /// The time of that step.
    pub at: Time,
    /// The node of that step; none for the network, an assumption and a property.
    pub node: Option<NodeId>,
    /// The words, without a line break.
    pub text: String,
}

/// A violation with the run that has led to it.
#[derive(Clone, Copy)]
struct Case<'a> {
    trace: &'a Trace,
    roster: Roster,
    /// The fields that the property has read, one bit for each, and the bit `ASKED`.
    read: u64,
    /// The step that broke an invariant; none for a liveness property, which is checked in an arbitrary step.
    last: Option<u64>,
}

impl Case<'_> {
    fn name(&self, node: NodeId) -> String {
        self.roster.name_in_sentence(node)
    }
}

impl Trace {
    /// Explains a violation of the step that was observed last. `monitor` has the checkers after that step.
    pub(crate) fn explain(&self, monitor: &Monitor, violation: &Violation) -> CausalChain {
        let read = monitor.claims().map_or(0, |claims| claims.read_by(violation.name()));
        let last = (!self.is_liveness(violation)).then_some(violation.moment.step);
        let case = Case { trace: self, roster: monitor.roster(), read, last };
        let verdicts = self.verdict_lines(monitor, violation);
        let faults = faults::listed_faults(case);
        let endings = match (last, monitor.claims()) {
            (None, Some(checker)) => last_steps::of(case, checker, violation.moment.at),
            _ => Vec::new(),
        };
        let closing_lines = verdicts.len() + usize::from(!endings.is_empty());
        let room = MAX_LINES
            .saturating_sub(faults.len().min(faults::MAX_LINES) + closing_lines)
            .max(MIN_HANDLER_LINES);
        let slice = slice::of(case, &endings, room);
        let mut lines = faults::lines(case, &slice, &faults);
        lines.extend(groups::of(case, &slice).iter().map(|group| sentences::line(case, &slice, group)));
        let last_event = lines.iter().map(|line| line.at).max().filter(|_| last.is_none());
        if let Some(text) = last_steps::summary(case, &slice, &endings) {
            lines.push(Line { step: violation.moment.step, at: violation.moment.at, node: None, text });
        }
        lines.extend(verdicts);
        sort::by_key(&mut lines, |line| line.step);
        for line in &mut lines {
            line.text = line.text.replace(['\n', '\r'], " ");
        }

        let turns = || slice.keys().filter_map(|step| self.turns.get(step));
        let overtaken = slice.values().filter_map(|part| self.sent(part.overtook?));
        let lost = turns().flat_map(|turn| &turn.sent).filter(|sent| sent.is_lost());
        let (mut steps, mut undelivered): (Vec<u64>, _) = (slice.keys().copied().collect(), Vec::new());
        for sent in lost.chain(overtaken) {
            match sent.outcome {
                Outcome::Received(step) | Outcome::Missed(step) => steps.push(step),
                _ => undelivered.extend(sent.left.map(|(step, _)| (step, sent.to))),
            }
        }
        sort::ascending(&mut steps);
        steps.dedup();
        let began = turns().map(|turn| self.departure(turn).unwrap_or(turn.at));
        let from = began.fold(lines[0].at, Time::min);
        CausalChain { lines, steps, undelivered, from, to: last_event.unwrap_or(violation.moment.at) }
    }

    fn is_liveness(&self, violation: &Violation) -> bool {
        let mut properties = self.program.properties().iter().zip(&self.program.outline().claims);
        properties.any(|(name, claim)| *name == violation.name() && !claim.is_always)
    }

    /// Returns a line for each assumption that the run has left, for each earlier violation, and for `last`.
    fn verdict_lines(&self, monitor: &Monitor, last: &Violation) -> Vec<Line> {
        let breaches = monitor.breaches().first().filter_map(|breach| {
            let title = &self.program.assumptions().get(breach.id)?.title;
            Some((breach.moment, format!("The run goes outside the assumption “{title}”: {}.", breach.why)))
        });
        let all = monitor.verdicts().violations().iter().map(|violation| &**violation);
        let violations = all.filter(|one| one.moment.step < last.moment.step).chain([last]).map(|one| {
            let (name, why) = (one.name(), one.why.strip_suffix('.').unwrap_or(&one.why));
            let lead = match one {
                _ if one != last => "By now the run violates".into(),
                _ if self.is_liveness(one) => {
                    format!("Even {RECOVERY_TIME} without faults did not help. That violates")
                }
                _ => "That violates".into(),
            };
            (one.moment, format!("{lead} the property “{name}”: {why}."))
        });
        let lines = breaches.chain(violations).filter(|(moment, _)| moment.step <= last.moment.step);
        lines.map(|(moment, text)| Line { step: moment.step, at: moment.at, node: None, text }).collect()
    }
}
