//! Checks if a known order, such as that of a replicated log, explains a history.
//!
//! It needs no search: each operation is executed once, and one comparison of times shows if it comes too
//! late in the order.

use super::addons::collection::Collection;
use super::addons::etcd::Store;
use super::model::{Cell, Lock, Model, Object};
use super::operation::{Operation, Value};
use super::versions::Versions;
use alloc::collections::{BTreeMap, BTreeSet};

/// The reason why an order does not explain a history. Each number is the index of an operation in the
/// history.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum OrderError {
    /// This operation would have had another answer at its place.
    Answer(u32),
    /// This operation was answered before an operation that precedes it in the order was called.
    TooLate(u32),
    /// This operation is in the order twice, or there is no operation with this number.
    Twice(u32),
    /// This operation was answered but is not in the order.
    Missing(u32),
}

/// Checks that executing the operations in `order`, which has indexes into `history`, respects their times
/// and gives their answers. Only operations without an answer may be missing from `order`.
/// It knows only the built-in models: with `Model::Own`, the first call in `order` is a flaw.
///
/// # Errors
/// The first flaw.
pub fn explains(history: &[Operation], model: Model, order: &[u32]) -> Result<(), OrderError> {
    match model {
        // A key is missing at first. A user's own model is not available here: a `Cell` rejects all its
        // calls.
        Model::Register | Model::KeyValue | Model::Own => check_order(&Cell::Holds(None), history, order),
        Model::Versions => check_order(&Versions::new(), history, order),
        // `Lock(false)` is a lock that is free.
        Model::Lock => check_order(&Lock(false), history, order),
        // The store collects what the answers tell about each revision; `u64::MAX` includes the answers of
        // all times.
        Model::Etcd => check_order(&Store::new(history.iter(), u64::MAX), history, order),
        _ => check_order(&Collection::new(model), history, order),
    }
}

/// Executes `order` on one object for each key, which starts as `initial`, and returns the first flaw.
fn check_order<S: Object>(initial: &S, history: &[Operation], order: &[u32]) -> Result<(), OrderError> {
    let mut objects: BTreeMap<&Value, Option<S>> = BTreeMap::new();
    let mut seen = BTreeSet::new();
    let mut last_call = 0;
    for &index in order {
        let operation =
            history.get(index as usize).filter(|_| seen.insert(index)).ok_or(OrderError::Twice(index))?;
        last_call = last_call.max(operation.called);
        if operation.returned_at() < last_call {
            return Err(OrderError::TooLate(index));
        }
        let object = objects.entry(&operation.key).or_default();
        let before = object.take().unwrap_or_else(|| initial.clone());
        *object = Some(before.into_next(operation).ok_or(OrderError::Answer(index))?);
    }
    // True for an operation that was answered but is not in the order.
    let missing =
        |(index, operation): &(u32, &Operation)| operation.returned.is_some() && !seen.contains(index);
    (0..).zip(history).find(missing).map_or(Ok(()), |(index, _)| Err(OrderError::Missing(index)))
}
