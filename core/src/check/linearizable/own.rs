//! Models that users write themselves.

use super::model::Object;
use super::operation::{Operation, Value};
use crate::base::fingerprint::fingerprint;
use alloc::rc::Rc;
use alloc::string::String;
use alloc::vec::Vec;
use serde::Serialize;

/// A user's own model: what an object does if it handles one operation at a time.
///
/// ```
/// use splitbrain::addons::histories::{File, Options};
/// use splitbrain::check::linearizable::{Call, Model, Operation, Reply, Specification};
///
/// struct Counter;
///
/// impl Specification for Counter {
///     type State = i64;
///
///     fn initial(&self) -> i64 {
///         0
///     }
///
///     fn step(&self, count: &i64, operation: &Operation) -> Option<i64> {
///         match (&operation.call, operation.reply()) {
///             (Call::Own(f, by), _) if f.as_str() == "add" => Some(count + by.as_str().parse::<i64>().ok()?),
///             (_, Some(Reply::Own(read))) => (read.as_str().parse() == Ok(*count)).then_some(*count),
///             _ => Some(*count),
///         }
///     }
/// }
///
/// let log = b"0 :invoke :add 2\n1 :invoke :read nil\n1 :ok :read 2";
/// let file = File::read(log, &Options { model: Some(Model::Own), ..Options::default() }).unwrap();
/// let checked = file.check_with::<()>(&Counter, 1 << 30, |checker| {
///     checker.advance(1_000_000);
///     Ok(())
/// });
/// assert_eq!(checked.unwrap().is_linearizable(), Some(true));
/// ```
pub trait Specification {
    /// The state of the object. It is hashed by what it serialises, and compared with `==`.
    type State: Eq + Serialize;

    /// Returns the state before the first operation.
    fn initial(&self) -> Self::State;

    /// Returns the state after an operation, or none if its answer is impossible in this state. For an
    /// operation without an answer, return the state in which it took effect: the checker also tries to leave
    /// it out.
    fn step(&self, state: &Self::State, operation: &Operation) -> Option<Self::State>;

    /// Returns true if this operation changes no state at all. That only makes the search faster.
    fn reads(&self, _operation: &Operation) -> bool {
        false
    }

    /// Returns a state as people read it.
    fn describe(&self, state: &Self::State) -> String {
        serde_json::to_string(state).unwrap_or_default()
    }

    /// Returns about how many bytes a state has allocated, for the limit of memory.
    fn bytes(&self, state: &Self::State) -> usize {
        // A rough guess: eight bytes of memory for each byte of the description.
        8 * self.describe(state).len()
    }
}

/// A state of a user's model.
pub(super) struct Own<'a, S: Specification> {
    specification: &'a S,
    state: Rc<S::State>,
}

impl<'a, S: Specification> Own<'a, S> {
    /// Creates an object in the initial state of the user's model.
    pub(super) fn new(specification: &'a S) -> Self {
        Own { specification, state: Rc::new(specification.initial()) }
    }
}

impl<S: Specification> Clone for Own<'_, S> {
    fn clone(&self) -> Self {
        Own { state: Rc::clone(&self.state), ..*self }
    }
}

impl<S: Specification> PartialEq for Own<'_, S> {
    fn eq(&self, other: &Self) -> bool {
        self.state == other.state
    }
}

impl<S: Specification> Eq for Own<'_, S> {}

impl<S: Specification> Object for Own<'_, S> {
    /// Asks the user's model for the state after `operation`; none if the model rejects the answer.
    fn step(&self, operation: &Operation) -> Option<Self> {
        Some(Own { state: Rc::new(self.specification.step(&self.state, operation)?), ..*self })
    }

    /// Returns true if the user's model says that the operation changes no state.
    fn only_looked(&self, operation: &Operation) -> bool {
        self.specification.reads(operation)
    }

    /// Estimates the bytes that this state has allocated, for the search's memory limit.
    fn bytes(&self) -> usize {
        // A guess for the reference counts and the allocator's own bytes.
        const RC_OVERHEAD: usize = 32;
        RC_OVERHEAD + size_of::<S::State>() + self.specification.bytes(&self.state)
    }

    fn hash(&self) -> u64 {
        fingerprint(&*self.state)
    }

    /// Returns the state as the one text with which the user's model describes it.
    fn held(&self) -> Vec<Value> {
        [Some(self.specification.describe(&self.state).into())].into()
    }
}
