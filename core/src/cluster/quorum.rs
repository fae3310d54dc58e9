//! Who decides in a cluster at this moment: the members in force, and which servers reach enough of them.

use super::member::{Content, File, Member, MemberConfig};
use super::roster::{Roster, leader, server};
use crate::check::raft::Durable;
use crate::node::NodeId;
use crate::protocols::kv::Command;
use crate::protocols::raft::HardState;
use crate::protocols::raft::log::{Log, Term};
use crate::protocols::raft::members::Members;
use crate::sim::{Gate, Status, World};
use alloc::vec::Vec;

/// The members in force, and the cluster in which they are.
pub struct Quorum<'a> {
    world: &'a World<Member>,
    members: Members,
    roster: Roster,
}

impl<'a> Quorum<'a> {
    /// Looks at a cluster. The members are those of the leader's log. Without a leader they are those of the log that would win an election.
    pub fn of(world: &'a World<Member>, roster: Roster) -> Quorum<'a> {
        let led = leader(world).and_then(|node| Some(&server(world, node)?.raft.log));
        let saved = || roster.servers().map(|node| durable(world, node).log);
        let log = led.or_else(|| saved().max_by_key(|log| (log.last_term(), log.last_index())));
        let changed = log.and_then(|log| log.members());
        Quorum {
            world,
            roster,
            members: changed.map_or_else(|| roster.first_members(), |members| (**members).clone()),
        }
    }

    /// The members in force.
    pub fn members(&self) -> &Members {
        &self.members
    }

    /// The members with which this server can exchange messages, itself included. A leader commits by counting answers, so messages must
    /// pass in both directions, and the other server must be able to write.
    pub fn reached(&self, node: NodeId) -> Vec<NodeId> {
        self.members.all().into_iter().filter(|&other| self.answers(node, other)).collect()
    }

    /// Returns true if a server runs, and its disk does too.
    pub fn works(&self, node: NodeId) -> bool {
        let world = self.world;
        world.status(node) == Status::Up && world.disk(node).is_some_and(|disk| !disk.stalled)
    }

    /// Returns true if messages pass in this direction.
    fn is_open(&self, from: NodeId, to: NodeId) -> bool {
        from == to || self.world.gate(from, to) == Gate::Open
    }

    /// Returns true if one server can ask the other for something, and hear its answer.
    fn answers(&self, node: NodeId, other: NodeId) -> bool {
        self.works(node) && self.works(other) && self.is_open(node, other) && self.is_open(other, node)
    }

    /// Returns true if a server could have this member's vote: the member can answer it, and has no later entries.
    fn supports(&self, candidate: NodeId, voter: NodeId) -> bool {
        let end = |node| {
            server(self.world, node).map(|view| (view.raft.log.last_term(), view.raft.log.last_index()))
        };
        self.answers(candidate, voter) && end(voter) <= end(candidate)
    }

    /// Returns true if the heartbeats of a leader reach another running server and count there. A server whose disk is stopped sends
    /// them until it has something to save.
    pub fn hears(&self, node: NodeId, leader: NodeId) -> bool {
        let world = self.world;
        let term = |node| server(world, node).map(|view| view.raft.current_term);
        let is_silent = || world.disk(leader).is_none_or(|disk| disk.stalled && !disk.pending.is_empty());
        world.status(node) == Status::Up
            && world.status(leader) == Status::Up
            && self.is_open(leader, node)
            && term(node) <= term(leader)
            && !is_silent()
    }

    /// A server that can be elected as things are. It hears no leader, and it can have the votes of a majority of the members that its
    /// log names. Members that hear a leader do not count, if they refuse their votes for that.
    pub fn heir(&self) -> Option<NodeId> {
        let (world, leader) = (self.world, leader(self.world));
        let hears = |node| leader.is_some_and(|leader| leader != node && self.hears(node, leader));
        let is_loyal = |node| match world.config(node) {
            Some(MemberConfig::Server(config)) => {
                let changed = server(world, node).is_some_and(|view| view.raft.log.members().is_some());
                config.raft.pre_vote || config.raft.lease_drift.is_some() || changed
            }
            _ => true,
        };
        // A server that hears no leader stands, and who learns of its term follows the old leader no longer. Nor does the leader lead on.
        let mut rivals = self.members.all();
        rivals.retain(|&node| Some(node) != leader && self.works(node) && !hears(node) && !is_loyal(node));
        let frees = |rival: &NodeId, node| {
            self.is_open(*rival, node) || leader.is_some_and(|leader| self.is_open(*rival, leader))
        };
        let hears = |node| hears(node) && !rivals.iter().any(|rival| frees(rival, node));
        let can_win = |&node: &NodeId| {
            let changed = server(world, node).and_then(|view| view.raft.log.members());
            let members = changed.map_or_else(|| self.roster.first_members(), |members| (**members).clone());
            let votes = |&other: &NodeId| self.supports(node, other) && !(hears(other) && is_loyal(other));
            Some(node) != leader
                && !hears(node)
                && members.contain(node)
                && members.decide(&mut members.all().into_iter().filter(votes))
        };
        self.roster.servers().find(can_win)
    }

    /// Each member's vote in the latest term, as its disk has it, if that term has no leader and no candidate can win it any more.
    pub fn split_vote(&self) -> Option<(Term, Vec<(NodeId, NodeId)>)> {
        let all = self.members.all();
        let term = all.iter().map(|&node| durable(self.world, node).current_term).max()?;
        let vote = |&node: &NodeId| {
            let saved = durable(self.world, node);
            Some((node, saved.voted_for.filter(|_| saved.current_term == term)?))
        };
        let votes: Vec<(NodeId, NodeId)> = all.iter().filter_map(vote).collect();
        let can_win = |candidate| {
            let voted = |node| votes.iter().find(|&&(voter, _)| voter == node).map(|&(_, voted)| voted);
            let for_it = |&node: &NodeId| {
                voted(node).map_or_else(|| self.supports(candidate, node), |to| to == candidate)
            };
            self.members.decide(&mut all.iter().copied().filter(for_it))
        };
        (self.is_split(&votes) && !votes.iter().any(|&(_, candidate)| can_win(candidate)))
            .then_some((term, votes))
    }

    /// Returns true if this server reaches a majority.
    pub fn reaches(&self, node: NodeId) -> bool {
        self.members.decide(&mut self.reached(node).into_iter())
    }

    /// Returns true if enough members have voted for an election, and no candidate has enough of their votes. Each vote is a voter and its
    /// candidate.
    pub fn is_split(&self, votes: &[(NodeId, NodeId)]) -> bool {
        let of =
            |candidate| votes.iter().filter(move |(_, voted)| *voted == candidate).map(|&(voter, _)| voter);
        self.members.decide(&mut votes.iter().map(|&(voter, _)| voter))
            && !votes.iter().any(|&(_, candidate)| self.members.decide(&mut of(candidate)))
    }

    /// The server that matters for the question whether anything can be committed: the leader, or else one that reaches a majority, or
    /// else the one that reaches the most members.
    pub fn centre(&self) -> Option<NodeId> {
        let best = || {
            self.members.all().into_iter().max_by_key(|&node| (self.reaches(node), self.reached(node).len()))
        };
        leader(self.world).or_else(best)
    }
}

/// What a server has on its disk.
pub fn durable(world: &World<Member>, server: NodeId) -> Durable<'_, Command> {
    const NOTHING: &Log<Command> = &Log::new();
    let file =
        world.durable(server).and_then(|files| files.get(&File::Server(crate::protocols::raft::File::State)));
    match file {
        Some(Content::Server(state)) => saved(state),
        _ => Durable { current_term: Term(0), voted_for: None, log: NOTHING },
    }
}

/// The part of a server's saved state that is judged.
pub fn saved(state: &HardState<Command>) -> Durable<'_, Command> {
    Durable { current_term: state.current_term, voted_for: state.voted_for, log: &state.log }
}
