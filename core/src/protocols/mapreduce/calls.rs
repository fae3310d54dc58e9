//! The requests of one node that have not been answered yet. A few are sent at a time, and each is sent again
//! until its answer arrives.

use super::config::{Config, Timer};
use super::job::{JobId, TaskId};
use super::message::{AttemptOutcome, Call, FileRequest, Message};
use crate::base::time::Time;
use crate::base::tree::Tree;
use crate::node::{Node, NodeId, Outbox};
use alloc::collections::{BTreeSet, VecDeque};
use alloc::vec::Vec;

/// The highest retry limit that a reader learns on a slow network, in retry periods.
const MAX_LEARNT_RETRIES: u32 = 64;

/// A node that makes requests: a coordinator or a worker.
pub(super) trait Caller: Node<Message = Message, Timer = Timer> {}

impl<N: Node<Message = Message, Timer = Timer>> Caller for N {}

/// A request of a coordinator or worker to another node.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Rpc {
    /// To the coordinator: give me a task.
    Task,
    /// To the coordinator: this attempt ended in this way.
    Report { job: JobId, task: TaskId, attempt: u32, ending: AttemptOutcome },
    /// To the store, or to the worker that has the files: do this with them.
    File(NodeId, FileRequest),
}

/// The open requests of one node since it last booted. While there are any, the retry timer is armed.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Calls {
    /// The identifier that all requests of this boot have, apart from their numbers.
    boot: Call,
    /// Index of the coordinator that is believed to be in charge.
    coordinator: usize,
    last_number: u64,
    /// The requests that wait for room in the window.
    queued: VecDeque<Rpc>,
    /// The requests that were sent, by their numbers.
    open: Tree<u64, OpenCall>,
    is_timer_set: bool,
    /// The `timeouts` of the last two requests that a coordinator has answered. One alone may have met an outage.
    round_trips: [Option<u32>; 2],
    /// True for the requests of a worker's slot for reduce tasks.
    pub(super) for_reduce: bool,
}

/// A request that was sent and has no answer yet.
#[derive(Clone, Debug, PartialEq, Eq)]
struct OpenCall {
    rpc: Rpc,
    /// How often the retry timer has run out since the request was first sent. The request is repeated from
    /// the second time on: it may have been sent just before the timer ran out the first time.
    timeouts: u32,
    /// How many of those timeouts have passed since the recipient last answered any request.
    silence: u32,
}

impl Calls {
    /// Creates an empty set of requests. `incarnation` and `booted_at` identify this boot of the node, so that
    /// answers from before a crash are ignored.
    pub(super) fn new(incarnation: u64, booted_at: Time) -> Calls {
        Calls { boot: Call { incarnation, number: 0, booted_at }, ..Calls::default() }
    }

    /// Sends a request now, or later if too many are open.
    pub(super) fn send<N: Caller>(&mut self, rpc: Rpc, config: &Config, out: &mut impl Outbox<N>) {
        self.queued.push_back(rpc);
        self.fill_window(config, out);
    }

    /// Returns the open request with the identifier `call`; none if it was answered or dropped, or is from
    /// before a crash.
    pub(super) fn get(&self, call: Call) -> Option<&Rpc> {
        let is_of_this_boot = Call { number: 0, ..call } == self.boot;
        self.open.get(&call.number).filter(|_| is_of_this_boot).map(|open| &open.rpc)
    }

    /// Returns the requests that were sent and have no answer yet.
    pub(super) fn open(&self) -> impl Iterator<Item = &Rpc> {
        self.open.iter().map(|(_, open)| &open.rpc)
    }

    /// Returns the requests that wait for room in the window.
    pub(super) fn queued(&self) -> impl Iterator<Item = &Rpc> {
        self.queued.iter()
    }

    /// Removes an answered request, which makes room for the next one.
    pub(super) fn close<N: Caller>(&mut self, call: Call, config: &Config, out: &mut impl Outbox<N>) {
        if let Some(answered) = self.open.remove(&call.number)
            && config.learns_from_fetches
        {
            self.learn_from(&answered);
        }
        self.fill_window(config, out);
    }

    fn learn_from(&mut self, answered: &OpenCall) {
        let Rpc::File(sender, _) = answered.rpc else {
            self.round_trips = [self.round_trips[1], Some(answered.timeouts)];
            return;
        };
        // The other reads from this node have only lost their messages.
        let is_due =
            |open: &OpenCall| open.silence > 0 && matches!(open.rpc, Rpc::File(to, _) if to == sender);
        if self.open.iter().any(|(_, open)| is_due(open)) {
            self.open.each_mut(|_, open| {
                if is_due(open) {
                    open.silence = 0;
                }
            });
        }
    }

