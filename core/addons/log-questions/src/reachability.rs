//! Whether a state can arise from empty logs.

use crate::Drawing;
use crate::invariants::{Contradiction, contradiction};
use crate::search::{Goal, Outcome, Search};
use crate::story::Story;
use serde::Serialize;

const MAX_SERVERS: usize = 9;
const MAX_ENTRIES: usize = 100;
const MAX_TERM: u64 = 100;
/// If the drawing leaves the present term open, this many later terms are tried.
const LATER_TERMS: u64 = 3;
/// The simplest histories are tried first: those with few leaders and entries that have left no trace.
const HIDDEN: [usize; 6] = [0, 1, 2, 3, 5, usize::MAX];

/// The answer to whether a state can arise.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(tag = "verdict", rename_all = "kebab-case")]
pub enum Reachability {
    /// The engine has run from empty logs to this state.
    Reachable {
        /// A summary of each election.
        steps: Vec<String>,
        /// The run, in the scenario language.
        story: String,
    },
    /// No run ends in it.
    Impossible {
        /// At least one.
        reasons: Vec<Contradiction>,
    },
    /// Neither a run nor a contradiction was found.
    NotFound {
        /// What limited the search.
        why: String,
    },
}

impl Drawing {
    /// Searches for a run that ends in this state. In it, the entries up to each commit index are committed, but the commit indexes may differ.
    pub fn reachability(&self) -> Reachability {
        let (reasons, latest) = (self.contradictions(), self.latest_term());
        let not_found = |why: &str| Reachability::NotFound { why: why.into() };
        let certain = self.without_assumed_terms();
        if let Some(Contradiction { why, .. }) = reasons.first() {
            return match certain.contradictions() {
                none if none.is_empty() => not_found(&format!(
                    "It cannot arise with the assumed terms. {why} Add “term” to a row to try another."
                )),
                _ => Reachability::Impossible { reasons },
            };
        }
        if self.servers.len() > MAX_SERVERS || self.entries().len() > MAX_ENTRIES || latest > MAX_TERM {
            return not_found(&format!(
                "The search handles at most {MAX_SERVERS} servers, {MAX_ENTRIES} different entries and {MAX_TERM} terms."
            ));
        }
        let is_closed = self.servers.iter().all(|one| one.term.is_some())
            || self.servers.iter().any(|one| one.leader && one.term == Some(latest));
        let last = if is_closed { latest } else { latest + LATER_TERMS };
        let mut outcome = Outcome::GaveUp;
        for hidden in HIDDEN {
            for last in (latest..=last).take(hidden.saturating_add(1)) {
                outcome = Search::new(self, Goal::State, last).run(hidden);
                if let Outcome::Found(campaigns) = &outcome {
                    return Story::of_history(self, campaigns).unwrap_or_else(|why| not_found(&why));
                }
            }
        }
        // Entries that are not drawn could explain the state.
        let reason = self.indexes.is_empty().then(|| {
            certain
                .impossible_election(latest)
                .or_else(|| self.no_history(&outcome, last).filter(|_| is_closed && certain == *self))
        });
        match reason.flatten() {
            Some(reason) => Reachability::Impossible { reasons: vec![reason] },
            None => not_found(&format!(
                "No invariant rules it out, but a limited search up to term {last} found no run."
            )),
        }
    }

    /// Leaves out the leaders and votes whose terms are not given.
    fn without_assumed_terms(&self) -> Drawing {
        let mut drawing = self.clone();
        drawing
            .servers
            .iter_mut()
            .filter(|one| one.term.is_none())
            .for_each(|one| (one.leader, one.vote) = (false, None));
        drawing
    }

    /// Finds a term whose entries no server can have created, whatever happened afterwards.
    fn impossible_election(&self, latest: u64) -> Option<Contradiction> {
        let Outcome::Exhausted { term } = Search::new(self, Goal::Entries, latest).run(usize::MAX) else {
            return None;
        };
        let cells = self.cells_of(term);
        let log = match *cells.first()? {
            (_, 0) => "an empty log".into(),
            (s, at) => format!("a log that ended at index {at} in term {}", self.servers[s].log[at - 1]),
        };
        let why = format!(
            "The leader of term {term} was elected with {log}. However the earlier terms went, no server with that log could get {} of {} votes by then. If the cluster has more servers, add their rows.",
            self.majority(),
            self.servers.len()
        );
        contradiction("Election restriction (§5.4.1)", &cells, why)
    }

    fn no_history(&self, outcome: &Outcome, last: u64) -> Option<Contradiction> {
        // The search does not try every moment at which a given vote could have been cast.
        let is_proof =
            matches!(outcome, Outcome::Exhausted { .. }) && self.servers.iter().all(|one| one.vote.is_none());
        let ends: Vec<_> = self
            .servers
            .iter()
            .enumerate()
            .filter_map(|(s, one)| Some((s, one.log.len().checked_sub(1)?)))
            .collect();
        let why = format!(
            "Every choice of leaders, voters and replicated entries up to term {last} was tried, and none ends in this state. Later terms may make it possible."
        );
        contradiction("Election restriction (§5.4.1)", &ends, why).filter(|_| is_proof)
    }
}
