//! A depth-first search for the elections that lead to a state.
//!
//! A server ignores earlier terms, so any run can be reordered to go term by term: a majority elects a leader, it appends entries, and each
//! follower accepts some prefix of its log. The search chooses the leader and the voters, but not the prefixes. It keeps the set of logs that
//! each server could have, and picks one of each set afterwards, from the last term backwards.

use crate::Drawing;
use crate::drawing::rank;
use crate::story::Campaign;
use std::cmp::Reverse;
use std::collections::HashSet;

const MAX_STATES: usize = 30_000;

/// A set of positions in `Search::logs`.
type Logs = u128;

#[derive(Clone, Copy, PartialEq)]
pub(crate) enum Goal {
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
    GaveUp,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
struct Log {
    rank: (u64, usize),
    /// With the empty log and itself.
    prefixes: Logs,
}

/// The start of a term.
#[derive(Clone, PartialEq, Eq, Hash)]
struct State {
    term: u64,
    possible: Vec<Logs>,
    commit: usize,
    /// How many more leaders and entries may be used that the drawing does not show.
    hidden: usize,
}

/// A leader's log at its election and at the end of its term.
#[derive(Clone, Copy)]
struct Span {
    base: usize,
    tip: usize,
}

/// The logs at the start of some term, and the campaigns from there on, latest first.
type Found = (Vec<usize>, Vec<Campaign>);

pub(crate) struct Search<'a> {
    drawing: &'a Drawing,
    goal: Goal,
    /// The empty log, each prefix of a drawn log, and then the logs that end in hidden entries.
    logs: Vec<Log>,
    drawn: usize,
    /// Each server's log and highest term at the end.
    ends: Vec<usize>,
    terms: Vec<u64>,
    /// By term, if the drawing shows its entries or its leader.
    spans: Vec<Option<Span>>,
    seen: HashSet<(State, Vec<Log>)>,
    states_left: usize,
    furthest: u64,
}

fn members(mut set: u128) -> impl Iterator<Item = usize> {
    std::iter::from_fn(move || {
        let member = set.trailing_zeros() as usize;
        set &= set.checked_sub(1)?;
        Some(member)
    })
}

fn set_of(members: impl IntoIterator<Item = usize>) -> u128 {
    members.into_iter().fold(0, |set, member| set | 1 << member)
}

fn has(set: u128, member: usize) -> bool {
    set >> member & 1 == 1
}

