//! Which moves of a job by hand are offered: those that can do what their name says.
//!
//! A story or a program may also make a move that is not offered, such as a request to a coordinator that is down.
//! That move goes as far as it can.

use super::Act;
use super::job_moves::{TaskStage, job_message};
use super::translate::Cluster;
use crate::cluster::config::Config;
use crate::cluster::nodes::{AnyNode, AnyNodeConfig};
use crate::cluster::quorum::Quorum;
use crate::cluster::roster::{coordinator, leader, server};
use crate::node::NodeId;
use crate::protocols::mapreduce::view::CoordinatorRole;
use crate::protocols::mapreduce::{
    self, Activity, CoordinatorView, MapOutput, Message, Phase, Rule, TaskId, Worker,
};
use crate::sim::{LinkState, Status, World};
use alloc::vec::Vec;

/// Returns the moves of a job that can do what they say now; none unless the run is driven by hand.
pub fn job_moves(config: &Config, world: &World<AnyNode>) -> Vec<Act> {
    let cluster = Cluster { config, world, roster: config.roster() };
    let mut moves = Vec::new();
    for node in cluster.roster.workers() {
        if let Ok(worker) = cluster.running_worker(node) {
            moves.extend(cluster.moves_of_worker(node, worker));
        }
        moves.push(Act::TimeOutWorker { node });
    }
    moves.extend(cluster.tasks_in_progress().into_iter().map(|task| Act::TimeOutTask { task }));

    moves.retain(|act| cluster.begin_job_move(act).is_ok());
    moves
}

