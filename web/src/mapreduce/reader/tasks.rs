//! The tasks of a job with their attempts and the sizes of their files. No file is read here.

use super::snapshot::{Running, Snapshot};
use crate::mapreduce::job::attempt_stage;
use crate::run::moment::Micros;
use serde::{Deserialize, Serialize};
use splitbrain::cluster::attempts::End;
use splitbrain::node::NodeId;
use splitbrain::protocols::mapreduce::locality::Locality;
use splitbrain::protocols::mapreduce::{Activity, File, Phase, Rule, Task, TaskId, TaskState};
use std::collections::BTreeMap;
use tsify::Tsify;

/// Names a task of a job.
#[derive(Clone, Copy, PartialEq, Serialize, Deserialize, Tsify)]
pub(super) struct TaskRef {
    #[tsify(type = "\"map\" | \"reduce\"")]
    phase: Phase,
    /// From 0.
    number: u32,
}

impl From<TaskId> for TaskRef {
    fn from(TaskId { phase, number }: TaskId) -> TaskRef {
        TaskRef { phase, number }
    }
}

impl From<TaskRef> for TaskId {
    fn from(TaskRef { phase, number }: TaskRef) -> TaskId {
        TaskId { phase, number }
    }
}

/// A task with its attempts and its output.
#[derive(Clone, PartialEq, Serialize, Tsify)]
pub(super) struct FlowTask {
    #[tsify(type = "\"map\" | \"reduce\"")]
    phase: Phase,
    number: u32,
    /// What the coordinator believes: a task whose worker has crashed is running until its timeout.
    #[tsify(type = "\"idle\" | \"running\" | \"done\"")]
    state: &'static str,
    /// Oldest first. A run remembers the last 4,096 attempts of a job.
    attempts: Vec<FlowAttempt>,
    /// The `attempt` whose output counts.
    counted: Option<u32>,
    /// Its files under their final names.
    output: Option<TaskOutput>,
}

/// The output of a task.
#[derive(Clone, PartialEq, Serialize, Tsify)]
struct TaskOutput {
    /// The store, or a worker.
    at: NodeId,
    bytes: u64,
    /// It is unreachable while its node is down or cut off, and lost if its disk was wiped or the coordinator
    /// has given it up.
    #[tsify(type = "\"available\" | \"unreachable\" | \"lost\"")]
    state: &'static str,
}

/// An attempt at a task.
#[derive(Clone, PartialEq, Serialize, Tsify)]
#[serde(rename_all = "camelCase")]
struct FlowAttempt {
    /// Identifies the attempt among those at its task.
    attempt: u32,
    /// Its place among them, from 1.
    ordinal: u32,
    worker: NodeId,
    backup: bool,
    from: Micros,
    to: Option<Micros>,
    #[tsify(type = "\"running\" | \"committed\" | \"late\" | \"failed\" | \"crashed\" | \"lost\"")]
    end: End,
    /// The reason for its end, if there is more to say.
    note: String,
    /// The time of its timeout, as long as the coordinator waits for it.
    deadline: Option<Micros>,
    /// The time at which it timed out, or its worker was marked as failed.
    overdue_at: Option<Micros>,
    /// Null unless its worker is making it now.
    activity: Option<AttemptActivity>,
    temporary: Option<TemporaryFiles>,
    /// The name of its temporary files, without the number of the part at the end.
    temporary_prefix: String,
    /// The time at which its temporary files got their final names.
    renamed_at: Option<Micros>,
    /// For a reduce with an activity: the maps whose files have fully arrived.
    fetched: Option<Vec<u32>>,
    /// For a reduce with an activity: the maps whose files it is asking for.
    fetching: Option<Vec<u32>>,
    transfers: Vec<AttemptTransfer>,
    /// Null unless it is a map in the paper's MapReduce.
    read: Option<SplitRead>,
    /// For a reduce: the end of its shuffle.
    fetched_at: Option<Micros>,
}

/// From where a map reads its split.
#[derive(Clone, PartialEq, Serialize, Tsify)]
struct SplitRead {
    /// A worker with a replica, or the store.
    from: NodeId,
    #[tsify(type = "\"local\" | \"rack\" | \"remote\"")]
    locality: Locality,
}

