//! Limits the work of a story, and of the replay of a solution.
//!
//! Virtual time is no such limit: without latency, a cluster takes any number of steps in one moment. Real time
//! would give another verdict on another machine. So the work is counted from the steps themselves, in units of
//! about what an ordinary step costs.

use crate::cluster::nodes::AnyNode;
use crate::node::Message as _;
use crate::protocols::kv;
use crate::sim::{Cause, Step};
use alloc::rc::Rc;
use core::fmt;

/// The limit of the default [`Budget`], in units of work.
pub const MAX_WORK: u64 = 1_000_000;

/// The units for a step of a protocol in JavaScript, whose handlers and properties are interpreted.
const INTERPRETED_STEP: u64 = 20;
/// A step costs one more unit for so many bytes that it receives, or puts into a snapshot.
const BYTES_PER_UNIT: u64 = 4_096;
/// A snapshot costs one more unit for so many keys, which take longer to encode than their few bytes suggest.
const KEYS_PER_UNIT: u64 = 20;
/// A step costs one more unit for so many facts that are evaluated after it.
const FACTS_PER_UNIT: u64 = 20;
/// The number of times that the progress is reported on the way to the limit.
const REPORTS: u64 = 100;

/// The work that one run of a scenario may take. Each replay of a solution may take as much again.
#[derive(Clone)]
pub struct Budget {
    limit: u64,
    report: Option<Rc<dyn Fn(u32)>>,
}

impl Budget {
    /// Creates a budget of so many units. An ordinary step costs one.
    pub fn of(limit: u64) -> Budget {
        Budget { limit, report: None }
    }

    /// Returns the same budget, which calls `report` with the percentage that is spent whenever that grows.
    #[must_use]
    pub fn reporting(self, report: impl Fn(u32) + 'static) -> Budget {
        Budget { report: Some(Rc::new(report)), ..self }
    }
}

impl Default for Budget {
    fn default() -> Budget {
        Budget::of(MAX_WORK)
    }
}

/// Only the limit can change a result.
impl PartialEq for Budget {
    fn eq(&self, other: &Budget) -> bool {
        self.limit == other.limit
    }
}

impl Eq for Budget {}

impl fmt::Debug for Budget {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.debug_tuple("Budget").field(&self.limit).finish()
    }
}

/// Counts the work of one run against its budget.
#[derive(Clone)]
pub(super) struct Meter {
    budget: Budget,
    spent: u64,
}

impl Meter {
    pub(super) fn new(budget: Budget) -> Meter {
        Meter { budget, spent: 0 }
    }

    /// Makes the whole budget available again.
    pub(super) fn reset(&mut self) {
        self.spent = 0;
    }

    pub(super) fn limit(&self) -> u64 {
        self.budget.limit
    }

    pub(super) fn spent(&self) -> u64 {
        self.spent
    }

    pub(super) fn is_exhausted(&self) -> bool {
        self.spent > self.budget.limit
    }

    pub(super) fn count_step(&mut self, step: &Step<AnyNode>, is_interpreted: bool) {
        let base = if is_interpreted { INTERPRETED_STEP } else { 1 };
        self.spend(
            base + applied_entries(step) + received_bytes(step) / BYTES_PER_UNIT + snapshot_units(step),
        );
    }

    /// Counts the facts that are evaluated after one step.
    pub(super) fn count_facts(&mut self, facts: usize) {
        self.spend(facts as u64 / FACTS_PER_UNIT);
    }

    fn spend(&mut self, units: u64) {
        let before = self.spent;
        self.spent += units;

        let Some(report) = &self.budget.report else { return };
        let percent = |spent: u64| (spent * REPORTS / self.budget.limit.max(1)).min(REPORTS) as u32;
        if percent(self.spent) > percent(before) {
            report(percent(self.spent));
        }
    }
}

/// Sending is free, because a message shares its data with the sender.
fn received_bytes(step: &Step<AnyNode>) -> u64 {
    match &step.cause {
        Cause::Arrival { body, .. } => body.payload_bytes(),
        _ => 0,
    }
}

/// With batching, one step applies thousands of entries, and each costs about as much as a step.
fn applied_entries(step: &Step<AnyNode>) -> u64 {
    step.raft_change().map_or(0, |(_, before, after)| after.last_applied.saturating_sub(before.last_applied))
}

/// Returns the units for the snapshot that a server has taken or installed in this step.
fn snapshot_units(step: &Step<AnyNode>) -> u64 {
    let Some((_, before, after)) = step.change_of::<kv::Server>() else { return 0 };
    let Some(snapshot) = &after.raft.snapshot else { return 0 };
    if before.raft.snapshot.as_ref().is_some_and(|old| old.index == snapshot.index) {
        return 0;
    }
    snapshot.data.len() / BYTES_PER_UNIT + after.store.len() / KEYS_PER_UNIT
}
