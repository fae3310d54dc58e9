//! The elections that a move has decided: who has won, and who can no longer win.

use super::results::{Fact, leads};
use crate::base::sort;
use crate::cluster::nodes::{self, AnyNode, AnyNodeConfig};
use crate::cluster::quorum::durable;
use crate::cluster::roster::server;
use crate::describe::majority::Tally;
use crate::describe::state::ClusterState;
use crate::node::NodeId;
use crate::protocols::kv::{self, Command};
use crate::protocols::raft::{Message, Note, Role, Rule, Term, View, Vote};
use crate::sim::{Envelope, Status, Step};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// One candidate's attempt to lead one term.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) struct Election {
    pub(super) term: Term,
    pub(super) candidate: NodeId,
}

/// A step in which a server has refused its vote.
pub(super) struct Refusal {
    pub(super) election: Election,
    voter: NodeId,
    reason: Note,
    step: u64,
}

/// Returns the elections that were won, and then those that were lost. The winner of a term is also the result
/// of every other election up to that term.
pub(super) fn results(now: &ClusterState<'_>, steps: &[Step<AnyNode>]) -> Vec<Fact> {
    let wins: Vec<(Election, u64)> = steps.iter().filter_map(win).collect();
    let last_term_won = wins.iter().map(|(election, _)| election.term).max();
    let mut results: Vec<Fact> =
        wins.iter().map(|&(election, step)| describe_win(now, election, step)).collect();

    let refusals: Vec<Refusal> = steps.iter().filter_map(refusal).collect();
    let split = split_vote(now, steps, &refusals);
    let split_term = split.as_ref().map(|&(term, _)| term);
    results.extend(split.map(|(_, fact)| fact));

    let mut refused: Vec<Election> = refusals.iter().map(|refusal| refusal.election).collect();
    refused.retain(|election| Some(election.term) > last_term_won && Some(election.term) != split_term);
    sort::ascending(&mut refused);
    refused.dedup();
    results.extend(refused.into_iter().filter_map(|election| describe_loss(now, steps, election, &refusals)));
    results
}

fn win(step: &Step<AnyNode>) -> Option<(Election, u64)> {
    let (candidate, before, after) = step.raft_change()?;
    let election = Election { term: after.current_term, candidate };
    (!leads(before) && leads(after)).then_some((election, step.number))
}

fn describe_win(now: &ClusterState<'_>, Election { term, candidate }: Election, step: u64) -> Fact {
    let name = now.name(candidate);
    let still_leads =
        server(now.world, candidate).is_some_and(|view| leads(&view.raft) && view.raft.current_term == term);
    let text = if still_leads {
        format!("{name} leads term {term}.")
    } else {
        format!("{name} won term {term}, but has stepped down.")
    };
    Fact { text, step }
}

pub(super) fn refusal(step: &Step<AnyNode>) -> Option<Refusal> {
    const REASONS: [Note; 5] = [
        Note::VoteRefusedLogBehind,
        Note::VoteRefusedAlreadyVoted,
        Note::VoteRefusedStaleTerm,
        Note::VoteRefusedLeaderHeard,
        Note::VoteRefusedLogEqual,
    ];
    let election = asks_for_vote(step)?;
    let is_given = |&reason: &Note| step.notes().any(|given| *given == kv::Note::Raft(reason).into());
    let reason = REASONS.into_iter().find(is_given)?;
    Some(Refusal { election, voter: step.node()?, reason, step: step.number })
}

/// Returns the election whose RequestVote has arrived in this step.
fn asks_for_vote(step: &Step<AnyNode>) -> Option<Election> {
    let (candidate, &Message::RequestVote { term, .. }) = step.raft_arrival()? else { return None };
    Some(Election { term, candidate })
}

/// Tells a split vote, if the move has delivered one of its requests. A refusal explains it, if there is one.
fn split_vote(now: &ClusterState<'_>, steps: &[Step<AnyNode>], refusals: &[Refusal]) -> Option<(Term, Fact)> {
    let (term, text) = split_vote_in_words(now)?;
    let is_request =
        |step: &&Step<AnyNode>| asks_for_vote(step).is_some_and(|election| election.term == term);
    let last_request = steps.iter().rfind(is_request)?.number;
    let refusal = refusals.iter().find(|refusal| refusal.election.term == term);
    Some((term, Fact { text, step: refusal.map_or(last_request, |refusal| refusal.step) }))
}

pub(super) fn split_vote_in_words(now: &ClusterState<'_>) -> Option<(Term, String)> {
    let (term, votes) = now.split_vote()?;
    Some((term, format!("Split vote in term {term}: {votes}. No candidate has a majority.")))
}

