//! The flow of a job, which the page asks for with every frame: its splits, tasks and nodes. Only what has
//! changed is sent again.

use super::chain::Chain;
use super::snapshot::{Snapshot, cut_off};
use super::tasks::{FlowTask, JobBytes, TaskRef, Tasks};
use crate::Playground;
use crate::mapreduce::job::{attempt_stage, output_is_equal, phase};
use crate::run::moment::Micros;
use js_sys::Uint32Array;
use serde::{Serialize, Serializer};
use splitbrain::cluster::nodes::{self, AnyNode, Content, View};
use splitbrain::cluster::roster::{coordinator, in_charge};
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::coordinator::PING_TIMEOUT;
use splitbrain::protocols::mapreduce::{
    Assignment, Bytes, CoordinatorRole, Counters, File, Hash, MapOutput, Records, Stage, WorkerContent,
    WorkerFile, chain,
};
use splitbrain::sim::{Status, World};
use tsify::Tsify;

/// The latest job and the nodes that run it, at one moment.
#[derive(Clone, Serialize, Tsify)]
pub(super) struct Flow {
    /// Null before the first job. While no coordinator is in charge, it is the job as the last one knew it.
    job: Option<FlowJob>,
    /// The input of each map task.
    splits: Vec<FlowSplit>,
    maps: Vec<FlowTask>,
    reduces: Vec<FlowTask>,
    /// The size of the file `mr-M-R` in bytes, at the index `M * reduces.length + R`; 0 if it is empty or not
    /// there.
    #[serde(serialize_with = "as_typed_array")]
    #[tsify(type = "Uint32Array")]
    matrix: Vec<u32>,
    coordinators: Vec<FlowCoordinator>,
    store: FlowNode,
    workers: Vec<FlowWorker>,
}

/// The settings and the totals of a job.
#[derive(Clone, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FlowJob {
    id: u32,
    /// The program's name, such as `word-count` or `script`.
    app: &'static str,
    #[tsify(type = "\"whole\" | \"lines\"")]
    records: Records,
    /// True if the job asks for a combiner.
    combine: bool,
    #[tsify(type = "\"loading\" | \"map\" | \"reduce\" | \"done\" | \"failed\"")]
    phase: Stage,
    /// An unfinished job waits while none of its replicated coordinators is in charge, and is aborted if it
    /// was lost with a coordinator.
    #[tsify(type = "\"running\" | \"waiting\" | \"aborted\"")]
    control: &'static str,
    #[tsify(type = "\"shared\" | \"local\"")]
    intermediate: MapOutput,
    #[tsify(type = "\"lab\" | \"paper\"")]
    map_reduce: &'static str,
    /// The silence after which a worker is marked as failed. Null in the lab, where tasks time out instead.
    ping_timeout: Option<Micros>,
    task_timeout: Micros,
    backup_after: Option<Micros>,
    submitted_at: Micros,
    done_at: Option<Micros>,
    maps_done: u32,
    reduces_done: u32,
    input_bytes: u64,
    input_lines: u64,
    /// The pairs of the completed maps, before the combiner.
    pairs_emitted: u64,
    /// The same after the combiner; null if no combiner has run.
    pairs_combined: Option<u64>,
    skipped_records: u64,
    /// The size of each reduce task's intermediate files.
    partition_bytes: Vec<u64>,
    bytes: JobBytes,
    /// True if the output equals that of a sequential run; null until that is known.
    equal: Option<bool>,
    /// The task that made the job fail.
    failed: Option<TaskRef>,
    /// Null unless the program has several steps or rounds.
    chain: Option<Chain>,
    /// Changes whenever a record, a lineage or a list of files may change.
    version: String,
}

/// The input of a map task.
#[derive(Clone, PartialEq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FlowSplit {
    /// The name of the file that it is a part of.
    name: String,
    first_line: u32,
    lines: u64,
    bytes: u64,
    /// True once it is in the store.
    loaded: bool,
    /// The workers that have it on their disks.
    replicas: Vec<NodeId>,
}

/// A node that takes part in jobs.
#[derive(Clone, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FlowNode {
    id: NodeId,
    name: String,
    #[tsify(type = "\"up\" | \"down\" | \"paused\"")]
    status: &'static str,
    /// True if the network separates it from the job.
    cut_off: bool,
}

/// A coordinator.
#[derive(Clone, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FlowCoordinator {
    id: NodeId,
    name: String,
    #[tsify(type = "FlowNode[\"status\"]")]
    status: &'static str,
    cut_off: bool,
    /// Null while it is down.
    #[tsify(type = "\"alone\" | \"standby\" | \"taking-over\" | \"in-charge\" | null")]
    role: Option<CoordinatorRole>,
}

