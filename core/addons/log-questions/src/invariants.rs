//! The invariants of Raft that can be checked on one state.

use crate::Drawing;
use crate::drawing::rank;
use serde::Serialize;

/// A reason why Raft cannot reach a state.
#[derive(Clone, Debug, Serialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
pub struct Contradiction {
    /// The rule, with its section of the paper.
    pub rule: String,
    /// The argument.
    pub why: String,
    /// The row and the column of each cell concerned, from 0.
    pub cells: Vec<(usize, usize)>,
}

pub(crate) fn contradiction(rule: &str, cells: &[(usize, usize)], why: String) -> Option<Contradiction> {
    Some(Contradiction { rule: rule.into(), why, cells: cells.into() })
}

impl Drawing {
    /// Returns what is wrong with each log, or else the first other conflict. A run can start from the drawing if there is none.
    pub fn contradictions(&self) -> Vec<Contradiction> {
        let (all, terms) = (0..self.servers.len(), self.terms());
        let (mut in_rows, mut sound) = (Vec::new(), Vec::new());
        for s in [true, false].into_iter().flat_map(|first| self.those(|s| self.servers[s].leader == first)) {
            match self
                .check_row(s, terms[s])
                .or_else(|| sound.iter().find_map(|&other| self.check_logs(other, s)))
            {
                Some(found) => in_rows.push(found),
                None => sound.push(s),
            }
        }
        if !in_rows.is_empty() {
            return in_rows;
        }
        let pairs = || all.clone().flat_map(|a| all.clone().map(move |b| (a, b))).filter(|(a, b)| a != b);
        let found = pairs()
            .find_map(|(a, b)| self.check_roles(a, b, &terms))
            .or_else(|| all.clone().find_map(|s| self.check_majority(s, &terms)))
            .or_else(|| all.clone().find_map(|s| self.check_leader(s, &terms)))
            .or_else(|| all.clone().find_map(|s| self.check_commit(s)));
        found.into_iter().collect()
    }

    fn check_row(&self, s: usize, term: u64) -> Option<Contradiction> {
        let (name, server) = (&self.names[s], &self.servers[s]);
        let (log, (last, length)) = (&server.log, rank(&server.log));
        if let Some(at) = log.iter().position(|&term| term == 0) {
            let why = format!(
                "{name} has a gap at index {}. A server accepts an entry only if it has the one before it.",
                self.index(at + 1)
            );
            contradiction("Consistency check (§5.3)", &[(s, at)], why)
        } else if let Some(at) = log.windows(2).position(|pair| pair[0] > pair[1]) {
            let (high, low) = (log[at], log[at + 1]);
            let why = format!(
                "{name} has term {low} after term {high}. A leader that has seen term {high} cannot still be in term {low}."
            );
            contradiction("Terms never decrease (§5.1)", &[(s, at), (s, at + 1)], why)
        } else if last > term {
            let why = format!(
                "{name} is in term {term}, but it moved to term {last} or later when it got its last entry."
            );
            contradiction("Terms never decrease (§5.1)", &[(s, length - 1)], why)
        } else if server.commit > length as u64 {
            contradiction(
                "Commit rule (§5.3)",
                &[(s, length)],
                format!("The commit index of {name} is past the end of its log."),
            )
        } else if term == 0 && (server.leader || server.vote.is_some()) {
            contradiction(
                "Elections (§5.2)",
                &[],
                format!("{name} is in term 0, but the first election is in term 1."),
            )
        } else if server.leader && server.vote.is_some_and(|vote| vote.index() != s) {
            contradiction(
                "One vote per term (§5.2)",
                &[],
                format!("{name} is leader, so it voted for itself."),
            )
        } else {
            None
        }
    }

    fn check_logs(&self, a: usize, b: usize) -> Option<Contradiction> {
        let (one, other, both) = (&self.servers[a].log, &self.servers[b].log, self.list(&[a, b]));
        let fork = one.iter().zip(other).position(|(x, y)| x != y)?;
        let index = self.index(fork + 1);
        if let Some(at) = (fork..one.len()).find(|&at| other.get(at) == Some(&one[at])) {
            let why = format!(
                "{both} have the same term at index {}, so all earlier entries must match. They differ at index {index}.",
                self.index(at + 1)
            );
            return contradiction("Log Matching (§5.3)", &[(a, at), (b, at), (a, fork), (b, fork)], why);
        }
        let (here, there) = (fork..one.len())
            .find_map(|at| Some((at, fork + other[fork..].binary_search(&one[at]).ok()?)))?;
        let why = format!(
            "{both} both have entries from the one leader of term {}, so both match its log up to those entries. But they differ at index {index}.",
            one[here]
        );
        contradiction("Election Safety (§5.2)", &[(a, here), (b, there), (a, fork), (b, fork)], why)
    }

