//! The invariants of Raft that can be checked on one state.

use crate::Drawing;
use crate::drawing::{list, rank};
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

impl Contradiction {
    pub(crate) fn new(rule: &str, cells: &[(usize, usize)], why: String) -> Contradiction {
        Contradiction { rule: rule.into(), why, cells: cells.into() }
    }
}

impl Drawing {
    /// Returns what is wrong with each log, or else the first other conflict. A run can start from the
    /// drawing if there is none.
    pub fn contradictions(&self) -> Vec<Contradiction> {
        let terms = self.terms();
        let in_logs = self.check_all_logs(&terms);
        if !in_logs.is_empty() {
            return in_logs;
        }
        self.first_other_conflict(&terms).into_iter().collect()
    }

    /// Checks each row alone, and then against the rows that have passed. Leaders go first, so that a
    /// conflict with a leader's log is blamed on the follower.
    fn check_all_logs(&self, terms: &[u64]) -> Vec<Contradiction> {
        let leaders = self.servers_where(|row| self.servers[row].leader);
        let others = self.servers_where(|row| !self.servers[row].leader);

        let mut contradictions = Vec::new();
        let mut passed = Vec::new();
        for row in leaders.into_iter().chain(others) {
            let mut conflicts = passed.iter().filter_map(|&other| self.check_logs(other, row));
            match self.check_row(row, terms[row]).or_else(|| conflicts.next()) {
                Some(contradiction) => contradictions.push(contradiction),
                None => passed.push(row),
            }
        }
        contradictions
    }

    fn first_other_conflict(&self, terms: &[u64]) -> Option<Contradiction> {
        let rows = || 0..self.servers.len();
        for a in rows() {
            let conflict = rows().filter(|&b| b != a).find_map(|b| self.check_roles(a, b, terms));
            if conflict.is_some() {
                return conflict;
            }
        }
        if let Some(conflict) = rows().find_map(|row| self.check_majority(row, terms)) {
            return Some(conflict);
        }
        if let Some(conflict) = rows().find_map(|row| self.check_leader(row, terms)) {
            return Some(conflict);
        }
        rows().find_map(|row| self.check_commit(row))
    }

    /// Checks one server, whose current term is `term`, without regard to the others.
    fn check_row(&self, row: usize, term: u64) -> Option<Contradiction> {
        let name = &self.names[row];
        let server = &self.servers[row];
        let log = &server.log;
        let (last_term, length) = rank(log);

        if let Some(gap) = log.iter().position(|&term| term == 0) {
            let why = format!(
                "{name} has a gap at index {}. A server accepts an entry only if it has the one before it.",
                self.index(gap + 1)
            );
            return Some(Contradiction::new("Consistency check (§5.3)", &[(row, gap)], why));
        }
        if let Some(column) = log.windows(2).position(|pair| pair[0] > pair[1]) {
            let high = log[column];
            let low = log[column + 1];
            let why = format!(
                "{name} has term {low} after term {high}. A leader that has seen term {high} cannot still be \
                 in term {low}."
            );
            let cells = [(row, column), (row, column + 1)];
            return Some(Contradiction::new("Terms never decrease (§5.1)", &cells, why));
        }
        if last_term > term {
            let why = format!(
                "{name} is in term {term}, but it moved to term {last_term} or later when it got its last entry."
            );
            return Some(Contradiction::new("Terms never decrease (§5.1)", &[(row, length - 1)], why));
        }
        if server.commit > length as u64 {
            let why = format!("The commit index of {name} is past the end of its log.");
            return Some(Contradiction::new("Commit rule (§5.3)", &[(row, length)], why));
        }
        if term == 0 && (server.leader || server.vote.is_some()) {
            let why = format!("{name} is in term 0, but the first election is in term 1.");
            return Some(Contradiction::new("Elections (§5.2)", &[], why));
        }
        if server.leader && self.voted_against(row, row) {
            let why = format!("{name} is leader, so it voted for itself.");
            return Some(Contradiction::new("One vote per term (§5.2)", &[], why));
        }
        None
    }

    /// Checks that two logs, each of which is in order, share no term after the column at which they differ.
    fn check_logs(&self, a: usize, b: usize) -> Option<Contradiction> {
        let log_a = &self.servers[a].log;
        let log_b = &self.servers[b].log;
        let fork = log_a.iter().zip(log_b).position(|(term_a, term_b)| term_a != term_b)?;
        let fork_index = self.index(fork + 1);
        let both = self.list(&[a, b]);

        if let Some(column) = (fork..log_a.len()).find(|&column| log_b.get(column) == Some(&log_a[column])) {
            let why = format!(
                "{both} have the same term at index {}, so all earlier entries must match. They differ at \
                 index {fork_index}.",
                self.index(column + 1)
            );
            let cells = [(a, column), (b, column), (a, fork), (b, fork)];
            return Some(Contradiction::new("Log Matching (§5.3)", &cells, why));
        }

        for (column, term) in log_a.iter().enumerate().skip(fork) {
            let Ok(offset) = log_b[fork..].binary_search(term) else { continue };
            let why = format!(
                "{both} both have entries from the one leader of term {term}, so both match its log up to \
                 those entries. But they differ at index {fork_index}."
            );
            let cells = [(a, column), (b, fork + offset), (a, fork), (b, fork)];
            return Some(Contradiction::new("Election Safety (§5.2)", &cells, why));
        }
        None
    }

