//! A client's random load: it draws its own operations, with a pause after each.

use super::{Clerk, Timer, Work};
use crate::base::time::{Span, Time};
use crate::node::Outbox;
use crate::protocols::kv::view::Load;
use crate::protocols::kv::{Note, Workload};

impl Clerk {
    /// Starts a load that pauses for `every` between its operations. `key` is its random seed.
    pub(super) fn start_load(
        &mut self,
        at: Time,
        every: Span,
        workload: Workload,
        key: u64,
        out: &mut impl Outbox<Self>,
    ) {
        // `begun` counts the load's operations, and gives each its own random draws from `key`.
        self.load = Some(Load { every: every.max(Span(1)), workload, key, begun: 0 });
        if self.pending.is_none() {
            self.generate_load_work();
        }
        self.begin_work_now(at, out);
    }

    /// Stops generating operations, concurrent ones too. Those that have begun go on.
    pub(super) fn stop_load(&mut self, out: &mut impl Outbox<Self>) {
        self.stop_streams();
        self.load = None;
        out.cancel_timer(Timer::Load);
    }

    /// Handles the end of the load's pause: draws the next work and begins it.
    pub(super) fn handle_load_timer(&mut self, at: Time, out: &mut impl Outbox<Self>) {
        match &self.load {
            Some(load) if self.pending.is_none() => {
                self.load_paused_until = at + load.every;
                self.generate_load_work();
                self.begin_next_or_pause(at, out);
            }
            _ => out.note(Note::TimerOutOfPlace),
        }
    }

    /// Generates the load's next work. The load may first decide to take or release its lock. Then a random
    /// operation is queued, unless a lock needs an operation, which goes first.
    fn generate_load_work(&mut self) {
        self.toggle_load_lock();
        if self.next_lock_operation().is_some() {
            return;
        }
        let Some(load) = &mut self.load else { return };
        // The clients are numbered after the servers.
        let position = self.config.id.index().saturating_sub(self.config.servers.len());
        let value = || load.workload.value(self.session, position, self.next_number);
        let op = load.operation(load.begun, value, &self.history);
        load.begun = load.begun.saturating_add(1);
        self.enqueue(Work::Do(op));
    }
}
