//! Whether a state can arise from empty logs.

use crate::Drawing;
use crate::invariants::Contradiction;
use crate::search::{Goal, Outcome, Search};
use crate::story::Story;
use serde::Serialize;

const MAX_SERVERS: usize = 9;
const MAX_ENTRIES: usize = 100;
const MAX_TERM: u64 = 100;

/// If the drawing leaves the present term open, this many later terms are tried.
const LATER_TERMS: u64 = 3;

/// The limits, in the order in which they are tried, on the leaders and entries that have left no trace in
/// the drawing. So the simplest histories are found first.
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
    /// No run ends in this state.
    Impossible {
        /// The arguments. There is at least one.
        reasons: Vec<Contradiction>,
    },
    /// Neither a run nor a contradiction was found.
    NotFound {
        /// What limited the search.
        why: String,
    },
}

impl Drawing {
    /// Searches for a run that ends in this state. In that run, the entries up to each commit index are
    /// committed, but the commit indexes may differ.
    pub fn reachability(&self) -> Reachability {
        let without_assumptions = self.without_assumed_terms();
        let reasons = self.contradictions();
        if let Some(Contradiction { why, .. }) = reasons.first() {
            if without_assumptions.contradictions().is_empty() {
                let why = format!(
                    "It cannot arise with the assumed terms. {why} Add “term” to a row to try another."
                );
                return Reachability::NotFound { why };
            }
            return Reachability::Impossible { reasons };
        }

        let latest = self.latest_term();
        if self.servers.len() > MAX_SERVERS || self.entries().len() > MAX_ENTRIES || latest > MAX_TERM {
            let why = format!(
                "The search handles at most {MAX_SERVERS} servers, {MAX_ENTRIES} different entries \
                 and {MAX_TERM} terms."
            );
            return Reachability::NotFound { why };
        }

        let is_last_term_given = self.servers.iter().all(|server| server.term.is_some())
            || self.servers.iter().any(|server| server.leader && server.term == Some(latest));
        let last_term = if is_last_term_given { latest } else { latest + LATER_TERMS };
        let is_exhausted = match self.search_up_to(last_term) {
            Outcome::Found(campaigns) => {
                return Story::of_history(self, &campaigns)
                    .unwrap_or_else(|why| Reachability::NotFound { why });
            }
            Outcome::Exhausted { .. } => true,
            Outcome::GaveUp => false,
        };

        // If columns are left out, their entries could explain the state.
        if self.indexes.is_empty() {
            if let Some(reason) = without_assumptions.impossible_election(latest) {
                return Reachability::Impossible { reasons: vec![reason] };
            }
            // The search does not try every moment at which a given vote could have been cast.
            let has_votes = self.servers.iter().any(|server| server.vote.is_some());
            if is_exhausted && is_last_term_given && !has_votes && without_assumptions == *self {
                return Reachability::Impossible { reasons: vec![self.no_history(last_term)] };
            }
        }
        let why =
            format!("No invariant rules it out, but a limited search up to term {last_term} found no run.");
        Reachability::NotFound { why }
    }

    /// Runs ever wider searches. Returns the first history that is found, or else the outcome of the widest.
    fn search_up_to(&self, last_term: u64) -> Outcome {
        let latest = self.latest_term();
        let mut outcome = Outcome::GaveUp;
        for hidden in HIDDEN {
            for final_term in (latest..=last_term).take(hidden.saturating_add(1)) {
                outcome = Search::new(self, Goal::State, final_term).run(hidden);
                if matches!(outcome, Outcome::Found(_)) {
                    return outcome;
                }
            }
        }
        outcome
    }

    /// Returns the drawing without the leaders and votes whose terms are not given.
    fn without_assumed_terms(&self) -> Drawing {
        let mut drawing = self.clone();
        for server in drawing.servers.iter_mut().filter(|server| server.term.is_none()) {
            server.leader = false;
            server.vote = None;
        }
        drawing
    }

    /// Finds a term whose entries no server can have created, whatever happened afterwards.
    fn impossible_election(&self, latest: u64) -> Option<Contradiction> {
        let Outcome::Exhausted { term } = Search::new(self, Goal::Entries, latest).run(usize::MAX) else {
            return None;
        };
        let cells = self.cells_of(term);
        let &(row, column) = cells.first()?;
        let log = match self.servers[row].log[..column].last() {
            None => "an empty log".into(),
            Some(last_term) => format!("a log that ended at index {column} in term {last_term}"),
        };
        let why = format!(
            "The leader of term {term} was elected with {log}. However the earlier terms went, no server \
             with that log could get {} of {} votes by then. If the cluster has more servers, add their rows.",
            self.majority(),
            self.servers.len()
        );
        Some(Contradiction::new("Election restriction (§5.4.1)", &cells, why))
    }

    /// Returns the argument that a complete search has found no run. It marks the last entry of each log.
    fn no_history(&self, last_term: u64) -> Contradiction {
        let last_cell = |row: usize| Some((row, self.servers[row].log.len().checked_sub(1)?));
        let cells: Vec<_> = (0..self.servers.len()).filter_map(last_cell).collect();
        let why = format!(
            "Every choice of leaders, voters and replicated entries up to term {last_term} was tried, and \
             none ends in this state. Later terms may make it possible."
        );
        Contradiction::new("Election restriction (§5.4.1)", &cells, why)
    }
}
