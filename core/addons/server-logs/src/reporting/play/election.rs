//! The elections that facts tell: for each term who stood, who voted for whom, and who won.

use crate::model::fact::{Fact, Kind, Message, Role};
use std::collections::btree_map::{BTreeMap, Entry};

/// An index into a part's servers.
pub(super) type Server = usize;

/// The elections of all terms.
#[derive(Default)]
pub(super) struct Elections(BTreeMap<u64, Election>);

/// What is known of the election in one term. It never contradicts itself: a server has one vote, and a
/// candidate's goes to itself.
pub(super) struct Election {
    pub(super) term: u64,
    /// The index of the first fact that tells of this election.
    pub(super) first: usize,
    /// The candidate of each voter.
    pub(super) votes: BTreeMap<Server, Server>,
    pub(super) leader: Option<Server>,
    /// The candidates for which no vote is told, not even their own. They may only have asked for pre-votes.
    unconfirmed: Vec<Server>,
}

impl Elections {
    /// Collects the elections. If facts contradict each other, the more certain one counts, and then the
    /// earlier one.
    pub(super) fn of(facts: &[Fact]) -> Elections {
        let mut elections = Elections::default();
        for inferred in [false, true] {
            for (index, fact) in facts.iter().enumerate().filter(|(_, fact)| fact.inferred == inferred) {
                elections.add_votes_and_leader(index, fact);
            }
        }
        // Candidates come last, because some servers also call it standing when they only ask for pre-votes.
        for (index, fact) in facts.iter().enumerate() {
            if let Some((term, candidate)) = candidate_in(fact) {
                let election = elections.in_term(term, index);
                if let Entry::Vacant(vote) = election.votes.entry(candidate) {
                    vote.insert(candidate);
                    election.unconfirmed.push(candidate);
                }
            }
        }
        elections
    }

    pub(super) fn get(&self, term: u64) -> Option<&Election> {
        self.0.get(&term)
    }

    /// Returns the elections up to and including this term, in order.
    pub(super) fn up_to(self, term: u64) -> impl Iterator<Item = Election> {
        self.0.into_values().take_while(move |election| election.term <= term)
    }

    fn add_votes_and_leader(&mut self, index: usize, fact: &Fact) {
        let Some(term) = fact.term else { return };
        if let Some((voter, candidate)) = vote_in(fact) {
            self.in_term(term, index).add_vote(voter, candidate);
        }
        if let Some(leader) = leader_in(fact) {
            let election = self.in_term(term, index);
            if election.leader.is_none() && election.add_vote(leader, leader) {
                election.leader = Some(leader);
            }
        }
    }

    /// Returns the election of `term`, of which the fact at `index` tells.
    fn in_term(&mut self, term: u64, index: usize) -> &mut Election {
        let new =
            || Election { term, first: index, votes: BTreeMap::new(), leader: None, unconfirmed: Vec::new() };
        let election = self.0.entry(term).or_insert_with(new);
        election.first = election.first.min(index);
        election
    }
}

impl Election {
    /// Records a vote, and the candidate's vote for itself. Returns false and records nothing if one of the
    /// two has voted otherwise.
    pub(super) fn add_vote(&mut self, voter: Server, candidate: Server) -> bool {
        let fits = [voter, candidate]
            .iter()
            .all(|server| self.votes.get(server).is_none_or(|&given| given == candidate));
        if fits {
            self.votes.extend([(voter, candidate), (candidate, candidate)]);
        }
        fits
    }

    /// Takes back unconfirmed candidates until `leader` can win, and returns them. The `refused_candidate` stays.
    pub(super) fn withdraw_unconfirmed(
        &mut self,
        leader: Server,
        size: usize,
        refused_candidate: Option<Server>,
    ) -> Vec<Server> {
        let mut withdrawn = Vec::new();
        while !self.can_win(leader, size)
            && let Some(competitor) = self.unconfirmed.pop()
        {
            if Some(competitor) != refused_candidate {
                self.votes.remove(&competitor);
                withdrawn.push(competitor);
            }
        }
        withdrawn
    }

    pub(super) fn candidates(&self) -> Vec<Server> {
        self.votes.iter().filter(|(voter, candidate)| voter == candidate).map(|(&voter, _)| voter).collect()
    }

    /// Returns the other servers that voted for `candidate`.
    pub(super) fn voters(&self, candidate: Server) -> Vec<Server> {
        self.votes
            .iter()
            .filter(|&(&voter, &given)| given == candidate && voter != candidate)
            .map(|(&voter, _)| voter)
            .collect()
    }

    /// Returns true if the votes for `candidate` are a majority of `size` servers.
    pub(super) fn has_majority(&self, candidate: Server, size: usize) -> bool {
        self.voters(candidate).len() + 1 > size / 2
    }

    /// Returns true if `candidate` has a majority of `size` servers once all whose vote is not known vote for
    /// it.
    pub(super) fn can_win(&self, candidate: Server, size: usize) -> bool {
        size - self.votes.values().filter(|&&given| given != candidate).count() > size / 2
    }
}

/// Returns the voter and the candidate of the vote that a fact tells for its term.
pub(super) fn vote_in(fact: &Fact) -> Option<(Server, Server)> {
    let (server, other) = (fact.server as Server, fact.other.map(|other| other as Server));
    match fact.kind {
        Kind::Votes => Some((server, other?)),
        Kind::Counts => Some((other?, server)),
        _ if leader_in(fact) == Some(server) => Some((server, server)),
        _ => Some((server, fact.voted.get()? as Server)),
    }
}

/// Returns the leader that a fact names for its term.
pub(super) fn leader_in(fact: &Fact) -> Option<Server> {
    match fact.kind {
        Kind::Follows if !fact.inferred => fact.other.map(|leader| leader as Server),
        // The term of a counted vote is not the server's own.
        Kind::Counts => None,
        Kind::Leads => Some(fact.server as Server),
        _ => (fact.role == Some(Role::Leader) && !fact.inferred).then_some(fact.server as Server),
    }
}

/// Returns the term and the candidate if a fact tells that a server stands.
fn candidate_in(fact: &Fact) -> Option<(u64, Server)> {
    let own_term = fact.term.filter(|_| !fact.inferred);
    match (fact.kind, fact.message) {
        (Kind::Stands, _) => Some((own_term?, fact.server as Server)),
        (Kind::Sends, Some(Message::Vote)) => {
            Some((fact.message_term.get().or(own_term)?, fact.server as Server))
        }
        (Kind::Receives, Some(Message::Vote)) => Some((fact.message_term.get()?, fact.other? as Server)),
        _ => None,
    }
}
