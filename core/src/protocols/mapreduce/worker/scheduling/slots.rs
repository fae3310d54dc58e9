//! A worker's slots, and the messages that the coordinator sends them unasked.
//!
//! In the paper a machine runs one reduce task beside its maps (§5.3). So a reduce task that waits for maps never takes the place of one,
//! even on the only worker. Both slots run the same code: for an input of the reduce slot, that slot's state and requests change places
//! with those in [`Worker`].

use super::{State, Worker, WorkerContent, WorkerFile};
use crate::base::time::Time;
use crate::node::{Files, Input, NodeId, Outbox};
use crate::protocols::mapreduce::calls::Calls;
use crate::protocols::mapreduce::locality::Replicas;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::{Activity, Assignment, FileRequest, Message, Rule, Timer};
use alloc::rc::Rc;

/// The slot for reduce tasks, and what the coordinator has sent.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Paper {
    pub(super) state: State,
    pub(super) calls: Calls,
    pub(super) status: Rc<JobStatus>,
    pub(super) replicas: Rc<Replicas>,
}

impl Paper {
    pub(super) fn boot(durable: &Files<Worker>) -> Paper {
        let replicas = match durable.get(&WorkerFile::Replicas) {
            Some(WorkerContent::Replicas(replicas)) => replicas.clone(),
            _ => Rc::default(),
        };
        Paper { state: State::Resting, calls: Calls::default(), status: Rc::default(), replicas }
    }
}

impl Worker {
    /// Handles an input in the slot that it is meant for.
    pub(super) fn route_to_slot(&mut self, at: Time, input: Input<Worker>, out: &mut impl Outbox<Worker>) {
        self.enter_slot(self.is_for_reduce(&input));
        match input {
            Input::Timer(Timer::ReduceRetry) => self.handle_input(at, Input::Timer(Timer::Retry), out),
            Input::Timer(Timer::ReduceWork) => self.create_output_files(out),
            Input::Message { from, body: Message::Wake { call, .. } } => {
                // The wake-up call may have overtaken the answer that there is no task.
                if self.calls.get(call).is_some() {
                    self.calls.close(call, &self.config, out);
                    self.state = State::Waiting;
                }
                self.request_task_if_idle(from, out);
            }
            Input::Message { from, body: Message::Ping(status) } => {
                out.send(from, Message::Pong { incarnation: self.incarnation });
                self.receive_status(status, out);
                self.request_task_if_idle(from, out);
                self.enter_slot(false);
                self.leave_dead_replica(out);
            }
            Input::Message { body: Message::MapOutputs(status), .. } => self.receive_status(status, out),
            Input::Message { body: Message::Replicas(replicas), .. } => self.store_replicas(replicas, out),
            Input::Message {
                from,
                body: Message::File { call, request: FileRequest::Read { file, chunk } },
            } if let Some(outcome) = self.read_replica(file, chunk) => {
                out.send(from, Message::FileReply { call, outcome })
            }
            input => self.handle_input(at, input, out),
        }
        self.enter_slot(false);
    }

    /// Makes `state` and `calls` those of the slot for reduce tasks, or of that for maps.
    pub(super) fn enter_slot(&mut self, for_reduce: bool) {
        if let Some(paper) = self.paper.as_mut().filter(|_| self.calls.for_reduce != for_reduce) {
            core::mem::swap(&mut self.state, &mut paper.state);
            self.calls.swap(&mut paper.calls);
        }
    }

    pub(super) fn reduce_beside_map(&self) -> Option<Rc<(Assignment, Activity)>> {
        let reduce = &self.paper.as_ref().filter(|_| self.state.attempt().is_some())?.state;
        Some(Rc::new((reduce.attempt()?.assignment.clone(), reduce.doing())))
    }

    fn is_for_reduce(&self, input: &Input<Worker>) -> bool {
        let Input::Message { body, .. } = input else {
            return matches!(input, Input::Timer(Timer::ReduceRetry | Timer::ReduceWork));
        };
        match *body {
            Message::Answer { call, .. } | Message::Reported { call } | Message::FileReply { call, .. } => {
                self.paper.as_ref().is_some_and(|paper| paper.calls.get(call).is_some())
            }
            Message::Wake { for_reduce, .. } => for_reduce,
            Message::Ping(_) | Message::MapOutputs(_) => true,
            _ => false,
        }
    }

    fn request_task_if_idle(&mut self, coordinator: NodeId, out: &mut impl Outbox<Worker>) {
        self.calls.switch_coordinator(coordinator, &self.config, out);
        match self.state {
            State::Asking | State::Attempting(_) => {}
            State::Gone if !self.config.rules.has(Rule::AskAgain) => {}
            _ => {
                if !self.calls.for_reduce {
                    out.cancel_timer(Timer::Poll);
                }
                self.request_task(out);
            }
        }
    }
}