    /// Returns the number of timeouts that a read from another worker may go without an answer.
    fn max_retries(&self, config: &Config) -> u32 {
        let round_trip = self.round_trips.into_iter().flatten().min();
        let learnt = round_trip.map_or(0, |timeouts| timeouts.saturating_mul(3).min(MAX_LEARNT_RETRIES));
        config.max_retries.max(learnt).saturating_add(2 * config.queue_periods)
    }

    /// Returns the workers that have left a read unanswered for more than half of the reader's retry limit.
    pub(super) fn silent_workers(&self, config: &Config) -> Vec<NodeId> {
        let limit = self.max_retries(config) / 2;
        let overdue = self.open.iter().filter(|(_, open)| config.learns_from_fetches && open.silence > limit);
        let workers: BTreeSet<NodeId> =
            overdue.filter_map(|(_, open)| open.rpc.worker_read(config)).collect();
        workers.into_iter().collect()
    }

    /// Drops all requests, because their answers no longer matter.
    pub(super) fn clear(&mut self) {
        self.queued.clear();
        self.open.clear();
    }

    /// Sends later requests to the next coordinator in the list, because the present one may be down or not
    /// in charge.
    pub(super) fn try_next_coordinator(&mut self, config: &Config) {
        self.coordinator = (self.coordinator + 1) % config.coordinators.len().max(1);
    }

    /// Handles the retry timer: sends every request again that has been open for a whole period, to the next
    /// coordinator if the present one has not answered. Returns a read of another worker's file that has had
    /// no answer for too long, if there is one, so that the caller can give up. That request stays open.
    pub(super) fn retry<N: Caller>(
        &mut self,
        config: &Config,
        out: &mut impl Outbox<N>,
    ) -> Option<FileRequest> {
        self.is_timer_set = false;
        let is_coordinator_silent =
            self.open.iter().any(|(_, open)| open.timeouts > 0 && open.rpc.is_for_coordinator());
        if is_coordinator_silent {
            self.try_next_coordinator(config);
        }

        let Calls { boot, coordinator, for_reduce, .. } = *self;
        self.open.each_mut(|&number, open| {
            // A copy of a piece that is still queued would only make the queue longer.
            let periods = open.rpc.retry_periods(config);
            if open.timeouts > 0 && open.timeouts.is_multiple_of(periods) {
                let call = Call { number, ..boot };
                out.send(open.rpc.recipient(config, coordinator), open.rpc.message(call, for_reduce));
            }
            open.timeouts += 1;
            open.silence += 1;
        });

        let max_retries = self.max_retries(config);
        let overdue_read = self.read_unanswered_for(max_retries, config).cloned();
        let is_in_doubt = self.read_unanswered_for(max_retries / 3, config).is_some();
        if config.learns_from_fetches && is_in_doubt && overdue_read.is_none() {
            self.ask_every_worker(config, out);
        }
        self.start_retry_timer(config, out);
        overdue_read
    }

    /// Returns the last read from a worker that has been silent for more than so many timeouts.
    fn read_unanswered_for(&self, timeouts: u32, config: &Config) -> Option<&FileRequest> {
        let overdue = self.open.iter().filter(|(_, open)| open.silence > timeouts);
        overdue.rev().find_map(|(_, open)| match &open.rpc {
            Rpc::File(_, request) => open.rpc.worker_read(config).and(Some(request)),
            _ => None,
        })
    }

    /// Sends one queued read to each worker that has none open, although the window is full. Reads from silent
    /// workers block the window, and each further one would be found only by another failed attempt.
    fn ask_every_worker<N: Caller>(&mut self, config: &Config, out: &mut impl Outbox<N>) {
        let mut asked: BTreeSet<NodeId> = self.open().filter_map(|rpc| rpc.worker_read(config)).collect();
        for rpc in core::mem::take(&mut self.queued) {
            if rpc.worker_read(config).is_some_and(|worker| asked.insert(worker)) {
                self.send_now(rpc, config, out);
            } else {
                self.queued.push_back(rpc);
            }
        }
    }

    /// Sends queued requests until `config.window` of them are open, and starts the retry timer.
    fn fill_window<N: Caller>(&mut self, config: &Config, out: &mut impl Outbox<N>) {
        while self.open.len() < u64::from(config.window.max(1))
            && let Some(rpc) = self.queued.pop_front()
        {
            self.send_now(rpc, config, out);
        }
        self.start_retry_timer(config, out);
    }

