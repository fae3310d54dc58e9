//! The models by which histories are checked: what an object does with a call if it handles one at a time.

use super::operation::{Call, Operation, Reply, Value};
use super::pending_reads::PendingReads;
use crate::protocols::kv::text::Text;
use alloc::vec::Vec;

/// A kind of object. Each key has its own object, which is empty at first.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Model {
    /// A register with read, write and compare-and-set.
    Register,
    /// A value in a key/value store: like a register, and also with append and delete. A missing key reads as
    /// nothing or, as in MIT's labs, as the empty text.
    KeyValue,
    /// A queue: first in, first out. A dequeue from an empty queue returns nothing.
    Queue,
    /// A value in a key/value store with versions, as in MIT's labs since 2025. A put names the version that
    /// it replaces.
    Versions,
    /// A stack: last in, first out.
    Stack,
    /// A set with add, remove, contains, and a read of all its values.
    Set,
    /// A priority queue that gives out its smallest value. Numbers are compared as numbers, and come before
    /// other texts.
    PriorityQueue,
    /// A priority queue that gives out its largest value.
    MaxPriorityQueue,
    /// A lock that any client may release.
    Lock,
    /// etcd: one revision for all keys, ranges, transactions, leases and compaction.
    Etcd,
    /// A user's [`Specification`](super::Specification). Only [`Checker::with`](super::Checker::with) can
    /// decide such a history.
    Own,
}

pub(super) trait Object: Clone + Eq {
    /// The number of passes in which the search tries the operations that may come next.
    const PASSES: usize = 1;

    /// Returns the state after a call with this answer, or none if the answer does not fit the state.
    fn step(&self, operation: &Operation) -> Option<Self>;

    /// Like [`Object::step`], but a large state need not be copied.
    fn into_next(self, operation: &Operation) -> Option<Self> {
        self.step(operation)
    }

    /// Returns true if this operation, with its answer, leaves every state unchanged, as a read does. The
    /// search need not try it in several positions.
    fn only_looked(&self, operation: &Operation) -> bool {
        operation.only_looked()
    }

    /// Returns true if the operation's answer is impossible in this state and in every state that can follow
    /// it, so that the search can backtrack at once. False is always safe.
    fn is_past(&self, _: &Operation) -> bool {
        false
    }

    /// Returns about how many bytes the state has allocated.
    fn bytes(&self) -> usize;

    /// Lets the search merge states: returns one shared state if no remaining operation can observe this
    /// value, now or after more calls, and otherwise this state. The argument has the texts that the
    /// remaining operations read or compare with.
    fn seen_by(self, _: &PendingReads) -> Self {
        self
    }

    /// Returns true if no remaining operation can see the value until a call replaces it.
    fn is_unseen(&self) -> bool {
        false
    }

    fn hash(&self) -> u64;

    /// Returns the contents: the one value of a register, or the values of a collection in the order in which
    /// it gives them out.
    fn held(&self) -> Vec<Value>;

    /// Returns the contents for display: of a large state, only the first values.
    fn preview(&self) -> Vec<Value> {
        self.held()
    }
}

impl Model {
    /// Returns true if this kind of object supports the call. For example, a queue supports `Enqueue` but not
    /// `Write`.
    pub fn has(self, call: &Call) -> bool {
        match call {
            Call::Read => matches!(self, Model::Register | Model::KeyValue | Model::Versions | Model::Set),
            Call::Write(_) | Call::CompareAndSet(..) => matches!(self, Model::Register | Model::KeyValue),
            Call::Append(_) | Call::Delete => self == Model::KeyValue,
            Call::Enqueue(_) | Call::Dequeue => self == Model::Queue,
            Call::Put(..) => self == Model::Versions,
            Call::Push(_) | Call::Pop => self == Model::Stack,
            Call::Insert(_) | Call::Poll => matches!(self, Model::PriorityQueue | Model::MaxPriorityQueue),
            Call::Peek => matches!(self, Model::Queue | Model::Stack) || self.has(&Call::Poll),
            Call::Add(_) | Call::Remove(_) | Call::Contains(_) => self == Model::Set,
            Call::Acquire | Call::Release => self == Model::Lock,
            Call::Etcd(_) => self == Model::Etcd,
            Call::Own(..) => self == Model::Own,
        }
    }
}