/// A message in flight that carries data to an attempt that reads, or from one that writes.
#[derive(Clone, PartialEq, Serialize, Tsify)]
struct AttemptTransfer {
    /// Its id among the flights of the frame.
    flight: u64,
    /// For a reduce that reads: the map. For a map that writes: the partition. Otherwise 0.
    part: u32,
}

/// What a worker does in an attempt.
#[derive(Clone, PartialEq, Serialize, Tsify)]
struct AttemptActivity {
    /// The reading of a reduce task is the shuffle.
    #[tsify(type = "\"reading\" | \"computing\" | \"writing\" | \"renaming\" | \"reporting\"")]
    stage: &'static str,
    /// The bytes that are read or written; 0 in the other steps.
    done: u64,
    /// The bytes to read or to write.
    total: u64,
    /// While a reduce reads: the number of maps whose completion it waits for.
    awaited: u32,
    /// The beginning of the computing time.
    since: Option<Micros>,
    /// The end of the computing time.
    until: Option<Micros>,
}

/// The temporary files of an attempt.
#[derive(Clone, PartialEq, Serialize, Tsify)]
struct TemporaryFiles {
    at: NodeId,
    bytes: u64,
    /// The size of each file.
    parts: Vec<u64>,
    /// True if no worker is making the attempt any more.
    abandoned: bool,
}

/// The bytes that a job has moved. A task counts with its furthest living or counted attempt, so lost work
/// makes the numbers fall.
#[derive(Clone, Copy, Default, Serialize, Tsify)]
pub(super) struct JobBytes {
    /// Read by map tasks.
    input: u64,
    /// Fetched by reduce tasks.
    shuffle: u64,
    /// Written by reduce tasks.
    output: u64,
}

/// All tasks of a job.
#[derive(Default)]
pub(super) struct Tasks {
    pub(super) maps: Vec<FlowTask>,
    pub(super) reduces: Vec<FlowTask>,
    /// The sizes of the intermediate files, map by map.
    pub(super) matrix: Vec<u32>,
    pub(super) partition_bytes: Vec<u64>,
    pub(super) bytes: JobBytes,
}

impl Tasks {
    pub(super) fn of(job: &Snapshot) -> Tasks {
        let all = |phase| {
            job.view
                .tasks(phase)
                .iter()
                .map(move |(&number, task)| new_task(job, TaskId { phase, number }, *task))
        };
        let mut tasks = Tasks {
            maps: all(Phase::Map).collect(),
            reduces: all(Phase::Reduce).collect(),
            ..Tasks::default()
        };
        tasks.add_outputs(job);
        tasks.add_attempts(job);
        tasks.add_temporary_files(job);
        job.running.iter().for_each(|running| tasks.add_activity(job, running));
        tasks.add_up_bytes(job);
        tasks
    }

    fn task(&mut self, id: TaskId) -> Option<&mut FlowTask> {
        match id.phase {
            Phase::Map => self.maps.get_mut(id.number as usize),
            Phase::Reduce => self.reduces.get_mut(id.number as usize),
        }
    }

    fn attempt(&mut self, id: TaskId, number: u32) -> Option<&mut FlowAttempt> {
        self.task(id)?.attempts.iter_mut().rfind(|attempt| attempt.attempt == number)
    }

