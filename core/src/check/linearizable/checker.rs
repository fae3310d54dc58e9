//! The checker of a whole history: it searches all keys in turn.

use super::addons::collection::Collection;
use super::addons::{direct, etcd};
use super::model::{Cell, Lock, Model, Object};
use super::operation::{Operation, Value};
use super::own::{Own, Specification};
use super::program_order::{self, Verified};
use super::search::{Advance, Failure, Found, Search};
use super::traceable;
use super::versions::Versions;
use alloc::boxed::Box;
use alloc::collections::{BTreeMap, VecDeque};
use alloc::vec::Vec;

/// The number of steps for one key before the next key has its turn.
const STEPS_PER_TURN: u64 = 2_000;

/// The verdict on a history, or on the operations of one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// It is linearizable, in this order.
    Yes(Vec<u32>),
    /// It is not linearizable.
    No(Failure),
    /// The search has no answer yet.
    Undecided,
}

/// The operations on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Part {
    /// The key.
    pub key: Value,
    /// The places of its operations in the history.
    pub operations: Vec<u32>,
    /// The verdict so far.
    pub verdict: Verdict,
}

/// What a search lacked when it reached its limit of memory.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Shortage {
    /// The bytes of all states that it has tried so far.
    pub needed: u64,
    /// True if it cannot go on. Otherwise it forgets what it has tried, and may need more steps.
    pub is_stuck: bool,
}

/// A checker of one history, which can be stopped and continued.
pub struct Checker<'a> {
    history: &'a [Operation],
    initial: Box<dyn Replay + 'a>,
    parts: Vec<Part>,
    /// The checks of the undecided parts, in the order of their next turns.
    checks: VecDeque<(usize, Check<'a>)>,
    failed: Option<usize>,
    steps: u64,
    /// The bytes that the checks may hold, that they hold, and that they had to forget.
    memory: usize,
    used_bytes: usize,
    freed_bytes: u64,
    is_stuck: bool,
}

type Check<'a> = Box<dyn Advance + 'a>;

/// A verdict that needed no search counts as one step.
impl Advance for Found {
    /// Returns this verdict, which is known without a search, for one step of `budget`; `NotYet` if no step
    /// is left.
    fn advance(&mut self, budget: &mut u64, _: usize) -> Found {
        let Some(left) = budget.checked_sub(1) else { return Found::NotYet };
        *budget = left;
        core::mem::replace(self, Found::NotYet)
    }
}

/// Checks whether `history` is linearizable for this kind of object, in at most `budget` steps. A step tries
/// one operation as the next. Returns the checker, whose verdict may still be undecided.
pub fn check(history: &[Operation], model: Model, budget: u64) -> Checker<'_> {
    let mut checker = Checker::new(history, model);
    checker.advance(budget);
    checker
}

