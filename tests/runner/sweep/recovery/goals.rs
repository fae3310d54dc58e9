//! What a cluster must reach after the repair, and by when.

use super::load::Join;
use super::repair::Ending;
use crate::sweep::driven_run::{JOB_LIMIT, unfinished_job};
use splitbrain::base::time::{Span, Time};
use splitbrain::check::liveness::CatchUp;
use splitbrain::check::{Property, Verdicts};
use splitbrain::cluster::Act;
use splitbrain::cluster::nodes::View;
use splitbrain::cluster::quorum::Quorum;
use splitbrain::cluster::roster::{leader, server};
use splitbrain::node::NodeId;
use splitbrain::protocols::kv::{ClerkView, Command};
use splitbrain::protocols::mapreduce::{Task, TaskState};
use splitbrain::protocols::raft::{self, Index, Term};
use splitbrain::sim::{LinkState, Status};
use splitbrain::swarm::play::Play;
use splitbrain::swarm::recovery::bounds;
use std::collections::BTreeMap;

/// Elections have stopped when one leader has stayed for this many of the longest election timeouts.
const STABLE_TIMEOUTS: u64 = 5;

/// The time that a message, a timer or a write can still be late because of a swarm's fault.
const AFTER_EFFECTS: Span = Span::secs(10);

/// In the loaded ending, each client must get this many answers after those that it waited for at the repair.
const ANSWERS_UNDER_LOAD: u64 = 5;

/// A measure of the progress of work. Each has an upper bound, so that no livelock extends the deadline for ever.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Measure {
    AnsweredRequests,
    /// The number of the job, and its completed tasks.
    Job,
}

pub(super) struct Goals {
    ending: Ending,
    repaired_at: Time,
    /// The last index of any log when a request, the job or a new server last made progress. A livelock can add later entries
    /// without end.
    last_index: Index,
    /// The clients that have not been idle since the repair. One that waits for a lock keeps asking, which is
    /// new work.
    busy_clients: Vec<NodeId>,
    /// In the loaded ending, where no client becomes idle: the number of answers that each must reach.
    due_answers: BTreeMap<NodeId, u64>,
    join: Option<Join>,
    /// How far each server has come towards `last_index`.
    servers: BTreeMap<NodeId, CatchUp>,
    /// The highest value of each measure, and when any has last risen.
    best: BTreeMap<Measure, (u64, u64)>,
    progressed_at: Time,
    /// The leader with its term, and since when it leads.
    leader: Option<((NodeId, Term), Time)>,
    /// The leader's state when the work had ended. Polls for a lock and a coordinator's reads go on adding
    /// entries, so the followers may never have its latest one.
    target: Option<raft::View<Command>>,
}

impl Goals {
    pub(super) fn new(play: &Play, ending: Ending) -> Goals {
        let is_loaded = ending == Ending::Loaded;
        let loaded_clients = play.monitor.roster().clients().filter(|_| is_loaded);
        let due_answers = |node| {
            let view = client(play, node)?;
            Some((node, view.history.count() + own_requests(view) + ANSWERS_UNDER_LOAD))
        };
        Goals {
            ending,
            repaired_at: play.world.now(),
            last_index: 0,
            busy_clients: play.monitor.roster().clients().collect(),
            due_answers: loaded_clients.filter_map(due_answers).collect(),
            join: Join::choose(play).filter(|_| is_loaded),
            servers: BTreeMap::new(),
            best: BTreeMap::new(),
            progressed_at: play.world.now(),
            leader: None,
            target: None,
        }
    }

    /// Returns the request for a change of the members, if it is time for one.
    pub(super) fn request_change(&mut self, play: &Play) -> Option<Act> {
        self.join.as_mut()?.request(play)
    }

    /// Returns true if all work is finished. Reports a violation if it is not, and is overdue.
    pub(super) fn are_reached(&mut self, play: &Play, verdicts: &mut Verdicts) -> bool {
        let now = play.world.now();
        self.busy_clients.retain(|&node| waiting_requests(play, node, &self.due_answers) > 0);
        self.follow_leader(play);
        self.follow_progress(play);
        let Some((property, what)) = self.first_open(play) else { return true };

        // The coordinators' requests pass the servers, so the job's time begins where theirs ends.
        let raft_limit = AFTER_EFFECTS + bounds(&play.plan).answer;
        let limit = if property == Property::JobInTime { raft_limit + JOB_LIMIT } else { raft_limit };
        if now > self.progressed_at + limit {
            let state = match self.ending {
                Ending::Healed => "all nodes up",
                Ending::Degraded => "some nodes down or cut off",
                Ending::Loaded => "all nodes up and a load",
                Ending::BadlyConnected => "cut or slow links between the workers",
            };
            let (since, last) = (self.repaired_at, self.progressed_at);
            let why = || {
                format!(
                    "faults stopped at {since} with {state}, the last progress was at {last}, and {what}."
                )
            };
            verdicts.broken(property, &[], why);
        }
        false
    }

