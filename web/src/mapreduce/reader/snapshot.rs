//! The state of a job at one moment: the coordinator's table, the disks and the workers' attempts. Its parts
//! are persistent structures, so it is cheap to take and stays valid while the run moves on.

use crate::Playground;
use splitbrain::base::fingerprint::Fingerprint;
use splitbrain::base::sort;
use splitbrain::base::time::Time;
use splitbrain::cluster::Roster;
use splitbrain::cluster::attempts::{Attempts, End};
use splitbrain::cluster::nodes::{AnyNode, AnyNodeConfig, Message, Timer, View};
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::node::{Files, Node, NodeId};
use splitbrain::protocols::mapreduce::Message::{File as FileMessage, FileReply};
use splitbrain::protocols::mapreduce::script::Call;
use splitbrain::protocols::mapreduce::worker::Progress;
use splitbrain::protocols::mapreduce::{
    self, Activity, CoordinatorRole, Engine, File, FileName, FileOutcome, FileRequest, JobId, JobView,
    MapOutput, Phase, Program, Rules, StoreView, StoredFile, TaskId, TaskState,
};
use splitbrain::sim::{LinkState, RunningTimer, World};
use std::collections::{BTreeMap, BTreeSet};

/// The latest job at one moment.
pub(super) struct Snapshot {
    /// The table of the coordinator in charge, or the last table of one that has crashed. The job has its
    /// texts.
    pub(super) view: JobView,
    /// The earlier jobs of its chain, in order and with their texts.
    pub(super) earlier: Vec<JobView>,
    /// True if a coordinator is in charge of the job now.
    pub(super) is_controlled: bool,
    pub(super) attempts: Attempts,
    pub(super) running: Vec<Running>,
    pub(super) store: NodeId,
    /// The files of the store and the workers, also of those that are down.
    pub(super) disks: BTreeMap<NodeId, StoreView>,
    /// The nodes whose files cannot be read now.
    pub(super) unreachable: BTreeSet<NodeId>,
    pub(super) config: mapreduce::Config,
    /// For each map with output on a worker's disk that no report has confirmed: that worker.
    unreported: BTreeMap<u32, NodeId>,
    clock: Clock,
}

/// What the coordinator's clock `reads` at the time `now`, and by how many parts per million it runs fast.
#[derive(Clone, Copy)]
struct Clock {
    now: Time,
    reads: Time,
    drift: i32,
}

/// An attempt that a worker is making.
pub(super) struct Running {
    pub(super) task: TaskId,
    pub(super) attempt: u32,
    pub(super) activity: Activity,
    pub(super) progress: Progress,
    /// The timer of its computing time.
    pub(super) work: Option<RunningTimer>,
    /// The messages in flight that carry its data, each with the file that the data belongs to.
    pub(super) transfers: Vec<(u64, File)>,
}

/// The files of nodes that are down, each with the disk from which they were read.
#[derive(Default)]
pub(super) struct DownDisks(BTreeMap<NodeId, (Files<AnyNode>, StoreView)>);

impl DownDisks {
    /// Returns the files of the store or a worker. For a node that is down, these are the files that it would
    /// find at a restart.
    fn files(&mut self, world: &World<AnyNode>, node: NodeId) -> Option<StoreView> {
        let files_in = |view: &View| match view {
            View::Store(store) => Some(store.clone()),
            View::Worker(worker) => Some(worker.disk.clone()),
            _ => None,
        };
        if let Some(view) = world.view(node) {
            self.0.remove(&node);
            return files_in(view);
        }
        let durable = world.durable(node)?;
        if self.0.get(&node).is_none_or(|(known, _)| known != durable) {
            let files = files_in(&AnyNode::boot(world.config(node)?, durable).view())?;
            self.0.insert(node, (durable.clone(), files));
        }
        self.0.get(&node).map(|(_, files)| files.clone())
    }
}

