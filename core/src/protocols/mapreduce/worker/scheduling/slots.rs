//! A worker's slots, and the messages that the coordinator sends them unasked.
//!
//! In the paper a machine runs one reduce task beside its maps (§5.3). So a reduce task that waits for maps
//! never takes the place of one, even on the only worker. Both slots run the same code: for an input of the
//! reduce slot, that slot's state and requests change places with those in [`Worker`].

use super::{State, Worker};
use crate::base::time::Time;
use crate::node::{Input, NodeId, Outbox};
use crate::protocols::mapreduce::calls::Calls;
use crate::protocols::mapreduce::message::JobStatus;
use crate::protocols::mapreduce::{Activity, Assignment, Call, FileRequest, Message, Phase, Rule, Timer};
use alloc::rc::Rc;

impl Worker {
    /// Handles an input in the slot that it is meant for.
    pub(in crate::protocols::mapreduce::worker) fn route_to_slot(
        &mut self,
        at: Time,
        input: Input<Worker>,
        out: &mut impl Outbox<Worker>,
    ) {
        self.enter_slot(self.slot_for(&input));

        match input {
            Input::Timer(Timer::ReduceRetry) => self.handle_input(at, Input::Timer(Timer::Retry), out),
            Input::Timer(Timer::ReduceWork) => self.create_output_files(out),
            Input::Message { from, body: Message::Wake { call, .. } } => self.handle_wake_up(from, call, out),
            Input::Message { from, body: Message::Ping(status) } => self.handle_ping(from, status, out),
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

        self.enter_slot(Phase::Map);
    }

    /// Returns the phase whose slot handles an input.
    fn slot_for(&self, input: &Input<Worker>) -> Phase {
        let is_for_reduce = match input {
            Input::Message { body, .. } => self.is_message_for_reduce_slot(body),
            _ => matches!(input, Input::Timer(Timer::ReduceRetry | Timer::ReduceWork)),
        };
        if is_for_reduce { Phase::Reduce } else { Phase::Map }
    }

    fn is_message_for_reduce_slot(&self, message: &Message) -> bool {
        match *message {
            Message::Answer { call, .. } | Message::Reported { call } | Message::FileReply { call, .. } => {
                self.reduce_slot().is_some_and(|(_, calls)| calls.get(call).is_some())
            }
            Message::Wake { for_reduce, .. } => for_reduce,
            Message::Ping(_) | Message::MapOutputs(_) => true,
            _ => false,
        }
    }

    /// Makes `state` and `calls` those of the slot for this phase. Does nothing if there is only one slot.
    pub(super) fn enter_slot(&mut self, phase: Phase) {
        let Some(scheduling) = &mut self.scheduling else { return };

        let current = if self.calls.for_reduce { Phase::Reduce } else { Phase::Map };
        if phase != current {
            core::mem::swap(&mut self.state, &mut scheduling.other_state);
            self.calls.swap(&mut scheduling.other_calls);
        }
    }

    /// Handles the coordinator's message that there is a task now for the request `call`.
    fn handle_wake_up(&mut self, coordinator: NodeId, call: Call, out: &mut impl Outbox<Worker>) {
        // The wake-up call may have overtaken the answer that there is no task.
        if self.calls.get(call).is_some() {
            self.calls.close(call, &self.config, out);
            self.state = State::Waiting;
        }
        self.request_task_if_idle(coordinator, out);
    }

    /// Answers a ping (§3.3), and lets both slots act on the status that it carries.
    fn handle_ping(&mut self, coordinator: NodeId, status: Rc<JobStatus>, out: &mut impl Outbox<Worker>) {
        out.send(coordinator, Message::Pong { incarnation: self.incarnation });

        // A ping arrives in the reduce slot, which has no poll timer and asks at each ping instead.
        self.receive_status(status, out);
        self.request_task_if_idle(coordinator, out);

        self.enter_slot(Phase::Map);
        self.leave_dead_replica(out);
    }

    /// Asks a coordinator that has shown that it is in charge for a task, unless the slot is busy.
    fn request_task_if_idle(&mut self, coordinator: NodeId, out: &mut impl Outbox<Worker>) {
        self.calls.switch_coordinator(coordinator, &self.config, out);

        let may_ask = match self.state {
            State::Waiting | State::WaitingForJob => true,
            State::Gone => self.obeys(Rule::AskAgain),
            State::Asking | State::Attempting(_) => false,
        };
        if !may_ask {
            return;
        }

        if !self.calls.for_reduce {
            out.cancel_timer(Timer::Poll);
        }
        self.request_task(out);
    }

    /// Returns the state and the requests of the reduce slot, if there is one. That slot must not be entered.
    pub(in crate::protocols::mapreduce::worker) fn reduce_slot(&self) -> Option<(&State, &Calls)> {
        let scheduling = self.scheduling.as_ref()?;
        Some((&scheduling.other_state, &scheduling.other_calls))
    }

    /// Returns the attempt and the activity of the reduce slot, if both slots are busy.
    pub(in crate::protocols::mapreduce::worker) fn reduce_beside_map(
        &self,
    ) -> Option<Rc<(Assignment, Activity)>> {
        let (reduce_state, _) = self.reduce_slot()?;
        let reduce = reduce_state.attempt()?;

        let runs_map = self.state.attempt().is_some();
        runs_map.then(|| Rc::new((reduce.assignment.clone(), reduce_state.activity())))
    }
}
