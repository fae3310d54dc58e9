//! Majorities at one moment: the current members of the Raft cluster, and which servers can reach a majority
//! of them.
//!
//! `Members::is_majority` returns true if the given servers are a majority: during a joint change, of both
//! the old and the new members.

use super::nodes::{AnyNode, AnyNodeConfig, Content, File};
use super::roster::{Roster, leader, server};
use crate::check::raft::Durable;
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::HardState;
use crate::protocols::raft::log::{Log, Term};
use crate::protocols::raft::members::Members;
use crate::sim::{LinkState, Status, World};
use alloc::vec::Vec;

/// The current members of a cluster, with queries about their connections and votes.
pub struct Quorum<'a> {
    world: &'a World<AnyNode>,
    members: Members,
    roster: Roster,
}

impl<'a> Quorum<'a> {
    /// Finds the current members: those in the leader's log or, without a leader, those in the most
    /// up-to-date log on any disk.
    pub fn of(world: &'a World<AnyNode>, roster: Roster) -> Quorum<'a> {
        let leader_log = leader(world).and_then(|node| Some(&server(world, node)?.raft.log));
        let saved_logs = || roster.servers().map(|node| durable(world, node).log);
        let log = leader_log.or_else(|| saved_logs().max_by_key(|log| (log.last_term(), log.last_index())));
        // A log names members only after they have changed. Until then the members are those that the run
        // began with.
        Quorum { world, roster, members: roster.members_in(log) }
    }

    /// Returns the current members.
    pub fn members(&self) -> &Members {
        &self.members
    }

    /// Returns the members with which this server can exchange messages, itself included. A leader commits by
    /// counting answers, so messages must pass in both directions, and the other server must be able to
    /// write.
    pub fn reached(&self, node: NodeId) -> Vec<NodeId> {
        self.members.all().into_iter().filter(|&other| self.can_exchange(node, other)).collect()
    }

    /// Returns true if a server is up and its disk is not stalled.
    pub fn works(&self, node: NodeId) -> bool {
        let world = self.world;
        world.status(node) == Status::Up && world.disk(node).is_some_and(|disk| !disk.stalled)
    }

    /// Returns true if a server works, or is a running leader that writes in parallel and so does not wait
    /// for its disk.
    fn can_send(&self, node: NodeId) -> bool {
        let world = self.world;
        self.works(node)
            || matches!(world.config(node), Some(AnyNodeConfig::Server(config)) if config.raft.parallel_write)
                && world.status(node) == Status::Up
                && leader(world) == Some(node)
    }

    fn is_open(&self, from: NodeId, to: NodeId) -> bool {
        from == to || self.world.link_state(from, to) == LinkState::Open
    }

    /// Returns true if `node` can send, `other` works, and messages pass between them in both directions.
    fn can_exchange(&self, node: NodeId, other: NodeId) -> bool {
        self.can_send(node) && self.works(other) && self.is_open(node, other) && self.is_open(other, node)
    }

    /// Returns true if the candidate could get this vote: the voter can answer it, and the voter's log is not
    /// more up to date.
    fn could_get_vote(&self, candidate: NodeId, voter: NodeId) -> bool {
        // The term and the index of a server's last entry. The greater pair belongs to the more up-to-date
        // log.
        let last_entry = |node| {
            server(self.world, node).map(|view| (view.raft.log.last_term(), view.raft.log.last_index()))
        };
        self.can_exchange(candidate, voter) && last_entry(voter) <= last_entry(candidate)
    }

    /// Returns true if `node` is up, and receives and accepts the heartbeats of `leader`. A leader with a
    /// stalled disk sends heartbeats until it has something to save.
    pub(crate) fn hears(&self, node: NodeId, leader: NodeId) -> bool {
        let world = self.world;
        let term = |node| server(world, node).map(|view| view.raft.current_term);
        // True if the leader sends nothing, because it waits for a write on a stalled disk.
        let is_silent = || world.disk(leader).is_none_or(|disk| disk.stalled && !disk.pending.is_empty());
        world.status(node) == Status::Up
            && world.status(leader) == Status::Up
            && self.is_open(leader, node)
            && term(node) <= term(leader)
            && (self.can_send(leader) || !is_silent())
    }

    /// Returns a server that could be elected without any repair: it hears no leader, and can get the votes
    /// of a majority of the members in its log. Members that refuse to vote while they hear a leader are not
    /// counted.
    pub(crate) fn successor(&self) -> Option<NodeId> {
        let (world, leader) = (self.world, leader(self.world));
        // True if this node gets the heartbeats of the current leader; false for the leader itself.
        let hears = |node| leader.is_some_and(|leader| leader != node && self.hears(node, leader));
        // A rival hears no leader, so it starts an election. Its higher term makes a follower leave the old
        // leader, and makes the old leader step down.
        let mut rivals = self.members.all();
        rivals.retain(|&node| {
            Some(node) != leader && self.works(node) && !hears(node) && !self.sticks_to_leader(node)
        });
        // True if this rival's higher term reaches `node` or the leader, so that `node` stops following that
        // leader.
        let disrupts = |rival: &NodeId, node| {
            self.is_open(*rival, node) || leader.is_some_and(|leader| self.is_open(*rival, leader))
        };
        // True if this node hears the leader, and no rival will end that.
        let keeps_leader = |node| hears(node) && !rivals.iter().any(|rival| disrupts(rival, node));
        // True if this member does not lead, hears no leader, and could get a majority of the votes.
        let can_win = |&node: &NodeId| {
            let members = self.roster.members_in(server(world, node).map(|view| &view.raft.log));
            let votes = |&other: &NodeId| {
                self.could_get_vote(node, other) && !(keeps_leader(other) && self.sticks_to_leader(other))
            };
            Some(node) != leader
                && !keeps_leader(node)
                && members.contains(node)
                && members.is_majority(&mut members.all().into_iter().filter(votes))
        };
        self.roster.servers().find(can_win)
    }

    /// Returns true if this server refuses votes while it hears a leader: with pre-votes, with leases, or
    /// after a change of members.
    fn sticks_to_leader(&self, node: NodeId) -> bool {
        // `lease_drift`, the allowed drift of clocks, is set only if leases are used.
        let Some(AnyNodeConfig::Server(config)) = self.world.config(node) else { return true };
        let has_changed_members =
            server(self.world, node).is_some_and(|view| view.raft.log.members().is_some());
        config.raft.pre_vote || config.raft.lease_drift.is_some() || has_changed_members
    }

    /// If the latest term has a split vote, returns that term and its saved votes, as pairs of voter and
    /// candidate. Returns none if no majority has voted yet, or a candidate has won or can still win.
    pub(crate) fn split_vote(&self) -> Option<(Term, Vec<(NodeId, NodeId)>)> {
        let all = self.members.all();
        let term = all.iter().map(|&node| durable(self.world, node).current_term).max()?;
        let votes = self.votes(term);
        // True if the votes that the candidate has, and those that it could still get, are a majority.
        let can_win = |candidate| {
            let voted = |node| votes.iter().find(|&&(voter, _)| voter == node).map(|&(_, voted)| voted);
            // True if this server has voted for the candidate, or has not voted and still could.
            let may_vote_for_it = |&node: &NodeId| {
                voted(node).map_or_else(|| self.could_get_vote(candidate, node), |to| to == candidate)
            };
            self.members.is_majority(&mut all.iter().copied().filter(may_vote_for_it))
        };
        (self.is_split(&votes) && !votes.iter().any(|&(_, candidate)| can_win(candidate)))
            .then_some((term, votes))
    }

    /// Returns each member that is in `term` and has a vote on its disk, with the candidate that it voted
    /// for.
    pub(super) fn votes(&self, term: Term) -> Vec<(NodeId, NodeId)> {
        let vote = |node| {
            let saved = durable(self.world, node);
            Some((node, saved.voted_for.filter(|_| saved.current_term == term)?))
        };
        self.members.all().into_iter().filter_map(vote).collect()
    }

    /// Returns true if this server can exchange messages with a majority of the members.
    pub fn reaches(&self, node: NodeId) -> bool {
        self.members.is_majority(&mut self.reached(node).into_iter())
    }

    /// Returns true if a majority has voted, but no candidate has a majority. Each vote is a pair of voter
    /// and candidate.
    pub(crate) fn is_split(&self, votes: &[(NodeId, NodeId)]) -> bool {
        let voters_for =
            |candidate| votes.iter().filter(move |(_, voted)| *voted == candidate).map(|&(voter, _)| voter);
        self.members.is_majority(&mut votes.iter().map(|&(voter, _)| voter))
            && !votes.iter().any(|&(_, candidate)| self.members.is_majority(&mut voters_for(candidate)))
    }
}

/// Returns the term, vote and log on a server's disk; the initial state if the disk is empty.
pub fn durable(world: &World<AnyNode>, server: NodeId) -> Durable<'_, Command> {
    const NOTHING: &Log<Command> = &Log::new();
    durable_state(world, server)
        .map_or(Durable { current_term: Term(0), voted_for: None, log: NOTHING }, saved)
}

/// Returns the state on a server's disk; none if it has saved nothing.
pub(crate) fn durable_state(world: &World<AnyNode>, server: NodeId) -> Option<&HardState<Command>> {
    match world.durable(server)?.get(&File::Server(crate::protocols::raft::File::State))? {
        Content::Server(state) => Some(state),
        _ => None,
    }
}

/// Returns the term, vote and log of a saved state, in the syntax that the checkers take.
pub fn saved(state: &HardState<Command>) -> Durable<'_, Command> {
    Durable { current_term: state.current_term, voted_for: state.voted_for, log: &state.log }
}