    fn add_outputs(&mut self, job: &Snapshot) {
        let reduces = self.reduces.len();
        self.matrix = vec![0; self.maps.len() * reduces];
        self.partition_bytes = vec![0; reduces];
        let lost = job.lost_outputs();
        for task in self.maps.iter_mut().chain(&mut self.reduces) {
            let id = TaskId { phase: task.phase, number: task.number };
            let holder = job.holder(id);
            let first = job.view.job.file_of(id, 0);
            let files = holder.into_iter().flat_map(|node| job.files_from(node, first));
            let mut bytes = None;
            for (name, file) in files.take_while(|(name, _)| job.view.job.task_of(*name) == Some(id)) {
                *bytes.get_or_insert(0) += file.len();
                if let File::Intermediate { map, reduce } = name
                    && (reduce as usize) < reduces
                {
                    self.matrix[map as usize * reduces + reduce as usize] =
                        file.len().try_into().unwrap_or(u32::MAX);
                    self.partition_bytes[reduce as usize] += file.len();
                }
            }
            let lost_at = match id.phase {
                _ if task.counted.is_some() => holder,
                Phase::Map => lost.get(&id.number).copied(),
                Phase::Reduce => None,
            };
            task.output = match holder.zip(bytes) {
                Some((at, bytes)) if job.unreachable.contains(&at) => {
                    Some(TaskOutput { at, bytes, state: "unreachable" })
                }
                Some((at, bytes)) => Some(TaskOutput { at, bytes, state: "available" }),
                None => lost_at.map(|at| TaskOutput { at, bytes: 0, state: "lost" }),
            };
        }
    }

    fn add_attempts(&mut self, job: &Snapshot) {
        for known in job.attempts.iter() {
            let Some(task) = self.task(known.task) else { continue };
            task.attempts.push(FlowAttempt {
                to: known.to.map(|at| at.0),
                end: known.end,
                read: known
                    .read_from
                    .zip(job.config.paper.as_ref())
                    .map(|(from, racks)| SplitRead { from, locality: racks.locality(known.worker, from) }),
                fetched_at: known.fetched_at.map(|at| at.0),
                renamed_at: job.attempts.renamed_at(known).map(|at| at.0),
                note: known.why.clone(),
                overdue_at: known.overdue_at.map(|at| at.0),
                ..new_attempt(task, known.attempt, known.worker, known.backup, known.from.0)
            });
        }
        for phase in [Phase::Map, Phase::Reduce] {
            for (&number, task) in job.view.tasks(phase).iter() {
                let id = TaskId { phase, number };
                for (index, run) in task.runs().enumerate() {
                    // The coordinator also waits for an attempt whose assignment has not reached its worker.
                    if self.attempt(id, run.attempt).is_none()
                        && let Some(task) = self.task(id)
                    {
                        task.attempts.push(new_attempt(
                            task,
                            run.attempt,
                            run.worker,
                            index > 0,
                            job.true_time(run.since).0,
                        ));
                    }
                    if let Some(attempt) = self.attempt(id, run.attempt) {
                        attempt.deadline = job.deadline(run.since).map(|at| at.0);
                    }
                }
            }
        }
    }

    fn add_temporary_files(&mut self, job: &Snapshot) {
        for (at, name, file) in job.temporary_files() {
            let File::Temporary { task, attempt, .. } = name else { continue };
            let Some(attempt) = self.attempt(task, attempt) else { continue };
            // A crash undoes a rename that was not durable yet.
            attempt.renamed_at = None;
            let files = attempt.temporary.get_or_insert(TemporaryFiles {
                at,
                bytes: 0,
                parts: Vec::new(),
                abandoned: true,
            });
            files.bytes += file.len();
            files.parts.push(file.len());
        }
    }

    fn add_activity(&mut self, job: &Snapshot, running: &Running) {
        let Running { task, progress, .. } = running;
        let input_bytes = self.input_bytes(job, *task);
        // Without the rule `atomic-rename`, an attempt writes under the final names.
        let written_in_place =
            self.task(*task).and_then(|task| task.output.as_ref()).map_or(0, |output| output.bytes);
        let Some(attempt) = self.attempt(*task, running.attempt) else { return };
        let (done, total) = match running.activity {
            Activity::Reading { .. } => (progress.bytes_read, input_bytes.max(progress.bytes_read)),
            Activity::Writing { .. } => {
                let in_place = if job.rules().obeys(Rule::AtomicRename) { 0 } else { written_in_place };
                let written = attempt.temporary.as_ref().map_or(in_place, |files| files.bytes);
                (written.min(progress.bytes_to_write), progress.bytes_to_write)
            }
            _ => (0, 0),
        };
        let (since, until) = running.work.map(|timer| (timer.set_at.0, timer.due.0)).unzip();
        attempt.activity = Some(AttemptActivity {
            stage: attempt_stage(running.activity),
            done,
            total,
            awaited: progress.awaited.len() as u32,
            since,
            until,
        });
        if let Some(files) = &mut attempt.temporary {
            files.abandoned = false;
        }
        attempt.transfers.extend(running.transfers.iter().filter_map(|&(flight, file)| {
            let is_writing = matches!(running.activity, Activity::Writing { .. });
            let part = match file {
                File::Split(_) | File::Output(_) if task.phase == Phase::Map => 0,
                File::Intermediate { map, .. } if task.phase == Phase::Reduce => map,
                // A copy of a message of the worker's previous attempt may still be in flight.
                File::Temporary { task: of, part, .. } if is_writing && of == *task => part,
                File::Intermediate { reduce, .. } if is_writing && file.task() == Some(*task) => reduce,
                File::Output(_) if is_writing && file.task() == Some(*task) => 0,
                _ => return None,
            };
            Some(AttemptTransfer { flight, part })
        }));
        if task.phase == Phase::Reduce {
            attempt.fetched = Some(running.fetched(job.maps()));
            attempt.fetching = Some(progress.requested.clone());
        }
    }