/// Finds the nodes that the network has cut off from the job. `hubs` are the coordinator in charge and the
/// store.
///
/// A hub is cut off if it reaches no worker. Any other node is cut off if it misses a hub that is not cut off
/// itself, or both hubs.
pub(super) fn cut_off(world: &World<AnyNode>, roster: Roster, hubs: [NodeId; 2]) -> BTreeSet<NodeId> {
    let is_closed = |one, other| {
        world.link_state(one, other) != LinkState::Open || world.link_state(other, one) != LinkState::Open
    };
    let is_alone = |&hub: &NodeId| roster.workers().all(|worker| is_closed(hub, worker));
    let mut cut_off = BTreeSet::new();
    cut_off.extend(hubs.into_iter().filter(is_alone));
    let connected: Vec<NodeId> = hubs.into_iter().filter(|hub| !cut_off.contains(hub)).collect();
    let others = roster.workers().chain(roster.coordinators()).filter(|node| !hubs.contains(node));
    cut_off.extend(
        others.filter(|&node| connected.is_empty() || connected.iter().any(|&hub| is_closed(node, hub))),
    );
    cut_off
}

impl Snapshot {
    /// Returns the latest job of a run; none if no job was accepted yet.
    pub(super) fn of(run: &Playground, down_disks: &mut DownDisks) -> Option<Snapshot> {
        let (world, monitor) = (run.run().timeline().world(), run.run().timeline().system());
        let roster = monitor.roster();
        let (head, store) = (in_charge(world, roster)?, roster.store()?);
        let leading = coordinator(world, head)
            .filter(|view| matches!(view.role, CoordinatorRole::Alone | CoordinatorRole::InCharge));
        let controlled = leading.and_then(|view| view.job.as_ref());
        let known = monitor.known_job(controlled.map(|job| job.id))?;
        let view = JobView { job: known.job.clone(), ..controlled.unwrap_or(known).clone() };
        let AnyNodeConfig::Coordinator(config) = world.config(head)? else { return None };

        let slots = roster.workers().flat_map(|worker| [(worker, Phase::Map), (worker, Phase::Reduce)]);
        let running: Vec<(NodeId, Running)> = slots
            .filter_map(|(worker, phase)| Some((worker, running(world, worker, phase, &view)?)))
            .collect();
        let has_renamed = |running: &Running| {
            running.task.phase == Phase::Map
                && matches!(running.activity, Activity::Renaming | Activity::Reporting)
        };
        let unreported = running.iter().filter(|(_, running)| has_renamed(running));
        let unreported = sort::inserted(unreported.map(|(worker, running)| (running.task.number, *worker)));

        let holders = || roster.workers().chain([store]);
        let mut unreachable = cut_off(world, roster, [head, store]);
        unreachable.extend(holders().filter(|&node| world.view(node).is_none()));
        let attempts = monitor.attempts();
        let first = mapreduce::chain::first_job(&view.job.spec().app).unwrap_or(view.id);
        Some(Snapshot {
            earlier: (first.0..view.id.0)
                .filter_map(|id| monitor.known_job(Some(JobId(id))).cloned())
                .collect(),
            is_controlled: controlled.is_some(),
            attempts: if attempts.job() == view.id { attempts.clone() } else { Attempts::default() },
            running: running.into_iter().map(|(_, running)| running).collect(),
            store,
            disks: sort::inserted(holders().filter_map(|node| Some((node, down_disks.files(world, node)?)))),
            unreachable,
            config: config.coordinator.clone(),
            unreported,
            clock: Clock { now: world.now(), reads: world.clock(head), drift: world.drift(head) },
            view,
        })
    }

    pub(super) fn program(&self) -> &Program {
        &self.view.job.spec().app
    }

    /// Returns the run's own engine. It has the workers' answers in its cache, and no interpreter if the user
    /// has refused programs.
    pub(super) fn engine(&self) -> &Engine {
        &self.config.engine
    }

    pub(super) fn rules(&self) -> Rules {
        self.config.rules
    }

    pub(super) fn maps(&self) -> u32 {
        self.view.job.map_tasks()
    }

    pub(super) fn reduces(&self) -> u32 {
        self.view.job.reduce_tasks()
    }

    /// Returns where the maps keep their output.
    pub(super) fn map_disks(&self) -> MapOutput {
        if self.view.job.is_map_only() { MapOutput::Shared } else { self.config.map_output }
    }