    /// Checks the role and the vote of the server `a` against the server `b`.
    fn check_roles(&self, a: usize, b: usize, terms: &[u64]) -> Option<Contradiction> {
        let (server, name) = (&self.servers[a], &self.names[a]);
        let (other, other_name) = (&self.servers[b], &self.names[b]);
        let term = terms[a];

        if server.leader && other.leader && terms[b] == term {
            let why = format!(
                "{name} and {other_name} are both leader in term {term}. Each needs a majority, and a server \
                 votes only once per term."
            );
            return Some(Contradiction::new("Election Safety (§5.2)", &[], why));
        }

        let is_missing = |&column: &usize| other.log[column] == term && server.log.get(column) != Some(&term);
        if server.leader
            && let Some(column) = (0..other.log.len()).find(is_missing)
        {
            let why = format!(
                "Only {name} can have created {other_name}'s entry of term {term}, and a leader never \
                 deletes an entry."
            );
            return Some(Contradiction::new("Leader Append-Only (§5.3)", &[(b, column)], why));
        }

        let was_no_candidate = terms[b] < term || (terms[b] == term && self.voted_against(b, b));
        if was_no_candidate && server.vote.is_some_and(|vote| vote.index() == b) {
            let why = format!(
                "{name} voted for {other_name} in term {term}, so {other_name} must have voted for itself in \
                 that term."
            );
            return Some(Contradiction::new("One vote per term (§5.2)", &[], why));
        }
        None
    }

    /// Checks that a majority can have voted in the term that this server leads, or in that of its last
    /// entry.
    fn check_majority(&self, row: usize, terms: &[u64]) -> Option<Contradiction> {
        let server = &self.servers[row];
        let term = if server.leader { terms[row] } else { rank(&server.log).0 };
        let voters = self.servers_where(|voter| {
            let voted_otherwise = server.leader && self.voted_against(voter, row);
            terms[voter] > term || (terms[voter] == term && !voted_otherwise)
        });
        if voters.len() + self.undrawn() >= self.majority() {
            return None;
        }
        let possible_voters = voters.into_iter().chain(self.servers.len()..self.cluster_size());
        let why = format!(
            "The leader of term {term} needed {} votes, but only {} can have voted for it.",
            self.majority(),
            list(possible_voters.map(|voter| self.name(voter)))
        );
        Some(Contradiction::new("Majority to win (§5.2)", &self.cells_of(term), why))
    }

    /// Checks that a leader's log was up to date enough for a majority when it was elected.
    fn check_leader(&self, row: usize, terms: &[u64]) -> Option<Contradiction> {
        if !self.servers[row].leader || !self.indexes.is_empty() {
            return None;
        }
        let log = &self.servers[row].log;
        let term = terms[row];
        let length_at_election = log.partition_point(|&entry| entry < term);
        let rank_at_election = rank(&log[..length_at_election]);

        // A log that is no prefix of the leader's has not changed in this term.
        let ahead = self.servers_where(|voter| {
            let voter_log = &self.servers[voter].log;
            terms[voter] <= term && !log.starts_with(voter_log) && rank(voter_log) > rank_at_election
        });
        if self.cluster_size() - ahead.len() >= self.majority() {
            return None;
        }
        let cells: Vec<_> = ahead.iter().map(|&voter| (voter, self.servers[voter].log.len() - 1)).collect();
        let why = format!(
            "{} cannot have won term {term}: its log was too far behind for a vote from {}.",
            self.names[row],
            self.list(&ahead)
        );
        Some(Contradiction::new("Election restriction (§5.4.1)", &cells, why))
    }

    /// Checks that the entry at this server's commit index cannot be lost.
    fn check_commit(&self, row: usize) -> Option<Contradiction> {
        let column = (self.servers[row].commit as usize).checked_sub(1)?;
        let entry = &self.servers[row].log[..=column];
        let claim = format!("{} has committed index {}", self.names[row], self.index(column + 1));

        if self.holders(entry).len() + self.undrawn() < self.majority() {
            let why = format!("{claim}, but that entry is not on a majority.");
            return Some(Contradiction::new("Majority to commit (§5.3)", &[(row, column)], why));
        }

        let winner = self.plan_to_lose(entry)?.last()?.candidate;
        let why = format!("{claim}, but {} can be leader without that entry.", self.names[winner]);
        Some(Contradiction::new("Leader Completeness (§5.4)", &[(row, column)], why))
    }

    /// Returns true if the drawing gives the voter a vote for another server than `candidate`.
    fn voted_against(&self, voter: usize, candidate: usize) -> bool {
        self.servers[voter].vote.is_some_and(|vote| vote.index() != candidate)
    }

    /// Returns the row and the column of each entry of this term.
    pub(crate) fn cells_of(&self, term: u64) -> Vec<(usize, usize)> {
        let mut cells = Vec::new();
        for (row, server) in self.servers.iter().enumerate() {
            let columns = (0..server.log.len()).filter(|&column| server.log[column] == term);
            cells.extend(columns.map(|column| (row, column)));
        }
        cells
    }
}
