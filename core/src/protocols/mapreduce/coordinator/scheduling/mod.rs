//! The coordinator's part of scheduling as in the paper (`Config::paper`): pings (§3.3), locality (§3.4) and
//! the early shuffle (§5.3). Long polls let all three act at once, and can also be used alone.

mod pings;
mod placement;
mod shuffle;
mod long_poll;

pub use pings::PING_TIMEOUT;

use super::{Coordinator, Slot};
use crate::base::time::Time;
use crate::node::{NodeId, Outbox};
use crate::protocols::mapreduce::{Message, Note, TaskId, Timer};
use alloc::vec::Vec;
use long_poll::LongPoll;
use pings::Pings;
use shuffle::Announcement;

/// What a coordinator knows about its workers, beyond their tasks.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct Scheduling {
    pings: Pings,
    last_announcement: Announcement,
    long_polls: Vec<LongPoll>,
}

impl Coordinator {
    /// Handles a message that the lab does not have. Returns false if it is not meant for a coordinator.
    pub(super) fn handle_scheduling_message(
        &mut self,
        at: Time,
        worker: NodeId,
        message: &Message,
        out: &mut impl Outbox<Coordinator>,
    ) -> bool {
        match *message {
            Message::AskForReduce { .. } if !self.replication.is_in_charge() => out.note(Note::NotInCharge),
            Message::AskForReduce { call } => {
                self.handle_task_request(at, Slot { worker, for_reduce: true }, call, out);
            }
            // `record_sign_of_life` has already taken note of the answer to a ping.
            Message::Pong { .. } => {}
            _ => return false,
        }
        true
    }

    /// Handles the timer for pings, and ignores all other timers.
    pub(super) fn handle_scheduling_timer(
        &mut self,
        at: Time,
        timer: Timer,
        out: &mut impl Outbox<Coordinator>,
    ) {
        if timer == Timer::Ping {
            self.handle_ping_timer(at, out);
        }
    }

    /// Tells the workers what the last input has changed: a new job, new or lost map output, or an idle task.
    pub(super) fn notify_workers(&mut self, at: Time, out: &mut impl Outbox<Coordinator>) {
        self.start_pings(out);
        self.announce_map_outputs(at, out);
        self.wake_workers(at, out);
    }

    /// Says where the input of a newly assigned task is: in a message to the worker for a reduce task, and in
    /// a note for a map.
    pub(super) fn announce_input_location(
        &mut self,
        slot: Slot,
        task: TaskId,
        out: &mut impl Outbox<Coordinator>,
    ) {
        if slot.for_reduce {
            self.send_map_outputs(slot.worker, out);
        } else {
            self.note_locality(slot.worker, task, out);
        }
    }

    /// Forgets which workers wait and which have failed, because another coordinator is in charge of them.
    pub(super) fn forget_workers(&mut self) {
        self.scheduling.long_polls.clear();
        self.scheduling.pings = Pings::default();
    }

    /// Returns the workers that the coordinator has marked as failed.
    pub(super) fn dead_workers(&self) -> Vec<NodeId> {
        self.scheduling.pings.dead.clone()
    }
}