impl Cluster<'_> {
    fn moves_of_worker(&self, node: NodeId, worker: &Worker) -> Vec<Act> {
        let mut moves = Vec::new();
        if self.can_get_answer(node) {
            moves.extend([false, true].map(|reduce| Act::AskForTask { node, reduce }));
        }
        for phase in [Phase::Map, Phase::Reduce] {
            let Some(task) = worker.task_in_slot(phase).filter(|task| task.phase == phase) else { continue };
            if self.waits_for_maps(node, worker, task) {
                continue;
            }
            for (until, _) in TaskStage::ALL {
                if self.can_stop_at(node, worker, task, until)
                    && self.has_nodes_for(node, worker, task, until)
                {
                    moves.push(Act::RunTask { node, task, until });
                }
            }
        }
        moves
    }

    /// Returns true if a worker's request for a task reaches a coordinator that can answer it.
    pub(super) fn can_get_answer(&self, worker: NodeId) -> bool {
        self.acting_coordinator().is_some_and(|(coordinator, view)| {
            let has_servers = view.role != CoordinatorRole::TakingOver || self.can_store(coordinator);
            self.can_exchange(worker, coordinator) && has_servers
        })
    }

    /// Returns true if the coordinator has yet to record its take-over or a new job in the servers, and can do that.
    pub(super) fn must_store_before_answering(&self) -> bool {
        self.acting_coordinator().is_some_and(|(coordinator, view)| {
            (view.role == CoordinatorRole::TakingOver || view.is_claiming) && self.can_store(coordinator)
        })
    }

    /// Returns true if the storage and the coordinator can do their part in taking a task to this stage. Other
    /// workers are not needed, because a task that cannot read from one ends with a report of that.
    pub(super) fn has_nodes_for(
        &self,
        node: NodeId,
        worker: &Worker,
        task: TaskId,
        until: TaskStage,
    ) -> bool {
        let activity = worker.activity_in_slot(task.phase);
        let is_input_shared = task.phase == Phase::Map
            || self.config_of(node).is_some_and(|config| config.map_output == MapOutput::Shared);
        let reads_store = is_input_shared && matches!(activity, Activity::Reading { .. });
        let has_to_write = until > TaskStage::Read && activity != Activity::Reporting;
        let writes_store = has_to_write && !worker.writes_to_own_disk(task.phase);
        let has_store = self.roster.store().is_some_and(|store| self.can_exchange(node, store));

        let has_coordinator = self.acting_coordinator().is_some_and(|(coordinator, view)| {
            let has_servers = view.role == CoordinatorRole::Alone || self.can_store(coordinator);
            self.can_exchange(node, coordinator) && has_servers
        });
        self.works(node)
            && (has_store || !(reads_store || writes_store))
            && (has_coordinator || until < TaskStage::Reported)
    }

    /// Returns false for a stage that a worker passes without a message that could wait.
    fn can_stop_at(&self, node: NodeId, worker: &Worker, task: TaskId, until: TaskStage) -> bool {
        let Some(config) = self.config_of(node) else { return false };
        let renames = config.rules.obeys(Rule::AtomicRename);
        let awaits_rename = config.rules.obeys(Rule::ReportAfterRename);
        match until {
            TaskStage::Read | TaskStage::Reported => true,
            TaskStage::Written => renames && awaits_rename && !worker.writes_to_own_disk(task.phase),
            TaskStage::Renamed => awaits_rename,
        }
    }

    /// Returns true for a reduce task that lacks the output of a map, unless the news of all maps is on its way.
    fn waits_for_maps(&self, node: NodeId, worker: &Worker, task: TaskId) -> bool {
        let statuses = self.world.waiting_flights().filter_map(|flight| match job_message(flight)? {
            Message::MapOutputs(status) if flight.to == node && self.is_open(flight.from, node) => {
                Some(&**status)
            }
            _ => None,
        });
        task.phase == Phase::Reduce && worker.lacks_map_output_after(statuses)
    }

    /// Returns the running coordinator that is in charge, or else one that is taking over.
    pub(super) fn acting_coordinator(&self) -> Option<(NodeId, &CoordinatorView)> {
        let with_view = |node| Some((node, coordinator(self.world, node)?));
        let first = self.running_coordinator().ok();
        let taking_over = self.roster.coordinators().filter_map(with_view);
        let taking_over = taking_over.filter(|(_, view)| view.role == CoordinatorRole::TakingOver);
        first.into_iter().chain(taking_over).find(|(_, view)| view.role != CoordinatorRole::Standby)
    }

    /// Returns true if a replicated coordinator reaches a leader that can commit, and that no reply will depose.
    fn can_store(&self, coordinator: NodeId) -> bool {
        let Some(leader) = leader(self.world) else { return false };
        let quorum = Quorum::of(self.world, self.roster);
        let term = |node| server(self.world, node).map(|view| view.raft.current_term);
        let stays_leader = quorum.reached(leader).into_iter().all(|member| term(member) <= term(leader));
        self.can_exchange(coordinator, leader) && quorum.reaches(leader) && stays_leader
    }

    fn can_exchange(&self, one: NodeId, other: NodeId) -> bool {
        self.works(one) && self.works(other) && self.is_open(one, other) && self.is_open(other, one)
    }

    fn is_open(&self, from: NodeId, to: NodeId) -> bool {
        self.world.link_state(from, to) == LinkState::Open
    }

    fn works(&self, node: NodeId) -> bool {
        self.world.status(node) == Status::Up && self.world.disk(node).is_some_and(|disk| !disk.stalled)
    }

    fn config_of(&self, worker: NodeId) -> Option<&mapreduce::Config> {
        if let AnyNodeConfig::Worker(config) = self.world.config(worker)? { Some(config) } else { None }
    }

    fn tasks_in_progress(&self) -> Vec<TaskId> {
        let Some(job) = self.running_coordinator().ok().and_then(|(_, view)| view.job.as_ref()) else {
            return Vec::new();
        };
        let of_phase = |phase| {
            let in_progress = job.tasks(phase).iter().filter(|(_, task)| task.runs().next().is_some());
            in_progress.map(move |(&number, _)| TaskId { phase, number })
        };
        of_phase(Phase::Map).chain(of_phase(Phase::Reduce)).collect()
    }
}
