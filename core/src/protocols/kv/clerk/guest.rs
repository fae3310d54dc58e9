//! A client whose requests are made by a guest: the `Clerk` of a user's own key/value service.
//!
//! The client still chooses the operations, one at a time, and records them. The guest decides which server
//! to ask, when to ask again, and what the answer is. It has the inputs and effects of a Raft server, of
//! which it uses only messages and one timer.

use super::{Clerk, Config, Timer};
use crate::base::time::Time;
use crate::node::{Effect, Files, Input, Node as _, NodeId, Outbox};
use crate::protocols::kv::guest::{Guest, Guests};
use crate::protocols::kv::message::Message;
use crate::protocols::kv::session::Command;
use crate::protocols::raft::{self, Raft};
use alloc::vec::Vec;

impl Clerk {
    /// Boots a client that runs the `Clerk` of the program `guests`.
    pub(crate) fn boot_with_guest(config: &Config, guests: &Guests, durable: &Files<Clerk>) -> Clerk {
        let guest = guests.boot(&raft::Config::new(config.id, config.servers.clone()), None);
        Clerk { guest: Some(guest), ..Clerk::boot(config, durable) }
    }

    /// Returns the user's program, if this client runs one.
    pub fn guest(&self) -> Option<&dyn Guest> {
        self.guest.as_deref()
    }

    /// Hands the pending operation, which begins now, to the guest.
    pub(super) fn ask_guest(&mut self, at: Time, out: &mut impl Outbox<Self>) {
        let (Some(guest), Some(pending)) = (&mut self.guest, &self.pending) else { return };
        let mut effects = Vec::new();
        guest.ask(at, self.session.incarnation, &pending.op, &mut effects);
        self.handle_guest_effects(at, effects, out);
    }

    /// Gives the guest a server's reply, or wakes it.
    pub(super) fn step_guest(&mut self, at: Time, input: Input<Raft<Command>>, out: &mut impl Outbox<Self>) {
        let Some(guest) = &mut self.guest else { return };
        let mut effects = Vec::new();
        guest.handle(at, input, &mut effects);
        self.handle_guest_effects(at, effects, out);
    }

    /// Turns the guest's effects into the client's, and finishes the pending operation if the guest's method
    /// has returned.
    fn handle_guest_effects(
        &mut self,
        at: Time,
        effects: Vec<Effect<Raft<Command>>>,
        out: &mut impl Outbox<Self>,
    ) {
        for effect in effects {
            match effect {
                Effect::Send { to, body } => {
                    self.count_attempt(to);
                    out.send(to, Message::Raft(body));
                }
                // The guest has its own timeouts, so the timer `Retry` is free to wake it.
                Effect::SetTimer { within, .. } => out.set_timer(Timer::Retry, within),
                Effect::CancelTimer(_) => out.cancel_timer(Timer::Retry),
                Effect::Halt(why) => out.effect(Effect::Halt(why)),
                Effect::Write(_) | Effect::Output(_) | Effect::Note(_) => {}
            }
        }
        if let (Some(guest), Some(pending)) = (&mut self.guest, &self.pending)
            && let Some(reply) = guest.take_reply(&pending.op)
        {
            self.finish_operation(at, pending.to, reply, out);
        }
    }

    /// Records that the guest has sent a request to this server for the pending operation.
    fn count_attempt(&mut self, to: NodeId) {
        if let Some(pending) = &mut self.pending {
            pending.to = to;
            pending.attempt = pending.attempt.saturating_add(1);
        }
    }
}
