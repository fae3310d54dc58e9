//! A depth-first search for the elections that lead to a state.
//!
//! A server ignores earlier terms, so any run can be reordered to go term by term: a majority elects a
//! leader, it appends entries, and each follower accepts some prefix of its log. The search chooses the
//! leader and the voters, but not the prefixes. It keeps the set of logs that each server could have, and
//! picks one of each set afterwards, from the last term backwards.
//!
//! A leader or an entry is *hidden* if it has left no trace in the drawing. A server that is not drawn may end
//! with any log.

mod sets;

use crate::Drawing;
use crate::drawing::{Rank, rank};
use crate::story::Campaign;
use sets::{has, is_subset, members, only, set_of};
use std::cmp::Reverse;
use std::collections::HashSet;

const MAX_STATES: usize = 30_000;

/// A position in `Search::logs`.
type LogId = usize;

const EMPTY_LOG: LogId = 0;

/// A set of [`LogId`]s, with a bit for each.
type Logs = u128;

/// A set of servers, with a bit for each.
type Servers = u128;

/// What a history must achieve.
#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Goal {
    /// The history ends in the drawn state.
    State,
    /// Every drawn entry has existed at some time.
    Entries,
}

pub(crate) enum Outcome {
    Found(Vec<Campaign>),
    /// No history gets past this term.
    Exhausted {
        term: u64,
    },
    /// The search has reached its limit of states or of logs.
    GaveUp,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Log {
    rank: Rank,
    /// The prefixes of this log, including the empty log and the whole log.
    prefixes: Logs,
}

/// The start of a term.
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    term: u64,
    /// The logs that each server could have.
    possible: Vec<Logs>,
    /// The highest index that is committed.
    commit: usize,
    /// The number of hidden leaders and entries that may still be used.
    hidden: usize,
}

/// A leader's log during its term.
#[derive(Clone, Copy)]
struct Leadership {
    elected_with: LogId,
    ends_with: LogId,
}

/// The part of a history from the start of some term to the end.
struct History {
    /// The log of each server at the start of that term.
    logs: Vec<LogId>,
    /// The campaigns, latest first.
    campaigns: Vec<Campaign>,
}

pub(crate) struct Search<'a> {
    drawing: &'a Drawing,
    goal: Goal,
    /// The empty log, each prefix of a drawn log, and then the logs that end in hidden entries.
    logs: Vec<Log>,
    /// The first log that ends in a hidden entry.
    first_hidden: LogId,
    /// The log that each drawn server must have at the end.
    final_logs: Vec<LogId>,
    /// The highest term that each server may reach.
    final_terms: Vec<u64>,
    /// The leadership of each term, if the drawing shows that term's entries or its leader.
    leaderships: Vec<Option<Leadership>>,
    /// The states that were visited, each with its hidden logs.
    seen: HashSet<(State, Vec<Log>)>,
    states_left: usize,
    /// The highest term that the search has reached.
    furthest_term: u64,
}

