//! Long polling: the coordinator remembers the requests that got no task, and wakes their workers as soon as
//! there is one.
//!
//! A woken worker asks again. That costs a round trip more than sending the task. But a worker that has
//! crashed while it waited gets no task, and if the wake-up call is lost, the worker's next poll makes up for
//! it.

use super::{Coordinator, Slot};
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::message::{Answer, Call, Message};

/// The last request of a slot, which got no task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct LongPoll {
    slot: Slot,
    call: Call,
    since: Time,
    is_woken: bool,
}

impl Coordinator {
    /// Records whether a slot waits for a task after this answer to its request.
    pub(in crate::protocols::mapreduce::coordinator) fn record_long_poll(
        &mut self,
        at: Time,
        slot: Slot,
        call: Call,
        answer: &Answer,
    ) {
        let polls = &mut self.scheduling.long_polls;
        let is_repeated = polls.iter().any(|poll| poll.slot == slot && poll.call == call);
        if is_repeated {
            return;
        }

        polls.retain(|poll| poll.slot != slot);
        if !matches!(answer, Answer::Run(_)) {
            polls.push(LongPoll { slot, call, since: at, is_woken: false });
        }
    }

    /// Wakes every waiting slot for which there is a task, because any of their workers may be down.
    pub(super) fn wake_workers(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        for index in 0..self.scheduling.long_polls.len() {
            let LongPoll { slot, call, is_woken, .. } = self.scheduling.long_polls[index];
            if !is_woken && !self.is_excluded(slot.worker) && self.choose_task(at, slot).is_some() {
                self.scheduling.long_polls[index].is_woken = true;
                out.send(slot.worker, Message::Wake { call, for_reduce: slot.for_reduce });
            }
        }
    }

    /// Returns true if a worker waits for a map, and has not missed its next poll.
    pub(super) fn is_waiting_for_map(&self, at: Time, worker: NodeId) -> bool {
        let (_, longest_pause) = self.config.poll;
        let (shortest_retry, _) = self.config.retry;
        let longest_silence = longest_pause + shortest_retry;

        let slot = Slot { worker, for_reduce: false };
        let mut polls = self.scheduling.long_polls.iter();
        !self.is_excluded(worker)
            && polls.any(|poll| poll.slot == slot && at.since(poll.since) < longest_silence)
    }
}
