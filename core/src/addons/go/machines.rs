//! Runs the processes of a user's program, and remembers what makes it fast to go back and forth in a run:
//! running instances, copies of their memory, and earlier answers.
//!
//! These caches are no part of the simulation's state. A run that is copied or replayed sends the same
//! events, gets the cached answers, and executes no code. A run that branches off gets an instance that is
//! restored from the last copy before the branch, and is then given the events since that copy.
//!
//! `chain` is the hash of a process's program, seed and events so far. It identifies a state of the process
//! in the caches.

use super::process::{Event, Process};
use super::record::{Record, decode};
use crate::base::bytes::Bytes;
use crate::base::fingerprint::fingerprint;
use crate::base::time::{Span, Time};
use crate::node::NodeId;
use alloc::boxed::Box;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cell::RefCell;

/// Runs one guest program. The application that embeds the engine implements it.
pub trait Machine {
    /// Creates an instance that has had no event yet. All its random numbers come from the seed.
    fn boot(&self, seed: u32) -> Box<dyn Instance>;
}

/// A running instance of a program.
pub trait Instance {
    /// Delivers an event at this time, and returns the records that the program writes until it waits again.
    fn feed(&mut self, at: Time, event: &[u8]) -> Vec<u8>;
    /// Copies the instance's memory, so that an instance in this state can be restored later.
    fn save(&mut self) -> Rc<dyn Saved>;
}

/// A copy of an instance's memory.
pub trait Saved {
    /// Creates a new running instance in the state in which this copy was made.
    fn restore(&self) -> Box<dyn Instance>;
    /// Returns the number of bytes that this copy does not share with earlier ones.
    fn bytes(&self) -> u64;
}

/// A guest program, with the machine that runs it and a cache of its processes.
#[derive(Clone)]
pub struct Program {
    hash: Rc<str>,
    machine: Rc<dyn Machine>,
    rewinds: bool,
    cache: Rc<RefCell<Cache>>,
}

/// The cached instances, copies of memory and answers, each by the hash of its process.
#[derive(Default)]
struct Cache {
    /// The running instances, the one used last at the end.
    running: Vec<(u64, Box<dyn Instance>)>,
    saved: VecDeque<(u64, Rc<dyn Saved>)>,
    answers: BTreeMap<u64, Rc<Vec<Record>>>,
    /// The answers in the order in which they were given, with their sizes.
    answer_sizes: VecDeque<(u64, u64)>,
    answer_bytes: u64,
    /// The highest number of a node that has started a process.
    last_node: usize,
}

/// This many instances are kept running besides one for each node. A dropped one is recreated when it is
/// needed.
const SPARE_RUNNING: usize = 5;

/// A process is copied whenever its time passes a multiple of this span.
const SAVE_EVERY: Span = Span::secs(5);

/// The copies take at most about this many bytes; every second one is forgotten when they take more.
const MAX_SAVED_BYTES: u64 = 120 << 20;

/// The answers take at most about this many bytes; the oldest are forgotten when they take more.
const MAX_ANSWER_BYTES: u64 = 48 << 20;

impl Program {
    /// Creates the program whose file has this hash, and which `machine` runs. If `rewinds` is false, no
    /// answers and copies are cached: for runs that only go forward.
    pub fn new(hash: &str, machine: Rc<dyn Machine>, rewinds: bool) -> Program {
        Program { hash: hash.into(), machine, rewinds, cache: Rc::default() }
    }

    /// Returns the hash of the program's file.
    pub fn hash(&self) -> &str {
        &self.hash
    }

    /// Lets the cache keep a running instance for each node up to this one.
    pub(super) fn make_room_for(&self, node: NodeId) {
        let mut cache = self.cache.borrow_mut();
        cache.last_node = cache.last_node.max(node.index());
    }

    /// Returns the first `chain` of a process with this seed, before any event.
    pub(super) fn origin(&self, seed: u32) -> u64 {
        fingerprint(&(&*self.hash, seed))
    }

