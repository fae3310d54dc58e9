//! What a job, a request or a change of the members that cannot go on is waiting for.

use super::state::ClusterState;
use crate::base::time::Span;
use crate::cluster::lost_requests::AcceptedChange;
use crate::cluster::nodes::{AnyNode, AnyNodeConfig, View, client};
use crate::cluster::roster::server;
use crate::node::NodeId;
use crate::protocols::mapreduce::{Activity, Stage};
use crate::protocols::raft::{ChangeWait, Index, Sending};
use crate::sim::{LinkState, Status};
use alloc::format;
use alloc::string::String;
use alloc::vec::Vec;

/// A shorter wait for an answer or a commit is ordinary. It may include a retry.
const LONG_WAIT: Span = Span::secs(1);

/// The fault that keeps a node from doing its part.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(super) enum Obstacle {
    Down,
    Paused,
    Stalled,
    CutOff,
}

impl Obstacle {
    pub(super) fn in_words(self) -> &'static str {
        match self {
            Obstacle::Down => "is down",
            Obstacle::Paused => "is paused",
            Obstacle::Stalled => "has a stalled disk",
            Obstacle::CutOff => "cannot be reached",
        }
    }
}

/// The reason for a standstill.
pub(super) struct Wait {
    /// The words that follow “is waiting for”.
    pub(super) what: String,
    /// The action that ends it, as in “resume W1”; none if no single action is known to.
    pub(super) repair: Option<String>,
}

/// A client that has open requests, and has long had no answer.
pub(super) struct RequestWait {
    pub(super) client: NodeId,
    /// Its pending operation; none if only the requests of its concurrent load wait.
    pub(super) op: Option<String>,
    /// The whole seconds without an answer.
    pub(super) seconds: u64,
    pub(super) wait: Wait,
}

impl Wait {
    fn without_repair(what: impl Into<String>) -> Wait {
        Wait { what: what.into(), repair: None }
    }
}