impl<'a> Search<'a> {
    /// Prepares a search in which servers without a given term may reach `last_term`.
    pub(crate) fn new(drawing: &'a Drawing, goal: Goal, last_term: u64) -> Search<'a> {
        let mut drawn_logs: Vec<&[u64]> = vec![&[]];
        drawn_logs.extend(drawing.entries());
        let id_of = |log: &[u64]| drawn_logs.partition_point(|drawn| rank(drawn) < rank(log));

        let mut logs = Vec::new();
        for log in &drawn_logs {
            let prefixes = (0..=log.len()).map(|length| id_of(&log[..length]));
            logs.push(Log { rank: rank(log), prefixes: set_of(prefixes) });
        }
        let final_logs: Vec<_> = drawing.servers.iter().map(|server| id_of(&server.log)).collect();

        let latest = drawing.latest_term();
        let mut final_terms = drawing.terms();
        for (server, term) in drawing.servers.iter().zip(&mut final_terms) {
            if server.term.is_none() && *term == latest {
                *term = last_term;
            }
        }
        final_terms.resize(drawing.cluster_size(), last_term);

        // The logs are sorted by rank, so the first one of a term has that leader's first entry.
        let mut leaderships = vec![None; last_term as usize + 1];
        for (id, log) in drawn_logs.iter().enumerate().skip(1) {
            let (term, length) = rank(log);
            let first = Leadership { elected_with: id_of(&log[..length - 1]), ends_with: id };
            leaderships[term as usize].get_or_insert(first).ends_with = id;
        }
        if goal == Goal::State {
            for leader in drawing.servers_where(|server| drawing.servers[server].leader) {
                let log = final_logs[leader];
                let without_entries = Leadership { elected_with: log, ends_with: log };
                leaderships[final_terms[leader] as usize].get_or_insert(without_entries);
            }
        }

        Search {
            drawing,
            goal,
            first_hidden: logs.len(),
            logs,
            final_logs,
            final_terms,
            leaderships,
            seen: HashSet::new(),
            states_left: MAX_STATES,
            furthest_term: 0,
        }
    }

    /// Searches for a history with at most this many hidden leaders and entries.
    pub(crate) fn run(mut self, hidden: usize) -> Outcome {
        let possible = vec![only(EMPTY_LOG); self.final_terms.len()];
        match self.visit(State { term: 1, possible, commit: 0, hidden }) {
            Some(history) => Outcome::Found(history.campaigns.into_iter().rev().collect()),
            None if self.states_left == 0 => Outcome::GaveUp,
            None => Outcome::Exhausted { term: self.furthest_term },
        }
    }

    /// Searches for the rest of a history from the start of a term.
    fn visit(&mut self, state: State) -> Option<History> {
        self.states_left = self.states_left.checked_sub(1)?;
        self.furthest_term = self.furthest_term.max(state.term);
        if self.goal == Goal::State && !(0..self.final_logs.len()).all(|server| self.can_end(&state, server))
        {
            return None;
        }
        let Some(&drawn) = self.leaderships.get(state.term as usize) else {
            // The last term is over.
            let mut logs = self.final_logs.clone();
            logs.extend(state.possible[logs.len()..].iter().filter_map(|&possible| members(possible).next()));
            return Some(History { logs, campaigns: Vec::new() });
        };
        let hidden_logs = self.logs[self.first_hidden..].to_vec();
        if !self.seen.insert((state.clone(), hidden_logs)) {
            return None;
        }

        match drawn {
            Some(leadership) => self.try_hidden_entries(&state, leadership),
            None => self.try_no_leader(state.clone()).or_else(|| self.try_hidden_leader(state)),
        }
    }

    /// Returns false if a server can no longer get its drawn log and commit index, even if it never has to
    /// vote.
    fn can_end(&self, state: &State, server: usize) -> bool {
        let is_past_final_term = state.term > self.final_terms[server];
        if is_past_final_term && self.drawing.servers[server].commit > state.commit as u64 {
            return false;
        }
        if state.hidden > 0 && !is_past_final_term {
            return true;
        }

        let mut possible = state.possible[server];
        for term in state.term..=self.final_terms[server] {
            if let Some(leadership) = self.leaderships[term as usize] {
                possible = self.after_replication(possible, leadership.ends_with);
            }
        }
        has(possible, self.final_logs[server])
    }

    /// Tries a term in which no candidate wins.
    fn try_no_leader(&mut self, mut state: State) -> Option<History> {
        let losing_campaigns = self.losing_campaigns(&mut state, None)?;
        let mut history = self.visit(State { term: state.term + 1, ..state })?;
        history.campaigns.extend(losing_campaigns);
        Some(history)
    }

    /// Tries a hidden leader with each log that some server could have. Drawn and up-to-date logs go first.
    fn try_hidden_leader(&mut self, mut state: State) -> Option<History> {
        state.hidden = state.hidden.checked_sub(1)?;
        let of_any_server = state.possible.iter().fold(0, |union, logs| union | logs);
        let mut logs: Vec<LogId> = members(of_any_server).collect();
        logs.sort_by_key(|log| Reverse((self.final_logs.contains(log), *log)));

        let mut leaderships = logs.into_iter().map(|log| Leadership { elected_with: log, ends_with: log });
        leaderships.find_map(|leadership| self.try_hidden_entries(&state, leadership))
    }

    /// Tries a term with no hidden entry, then with one, and so on. Two hidden entries differ only if a later
    /// hidden leader forks between them, which limits their number.
    fn try_hidden_entries(&mut self, state: &State, mut leadership: Leadership) -> Option<History> {
        let later_terms = &self.leaderships[state.term as usize + 1..];
        let forks = later_terms.iter().filter(|drawn| drawn.is_none()).count();
        let known_logs = self.logs.len();

        let mut found = self.try_leaders(state, leadership);
        for count in 1..=state.hidden.min(1 + forks) {
            if found.is_some() {
                break;
            }
            let Some(longer) = self.add_hidden_entry(leadership.ends_with, state.term) else { break };
            leadership.ends_with = longer;
            found = self.try_leaders(&State { hidden: state.hidden - count, ..state.clone() }, leadership);
        }

        self.logs.truncate(known_logs);
        found
    }

    /// Adds the log that is `log` with one more entry of this term. Gives the search up if a set has no bit
    /// left for it.
    fn add_hidden_entry(&mut self, log: LogId, term: u64) -> Option<LogId> {
        let id = self.logs.len();
        if id == Logs::BITS as usize || self.states_left == 0 {
            self.states_left = 0;
            return None;
        }
        let Log { rank: (_, length), prefixes } = self.logs[log];
        self.logs.push(Log { rank: (term, length + 1), prefixes: prefixes | only(id) });
        Some(id)
    }

    /// Tries each server that could have this leadership.
    fn try_leaders(&mut self, state: &State, leadership: Leadership) -> Option<History> {
        let eligible = self.servers_where(|server| {
            has(state.possible[server], leadership.elected_with) && self.may_vote(state.term, server, server)
        });
        let mut leaders: Vec<_> = members(eligible).collect();
        leaders.retain(|&leader| !self.skips_equivalent_server(state, only(leader)));
        // A leader usually keeps its entries, so the servers that end with them go first.
        leaders.sort_by_key(|&server| {
            let final_log = self.final_logs.get(server).copied().unwrap_or(EMPTY_LOG);
            let keeps_entries = has(self.logs[final_log].prefixes, leadership.ends_with);
            Reverse((keeps_entries, final_log))
        });
        leaders.into_iter().find_map(|leader| self.try_voters(state.clone(), leadership, leader))
    }

    /// Tries each majority that could elect this leader.
    fn try_voters(&mut self, mut state: State, leadership: Leadership, leader: usize) -> Option<History> {
        let Leadership { elected_with, ends_with } = leadership;
        let term = state.term;
        let losing_campaigns = self.losing_campaigns(&mut state, Some(leader))?;

        // A voter's log is not more up to date than the candidate's (§5.4.1).
        let leader_rank = self.logs[elected_with].rank;
        let not_ahead = |&logs: &Logs| self.with_rank(logs, |rank| rank <= leader_rank);
        let if_voter: Vec<Logs> = state.possible.iter().map(not_ahead).collect();
        let eligible =
            self.servers_where(|server| if_voter[server] != 0 && self.may_vote(term, server, leader));
        let required = self.drawn_voters(term, leader) | only(leader);

        for voters in self.majorities(required, eligible) {
            if self.skips_equivalent_server(&state, voters) {
                continue;
            }
            let at_election =
                |server: usize| if has(voters, server) { if_voter[server] } else { state.possible[server] };
            let at_end = |server: usize| match server {
                _ if server == leader => only(ends_with),
                _ if self.final_terms[server] < term => at_election(server),
                _ => self.after_replication(at_election(server), ends_with),
            };
            let next = State { term: term + 1, possible: self.servers().map(at_end).collect(), ..state };
            let Some(mut history) = self.try_commits(next, ends_with, leader) else { continue };

            // The rest of the history is found. Go back from the logs that it needs to the start of this
            // term.
            let mut copies = Vec::new();
            for (server, log) in history.logs.iter_mut().enumerate() {
                if server != leader && !has(at_election(server), *log) {
                    copies.push((server, self.length(*log)));
                    *log = self.before_replication(at_election(server), *log);
                }
            }
            history.logs[leader] = elected_with;

            history.campaigns.push(Campaign {
                term,
                candidate: leader,
                voters: Some(members(voters & !only(leader)).collect()),
                appends: self.length(ends_with) - self.length(elected_with),
                copies,
            });
            history.campaigns.extend(losing_campaigns);
            return Some(history);
        }
        None
    }

    /// Goes on to the next term, with or without first committing up to a drawn commit index. A commit takes
    /// an entry of the leader's term on a majority (§5.4.2).
    fn try_commits(&mut self, next: State, leader_log: LogId, leader: usize) -> Option<History> {
        let leader_term = next.term - 1;
        let prefixes = self.logs[leader_log].prefixes;
        for commit in self.wanted_commits(leader_log, next.commit) {
            let long_enough = self.with_rank(prefixes, |rank| rank >= (leader_term, commit));
            let eligible = self.servers_where(|server| next.possible[server] & long_enough != 0);
            for holders in self.majorities(only(leader), eligible) {
                let mut committed = State { commit, ..next.clone() };
                for holder in members(holders) {
                    committed.possible[holder] &= long_enough;
                }
                if let Some(history) = self.visit(committed) {
                    return Some(history);
                }
            }
        }
        self.visit(next)
    }

    /// Returns the drawn commit indexes above `committed` whose entries the leader has, highest first.
    fn wanted_commits(&self, leader_log: LogId, committed: usize) -> Vec<usize> {
        if self.goal != Goal::State {
            return Vec::new();
        }
        let mut indexes = Vec::new();
        for (server, &final_log) in self.drawing.servers.iter().zip(&self.final_logs) {
            let commit = server.commit as usize;
            // The empty log is one of the common prefixes.
            let common_prefixes = self.logs[leader_log].prefixes & self.logs[final_log].prefixes;
            if commit > committed && commit < common_prefixes.count_ones() as usize {
                indexes.push(commit);
            }
        }
        indexes.sort_unstable_by_key(|&index| Reverse(index));
        indexes.dedup();
        indexes
    }

    /// Returns the campaigns of the losers that have drawn votes in this term, and keeps only the logs that
    /// allow those votes. Returns none if the votes are impossible.
    fn losing_campaigns(&self, state: &mut State, leader: Option<usize>) -> Option<Vec<Campaign>> {
        let term = state.term;
        let mut campaigns = Vec::new();
        for candidate in self.servers() {
            let drawn_voters = self.drawn_voters(term, candidate);
            if Some(candidate) == leader || drawn_voters == 0 {
                continue;
            }
            let voters: Vec<_> = members(drawn_voters & !only(candidate)).collect();
            let ranks = voters.iter().map(|&voter| self.likely_rank(state, voter, leader.is_some()));
            let bound = ranks.max().unwrap_or_default();

            for &voter in &voters {
                state.possible[voter] = self.with_rank(state.possible[voter], |rank| rank <= bound);
            }
            state.possible[candidate] = self.with_rank(state.possible[candidate], |rank| rank >= bound);

            let must_win = self.drawing.servers[candidate].leader && self.final_terms[candidate] == term;
            if must_win || state.possible[candidate] == 0 {
                return None;
            }
            campaigns.push(Campaign { term, candidate, voters: Some(voters), ..Campaign::default() });
        }
        Some(campaigns)
    }

    /// Guesses the rank of a voter's log in its final term. Without a leader in that term, the voter has its
    /// final log already. Otherwise the guess is the lowest possible rank.
    fn likely_rank(&self, state: &State, voter: usize, has_leader: bool) -> Rank {
        let possible = state.possible[voter];
        let final_log = self.final_logs[voter];
        let is_settled = !has_leader && has(possible, final_log);
        let log = if is_settled { final_log } else { possible.trailing_zeros() as LogId };
        self.logs[log].rank
    }

    /// Returns the drawn vote of a server in this term.
    fn drawn_vote(&self, term: u64, server: usize) -> Option<usize> {
        if self.goal != Goal::State || self.final_terms[server] != term {
            return None;
        }
        let drawn = self.drawing.servers.get(server)?;
        if drawn.leader { Some(server) } else { drawn.vote.map(|vote| vote.index()) }
    }

    /// Returns the servers whose drawn vote in this term is for the candidate.
    fn drawn_voters(&self, term: u64, candidate: usize) -> Servers {
        self.servers_where(|server| self.drawn_vote(term, server) == Some(candidate))
    }

    fn may_vote(&self, term: u64, voter: usize, candidate: usize) -> bool {
        self.final_terms[voter] >= term
            && self.drawn_vote(term, voter).is_none_or(|vote| vote == candidate)
            // A server with supporters is a candidate, so it has voted for itself.
            && (voter == candidate || self.drawn_voters(term, voter) == 0)
    }

    /// Returns true if `chosen` has a server that is not drawn, but not an earlier one with the same possible
    /// logs. Such servers are interchangeable, so only the choice of the earlier one is tried.
    fn skips_equivalent_server(&self, state: &State, chosen: Servers) -> bool {
        members(chosen).any(|server| {
            let mut earlier = self.final_logs.len()..server;
            earlier.any(|equivalent| {
                !has(chosen, equivalent) && state.possible[equivalent] == state.possible[server]
            })
        })
    }

    /// Returns the smallest majorities of `eligible` that include `required`.
    fn majorities(&self, required: Servers, eligible: Servers) -> impl Iterator<Item = Servers> + use<> {
        let size = required.count_ones().max(self.drawing.majority() as u32);
        (required..=eligible).filter(move |&set| {
            is_subset(set, eligible) && is_subset(required, set) && set.count_ones() == size
        })
    }

    /// Returns the logs that a follower with one of the logs `before` can have after hearing a leader. A
    /// prefix of the follower's own log changes nothing (§5.3).
    fn after_replication(&self, before: Logs, leader_log: LogId) -> Logs {
        let held_by_all = members(before).fold(Logs::MAX, |common, log| common & self.logs[log].prefixes);
        before | (self.logs[leader_log].prefixes & !held_by_all)
    }

    /// Picks the one of the logs `before` that a leader has replaced by `after`. It prefers a prefix of
    /// `after`, and then a later log.
    fn before_replication(&self, before: Logs, after: LogId) -> LogId {
        let replaceable = members(before).filter(|&old| !has(self.logs[old].prefixes, after));
        replaceable.max_by_key(|&old| (has(self.logs[after].prefixes, old), old)).unwrap_or(EMPTY_LOG)
    }

    /// Returns those of the logs whose rank passes the test.
    fn with_rank(&self, logs: Logs, test: impl Fn(Rank) -> bool) -> Logs {
        set_of(members(logs).filter(|&log| test(self.logs[log].rank)))
    }

    fn length(&self, log: LogId) -> usize {
        self.logs[log].rank.1
    }

    fn servers(&self) -> std::ops::Range<usize> {
        0..self.final_terms.len()
    }

    fn servers_where(&self, test: impl Fn(usize) -> bool) -> Servers {
        set_of(self.servers().filter(|&server| test(server)))
    }
}
