//! Implements the traits of [`super::guest`] for a guest that is compiled to WebAssembly. The traits document the methods.

use super::guest::{Guest, Program};
use super::session::Command;
use crate::base::time::Time;
use crate::node::{Effect, Input};
use crate::protocols::raft::guest::{self, GuestOptions, WasmGuest};
use crate::protocols::raft::{Config, HardState, Raft, View};
use alloc::boxed::Box;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;

impl Program for guest::Program {
    fn hash(&self) -> &str {
        self.hash()
    }

    fn boot(&self, config: &Config, seed: u64, durable: Option<&HardState<Command>>) -> Box<dyn Guest> {
        Box::new(WasmGuest::boot(config, self, seed, durable))
    }
}

impl Guest for WasmGuest<Command> {
    fn handle(&mut self, at: Time, input: Input<Raft<Command>>, out: &mut Vec<Effect<Raft<Command>>>) {
        self.handle(at, input, out);
    }

    fn view(&self) -> &View<Command> {
        self.view()
    }

    fn state_size(&self) -> u64 {
        self.state_size()
    }

    fn tell(&self, at: Time) -> [String; 2] {
        self.tell(at)
    }

    fn seat(&mut self, options: GuestOptions) {
        self.options = options;
    }

    fn printed(&self) -> &[(u64, Rc<str>)] {
        &self.printed
    }

    fn copy(&self) -> Box<dyn Guest> {
        Box::new(self.clone())
    }

    fn chain(&self) -> u64 {
        self.chain()
    }
}
