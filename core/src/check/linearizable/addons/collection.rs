//! The models of queues, stacks, priority queues and sets.

use crate::base::fingerprint::Fingerprint;
use crate::check::linearizable::model::{Cell, Model, Object};
use crate::check::linearizable::operation::{Call, Operation, Reply, Value};
use alloc::collections::{BTreeSet, VecDeque};
use alloc::rc::Rc;
use alloc::vec::Vec;
use core::cmp::Ordering;

/// The number of values that are shown of a large state.
const SHOWN: usize = 12;

/// The contents of a collection, in the order in which it would give them out. Those of a set are sorted.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(in crate::check::linearizable) struct Collection {
    model: Model,
    held: Rc<VecDeque<Value>>,
}

impl Collection {
    /// Creates an empty collection of the kind that `model` names.
    pub(in crate::check::linearizable) fn new(model: Model) -> Collection {
        Collection { model, held: Rc::default() }
    }

    /// Searches a set or a priority queue: returns the index of the value, or as an error the index at which
    /// it belongs.
    fn find(&self, value: &Value) -> Result<usize, usize> {
        self.held.binary_search_by(|held| priority(self.model, held, value))
    }

    /// Returns true if the model has the operation's call, and its answer is possible with the current
    /// contents.
    fn fits(&self, operation: &Operation) -> bool {
        match (&operation.call, operation.reply()) {
            (call, _) if !self.model.has(call) => false,
            (Call::Dequeue | Call::Pop | Call::Poll | Call::Peek, Some(Reply::Value(value))) => {
                // An empty collection answers nil.
                self.held.front().unwrap_or(&None) == value
            }
            (Call::Add(value), Some(Reply::Whether(was_new))) => self.find(value).is_err() == *was_new,
            (Call::Remove(value) | Call::Contains(value), Some(Reply::Whether(was_there))) => {
                self.find(value).is_ok() == *was_there
            }
            // A read of a set must list each of its values exactly once, in any order.
            (Call::Read, Some(Reply::Values(values))) => {
                values.len() == self.held.len()
                    && values.iter().filter_map(|value| self.find(value).ok()).collect::<BTreeSet<_>>().len()
                        == values.len()
            }
            // What remains fits if it has no answer, or is a change whose answer says nothing about the
            // contents.
            (call, reply) => reply.is_none() || !call.is_read(),
        }
    }
}

impl Object for Collection {
    /// Returns the state after `operation`; none if its answer is impossible in this state.
    fn step(&self, operation: &Operation) -> Option<Self> {
        self.clone().into_next(operation)
    }

    /// Applies `operation` to this collection and returns the result; none if its answer is impossible with
    /// these contents.
    fn into_next(mut self, operation: &Operation) -> Option<Self> {
        if !self.fits(operation) {
            return None;
        }
        // The index at which the contents change, if they do, and the value to insert there. None removes.
        let (index, added) = match &operation.call {
            Call::Enqueue(value) => (Some(self.held.len()), Some(value)),
            Call::Push(value) => (Some(0), Some(value)),
            Call::Insert(value) => (Some(self.find(value).unwrap_or_else(|index| index)), Some(value)),
            Call::Add(value) => (self.find(value).err(), Some(value)),
            Call::Dequeue | Call::Pop | Call::Poll => (Some(0), None),
            Call::Remove(value) => (self.find(value).ok(), None),
            _ => (None, None),
        };
        match (index, added) {
            (Some(index), Some(value)) => Rc::make_mut(&mut self.held).insert(index, value.clone()),
            (Some(index), None) => _ = Rc::make_mut(&mut self.held).remove(index),
            (None, _) => {}
        }
        Some(self)
    }

    /// Estimates the bytes that this state has allocated, for the search's memory limit.
    fn bytes(&self) -> usize {
        const OVERHEAD: usize = 80;
        OVERHEAD + self.held.capacity() * size_of::<Value>()
    }

    fn hash(&self) -> u64 {
        let mut hash = Fingerprint::default();
        // `Cell::Holds` is the state of a register. It is used here only for its hash of one value.
        self.held.iter().for_each(|value| hash.word(Cell::Holds(value.clone()).hash()));
        hash.value()
    }

    fn held(&self) -> Vec<Value> {
        self.held.iter().cloned().collect()
    }

    /// Returns the first few values, for display.
    fn preview(&self) -> Vec<Value> {
        first_of(self.held.iter().cloned())
    }
}

/// Returns the first few values, followed by `…` if there are more.
pub(in crate::check::linearizable) fn first_of(mut values: impl Iterator<Item = Value>) -> Vec<Value> {
    let mut first: Vec<Value> = values.by_ref().take(SHOWN).collect();
    first.extend(values.next().map(|_| Some("…".into())));
    first
}

/// Compares two values by the order in which a priority queue of this `model` gives them out: `Less` comes
/// out first. Only identical values compare as equal.
pub(in crate::check::linearizable) fn priority(model: Model, one: &Value, other: &Value) -> Ordering {
    let by_number = match (parse_decimal(one), parse_decimal(other)) {
        (Some(one), Some(other)) => match (one.is_negative, other.is_negative) {
            (false, false) => one.magnitude.cmp(&other.magnitude),
            (true, true) => other.magnitude.cmp(&one.magnitude),
            (true, false) => Ordering::Less,
            (false, true) => Ordering::Greater,
        },
        // Numbers are smaller than all other values.
        (one, other) => one.is_none().cmp(&other.is_none()),
    };
    let rising = by_number.then_with(|| one.cmp(other));
    if model == Model::MaxPriorityQueue { rising.reverse() } else { rising }
}

/// A decimal number in a form that can be compared without converting it.
struct Decimal<'a> {
    is_negative: bool,
    /// The number of digits before the point, and the text without its sign and leading zeros.
    magnitude: (usize, &'a str),
}

/// Parses a value as a decimal number; none if it is not one.
fn parse_decimal(value: &Value) -> Option<Decimal<'_>> {
    let text = value.as_ref()?.as_str();
    let digits = text.strip_prefix('-').unwrap_or(text);
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit() || byte == b'.');
    let digits = digits.trim_start_matches('0');
    let whole_digits = digits.bytes().take_while(u8::is_ascii_digit).count();
    is_number.then(|| Decimal { is_negative: text.starts_with('-'), magnitude: (whole_digits, digits) })
}