impl<'a> Checker<'a> {
    /// Creates a checker of `history` by a built-in model; `advance` runs it. With `Model::Own` it never
    /// advances: use `with` for that.
    pub fn new(history: &'a [Operation], model: Model) -> Checker<'a> {
        // A fast check for a lock or a collection; none if this key needs the general search.
        let direct = |indexes: &[u32]| direct::check(history, indexes, model);
        match model {
            // Every key is missing at first.
            Model::Register | Model::KeyValue => Checker::starting_at(history, &None),
            Model::Versions => Checker::with_checks(history, Versions::new(), |_| None),
            // `Lock(false)` is a lock that is free.
            Model::Lock => Checker::with_checks(history, Lock(false), direct),
            Model::Etcd => Checker::with_checks(history, etcd::Store::default(), |indexes| {
                Some(Box::new(etcd::Check::new(history, indexes)))
            }),
            // The user's model is not available here. `Cell::Unseen` is only a placeholder, because a stuck
            // check takes no step.
            Model::Own => Checker { is_stuck: true, ..Checker::with_checks(history, Cell::Unseen, |_| None) },
            _ => Checker::with_checks(history, Collection::new(model), direct),
        }
    }

    /// Creates a checker for a register or a key/value store in which every key holds this value at first.
    pub fn starting_at(history: &'a [Operation], initial: &Value) -> Checker<'a> {
        Checker::with_checks(history, Cell::Holds(initial.clone()), |indexes| {
            // `traceable` decides without a search if each read shows which writes built its value. Otherwise
            // it returns none.
            Some(Box::new(traceable::check(history, indexes, initial)?))
        })
    }

    /// Creates a checker that searches by a user's own model. Each key has an object of its own.
    pub fn with<S: Specification>(history: &'a [Operation], specification: &'a S) -> Checker<'a> {
        Checker::with_checks(history, Own::new(specification), |_| None)
    }

    /// Creates a checker with one check for each key. `fast_check` gets the indexes of a key's operations,
    /// sorted by call, and may return a faster check. If it returns none, the key is searched, starting from
    /// the state `initial`.
    fn with_checks<S: Object + 'a>(
        history: &'a [Operation],
        initial: S,
        fast_check: impl Fn(&[u32]) -> Option<Check<'a>>,
    ) -> Checker<'a> {
        let parts = group_by_key(history);
        // Creates the check of one key: the fast one if there is one, otherwise a search.
        let check = |part: &Part| -> Check<'a> {
            let indexes =
                in_order_of_calls(history, &part.operations, &|operation| initial.only_looked(operation));
            let initial = initial.clone();
            let search = |indexes| -> Check<'a> { Box::new(Search::new(history, indexes, initial)) };
            let Some(check) = fast_check(&indexes) else { return search(indexes) };
            let verify = move |order: &[u32]| {
                (!program_order::is_kept(history, &indexes, order)).then(|| search(indexes))
            };
            Box::new(Verified { check, verify: Some(Box::new(verify)) })
        };
        Checker {
            history,
            checks: parts.iter().map(check).enumerate().collect(),
            initial: Box::new(initial),
            parts,
            failed: None,
            steps: 0,
            memory: usize::MAX,
            used_bytes: 0,
            freed_bytes: 0,
            is_stuck: false,
        }
    }

    /// Limits the memory for the states of the search, of all keys together. The history itself is not
    /// counted.
    #[must_use]
    pub fn within(self, bytes: u64) -> Checker<'a> {
        Checker { memory: usize::try_from(bytes).unwrap_or(usize::MAX), ..self }
    }

    /// Continues for at most `budget` steps, or until everything is decided or one key is found not to be
    /// linearizable. Returns true if there is nothing left to do, or if the limit of memory allows no further
    /// step.
    pub fn advance(&mut self, budget: u64) -> bool {
        let mut left = budget;
        while !self.is_over()
            && let Some((part, mut check)) = self.checks.pop_front()
        {
            let turn = left.min(STEPS_PER_TURN);
            let mut unused = turn;
            self.used_bytes -= check.bytes();
            match check.advance(&mut unused, self.memory.saturating_sub(self.used_bytes)) {
                Found::Order(order) => self.parts[part].verdict = Verdict::Yes(order),
                // No order exists.
                Found::None(failure) => {
                    self.parts[part].verdict = Verdict::No(failure);
                    self.failed = Some(part);
                    // The other searches never continue, and a second checker may need their memory.
                    self.checks.clear();
                }
                Found::NotYet => {
                    self.used_bytes += check.bytes();
                    // A key that got no step keeps its turn.
                    if left == 0 {
                        self.checks.push_front((part, check));
                    } else {
                        self.checks.push_back((part, check));
                    }
                    if self.used_bytes > self.memory {
                        self.drop_caches();
                    }
                    if left == 0 {
                        break;
                    }
                }
            }
            left -= turn - unused;
            self.steps += turn - unused;
        }
        self.is_over()
    }

    /// Frees every search's cache of tried states. Marks the checker as stuck if 7/8 of the memory limit or
    /// more is still in use.
    fn drop_caches(&mut self) {
        self.checks.iter_mut().for_each(|(_, check)| check.forget());
        let remaining = self.checks.iter().map(|(_, check)| check.bytes()).sum();
        self.freed_bytes += (self.used_bytes - remaining) as u64;
        self.used_bytes = remaining;
        // With less room than this, the search would do little else than forget.
        self.is_stuck = remaining >= self.memory / 8 * 7;
    }

    /// Returns how much memory the searches needed, and whether they are stuck; none if the memory limit
    /// never made them drop a cache.
    pub fn shortage(&self) -> Option<Shortage> {
        (self.freed_bytes > 0).then_some(Shortage {
            needed: self.freed_bytes + self.used_bytes as u64,
            is_stuck: self.is_stuck,
        })
    }

    /// Returns `Some(true)` if every key is linearizable, `Some(false)` if one is not, and none if that is
    /// not decided yet.
    pub fn is_linearizable(&self) -> Option<bool> {
        if self.failed.is_some() { Some(false) } else { self.checks.is_empty().then_some(true) }
    }

    /// Returns the key that is not linearizable, and why; none if no such key has been found.
    pub fn failed(&self) -> Option<(&Part, &Failure)> {
        let part = &self.parts[self.failed?];
        let Verdict::No(failure) = &part.verdict else { return None };
        Some((part, failure))
    }

    /// Returns the verdict on each key, in the order of the keys.
    pub fn parts(&self) -> &[Part] {
        &self.parts
    }

    /// Executes `order`, and calls `visit` with the key's contents after the first `from` operations and
    /// after each further one. Of a large collection, `visit` gets only the first values and `…`.
    pub fn previews(&self, order: &[u32], from: u32, mut visit: impl FnMut(Vec<Value>)) {
        self.initial.replay(self.history, order, from, &mut visit);
    }

    /// Returns the number of steps taken. The check of a key without a search counts as one step.
    pub fn steps(&self) -> u64 {
        self.steps
    }

    /// Returns true if the verdict is known, or if the memory limit allows no further step.
    fn is_over(&self) -> bool {
        self.is_stuck || self.is_linearizable().is_some()
    }
}