/// A worker.
#[derive(Clone, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FlowWorker {
    id: NodeId,
    name: String,
    #[tsify(type = "FlowNode[\"status\"]")]
    status: &'static str,
    cut_off: bool,
    /// In per cent of the usual speed.
    speed: u32,
    /// Its task in the latest job.
    task: Option<TaskRef>,
    attempt: Option<u32>,
    /// Its reduce task while `task` is a map.
    beside: Option<TaskRef>,
    /// True if the coordinator has marked it as failed.
    dead: bool,
    /// Null while it is down.
    #[tsify(type = "AttemptActivity[\"stage\"] | \"idle\" | null")]
    stage: Option<&'static str>,
}

fn as_typed_array<S: Serializer>(numbers: &[u32], serializer: S) -> Result<S::Ok, S::Error> {
    serde_wasm_bindgen::preserve::serialize(&Uint32Array::from(numbers), serializer)
}

/// The number of lines in each split of a job. They are counted once.
#[derive(Default)]
pub(super) struct SplitSizes(Option<(Hash, Vec<u64>)>);

impl SplitSizes {
    fn splits(&mut self, world: &World<AnyNode>, job: &Snapshot) -> Vec<FlowSplit> {
        let (hash, inputs) = (job.view.job.hash(), &job.view.job.spec().inputs);
        self.0.take_if(|(known, _)| *known != hash);
        let (_, lines) = self.0.get_or_insert_with(|| {
            let lines = |text: &Bytes| text.text().lines().count() as u64;
            (hash, inputs.iter().map(|input| input.text.as_ref().map_or(0, lines)).collect())
        });
        let splits = (0..).zip(inputs.iter()).zip(lines.iter()).map(|((map, input), &lines)| {
            let bytes = input.text.as_ref().map_or(0, Bytes::len);
            let is_stored =
                || job.file_at(job.store, File::Split(map)).is_some_and(|file| file.len() == bytes);
            let loaded = job.view.stage > Stage::Loading || is_stored();
            FlowSplit {
                name: String::from(&*input.name),
                first_line: input.first_line.get(),
                lines,
                bytes,
                loaded,
                replicas: replicas(world, job, map),
            }
        });
        splits.collect()
    }
}

/// Returns the workers that have a map's split on their disks, also those that are down.
fn replicas(world: &World<AnyNode>, job: &Snapshot, map: u32) -> Vec<NodeId> {
    let Some(racks) = &job.config.paper else { return Vec::new() };
    let split = chain::split(job.program(), job.view.id, map);
    let mut holders = racks.holders(split.file);
    holders.retain(|&worker| {
        let file =
            world.durable(worker).and_then(|files| files.get(&nodes::File::Worker(WorkerFile::Replicas)));
        let Some(Content::Worker(WorkerContent::Replicas(replicas))) = file else { return false };
        replicas.get(split).is_some()
    });
    holders
}