/// Tells an election with its count and its refusals; none if the candidate can still win, or had left the
/// election before this move. One of the refusals explains it.
fn describe_loss(
    now: &ClusterState<'_>,
    steps: &[Step<AnyNode>],
    election: Election,
    refusals: &[Refusal],
) -> Option<Fact> {
    let present = election.present_view(now);
    let view = present.or_else(|| election.last_view(steps))?;
    let members = now.roster.members_in(Some(&view.log));
    let is_majority = |servers: &[NodeId]| Tally::of(&members, servers).is_majority();

    // A server that has stepped down counts no further vote.
    let mut supporters = counted(view, Vote::Granted);
    if present.is_some() {
        supporters.extend(election.waiting_answers(now, true));
    }
    let refusals: Vec<&Refusal> = refusals
        .iter()
        .filter(|refusal| refusal.election == election && !supporters.contains(&refusal.voter))
        .collect();
    // A server that still hears its leader makes no check, so another refusal explains more.
    let first = refusals.iter().min_by_key(|refusal| refusal.reason == Note::VoteRefusedLeaderHeard)?;
    let mut refusers = counted(view, Vote::Refused);
    refusers.extend(election.waiting_answers(now, false));
    refusers.extend(refusals.iter().map(|refusal| refusal.voter));
    refusers.retain(|voter| !supporters.contains(voter));
    sort::ascending(&mut refusers);
    refusers.dedup();

    let mut others = members.all();
    others.retain(|voter| !supporters.contains(voter) && !refusers.contains(voter));
    let mut possible = supporters.clone();
    possible.extend(others.iter().filter(|&&voter| election.may_get_vote(now, view, voter)));
    if present.is_some() && (is_majority(&possible) || !election.has_certain_count(now)) {
        return None;
    }

    let (name, term) = (now.name(election.candidate), election.term);
    if let Some(winner) = election.followed_winner(now) {
        let text = format!("{name} has lost term {term} to {}, and follows it.", now.name(winner));
        return Some(Fact { text, step: first.step });
    }

    let votes = Tally::of(&members, &supporters).as_votes();
    let verb = if refusers.len() == 1 { "refuses" } else { "refuse" };
    let has_this_reason = |&voter: &NodeId| {
        refusals.iter().any(|refusal| refusal.voter == voter && refusal.reason == first.reason)
    };
    let reason =
        if refusers.iter().all(has_this_reason) { because(now, first, &refusers) } else { String::new() };
    let mut text =
        format!("{name} has {votes} and cannot win term {term}: {} {verb}{reason}.", now.names(&refusers));

    // The refusals alone would leave a majority, so the reader must learn what else is missing.
    if is_majority(&[supporters, others.clone()].concat()) {
        others.retain(|voter| !possible.contains(voter));
        text += &match present {
            Some(_) => election.describe_missing_votes(now, others),
            None => format!(" {name} has stepped down."),
        };
    }
    Some(Fact { text, step: first.step })
}

/// `refusers` have all given the reason of `refusal`.
fn because(now: &ClusterState<'_>, refusal: &Refusal, refusers: &[NodeId]) -> String {
    let candidate = now.name(refusal.election.candidate);
    match refusal.reason {
        Note::VoteRefusedLogBehind => format!(", because {candidate}'s log is behind"),
        Note::VoteRefusedAlreadyVoted => {
            format!(", because {}", refusal.election.describe_other_votes(now, refusers))
        }
        Note::VoteRefusedStaleTerm => ", because a later term has begun".into(),
        Note::VoteRefusedLeaderHeard => ", because a leader was heard recently".into(),
        _ => String::new(),
    }
}

/// Returns the voters of which a candidate has recorded this answer.
fn counted(candidate: &View<Command>, answer: Vote) -> Vec<NodeId> {
    let Role::Candidate { votes } = &candidate.role else { return Vec::new() };
    votes.iter().filter(|&&(_, vote)| vote == answer).map(|&(voter, _)| voter).collect()
}

fn raft_message(flight: &Envelope<AnyNode>) -> Option<&Message<Command>> {
    if let nodes::Message::Kv(kv::Message::Raft(message)) = &flight.body { Some(message) } else { None }
}