/// A register, or the value of a key in a store.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) enum Cell {
    Holds(Value),
    /// It holds a value that no remaining operation reads or compares with, and that is not the beginning of
    /// such a value. Operations that overlap can be executed in many orders, and most of these lead here, so
    /// the search has far fewer states.
    Unseen,
}

impl Object for Cell {
    const PASSES: usize = 3;

    /// Estimates the bytes that this state has allocated, for the search's memory limit.
    fn bytes(&self) -> usize {
        match self {
            Cell::Holds(Some(held)) => held.as_str().len(),
            _ => 0,
        }
    }

    /// Returns the state after `operation`; none if its answer is impossible in this state.
    fn step(&self, operation: &Operation) -> Option<Self> {
        let (call, reply) = (&operation.call, operation.reply());
        let next = match call {
            Call::Read => match reply {
                Some(Reply::Value(value)) => return self.reads_as(value).then(|| self.clone()),
                Some(_) => return None,
                None => return Some(self.clone()),
            },
            Call::CompareAndSet(old, new) => match (reply, self.holds(old)) {
                (Some(Reply::Refused), true) | (Some(Reply::Done), false) => return None,
                (_, true) => new.clone(),
                (_, false) => return Some(self.clone()),
            },
            Call::Append(more) => match self {
                Cell::Holds(Some(held)) => Some(held.followed_by(more)),
                Cell::Holds(None) => Some(more.clone()),
                Cell::Unseen => return Some(Cell::Unseen),
            },
            Call::Write(value) => value.clone(),
            Call::Delete => None,
            _ => return None,
        };
        Some(Cell::Holds(next))
    }

    /// Replaces the value by `Unseen` if no remaining operation reads or compares a text that begins with it.
    fn seen_by(self, pending_reads: &PendingReads) -> Self {
        match &self {
            Cell::Holds(Some(held)) if !held.is_empty() && !pending_reads.are_left(held) => Cell::Unseen,
            _ => self,
        }
    }

    /// Returns true if no remaining operation can observe the value.
    fn is_unseen(&self) -> bool {
        *self == Cell::Unseen
    }

    fn hash(&self) -> u64 {
        match self {
            // 0 and 1 stand for the two states without a text.
            Cell::Holds(Some(held)) => held.hash() ^ held.len().wrapping_add(2).rotate_left(32),
            Cell::Holds(None) => 0,
            Cell::Unseen => 1,
        }
    }

    /// Returns the value as a list of one; an empty list if the value is `Unseen`.
    fn held(&self) -> Vec<Value> {
        match self {
            Cell::Holds(value) => [value.clone()].into(),
            Cell::Unseen => Vec::new(),
        }
    }
}

impl Cell {
    fn holds(&self, value: &Value) -> bool {
        matches!(self, Cell::Holds(held) if held == value)
    }

    /// Returns true if a read may return this value. A missing value also reads as the empty text.
    fn reads_as(&self, value: &Value) -> bool {
        self.holds(value) || self.holds(&None) && value.as_ref().is_some_and(Text::is_empty)
    }
}

/// A lock: true while it is held.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Lock(pub(super) bool);

impl Object for Lock {
    /// Returns the lock after an acquire or a release; none if the answer is wrong, or for any other call.
    /// The answer must be `Refused` exactly if the call changes nothing.
    fn step(&self, operation: &Operation) -> Option<Self> {
        let is_acquire = operation.call == Call::Acquire;
        let is_refused = operation.reply() == Some(&Reply::Refused);
        let changes_nothing = self.0 == is_acquire;
        let fits = operation.returned.is_none() || is_refused == changes_nothing;
        (fits && Model::Lock.has(&operation.call)).then_some(Lock(is_acquire))
    }

    /// Returns 0, because a lock's state allocates no memory.
    fn bytes(&self) -> usize {
        0
    }

    fn hash(&self) -> u64 {
        self.0.into()
    }

    /// Returns `locked` or `free`, for display.
    fn held(&self) -> Vec<Value> {
        [Some(if self.0 { "locked" } else { "free" }.into())].into()
    }
}