    fn check_roles(&self, a: usize, b: usize, terms: &[u64]) -> Option<Contradiction> {
        let (one, other, term) = (&self.servers[a], &self.servers[b], terms[a]);
        let (name, other_name) = (&self.names[a], &self.names[b]);
        let missing =
            (0..other.log.len()).find(|&at| other.log[at] == term && one.log.get(at) != Some(&term));
        let never_stood =
            terms[b] < term || terms[b] == term && other.vote.is_some_and(|vote| vote.index() != b);
        if one.leader && other.leader && terms[b] == term {
            let why = format!(
                "{name} and {other_name} are both leader in term {term}. Each needs a majority, and a server votes only once per term."
            );
            contradiction("Election Safety (§5.2)", &[], why)
        } else if let Some(at) = missing.filter(|_| one.leader) {
            let why = format!(
                "Only {name} can have created {other_name}'s entry of term {term}, and a leader never deletes an entry."
            );
            contradiction("Leader Append-Only (§5.3)", &[(b, at)], why)
        } else if never_stood && one.vote.is_some_and(|vote| vote.index() == b) {
            let why = format!(
                "{name} voted for {other_name} in term {term}, so {other_name} must have voted for itself in that term."
            );
            contradiction("One vote per term (§5.2)", &[], why)
        } else {
            None
        }
    }

    fn check_majority(&self, s: usize, terms: &[u64]) -> Option<Contradiction> {
        let server = &self.servers[s];
        let term = if server.leader { terms[s] } else { rank(&server.log).0 };
        let voted_otherwise =
            |v: usize| server.leader && self.servers[v].vote.is_some_and(|vote| vote.index() != s);
        let voters = self.those(|v| terms[v] > term || terms[v] == term && !voted_otherwise(v));
        let why = format!(
            "The leader of term {term} needed {} votes, but only {} can have voted for it.",
            self.majority(),
            self.list(&voters)
        );
        contradiction("Majority to win (§5.2)", &self.cells_of(term), why)
            .filter(|_| voters.len() < self.majority())
    }

    fn check_leader(&self, s: usize, terms: &[u64]) -> Option<Contradiction> {
        let (log, term) = (|s: usize| &self.servers[s].log, terms[s]);
        let elected_with = rank(&log(s)[..log(s).partition_point(|&entry| entry < term)]);
        // A log that is no prefix of the leader's has not changed in this term.
        let ahead =
            self.those(|v| terms[v] <= term && !log(s).starts_with(log(v)) && rank(log(v)) > elected_with);
        let cells: Vec<_> = ahead.iter().map(|&v| (v, log(v).len() - 1)).collect();
        let why = format!(
            "{} cannot have won term {term}: its log was too far behind for a vote from {}.",
            self.names[s],
            self.list(&ahead)
        );
        let is_refuted =
            self.servers[s].leader && self.indexes.is_empty() && terms.len() - ahead.len() < self.majority();
        contradiction("Election restriction (§5.4.1)", &cells, why).filter(|_| is_refuted)
    }

    fn check_commit(&self, s: usize) -> Option<Contradiction> {
        let at = (self.servers[s].commit as usize).checked_sub(1)?;
        let entry = &self.servers[s].log[..=at];
        let claim = format!("{} has committed index {}", self.names[s], self.index(at + 1));
        if self.those(|other| self.servers[other].log.starts_with(entry)).len() < self.majority() {
            return contradiction(
                "Majority to commit (§5.3)",
                &[(s, at)],
                format!("{claim}, but that entry is not on a majority."),
            );
        }
        let winner = &self.names[self.way_to_lose(entry)?.last()?.candidate];
        contradiction(
            "Leader Completeness (§5.4)",
            &[(s, at)],
            format!("{claim}, but {winner} can be leader without that entry."),
        )
    }

    pub(crate) fn cells_of(&self, term: u64) -> Vec<(usize, usize)> {
        let cells = self
            .servers
            .iter()
            .enumerate()
            .flat_map(|(s, server)| (0..server.log.len()).map(move |at| (s, at)));
        cells.filter(|&(s, at)| self.servers[s].log[at] == term).collect()
    }
}