    /// Returns the first goal that is not reached. Work comes first, because the followers lag while it lasts.
    fn first_open(&self, play: &Play) -> Option<(Property, String)> {
        if let Some(job) = unfinished_job(play) {
            return Some((Property::JobInTime, format!("{} has not ended", job.id)));
        }
        if !self.busy_clients.is_empty() {
            return Some((Property::AnswerInTime, "a request is not answered".into()));
        }
        if let Some(follower) = self.target.as_ref().and_then(|target| lagging_follower(play, target)) {
            let name = play.monitor.roster().name(follower);
            return Some((Property::FollowersInTime, format!("{name} has not caught up")));
        }
        if let Some(join) = self.join.as_ref().filter(|join| !join.is_done(play)) {
            let name = play.monitor.roster().name(join.server);
            return Some((Property::ChangeInTime, format!("{name} is no member")));
        }
        let stable_for = Span(STABLE_TIMEOUTS * play.plan.config.election_timeout.1.0);
        let is_stable = self.leader.is_some_and(|(_, since)| play.world.now() >= since + stable_for);
        (!is_stable).then(|| (Property::LeaderInTime, "no leader has stayed".into()))
    }

    fn follow_leader(&mut self, play: &Play) {
        let world = &play.world;
        let view = leader(world).and_then(|node| Some((node, &server(world, node)?.raft)));
        let current = view.map(|(node, raft)| (node, raft.current_term));
        if current != self.leader.map(|(known, _)| known) {
            self.leader = current.map(|current| (current, world.now()));
            self.target = None;
        }
        let has_work = !self.busy_clients.is_empty() || unfinished_job(play).is_some();
        if self.target.is_none() && !has_work {
            self.target = view.map(|(_, raft)| raft.clone());
        }
    }

    fn follow_progress(&mut self, play: &Play) {
        let (world, now) = (&play.world, play.world.now());
        let servers = play.monitor.roster().servers();
        let views = servers.filter_map(|node| Some((node, &server(world, node)?.raft)));

        let waiting: u64 =
            self.busy_clients.iter().map(|&node| waiting_requests(play, node, &self.due_answers)).sum();
        self.record(Measure::AnsweredRequests, (u64::MAX - waiting, 0), now);
        if let Some(job) = play.monitor.known_job(None) {
            // A map on a worker that is down or cut off may have to run again, which is progress too.
            let is_linked = |one, other| {
                world.link_state(one, other) == LinkState::Open
                    && world.link_state(other, one) == LinkState::Open
            };
            let works = |worker| {
                world.status(worker) == Status::Up
                    && play.monitor.roster().coordinators().all(|node| is_linked(worker, node))
            };
            let is_available =
                |task: &Task| matches!(task.state, TaskState::Completed { worker, .. } if works(worker));
            let maps = job.maps.iter().filter(|(_, task)| is_available(task)).count() as u32;
            let done = job.loaded + maps + job.reduces_completed;
            let done = if unfinished_job(play).is_some() { done.into() } else { u64::MAX };
            self.record(Measure::Job, (job.id.0.into(), done), now);
        }
        let has_ended_round = self.join.as_mut().is_some_and(|join| join.ends_round(play, self.last_index));
        if self.progressed_at == now || has_ended_round {
            self.last_index = views.clone().map(|(_, raft)| raft.log.last_index()).max().unwrap_or(0);
        }

        for (node, raft) in views {
            if self.servers.entry(node).or_default().advance(raft, self.last_index) {
                self.progressed_at = now;
            }
        }
    }

    fn record(&mut self, measure: Measure, value: (u64, u64), now: Time) {
        let best = self.best.entry(measure).or_default();
        if value > *best {
            *best = value;
            self.progressed_at = now;
        }
    }
}

/// Returns the number of answers that a client still needs.
fn waiting_requests(play: &Play, node: NodeId, due_answers: &BTreeMap<NodeId, u64>) -> u64 {
    let Some(view) = client(play, node) else { return 0 };
    let own = match due_answers.get(&node) {
        Some(due) => due.saturating_sub(view.history.count()),
        None => own_requests(view),
    };
    own + u64::from(view.open_requests())
}

/// Returns the number of a client's waiting operations, apart from those of a concurrent load.
fn own_requests(view: &ClerkView) -> u64 {
    u64::from(view.pending.is_some()) + u64::from(view.queued)
}

fn client(play: &Play, node: NodeId) -> Option<&ClerkView> {
    if let View::Client(view) = play.world.view(node)? { Some(view) } else { None }
}

/// Returns a running member that lacks some entries of `target`, or does not know that they are committed.
fn lagging_follower(play: &Play, target: &raft::View<Command>) -> Option<NodeId> {
    let has_caught_up = |raft: &raft::View<Command>| {
        let has_entries = raft.log.extends(&target.log) || raft.log.base_index() > target.log.last_index();
        has_entries && raft.commit_index >= target.commit_index
    };
    let members = Quorum::of(&play.world, play.monitor.roster()).members().all();
    members.into_iter().find(|&node| server(&play.world, node).is_some_and(|view| !has_caught_up(&view.raft)))
}