impl<'a> Search<'a> {
    /// Servers without a given term may reach the term `last`.
    pub(crate) fn new(drawing: &'a Drawing, goal: Goal, last: u64) -> Search<'a> {
        let entries = [vec![&[][..]], drawing.entries()].concat();
        let find = |log: &[u64]| entries.partition_point(|entry| rank(entry) < rank(log));
        let log = |entry: &&[u64]| Log {
            rank: rank(entry),
            prefixes: set_of((0..=entry.len()).map(|n| find(&entry[..n]))),
        };
        let ends: Vec<_> = drawing.servers.iter().map(|server| find(&server.log)).collect();
        let (mut terms, latest) = (drawing.terms(), drawing.latest_term());
        for s in drawing.those(|s| drawing.servers[s].term.is_none() && terms[s] == latest) {
            terms[s] = last;
        }
        let mut spans = vec![None; last as usize + 1];
        for (tip, entry) in entries.iter().enumerate().skip(1) {
            let base = find(&entry[..entry.len() - 1]);
            spans[rank(entry).0 as usize].get_or_insert(Span { base, tip }).tip = tip;
        }
        for s in drawing.those(|s| drawing.servers[s].leader && goal == Goal::State) {
            spans[terms[s] as usize].get_or_insert(Span { base: ends[s], tip: ends[s] });
        }
        let (logs, drawn) = (entries.iter().map(log).collect(), entries.len());
        Search {
            drawing,
            goal,
            logs,
            drawn,
            ends,
            terms,
            spans,
            seen: HashSet::new(),
            states_left: MAX_STATES,
            furthest: 0,
        }
    }

    pub(crate) fn run(mut self, hidden: usize) -> Outcome {
        match self.visit(State { term: 1, possible: vec![1; self.ends.len()], commit: 0, hidden }) {
            Some((_, campaigns)) => Outcome::Found(campaigns.into_iter().rev().collect()),
            None if self.states_left == 0 => Outcome::GaveUp,
            None => Outcome::Exhausted { term: self.furthest },
        }
    }

    fn visit(&mut self, state: State) -> Option<Found> {
        self.states_left = self.states_left.checked_sub(1)?;
        self.furthest = self.furthest.max(state.term);
        if self.goal == Goal::State && !(0..self.ends.len()).all(|s| self.can_end(&state, s)) {
            return None;
        }
        let Some(&drawn) = self.spans.get(state.term as usize) else {
            return Some((self.ends.clone(), Vec::new()));
        };
        if !self.seen.insert((state.clone(), self.logs[self.drawn..].into())) {
            return None;
        }
        if let Some(span) = drawn {
            return self.append(state, span);
        }
        self.elect_nobody(state.clone()).or_else(|| {
            let hidden = state.hidden.checked_sub(1)?;
            let mut bases: Vec<_> = members(state.possible.iter().fold(0, |all, set| all | set)).collect();
            bases.sort_by_key(|base| Reverse((self.ends.contains(base), *base)));
            bases
                .into_iter()
                .find_map(|base| self.append(State { hidden, ..state.clone() }, Span { base, tip: base }))
        })
    }

    /// Returns false if a server cannot get its drawn log and commit index any more, even if it never has to vote.
    fn can_end(&self, state: &State, s: usize) -> bool {
        let is_over = state.term > self.terms[s];
        if is_over && self.drawing.servers[s].commit > state.commit as u64 {
            return false;
        }
        let later = (state.term..=self.terms[s]).filter_map(|term| self.spans[term as usize]);
        state.hidden > 0 && !is_over
            || has(later.fold(state.possible[s], |set, span| self.after(set, span.tip)), self.ends[s])
    }

    /// Returns the logs that a follower can have after hearing a leader. A prefix of its own log changes nothing (§5.3).
    fn after(&self, before: Logs, tip: usize) -> Logs {
        before
            | self.logs[tip].prefixes
                & !members(before).fold(Logs::MAX, |common, log| common & self.logs[log].prefixes)
    }

    fn filter(&self, set: Logs, test: impl Fn((u64, usize)) -> bool) -> Logs {
        set_of(members(set).filter(|&log| test(self.logs[log].rank)))
    }

    /// Tries a term with no hidden entry, then with one, and so on. Two of them differ only if a later hidden leader forks between them.
    fn append(&mut self, state: State, mut span: Span) -> Option<Found> {
        let forks = self.spans[state.term as usize + 1..].iter().filter(|span| span.is_none()).count();
        let known = self.logs.len();
        let found = (0..=state.hidden.min(1 + forks)).find_map(|count| {
            if count > 0 {
                let (Log { rank, prefixes }, tip) = (self.logs[span.tip], self.logs.len());
                if tip == Logs::BITS as usize || self.states_left == 0 {
                    self.states_left = 0;
                    return None;
                }
                self.logs.push(Log { rank: (state.term, rank.1 + 1), prefixes: prefixes | 1 << tip });
                span.tip = tip;
            }
            let mut leaders =
                self.drawing.those(|s| has(state.possible[s], span.base) && self.may_vote(state.term, s, s));
            // A leader usually keeps its entries.
            leaders
                .sort_by_key(|&s| Reverse((has(self.logs[self.ends[s]].prefixes, span.tip), self.ends[s])));
            leaders.into_iter().find_map(|leader| {
                self.elect(State { hidden: state.hidden - count, ..state.clone() }, span, leader)
            })
        });
        self.logs.truncate(known);
        found
    }

    /// Returns the drawn vote of a server in this term.
    fn vote(&self, term: u64, s: usize) -> Option<usize> {
        let server = &self.drawing.servers[s];
        let vote = if server.leader { Some(s) } else { server.vote.map(|vote| vote.index()) };
        vote.filter(|_| self.terms[s] == term && self.goal == Goal::State)
    }

    fn supporters(&self, term: u64, candidate: usize) -> u128 {
        set_of((0..self.ends.len()).filter(|&s| self.vote(term, s) == Some(candidate)))
    }

    fn may_vote(&self, term: u64, s: usize, candidate: usize) -> bool {
        self.terms[s] >= term
            && self.vote(term, s).is_none_or(|vote| vote == candidate)
            && (s == candidate || self.supporters(term, s) == 0)
    }

    /// Returns the campaigns of the other servers that have drawn votes in this term, and keeps only logs that allow those votes.
    fn rivals(&self, state: &mut State, leader: Option<usize>) -> Option<Vec<Campaign>> {
        let term = state.term;
        let campaign = |candidate: usize| {
            let voters: Vec<_> = members(self.supporters(term, candidate) & !(1 << candidate)).collect();
            let likely = |&s: &usize| {
                let settled =
                    Some(self.ends[s]).filter(|&end| leader.is_none() && has(state.possible[s], end));
                self.logs[settled.unwrap_or(state.possible[s].trailing_zeros() as usize)].rank
            };
            let bound = voters.iter().map(likely).max().unwrap_or_default();
            voters
                .iter()
                .for_each(|&s| state.possible[s] = self.filter(state.possible[s], |rank| rank <= bound));
            state.possible[candidate] = self.filter(state.possible[candidate], |rank| rank >= bound);
            let must_win = self.drawing.servers[candidate].leader && self.terms[candidate] == term;
            (state.possible[candidate] != 0 && !must_win).then(|| Campaign {
                term,
                candidate,
                voters: Some(voters),
                ..Campaign::default()
            })
        };
        self.drawing
            .those(|s| Some(s) != leader && self.supporters(term, s) != 0)
            .into_iter()
            .map(campaign)
            .collect()
    }

    fn elect_nobody(&mut self, mut state: State) -> Option<Found> {
        let rivals = self.rivals(&mut state, None)?;
        let (logs, campaigns) = self.visit(State { term: state.term + 1, ..state })?;
        Some((logs, [campaigns, rivals].concat()))
    }

    /// Returns the smallest majorities of `eligible` that include `required`.
    fn majorities(&self, required: u128, eligible: u128) -> impl Iterator<Item = u128> + use<> {
        let size = required.count_ones().max(self.drawing.majority() as u32);
        (required..=eligible)
            .filter(move |set| set & !eligible == 0 && required & !set == 0 && set.count_ones() == size)
    }

    fn elect(&mut self, mut state: State, Span { base, tip }: Span, leader: usize) -> Option<Found> {
        let (term, all) = (state.term, 0..self.ends.len());
        let rivals = self.rivals(&mut state, Some(leader))?;
        let behind: Vec<_> =
            state.possible.iter().map(|&set| self.filter(set, |rank| rank <= self.logs[base].rank)).collect();
        let eligible = set_of(all.clone().filter(|&s| behind[s] != 0 && self.may_vote(term, s, leader)));
        self.majorities(self.supporters(term, leader) | 1 << leader, eligible).find_map(|voters| {
            let before = |s: usize| if has(voters, s) { behind[s] } else { state.possible[s] };
            let after = |s: usize| if self.terms[s] < term { before(s) } else { self.after(before(s), tip) };
            let possible = all.clone().map(|s| if s == leader { 1 << tip } else { after(s) }).collect();
            let (mut logs, mut campaigns) =
                self.commit(State { term: term + 1, possible, ..state }, tip, leader)?;
            let mut copies = Vec::new();
            for (s, log) in
                logs.iter_mut().enumerate().filter(|(s, log)| *s != leader && !has(before(*s), **log))
            {
                let Log { rank, prefixes } = self.logs[*log];
                copies.push((s, rank.1));
                let replaced = members(before(s)).filter(|&old| !has(self.logs[old].prefixes, *log));
                *log = replaced.max_by_key(|&old| (has(prefixes, old), old)).unwrap_or(0);
            }
            logs[leader] = base;
            let (voters, appends) = (
                Some(members(voters ^ 1 << leader).collect()),
                self.logs[tip].rank.1 - self.logs[base].rank.1,
            );
            campaigns.push(Campaign { term, candidate: leader, voters, appends, copies });
            Some((logs, [campaigns, rivals.clone()].concat()))
        })
    }

    /// Goes on to the next term, with or without first committing up to a drawn commit index. That takes an entry of the leader's term (§5.4.2).
    fn commit(&mut self, next: State, tip: usize, leader: usize) -> Option<Found> {
        let Log { prefixes, .. } = self.logs[tip];
        let mut indexes: Vec<_> = (self.drawing.servers.iter().zip(&self.ends))
            .filter(|(server, end)| {
                server.commit < u64::from((prefixes & self.logs[**end].prefixes).count_ones())
            })
            .map(|(server, _)| server.commit as usize)
            .filter(|&index| index > next.commit && self.goal == Goal::State)
            .collect();
        indexes.sort_unstable_by_key(|&index| Reverse(index));
        indexes.dedup();
        let found = indexes.into_iter().find_map(|commit| {
            let enough = self.filter(prefixes, |rank| rank >= (next.term - 1, commit));
            let eligible = set_of((0..self.ends.len()).filter(|&s| next.possible[s] & enough != 0));
            self.majorities(1 << leader, eligible).find_map(|holders| {
                let mut next = State { commit, ..next.clone() };
                members(holders).for_each(|s| next.possible[s] &= enough);
                self.visit(next)
            })
        });
        found.or_else(|| self.visit(next))
    }
}
