//! Waiting for Raft's leader, and for the replies of the key/value service.

use super::{DEFAULT_TIMEOUT, Error, Simulation};
use crate::cluster::member::{Output, View};
use crate::cluster::quorum::Quorum;
use crate::cluster::{Act, roster};
use crate::node::NodeId;
use crate::protocols::kv::{Op, Reply, ServerView, clerk};
use crate::sim::{Gate, Status};
use alloc::format;
use alloc::string::String;

/// Raft and the key/value service.
impl Simulation {
    /// Runs until a leader is connected to a majority, and returns its name. A leader that is cut off or
    /// paused does not count.
    pub fn until_leader(&mut self) -> Result<String, Error> {
        let deadline = self.deadline(DEFAULT_TIMEOUT);
        let leader = self.wait(deadline, "a leader with a majority", Simulation::connected_leader)?;
        Ok(self.timeline.subject().roster().name(leader))
    }

    /// Has a client such as `C1` do an operation after its earlier ones, and runs until the reply. After a
    /// timeout, the client keeps retrying.
    pub fn call(&mut self, client: &str, op: Op) -> Result<Reply, Error> {
        let what = format!("the reply to {client}");
        let client = self.node(client)?;
        let deadline = self.deadline(DEFAULT_TIMEOUT);

        self.wait(deadline, &what, |run| (!run.is_busy_user(client)).then_some(()))?;
        self.act(Act::ask(client, op))?;
        // The operation is last in its client's queue, so it begins in the step that empties the queue. A
        // reply in that step belongs to the operation before it.
        let begun = self.wait(deadline, &what, |run| (!run.has_queue(client)).then_some(run.now().step))?;
        self.wait(deadline, &what, |run| run.reply_to(client).filter(|_| run.now().step > begun))
    }

    /// Returns the state of a server, with its role, its log and its store; none if the node is down or is
    /// not a server.
    pub fn server(&self, node: NodeId) -> Option<&ServerView> {
        roster::server(self.timeline.world(), node)
    }

    fn connected_leader(&self) -> Option<NodeId> {
        let mut leaders = roster::leaders(self.timeline.world()).map(|(_, leader)| leader);
        leaders.find(|&leader| self.has_majority(leader))
    }

    /// Returns true if the leader is up, and a majority is in its term and connected to it.
    fn has_majority(&self, leader: NodeId) -> bool {
        let world = self.timeline.world();
        let term = |node| self.server(node).map(|view| view.raft.current_term);
        let is_open = |from, to| from == to || world.gate(from, to) == Gate::Open;
        let follows = |&voter: &NodeId| {
            let is_connected = is_open(leader, voter) && is_open(voter, leader);
            world.status(voter) == Status::Up && term(voter) == term(leader) && is_connected
        };

        let quorum = Quorum::of(world, self.timeline.subject().roster());
        let members = quorum.members();
        follows(&leader) && members.is_majority(&mut members.all().into_iter().filter(follows))
    }

    /// Returns true for a running user of the sharded service that has an operation. Its view does not show
    /// its queue, so a new operation could not be told from earlier ones.
    fn is_busy_user(&self, node: NodeId) -> bool {
        let world = self.timeline.world();
        world.status(node) == Status::Up
            && matches!(world.view(node), Some(View::User(user)) if user.pending.is_some())
    }

    fn has_queue(&self, node: NodeId) -> bool {
        matches!(self.timeline.world().view(node), Some(View::Client(client)) if client.queued > 0)
    }

    /// Returns the reply that a client has accepted in the last step.
    fn reply_to(&self, client: NodeId) -> Option<Reply> {
        self.outputs_of(client).find_map(|output| {
            let output: &clerk::Output = match output {
                Output::Client(output) => output,
                Output::User(output) => output,
                _ => return None,
            };
            match output {
                // The other streams belong to a concurrent load.
                clerk::Output::Returned { session, reply, .. } if session.stream() == 0 => {
                    Some(reply.clone())
                }
                _ => None,
            }
        })
    }
}
