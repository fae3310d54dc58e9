//! The model of a key in a store with versions, the service of MIT's labs since 2025: a put names the version
//! that it replaces, and each put that is done adds one to it.
//!
//! A client that repeats a put may learn `ErrMaybe`: the put was done or not done. So the state is a list of
//! everything that the key can hold, and each answer strikes out what contradicts it.
//!
//! If such a put named a version that the key did not have yet, a copy of it can still be on its way. It is
//! done late, when the key gets that version.

use super::model::Object;
use super::operation::{Call, Operation, Reply, Value};
use crate::base::fingerprint::Fingerprint;
use alloc::format;
use alloc::vec::Vec;

/// What a key can hold, as far as the answers tell: sorted, without repetitions and never empty.
#[derive(Clone, Debug, PartialEq, Eq)]
pub(super) struct Versions(Vec<KeyState>);

/// A value and its version. A key without a value has version 0.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
struct KeyState {
    version: u64,
    value: Value,
    /// The puts that can still be done late: the version that each named, and its value. Sorted, without
    /// repetitions.
    late: Vec<(u64, Value)>,
}

impl KeyState {
    /// Returns the two states that may follow a call with this answer: with the put done, and with nothing
    /// done. Each is none if impossible.
    fn successors(&self, call: &Call, reply: Option<&Reply>) -> [Option<KeyState>; 2] {
        let (can_be_done, can_be_unchanged) = match (call, reply) {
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
                    // This answer to a put means that the key does not exist.
                    Some(Reply::Value(None)) => (false, !matches && self.version == 0),
                    // `Maybe` means that a repeated put was refused: an earlier copy was done, or the version
                    // did not match.
                    Some(Reply::Maybe) => (matches, !matches),
                    None => (matches, true),
                    Some(_) => (false, false),
                }
            }
            _ => (false, false),
        };
        let Call::Put(value, version) = call else { return [None, can_be_unchanged.then(|| self.clone())] };
        let mut unchanged = self.clone();
        // A copy of the put may still be on its way, and is done if the key reaches the version that the put
        // names.
        if reply == Some(&Reply::Maybe) && self.version < *version {
            unchanged.late.push((*version, value.clone()));
            unchanged.late.sort_unstable();
            unchanged.late.dedup();
        }
        [can_be_done.then(|| self.after_put(value)), can_be_unchanged.then_some(unchanged)]
    }

    /// Returns the state after a successful put of `value`: the version is one higher, and late puts that
    /// name an older one are dropped.
    fn after_put(&self, value: &Value) -> KeyState {
        let version = self.version.saturating_add(1);
        let late = self.late.iter().filter(|(named, _)| *named >= version).cloned().collect();
        KeyState { version, value: value.clone(), late }
    }
}

impl Versions {
    /// Creates the state of a key that does not exist yet: version 0, and no value.
    pub(super) fn new() -> Self {
        Versions([KeyState { version: 0, value: None, late: Vec::new() }].into())
    }
}

impl Object for Versions {
    /// Returns all states that the key may have after `operation`, also through puts that take effect late;
    /// none if the answer fits no state.
    fn step(&self, operation: &Operation) -> Option<Self> {
        let (call, reply) = (&operation.call, operation.reply());
        let mut states: Vec<KeyState> =
            self.0.iter().flat_map(|state| state.successors(call, reply)).flatten().collect();
        // Adds every state that a late put leads to. The list grows during the loop, so chains of late puts
        // are followed too.
        let mut index = 0;
        while let Some(state) = states.get(index) {
            let due = state.late.iter().filter(|(named, _)| *named == state.version);
            let done: Vec<KeyState> = due.map(|(_, value)| state.after_put(value)).collect();
            // Many chains of late puts lead to the same state.
            for state in done {
                if !states.contains(&state) {
                    states.push(state);
                }
            }
            index += 1;
        }
        states.sort_unstable();
        states.dedup();
        (!states.is_empty()).then_some(Versions(states))
    }

    /// Estimates the bytes that this state has allocated, for the search's memory limit.
    fn bytes(&self) -> usize {
        self.0.capacity() * size_of::<KeyState>()
            + self.0.iter().map(|held| size_of_val(&held.late[..])).sum::<usize>()
    }

    fn hash(&self) -> u64 {
        let mut hash = Fingerprint::default();
        for KeyState { version, value, late } in &self.0 {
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
        let describe = |KeyState { version, value, .. }: &KeyState| match value {
            None => "nil".into(),
            Some(value) => format!("{value} (version {version})"),
        };
        let all = self.0.iter().map(describe).collect::<Vec<_>>().join(" or ");
        [Some(all.as_str().into())].into()
    }
}