/// Returns the flow of a run whose latest job is `job`; none if the run has no workers.
pub(super) fn flow(run: &Playground, job: Option<&Snapshot>, sizes: &mut SplitSizes) -> Option<Flow> {
    let (world, monitor) = (run.run().timeline().world(), run.run().timeline().system());
    let roster = monitor.roster();
    let (head, store) = (in_charge(world, roster)?, roster.store()?);
    let cut_off = cut_off(world, roster, [head, store]);
    let node = |id| {
        let status = match world.status(id) {
            Status::Up => "up",
            Status::Down => "down",
            Status::Paused => "paused",
        };
        FlowNode { id, name: roster.name(id), status, cut_off: cut_off.contains(&id) }
    };
    let coordinators = roster.coordinators().map(node).map(|FlowNode { id, name, status, cut_off }| {
        FlowCoordinator { id, name, status, cut_off, role: coordinator(world, id).map(|view| view.role) }
    });
    let workers = roster.workers().map(node).map(|FlowNode { id, name, status, cut_off }| {
        let view = if let Some(View::Worker(view)) = world.view(id) { Some(view) } else { None };
        let is_of_job = |assignment: &&Assignment| Some(assignment.job) == job.map(|job| job.view.id);
        let assignment = view.and_then(|view| view.attempt.as_ref()).filter(is_of_job);
        let beside = view.and_then(|view| Some(&view.beside.as_ref()?.0)).filter(is_of_job);
        let (task, attempt) =
            assignment.map(|assignment| (assignment.task.into(), assignment.attempt)).unzip();
        let speed = world.config(id).map_or(100, |config| config.speed());
        FlowWorker {
            id,
            name,
            status,
            cut_off,
            speed,
            task,
            attempt,
            beside: beside.map(|assignment| assignment.task.into()),
            dead: coordinator(world, head).is_some_and(|view| view.dead.contains(&id)),
            stage: view.map(|view| attempt_stage(view.activity)),
        }
    });
    let splits = job.map(|job| sizes.splits(world, job)).unwrap_or_default();
    let Tasks { maps, reduces, matrix, partition_bytes, bytes } = job.map(Tasks::of).unwrap_or_default();
    let job = job.map(|job| {
        let Snapshot { view, config, .. } = job;
        let has_died = roster
            .coordinators()
            .filter_map(|id| coordinator(world, id))
            .any(|one| one.died == Some(view.id));
        let control = match () {
            () if job.is_controlled || phase(view) >= Stage::Done => "running",
            () if config.replicated && !has_died => "waiting",
            () => "aborted",
        };
        FlowJob {
            id: view.id.0,
            app: job.program().name(),
            records: view.job.spec().records,
            combine: view.job.spec().combine,
            phase: phase(view),
            control,
            intermediate: job.map_disks(),
            map_reduce: if config.is_paper() { "paper" } else { "lab" },
            ping_timeout: config.is_paper().then_some(PING_TIMEOUT.0),
            task_timeout: config.timeout.0,
            backup_after: config.backup_after.map(|span| span.0),
            submitted_at: job.true_time(view.submitted_at).0,
            done_at: view.done_at.filter(|_| !view.stage.is_between_steps()).map(|at| job.true_time(at).0),
            maps_done: view.maps_completed,
            reduces_done: view.reduces_completed,
            input_bytes: splits.iter().map(|split| split.bytes).sum(),
            input_lines: splits.iter().map(|split| split.lines).sum(),
            pairs_emitted: view.counters.get(Counters::MAP_PAIRS),
            pairs_combined: Some(view.counters.get(Counters::COMBINED_PAIRS)).filter(|&pairs| pairs > 0),
            skipped_records: view.counters.get(Counters::SKIPPED),
            partition_bytes,
            bytes,
            equal: output_is_equal(view, monitor),
            chain: job.chain(),
            failed: view.failure.as_ref().map(|failed| failed.task.into()),
            version: job.version(),
        }
    });
    let (coordinators, workers) = (coordinators.collect(), workers.collect());
    Some(Flow { job, splits, maps, reduces, matrix, coordinators, store: node(store), workers })
}

/// A flow, or its changes since an earlier update.
#[derive(Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
pub(super) struct FlowUpdate {
    /// The number of this update, from 1.
    serial: u32,
    /// If false, `flow` has only the tasks that have changed, and its splits and its matrix are empty unless
    /// they have changed.
    is_whole: bool,
    flow: Flow,
}

/// Remembers the last flow that was sent, with its number.
#[derive(Default)]
pub(super) struct FlowSender {
    serial: u32,
    sent: Option<Flow>,
}

impl FlowSender {
    /// Returns the update that brings a receiver from the update `serial` to `flow`.
    pub(super) fn update(&mut self, flow: Flow, serial: u32) -> FlowUpdate {
        let shape = |flow: &Flow| (flow.maps.len(), flow.reduces.len());
        let known = self.sent.take().filter(|sent| serial == self.serial && shape(sent) == shape(&flow));
        let changed = |before: &[FlowTask], now: &[FlowTask]| {
            now.iter().zip(before).filter(|(now, before)| now != before).map(|(now, _)| now.clone()).collect()
        };
        let changes = known.map(|known| Flow {
            job: flow.job.clone(),
            splits: if known.splits == flow.splits { Vec::new() } else { flow.splits.clone() },
            maps: changed(&known.maps, &flow.maps),
            reduces: changed(&known.reduces, &flow.reduces),
            matrix: if known.matrix == flow.matrix { Vec::new() } else { flow.matrix.clone() },
            coordinators: flow.coordinators.clone(),
            store: flow.store.clone(),
            workers: flow.workers.clone(),
        });
        self.serial = self.serial.checked_add(1).unwrap_or(1);
        let update = FlowUpdate {
            serial: self.serial,
            is_whole: changes.is_none(),
            flow: changes.unwrap_or_else(|| flow.clone()),
        };
        self.sent = Some(flow);
        update
    }
}