/// Returns the places in `of_key`, sorted by the time of the call. Leaves out reads without an answer,
/// because they fit everywhere. `is_read` returns true for an operation that changes nothing.
fn in_order_of_calls(
    history: &[Operation],
    of_key: &[u32],
    is_read: &dyn Fn(&Operation) -> bool,
) -> Vec<u32> {
    // False for a read without an answer, which says nothing about the object.
    let is_informative = |&index: &u32| {
        let operation = &history[index as usize];
        operation.returned.is_some() || !is_read(operation)
    };
    let mut indexes: Vec<u32> = of_key.iter().copied().filter(is_informative).collect();
    // Of a client's calls at one time, those that took no time came first.
    indexes.sort_by_key(|&index| {
        let operation = &history[index as usize];
        (operation.called, operation.returned_at() > operation.called)
    });
    indexes
}

fn group_by_key(history: &[Operation]) -> Vec<Part> {
    let mut keys: BTreeMap<&Value, Vec<u32>> = BTreeMap::new();
    for (index, operation) in (0..).zip(history) {
        keys.entry(&operation.key).or_default().push(index);
    }
    keys.into_iter()
        .map(|(key, operations)| Part { key: key.clone(), operations, verdict: Verdict::Undecided })
        .collect()
}

/// The initial state of an object of any kind, on which an order can be executed.
trait Replay {
    /// Executes `order`, and calls `visit` with the contents after `from` operations and after each further
    /// one. Large contents are shortened. Stops at an operation that does not fit.
    fn replay(&self, history: &[Operation], order: &[u32], from: u32, visit: &mut dyn FnMut(Vec<Value>));
}

impl<S: Object> Replay for S {
    fn replay(&self, history: &[Operation], order: &[u32], from: u32, visit: &mut dyn FnMut(Vec<Value>)) {
        let mut object = self.clone();
        for done in 0.. {
            if done >= from {
                visit(object.preview());
            }
            let Some(next) =
                order.get(done as usize).and_then(|&index| object.into_next(&history[index as usize]))
            else {
                return;
            };
            object = next;
        }
    }
}