impl Election {
    /// Returns the candidate's state; none unless it is still a candidate in this term.
    pub(super) fn present_view<'a>(self, now: &ClusterState<'a>) -> Option<&'a View<Command>> {
        Some(&server(now.world, self.candidate)?.raft).filter(|view| self.is_open_in(view))
    }

    /// Returns the candidate's state before the step in which it has left this election.
    fn last_view(self, steps: &[Step<AnyNode>]) -> Option<&View<Command>> {
        let mut changes = steps.iter().filter_map(|step| step.raft_change());
        let last = changes.rfind(|&(node, before, _)| node == self.candidate && self.is_open_in(before));
        last.map(|(_, before, _)| before)
    }

    /// Returns the leader of this term, if the candidate now follows it.
    fn followed_winner(self, now: &ClusterState<'_>) -> Option<NodeId> {
        let view = &server(now.world, self.candidate)?.raft;
        let follows = view.current_term == self.term && view.role == Role::Follower;
        view.leader.filter(|&leader| follows && leader != self.candidate)
    }

    /// Says where the votes of these servers have gone: `it has voted for S4`.
    fn describe_other_votes(self, now: &ClusterState<'_>, voters: &[NodeId]) -> String {
        // A server that has gone on to a later term no longer shows its vote.
        let vote_of = |&voter: &NodeId| {
            let view = &server(now.world, voter)?.raft;
            view.voted_for.filter(|&voted| view.current_term == self.term && voted != self.candidate)
        };
        let first_vote = voters.first().and_then(vote_of);
        let common_vote = first_vote.filter(|_| voters.iter().all(|voter| vote_of(voter) == first_vote));

        let subject = if voters.len() == 1 { "it has" } else { "they have" };
        match common_vote {
            Some(voted) if voters == [voted] => "it has voted for itself".into(),
            Some(voted) => format!("{subject} voted for {}", now.name(voted)),
            None => format!("{subject} already voted"),
        }
    }

    fn is_open_in(self, view: &View<Command>) -> bool {
        view.current_term == self.term && matches!(view.role, Role::Candidate { .. })
    }

    /// Returns false if votes may wait unseen at a paused candidate, or if it may count one of them twice.
    fn has_certain_count(self, now: &ClusterState<'_>) -> bool {
        now.world.status(self.candidate) == Status::Up && obeys(now, self.candidate, Rule::CountEachVoterOnce)
    }

    /// Returns the voters whose vote, or whose refusal, is on its way to the candidate.
    fn waiting_answers(self, now: &ClusterState<'_>, is_vote: bool) -> Vec<NodeId> {
        let is_answer = |flight: &&Envelope<AnyNode>| match raft_message(flight) {
            Some(&Message::VoteReply { term, granted }) => {
                flight.to == self.candidate && term == self.term && granted == is_vote
            }
            _ => false,
        };
        now.world.flights().filter(is_answer).map(|flight| flight.from).collect()
    }

    fn has_waiting_request(self, now: &ClusterState<'_>, voter: NodeId) -> bool {
        now.world.flights().any(|flight| match raft_message(flight) {
            Some(&Message::RequestVote { term, .. }) => {
                flight.from == self.candidate && flight.to == voter && term == self.term
            }
            _ => false,
        })
    }

    /// Returns true if a server that has not answered could still grant its vote. A candidate asks only once in a
    /// term, so a lost request and a lost vote are final.
    fn may_get_vote(self, now: &ClusterState<'_>, candidate: &View<Command>, voter: NodeId) -> bool {
        let holds_messages = now.world.status(voter) == Status::Paused
            || now.world.disk(voter).is_some_and(|disk| disk.stalled);
        if holds_messages {
            return true;
        }

        // A crash returns a server to what its disk has.
        let saved = durable(now.world, voter);
        let has_later_term = saved.current_term > self.term;
        let has_voted_for_other =
            saved.current_term == self.term && saved.voted_for.is_some_and(|voted| voted != self.candidate);
        let is_ahead = (saved.log.last_term(), saved.log.last_index())
            > (candidate.log.last_term(), candidate.log.last_index());
        let would_refuse = has_later_term && obeys(now, voter, Rule::StaleRequestsRefused)
            || has_voted_for_other && obeys(now, voter, Rule::OneVoteATerm)
            || is_ahead && obeys(now, voter, Rule::ElectionRestriction);
        self.has_waiting_request(now, voter) && !would_refuse
    }

    /// Says why these servers, which have not refused, give no vote either. Each sentence begins with a space.
    fn describe_missing_votes(self, now: &ClusterState<'_>, voters: Vec<NodeId>) -> String {
        let (asked, silent): (Vec<NodeId>, Vec<NodeId>) =
            voters.into_iter().partition(|&voter| self.has_waiting_request(now, voter));
        let mut text = String::new();
        if !asked.is_empty() {
            text += &format!(" {} would refuse too.", now.names(&asked));
        }
        if !silent.is_empty() {
            text += &format!(" No answer comes from {}.", now.names(&silent));
        }
        text
    }
}

fn obeys(now: &ClusterState<'_>, node: NodeId, rule: Rule) -> bool {
    matches!(now.world.config(node), Some(AnyNodeConfig::Server(config)) if config.raft.rules.obeys(rule))
}
