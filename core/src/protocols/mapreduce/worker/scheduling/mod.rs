//! The worker's part of scheduling as in the paper (`Config::paper`): it answers pings (§3.3), keeps replicas
//! of splits (§3.4), and runs a reduce task beside its maps, which fetches their output early (§5.3).

mod slots;
mod replicas;
mod shuffle;

pub(super) use shuffle::note_if_awaiting_maps;

use super::{State, Worker, WorkerContent, WorkerFile};
use crate::node::{Files, Outbox};
use crate::protocols::mapreduce::calls::Calls;
use crate::protocols::mapreduce::locality::Replicas;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::{Config, Message, Phase};
use alloc::boxed::Box;
use alloc::rc::Rc;

/// A worker's second slot, and what the coordinator has sent it unasked.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Scheduling {
    /// The state of the slot that is not handling an input. Between inputs that is the reduce slot.
    other_state: State,
    /// The open requests of the slot that `other_state` belongs to.
    other_calls: Calls,
    /// The latest status of the running job.
    status: Rc<JobStatus>,
    replicas: Rc<Replicas>,
}

impl Scheduling {
    /// Restores the replicas from the worker's disk; none if tasks are scheduled as in the lab.
    pub(super) fn boot(config: &Config, durable: &Files<Worker>) -> Option<Box<Scheduling>> {
        if !config.is_paper() {
            return None;
        }

        let replicas = match durable.get(&WorkerFile::Replicas) {
            Some(WorkerContent::Replicas(replicas)) => replicas.clone(),
            _ => Rc::default(),
        };
        Some(Box::new(Scheduling {
            other_state: State::WaitingForJob,
            other_calls: Calls::default(),
            status: Rc::default(),
            replicas,
        }))
    }
}

impl Worker {
    /// Decides from where a new attempt reads: a map from the nearest replica, and a reduce task from the
    /// workers that the latest status names.
    pub(super) fn locate_inputs(&mut self, phase: Phase, out: &mut impl Outbox<Worker>) {
        match phase {
            Phase::Map => self.choose_replica(),
            Phase::Reduce => self.follow_map_outputs(out),
        }
    }

    /// Returns the state of the slot that the view shows: that for maps, unless only the reduce slot is busy.
    pub(super) fn shown_state(&self) -> &State {
        let (reduce_state, _) = self.slot(Phase::Reduce);
        let only_reduces = self.state.attempt().is_none() && reduce_state.attempt().is_some();
        if only_reduces { reduce_state } else { &self.state }
    }
}

pub(super) fn is_answer_to_ping(message: &Message) -> bool {
    matches!(message, Message::Pong { .. })
}
