//! The moves of a job by hand, such as “finish map 0”.
//!
//! Each is a series of the plain moves that a user could make: a message is delivered, or a timer fires. The next
//! one is chosen from the state of the world whenever the previous one has had its effect. So the nodes run their
//! usual code, and all other messages and timers wait.

use super::Act;
use super::translate::{Cluster, Translated};
use crate::cluster::config::{Config, Coordination};
use crate::cluster::nodes::{self, AnyNode, Kind};
use crate::cluster::roster::{coordinator, in_charge, leader};
use crate::node::{Effect, Node as _, NodeId};
use crate::protocols::kv::clerk;
use crate::protocols::mapreduce::{Activity, CoordinatorView, Message, Phase, Rule, TaskId, Timer, Worker};
use crate::protocols::raft;
use crate::sim::{Cause, Envelope, Fault, FlightAction, Status, World};
use alloc::format;
use alloc::string::String;
use serde::{Deserialize, Serialize};

/// After this many steps a move repeats no further request, because a deposed coordinator may never answer.
const MAX_STEPS_WITH_RETRIES: u64 = 1_000;

/// How far a worker gets with its task in one move.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
#[cfg_attr(feature = "typescript", derive(tsify::Tsify))]
#[serde(rename_all = "lowercase")]
#[non_exhaustive]
pub enum TaskStage {
    /// It has all its input.
    Read,
    /// Its output is in temporary files.
    Written,
    /// These have their final names, and its report is on its way.
    Renamed,
    /// The coordinator has acknowledged the report.
    #[default]
    Reported,
}

impl TaskStage {
    /// The stages in order, each with its word in stories.
    pub(crate) const ALL: [(TaskStage, &str); 4] = [
        (TaskStage::Read, "read"),
        (TaskStage::Written, "written"),
        (TaskStage::Renamed, "renamed"),
        (TaskStage::Reported, "reported"),
    ];

    fn reached_in(activity: Activity) -> Option<TaskStage> {
        match activity {
            Activity::Working { .. } | Activity::Writing { .. } => Some(TaskStage::Read),
            Activity::Renaming => Some(TaskStage::Written),
            Activity::Reporting => Some(TaskStage::Renamed),
            _ => None,
        }
    }
}

impl Act {
    /// Returns what this move does next; none if it is over. It has begun after the step with the number `after`.
    pub(crate) fn next_in_move(&self, config: &Config, world: &World<AnyNode>, after: u64) -> Option<Fault> {
        Cluster { config, world, roster: config.roster() }.next_in_job_move(self, after).ok()
    }
}

type Next = Result<Fault, String>;

