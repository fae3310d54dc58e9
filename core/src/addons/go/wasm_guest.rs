//! Implements the traits of [`kv::guest`](crate::protocols::kv::guest) for a guest that is compiled to
//! WebAssembly.

use super::service::{ClerkCall, ClerkResult, Method};
use super::{WasmGuest, machines};
use crate::base::time::Time;
use crate::node::{Effect, Input};
use crate::protocols::kv::guest::{Guest, GuestOptions, Program};
use crate::protocols::kv::session::Command;
use crate::protocols::kv::store::{Op, Reply};
use crate::protocols::kv::text::Text;
use crate::protocols::raft::{Config, HardState, Raft, View};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl Program for machines::Program {
    /// Returns the hash of the program's file, by which programs are compared.
    fn hash(&self) -> &str {
        self.hash()
    }

    /// Creates the guest of one server from its saved state, if any. All its random numbers come from `seed`.
    fn boot(&self, config: &Config, seed: u64, durable: Option<&HardState<Command>>) -> Box<dyn Guest> {
        Box::new(WasmGuest::boot(config, self, seed, durable))
    }
}

impl Guest for WasmGuest<Command> {
    /// Passes one input to the guest, and appends the guest's effects to `out`.
    fn handle(&mut self, at: Time, input: Input<Raft<Command>>, out: &mut Vec<Effect<Raft<Command>>>) {
        self.handle(at, input, out);
    }

    /// Returns the guest's Raft state, as far as the checkers and the page can see it.
    fn view(&self) -> &View<Command> {
        self.view()
    }

    /// Returns the size of the state that the guest saved last, without the snapshot, in bytes.
    fn state_size(&self) -> u64 {
        self.state_size()
    }

    /// Returns two texts for debugging: the guest's state, and the stacks of its goroutines.
    fn dump(&self, at: Time) -> [String; 2] {
        self.dump(at)
    }

    /// Sets the options with which the guest is run. It is called before the first input.
    fn set_options(&mut self, options: GuestOptions) {
        self.options = options;
    }

    /// Returns the last two texts that the guest printed, each with the hash of its inputs up to then.
    fn printed(&self) -> &[(u64, Rc<str>)] {
        &self.printed
    }

    /// Calls the method of the user's `Clerk` for this operation. MIT's clerks have none for a
    /// compare-and-set or a delete, so a cluster with a user's service refuses these before they come here.
    fn ask(&mut self, at: Time, boots: u64, op: &Op, out: &mut Vec<Effect<Raft<Command>>>) {
        let (method, version) = match op {
            Op::Get { .. } => (Method::Get, 0),
            Op::Put { .. } => (Method::Put, 0),
            Op::PutAt { version, .. } => (Method::Put, *version),
            Op::Append { .. } => (Method::Append, 0),
            Op::Cas { .. } | Op::Delete { .. } => return,
        };
        let (key, value) = (op.key().as_str(), op.value().map_or("", Text::as_str));
        self.ask(at, boots, &ClerkCall { method, key, value, version }, out);
    }

    /// Converts what the user's `Clerk` has returned. A clerk without versions gives version 0, and reads a
    /// missing key as an empty text.
    fn take_reply(&mut self, op: &Op) -> Option<Reply> {
        Some(match self.returned.take()? {
            ClerkResult::Ok(..) if !op.is_read() => Reply::Done,
            ClerkResult::Ok(value, 0) => Reply::Value(Some(value.into())),
            ClerkResult::Ok(value, version) => Reply::Versioned(value.into(), version),
            ClerkResult::NoKey => Reply::Value(None),
            ClerkResult::OtherVersion => Reply::NotEqual,
            ClerkResult::Maybe => Reply::Maybe,
        })
    }

    fn wait_for_replies(&mut self, at: Time, out: &mut Vec<Effect<Raft<Command>>>) {
        self.wait_for_replies(at, out);
    }

    fn fail_call(&mut self, at: Time, number: u64, out: &mut Vec<Effect<Raft<Command>>>) {
        self.fail_call(at, number, out);
    }

    fn held_locks(&self, at: Time) -> Option<String> {
        self.held_locks(at)
    }

    fn started_at(&self) -> Option<i64> {
        self.started_at
    }

    fn copy(&self) -> Box<dyn Guest> {
        Box::new(self.clone())
    }

    /// Returns a hash of the program and of all its inputs so far. It identifies the guest's state.
    fn chain(&self) -> u64 {
        self.chain()
    }
}