    fn send_now<N: Caller>(&mut self, rpc: Rpc, config: &Config, out: &mut impl Outbox<N>) {
        self.last_number += 1;
        let call = Call { number: self.last_number, ..self.boot };
        out.send(rpc.recipient(config, self.coordinator), rpc.message(call, self.for_reduce));
        self.open.insert(call.number, OpenCall { rpc, timeouts: 0, silence: 0 });
    }

    /// Returns the timer that stands for `timer` in the slot that makes these requests.
    pub(super) fn timer(&self, timer: Timer) -> Timer {
        match timer {
            Timer::Retry if self.for_reduce => Timer::ReduceRetry,
            Timer::Work if self.for_reduce => Timer::ReduceWork,
            _ => timer,
        }
    }

    /// Starts the retry timer if a request is open and the timer is not running.
    fn start_retry_timer<N: Caller>(&mut self, config: &Config, out: &mut impl Outbox<N>) {
        if !self.is_timer_set && !self.open.is_empty() {
            self.is_timer_set = true;
            out.set_timer(self.timer(Timer::Retry), config.retry);
        }
    }
}

/// The operations that only `worker::scheduling` needs.
impl Calls {
    /// Changes places with the requests of the worker's other slot. Both slots draw from one sequence of
    /// numbers.
    pub(super) fn swap(&mut self, other: &mut Calls) {
        other.boot = self.boot;
        other.last_number = self.last_number;
        other.for_reduce = !self.for_reduce;
        core::mem::swap(self, other);
    }

    /// Turns to a coordinator that has shown that it is in charge, and sends it the request that went to
    /// another one.
    pub(super) fn switch_coordinator<N: Caller>(
        &mut self,
        coordinator: NodeId,
        config: &Config,
        out: &mut impl Outbox<N>,
    ) {
        let Some(index) = config.coordinators.iter().position(|&id| id == coordinator) else { return };
        if index == self.coordinator {
            return;
        }

        self.coordinator = index;
        for (&number, open) in self.open.iter().filter(|(_, open)| open.rpc.is_for_coordinator()) {
            let call = Call { number, ..self.boot };
            out.send(coordinator, open.rpc.message(call, self.for_reduce));
        }
    }

    /// Drops the requests for which `is_useless` returns true.
    pub(super) fn cancel<N: Caller>(
        &mut self,
        is_useless: &mut dyn FnMut(&Rpc) -> bool,
        config: &Config,
        out: &mut impl Outbox<N>,
    ) {
        self.queued.retain(|rpc| !is_useless(rpc));
        for (number, open) in self.open.clone().iter() {
            if is_useless(&open.rpc) {
                self.open.remove(number);
            }
        }
        self.fill_window(config, out);
    }
}

impl Rpc {
    /// Returns the number of retry periods after which this request is sent again.
    fn retry_periods(&self, config: &Config) -> u32 {
        match self {
            Rpc::File(_, FileRequest::Read { .. } | FileRequest::Append { .. }) => config.queue_periods + 1,
            _ => 1,
        }
    }

    /// Returns the worker from whose disk this request reads. A read from the shared file system is never given up.
    fn worker_read(&self, config: &Config) -> Option<NodeId> {
        match *self {
            Rpc::File(from, FileRequest::Read { .. }) if from != config.store => Some(from),
            _ => None,
        }
    }

    fn is_for_coordinator(&self) -> bool {
        matches!(self, Rpc::Task | Rpc::Report { .. })
    }

    /// Returns the node to which this request goes. `coordinator` is the index of the coordinator that is
    /// currently asked.
    fn recipient(&self, config: &Config, coordinator: usize) -> NodeId {
        match self {
            Rpc::Task | Rpc::Report { .. } => config.coordinator(coordinator),
            &Rpc::File(to, _) => to,
        }
    }

    /// Builds the message for this request. `call` is the identifier that the answer will repeat.
    fn message(&self, call: Call, for_reduce: bool) -> Message {
        match self {
            Rpc::Task if for_reduce => Message::AskForReduce { call },
            Rpc::Task => Message::Ask { call },
            Rpc::Report { job, task, attempt, ending } => {
                Message::Report { call, job: *job, task: *task, attempt: *attempt, ending: ending.clone() }
            }
            Rpc::File(_, request) => Message::File { call, request: request.clone() },
        }
    }
}