impl Cluster<'_> {
    pub(super) fn begin_job_move(&self, act: &Act) -> Translated {
        self.check_by_hand()?;
        Ok(self.next_in_job_move(act, self.world.steps())?.into())
    }

    /// The error says why the move cannot begin, or is over.
    fn next_in_job_move(&self, act: &Act, after: u64) -> Next {
        match *act {
            Act::AskForTask { node, reduce } => self.ask_for_task(node, reduce, after),
            Act::RunTask { node, task, until } => self.run_task(node, task, until, after),
            Act::TimeOutTask { task } => self.time_out_task(task),
            Act::TimeOutWorker { node } => self.time_out_worker(node),
            _ => Err(String::new()),
        }
    }

    fn ask_for_task(&self, node: NodeId, reduce: bool, after: u64) -> Next {
        let (worker, name) = (self.running_worker(node)?, self.roster.name(node));
        if reduce && !self.config.is_paper() {
            return Err(
                "only in the paper's design does a worker ask for a reduce task apart from a map".into()
            );
        }
        let phase = if reduce { Phase::Reduce } else { Phase::Map };
        if let Some(task) = worker.task_in_slot(phase) {
            return Err(format!("{name} is busy with {task}"));
        }

        let makes_it_ask = |flight: &Envelope<AnyNode>| match job_message(flight) {
            Some(Message::Wake { for_reduce, .. }) => flight.to == node && *for_reduce == reduce,
            Some(Message::Ping(_)) => flight.to == node && reduce,
            _ => false,
        };
        let request =
            || self.deliver(|flight| makes_it_ask(flight) || is_of_slot(flight, node, worker, phase));
        // A timer that this move has set would make the worker ask a second time.
        let poll = || self.fire(node, Timer::Poll, after).filter(|_| !reduce);
        let gets_answer = self.has_whole_moves() && self.can_get_answer(node);
        let retry = || {
            let retry = self.retry(node, worker, phase, after, gets_answer);
            retry.ok_or_else(|| format!("{name} does not ask before the coordinator wakes or pings it"))
        };
        let own = match request().or_else(poll) {
            Some(own) => own,
            None if gets_answer || !self.has_whole_moves() => retry()?,
            // Only the first step of this move may repeat the request.
            None => return retry(),
        };

        // The coordinator has no task before the input is stored.
        let is_with_storage = |flight: &Envelope<AnyNode>| {
            let kinds = [flight.from, flight.to].map(|end| self.roster.kind(end));
            kinds.contains(&Some(Kind::Coordinator)) && kinds.contains(&Some(Kind::Store))
        };
        let delivery = self.deliver(|flight| is_with_storage(flight) || self.is_needed_by(flight, node));
        let waits_for_servers = gets_answer && self.must_store_before_answering();
        Ok(delivery.or_else(|| self.retry_at_servers(after).filter(|_| waits_for_servers)).unwrap_or(own))
    }

    fn run_task(&self, node: NodeId, task: TaskId, until: TaskStage, after: u64) -> Next {
        let (worker, name, phase) = (self.running_worker(node)?, self.roster.name(node), task.phase);
        if worker.task_in_slot(phase) != Some(task) {
            return Err(format!("{name} does not run {task}"));
        }
        let activity = worker.activity_in_slot(phase);
        if TaskStage::reached_in(activity) >= Some(until) {
            return Err(format!("{name} has got that far with {task} already"));
        }
        if let Activity::Working { .. } = activity {
            let timer = worker.timer_in_slot(phase, Timer::Work);
            return self.fire(node, timer, u64::MAX).ok_or_else(|| format!("{name} is not computing"));
        }

        let gets_there = self.has_whole_moves() && self.has_nodes_for(node, worker, task, until);
        let waits_for_servers = gets_there && activity == Activity::Reporting;
        self.deliver(|flight| self.is_needed_by(flight, node) || is_of_slot(flight, node, worker, phase))
            .or_else(|| self.retry_at_servers(after).filter(|_| waits_for_servers))
            .or_else(|| self.retry(node, worker, phase, after, gets_there))
            .ok_or_else(|| format!("{task} waits for maps that are not completed"))
    }

    /// The coordinator has one timer, which runs for its oldest attempt. So the older attempts time out first.
    fn time_out_task(&self, task: TaskId) -> Next {
        let (node, view) = self.running_coordinator()?;
        let state = view.job.as_ref().and_then(|job| job.task(task));
        if state.is_none_or(|state| state.runs().next().is_none()) {
            return Err(format!("{task} is not in progress"));
        }
        let refusal = match self.config.is_paper() {
            true => "in the paper's design no task times out: time out its worker",
            false => "no task times out while the rule `reissue-after-timeout` is off",
        };
        self.fire(node, Timer::Overdue, u64::MAX).ok_or_else(|| refusal.into())
    }

    /// The coordinator pings all workers until it marks this one as failed. Only the others get to answer.
    fn time_out_worker(&self, worker: NodeId) -> Next {
        let ((node, view), name) = (self.running_coordinator()?, self.roster.name(worker));
        if self.roster.kind(worker) != Some(Kind::Worker) {
            return Err(format!("{name} is not a worker"));
        }
        if !self.config.is_paper() {
            return Err(
                "in the lab's design the coordinator sends no pings: time out the worker's task".into()
            );
        }
        let rules_off = self.world.config(node).map(nodes::AnyNodeConfig::rules_off).unwrap_or_default();
        if rules_off.contains(&crate::base::rules::Rule::name(Rule::ResetDeadWorkers)) {
            return Err("no worker is marked as failed while the rule `reset-dead-workers` is off".into());
        }
        if view.dead.contains(&worker) {
            return Err(format!("{name} is marked as failed already"));
        }
        if !view.is_running() {
            return Err("no job is running".into());
        }

        let passes = |flight: &Envelope<AnyNode>| match job_message(flight) {
            Some(Message::Ping(_)) => flight.to != worker || self.world.status(worker) == Status::Down,
            Some(Message::Pong { .. }) => flight.from != worker,
            _ => false,
        };
        // A paused worker would keep its ping without a step, and so end the move.
        let delivery =
            self.deliver(|flight| passes(flight) && self.world.status(flight.to) != Status::Paused);
        delivery.or_else(|| self.fire(node, Timer::Ping, u64::MAX)).ok_or_else(|| "no ping is due".into())
    }

    /// Returns true for a message that a worker's requests depend on: the replicas of the splits, the news of the
    /// maps' output, and whatever a replicated coordinator stores.
    fn is_needed_by(&self, flight: &Envelope<AnyNode>, worker: NodeId) -> bool {
        match &flight.body {
            nodes::Message::MapReduce(Message::Replicas(_)) => true,
            nodes::Message::MapReduce(Message::MapOutputs(_)) => flight.to == worker,
            nodes::Message::Kv(_) => self.config.coordinator == Coordination::Replicated,
            _ => false,
        }
    }

    /// Fires the retry timer if a request or its reply was lost, or went to a standby. Unless the request
    /// `can_succeed`, a move repeats it only once. A read from another worker is repeated until the reader gives up.
    fn retry(
        &self,
        node: NodeId,
        worker: &Worker,
        phase: Phase,
        after: u64,
        can_succeed: bool,
    ) -> Option<Fault> {
        let last = self.world.last_step();
        let has_sent = last.effects.iter().any(|effect| matches!(effect, Effect::Send { .. }));
        let has_not_repeated_yet = matches!(last.cause, Cause::Timeout { .. }) && !has_sent;
        let may_retry = self.world.steps() == after
            || has_not_repeated_yet
            || worker.reads_from_worker(phase)
            || can_succeed && self.may_go_on_retrying(after);

        let timer = worker.timer_in_slot(phase, Timer::Retry);
        self.fire(node, timer, u64::MAX).filter(|_| may_retry && worker.has_open_requests(phase))
    }

    /// Helps a replicated coordinator's open request to the servers, of which a message was lost or refused: fires
    /// its retry timer or the leader's heartbeat, whichever is due first.
    fn retry_at_servers(&self, after: u64) -> Option<Fault> {
        let due = |node, wanted| {
            let (timer, armed) = self.world.timers(node).find(|(timer, _)| *timer == wanted)?;
            Some((armed.due, node, timer))
        };
        let (coordinator, _) = self.acting_coordinator().filter(|_| self.may_go_on_retrying(after))?;
        let retry = due(coordinator, nodes::Timer::Coordinator(clerk::Timer::Retry.into()))?;
        let heartbeat = due(leader(self.world)?, nodes::Timer::Server(raft::Timer::Heartbeat));

        let (_, node, timer) = heartbeat.map_or(retry, |heartbeat| heartbeat.min(retry));
        Some(Fault::Fire { node, timer: AnyNode::timer_name(timer) })
    }

    /// Returns false if a move ends after one message of other nodes, as it does in some saved runs. In the
    /// lab's design with one coordinator, no saved run has such a move.
    fn has_whole_moves(&self) -> bool {
        self.config.fixes().finishes_moves
            || !self.config.is_paper() && self.config.coordinator != Coordination::Replicated
    }

    fn may_go_on_retrying(&self, after: u64) -> bool {
        self.world.steps() < after.saturating_add(MAX_STEPS_WITH_RETRIES)
    }

    /// Delivers the oldest waiting message that `is_wanted`.
    fn deliver(&self, is_wanted: impl Fn(&Envelope<AnyNode>) -> bool) -> Option<Fault> {
        let flight = self.world.waiting_flights().find(|flight| is_wanted(flight))?.id;
        Some(Fault::Flight { flight, fate: FlightAction::Deliver })
    }

    /// Fires a timer if it runs, and was set no later than in the step `set_by`.
    fn fire(&self, node: NodeId, timer: Timer, set_by: u64) -> Option<Fault> {
        let wanted = [nodes::Timer::Worker(timer), nodes::Timer::Coordinator(timer.into())];
        let (timer, _) = self
            .world
            .timers(node)
            .find(|(timer, armed)| wanted.contains(timer) && armed.set_in <= set_by)?;
        Some(Fault::Fire { node, timer: AnyNode::timer_name(timer) })
    }

    fn check_running(&self, node: NodeId) -> Result<(), String> {
        let name = self.roster.name_in_sentence(node);
        match self.world.status(node) {
            Status::Up => Ok(()),
            Status::Paused => Err(format!("{name} is paused: resume it first")),
            Status::Down => Err(format!("{name} has crashed: restart it first")),
        }
    }

    pub(super) fn running_worker(&self, node: NodeId) -> Result<&Worker, String> {
        let refusal = || format!("{} is not a worker", self.roster.name(node));
        if self.roster.kind(node) != Some(Kind::Worker) {
            return Err(refusal());
        }
        self.check_running(node)?;
        if let Some(AnyNode::Worker(worker)) = self.world.node(node) { Ok(worker) } else { Err(refusal()) }
    }

    pub(super) fn running_coordinator(&self) -> Result<(NodeId, &CoordinatorView), String> {
        let node = in_charge(self.world, self.roster).ok_or("this cluster has no coordinator")?;
        self.check_running(node)?;
        Ok((node, coordinator(self.world, node).ok_or("the coordinator has not started yet")?))
    }
}

pub(super) fn job_message(flight: &Envelope<AnyNode>) -> Option<&Message> {
    if let nodes::Message::MapReduce(message) = &flight.body { Some(message) } else { None }
}

/// Returns true for an open request of the worker's slot for this phase, and for a reply to one.
fn is_of_slot(flight: &Envelope<AnyNode>, node: NodeId, worker: &Worker, phase: Phase) -> bool {
    let (end, call) = match job_message(flight) {
        Some(
            Message::Ask { call }
            | Message::AskForReduce { call }
            | Message::Report { call, .. }
            | Message::File { call, .. },
        ) => (flight.from, call),
        Some(Message::Answer { call, .. } | Message::Reported { call } | Message::FileReply { call, .. }) => {
            (flight.to, call)
        }
        _ => return false,
    };
    end == node && worker.is_open_request(phase, *call)
}
