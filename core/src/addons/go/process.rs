//! A process of a user's program, as a value.
//!
//! A running program cannot be copied or compared cheaply: it is megabytes of memory in a module that the
//! host runs. But it is deterministic. So a process *is* its program and the events since its start;
//! everything else can be computed from these, and what the host keeps of it ([`Program`]) only saves time.

use super::machines::Program;
use super::record::Record;
use crate::base::bytes::Bytes;
use crate::base::fingerprint::Fingerprint;
use crate::base::time::Time;
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::fmt::{self, Debug};
use rpds::Vector;

/// A process: its program, and everything that has happened to it.
#[derive(Clone)]
pub(super) struct Process {
    program: Program,
    /// The seed of all random numbers in the process.
    pub(super) seed: u32,
    pub(super) events: Vector<Event>,
}

/// An input that a process received.
#[derive(Clone)]
pub(super) struct Event {
    pub(super) at: Time,
    /// The event; no bytes if a timer of the program was due.
    pub(super) bytes: Bytes,
    /// The hash of the program, the seed and all events up to this one.
    pub(super) chain: u64,
}

impl Process {
    pub(super) fn program(&self) -> Program {
        self.program.clone()
    }

    pub(super) fn new(program: Program, seed: u32) -> Process {
        Process { program, seed, events: Vector::new() }
    }

    /// Returns the hash of the process: of its program, its seed and its events.
    pub(super) fn chain(&self) -> u64 {
        self.events.last().map_or_else(|| self.program.origin(self.seed), |event| event.chain)
    }

    /// Runs the process on the event `bytes` at the time `at`, and adds the event to its list. Returns the
    /// program's answer: a record for each thing that it did, such as a message or a write. No bytes mean
    /// that a timer is due.
    pub(super) fn feed(&mut self, at: Time, bytes: Bytes) -> Rc<Vec<Record>> {
        let mut chain = Fingerprint::default();
        chain.word(self.chain());
        chain.word(at.0);
        chain.absorb(&bytes);
        let event = Event { at, bytes, chain: chain.value() };
        let answer = self.program.run(self, &event);
        self.events.push_back_mut(event);
        answer
    }

    /// Returns the program's answer to a question about its state. The process does not change.
    pub(super) fn query(&self, at: Time, question: &Bytes) -> Vec<Record> {
        self.program.query(self, at, question)
    }
}

impl PartialEq for Process {
    /// Compares the hashes: processes with the same program, seed and events are in the same state.
    fn eq(&self, other: &Process) -> bool {
        self.chain() == other.chain()
    }
}

impl Eq for Process {}

impl Debug for Process {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "a process after {} events #{:016x}", self.events.len(), self.chain())
    }
}