    /// Returns a sentence for each shuffle setting that is in force in this step.
    pub(super) fn shuffle_settings(&self) -> Vec<String> {
        let program = self.program();
        let details = program.module().and_then(|_| self.engine().details(program, &Call::Check).ok());
        details.map(|details| details.shuffle.clone()).unwrap_or_default()
    }

    /// Converts a reading of the coordinator's clock to the run's time, as if that clock had always had its
    /// present pace.
    pub(super) fn true_time(&self, reading: Time) -> Time {
        let Clock { now, reads, drift } = self.clock;
        let ahead =
            (i128::from(reading.0) - i128::from(reads.0)) * 1_000_000 / (1_000_000 + i128::from(drift));
        Time(u64::try_from(i128::from(now.0) + ahead).unwrap_or(0))
    }

    /// Returns when an attempt times out that began at this reading of the coordinator's clock; none if no
    /// timeout runs now.
    pub(super) fn deadline(&self, since: Time) -> Option<Time> {
        let timeout = self.config.task_timeout().filter(|_| self.is_controlled && self.view.is_running())?;
        Some(self.true_time(since + timeout))
    }

    /// Returns the worker and the number of the attempt whose output counts for a task.
    pub(super) fn counted(&self, task: TaskId) -> Option<(NodeId, u32)> {
        match self.view.task(task)?.state {
            TaskState::Completed { worker, attempt } => Some((worker, attempt)),
            TaskState::Idle | TaskState::InProgress { .. } => None,
        }
    }

    /// Returns the node on which a task's output is or should be; none for local output that no living
    /// attempt has written.
    pub(super) fn holder(&self, task: TaskId) -> Option<NodeId> {
        match (task.phase, self.map_disks()) {
            (Phase::Map, MapOutput::Local) => {
                let counted = self.counted(task).map(|(worker, _)| worker);
                counted.or_else(|| self.unreported.get(&task.number).copied())
            }
            _ => Some(self.store),
        }
    }

    pub(super) fn file_at(&self, node: NodeId, file: File) -> Option<&StoredFile> {
        self.disks.get(&node)?.files.get(&FileName { job: self.view.id, file })
    }

    /// Returns true if all output files have been written, and are empty.
    pub(super) fn has_empty_output(&self) -> bool {
        let is_empty = |number| self.file(File::Output(number)).is_some_and(StoredFile::is_empty);
        (0..self.view.job.output_files()).all(is_empty)
    }

    /// Returns an intermediate or output file under its final name.
    pub(super) fn file(&self, file: File) -> Option<&StoredFile> {
        self.file_at(self.holder(self.view.job.task_of(file)?)?, file)
    }

    /// Returns the files of this job on a node, from the name `first` on.
    pub(super) fn files_from(&self, node: NodeId, first: File) -> impl Iterator<Item = (File, &StoredFile)> {
        let job = self.view.id;
        let files = self
            .disks
            .get(&node)
            .into_iter()
            .flat_map(move |disk| disk.files.range(FileName { job, file: first }..));
        files.take_while(move |(name, _)| name.job == job).map(|(name, file)| (name.file, file))
    }

    /// Returns all temporary files, each with its node.
    pub(super) fn temporary_files(&self) -> impl Iterator<Item = (NodeId, File, &StoredFile)> {
        self.disks.keys().flat_map(|&node| {
            self.files_from(node, File::FIRST_TEMPORARY).map(move |(name, file)| (node, name, file))
        })
    }

    /// Returns true if a map has written its files, or counts as completed although they are gone.
    pub(super) fn has_mapped(&self, map: u32) -> bool {
        let task = TaskId::map(map);
        self.counted(task).is_some() || self.file(self.view.job.file_of(task, 0)).is_some()
    }