    /// Returns the answer of a process to its next event: from the cache, or by running the program and
    /// updating the caches.
    pub(super) fn run(&self, process: &Process, event: &Event) -> Rc<Vec<Record>> {
        if let Some(answer) = self.cache.borrow().answers.get(&event.chain) {
            return answer.clone();
        }
        let mut instance = self.instance(process);
        let answer = Rc::new(decode(&instance.feed(event.at, event.bytes.as_slice())));
        let mut cache = self.cache.borrow_mut();
        if self.rewinds {
            cache.add_answer(event.chain, &answer);
            let before = process.events.last().map_or(Time::ZERO, |last| last.at);
            let is_alive = !answer.iter().any(Record::ends_process);
            let is_copy_due = before.0 / SAVE_EVERY.0 != event.at.0 / SAVE_EVERY.0;
            if is_alive && is_copy_due {
                cache.add_copy(event.chain, instance.save());
            }
        }
        if !answer.iter().any(Record::ends_process) {
            cache.add_running(event.chain, instance);
        }
        answer
    }

    /// Inspects a process without changing it: delivers the encoded event `question` to a copy, and returns
    /// the records of its answer.
    pub(super) fn query(&self, process: &Process, at: Time, question: &Bytes) -> Vec<Record> {
        let mut instance = self.instance(process);
        let records = decode(&instance.save().restore().feed(at, question.as_slice()));
        self.cache.borrow_mut().add_running(process.chain(), instance);
        records
    }

    /// Returns an instance in the state of this process. It is taken out of the cache of running ones, or
    /// else is restored from the latest copy (or booted) and given the events since.
    fn instance(&self, process: &Process) -> Box<dyn Instance> {
        let found = self.cache.borrow_mut().take_running(process.chain());
        if let Some(instance) = found {
            return instance;
        }
        let chains = (0..process.events.len()).rev().map(|index| (index + 1, process.events[index].chain));
        let latest_copy = chains
            .into_iter()
            .find_map(|(events_done, chain)| Some((events_done, self.cache.borrow().find_copy(chain)?)));
        let (events_done, mut instance) = match latest_copy {
            Some((events_done, saved)) => (events_done, saved.restore()),
            None => (0, self.machine.boot(process.seed)),
        };
        for event in process.events.iter().skip(events_done) {
            instance.feed(event.at, event.bytes.as_slice());
        }
        instance
    }
}

impl Cache {
    /// Removes and returns the running instance in the state `chain`; none if the cache has none.
    fn take_running(&mut self, chain: u64) -> Option<Box<dyn Instance>> {
        // The newest is of this run. An earlier run may have had a delay that the host now leaves out.
        let position = self.running.iter().rposition(|(cached, _)| *cached == chain)?;
        Some(self.running.remove(position).1)
    }

    /// Caches a running instance in the state `chain`, and drops the least recently used one if there are too
    /// many.
    fn add_running(&mut self, chain: u64, instance: Box<dyn Instance>) {
        if self.running.len() > self.last_node + SPARE_RUNNING {
            self.running.remove(0);
        }
        self.running.push((chain, instance));
    }

    fn find_copy(&self, chain: u64) -> Option<Rc<dyn Saved>> {
        self.saved.iter().find(|(cached, _)| *cached == chain).map(|(_, saved)| saved.clone())
    }

    /// Adds a copy of a process's memory, and drops every second copy if they take too many bytes.
    fn add_copy(&mut self, chain: u64, saved: Rc<dyn Saved>) {
        self.saved.push_back((chain, saved));
        if self.saved.iter().map(|(_, saved)| saved.bytes()).sum::<u64>() > MAX_SAVED_BYTES {
            let mut position = 0;
            self.saved.retain(|_| {
                position += 1;
                position % 2 == 0
            });
        }
    }

    /// Caches the answer to the event that led to the state `chain`, and drops the oldest answers if they
    /// take too many bytes.
    fn add_answer(&mut self, chain: u64, answer: &Rc<Vec<Record>>) {
        // Estimates of the memory that an answer and a record take besides their data, in bytes.
        const ANSWER_OVERHEAD: u64 = 100;
        const RECORD_OVERHEAD: u64 = 80;
        let bytes =
            ANSWER_OVERHEAD + answer.iter().map(|record| RECORD_OVERHEAD + record.data.len()).sum::<u64>();
        self.answers.insert(chain, answer.clone());
        self.answer_sizes.push_back((chain, bytes));
        self.answer_bytes += bytes;
        while self.answer_bytes > MAX_ANSWER_BYTES
            && let Some((oldest, bytes)) = self.answer_sizes.pop_front()
        {
            self.answers.remove(&oldest);
            self.answer_bytes -= bytes;
        }
    }
}
