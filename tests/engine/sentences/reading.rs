//! The state of a cluster, read for the judgements: who reaches whom, who is a majority, what is on the
//! disks.

use splitbrain::base::time::Time;
use splitbrain::cluster::nodes::{AnyNodeConfig, View};
use splitbrain::cluster::quorum::durable;
use splitbrain::cluster::roster::Roster;
use splitbrain::cluster::{AnyNode, Monitor};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::Command;
use splitbrain::protocols::raft::members::Members;
use splitbrain::protocols::raft::{self, Role};
use splitbrain::sim::timeline::Timeline;
use splitbrain::sim::{Fault, LinkState, Status, Step, World};

/// What a run has committed: up to which index, and when the last time.
#[derive(Clone, Copy, Default)]
pub(crate) struct Committed {
    pub(crate) index: u64,
    pub(crate) at: Time,
}

impl Committed {
    pub(crate) fn read(&mut self, step: &Step<AnyNode>) {
        if let Some(Some(View::Server(after))) = step.change.as_ref().map(|change| change.views().1)
            && after.raft.commit_index > self.index
        {
            *self = Committed { index: after.raft.commit_index, at: step.at };
        }
    }
}

/// A moment of a run.
pub(crate) struct Reading<'a> {
    pub(crate) world: &'a World<AnyNode>,
    pub(crate) monitor: &'a Monitor,
    pub(crate) roster: Roster,
    pub(crate) committed: Committed,
    pub(crate) leader: Option<NodeId>,
    pub(crate) members: Members,
}

impl<'a> Reading<'a> {
    pub(crate) fn of(run: &'a Timeline<Monitor>, committed: Committed) -> Reading<'a> {
        let (world, monitor) = (run.world(), run.system());
        Reading::at(world, monitor, committed)
    }

    fn at(world: &'a World<AnyNode>, monitor: &'a Monitor, committed: Committed) -> Reading<'a> {
        let roster = monitor.roster();
        let leads = |node: &NodeId| {
            raft_of(world, *node).is_some_and(|raft| matches!(raft.role, Role::Leader { .. }))
        };
        let leader = roster
            .servers()
            .filter(leads)
            .max_by_key(|&node| raft_of(world, node).map(|raft| (raft.current_term, node)));
        // The members stand in the leader's log, or else in that with the last entry.
        let log = match leader.and_then(|leader| raft_of(world, leader)) {
            Some(raft) => Some(&raft.log),
            None => {
                let logs = roster.servers().map(|node| durable(world, node).log);
                logs.max_by_key(|log| (log.last_term(), log.last_index()))
            }
        };
        let first = Members::new(roster.servers().take(first_members(world)));
        let members = log.and_then(|log| log.members()).map_or(first, |members| (**members).clone());
        Reading { world, monitor, roster, committed, leader, members }
    }

    pub(crate) fn raft(&self, node: NodeId) -> Option<&'a raft::View<Command>> {
        raft_of(self.world, node)
    }

    pub(crate) fn term(&self, node: NodeId) -> u64 {
        self.raft(node).map_or(0, |raft| raft.current_term.0)
    }

    pub(crate) fn all(&self) -> Vec<NodeId> {
        self.roster.servers().filter(|node| self.is_member(*node)).collect()
    }

    fn is_member(&self, node: NodeId) -> bool {
        self.members.voters.contains(&node)
            || self.members.next.as_ref().is_some_and(|next| next.contains(&node))
    }

    pub(crate) fn is_up(&self, node: NodeId) -> bool {
        self.world.status(node) != Status::Down
    }

    pub(crate) fn up(&self) -> Vec<NodeId> {
        self.all().into_iter().filter(|&node| self.is_up(node)).collect()
    }

    /// Neither crashed nor paused, with a disk that works.
    pub(crate) fn works(&self, node: NodeId) -> bool {
        self.world.status(node) == Status::Up && !self.world.disk(node).unwrap().stalled
    }

    pub(crate) fn passes(&self, from: NodeId, to: NodeId) -> bool {
        from == to || self.world.link_state(from, to) == LinkState::Open
    }

    /// The members that a server can ask, and that can answer it.
    pub(crate) fn together(&self, node: NodeId) -> Vec<NodeId> {
        let reaches = |&other: &NodeId| {
            self.works(node) && self.works(other) && self.passes(node, other) && self.passes(other, node)
        };
        self.all().into_iter().filter(reaches).collect()
    }

    /// More than half of the members; while they change, of the old and of the new ones.
    pub(crate) fn is_majority(&self, some: &[NodeId]) -> bool {
        let half =
            |voters: &[NodeId]| some.iter().filter(|node| voters.contains(node)).count() * 2 > voters.len();
        half(&self.members.voters) && self.members.next.as_ref().is_none_or(|next| half(next))
    }

    /// Whether the leader can commit an entry now.
    pub(crate) fn commits(&self) -> bool {
        self.leader.is_some_and(|leader| {
            let mut followers = self.together(leader);
            followers.retain(|&node| self.term(node) <= self.term(leader));
            self.is_majority(&followers)
        })
    }

    /// Whether a leader can commit after some seconds in which nothing happens but these acts.
    pub(crate) fn commits_after(&self, acts: &[Fault]) -> bool {
        let mut world = self.world.clone();
        for act in acts {
            world.act(act.clone().into()).expect("the act is possible");
        }
        let end = world.now() + splitbrain::base::time::Span::secs(8);
        while world.step_until(end).is_some() {}
        Reading::at(&world, self.monitor, self.committed).commits()
    }
}

fn raft_of(world: &World<AnyNode>, node: NodeId) -> Option<&raft::View<Command>> {
    if let Some(View::Server(view)) = world.view(node) { Some(&view.raft) } else { None }
}

/// How many servers are members at the beginning, as each server was told.
fn first_members(world: &World<AnyNode>) -> usize {
    match world.ids().next().and_then(|node| world.config(node)) {
        Some(AnyNodeConfig::Server(config)) => config.raft.peers.len(),
        _ => 0,
    }
}