impl ClusterState<'_> {
    /// Returns what the unfinished job waits for, if none of its tasks can be completed.
    pub(super) fn job_wait(&self) -> Option<Wait> {
        if self.awaits_take_over() {
            return Some(Wait::without_repair("a coordinator to take it over"));
        }
        let job = self.job().filter(|job| job.is_running())?;
        let (coordinator, store) = self.coordinator_and_store()?;
        let is_loading = job.stage == Stage::Loading;

        for (node, other) in [(store, coordinator), (coordinator, store)] {
            let has_workers =
                !is_loading && self.roster.workers().any(|worker| self.are_connected(node, worker));
            let is_cut_off = !has_workers && !self.are_connected(node, other);
            if let Some(obstacle) = self.own_obstacle(node).or(is_cut_off.then_some(Obstacle::CutOff)) {
                return Some(self.wait_for(node, obstacle));
            }
        }
        if let Some(leader) = self.leader.filter(|_| self.has_standby() && self.leader_can_commit)
            && !self.are_connected(coordinator, leader)
        {
            return Some(self.wait_for(leader, Obstacle::CutOff));
        }
        if is_loading {
            let seconds = self.seconds_waited(coordinator)?;
            return Some(Wait::without_repair(format!("its input: no file was loaded for {seconds} s")));
        }
        self.wait_for_workers()
    }

    /// Returns a client that has long waited for an answer. If no leader can commit, that is the better
    /// explanation, and this returns none.
    pub(super) fn request_wait(&self) -> Option<RequestWait> {
        let leader = self.leader.filter(|_| self.leader_can_commit)?;
        let (client, seconds) =
            self.roster.clients().find_map(|node| Some((node, self.seconds_waited(node)?)))?;
        let View::Client(view) = self.world.view(client)? else { return None };

        let wait = if let Some(obstacle) = self.own_obstacle(client) {
            self.wait_for(client, obstacle)
        } else if !self.are_connected(client, leader) {
            self.wait_for(leader, Obstacle::CutOff)
        } else if let Some((_, index)) = self.commit_wait() {
            Wait::without_repair(format!("{} to commit entry {index}", self.name(leader)))
        } else if let Some(pending) = &view.pending {
            Wait::without_repair(format!("an answer from {}", self.name(pending.to)))
        } else {
            Wait::without_repair("the servers")
        };
        let op = view.pending.as_ref().map(|pending| client::op(&pending.op));
        Some(RequestWait { client, op, seconds, wait })
    }

    /// Returns for how many seconds the leader has committed none of its entries although it is connected to
    /// a majority, and the first uncommitted index.
    pub(super) fn commit_wait(&self) -> Option<(u64, Index)> {
        let leader = self.leader.filter(|_| self.leader_can_commit)?;
        Some((self.seconds_waited(leader)?, server(self.world, leader)?.raft.commit_index + 1))
    }

    /// Returns the clients under a load that have had an answer lately.
    pub(super) fn served_clients(&self) -> Vec<NodeId> {
        let is_served = |&node: &NodeId| {
            let Some(View::Client(view)) = self.world.view(node) else { return false };
            let pause = view.load.map_or(Span::ZERO, |load| load.every);
            let since_answer = self.monitor.backlogs().since_progress(node, self.world.now());
            since_answer.is_some_and(|span| span < pause + LONG_WAIT)
        };
        self.loaded_clients().into_iter().filter(is_served).collect()
    }

    /// Returns the whole seconds for which a node has finished none of its work; none unless that wait is long.
    fn seconds_waited(&self, node: NodeId) -> Option<u64> {
        let wait = self.monitor.backlogs().wait(node, self.world.now())?;
        (wait >= LONG_WAIT).then_some(wait.0 / Span::secs(1).0)
    }

    /// Returns what keeps a leader that can commit from beginning a requested change of the members.
    pub(super) fn change_wait(&self) -> Option<Wait> {
        let (leader, wait) = self.waiting_change()?;
        let (new, state) = match wait {
            ChangeWait::OwnCommit => {
                let what = format!("{} to commit an entry of its own term", self.name(leader));
                return Some(Wait::without_repair(what));
            }
            ChangeWait::Entries(new, known) if matches!(known.sending, Sending::Installing { .. }) => {
                (new, "is receiving a snapshot".into())
            }
            ChangeWait::Entries(new, known) => {
                let committed = server(self.world, leader)?.raft.commit_index;
                (new, format!("has acknowledged {} of {committed} committed entries", known.match_index))
            }
            ChangeWait::ShorterRound(new, last) => {
                (new, format!("needed {last} for its last round of catching up"))
            }
        };
        let is_cut_off = !self.are_connected(leader, new);
        Some(match self.own_obstacle(new).or(is_cut_off.then_some(Obstacle::CutOff)) {
            Some(obstacle) => self.wait_for(new, obstacle),
            None => Wait::without_repair(format!("{}, which {state}", self.name(new))),
        })
    }

    /// Returns the longest round of catching up that the leader accepts, while it waits for a new server.
    pub(super) fn catch_up_limit(&self) -> Option<Span> {
        let (leader, ChangeWait::Entries(..) | ChangeWait::ShorterRound(..)) = self.waiting_change()? else {
            return None;
        };
        let AnyNodeConfig::Server(config) = self.world.config(leader)? else { return None };
        Some(config.raft.election_timeout.1)
    }

    /// Returns the change of the members that the user has asked for, and that the present leader does not have.
    pub(super) fn lost_change(&self) -> Option<&AcceptedChange> {
        self.monitor.lost_requests().lost_change(self.world, self.roster)
    }

    fn waiting_change(&self) -> Option<(NodeId, ChangeWait)> {
        let leader = self.leader.filter(|_| self.leader_can_commit)?;
        let AnyNode::Server(node) = self.world.node(leader)? else { return None };
        Some((leader, node.change_wait()?))
    }

    /// Returns the action that lets the waiting job, request or change of the members go on.
    pub(super) fn repair_of_wait(&self) -> Option<String> {
        let request_wait = || self.request_wait().map(|request| request.wait);
        let wait = self.job_wait().or_else(|| self.lasting_task_wait());
        wait.or_else(request_wait).or_else(|| self.change_wait())?.repair
    }

    /// Returns the wait for a stuck worker that still answers pings, if no timeout takes its task away.
    fn lasting_task_wait(&self) -> Option<Wait> {
        let (_, worker, obstacle) = self.task_timeout().is_none().then(|| self.stuck_task())??;
        let (coordinator, _) = self.coordinator_and_store()?;
        let answers_pings =
            self.world.status(worker) == Status::Up && self.are_connected(worker, coordinator);
        answers_pings.then(|| self.wait_for(worker, obstacle))
    }

    /// Returns what keeps a worker from completing a task.
    pub(super) fn obstacle_of_worker(&self, worker: NodeId) -> Option<Obstacle> {
        let (coordinator, store) = self.coordinator_and_store()?;
        let is_connected = self.are_connected(worker, coordinator) && self.are_connected(worker, store);
        self.own_obstacle(worker).or((!is_connected).then_some(Obstacle::CutOff))
    }

    /// Returns the wait of a job that no worker can work on.
    fn wait_for_workers(&self) -> Option<Wait> {
        let has_stopped = |worker| matches!(self.world.view(worker), Some(View::Worker(view)) if view.activity == Activity::Gone);
        let asking: Vec<NodeId> = self.roster.workers().filter(|&worker| !has_stopped(worker)).collect();
        let Some(&first) = asking.first() else {
            return Some(Wait::without_repair("a worker, but all have stopped asking for tasks"));
        };
        if asking.iter().any(|&worker| self.obstacle_of_worker(worker).is_none()) {
            return None;
        }
        let what = "a worker that is running and can reach the coordinator and the storage".into();
        Some(Wait { what, ..self.wait_for(first, self.obstacle_of_worker(first)?) })
    }

    fn wait_for(&self, node: NodeId, obstacle: Obstacle) -> Wait {
        let name = self.roster.name_in_sentence(node);
        let repair = match obstacle {
            Obstacle::Down => format!("restart {name}"),
            Obstacle::Paused => format!("resume {name}"),
            Obstacle::Stalled => format!("resume {name}'s disk"),
            Obstacle::CutOff => "heal the network".into(),
        };
        Wait { what: format!("{name}, which {}", obstacle.in_words()), repair: Some(repair) }
    }

    /// A stalled disk holds a node up only once it has something to save.
    fn own_obstacle(&self, node: NodeId) -> Option<Obstacle> {
        let is_stalled = self.world.disk(node).is_some_and(|disk| disk.stalled && !disk.pending.is_empty());
        match self.world.status(node) {
            Status::Down => Some(Obstacle::Down),
            Status::Paused => Some(Obstacle::Paused),
            Status::Up => is_stalled.then_some(Obstacle::Stalled),
        }
    }

    fn are_connected(&self, one: NodeId, other: NodeId) -> bool {
        self.world.link_state(one, other) == LinkState::Open
            && self.world.link_state(other, one) == LinkState::Open
    }
}
