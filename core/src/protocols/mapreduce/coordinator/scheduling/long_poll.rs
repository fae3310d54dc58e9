//! Long polling: the coordinator remembers the requests that got no task, and wakes their workers as soon as there is one.
//!
//! A woken worker asks again. That costs a round trip more than sending the task, but a worker that has crashed while it waited gets no
//! task, and if the wake-up call is lost, the worker's next poll makes up for it.

use super::{Coordinator, Slot};
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::message::{Answer, Call, Message};

/// A slot whose last request got no task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Waiting {
    slot: Slot,
    call: Call,
    since: Time,
    is_woken: bool,
}

impl Coordinator {
    /// Records whether a slot waits after this answer to its request.
    pub(super) fn record_long_poll(&mut self, at: Time, slot: Slot, call: Call, answer: &Answer) {
        if !self.config.long_poll || self.waiting.iter().any(|one| (one.slot, one.call) == (slot, call)) {
            return;
        }
        self.waiting.retain(|one| one.slot != slot);
        if !matches!(answer, Answer::Run(_)) {
            self.waiting.push(Waiting { slot, call, since: at, is_woken: false });
        }
    }

    /// Wakes every waiting slot for which there is a task, because any of their workers may be down.
    pub(super) fn wake_workers(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        for index in 0..self.waiting.len() {
            let Waiting { slot, call, is_woken, .. } = self.waiting[index];
            if !is_woken && self.choose_task(at, slot).is_some() {
                self.waiting[index].is_woken = true;
                out.send(slot.worker, Message::Wake { call, for_reduce: slot.for_reduce });
            }
        }
    }

    /// Returns true if a worker waits for a map, and has not missed its next poll.
    pub(super) fn is_waiting_for_map(&self, at: Time, worker: NodeId) -> bool {
        let slot = Slot { worker, for_reduce: false };
        let silence = self.config.poll.1 + self.config.retry.0;
        self.waiting.iter().any(|one| one.slot == slot && at.since(one.since) < silence)
    }
}