    fn input_bytes(&self, job: &Snapshot, task: TaskId) -> u64 {
        match task.phase {
            Phase::Map => job
                .view
                .job
                .input(task.number)
                .and_then(|input| input.text.as_ref())
                .map_or(0, |text| text.len()),
            Phase::Reduce => self.partition_bytes.get(task.number as usize).copied().unwrap_or(0),
        }
    }

    fn add_up_bytes(&mut self, job: &Snapshot) {
        let mut read_by_running: BTreeMap<TaskId, u64> = BTreeMap::new();
        for running in job.running.iter().filter(|running| !running.progress.has_given_up) {
            let read = match running.activity {
                Activity::Reading { .. } => running.progress.bytes_read,
                _ => self.input_bytes(job, running.task),
            };
            let most = read_by_running.entry(running.task).or_default();
            *most = read.max(*most);
        }
        let mut bytes = JobBytes::default();
        for task in self.maps.iter().chain(&self.reduces) {
            let id = TaskId { phase: task.phase, number: task.number };
            // The coordinator goes on counting a map whose output was wiped, until a reduce task reports
            // that.
            let is_lost = task.output.as_ref().is_some_and(|output| output.state == "lost");
            let read = match task.counted.filter(|_| !is_lost) {
                Some(_) => self.input_bytes(job, id),
                None => read_by_running.get(&id).copied().unwrap_or(0),
            };
            match task.phase {
                Phase::Map => bytes.input += read,
                Phase::Reduce => bytes.shuffle += read,
            }
            if task.phase != job.view.job.last_phase() {
                continue;
            }
            let temporary = task.attempts.iter().filter_map(|attempt| attempt.temporary.as_ref());
            let written = temporary.filter(|files| !files.abandoned).map(|files| files.bytes);
            bytes.output += written.chain(task.output.as_ref().map(|output| output.bytes)).max().unwrap_or(0);
        }
        self.bytes = bytes;
    }
}

fn new_task(job: &Snapshot, id: TaskId, task: Task) -> FlowTask {
    let state = match task.state {
        TaskState::Idle => "idle",
        TaskState::InProgress { .. } => "running",
        TaskState::Completed { .. } => "done",
    };
    let counted = job.counted(id).map(|(_, attempt)| attempt);
    FlowTask { phase: id.phase, number: id.number, state, attempts: Vec::new(), counted, output: None }
}

/// Returns the next attempt at a task, just begun.
fn new_attempt(task: &FlowTask, attempt: u32, worker: NodeId, backup: bool, from: Micros) -> FlowAttempt {
    FlowAttempt {
        attempt,
        ordinal: task.attempts.len() as u32 + 1,
        worker,
        backup,
        from,
        to: None,
        end: End::Running,
        note: String::new(),
        deadline: None,
        overdue_at: None,
        activity: None,
        temporary: None,
        temporary_prefix: format!("tmp-{}-{}-{attempt}-", task.phase, task.number),
        renamed_at: None,
        fetched: None,
        fetching: None,
        transfers: Vec::new(),
        read: None,
        fetched_at: None,
    }
}
