//! The model of a key in a store with versions, the service of MIT's labs since 2025: a put names the version that it
//! replaces, and each put that is done adds one to it.
//!
//! A client that repeats a put may learn `ErrMaybe`: the put was done or not done. So the state is a list of everything
//! that the key can hold, and each answer strikes out what contradicts it.
//!
//! If such a put named a version that the key did not have yet, a copy of it can still be on its way. It is done late, when
//! the key gets that version.

use super::model::Object;
use super::operation::{Call, Operation, Reply, Value};
use crate::base::fingerprint::Fingerprint;
use alloc::format;
use alloc::vec::Vec;

/// What a key can hold, as far as the answers tell: sorted, without repetitions and never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Versions(Vec<Held>);

/// A value and its version. A key without a value has version 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct Held {
    version: u64,
    value: Value,
    /// The puts that can still be done late: the version that each named, and its value. Sorted, without repetitions.
    late: Vec<(u64, Value)>,
}

impl Held {
    /// Returns the two states that may follow a call with this answer: with the put done, and with nothing done.
    /// Each is none if impossible.
    fn after(&self, call: &Call, reply: Option<&Reply>) -> [Option<Held>; 2] {
        let (can_be_done, can_be_left) = match (call, reply) {
            (Call::Read, None) => (false, true),
            (Call::Read, Some(Reply::Value(None))) => (false, self.version == 0),
            (Call::Read, Some(Reply::Versioned(value, version))) => {
                (false, self.version == *version && self.value.as_ref() == Some(value))
            }
            (Call::Put(_, version), reply) => {
                let matches = self.version == *version;
                match reply {
                    Some(Reply::Done) => (matches, false),
                    Some(Reply::Refused) => (false, !matches),
                    Some(Reply::Value(None)) => (false, !matches && self.version == 0),
                    // Only a put that was refused once is answered so.
                    Some(Reply::Maybe) => (matches, !matches),
                    None => (matches, true),
                    Some(_) => (false, false),
                }
            }
            _ => (false, false),
        };
        let Call::Put(value, version) = call else { return [None, can_be_left.then(|| self.clone())] };
        let mut left = self.clone();
        if reply == Some(&Reply::Maybe) && self.version < *version {
            left.late.push((*version, value.clone()));
            left.late.sort_unstable();
            left.late.dedup();
        }
        [can_be_done.then(|| self.replaced(value)), can_be_left.then_some(left)]
    }

    /// Returns the state after a successful put of `value`: the version is one higher, and late puts that name an older one are dropped.
    fn replaced(&self, value: &Value) -> Held {
        let version = self.version.saturating_add(1);
        let late = self.late.iter().filter(|(named, _)| *named >= version).cloned().collect();
        Held { version, value: value.clone(), late }
    }
}

impl Versions {
    /// Creates the state of a key that does not exist yet: version 0, and no value.
    pub(super) fn new() -> Self {
        Versions([Held { version: 0, value: None, late: Vec::new() }].into())
    }
}

impl Object for Versions {
    /// Returns all states that the key may have after `operation`, also through puts that take effect late;
    /// none if the answer fits no state.
    fn step(&self, operation: &Operation) -> Option<Self> {
        let (call, reply) = (&operation.call, operation.reply());
        let mut after: Vec<Held> = self.0.iter().flat_map(|held| held.after(call, reply)).flatten().collect();
        let mut place = 0;
        while let Some(held) = after.get(place) {
            let due = held.late.iter().filter(|(named, _)| *named == held.version);
            let done: Vec<Held> = due.map(|(_, value)| held.replaced(value)).collect();
            // Many chains of late puts lead to the same place.
            for held in done {
                if !after.contains(&held) {
                    after.push(held);
                }
            }
            place += 1;
        }
        after.sort_unstable();
        after.dedup();
        (!after.is_empty()).then_some(Versions(after))
    }

    /// Estimates the bytes that this state has allocated, for the search's memory limit.
    fn bytes(&self) -> usize {
        self.0.capacity() * size_of::<Held>()
            + self.0.iter().map(|held| size_of_val(&held.late[..])).sum::<usize>()
    }

    fn hash(&self) -> u64 {
        let mut hash = Fingerprint::default();
        for Held { version, value, late } in &self.0 {
            for (version, value) in
                core::iter::once((version, value)).chain(late.iter().map(|(v, value)| (v, value)))
            {
                hash.word(*version);
                hash.word(value.as_ref().map_or(0, |value| value.hash()));
            }
        }
        hash.value()
    }

    /// Returns one text with everything that the key can hold, such as `nil or a (version 1)`.
    fn held(&self) -> Vec<Value> {
        // Describes one possible state.
        let one = |Held { version, value, .. }: &Held| match value {
            None => "nil".into(),
            Some(value) => format!("{value} (version {version})"),
        };
        let all = self.0.iter().map(one).collect::<Vec<_>>().join(" or ");
        [Some(all.as_str().into())].into()
    }
}
