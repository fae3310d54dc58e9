//! Tests of what the paper has and the lab lacks: its scheduling (`Config::paper`) with the long polls that
//! it needs, chains of jobs, and ordered keys.

mod long_polls;
mod pings;
mod placement;
mod shuffle;
mod standbys;
mod slots;
mod replicas;
mod fetching;
mod jobs;
mod chains;
mod key_order;

use super::*;
use crate::protocols::mapreduce::locality::Racks;
use crate::protocols::mapreduce::message::JobStatus;

const WORKERS: [NodeId; 3] = [W1, W2, W3];

/// Returns the configuration for three workers in one rack. Each of them has every split, so maps are handed
/// out in order.
fn paper() -> Config {
    paper_in(Racks::new(WORKERS.map(|worker| (worker, 0)).into()))
}

fn paper_in(racks: Racks) -> Config {
    Config { paper: Some(racks), long_poll: true, map_output: MapOutput::Local, ..config() }
}

/// Returns a coordinator with a job of four maps and two reduce tasks.
fn coordinator(config: &Config) -> Harness<Coordinator> {
    Harness::loaded(&job(Program::WordCount, 2), config)
}

/// Six workers in three racks of two, by their distance from the replicas of split 0.
struct Places {
    racks: Racks,
    /// The only holder in its rack.
    holder: NodeId,
    /// The other worker in the rack of `holder`.
    neighbour: NodeId,
    /// The other two holders, which share a rack.
    far_holders: [NodeId; 2],
    /// A worker in the rack without a replica.
    remote: NodeId,
}

impl Places {
    fn new() -> Places {
        let workers: Vec<(NodeId, u16)> = (2..8).map(|id| (NodeId(id), id / 2)).collect();
        let racks = Racks::new(workers.clone());
        let [holder, second, third] = racks.holders(SPLIT.file)[..] else {
            panic!("a split has three replicas")
        };

        let racks_with_replicas = [holder.0 / 2, second.0 / 2];
        let (remote, _) = workers.into_iter().find(|(_, rack)| !racks_with_replicas.contains(rack)).unwrap();
        // The two workers of a rack differ in the lowest bit of their IDs.
        let neighbour = NodeId(holder.0 ^ 1);
        Places { racks, holder, neighbour, far_holders: [second, third], remote }
    }
}

impl Harness<Coordinator> {
    /// Lets a worker make a new request for a reduce task.
    fn is_asked_for_reduce(&mut self, worker: NodeId) -> Answer {
        let call = self.new_call();
        self.hear(worker, Message::AskForReduce { call });
        self.answer()
    }

    #[track_caller]
    fn hands_out_reduce(&mut self, worker: NodeId) -> Assignment {
        assigned(self.is_asked_for_reduce(worker))
    }

    #[track_caller]
    fn completes_reduce_tasks(&mut self, worker: NodeId, count: u32) {
        for _ in 0..count {
            let reduce = self.hands_out_reduce(worker);
            self.hears_of(worker, &reduce, completed());
        }
    }

    /// Lets all workers but the silent ones answer their ping, and then the ping timer run out.
    fn pings_again(&mut self, silent: &[NodeId]) {
        for worker in (2..8).map(NodeId).filter(|worker| !silent.contains(worker)) {
            self.hear(worker, Message::Pong { incarnation: 1 });
        }
        self.ring(Timer::Ping);
    }

    /// Pings until these workers, which do not answer, are marked as failed.
    fn loses(&mut self, silent: &[NodeId]) {
        for _ in 0..5 {
            self.pings_again(silent);
            if silent.iter().all(|worker| self.node.view().dead.contains(worker)) {
                return;
            }
        }
        panic!("{silent:?} missed five pings, but only {:?} are marked as failed", self.node.view().dead);
    }

    /// Returns the workers that the last input pinged, each with the status that it got.
    fn pinged(&self) -> Vec<(NodeId, Rc<JobStatus>)> {
        let pinged = self.sent().into_iter().filter_map(|(to, message)| match message {
            Message::Ping(status) => Some((to, status)),
            _ => None,
        });
        pinged.collect()
    }

    /// Returns the numbers of the completed maps.
    fn completed_maps(&self) -> Vec<u32> {
        self.job().maps.iter().filter(|(_, task)| task.is_completed()).map(|(&map, _)| map).collect()
    }
}

/// Returns the source of a map whose first attempt this worker has completed.
fn on(worker: NodeId) -> Option<Source> {
    Some(Source { worker, attempt: 1 })
}

/// Returns a status of job 1 in which no worker has failed.
fn status(version: u32, sources: &[Option<Source>]) -> JobStatus {
    JobStatus {
        job: JobId(1),
        version,
        sources: sources.into(),
        sources_end: sources.len() as u32,
        dead: Vec::new(),
    }
}

/// Returns the worker `W1`, which has just asked for a map.
fn worker() -> Harness<Worker> {
    Harness::new(&Config { id: W1, ..paper() })
}

impl Harness<Worker> {
    fn is_pinged(&mut self, status: JobStatus) {
        self.hear(COORDINATOR, Message::Ping(status.into()));
    }

    fn latest_ask_for_reduce(&self) -> Call {
        self.latest(|_, message| match message {
            Message::AskForReduce { call } => Some(*call),
            _ => None,
        })
    }

    /// Answers the worker's latest request for a reduce task.
    fn told_for_reduce(&mut self, answer: Answer) {
        self.hear(COORDINATOR, Message::Answer { call: self.latest_ask_for_reduce(), answer });
    }

    /// Pings the worker, and answers its request with reduce task 0 of a job whose maps have these sources.
    fn begins_to_reduce(&mut self, sources: &[Option<Source>]) {
        self.is_pinged(status(1, sources));
        self.told_for_reduce(Answer::Run(reduce_from(sources)));
    }
}

fn reduce_from(sources: &[Option<Source>]) -> Assignment {
    Assignment { maps: sources.len() as u32, sources: sources.into(), ..assignment(TaskId::reduce(0)) }
}
