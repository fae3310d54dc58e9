//! The output of a program: emitted pairs and counters.
//!
//! The output for the current record is kept apart until the record is done. If the record is then left out,
//! its output can be removed.

use std::cell::{Cell, Ref, RefCell};
use std::collections::{BTreeMap, BTreeSet};
use std::mem;
use std::rc::Rc;

use crate::limits::{
    MAX_COUNTER_NAME_BYTES, MAX_COUNTERS, SPARE_STEPS, STEPS, STEPS_A_PAIR, WEIGHT_OF_A_TEXT,
};
use crate::meter::{Limit, Meter};

/// The largest integer up to which JavaScript and JSON are exact.
const MAX_SAFE_INTEGER: u64 = (1 << 53) - 1;

/// What a program has emitted, counted and been told, with the meter that limits it.
pub(crate) struct Output {
    pub(crate) meter: Rc<Meter>,
    /// True while a function of the program is running. At other times the program cannot emit or count.
    running: Cell<bool>,
    pairs: RefCell<Vec<(String, String)>>,
    /// What the current record has counted.
    counts: RefCell<BTreeMap<String, u64>>,
    /// The counters of the finished records.
    counters: RefCell<BTreeMap<String, u64>>,
    /// The last error message that this crate, and not the program itself, has thrown to the program.
    last_thrown: RefCell<Option<String>>,
    notes: RefCell<BTreeSet<String>>,
    /// The steps that each emitted pair earns.
    steps_a_pair: u64,
    spare_steps: Cell<u64>,
}

impl Output {
    pub(crate) fn new(meter: Rc<Meter>) -> Self {
        Output {
            meter,
            running: Cell::new(false),
            pairs: RefCell::default(),
            counts: RefCell::default(),
            counters: RefCell::default(),
            last_thrown: RefCell::default(),
            notes: RefCell::default(),
            steps_a_pair: 0,
            spare_steps: Cell::new(0),
        }
    }

    pub(crate) fn of_module(meter: Rc<Meter>) -> Self {
        Output { steps_a_pair: STEPS_A_PAIR, spare_steps: Cell::new(SPARE_STEPS), ..Output::new(meter) }
    }

    pub(crate) fn note(&self, text: String) {
        self.notes.borrow_mut().insert(text);
    }

    pub(crate) fn take_notes(&self) -> Vec<String> {
        self.notes.take().into_iter().collect()
    }

    /// Marks the start of a call of the program's function, which may now emit and count. Forgets the last
    /// thrown message.
    pub(crate) fn begin(&self) {
        let more = STEPS.saturating_sub(self.meter.steps_left()).min(self.spare_steps.get());
        self.spare_steps.set(self.spare_steps.get() - more);
        self.meter.refuel(self.meter.steps_left() + more);
        self.running.set(true);
        self.last_thrown.take();
    }

    /// Marks the end of a call of the program's function. The program cannot emit or count until the next
    /// `begin`.
    pub(crate) fn end(&self) {
        self.running.set(false);
    }

    /// Returns true between `begin` and `end`, when the program may emit and count.
    pub(crate) fn is_running(&self) -> bool {
        self.running.get()
    }

    /// Returns the number of pairs emitted so far.
    pub(crate) fn pairs(&self) -> usize {
        self.pairs.borrow().len()
    }

    pub(crate) fn has_room_for(&self, key: &str, value: &str) -> bool {
        output_bytes(key, value) <= self.meter.output_left()
    }

    /// Adds a pair to the output. Returns false, and adds nothing, if the program has exceeded a limit.
    pub(crate) fn emit(&self, key: String, value: String) -> bool {
        let is_within_limits = self.meter.put_out(output_bytes(&key, &value));
        if is_within_limits {
            self.meter.refuel(self.meter.steps_left() + self.steps_a_pair);
            self.pairs.borrow_mut().push((key, value));
        }
        is_within_limits
    }

    /// Returns the pairs after the first `from` pairs.
    pub(crate) fn pairs_after(&self, from: usize) -> Ref<'_, [(String, String)]> {
        Ref::map(self.pairs.borrow(), |pairs| &pairs[from..])
    }

    /// Removes and returns the pairs after the first `from` pairs.
    pub(crate) fn take_pairs(&self, from: usize) -> Vec<(String, String)> {
        let mut pairs = self.pairs.borrow_mut();
        // `split_off` would copy them all.
        if from == 0 { mem::take(&mut pairs) } else { pairs.split_off(from) }
    }

    /// Adds `by` to the current record's count called `name`. Returns false if a limit is exceeded, such as
    /// that on the number of counters or on the length of their names.
    pub(crate) fn count(&self, name: &str, by: u64) -> bool {
        let mut counts = self.counts.borrow_mut();
        let full = counts.len() == MAX_COUNTERS;
        match counts.get_mut(name) {
            Some(count) => *count = (*count + by).min(MAX_SAFE_INTEGER),
            None if full || name.len() > MAX_COUNTER_NAME_BYTES => self.meter.exceed(Limit::Counters),
            None => {
                counts.insert(name.to_string(), by);
            }
        }
        self.meter.exceeded().is_none()
    }

    /// Accepts the current record's counts: moves them into the counters of the finished records. Tells the
    /// meter if there are then too many counters.
    pub(crate) fn keep(&self) {
        let mut counters = self.counters.borrow_mut();
        for (name, by) in mem::take(&mut *self.counts.borrow_mut()) {
            let count = counters.entry(name).or_default();
            *count = (*count + by).min(MAX_SAFE_INTEGER);
        }
        if counters.len() > MAX_COUNTERS {
            self.meter.exceed(Limit::Counters);
        }
    }

    /// Removes the output of a record that is left out: its counts, and the pairs after the first `from`
    /// pairs.
    pub(crate) fn discard(&self, from: usize) {
        self.counts.borrow_mut().clear();
        for (key, value) in self.take_pairs(from) {
            self.meter.refuel(self.meter.steps_left().saturating_sub(self.steps_a_pair));
            self.meter.take_back(output_bytes(&key, &value));
        }
    }

    /// Removes and returns the counters of the finished records, sorted by name.
    pub(crate) fn take_counters(&self) -> Vec<(String, u64)> {
        self.counters.take().into_iter().collect()
    }

    /// Remembers a message that this crate is about to throw to the program, and returns it. `is_complaint`
    /// can then tell it from the program's own errors.
    pub(crate) fn complain(&self, message: String) -> String {
        self.last_thrown.replace(Some(message.clone()));
        message
    }

    /// Returns true if an error with this message was thrown by this crate.
    pub(crate) fn is_complaint(&self, message: &str) -> bool {
        self.last_thrown.borrow().as_deref() == Some(message)
    }
}

/// Returns the bytes that a pair counts for in the limit on output.
fn output_bytes(key: &str, value: &str) -> usize {
    key.len() + value.len() + 2 * WEIGHT_OF_A_TEXT
}