    /// Returns the maps whose files the furthest attempt at a reduce task has fetched; none if no attempt
    /// counts or runs.
    pub(super) fn fetched_by(&self, reduce: u32) -> Option<Vec<u32>> {
        let task = TaskId::reduce(reduce);
        self.view.task(task)?;
        let has_failed = || self.view.failure.as_ref().is_some_and(|failed| failed.task == task);
        if self.counted(task).is_some() || self.file(File::Output(reduce)).is_some() || has_failed() {
            return Some((0..self.maps()).collect());
        }
        let attempts = self.running.iter().filter(|running| running.task == task);
        attempts.map(|running| running.fetched(self.maps())).max_by_key(Vec::len)
    }

    /// Returns a text that changes whenever a record, a lineage or a list of files may change.
    pub(super) fn version(&self) -> String {
        let view = &self.view;
        let mut version = Fingerprint::default();
        version.absorb(&(
            view.id,
            view.job.hash(),
            view.stage,
            view.maps.sum(),
            view.reduces.sum(),
            self.rules(),
        ));
        self.disks.values().for_each(|disk| version.absorb(&disk.files.sum()));
        // A crash changes no file, but makes orphans of the worker's temporary files.
        let is_writing =
            |one: &&Running| matches!(one.activity, Activity::Writing { .. } | Activity::Renaming);
        self.running.iter().filter(is_writing).for_each(|one| version.absorb(&(one.task, one.attempt)));
        version.absorb(&self.unreported.iter().collect::<Vec<_>>());
        for Running { task, attempt, progress, .. } in
            self.running.iter().filter(|one| one.task.phase == Phase::Reduce)
        {
            let missing = (progress.requested.len() + progress.queued.len() + progress.awaited.len()) as u64;
            version.absorb(&(task, attempt, missing, progress.has_given_up));
        }
        format!("{:016x}", version.value())
    }

    /// Returns the worker of the last attempt at each map whose local output was given up.
    pub(super) fn lost_outputs(&self) -> BTreeMap<u32, NodeId> {
        let lost = self.attempts.iter().filter(|attempt| {
            self.map_disks() == MapOutput::Local
                && attempt.task.phase == Phase::Map
                && attempt.end == End::Lost
        });
        sort::inserted(lost.map(|attempt| (attempt.task.number, attempt.worker)))
    }
}

impl Running {
    /// Returns the maps whose files have fully arrived at this attempt of a reduce task.
    pub(super) fn fetched(&self, maps: u32) -> Vec<u32> {
        let mut has_arrived = vec![!self.progress.has_given_up; maps as usize];
        for &map in self.progress.requested.iter().chain(&self.progress.queued).chain(&self.progress.awaited)
        {
            if let Some(has_arrived) = has_arrived.get_mut(map as usize) {
                *has_arrived = false;
            }
        }
        (0..maps).filter(|&map| has_arrived[map as usize]).collect()
    }
}

/// Returns the attempt that a worker makes in this phase of the job, if it makes one.
fn running(world: &World<AnyNode>, node: NodeId, phase: Phase, job: &JobView) -> Option<Running> {
    let (AnyNode::Worker(worker), View::Worker(view)) = (world.node(node)?, world.view(node)?) else {
        return None;
    };
    let (assignment, activity) = view.attempt_in(phase).filter(|(assignment, _)| assignment.job == job.id)?;
    let work = match world.config(node)? {
        AnyNodeConfig::Worker(config) if config.is_paper() && phase == Phase::Reduce => {
            mapreduce::Timer::ReduceWork
        }
        _ => mapreduce::Timer::Work,
    };
    let work = world.timers(node).find(|(timer, _)| *timer == Timer::Worker(work));
    let transfers = world.flights().filter_map(|flight| {
        let file = match &flight.body {
            Message::MapReduce(FileReply { call, outcome: FileOutcome::Chunk { .. } })
                if flight.to == node =>
            {
                worker.file_read_by(*call)?
            }
            Message::MapReduce(FileMessage { request: FileRequest::Append { file, .. }, .. })
                if flight.from == node =>
            {
                *file
            }
            _ => return None,
        };
        Some((flight.id.0, file.file))
    });
    Some(Running {
        transfers: transfers.collect(),
        task: assignment.task,
        attempt: assignment.attempt,
        activity,
        progress: worker.progress_in(phase)?,
        work: work.map(|(_, armed)| armed),
    })
}
