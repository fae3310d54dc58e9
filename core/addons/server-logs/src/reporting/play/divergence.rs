//! A line at which the servers did what our Raft would not.

use super::election::{Elections, Server, leader_in, vote_in};
use crate::model::fact::{Fact, Kind, Part};

pub(super) struct Divergence {
    /// The index of the line's fact.
    pub(super) fact: usize,
    /// The server that does it.
    pub(super) server: Server,
    /// The term in which it does so. For a term that falls, this is the higher one.
    pub(super) term: u64,
    pub(super) what: DivergenceKind,
    /// The votes of earlier terms that the server has counted in `term`, each as its term and its voter.
    pub(super) late_votes: Vec<(u64, Server)>,
}

#[derive(Clone, Copy)]
pub(super) enum DivergenceKind {
    /// The server is in the earlier term `to`.
    TermFalls { to: u64 },
    /// The server votes for `second`, and has voted for `first`. A server that leads has voted for itself.
    SecondVote { first: Server, second: Server },
    /// The server leads the term that `first` has won.
    SecondLeader { first: Server },
    /// The server leads, though too many servers have voted for others.
    NoMajority,
}

impl Divergence {
    /// Returns what the fact at `index` contradicts among the facts before it; none if that is not about
    /// terms, votes or leaders.
    pub(super) fn at(facts: &[Fact], index: usize) -> Option<Divergence> {
        let (before, fact) = (&facts[..index], &facts[index]);
        let (server, term, what) = term_regression(before, fact)
            .or_else(|| second_vote(before, fact))
            .or_else(|| second_leader(before, fact))?;
        Some(Divergence { fact: index, server, term, what, late_votes: late_votes(before, server, term) })
    }

    /// Returns the candidate whose request our servers will refuse.
    pub(super) fn refused_candidate(&self) -> Option<Server> {
        match self.what {
            DivergenceKind::SecondVote { second, .. } => Some(second),
            DivergenceKind::SecondLeader { .. } | DivergenceKind::NoMajority => Some(self.server),
            DivergenceKind::TermFalls { .. } => None,
        }
    }

    /// Says what the servers did, and what our Raft does instead.
    pub(super) fn why(&self, name: impl Fn(Server) -> String) -> String {
        let (server, term) = (name(self.server), self.term);
        let mut why = match self.what {
            DivergenceKind::TermFalls { to } => format!(
                "{server} is in term {to}, and was in term {term} before. Our Raft saves each term before it acts in it, and never goes back."
            ),
            DivergenceKind::SecondVote { first, second } if second == self.server => format!(
                "{server} has voted for {} in term {term}, and claims that term for itself. \
                 In our Raft a server that has voted for another cannot win the term.",
                name(first)
            ),
            DivergenceKind::SecondVote { first, second } => format!(
                "{server} votes for {} in term {term}, and has voted for {} in that term. Our Raft gives one vote in a term, and remembers it after a restart.",
                name(second),
                if first == self.server { "itself".into() } else { name(first) }
            ),
            DivergenceKind::SecondLeader { first } => format!(
                "{server} leads term {term}, which {} has won. In our Raft a leader needs a majority, and the votes of a term make only one.",
                name(first)
            ),
            DivergenceKind::NoMajority => format!(
                "{server} leads term {term}, though so many of the servers in these logs chose another candidate that no majority is left for it."
            ),
        };
        if let Some((earlier, _)) = self.late_votes.last() {
            why += &format!(
                " It counted a vote of term {earlier} when it was in term {term}. Our Raft ignores a vote of an earlier term."
            );
        }
        why
    }
}

/// Finds a leader before the fact `end` that counted late votes, and cannot have had a majority without them.
/// If it can have had one that the logs do not show, lines may be missing, and there is only a remark.
pub(super) fn by_late_votes(
    part: &Part,
    end: usize,
    size: usize,
    remarks: &mut Vec<String>,
) -> Option<Divergence> {
    let elections = Elections::of(&part.facts);
    let mut doubt = None;
    // For each server, its highest term and whether it has counted a late vote in that term.
    let mut states = vec![(0, false); size];
    for (index, fact) in part.facts[..end].iter().enumerate() {
        let (server, Some(term), false) = (fact.server as Server, fact.term, fact.inferred) else { continue };
        let (highest, has_late_vote) = &mut states[server];
        *has_late_vote = term <= *highest && (*has_late_vote || fact.kind == Kind::Counts && term < *highest);
        *highest = term.max(*highest);
        let Some(election) =
            elections.get(term).filter(|_| fact.kind == Kind::Leads && term == *highest && *has_late_vote)
        else {
            continue;
        };
        if !election.can_win(server, size) {
            let late_votes = late_votes(&part.facts[..index], server, term);
            return Some(Divergence {
                fact: index,
                server,
                term,
                what: DivergenceKind::NoMajority,
                late_votes,
            });
        }
        if !election.has_majority(server, size) {
            doubt.get_or_insert((server, term));
        }
    }
    remarks.extend(doubt.map(|(server, term)| {
        let server = &part.servers[server];
        format!("{server} got a vote of an earlier term before it won term {term}, and the logs show no majority without it. Check that it ignores such votes.")
    }));
    None
}

/// The server, the term and the kind of a divergence.
type Found = Option<(Server, u64, DivergenceKind)>;

fn term_regression(before: &[Fact], fact: &Fact) -> Found {
    let to = own_term(fact)?;
    let highest = before.iter().filter(|earlier| earlier.server == fact.server).filter_map(own_term).max()?;
    (to < highest).then_some((fact.server as Server, highest, DivergenceKind::TermFalls { to }))
}

fn second_vote(before: &[Fact], fact: &Fact) -> Found {
    let (term, (voter, second)) =
        (fact.term?, vote_in(fact).or_else(|| leader_in(fact).map(|leader| (leader, leader)))?);
    let (_, first) = of_term(before, term)
        .filter_map(vote_in)
        .find(|&(earlier, first)| earlier == voter && first != second)?;
    Some((voter, term, DivergenceKind::SecondVote { first, second }))
}

fn second_leader(before: &[Fact], fact: &Fact) -> Found {
    let (term, second) = (fact.term?, leader_in(fact)?);
    let first = of_term(before, term).filter_map(leader_in).find(|&first| first != second)?;
    Some((second, term, DivergenceKind::SecondLeader { first }))
}

/// Returns the votes of earlier terms that `server` counted after it had come to `term`.
fn late_votes(before: &[Fact], server: Server, term: u64) -> Vec<(u64, Server)> {
    let own = before.iter().filter(|fact| fact.server as Server == server && !fact.inferred);
    let counted = own.skip_while(|fact| fact.term != Some(term)).filter(|fact| fact.kind == Kind::Counts);
    counted
        .filter_map(|fact| Some((fact.term.filter(|&earlier| earlier < term)?, fact.other? as Server)))
        .collect()
}

/// Returns the term in which a line says that its server is.
fn own_term(fact: &Fact) -> Option<u64> {
    fact.term.filter(|_| fact.is_current)
}

fn of_term(facts: &[Fact], term: u64) -> impl Iterator<Item = &Fact> {
    facts.iter().filter(move |fact| fact.term == Some(term) && !fact.inferred)
}
