//! A small search that proves the latest operations on one key not linearizable.
//!
//! The full checker, [`crate::check::linearizable`], needs the whole history and is not in the page's first
//! module. This search looks at a bounded window, and assumes the best of all that lies before it. So it may
//! miss a violation, but never reports a wrong one.

use super::linearization::Interval;
use crate::base::fingerprint::fingerprint;
use crate::protocols::kv::store::StoredValue;
use crate::protocols::kv::{Op, Reply, Store};
use alloc::collections::BTreeSet;
use alloc::vec;
use alloc::vec::Vec;

/// The number of latest operations whose answers must be explained.
const WINDOW: usize = 40;

/// The number of states after which the search gives up.
const MAX_STATES: usize = 20_000;

/// An operation in the search.
struct Call<'a> {
    op: &'a Op,
    called: u64,
    /// Its reply and the step of its return. Without them it may take effect at any time after its call, or
    /// never.
    returned: Option<(&'a Reply, u64)>,
}

/// Returns true if no order explains `history`, the operations on one key in the order of their calls. If it
/// may lack operations, `complete_from` is a step by which all of these had returned.
pub(super) fn refutes(history: &[&Interval], complete_from: Option<u64>) -> bool {
    let among_gaps = history.partition_point(|one| complete_from.is_some_and(|step| one.called.step < step));
    let (earlier, window) = history.split_at(history.len().saturating_sub(WINDOW).max(among_gaps));
    let Some(start) = window.first().map(|first| first.called) else { return false };
    let overlapping = earlier.iter().filter(|one| answer(one).is_none_or(|(_, step)| step >= start.step));
    let calls: Vec<Call<'_>> = (overlapping.map(|one| (one, None)))
        .chain(window.iter().map(|one| (one, answer(one))))
        .map(|(one, returned)| Call { op: &one.op, called: one.called.step, returned })
        .filter(|call| call.returned.is_some() || !call.op.is_read())
        .collect();
    if calls.len() > u64::BITS as usize {
        return false;
    }
    // A state is the set of calls that have taken effect, and the store after them; none while the key's
    // value is not known.
    let mut open = vec![(0u64, (complete_from.is_none() && earlier.is_empty()).then(Store::default))];
    let mut seen = BTreeSet::new();
    while let Some((done, store)) = open.pop() {
        let remaining = || calls.iter().enumerate().filter(|(position, _)| done & 1 << position == 0);
        let Some(deadline) = remaining().filter_map(|(_, call)| Some(call.returned?.1)).min() else {
            return false;
        };
        // A client calls its next operation in the step in which its last one returns.
        for (position, call) in remaining().filter(|(_, call)| call.called < deadline) {
            if let Some(next) = execute(store.clone(), call)
                && seen.insert(fingerprint(&(done | 1 << position, &next)))
            {
                open.push((done | 1 << position, next));
            }
        }
        if seen.len() > MAX_STATES {
            return false;
        }
    }
    true
}

/// Returns the reply to an operation and the step of its return; none if it is open whether the operation
/// took effect.
pub(super) fn answer(interval: &Interval) -> Option<(&Reply, u64)> {
    let (reply, moment) = interval.returned.as_ref()?;
    (*reply != Reply::Maybe).then_some((reply, moment.step))
}

/// Returns the state after a call; none if the call would get another reply in this state.
fn execute(store: Option<Store>, call: &Call<'_>) -> Option<Option<Store>> {
    let reply = call.returned.map(|(reply, _)| reply);
    let mut store = match (store, call.op) {
        (Some(store), _) => store,
        // A put that was refused as too long leaves the value unknown.
        (None, Op::Put { .. } | Op::Delete { .. }) if reply != Some(&Reply::TooLong) => Store::default(),
        (None, Op::PutAt { key, value, version }) if reply == Some(&Reply::Done) => {
            let mut store = Store::default();
            store.restore(
                key.clone(),
                StoredValue { value: value.clone(), version: version.saturating_add(1) },
            );
            return Some(Some(store));
        }
        (None, _) => return Some(None),
    };
    let given = store.apply(call.op);
    // A put that is in the log twice can get two different refusals.
    let is_refused = |reply: &Reply| !call.op.is_read() && *reply != Reply::Done;
    reply
        .is_none_or(|reply| *reply == given || is_refused(reply) && is_refused(&given))
        .then_some(Some(store))
}
