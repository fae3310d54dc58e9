//! Waiting for Raft's leader, and for the replies of the key/value service.

use super::waits::Waits;
use super::{DEFAULT_TIMEOUT, Error, Simulation};
use crate::cluster::quorum::Quorum;
use crate::cluster::{Act, Monitor, roster};
use crate::node::NodeId;
use crate::protocols::kv::{Op, Reply, ServerView};
use crate::sim::timeline::Timeline;
use crate::sim::{LinkState, Status};
use alloc::string::String;

/// Raft and the key/value service.
impl Simulation {
    /// Runs until a leader is connected to a majority, and returns its name. A leader that is cut off or
    /// paused does not count.
    pub fn until_leader(&mut self) -> Result<String, Error> {
        let leader = self.wait_for_leader(self.deadline(DEFAULT_TIMEOUT))?;
        Ok(self.timeline.system().roster().name(leader))
    }

    /// Has a client such as `C1` do an operation after its earlier ones, and runs until the reply. After a
    /// timeout, the client keeps retrying.
    pub fn call(&mut self, client: &str, op: Op) -> Result<Reply, Error> {
        let client = self.node(client)?;
        let deadline = self.deadline(DEFAULT_TIMEOUT);

        let asked_in = self.now().step + 1;
        self.act(Act::ask(client, op))?;
        self.wait_for_reply(client, asked_in, deadline)
    }

    /// Returns the state of a server, with its role, its log and its store; none if the node is down or is
    /// not a server.
    pub fn server(&self, node: NodeId) -> Option<&ServerView> {
        roster::server(self.timeline.world(), node)
    }
}

pub(super) fn connected_leader(run: &Timeline<Monitor>) -> Option<NodeId> {
    let mut leaders = roster::leaders(run.world()).map(|(_, leader)| leader);
    leaders.find(|&leader| has_majority(run, leader))
}

/// Returns true if the leader is up, and a majority is in its term and connected to it.
fn has_majority(run: &Timeline<Monitor>, leader: NodeId) -> bool {
    let world = run.world();
    let term = |node| roster::server(world, node).map(|view| view.raft.current_term);
    let is_open = |from, to| from == to || world.link_state(from, to) == LinkState::Open;
    let follows = |&voter: &NodeId| {
        let is_connected = is_open(leader, voter) && is_open(voter, leader);
        world.status(voter) == Status::Up && term(voter) == term(leader) && is_connected
    };

    let quorum = Quorum::of(world, run.system().roster());
    let members = quorum.members();
    follows(&leader) && members.is_majority(&mut members.all().into_iter().filter(follows))
}
